using System.Text;
using System.Text.RegularExpressions;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Fonts.Standard14Fonts;
using UglyToad.PdfPig.Writer;
using static Apparat.Tests.ProposalSamples;

namespace Apparat.Tests;

/// <summary>In the samples, old words stand in square brackets and new ones in braces.</summary>
public sealed class RedlineFacts
{
    private const string Word = "xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main'";

    private static readonly string Marked = Choir
        .Replace("elected by the members.", "[elected by the members] {appointed by the Chair}.")
        .Replace("one year", "[one year] {three years}");

    private static readonly string Amended = Choir
        .Replace("elected by the members.", "appointed by the Chair.")
        .Replace("one year", "three years");

    public static TheoryData<string> FullyMarked =>
        ["tracked.docx", "struck.docx", "del.html", "styled.html", "ins.md", "critic.md", "revised.rtf", "tracked.odt", "drawn.pdf"];

    [Theory]
    [InlineData("<vanish/><rPrChange><rPr/></rPrChange>", "may not", "may")]
    [InlineData("<rPrChange><rPr><vanish/></rPr></rPrChange>", "may", "may not")]
    public void Tracked_formatting_that_hides_or_shows_words_is_a_change(string properties, string before, string after) =>
        HasVersions(
            $"<p><r><t>The Board may </t></r><r><rPr>{properties}</rPr><t>not </t></r><r><t>extend its term.</t></r></p>",
            $"The Board {before} extend its term.",
            $"The Board {after} extend its term."
        );

    [Fact]
    public void A_tracked_cell_belongs_to_one_version() =>
        HasVersions(
            "<tbl><tr><tc><tcPr><cellDel/></tcPr><p><r><t>The members may expel.</t></r></p></tc>"
                + "<tc><tcPr><cellIns/></tcPr><p><r><t>The Board may expel.</t></r></p></tc></tr></tbl>",
            "The members may expel.",
            "The Board may expel."
        );

    [Theory]
    [MemberData(nameof(FullyMarked))]
    public void A_redline_alone_gives_both_versions(string form)
    {
        var versions = Versions(null, Written(Marked, form));
        Assert.True(versions.IsRedline);
        Assert.Equal(Cited(Choir), Cited(versions.Current));
        Assert.Equal(Cited(Amended), Cited(versions.Proposed));
    }

    [Theory]
    [MemberData(nameof(FullyMarked))]
    [InlineData("tildes.md")]
    [InlineData("strokes.txt")]
    public void A_redline_of_some_sections_leaves_the_others(string form)
    {
        var versions = Versions(Choir, Written(string.Join("\n\n", Marked.Split("\n\n")[3..5]), form));
        Assert.True(versions.IsRedline);
        Assert.Empty(versions.Unplaced);
        Assert.Equal(Cited(Amended), Cited(versions.Proposed));
    }

    [Theory]
    [InlineData("tildes.md")]
    [InlineData("strokes.txt")]
    public void Unmarked_insertions_need_the_current_rules(string form)
    {
        Assert.Equal(
            $"{form} crosses out words but does not mark the new ones, so Apparat cannot tell its old text: name the current rules too.",
            Assert.Throws<DocumentException>(() => Versions(null, Written(Marked, form))).Message
        );
        Assert.Equal(Cited(Amended), Cited(Versions(Choir, Written(Marked, form)).Proposed));
    }

    [Fact]
    public void Underlined_headings_are_not_taken_for_new_words() =>
        Assert.Contains(
            "underlines headings as well as new words",
            Assert
                .Throws<DocumentException>(() => Versions(null, Written(Marked.Replace("1. Any", "1. {Members.} Any"), "struck.docx")))
                .Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Word_tracks_whole_paragraphs_and_moves()
    {
        static string Paragraph(string text, string? change = null) =>
            $"<w:p><w:pPr><w:numPr><w:numId w:val='1'/></w:numPr>{(change is null ? "" : $"<w:rPr><w:{change}/></w:rPr>")}</w:pPr>"
            + (change is null ? Run(text) : $"<w:{change}>{Run(text)}</w:{change}>")
            + "</w:p>";
        var (admits, elect, expels, presides) = (
            "The Board admits members.",
            "The members elect the Board.",
            "The Board expels members.",
            "The Chair presides."
        );
        var body =
            Paragraph(presides, "moveTo")
            + Paragraph(admits)
            + Paragraph(elect, "del")
            + Paragraph(presides, "moveFrom")
            + Paragraph(expels, "ins");
        var numbering =
            "<w:abstractNum w:abstractNumId='0'><w:lvl w:ilvl='0'><w:start w:val='1'/><w:lvlText w:val='%1.'/></w:lvl></w:abstractNum><w:num w:numId='1'><w:abstractNumId w:val='0'/></w:num>";
        var versions = Versions(
            null,
            Zipped(
                "moves.docx",
                ("word/document.xml", $"<w:document {Word}><w:body>{body}</w:body></w:document>"),
                ("word/numbering.xml", $"<w:numbering {Word}>{numbering}</w:numbering>")
            )
        );
        Assert.Equal(Cited($"1. {admits}\n\n2. {elect}\n\n3. {presides}"), Cited(versions.Current));
        Assert.Equal(Cited($"1. {presides}\n\n2. {admits}\n\n3. {expels}"), Cited(versions.Proposed));
    }

    [Theory]
    [InlineData("~~6. Twenty-five members form a quorum.~~\n\n8. The Chair presides.", "-6 | +8 The Chair presides.")]
    [InlineData("6\\. ~~Twenty-five members form a quorum.~~", "-6")]
    [InlineData("Each director serves for ~~one year~~ life.", "-4 | +4 Each director serves for life.")]
    [InlineData(
        "Proposed changes\n\n4. Each director serves for life.\n\n8. The Chair presides.",
        "-4 | +4 Each director serves for life. | +8 The Chair presides."
    )]
    public void An_excerpt_is_worked_in(string excerpt, string changes)
    {
        var versions = Versions(Choir, excerpt);
        Assert.Empty(versions.Unplaced);
        Assert.Equal(changes, Changes(versions));
    }

    [Theory]
    [InlineData(
        "ARTICLE II - COMMITTEE\n\nSection 1. Election. The Chair names the Committee.",
        "-II.1 | +II.1 The Chair names the Committee."
    )]
    [InlineData("Section 2. Dues. The ~~members set~~ Chair sets the dues.", "-I.2 | +I.2 The Chair sets the dues.")]
    [InlineData("Section 3. Meetings. The Committee meets ~~monthly~~ yearly.", "-II.3 | +II.3 The Committee meets yearly.")]
    public void An_excerpt_finds_its_article(string excerpt, string changes)
    {
        var versions = Versions(Garden, excerpt);
        Assert.Empty(versions.Unplaced);
        Assert.Equal(changes, Changes(versions));
    }

    [Theory]
    [InlineData("The Chair appoints the directors.", "Apparat cannot tell where in the current rules this belongs.")]
    [InlineData("Resolved, that the bylaws be amended as follows:", "Apparat finds neither an instruction nor a changed section")]
    [InlineData("2. The Board has six directors. ...", "Dots stand for words that are left out")]
    [InlineData("4. Each trustee holds office for ~~two years~~ life.", "The old words of this redline differ")]
    [InlineData("1. Any singer who pays the dues is a member.", "This begins at the first section")]
    public void An_excerpt_that_is_not_clear_repeals_nothing(string excerpt, string problem)
    {
        var versions = Versions(Choir, excerpt);
        Assert.Equal("", Changes(versions));
        Assert.StartsWith(problem, Assert.Single(versions.Unplaced).Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void A_section_that_a_whole_redline_lacks_is_asked_about()
    {
        var versions = Versions(Choir, Written(Marked.Replace("6. Twenty-five members form a quorum.\n\n", ""), "tracked.docx"));
        Assert.Equal("Twenty-five members form a quorum.", Assert.Single(versions.Unplaced).Text);
    }

    [Theory]
    [InlineData(
        "| Current | Proposed |\n| --- | --- |\n| 4. Each director serves for one year. | 4. Each director serves for life. |",
        "a.md",
        "is a table"
    )]
    [InlineData("<table><tr><th>Rule<th>Existing wording<th>New wording<tr><td>4<td>One year.<td>Life.</table>", "a.html", "is a table")]
    [InlineData(
        "Section 4\n\nCurrent text: Each director serves for one year.\n\nProposed text: Each director serves for life.",
        "a.txt",
        "is a table or list"
    )]
    [InlineData(
        "--- a\n+++ b\n@@ -9 +9 @@\n-4. Each director serves for one year.\n+4. Each director serves for life.",
        "a.diff",
        "is a patch"
    )]
    public void A_table_or_a_patch_is_refused_by_name(string text, string name, string form)
    {
        var refusal = Assert.Throws<DocumentException>(() => Versions(Choir, File(text, name))).Message;
        Assert.StartsWith($"{name} {form}", refusal, StringComparison.Ordinal);
        Assert.EndsWith(
            "give the whole new text, a file with tracked changes, or a resolution that strikes and inserts.",
            refusal,
            StringComparison.Ordinal
        );
    }

    private static string Run(string text, string look = "", string element = "t") =>
        $"<w:r><w:rPr>{look}</w:rPr><w:{element} xml:space='preserve'>{text}</w:{element}></w:r>";

    private static string[] Stretches(string paragraph) =>
        Regex.Split(paragraph, @"(?<marked>\[.*?\]|\{.*?\})", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(10));

    private static DocumentSource Written(string marked, string form)
    {
        // A program that tracks changes puts no space between the old words and the new.
        var paragraphs = (form.Split('.')[0] is "tracked" or "critic" or "revised" ? marked.Replace("] {", "]{") : marked).Split("\n\n");
        string Text(string around, string old, string fresh, Func<string, string>? plain = null) =>
            string.Concat(
                paragraphs.Select(paragraph =>
                    around.Replace(
                        "@",
                        string.Concat(
                            Stretches(paragraph)
                                .Select(words =>
                                    words switch
                                    {
                                        ['[', .. var struck, _] => old.Replace("@", struck),
                                        ['{', .. var added, _] => fresh.Replace("@", added),
                                        _ => plain?.Invoke(words) ?? words,
                                    }
                                )
                        )
                    )
                )
            );
        DocumentSource Docx(string old, string fresh) =>
            Zipped(
                form,
                (
                    "word/document.xml",
                    $"<w:document {Word}><w:body>{Text("<w:p>@</w:p>", old, fresh, words => Run(words))}</w:body></w:document>"
                )
            );
        return form switch
        {
            "tracked.docx" => Docx($"<w:del>{Run("@", element: "delText")}</w:del>", $"<w:ins>{Run("@")}</w:ins>"),
            "struck.docx" => Docx(Run("@", "<w:strike/>"), Run("@", "<w:u w:val='single'/>")),
            "del.html" => File(Text("<p>@</p>", "<del>@</del>", "<ins>@</ins>"), form),
            "styled.html" => File(Text("<p>@</p>", "<span style='text-decoration: line-through'>@</span>", "<u>@</u>"), form),
            "ins.md" => File(Text("@\n\n", "~~@~~", "<ins>@</ins>"), form),
            "critic.md" => File(Text("@\n\n", "{--@--}", "{++@++}"), form),
            "tildes.md" => File(Text("@\n\n", "~~@~~", "@"), form),
            "strokes.txt" => File(
                string.Concat(
                    Stretches(marked)
                        .Select(words =>
                            words is ['[', .. var old, _] ? string.Concat(old.Select(sign => $"{sign}\u0336")) : words.Trim('{', '}')
                        )
                ),
                form
            ),
            "revised.rtf" => File($@"{{\rtf1 {Text(@"@\par ", @"{\deleted @}", @"{\revised @}")}}}", form),
            "tracked.odt" => OpenDocument(paragraphs),
            _ => Pdf(paragraphs),
        };
    }

    private static void HasVersions(string wordBody, string before, string after)
    {
        var versions = Versions(null, new DocumentSource("tracked.docx", Importing.Samples.Bytes("docx", wordBody)));

        Assert.Equal(before, Assert.Single(versions.Current.Sentences).Text);
        Assert.Equal(after, Assert.Single(versions.Proposed.Sentences).Text);
    }

    private static DocumentSource OpenDocument(string[] paragraphs)
    {
        var regions = new StringBuilder();
        string Tracked(string words)
        {
            if (words is not ['[' or '{', .. var inner, _])
                return words;
            var id = regions.Length;
            regions.Append(
                $"<changed-region id='{id}'>{(words[0] == '[' ? $"<deletion><p>{inner}</p></deletion>" : "<insertion/>")}</changed-region>"
            );
            return words[0] == '['
                ? $"<change change-id='{id}'/>"
                : $"<change-start change-id='{id}'/>{inner}<change-end change-id='{id}'/>";
        }
        var body = string.Concat(paragraphs.Select(paragraph => $"<p>{string.Concat(Stretches(paragraph).Select(Tracked))}</p>"));
        return Zipped(
            "tracked.odt",
            (
                "content.xml",
                $"<document-content><body><text><tracked-changes>{regions}</tracked-changes>{body}</text></body></document-content>"
            )
        );
    }

    private static DocumentSource Pdf(string[] paragraphs)
    {
        using var pdf = new PdfDocumentBuilder();
        var (font, page) = (pdf.AddStandard14Font(Standard14Font.Helvetica), pdf.AddPage(595, 842));
        foreach (var (line, paragraph) in paragraphs.Index())
        {
            var (x, y) = (60.0, 700.0 - (30 * line));
            foreach (var words in Stretches(paragraph).Where(words => words.Length > 0))
            {
                var end = page.AddText(words.Trim('[', ']', '{', '}'), 10, new(x, y), font)[^1].EndBaseLine.X;
                if (words[0] is '[' or '{' && (words[0] == '[' ? y + 3 : y - 1.5) is var height)
                    page.DrawLine(new PdfPoint(x, height), new PdfPoint(end, height), 0.5);
                x = end;
            }
        }
        return new("drawn.pdf", pdf.Build());
    }
}
