using System.IO.Compression;
using System.Xml;

namespace Apparat.Files;

/// <summary>Reads the visible sheets of an .ods file, with each cell as text.</summary>
internal sealed class OpenDocumentReader(XmlReader xml, TableInputFile file, TableLoader loader)
{
    private const string Table = "urn:oasis:names:tc:opendocument:xmlns:table:1.0";
    private const string Office = "urn:oasis:names:tc:opendocument:xmlns:office:1.0";
    private const string Style = "urn:oasis:names:tc:opendocument:xmlns:style:1.0";
    private const string Text = "urn:oasis:names:tc:opendocument:xmlns:text:1.0";
    private const int MostColumns = 16_384;

    private readonly HashSet<string?> _hidingStyles = [];
    private readonly Dictionary<string, bool> _crossesOut = [];
    private long _rows;
    private long _cellsBefore;

    private bool IsHidden => xml["visibility", Table] is "collapse" or "filter";

    /// <summary>None, with an error, if the file is too large.</summary>
    public static List<RawSheet> Sheets(ZipArchiveEntry content, TableInputFile file, TableLoader loader)
    {
        if (!loader.Admits(file, content.Length))
            return [];
        using var xml = XmlReader.Create(content.Open(), new() { CloseInput = true });
        var sheets = new OpenDocumentReader(xml, file, loader).ReadSheets().ToList();
        return loader.Diagnostics.HasErrors ? [] : sheets;
    }

    private IEnumerable<RawSheet> ReadSheets()
    {
        xml.MoveToContent();
        var style = "";
        foreach (var element in Inside())
        {
            if (element == "style")
                style = xml["name", Style] ?? "";
            else if (element == "table-properties" && xml["display", Table] == "false")
                _hidingStyles.Add(style);
            else if (element == "text-properties" && xml["text-line-through-style", Style] is { } line)
                _crossesOut[style] = line != "none";
            else if (element == "table" && _hidingStyles.Contains(xml["style-name", Table]))
                loader.HiddenSheets.Add(xml["name", Table] ?? "");
            else if (element == "table")
                yield return ReadSheet();
        }
    }

    private RawSheet ReadSheet()
    {
        var (sheet, columns) = (new SheetBuilder { Name = xml["name", Table] ?? "" }, 0);
        foreach (var element in Inside())
        {
            if (element == "table-row")
                ReadRow(sheet);
            if (element != "table-column")
                continue;
            var times = Math.Min(Times("number-columns-repeated"), MostColumns - columns);
            sheet.Look.HiddenColumns.UnionWith(Enumerable.Range(columns, IsHidden ? times : 0));
            columns += times;
        }
        _cellsBefore += (long)sheet.Rows.Count * sheet.Look.Width;
        return sheet.ToSheet(file);
    }

    // A few bytes can repeat a cell a million times, so the limits are tested before it is added.
    private void ReadRow(SheetBuilder sheet)
    {
        var (lines, isHidden, before) = (Times("number-rows-repeated"), IsHidden, sheet.Rows.Count);
        foreach (var element in Inside().Where(name => name is "table-cell" or "covered-table-cell"))
        {
            var (times, rows) = (Times("number-columns-repeated"), Times("number-rows-spanned"));
            if (Times("number-columns-spanned") > 1)
                sheet.Look.MergedAcross.Add((sheet.Line, sheet.Column));
            if (element != "table-cell" || ReadCell(sheet) is not [_, ..] text)
            {
                sheet.Skip(times);
                continue;
            }
            long width = Math.Max(sheet.Look.Width, sheet.Column + times);
            if (!loader.Admits(file, _rows + lines, _cellsBefore + ((before + lines) * width)))
                return;
            for (var i = 0; i < times; i++)
                sheet.Add(text, rows);
        }
        sheet.EndRow(lines);
        _rows += sheet.Rows.Count - before;
        if (isHidden)
            sheet.Look.HiddenLines.UnionWith(sheet.Rows.Skip(before).Select(row => row.Line));
    }

    // Dates and numbers are taken as they are stored, not as the language of the sheet shows them.
    private string ReadCell(SheetBuilder sheet)
    {
        var stored = xml["value-type", Office] switch
        {
            "date" => xml["date-value", Office]?.Replace("T00:00:00", "").Replace('T', ' '),
            "float" or "currency" => xml["value", Office],
            "boolean" => xml["boolean-value", Office],
            null when xml["formula", Table] is not null && xml.IsEmptyElement => CellError.NotCalculated,
            _ => null,
        };
        var (words, depth, isParagraph) = (new CellWords(), xml.Depth, false);
        Stack<(int Depth, bool IsStruck)> looks = new([(depth, _crossesOut.GetValueOrDefault(xml["style-name", Table] ?? ""))]);
        foreach (var element in Inside())
        {
            isParagraph = xml.Depth == depth + 1 ? element == "p" : isParagraph;
            while (looks.Peek().Depth >= xml.Depth)
                looks.Pop();
            if (element == "span" && _crossesOut.TryGetValue(xml["style-name", Text] ?? "", out var isStruck))
                looks.Push((xml.Depth, isStruck));
            if (isParagraph)
                words.Write(
                    element switch
                    {
                        "p" or "line-break" => "\n",
                        "s" or "tab" => " ",
                        _ => xml.Value,
                    },
                    looks.Peek().IsStruck
                );
        }
        var (shown, isCrossedOut) = words.Read();
        if (isCrossedOut)
            sheet.Look.CrossedOut.Add((sheet.Line, sheet.Column));
        var parts = shown.Split([' ', '.', '/', '-', ','], StringSplitOptions.RemoveEmptyEntries);
        if (stored is [_, _, _, _, .., '-', '0', '1'] && parts is [_, var year] && stored[..4].EndsWith(year, StringComparison.Ordinal))
            sheet.Look.Months.Add((sheet.Line, sheet.Column));
        return CellError.Is(shown) ? shown : stored ?? shown;
    }

    private int Times(string attribute) => SheetBuilder.Times(xml[attribute, Table]);

    // Moves through all that the present element holds. Gives the name of each element, and an empty one for text.
    private IEnumerable<string> Inside()
    {
        var (depth, isEmpty) = (xml.Depth, xml.IsEmptyElement);
        while (!isEmpty && !loader.Diagnostics.HasErrors && xml.Read() && xml.Depth > depth)
        {
            loader.Cancel.ThrowIfCancellationRequested();
            if (xml.NodeType != XmlNodeType.EndElement)
                yield return xml.LocalName;
        }
    }
}
