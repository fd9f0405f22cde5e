using Apparat.Language.Files;
using Apparat.Recounting.Evidence;
using Apparat.Recounting.Published;

namespace Apparat.Recounting.Tables;

/// <summary>The cells of a CSV file or of one sheet of a workbook, before anything is known of their layout.</summary>
/// <param name="File">Where it comes from.</param>
/// <param name="Name">Empty for a CSV file.</param>
/// <param name="Rows">Those that say anything.</param>
/// <param name="Text">What messages quote, line by line.</param>
internal sealed record RawSheet(TableInputFile File, string Name, List<(int Line, string[] Cells)> Rows, Func<string> Text)
{
    /// <summary>A title and a few lines about an export may stand above the headings.</summary>
    public const int RowsAboveHeadings = 30;

    public int Width { get; } = Rows.Select(r => r.Cells.Length).DefaultIfEmpty().Max();

    /// <summary>Those that it was put together from, if any.</summary>
    public List<RawSheet> Parts { get; private init; } = [];

    /// <summary>Spreadsheets part cells so where a comma stands before the decimals. Then 1.200 may be twelve hundred.</summary>
    public bool HasSemicolons { get; private init; }

    public SheetFormatting Look { get; init; } = new();

    /// <summary>Whether its rows are the columns of the file.</summary>
    public bool IsTurned { get; init; }

    public string Said =>
        $"{File.Name}{(Name.Length == 0 ? "" : $", sheet \"{Name}\"")}{(IsTurned ? " (each column read as a line)" : "")}";

    public string this[int row, int column] => Rows[row].Cells is var cells && column < cells.Length ? cells[column] : "";

    /// <summary>None, with an error, if the file cannot be read.</summary>
    public static List<RawSheet> In(TableInputFile file, RecountFileLoader folder)
    {
        if (file.IsWorkbook)
            return WorkbookReader.Sheets(file, folder);
        if (folder.Text(file) is not { } text)
            return [];
        // Most cells repeat a name, a date or a side.
        var (rows, known) = (new List<(int Line, string[] Cells)>(), new HashSet<string>());
        var width = 0L;
        foreach (var (line, cells, isBroken) in TableText.Cells(text))
        {
            if (isBroken && !cells[0].StartsWith('#'))
            {
                folder.Diagnostics.Error("APP132", new(file.Name, line, 1, 1), "This row is not valid CSV. Check its quotation marks.");
                return [];
            }
            var above = rows.Count > 0 ? rows[^1].Cells : [];
            for (var i = 0; i < cells.Length; i++)
            {
                if (i < above.Length && above[i] == cells[i])
                    cells[i] = above[i];
                else if (known.TryGetValue(cells[i], out var same))
                    cells[i] = same;
                else
                    known.Add(cells[i]);
            }
            if (Array.Exists(cells, cell => cell.Length > 0) && !IsRuledLine(cells))
                rows.Add((line, cells));
            width = Math.Max(width, cells.Length);
            if (!folder.Admits(file, rows.Count, rows.Count * width))
                return [];
        }
        folder.Forget(file);
        if (HasRowNames(rows))
            rows[0] = (rows[0].Line, ["", .. rows[0].Cells]);
        return [new(file, "", rows, () => folder.Text(file) ?? "") { HasSemicolons = text.AsSpan().Count(';') >= rows.Count }];
    }

    /// <summary>Lists with the same headings, one below the other, with the file or sheet of each row in front.</summary>
    public static RawSheet Stacked(List<BallotList> lists)
    {
        List<(int, string[])> rows = [(1, ["file", .. lists[0].Headings])];
        var sheets = lists.ConvertAll(list => list.Sheet);
        foreach (var (list, label) in lists.Zip(Labels(sheets)))
            list.Sheet.Rows[^list.Count..].ForEach(row => rows.Add((rows.Count + 1, [label, .. row.Cells])));
        return MadeOf(sheets, rows);
    }

    public static RawSheet MadeOf(List<RawSheet> parts, List<(int Line, string[] Cells)> rows)
    {
        var first = parts[0].File;
        var file = parts.TrueForAll(part => part.File == first) ? first : first with { Name = $"*{Path.GetExtension(first.Name)}" };
        return new(file, "", [.. rows], () => WorkbookReader.Text(rows)) { Parts = parts };
    }

    /// <summary>What tells some sheets from each other: their names, or those of their files.</summary>
    public static List<string> Labels(List<RawSheet> sheets)
    {
        if (sheets.TrueForAll(sheet => sheet.File == sheets[0].File))
            return sheets.ConvertAll(sheet => sheet.Name);
        var inOneFolder = sheets.DistinctBy(sheet => Path.GetDirectoryName(sheet.File.Name)).Count() == 1;
        return sheets.ConvertAll(sheet => Path.ChangeExtension(inOneFolder ? Path.GetFileName(sheet.File.Name) : sheet.File.Name, null));
    }

    /// <summary>The lines on how to read it ("# read as: day-first"), and an empty one for each other. A large file's text would fill the memory.</summary>
    public string Outline()
    {
        var remarks = Rows.TakeWhile(row => row.Cells[0].StartsWith('#'))
            .Take(RowsAboveHeadings)
            .Select(row => string.Join(',', row.Cells));
        return string.Join('\n', remarks.Append("…")) + new string('\n', Rows[^1].Line);
    }

    /// <summary>The row near the top that has most of the known headings, and of these the widest and first. "Yes" may be a heading, but is more often a ballot.</summary>
    public int HeadingRow(Func<string, bool> isKnown) =>
        Enumerable
            .Range(0, Math.Min(Rows.Count, RowsAboveHeadings))
            .MaxBy(row =>
                (
                    Rows[row].Cells.Distinct().Count(cell => isKnown(cell) && VoteWords.SideOf(cell) is null),
                    Rows[row].Cells.Count(cell => cell.Length > 0)
                )
            );

    /// <summary>Each column below a row. If that row has no headings, they are named by their letters.</summary>
    public List<BallotColumnValues> ColumnsBelow(int headings, bool isHeaded = true) =>
        [
            .. Enumerable
                .Range(0, Width)
                .Select(at => new BallotColumnValues(
                    BallotColumnValues.Named(isHeaded ? this[headings, at] : "", at),
                    Rows.Count - headings - 1,
                    row => this[headings + 1 + row, at]
                ))
                .Where((column, at) => (isHeaded && this[headings, at].Length > 0) || column.Sample.Count > 0),
        ];

    // Markdown and printed reports draw one below the headings.
    private static bool IsRuledLine(string[] cells) =>
        Array.TrueForAll(cells, cell => !cell.AsSpan().ContainsAnyExcept("-=_:+ ")) && Array.Exists(cells, cell => cell.Length > 2);

    // R writes no heading above the names of the rows. A usual heading in front shows that the cell too many is another.
    private static bool HasRowNames(List<(int Line, string[] Cells)> rows) =>
        rows is [(_, [var first, _, ..] headings), _, _, ..]
        && rows.Skip(1).All(row => row.Cells.Length == headings.Length + 1 && row.Cells[^1].Length > 0)
        && rows.Skip(1).DistinctBy(row => row.Cells[0]).Count() == rows.Count - 1
        && (!KnownColumnRoles.IsKnown(first) || rows[1].Cells[0] == "1");
}
