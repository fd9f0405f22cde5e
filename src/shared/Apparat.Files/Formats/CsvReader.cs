namespace Apparat.Files;

/// <summary>Reads text with any separator between its cells.</summary>
internal static class CsvReader
{
    public static List<RawSheet> Sheets(TableInputFile file, string text, TableLoader loader, Func<string, bool> isHeading)
    {
        // Most cells repeat a name, a date or a side.
        var (rows, known) = (new List<(int Line, string[] Cells)>(), new HashSet<string>());
        var width = 0L;
        foreach (var (line, cells, isBroken) in TableText.Cells(text))
        {
            if (isBroken && !cells[0].StartsWith('#'))
            {
                loader.Diagnostics.Error("APP132", new(file.Name, line, 1, 1), "This row is not valid CSV. Check its quotation marks.");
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
            if (!loader.Admits(file, rows.Count, rows.Count * width))
                return [];
        }
        loader.Forget(file);
        if (HasRowNames(rows, isHeading))
            rows[0] = (rows[0].Line, ["", .. rows[0].Cells]);
        return [new(file, "", rows, () => loader.Text(file) ?? "") { HasSemicolons = text.AsSpan().Count(';') >= rows.Count }];
    }

    // Markdown and printed reports draw one below the headings.
    private static bool IsRuledLine(string[] cells) =>
        Array.TrueForAll(cells, cell => !cell.AsSpan().ContainsAnyExcept("-=_:+ ")) && Array.Exists(cells, cell => cell.Length > 2);

    // R writes no heading above the names of the rows. A usual heading in front shows that the cell too many is another.
    private static bool HasRowNames(List<(int Line, string[] Cells)> rows, Func<string, bool> isHeading) =>
        rows is [(_, [var first, _, ..] headings), _, _, ..]
        && rows.Skip(1).All(row => row.Cells.Length == headings.Length + 1 && row.Cells[^1].Length > 0)
        && rows.Skip(1).DistinctBy(row => row.Cells[0]).Count() == rows.Count - 1
        && (!isHeading(first) || rows[1].Cells[0] == "1");
}
