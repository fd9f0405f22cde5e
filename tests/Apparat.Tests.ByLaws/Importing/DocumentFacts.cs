using System.Text;
using UglyToad.PdfPig.Fonts.Standard14Fonts;
using UglyToad.PdfPig.Writer;

namespace Apparat.Tests.Importing;

/// <summary>Numbers, headings, sentences and places in each format, and the files that are refused.</summary>
public sealed class DocumentFacts
{
    // In the cases below, X stands for this.
    private const string Rule = "The club shall keep a boat.";

    [Theory]
    [InlineData("Article I\nSection 1. X\nSection 2. X\nArticle II\nSection 1. X", "I.1 I.2 II.1")]
    [InlineData("PART 1 Boats\n1. X\n2. X\nPART 2 Oars\n3. X", "1 2 3")]
    [InlineData("1 Boats\n1.1 X\n1.10 X\n1.10.1 X\n2 Oars\n2.1 X", "1.1 1.10 1.10.1 2.1")]
    [InlineData("§ 4a Boats\n(1) X (2) X", "4a(1) 4a(2)")]
    [InlineData("7. X\n(h) X\n(i) X\n(j) X", "7 7(h) 7(i) 7(j)")]
    [InlineData("7. X\n(h) The club may:\n(i) row; or\n(ii) sail.\n(i) X", "7 7(h) 7(h)(i) 7(h)(ii) 7(i)")]
    [InlineData("9.—(1) X\n(2) X\n10. X", "9(1) 9(2) 10")]
    [InlineData("1. X\nSchedule 1\n1. X", "1 Schedule 1.1")]
    [InlineData("# Boats\n\n1. X\n\n# Oars\n\n1. X", "Boats 1 Oars 1")]
    [InlineData("# Boats\n\n1. [X]{#II.A}\n1. [X]{#II.B}", "II.A II.B")]
    [InlineData("3. The club may: (a) Buy a boat; and (b) Sell it.", "3 3(a) 3(b)")]
    [InlineData("<table><tr><td>4.1<td>X<tr><td>4.2<td>X</table>", "4.1 4.2")]
    [InlineData("Contents\n1. Boats .... 2\n2. Oars .... 3\n\n1. Boats\nX\n2. Oars\nX", "1 2")]
    public void Clauses_have_the_numbers_that_the_document_would_cite(string text, string numbers) =>
        Assert.Equal(numbers, string.Join(' ', Read(text).Clauses.Select(c => c.Number)));

    [Theory]
    [InlineData("Dr. Lee of Oars, Inc. (the sponsor) shall open the shed at 7 a.m. on Sundays.")]
    [InlineData("Dr. Ann B. Lee shall keep the key.")]
    [InlineData("Section 3 of the Act applies, as does Art. IV and rule no. 7.")]
    [InlineData("12 Members shall form the quorum.")]
    [InlineData("No proxies.")]
    [InlineData("The club may (a) row, or (b) sail.")]
    public void These_are_one_whole_sentence(string text) => Assert.Equal(text, Assert.Single(Read(text).Sentences).Text);

    [Fact]
    public void A_short_rule_at_the_start_of_a_clause_is_not_taken_for_its_heading() =>
        Assert.Equal(["Juniors abstain.", Rule], Read("4. Juniors abstain. X").Sentences.Select(s => s.Text));

    [Fact]
    public void The_words_after_a_list_know_the_condition_before_it()
    {
        var last = Read("4. If a member:\n(a) sinks a boat; or\n(b) loses an oar,\n\nthe Board may expel them.").Sentences.Last();

        Assert.Equal(("the Board may expel them.", "If a member:"), (last.Text, last.LeadIn?.Text));
    }

    [Theory]
    [InlineData("ferry-union.txt", "3.2-2", 31)]
    [InlineData("food-coop.md", "III.2.b", 37)]
    [InlineData("rowing-club.html", "7", 29)]
    public void A_sentence_knows_its_line(string name, string id, int line) =>
        Assert.Equal(new(line), InventedByLaws.Draft(name).Source.Sentences.Single(s => s.Id == id).Place);

    [Fact]
    public void A_sentence_of_a_pdf_knows_its_page() =>
        Assert.Equal(2, InventedByLaws.Draft("beekeepers.pdf").Source.Sentences.Single(s => s.Id == "7.3").Place.Page);

    [Fact]
    public void Page_numbers_in_pasted_text_stay_out_of_its_sentences()
    {
        var pages = Enumerable
            .Range(1, 3)
            .Select(page =>
                string.Concat(Enumerable.Repeat("X\n", 25))
                + $"The {(char)('a' + page)}-team of the club shall serve for\n{page}\n{new string('x', page)} years.\n"
            );

        Assert.DoesNotContain(Read(string.Concat(pages)).Clauses, c => (c.Number + c.Text).Any(char.IsDigit));
    }

    [Fact]
    public void Line_numbers_in_the_margin_of_a_pdf_stay_out_of_its_sentences()
    {
        using var pdf = new PdfDocumentBuilder();
        var (page, font) = (pdf.AddPage(600, 800), pdf.AddStandard14Font(Standard14Font.TimesRoman));
        for (var line = 1; line <= 20; line++)
        {
            page.AddText($"{line}", 12, new(30, 650 - (14 * line)), font);
            page.AddText(line % 2 == 1 ? "The club shall keep" : "a boat.", 12, new(70, 650 - (14 * line)), font);
        }

        Assert.Equal(Enumerable.Repeat(Rule, 10), DocumentReader.Read(pdf.Build(), "a.pdf").Sentences.Select(s => s.Text));
    }

    [Fact]
    public void Legal_numbering_in_Word_writes_the_number_of_the_article_in_digits()
    {
        static string Paragraph(int level) => $"<p><pPr><numPr><ilvl val='{level}'/><numId val='1'/></numPr></pPr><r><t>{Rule}</t></r></p>";
        const string numbering = """
            <numbering><abstractNum abstractNumId='0'>
              <lvl ilvl='0'><start val='2'/><numFmt val='upperRoman'/><lvlText val='Article %1'/></lvl>
              <lvl ilvl='1'><start val='1'/><numFmt val='decimal'/><isLgl/><lvlText val='Section %1.%2'/></lvl>
            </abstractNum><num numId='1'><abstractNumId val='0'/></num></numbering>
            """;

        var document = DocumentReader.Read(Word(Paragraph(0) + Paragraph(1), ("numbering", numbering)), "a.docx");

        Assert.Equal(["II", "2.1"], document.Clauses.Select(c => c.Number));
    }

    [Fact]
    public void Word_numbers_follow_styles_restarts_and_deleted_paragraphs()
    {
        static string Paragraph(string properties) => $"<p><pPr>{properties}</pPr><r><t>{Rule}</t></r></p>";
        var styled = Paragraph("<pStyle val='Child'/>");
        var bytes = Word(
            styled
                + "<p><pPr><pStyle val='Child'/><rPr><del/></rPr></pPr><del><r><delText>Gone.</delText></r></del></p>"
                + styled
                + Paragraph("<numPr><numId val='2'/></numPr>")
                + styled,
            (
                "styles",
                "<styles><style styleId='Rule'><pPr><outlineLvl val='1'/><numPr><numId val='1'/></numPr></pPr></style><style styleId='Child'><basedOn val='Rule'/></style></styles>"
            ),
            (
                "numbering",
                "<numbering><abstractNum abstractNumId='0'><lvl ilvl='0'><start val='1'/><numFmt val='upperRoman'/><lvlText val='Rule %1'/></lvl></abstractNum>"
                    + "<num numId='1'><abstractNumId val='0'/></num><num numId='2'><abstractNumId val='0'/><lvlOverride ilvl='0'><startOverride val='9'/></lvlOverride></num></numbering>"
            )
        );

        Assert.Equal(
            [("I", Rule), ("II", Rule), ("IX", Rule), ("X", Rule)],
            DocumentReader.Read(bytes, "a.docx").Clauses.Select(c => (c.Number, c.Text))
        );
    }

    [Theory]
    [InlineData("empty.txt", DocumentProblem.Empty)]
    [InlineData("recipe.txt", DocumentProblem.NoByLaws)]
    [InlineData("satzung.txt", DocumentProblem.OtherLanguage)]
    [InlineData("old.doc", DocumentProblem.OtherFormat)]
    [InlineData("locked.docx", DocumentProblem.Locked)]
    [InlineData("locked.pdf", DocumentProblem.Locked)]
    [InlineData("scan.pdf", DocumentProblem.Scan)]
    [InlineData("cut.pdf", DocumentProblem.Broken)]
    [InlineData("cut.docx", DocumentProblem.Broken)]
    [InlineData("deep.docx", DocumentProblem.TooLarge)]
    [InlineData("deep.html", DocumentProblem.TooLarge)]
    [InlineData("deep.md", DocumentProblem.TooLarge)]
    public void A_file_that_cannot_be_read_is_refused_in_one_sentence(string name, DocumentProblem problem)
    {
        var refusal = Assert.Throws<DocumentException>(() => Import.Read(BadFile(name), name));

        Assert.Equal(problem, refusal.Problem);
        Assert.StartsWith(name, refusal.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(". ", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(InventedByLaws.Names), MemberType = typeof(InventedByLaws))]
    public void Reading_can_be_cancelled(string name) =>
        Assert.Throws<OperationCanceledException>(() =>
            DocumentReader.Read(File.ReadAllBytes(InventedByLaws.PathOf(name)), name, cancel: new(canceled: true))
        );

    private static Document Read(string text) => DocumentReader.ReadText(text.Replace("X", Rule, StringComparison.Ordinal), "pasted");

    private static string Nested(string start) => string.Concat(Enumerable.Repeat(start, 2000)) + Rule;

    private static byte[] BadFile(string name) =>
        name switch
        {
            "empty.txt" => [],
            "recipe.txt" => [.. "Chop the onions on a board. Remove the pan from the heat and serve to the members of the family."u8],
            "satzung.txt" =>
            [
                .. "Der Vorstand wird von der Mitgliederversammlung gewählt und führt die Geschäfte. Die Kasse wird durch den Prüfer mit dem Kassenwart geprüft."u8,
            ],
            "old.doc" => [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1],
            "locked.docx" => [.. BadFile("old.doc"), .. Encoding.Unicode.GetBytes("EncryptedPackage")],
            "cut.pdf" => File.ReadAllBytes(InventedByLaws.PathOf("beekeepers.pdf"))[..3000],
            "cut.docx" => File.ReadAllBytes(InventedByLaws.PathOf("river-fund.docx"))[..3000],
            "deep.docx" => Word(Nested("<sdt>")),
            "deep.html" => Encoding.UTF8.GetBytes(Nested("<div>")),
            "deep.md" => Encoding.UTF8.GetBytes(Nested("> ")),
            _ => File.ReadAllBytes(InventedByLaws.PathOf($"../Unreadable/{name}")),
        };

    private static byte[] Word(string body, params (string Name, string Xml)[] parts) =>
        Samples.Zip(
            parts
                .Select(part => ($"word/{part.Name}.xml", part.Xml))
                .Append(("word/document.xml", $"<document><body>{body}</body></document>"))
        );
}
