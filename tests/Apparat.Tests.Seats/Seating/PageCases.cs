using Apparat.Tests.Importing;

namespace Apparat.Tests;

/// <summary>What is read from the pages in <c>Cases/pages</c>. A .word file there is the body of a Word document.</summary>
public sealed class PageCases
{
    private const string WordSpace = "xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main'";

    private const string WordStyles =
        "<w:style w:styleId='Heading1'><w:pPr><w:outlineLvl w:val='0'/></w:pPr></w:style>"
        + "<w:style w:styleId='Struck'><w:rPr><w:strike/></w:rPr></w:style><w:style w:styleId='Gone'><w:basedOn w:val='Struck'/></w:style>";

    private readonly TableLoader _loader = new(TestContext.Current.CancellationToken) { Limits = TableLimits.OfPeople };

    [Theory]
    [InlineData("lists.html")]
    [InlineData("styles.html")]
    [InlineData("tables.html")]
    [InlineData("lists.md")]
    [InlineData("tables.md")]
    [InlineData("bare.md")]
    [InlineData("pasted.txt")]
    [InlineData("lists.word")]
    [InlineData("tables.word")]
    public void A_page_is_read_as_a_reader_sees_it(string name)
    {
        var page = Read(name, File.ReadAllText(Path.Combine(Golden.Root, "tests", "Cases", "pages", name)));

        var lines = page.Lines.Select(Shown).Concat(page.Tables.SelectMany(Shown));
        Golden.Holds(string.Concat(lines.Select(line => $"{line}\n")), "tests", "Cases", "pages", $"{name}.read");
    }

    [Theory]
    [InlineData("Name | Post\n--- | ---\nAda Fenn | Chair", true)]
    [InlineData("Name | Post\nAda Fenn | Chair", false)]
    public void Bars_make_a_markdown_table_only_with_a_rule_below_the_headings(string text, bool hasTable) =>
        Assert.Equal(hasTable, MarkdownPageReader.HasTable(text));

    [Theory]
    [InlineData("a.html", "<p hidden>Draft<h2>Board</h2><ul><li>Ada</ul>", "Board, Ada")]
    [InlineData("a.html", "<ul><li class=gone>Ada<li>Bo</ul><style>.gone { text-decoration: line-through }</style>", "~Ada, Bo")]
    [InlineData("a.html", "<ul><li style='text-decoration: line-through'><p>Ada<li>Bo</ul>", "~Ada, Bo")]
    [InlineData("a.html", "<ul><li style='text-decoration: line-through'>Ada<ul><li>Bo</ul><li>Cy</ul>", "~Ada, ~Bo, Cy")]
    [InlineData("a.html", "<p><s><div>Ada</div></s></p><p>Bo", "~Ada, Bo")]
    [InlineData("a.html", "<p class=more>Ada</p><noscript><style>.more { display: none }</style></noscript>", "Ada")]
    [InlineData("a.md", "<!--\nName | Post\n--- | ---\nAda | Chair\n-->\n\n- Bo", "Bo")]
    [InlineData(
        "a.word",
        "<w:p><w:r><w:rPr><w:b/></w:rPr><w:t>Ed Mc</w:t></w:r><w:r><w:rPr><w:b/></w:rPr><w:t>Nair</w:t></w:r></w:p>",
        "Ed McNair"
    )]
    public void A_look_reaches_as_far_as_on_the_screen(string name, string page, string seen) =>
        Assert.Equal(seen, string.Join(", ", Read(name, page).Lines.Select(line => line.IsCrossedOut ? $"~{line.Text}" : line.Text)));

    [Fact]
    public void A_comment_without_an_end_in_a_block_of_code_hides_no_table() =>
        Assert.Single(Read("a.md", "```\n<!-- example\n```\n\nName | Post\n--- | ---\nAda | Chair").Tables);

    [Fact]
    public void A_list_ends_although_its_last_item_is_hidden() =>
        Assert.Equal([1, 0], Read("a.html", "<ul><li>Ada<li hidden>Bo</ul><p>Cy").Lines.Select(line => line.Depth));

    [Theory]
    [InlineData("li.gone", false)]
    [InlineData("li:first-child", true)]
    public void A_strike_that_is_not_followed_is_remembered_past_later_style_sheets(string selector, bool isUnread) =>
        Assert.Equal(
            isUnread,
            Read(
                "a.html",
                $"<style>{selector} {{ text-decoration: line-through }}</style><style>p {{ color: red }}</style>"
            ).HasUnreadStrikes
        );

    [Theory]
    [InlineData("<h2>Trustees</h2>TABLE", " (Trustees)")]
    [InlineData("<h2>Trustees</h2>TABLE<h2>Staff</h2>TABLE", "Trustees ()", "Staff ()")]
    [InlineData("<h1>Harbour</h1><h2>Trustees</h2>TABLE<h2>Staff</h2>TABLE", "Trustees (Harbour)", "Staff (Harbour)")]
    public void Only_one_of_several_tables_needs_a_name_and_only_a_single_one_gives_the_page_its_title(string html, params string[] sheets)
    {
        var page = Read("a.html", html.Replace("TABLE", "<table><tr><th>Name<tr><td>Ada Fenn</table>", StringComparison.Ordinal));

        Assert.Equal(sheets, page.With(page.Tables).Select(sheet => $"{sheet.Name} ({sheet.PageTitle})"));
    }

    [Fact]
    public void A_file_that_is_no_word_document_is_an_error_at_its_start()
    {
        var page = WordPageReader.Read(TableInputFile.Of("list.docx", [1, 2, 3]), _loader);

        var error = Assert.Single(_loader.Diagnostics.All);
        Assert.Equal(("APP887", new("list.docx", 1, 1, 1)), (error.Code, error.Span));
        Assert.Empty(page.Lines);
    }

    [Fact]
    public void A_word_document_that_would_unpack_beyond_the_limit_is_refused()
    {
        var loader = new TableLoader(TestContext.Current.CancellationToken) { Limits = TableLimits.OfPeople with { Bytes = 1 << 20 } };

        WordPageReader.Read(Word(new string(' ', 320_000)), loader);

        Assert.Equal(
            "This file unpacks to more than 3 MB, the most that Apparat reads of a list of people.",
            Assert.Single(loader.Diagnostics.All).Message
        );
    }

    private WebPage Read(string name, string text) =>
        Path.GetExtension(name) switch
        {
            ".html" => WebTableReader.Read(TableInputFile.Of(name, []), text, _loader),
            ".word" => WordPageReader.Read(Word(text), _loader),
            _ => MarkdownPageReader.Read(TableInputFile.Of(name, []), text, _loader),
        };

    private static TableInputFile Word(string body) =>
        TableInputFile.Of(
            "list.docx",
            Samples.Zip(
                ("word/document.xml", $"<w:document {WordSpace}><w:body>{body}</w:body></w:document>"),
                ("word/styles.xml", $"<w:styles {WordSpace}>{WordStyles}</w:styles>")
            )
        );

    private static string Shown(PageLine line) =>
        $"{line.Number, 2} {new string(' ', 2 * line.Depth)}{If(line.IsItem, "• ")}"
        + $"{If(line.HeadingLevel > 0, $"h{line.HeadingLevel} ")}{line.Text}"
        + $"{If(line.StartsBold, " [starts bold]")}{If(line.IsCrossedOut, " [crossed out]")}{If(line.FollowsABreak, " [after a break]")}";

    private static IEnumerable<string> Shown(RawSheet table) =>
        [
            $"Sheet \"{table.Name}\"",
            .. from row in table.Rows
            let cells = row.Cells.Select((cell, at) => cell + If(table.Look.CrossedOut.Contains((row.Line, at)), " (crossed out)"))
            select $"{row.Line, 2} [{string.Join("] [", cells).ReplaceLineEndings(" / ")}]"
                + If(table.Look.HiddenLines.Contains(row.Line), " hidden"),
        ];

    private static string If(bool holds, string words) => holds ? words : "";
}
