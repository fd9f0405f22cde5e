using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>Rules in a table keep their numbers, and what stands beside them is no rule.</summary>
public sealed class PdfTableFacts : AtTheConsole
{
    private const string Advice = "In a small club the/quorum is 10 members.";
    private const string Aside = "Page 1 was read without words that stand apart from the running text";

    // A slash ends a line.
    private static readonly string[] Rules =
    [
        "The members shall elect the/Board of the club at each/annual meeting.",
        "The quorum at a meeting/is 25 members.",
        "The Board may expel a member/of the club by a vote of/two thirds.",
    ];
    private static readonly string[] Expected = [.. Rules.Select((rule, at) => $"{at + 1} [] {rule.Replace('/', ' ')}")];

    [Theory]
    [InlineData(true, "")]
    [InlineData(true, "Guidance")]
    [InlineData(true, "What it means")]
    [InlineData(false, "")]
    public void A_column_of_guidance_is_set_aside(bool isRuled, string title)
    {
        string[][] titles =
            title.Length > 0
                ?
                [
                    ["", "Rule", title],
                ]
                : [];
        var document = Read(
            "pdf",
            Table(isRuled, [.. titles, .. Rules.Select((rule, at) => new[] { $"{at + 1}.", rule, at == 1 ? Advice : "" })])
        );

        Assert.Equal(Expected, document.Cited());
        Assert.StartsWith(Aside, Assert.Single(document.Notices), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_number_beside_the_middle_of_its_rule_stays_its_number(bool isRuled)
    {
        var document = Read("pdf", Table(isRuled, [.. Rules.Select((rule, at) => new[] { $"{at + 1}", rule })]));

        Assert.Equal(Expected, document.Cited());
        Assert.Empty(document.Notices);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Two_versions_side_by_side_state_nothing(bool isRuled)
    {
        var rows = Rules.Select((rule, at) => new[] { "", $"{at + 1}. {rule}", $"{at + 1}. {rule.Replace("25", "10")}" });
        var document = Read("pdf", $"{At(70, 700, "GOOD")}\f{Table(isRuled, [.. rows])}");

        Assert.Equal([Good], document.Rules());
        Assert.Equal([2], Assert.Single(document.Unread).Pages);
    }

    [Fact]
    public void A_row_of_values_is_read_as_in_a_web_page() =>
        Assert.Equal(
            Read("html", "<table><tr><td>Quorum<td>25 members<tr><td>Notice of a meeting<td>21 days</table>").Cited(),
            Read("pdf", Table(isRuled: true, ["", "Quorum", "25 members"], ["", "Notice of/a meeting", "21 days"])).Cited()
        );

    [Fact]
    public void A_numbered_row_of_values_stays_together() =>
        Assert.Equal(
            ["1 [] Quorum: 25 members", "2 [] Notice: 21 days"],
            Read("pdf", Table(isRuled: true, ["1", "Quorum", "25 members"], ["2", "Notice", "21 days"])).Cited()
        );

    [Theory]
    [InlineData("Guidance (not part of the rules)")]
    [InlineData("Tips (not part of the rules)")]
    public void Other_formats_set_guidance_aside_by_its_title(string title) =>
        Assert.DoesNotContain(Bad, Read("html", $"<table><tr><th>Our club<th>{title}<tr><td>1. GOOD<td>BAD</table>").Rules());

    [Fact]
    public void A_remark_in_a_frame_between_numbered_clauses_is_set_aside()
    {
        var clauses = Rules.Select((rule, at) => At(70, 700 - (100 * at), $"{at + 1}. {rule}".Split('/'))).ToList();
        var document = Read("pdf", $"{clauses[0]}{clauses[1]}60 530 400 40 re S {At(70, 555, Advice.Split('/'))}{clauses[2]}");

        Assert.Equal(Expected, document.Cited());
        Assert.StartsWith(Aside, Assert.Single(document.Notices), StringComparison.Ordinal);
    }

    [Fact]
    public void Pages_in_the_wrong_order_are_named_and_their_cut_sentences_set_aside()
    {
        string[] pages = [At(70, 600, "1. GOOD", "2. The quorum is"), At(70, 500, "4. GOOD"), At(70, 400, "ten members.", "3. GOOD")];
        var document = DocumentReader.Read(Pdf(pages), "a.pdf");

        Assert.Equal([Good, Good, Good], document.Rules());
        Assert.Contains(document.Notices, notice => notice.StartsWith("Pages 1 to 3 were read in an order", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_sentence_without_a_number_or_a_heading_is_cited_by_its_page()
    {
        string[] pages = [At(70, 600, "GOOD"), At(70, 500, "The quorum at a general meeting is 25 members.")];
        await File.WriteAllBytesAsync(Path("a.pdf"), Pdf(pages));

        Assert.Contains(
            "Page 2",
            (await Run("ask", Path("a.pdf"), "What is the quorum at a general meeting?")).Out,
            StringComparison.OrdinalIgnoreCase
        );
    }

    // Typst printed it, with a soft hyphen and the raised digits of the font Libertinus.
    [Fact]
    public void The_mark_of_a_note_joins_no_figure_and_a_soft_hyphen_splits_no_word()
    {
        var printed = File.ReadAllBytes(InventedByLaws.PathOf("../Printed/raised-digits.pdf"));

        Assert.Equal(
            [
                "Members shall have at least 21 days’ notice of a general meeting.",
                "The President is elected by the Board for one year.",
                "The vice-chair shall send the members the whole text of any new amendment of these rules.",
            ],
            DocumentReader.Read(printed, "a.pdf").Rules()
        );
    }

    // Each cell has its lines in its middle.
    private static string Table(bool isRuled, params string[][] rows)
    {
        const int Height = 50;
        int[] edges = [40, 80, 310, 540];
        var cells =
            from row in rows.Index()
            from cell in row.Item.Index()
            let lines = cell.Item.Split('/')
            let bottom = 600 - (Height * row.Index)
            let left = edges[cell.Index]
            select (isRuled ? $"{left} {bottom} {edges[cell.Index + 1] - left} {Height} re S " : "")
                + At(left + 5, bottom + 16 + (6 * lines.Length), lines);
        return string.Concat(cells);
    }
}
