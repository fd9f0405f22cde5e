namespace Apparat.Rulebooks;

/// <summary>Asks who can take a decision. One choice also says whether they can do so at will, and who must agree.</summary>
internal sealed class DeciderMenu(Organisation organisation, Rulebook draft, string decision)
{
    private const int MostOffered = 4;
    private const string Members = BodyIds.Members;
    private const string Board = BodyIds.Board;

    private readonly string _board = organisation.The(Board);

    private string Id => DecidersRow.KeyOf(decision).Id;

    private ControlChoice Silence => By("The rules do not say");

    /// <summary>The ids of the further bodies that the text names as choosing or being chosen.</summary>
    public static IEnumerable<string> OwnBodies(Rulebook draft) =>
        draft
            .Rows.OfType<SeatRow>()
            .SelectMany(seats => seats.Choosers.Select(by => by.Id).Append(seats.Body))
            .Except([Members, Board])
            .Where(body => draft.Find<BodyRow>(body) is not null)
            .Take(MostOffered);

    public ControlQuestion Ask() =>
        decision switch
        {
            RuleIds.Amend => Menu(
                $"Who can change the rules on who sits on {_board}?",
                Needing("nobody", "The members, by themselves", Members),
                Needing("nobody", $"{_board}, without the members", Board),
                Needing("nobody", $"Either the members or {_board}", Members, Board),
                Needing(Board, $"The members, but only if {_board} {organisation.VerbOf(Board, "agree")}", Members),
                Silence
            ),
            RuleIds.Remove or RuleIds.Expel => Menu(
                $"Who can {organisation.Powers.Deed(decision)}?",
                [
                    .. from body in new[] { Members, Board }
                    from isFree in new[] { true, false }
                    select Free(isFree, $"{organisation.The(body)}, {(isFree ? "for any reason" : "only on stated grounds")}", body),
                    By($"Either the members or {_board}", Members, Board),
                    Silence,
                ]
            ),
            RuleIds.Vacancy => Menu(
                $"Who fills a seat on {_board} after a removal?",
                Free(true, _board, Board),
                Free(true, "The members", Members),
                Free(true, $"Either the members or {_board}", Members, Board),
                Free(true, organisation.The(BodyIds.Chair), BodyIds.Chair),
                Silence
            ),
            RuleIds.Add => Menu(
                $"Who can put extra voting members on {_board}, outside the ordinary elections?",
                By("Nobody, or the rules do not say"),
                Free(
                    true,
                    $"{_board}, {(organisation.Board.Room is null ? "with no limit on their number" : "as many as there is room for")}",
                    Board
                ),
                Free(false, $"{_board}, but only a set few", Board),
                Free(true, "The members", Members)
            ),
            RuleIds.Nominate => Menu(
                $"Who can put up candidates for {_board}?",
                By("Members can, alone or beside a committee", Members),
                By($"Only {_board}", Board),
                By("Only a nominating committee", "Nominating Committee"),
                Silence
            ),
            RuleIds.Admit => Menu(
                "Who can turn away somebody who wants to join as a voting member?",
                Free(true, "Nobody: those who are eligible just sign up or pay", BodyIds.Automatic),
                Free(false, "Nobody, but the places are limited, such as one for each home", BodyIds.Automatic),
                Free(true, $"{_board}, at will", Board),
                Free(false, $"{_board}, but only on stated grounds", Board),
                Free(true, "The members", Members),
                By("The rules say nothing on how to join")
            ),
            RuleIds.Appeal => Menu(
                "To whom can an expelled member appeal?",
                By("The members", Members),
                By($"Only {_board}", Board),
                By("Nobody, or the rules do not say")
            ),
            _ => new(Id, "Can some of the members force a meeting?", [], [By("Yes", Members), By("No, or the rules do not say")]),
        };

    // Any other body that the draft names is offered too.
    private ControlQuestion Menu(string text, params ControlChoice[] usual)
    {
        var others = draft
            .Powers(decision)
            .Select(power => power.Key.Body)
            .Except([Members, Board, BodyIds.Automatic])
            .Where(body => draft.Find<BodyRow>(body) is not null)
            .Take(1)
            .Union(OwnBodies(draft))
            .Select(body => By($"Only {organisation.The(body)}", body));
        return new(Id, text, [], [.. usual, .. others.ExceptBy(usual.Select(Who), Who, StringComparer.OrdinalIgnoreCase)])
        {
            Example = "the Regional Council",
        };

        static string Who(ControlChoice choice) => choice.Rules[0].Split('@')[0];
    }

    private string At(string body) => QuestionWriter.At(draft.Powers(decision).FirstOrDefault(power => power.Key.Body == body));

    private ControlChoice By(string label, params string[] bodies) =>
        new(
            Writing.Capital(label),
            [$"{Id}={string.Join(" or ", bodies.DefaultIfEmpty("nobody"))}{(bodies is [var only] ? At(only) : "")}"]
        );

    private ControlChoice Free(bool isFree, string label, params string[] bodies) =>
        With(By(label, bodies), bodies, $"free={(isFree ? "yes" : "no")}");

    private ControlChoice Needing(string consent, string label, params string[] bodies) =>
        With(Free(true, label, bodies), bodies, $"needs={consent}");

    private ControlChoice With(ControlChoice choice, string[] bodies, string row) =>
        choice with
        {
            Rules = choice.Rules.AddRange(bodies.Select(body => $"{body} {decision}-{row}{At(body)}")),
        };
}
