namespace Apparat.Rulebooks;

/// <summary>Asks for a row by a menu. What the built-in reader has drafted is offered first, with its sentence.</summary>
internal sealed class QuestionWriter(Organisation organisation, Organisation draft, Func<RuleKey, IEnumerable<Excerpt>> sentencesOn)
{
    private const int MostQuoted = 3;

    private string Board => organisation.The(BodyIds.Board);

    private IEnumerable<string> Choosers =>
        new[] { BodyIds.Members, BodyIds.Board, BodyIds.Chair }.Union(DeciderMenu.OwnBodies(draft.Book));

    public ControlQuestion Ask(MissingRow row)
    {
        var drafted = DraftsOf(row);
        var about = row.Topic == RowTopic.Notice || row.Decision.Length == 0 ? row.Key : row.Key with { Id = row.Decision };
        var cited = drafted.SelectMany(one => one.Sources.Take(1));
        if (row is { Topic: RowTopic.Deciders, Decision: RuleIds.Add })
            cited = cited.Concat(organisation.Facts.OnExtraSeats);
        var quoted = row.Topic is RowTopic.Deciders or RowTopic.Seats || !cited.Any() ? cited.Concat(sentencesOn(about)) : cited;
        var question = row.Topic == RowTopic.Deciders ? new DeciderMenu(organisation, draft.Book, row.Decision).Ask() : Menu(row, drafted);
        return question with
        {
            Clauses = [.. quoted.DistinctBy(sentence => sentence.Id).Take(MostQuoted)],
            IsAskedByChain = IsAskedByChain(row),
        };
    }

    /// <summary>What follows a rule so that it cites the sentence of a row.</summary>
    public static string At(Row? row) => row?.Sources is [var sentence, ..] ? $"@{sentence.Id}" : "";

    private bool IsAskedByChain(MissingRow row)
    {
        if (draft.Chain is not { Ends: ChainEnd.Unknown, Graph.IsTooLarge: false } chain)
            return false;
        var questions = new ChainQuestions(chain, _ => []);
        return row.Topic == RowTopic.Seats
            ? questions.Ask().Text == questions.WhoChooses(new(row.Key.Body, chain.Book)).Text
            : questions.Ask().Id == $"{row.Key}";
    }

    private List<Row> DraftsOf(MissingRow row) =>
        row.Topic switch
        {
            RowTopic.Deciders => [.. draft.Book.Powers(row.Decision)],
            RowTopic.Notice when row.Key.Id != RuleIds.Notice =>
            [
                .. draft
                    .Book.Meeting(row.Key.Body, row.Key.Case)
                    .Decisions.Select(one => one.Notice)
                    .Where(one => one.Id == row.Key.Id)
                    .Take(1),
            ],
            RowTopic.Majority or RowTopic.Quorum or RowTopic.Notice or RowTopic.Request =>
            [
                .. draft.Book.Meeting(row.Key.Body, row.Key.Case).Rows.Where(one => one.Id == row.Key.Id && !one.Sources.IsEmpty),
            ],
            _ when row.Decision.Length > 0 =>
            [
                .. draft
                    .Book.Powers(row.Decision)
                    .Where(power => power.Key.Body == row.Key.Body && row.Key.Id[..row.Key.Id.LastIndexOf('-')] == power.Way),
            ],
            _ => [.. draft.Book.Rows.Where(one => one.Key == row.Key && one is not GapRow)],
        };

    private ControlQuestion Menu(MissingRow row, List<Row> drafted)
    {
        var (the, at) = (organisation.The(row.Key.Body), At(drafted.FirstOrDefault()));
        var read = drafted
            .SelectMany(one =>
                one is RuleRow rule ? RowWording.Of(rule)
                : one is PowerRow ? []
                : [FactWording.Of(one)]
            )
            .ToList();
        return row.Topic switch
        {
            RowTopic.Size when row.Key.Body != BodyIds.Board => Open(
                $"How many people make up {the}?",
                "12",
                Choice("One person", "1"),
                Choice("Two people", "2"),
                Choice("Three people", "3")
            ),
            RowTopic.Size => Open(
                $"How many voting seats are there on {the}?",
                "5 to 9",
                Plain("5"),
                Plain("7"),
                Plain("9"),
                Choice("The rules set no number", "at least 1")
            ),
            RowTopic.Seats when row.Key.Body == BodyIds.Board => Open(
                $"Who fills the seats on {the} in the ordinary way?",
                "2 by the chair; the rest by the members",
                [.. Choosers.Select(AllBy)]
            ),
            RowTopic.Seats => Open(
                $"Who chooses {the}?",
                "2 by the board; 3 by the members",
                [
                    .. Choosers.Except([row.Key.Body]).Select(AllBy),
                    new("It is one person, chosen outside these rules", [$"{row.Key.Body} size=1", $"{row.Key}=1 ex officio"]),
                    Choice("It is a group, chosen outside these rules", "the rest ex officio"),
                ]
            ),
            RowTopic.Free => Closed(AskIfFree(row), Choice("Yes", "yes"), Choice("No", "no")),
            RowTopic.Scope => Closed(
                $"For which seats can {the} {organisation.Powers.Deed(row.Decision, row.Key.Body)}?",
                [
                    Choice("All of them", "all"),
                    .. organisation.Board.Classes.Select(seats =>
                        Choice($"Only those filled by {organisation.The(seats.Chooser)}", seats.Chooser)
                    ),
                ]
            ),
            RowTopic.Consent => Open(
                row.Decision == RuleIds.Amend
                    ? $"Who else must agree to a change of the rules by {the}?"
                    : $"Who else must agree before {the} can {organisation.Powers.Deed(row.Decision, row.Key.Body)}?",
                "the Regional Council",
                [
                    Choice("Nobody", "nobody"),
                    .. new[] { BodyIds.Members, BodyIds.Board }.Except([row.Key.Body]).Select(body => Choice(organisation.The(body), body)),
                ]
            ),
            RowTopic.Majority => Open(
                $"What vote of {the} does it take to {organisation.Powers.Deed(row.Decision, row.Key.Body)}?",
                "60% of all members",
                Plain("a majority of those present"),
                Plain("two thirds of those present"),
                Plain("three quarters of those present")
            ),
            RowTopic.Quorum when row.Key.Body != BodyIds.Members => Open(
                $"What is the quorum of {the}?",
                "4",
                Plain("a majority of those in office"),
                Plain("a majority of all seats"),
                Choice("The rules set none", RowWording.None)
            ),
            RowTopic.Quorum => Open(
                $"What is the quorum of {the}{(row.Key.Case is { } kind ? $" at {kind.ToString().ToLowerInvariant()} meetings" : "")}?",
                "15 members",
                Plain("10% of the members"),
                Plain("a majority of the members"),
                Choice("The rules set none", RowWording.None)
            ),
            RowTopic.Notice when row.Key.Id != RuleIds.Notice => Open(
                $"How long before the meeting must a motion to {organisation.Powers.Deed(new(new(row.Key.Body, row.Decision)))} be made known?",
                "28 days",
                Choice("The notice of the meeting is enough", RowWording.None)
            ),
            RowTopic.Notice => Open(
                $"How much notice does {(row.Key.Case == MeetingKind.Annual ? "the" : "a")} {row.Key.Case.ToString()!.ToLowerInvariant()} meeting of {the} need?",
                "10 days",
                Plain("7 days"),
                Plain("14 days"),
                Plain("21 days"),
                Choice("The rules set none", RowWording.None)
            ),
            RowTopic.Term when drafted is [TermRow { Certainty: Certainty.Sure, Months: { } months }] => Turns(read[0], months),
            RowTopic.Term => Terms(),
            RowTopic.Method => Closed(
                $"How do the members elect {the}?",
                Choice("Those with most votes win, or the rules do not say", "majority"),
                Choice("By single transferable vote or cumulative voting", "proportional")
            ),
            RowTopic.Request => Open(
                "How many members must ask for a meeting?",
                "20 members",
                Plain("5% of the members"),
                Plain("10% of the members"),
                Plain("25% of the members"),
                Choice("They cannot force one", RowWording.None)
            ),
            RowTopic.Within => Open(
                "Within what time must a meeting be held that members have asked for?",
                "6 weeks",
                Choice("The rules do not say", RowWording.None),
                Plain("21 days"),
                Plain("30 days"),
                Plain("60 days")
            ),
            RowTopic.Occasion => Closed(
                "At which meetings can the members change the rules?",
                Choice("At any", "any"),
                Choice("Only at the annual one", "annual"),
                Choice("Only at regular ones", "regular"),
                Choice("They need none: a ballot or a petition decides", "no meeting")
            ),
            RowTopic.Interval => Open(
                "How often must the members meet?",
                "6 months",
                Choice("Once a year, or the rules do not say", "1 year"),
                Choice("Every quarter", "3 months"),
                Choice("Every month", "1 month"),
                Choice("Never, unless a meeting is called", RowWording.None)
            ),
            _ => Open(
                "How long must a new member wait before voting?",
                "60 days",
                Choice("Not at all", RowWording.None),
                Plain("30 days"),
                Plain("3 months"),
                Plain("1 year")
            ),
        };

        ControlChoice Choice(string label, string words) =>
            new(Writing.Capital(label), [$"{row.Key}={words}{(words == RowWording.None ? "" : at)}"]);

        ControlChoice Plain(string words) => Choice(row.Topic == RowTopic.Size ? $"{words} seats" : words, words);

        ControlChoice AllBy(string body) => Choice(organisation.The(body), $"the rest by {body}");

        ControlChoice InTurns(string term, string share) =>
            new($"{term}, and {share} of the seats come up each year", [$"{row.Key}={term}{at}", $"{row.Key.Body} retire={share}{at}"]);

        ControlQuestion Closed(string text, params ControlChoice[] choices) =>
            new($"{row.Key}", text, [], [.. choices.DistinctBy(choice => choice.Label)]);

        // A draft of seats is worth a line only if it gives numbers to several bodies.
        ControlQuestion Open(string text, string example, params ControlChoice[] choices) =>
            Closed(
                text,
                [
                    .. drafted is [SeatRow seats]
                    && (
                        seats.Groups is [{ By.Id: BodyIds.Members or BodyIds.Board or BodyIds.Chair }]
                        || seats.Groups.Any(group => group.Amount == SeatCountQualifier.Some)
                    )
                        ? []
                        : read.Select(Plain),
                    .. choices,
                ]
            ) with
            {
                Example = example,
            };

        ControlQuestion Turns(string term, int months) =>
            Closed(
                $"Do the terms on {the} all end together?",
                Choice($"{term}, all ending together", term),
                InTurns(term, NumberWords.Share(1, (int)Math.Ceiling((double)months / NoticeLength.MonthsInAYear)))
            ) with
            {
                Example = "4 years",
            };

        ControlQuestion Terms() =>
            Closed(
                $"How long is a term {(organisation[row.Key.Body].Size == 1 ? "of" : "on")} {the}?",
                Plain("1 year"),
                Choice("2 years, all ending together", "2 years"),
                InTurns("2 years", "half"),
                Choice("3 years, all ending together", "3 years"),
                InTurns("3 years", "one third"),
                Choice("The rules set none", RowWording.None)
            ) with
            {
                Example = "4 years",
            };
    }

    private string AskIfFree(MissingRow row) =>
        (row.Decision, Can: $"Can {organisation.The(row.Key.Body)} {organisation.Powers.Deed(row.Decision, row.Key.Body)}") switch
        {
            (RuleIds.Admit, _) when row.Key.Body == BodyIds.Automatic =>
                "Can any number of eligible people join, with nobody able to refuse them?",
            (RuleIds.Amend, var can) => $"{can}, even those on who sits on {Board}?",
            (RuleIds.Remove or RuleIds.Expel, var can) => $"{can} for any reason, and not only on stated grounds?",
            (RuleIds.Admit, var can) => $"{can} at will?",
            (RuleIds.Vacancy, var can) => $"{can} with people of their own choice, however many are empty?",
            (_, var can) => $"{can}{(organisation.Board.Room is null ? ", with no limit" : $" until {Board} has its largest size")}?",
        };
}
