namespace Apparat.Files;

/// <summary>The two kinds of table that reStructuredText draws with signs: a grid of "+--+", and columns under "=== ===".</summary>
internal static class RstTable
{
    private const int WidestTable = 1000;

    public static bool IsBorder(string line) =>
        line.Length <= WidestTable
        && line.AsSpan().Trim() is var signs
        && (signs is ['+', '-' or '=', .., '+'] ? !signs.ContainsAnyExcept("+-=") : signs.Contains(' ') && !signs.ContainsAnyExcept("= "));

    /// <summary>The line after the table that begins at a border.</summary>
    public static int End(string[] lines, int start)
    {
        var end = start + 1;
        bool GoesOn() =>
            IsGrid(lines[start]) ? lines[end].AsSpan().TrimStart() is ['+' or '|', ..] : lines[end].Length > 0 || !IsBorder(lines[end - 1]);
        while (end < lines.Length && GoesOn())
            end++;
        return end;
    }

    /// <summary>Each row with its first line, and the lines of each of its cells.</summary>
    public static IEnumerable<(int Start, IEnumerable<string[]> Cells)> Rows(string[] table)
    {
        var (border, isGrid) = (table[0], IsGrid(table[0]));
        var edges = Enumerable
            .Range(0, border.Length)
            .Where(i => isGrid ? border[i] == '+' : border[i] == ' ' && border[i + 1] == '=' && border.IndexOf('=') < i)
            .ToList();
        for (int start = 1, end = 1; end <= table.Length; end++)
        {
            var isBorder = end == table.Length || IsBorder(table[end]);
            if (!isBorder && (isGrid || string.IsNullOrWhiteSpace(Slice(table[end], 0, edges[0]))))
                continue;
            var row = table[start..end];
            // A cell may span columns.
            List<int> cuts =
            [
                -1,
                .. edges.Where(x => Array.TrueForAll(row, line => x >= line.Length || line[x] == (isGrid ? '|' : ' '))),
                int.MaxValue,
            ];
            if (row.Length > 0)
                yield return (
                    start,
                    cuts.Zip(cuts.Skip(1), (left, right) => Array.ConvertAll(row, line => Slice(line, left + 1, right).TrimEnd()))
                );
            start = isBorder ? end + 1 : end;
        }
    }

    private static bool IsGrid(string border) => border[^1] == '+';

    private static string Slice(string line, int from, int to) => line[Math.Min(from, line.Length)..Math.Min(to, line.Length)];
}
