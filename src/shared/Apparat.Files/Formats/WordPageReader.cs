using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Text;
using System.Xml;
using System.Xml.Linq;

namespace Apparat.Files;

/// <summary>Reads the headings, lists and tables of a .docx file as a web page, with its tracked changes accepted.</summary>
internal sealed class WordPageReader
{
    private const int MostDepth = 60;
    private const int DeepestList = 8;
    private const int LowestHeading = 6;

    private readonly StringBuilder _page = new();
    private readonly Dictionary<string, XElement> _styles;

    private WordPageReader(XElement? styles) =>
        _styles = (styles?.Elements() ?? [])
            .DistinctBy(style => Value(style, "styleId"))
            .ToDictionary(style => Value(style, "styleId") ?? "");

    /// <summary>Empty, with an error, if the file is no Word document or too large.</summary>
    public static WebPage Read(TableInputFile file, TableLoader loader)
    {
        if (loader.Bytes(file) is not { } bytes)
            return WebPage.Empty;
        try
        {
            using var zip = new ZipArchive(new MemoryStream(bytes));
            var (body, styles) = (zip.GetEntry("word/document.xml") ?? throw new InvalidDataException(), zip.GetEntry("word/styles.xml"));
            // As a tree, a document takes about ten times its size.
            if (!loader.Admits(file, 10 * (body.Length + (styles?.Length ?? 0))))
                return WebPage.Empty;
            var reader = new WordPageReader(styles is null ? null : Load(styles));
            reader.WriteInside(Load(body), 0);
            // Word splits runs anywhere, even inside a name.
            return WebTableReader.Read(file, $"{reader._page.Replace("</b><b>", "").Replace("</s><s>", "")}", loader);
        }
        catch (Exception e) when (e is InvalidDataException or XmlException)
        {
            loader.Diagnostics.Error(
                "APP887",
                new(file.Name, 1, 1, 1),
                "Apparat cannot open this as a Word document. It may be damaged, have a password, or be another kind of file.",
                repair: "Open it in a word processor, and save it as .docx or as a web page."
            );
            return WebPage.Empty;
        }
    }

    private static XElement Load(ZipArchiveEntry part)
    {
        using var xml = XmlReader.Create(part.Open(), new() { CloseInput = true });
        return XElement.Load(xml, LoadOptions.PreserveWhitespace);
    }

    private static XElement? Child(XElement? parent, string name) => parent?.Element(parent.Name.Namespace + name);

    private static string? Value(XElement? element, string name = "val") => element?.Attribute(element.Name.Namespace + name)?.Value;

    private static XElement? First(List<XElement> sources, string group, string name) =>
        sources.Select(source => Child(Child(source, group), name)).FirstOrDefault(property => property is not null);

    private static bool GoesOnFromAbove(XElement? cell) => Child(Child(cell, "tcPr"), "vMerge") is { } merge && Value(merge) != "restart";

    private static bool IsDeleted(XElement row) => Child(Child(row, "trPr"), "del") is not null;

    private static int WidthOf(XElement cell) => SheetBuilder.Times(Value(Child(Child(cell, "tcPr"), "gridSpan")));

    private static int ColumnsSkipped(XElement? gridBefore) => Value(gridBefore) is null or "0" ? 0 : SheetBuilder.Times(Value(gridBefore));

    // Each cell with the column of the table's grid in which it begins.
    private static IEnumerable<(XElement Cell, long Column)> Grid(XElement row)
    {
        long column = ColumnsSkipped(Child(Child(row, "trPr"), "gridBefore"));
        foreach (var cell in row.Descendants(row.Name.Namespace + "tc").Where(cell => Around(cell, "tr") == row))
        {
            yield return (cell, column);
            column += WidthOf(cell);
        }
    }

    private static XElement? Around(XElement element, string name) => element.Ancestors(element.Name.Namespace + name).FirstOrDefault();

    private static string TagOfCell(XElement cell)
    {
        var row = Around(cell, "tr") ?? throw new InvalidDataException();
        var column = Grid(row).First(place => place.Cell == cell).Column;
        var below = row.ElementsAfterSelf(row.Name)
            .Where(next => !IsDeleted(next))
            .Select(next => Grid(next).FirstOrDefault(place => place.Column == column).Cell);
        return Invariant($"td colspan={WidthOf(cell)} rowspan={1 + below.TakeWhile(GoesOnFromAbove).Count()}");
    }

    private List<XElement> Lineage(XElement? reference) =>
        WordStyles.Lineage(Value(reference), _styles, style => Value(Child(style, "basedOn")));

    private List<XElement> StylesOf(XElement? paragraph) => Lineage(Child(Child(paragraph, "pPr"), "pStyle"));

    private XElement? Property(XElement paragraph, string name) => First([paragraph, .. StylesOf(paragraph)], "pPr", name);

    private string[]? TagsOfRun(XElement run)
    {
        List<XElement> sources = [run, .. Lineage(Child(Child(run, "rPr"), "rStyle")), .. StylesOf(Around(run, "p"))];
        var look = WordStyles.LookOfRun(name => First(sources, "rPr", name) is { } set ? Value(set) ?? "" : null);
        // A raised star is kept, since its footnote may name an appointer.
        var isUnread = look.HasFlag(TextAppearance.Hidden) || (look.HasFlag(TextAppearance.Raised) && run.Value.Any(char.IsLetterOrDigit));
        return isUnread ? null
            : look.HasFlag(TextAppearance.Struck) ? ["s"]
            : look.HasFlag(TextAppearance.Bold) ? ["b"]
            : [];
    }

    private void WriteInside(XElement parent, int depth)
    {
        if (depth > MostDepth)
            throw new InvalidDataException();
        foreach (var element in parent.Elements())
        {
            var tags = TagsOf(element);
            if (tags is null)
                continue;
            _page.AppendJoin("", tags.Select(tag => $"<{tag}>"));
            if (element.Name.LocalName is "t" or "tab" or "noBreakHyphen")
                _page.Append(
                    element.Name.LocalName switch
                    {
                        "t" => WebUtility.HtmlEncode(element.Value),
                        "tab" => " | ",
                        _ => "-",
                    }
                );
            WriteInside(element, depth + 1);
            _page.AppendJoin("", Enumerable.Reverse(tags).Where(tag => tag != "br").Select(tag => $"</{tag.Split(' ')[0]}>"));
        }
    }

    // Null for what is not shown.
    private string[]? TagsOf(XElement element) =>
        element.Name.LocalName switch
        {
            "del" or "moveFrom" or "Fallback" or "pPr" or "trPrChange" => null,
            "tbl" => ["table"],
            "tr" => IsDeleted(element) ? null : ["tr"],
            "gridBefore" when ColumnsSkipped(element) is > 0 and var columns => [Invariant($"td colspan={columns}")],
            "tc" => GoesOnFromAbove(element) ? null : [TagOfCell(element)],
            "p" => TagsOfParagraph(element),
            "r" => TagsOfRun(element),
            "br" or "cr" => ["br"],
            _ => [],
        };

    private string[] TagsOfParagraph(XElement paragraph)
    {
        if (
            int.TryParse(Value(Property(paragraph, "outlineLvl")), CultureInfo.InvariantCulture, out var outline)
            && outline is >= 0 and < LowestHeading
        )
            return [Invariant($"h{outline + 1}")];
        if (Property(paragraph, "numPr") is not { } numbering)
            return ["p"];
        var level = int.TryParse(Value(Child(numbering, "ilvl")), CultureInfo.InvariantCulture, out var given)
            ? Math.Clamp(given, 0, DeepestList)
            : 0;
        return [.. Enumerable.Repeat("ul", level + 1), "li"];
    }
}
