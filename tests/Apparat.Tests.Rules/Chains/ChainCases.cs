using static Apparat.Tests.MarkedRulebook;

namespace Apparat.Tests;

/// <summary>The whole answer on the chain of a <see cref="MarkedRulebook"/>, and the rows that a person's link saves.</summary>
public sealed class ChainCases
{
    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/chains.txt", MemberType = typeof(CaseFile))]
    public void Rows_give_their_chain(string file, int number) => CaseFile.Holds(file, number, input => Told(AnswerTo(input)));

    [Theory]
    [MemberData(nameof(CaseFile.In), "rulebooks/link-edits.txt", MemberType = typeof(CaseFile))]
    public void A_link_that_is_added_or_deleted_gives_its_rows(string file, int number) =>
        CaseFile.Holds(file, number, input => input[1..].Select(change => Saved(MarkedRulebook.Of(input[0]), change.Split('='))));

    [Theory]
    [InlineData(LinkKind.Chooses, "board", "board seats=all by members", "chair seats=1 by members|board size=5")]
    [InlineData(LinkKind.Admits, "members", "admit-by=board", "expel-by=board")]
    [InlineData(LinkKind.Replaces, "board", "vacancy-by=members", "vacancy-chair-by=members")]
    [InlineData(LinkKind.Vets, "board", "vet-by=chair", "nominate-by=chair")]
    public void Only_a_row_on_its_own_matter_settles_a_sentence_that_was_not_understood(
        LinkKind kind,
        string body,
        string own,
        string others
    )
    {
        var rows = TypedRulebook.Of($"{own}|{others}").Rows;

        Assert.Equal([rows[0]], rows.Where(new UnreadRow(body, kind).IsSettledBy));
    }

    private static ChainAnswer AnswerTo(string[] input)
    {
        var book = MarkedRulebook.Of(input[0]);
        var rules = new Organisation(
            book with
            {
                Rows = [.. book.Rows, .. input[1..].Select(line => Remark(line, book))],
            },
            new(),
            CancellationToken.None
        );
        return new FixSearch(rules).AddTo(new ChainWriter(rules.Chain).Write());
    }

    // "verdict Circle 2 words" is a language model's own verdict from clause 2. With "unread Vets board", clause 9 was not understood.
    private static Row Remark(string line, Rulebook book) =>
        line.Split(' ') switch
        {
            ["verdict", var ends, var clause, .. var words] => new VerdictRow(Enum.Parse<ChainEnd>(ends), string.Join(' ', words))
            {
                Sources = [book.Rows.SelectMany(row => row.Sources).First(cited => cited.Id == clause)],
            },
            ["unread", var kind, var body] => new UnreadRow(body, Enum.Parse<LinkKind>(kind)) { Sources = [ControlRows.Clause(9)] },
            _ => throw new FormatException(line),
        };

    // A star marks the main line.
    private static IEnumerable<string> Told(ChainAnswer chain) =>
        [
            $"{chain.Ends}{(chain.IsWarning ? ", a warning" : "")}: {chain.Text}",
            chain.LacksFirstLink ? "  * ?" : "",
            .. chain.Links.Select(link =>
                $"  {(link.IsOnMainLine ? '*' : '+')} {link.From} {link.Does} {link.To}{Cite(link.Clauses)}"
                + (link.Amount is null ? "" : $" ({link.Words})")
            ),
            chain.Fix,
            .. chain.Question is { } question ? Asked(question, chain.Headline) : [],
            chain.Basis,
            chain.Bodies is ["Board", "Members"] ? "" : $"Bodies: {string.Join(", ", chain.Bodies)}",
        ];

    private static IEnumerable<string> Asked(ControlQuestion question, string headline) =>
        [
            $"{(question.IsProposal ? "Proposes" : "Asks")} {question.Id}{Cite(question.Clauses)}"
                + (question.Text == headline ? "" : $": {question.Text}"),
            .. question.Choices.Select(choice => $"  {choice.Label} → {string.Join(" & ", choice.Rules)}"),
            question.Example is "" ? "" : $"  or type: {question.Example}",
        ];

    private static string Saved(Rulebook book, string[] change)
    {
        try
        {
            var editor = new LinkEditor(book, TypedLink.Parse(change[1])!);
            var rows = change[0] == TypedLink.Add ? editor.Add([ControlRows.Clause(9)]) : editor.Delete();
            return string.Join(" | ", rows.Select(row => $"{row.Key}={FactWording.Of(row)}{Cite(row.Sources)}"));
        }
        catch (ByLawException refusal)
        {
            return refusal.Message;
        }
    }
}
