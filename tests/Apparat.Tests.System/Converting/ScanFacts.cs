using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Writer;
using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>What is not text is either recognised or named.</summary>
public sealed class ScanFacts
{
    private const string Picture = "q 600 0 0 800 0 0 cm /Picture Do Q ";

    private static readonly string[] Paragraph =
    [
        .. Enumerable.Repeat(Good, 20).SelectMany(rule => rule.Split(' ')).Chunk(13).Select(words => string.Join(' ', words)),
    ];

    public static TheoryData<string> PagesWithPictures =>
        [
            Picture,
            Picture + At(20, 780, "Signed electronically. Envelope ID: 1A2B3C4D-0000-1111-2222-333344445555"),
            At(70, 650, Paragraph) + "q 450 0 0 40 70 450 cm /Picture Do Q " + At(70, 400, Good),
        ];

    [Theory]
    [MemberData(nameof(PagesWithPictures))]
    public void A_page_that_was_not_read_is_named_with_the_repair(string page)
    {
        var unread = Assert.Single(Read("pdf", $"{At(70, 600, Good)}\f{page}").Unread);

        Assert.Equal([2], unread.Pages);
        Assert.Matches("^Page 2 .*Tesseract", unread.Notice);
    }

    [Fact]
    public void A_logo_and_a_letterhead_hide_no_text() =>
        Assert.Empty(
            Read(
                "pdf",
                $"q 99 0 0 99 250 650 cm /Picture Do Q {At(250, 500, "Rules")}\f{Picture}{At(70, 600, Paragraph)}\f{Picture}{At(70, 600, Good)}"
            ).Unread
        );

    [Theory]
    [InlineData("tex", @"GOOD \input{elections}", "elections")]
    [InlineData("rst", "GOOD\n\n.. include:: elections.rst", "elections.rst")]
    [InlineData("odt", "<p>GOOD<frame width='17cm' height='24cm'><image/></frame></p>", "picture")]
    [InlineData("rtf", @"GOOD{\pict\picwgoal9000\pichgoal12000 ffd8}", "picture")]
    [InlineData(
        "docx",
        "<p><r><t>GOOD</t><drawing><pic><spPr><xfrm><ext cx='6000000' cy='8000000'/></xfrm></spPr></pic></drawing></r></p>",
        "picture"
    )]
    public void So_is_a_part_of_another_format(string format, string body, string part) =>
        Assert.Contains(part, Assert.Single(Read(format, body).Unread).Notice, StringComparison.Ordinal);

    [Fact]
    public void The_invisible_text_of_a_scanner_counts_as_recognised()
    {
        var document = Read("pdf", $"{At(70, 600, Good)}\f{Picture} 3 Tr {At(70, 600, "ARTICLE II", Good, "", "ARTICLE Hi", Good)}");

        Assert.Equal([("Text", false), ("II", true), ("III", true)], document.Sentences.Select(s => (s.Id, s.IsRecognised)));
        Assert.Empty(document.Unread);
    }

    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData("", "pdf", true)]
    [InlineData("0.03 1 -1 0.03 800 50 cm", "pdf", false)]
    [InlineData("-1 0 0 -1 600 800 cm", "png", false)]
    public void Tesseract_reads_a_scan_whichever_way_it_lies(string turn, string format, bool hasPoppler)
    {
        OtherPrograms.Require("tesseract");
        OtherPrograms.Require("pdftoppm");
        using var run = ExternalProgramRun.Of("pdftoppm")!;
        run.Put("a.pdf", Pdf([$"{turn} {At(70, 600, Paragraph)}"]));
        var png = run.Make("a.png", ["-r", "250", "-gray", "-png", "-singlefile", "a.pdf", "a"], default)!;
        using var scan = new PdfDocumentBuilder();
        scan.AddPage(600, 800).AddPng(png, new PdfRectangle(0, 0, 600, 800));

        var document = DocumentReader.ReadAll(
            [new("scan", format is "png" ? png : scan.Build())],
            hasPoppler ? new ExternalConverters() : new OnlyTesseract(isInstalled: true)
        );

        Assert.Equal(Enumerable.Repeat((Good, true), 20), document.Sentences.Select(s => (s.Text, s.IsRecognised)));
    }

    [Theory]
    [InlineData(1, "install Tesseract (")]
    [InlineData(201, "at most 200 scanned pages")]
    public void A_scan_that_cannot_be_recognised_is_refused_with_advice(int pages, string advice)
    {
        DocumentSource scan = new("a.pdf", Pdf([.. Enumerable.Repeat(Picture, pages)]));

        var refusal = Assert.Throws<DocumentException>(() => DocumentReader.ReadAll([scan], new OnlyTesseract(isInstalled: false)));

        Assert.Contains(advice, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void A_blank_scanned_page_hides_no_text()
    {
        OtherPrograms.Require("pdftoppm");
        var pdf = Pdf([At(70, 600, Good), $"{Picture} 1 g 0 0 600 800 re f"]);

        Assert.Empty(DocumentReader.ReadAll([new("a.pdf", pdf)], new ExternalConverters()).Unread);
    }

    [Fact]
    public void A_program_that_hangs_is_ended_and_its_folder_deleted()
    {
        OtherPrograms.Require("sleep");
        var run = new ExternalProgramRun("sleep", TimeSpan.FromMilliseconds(100));
        using (run)
        {
            Assert.Throws<TimeoutException>(() => run.Make("out", ["60"], default));
        }

        Assert.False(Directory.Exists(run.PathOf("")));
    }

    private sealed class OnlyTesseract(bool isInstalled) : IDocumentPrograms
    {
        public byte[]? ConvertToDocx(byte[] doc, CancellationToken cancel) => null;

        public byte[]? Draw(byte[] pdf, int page, CancellationToken cancel) => null;

        public byte[]? Recognise(byte[] picture, bool mayBeTurned, CancellationToken cancel) =>
            isInstalled ? new ExternalConverters().Recognise(picture, mayBeTurned, cancel) : null;
    }
}
