using System.IO.Compression;
using System.Text;

namespace Apparat.Reviewing;

/// <summary>Writes paragraphs as a .docx file (ECMA-376). The same content gives the same parts, with no date.</summary>
internal sealed class WordFile
{
    private const string Declaration = """<?xml version="1.0" encoding="UTF-8" standalone="yes"?>""";
    private const string Main = "http://schemas.openxmlformats.org/wordprocessingml/2006/main";
    private const string Relation = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const string ContentType = "application/vnd.openxmlformats-officedocument.wordprocessingml";

    // In twentieths of a point: A4 with margins of an inch, which also prints on US Letter.

    private const string Page =
        """<w:sectPr><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="1440" w:right="1440" w:bottom="1440" w:left="1440" w:header="708" w:footer="708" w:gutter="0"/></w:sectPr>""";

    private readonly StringBuilder _body = new();
    private int _changes;

    /// <summary>The styles of paragraphs, by their ids in word-styles.xml.</summary>
    public enum Style
    {
        Normal,
        Title,
        Subtitle,
        Heading1,
        Heading2,
        Motion,
        Resolution,
        Reason,
        Blank,
        Step,

        NewPage,
    }

    public void Add(Style style, string text) => _body.Append(Paragraph(style, Runs(text)));

    public void Add(Style style, IEnumerable<AmendedWords> words) => _body.Append(Paragraph(style, string.Concat(words.Select(Marked))));

    /// <summary>Adds a text with its changes tracked. A line break ends a paragraph, and is struck or inserted with the words around it.</summary>
    public void AddTracked(Style style, IEnumerable<AmendedWords> text)
    {
        var runs = new StringBuilder();
        foreach (var words in text)
        foreach (var (index, line) in words.Text.Split('\n').Index())
        {
            if (index > 0)
                EndParagraph(words.Fate);
            if (line.Length > 0)
                runs.Append(
                    words.Fate == WordChangeKind.Kept
                        ? Runs(line)
                        : Tracked(words.Fate, Runs(line, isStruck: words.Fate == WordChangeKind.Struck))
                );
        }
        EndParagraph(WordChangeKind.Kept);

        void EndParagraph(WordChangeKind fate)
        {
            _body.Append(Paragraph(style, runs.ToString(), fate == WordChangeKind.Kept ? "" : $"<w:rPr>{Tracked(fate, "")}</w:rPr>"));
            runs.Clear();
        }
    }

    public byte[] ToBytes()
    {
        (string Name, string Xml)[] parts =
        [
            (
                "[Content_Types].xml",
                $"""
                <Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
                <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
                <Default Extension="xml" ContentType="application/xml"/>
                <Override PartName="/word/document.xml" ContentType="{ContentType}.document.main+xml"/>
                <Override PartName="/word/styles.xml" ContentType="{ContentType}.styles+xml"/>
                </Types>
                """
            ),
            ("_rels/.rels", Relationship("officeDocument", "word/document.xml")),
            ("word/_rels/document.xml.rels", Relationship("styles", "styles.xml")),
            ("word/document.xml", $"""<w:document xmlns:w="{Main}"><w:body>{_body}{Page}</w:body></w:document>"""),
            ("word/styles.xml", EmbeddedText.Of(typeof(WordFile), "word-styles.xml")),
        ];
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var (name, xml) in parts)
            {
                var entry = zip.CreateEntry(name);
                entry.LastWriteTime = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);
                using var stream = entry.Open();
                stream.Write(Encoding.UTF8.GetBytes(Declaration + xml));
            }
        }
        return bytes.ToArray();
    }

    private static string Relationship(string type, string target) =>
        $"""<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="{Relation}/{type}" Target="{target}"/></Relationships>""";

    private static string Paragraph(Style style, string runs, string mark = "") =>
        $"""<w:p><w:pPr><w:pStyle w:val="{style}"/>{mark}</w:pPr>{runs}</w:p>""";

    private string Tracked(WordChangeKind fate, string runs)
    {
        var tag = fate == WordChangeKind.Struck ? "w:del" : "w:ins";
        return FormattableString.Invariant($"""<{tag} w:id="{++_changes}" w:author="Apparat">{runs}</{tag}>""");
    }

    private static string Marked(AmendedWords words) =>
        Run(
            words.Text,
            words.Fate switch
            {
                WordChangeKind.Struck => "<w:strike/>",
                WordChangeKind.Inserted => """<w:b/><w:u w:val="single"/>""",
                _ => "",
            }
        );

    // Every second part is a blank, which nobody must overlook.
    private static string Runs(string text, bool isStruck = false) =>
        string.Concat(
            from part in CureDraft.Blank.Split(text).Index()
            where part.Item.Length > 0
            select Run(part.Item, part.Index % 2 == 1 ? """<w:highlight w:val="yellow"/>""" : "", isStruck ? "w:delText" : "w:t")
        );

    private static string Run(string text, string look, string tag = "w:t") =>
        $"""<w:r>{(look is "" ? "" : $"<w:rPr>{look}</w:rPr>")}<{tag} xml:space="preserve">{HtmlFragments.Escape(text)}</{tag}></w:r>""";
}
