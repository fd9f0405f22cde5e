using System.Globalization;
using System.IO.Compression;
using System.Xml;

namespace Apparat.Files;

/// <summary>
/// Reads the visible sheets of an .xlsx file, with their errors, formulas without a value, and fonts, which libraries drop.
/// The Strict format differs only in its namespaces and dates.
/// </summary>
internal sealed class XlsxReader(ZipArchive zip, TableInputFile file, TableLoader loader)
{
    private const int MostColumns = 16_384;
    private static readonly XlsxStyle Plain = new();

    private readonly List<XlsxRuns> _shared = [];
    private List<XlsxStyle> _styles = [];
    private bool _countsFrom1904;
    private int _rows;
    private long _cellsBefore;

    /// <summary>Null if the archive holds no workbook. None, with an error, if it is too large.</summary>
    public static List<RawSheet>? Sheets(ZipArchive zip, TableInputFile file, TableLoader loader) =>
        loader.Admits(file, zip.Entries.Sum(entry => entry.Length)) ? new XlsxReader(zip, file, loader).ReadSheets() : [];

    public static int? Whole(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private List<RawSheet>? ReadSheets()
    {
        var workbook = Relations("").Find(part => part.Kind == "officeDocument").Path ?? "xl/workbook.xml";
        var parts = Relations(workbook);
        _styles = XlsxStyle.In(Elements(parts.Find(part => part.Kind == "styles").Path ?? "xl/styles.xml"));
        var strings = Elements(parts.Find(part => part.Kind == "sharedStrings").Path ?? "xl/sharedStrings.xml");
        _shared.AddRange(strings.Where(element => element.LocalName == "si").Select(XlsxRuns.Of));
        var (sheets, count, active) = (new List<RawSheet>(), 0, 0);
        foreach (var element in Elements(workbook))
        {
            _countsFrom1904 |= element.LocalName == "workbookPr" && IsOn(element["date1904"]);
            if (element.LocalName == "workbookView")
                active = Whole(element["activeTab"]) ?? 0;
            if (element.LocalName != "sheet")
                continue;
            var (name, isShown) = (element["name"]!, element["state"] is null or "visible");
            var (sheet, id) = (new ExcelSheet(name, new() { IsActive = count++ == active }), RelationOf(element));
            if (!isShown)
                loader.HiddenSheets.Add(name);
            else if (ReadCells(parts.First(part => part.Id == id).Path, sheet))
                sheets.Add(sheet.ToSheet(file));
            else
                return [];
        }
        return count > 0 ? sheets : null;
    }

    private bool ReadCells(string part, ExcelSheet sheet)
    {
        var (line, column, look) = (0, -1, sheet.Look);
        foreach (var element in Elements(part))
        {
            switch (element.LocalName)
            {
                case "col" when IsOn(element["hidden"]) || element["width"] is "0":
                    for (var at = Math.Max(1, Whole(element["min"]) ?? 1); at <= Math.Min(Whole(element["max"]) ?? 0, MostColumns); at++)
                        look.HiddenColumns.Add(at - 1);
                    break;
                case "row":
                    (line, column) = (Whole(element["r"]) ?? line + 1, -1);
                    if (IsOn(element["hidden"]) || element["ht"] is "0")
                        look.HiddenLines.Add(line);
                    break;
                case "mergeCell" when element["ref"]?.Split(':') is [var first, var last]:
                    sheet.Merge(LineOf(first), ColumnOf(first), LineOf(last), ColumnOf(last));
                    break;
                case "c":
                    column = element["r"] is { } address ? ColumnOf(address) : column + 1;
                    if (element.IsEmptyElement)
                        break;
                    _rows += line > look.LastLine ? 1 : 0;
                    (look.LastLine, look.Width) = (Math.Max(look.LastLine, line), Math.Max(look.Width, column + 1));
                    if (!loader.Admits(file, _rows, _cellsBefore + ((long)look.LastLine * look.Width)))
                        return false;
                    ReadCell(element, sheet, line, column);
                    break;
            }
        }
        look.HiddenColumns.RemoveWhere(hidden => hidden >= look.Width);
        _cellsBefore += (long)look.LastLine * look.Width;
        return true;
    }

    private void ReadCell(XmlReader cell, ExcelSheet sheet, int line, int column)
    {
        var style = _styles.ElementAtOrDefault(Whole(cell["s"]) ?? 0) ?? Plain;
        var value = ValueOf(cell, style);
        var (content, isCrossedOut) = value is XlsxRuns runs ? runs.Read(style.IsCrossedOut) : (value, style.IsCrossedOut);
        if (style.IsBold)
            sheet.Look.Bold.Add((line, column));
        if (isCrossedOut)
            sheet.Look.CrossedOut.Add((line, column));
        sheet.Put(line, column, content, style.Format);
    }

    private object ValueOf(XmlReader cell, XlsxStyle style)
    {
        var (type, depth, child) = (cell["t"], cell.Depth, "");
        var (hasFormula, value, inline) = (false, (string?)null, (XlsxRuns?)null);
        while (cell.Read() && cell.Depth > depth)
        {
            child = cell.NodeType == XmlNodeType.Element ? cell.LocalName : child;
            hasFormula |= child == "f";
            if (cell is { NodeType: XmlNodeType.Element, LocalName: "is" })
                inline = XlsxRuns.Of(cell);
            else if (child == "v" && cell.NodeType is XmlNodeType.Text or XmlNodeType.CDATA)
                value = cell.Value;
            // A formula may give an empty text.
            else if (child == "v" && type == "str")
                value ??= "";
        }
        return (type, value) switch
        {
            (_, null) => inline ?? (object)(hasFormula ? CellError.NotCalculated : ""),
            ("s", _) => _shared[Whole(value)!.Value],
            ("b", _) => IsOn(value),
            ("d", _)
                when DateTime.TryParse(
                    value,
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.RoundtripKind | DateTimeStyles.NoCurrentDateDefault,
                    out var day
                )
                    && day.Year > 1 => day,
            (null or "n", _) => style.ValueOf(value, _countsFrom1904),
            _ => XlsxRuns.Unescaped(value),
        };
    }

    // The parts that a part leads to, or for an empty name those of the whole archive.
    private List<(string Id, string Kind, string Path)> Relations(string part)
    {
        var folder = part[..(part.LastIndexOf('/') + 1)];
        return
        [
            .. from element in Elements($"{folder}_rels/{part[folder.Length..]}.rels")
            where element.LocalName == "Relationship"
            select (element["Id"]!, element["Type"]!.Split('/')[^1], Within(folder, element["Target"]!)),
        ];

        static string Within(string folder, string target) =>
            target.StartsWith('/') ? target[1..]
            : target.StartsWith("../", StringComparison.Ordinal) ? target[3..]
            : folder + target;
    }

    private IEnumerable<XmlReader> Elements(string part)
    {
        if (
            zip.Entries.FirstOrDefault(entry => entry.FullName.Replace('\\', '/').Equals(part, StringComparison.OrdinalIgnoreCase))
            is not { } found
        )
            yield break;
        using var xml = XmlReader.Create(found.Open(), new() { CloseInput = true });
        while (xml.Read())
        {
            if (xml.NodeType == XmlNodeType.Element)
                yield return xml;
        }
    }

    private static string? RelationOf(XmlReader sheet) =>
        sheet["id", "http://schemas.openxmlformats.org/officeDocument/2006/relationships"]
        ?? sheet["id", "http://purl.oclc.org/ooxml/officeDocument/relationships"];

    private static bool IsOn(string? flag) => flag is "1" or "true";

    private static int LineOf(string address) => Whole(string.Concat(address.Where(char.IsAsciiDigit))) ?? 0;

    private static int ColumnOf(string address) =>
        address.TakeWhile(char.IsAsciiLetterUpper).Aggregate(0, (sum, letter) => (26 * sum) + letter - 'A' + 1) - 1;
}
