namespace Apparat.Files;

/// <summary>Gives each person a row and each mark a cell, where a sheet is laid out otherwise. The cells show this, whatever the headings.</summary>
internal static class SheetLayoutNormaliser
{
    private const int FewestNames = 2;
    private const int MostRowsTurned = 400;

    private static readonly string[] Dashes = [" - ", " – ", " — ", ": ", "\t"];

    public static RawSheet Straighten(RawSheet sheet, Func<string, string?> roleOf) => Turned(sheet, roleOf) ?? Parted(sheet) ?? sheet;

    // Names run across the top, and the cells below them repeat a few marks.
    private static RawSheet? Turned(RawSheet sheet, Func<string, string?> roleOf)
    {
        var top = sheet.Rows.FindIndex(row => row.Cells.Count(cell => cell.Length > 0) > FewestNames);
        if (top < 0 || top == sheet.Rows.Count - 1 || sheet.Rows.Count > MostRowsTurned)
            return null;
        var across = sheet.Rows[top].Cells.Skip(1).Where(cell => cell.Length > 0).ToList();
        var below = Enumerable.Range(top + 1, sheet.Rows.Count - top - 1).ToList();
        var hasNamesAcross = 4 * across.Count(IsAName) >= 3 * across.Count;
        var hasHeadingsDown = 2 * below.Count(row => roleOf(sheet[row, 0]) is not null) > below.Count;
        if (!hasNamesAcross || !hasHeadingsDown || below.Exists(row => 2 * sheet.Rows[row].Cells.Count(IsAName) > across.Count))
            return null;
        var rows = Enumerable
            .Range(0, sheet.Width)
            .Select(at => (Line: at + 1, Cells: (string[])[at == 0 ? "Name" : sheet[top, at], .. below.Select(row => sheet[row, at])]));
        return new(sheet.File, sheet.Name, [.. rows.Where(row => row.Cells.Any(cell => cell.Length > 0))], sheet.Text)
        {
            IsTurned = true,
            Look = sheet.Look.Turned(line => sheet.Rows.FindIndex(row => row.Line == line) - top),
        };

        bool IsAName(string cell) => NonPersonRowWords.IsLikeAFullName(cell) && roleOf(cell) is null;
    }

    // A list of one column, most of whose lines read like "3. Jo Lee - present".
    private static RawSheet? Parted(RawSheet sheet)
    {
        if (sheet.Rows.Exists(row => row.Cells.Skip(1).Any(cell => cell.Length > 0)))
            return null;
        var rows = sheet.Rows.ConvertAll(row =>
            (row.Line, Cells: WithoutNumber(row.Cells[0]).Split(Dashes, 2, StringSplitOptions.TrimEntries))
        );
        var marked = rows.FindAll(row => row.Cells.Length > 1 && NonPersonRowWords.IsLikeAFullName(row.Cells[0]));
        if (2 * marked.Count <= rows.Count)
            return null;
        var marks = marked.Select(row => row.Cells[1]).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var first = rows.FindIndex(row => NonPersonRowWords.IsLikeAFullName(row.Cells[0]) || marks.Contains(row.Cells[^1]));
        return new(sheet.File, sheet.Name, [.. sheet.Rows[..first], (rows[first].Line, ["Name", "Status"]), .. rows[first..]], sheet.Text)
        {
            Look = sheet.Look,
        };
    }

    private static string WithoutNumber(string line) =>
        line.TrimStart("0123456789".ToCharArray()) is ['.' or ')', ' ', .. var rest] ? rest : line;
}
