namespace Apparat.Files;

/// <summary>Tells the uses of a table apart: topics with their rules, rules with comments, data, and mere layout.</summary>
internal sealed class TableRowInterpreter(ExtractedLineCollector into)
{
    private const int LongestName = 60;

    private List<bool> noteColumns = [];
    private int lastEnd = -1;

    /// <summary>Rewrites the last lines, which are one row. The bounds are the first line of each cell, and the end.</summary>
    public void Finish(List<int> bounds)
    {
        var cells = bounds.Zip(bounds.Skip(1), (start, end) => into.Lines[start..end]).ToList();
        into.Lines.RemoveRange(bounds[0], bounds[^1] - bounds[0]);
        if (bounds[0] != lastEnd || cells.Count != noteColumns.Count)
            noteColumns = ColumnTitles.AreOfNotes(cells.ConvertAll(cell => string.Join(' ', cell.Select(line => line.Text))));
        into.Lines.AddRange(Joined([.. cells.Where((cell, i) => cell.Count > 0 && !noteColumns[i])]));
        into.Lines.AddRange(cells.Where((_, i) => noteColumns[i]).SelectMany(cell => cell).Select(line => line with { IsNote = true }));
        lastEnd = into.Lines.Count;
    }

    private static List<ExtractedLine> Joined(List<List<ExtractedLine>> cells)
    {
        var row = cells.SelectMany(cell => cell).ToList();
        if (cells.Count < 2)
            return row;
        if (UnderTopic(cells) is { } rule)
            return rule;
        if (row.Count > cells.Count || row[0].Text.Length > LongestName || row.Exists(cell => NumberingLabel.Read(cell.Text) is not null))
            return row;
        var values = string.Join("; ", row.Skip(1).Select(cell => cell.Text));
        var joint = values.StartsWith("means", StringComparison.Ordinal) ? " " : ": ";
        return
        [
            row[0] with
            {
                Text = $"{ExtractedLine.Bullet} {row[0].Text.TrimEnd(':')}{joint}{values}",
                Bold = "",
                HeadingLevel = 0,
                IsUnsure = row.Exists(cell => cell.IsUnsure),
            },
        ];
    }

    // A rule with its topic, its number or both, in any order.
    private static List<ExtractedLine>? UnderTopic(List<List<ExtractedLine>> cells)
    {
        var texts = cells.ConvertAll(cell => string.Join(' ', cell.Select(line => line.Text)));
        var at = texts.FindIndex(text => ProseHeuristics.IsStatement(NumberingLabel.After(text)));
        var topic = texts.Find(text => ProseHeuristics.IsTopic(text.TrimEnd(':', '.')));
        var number = texts
            .Take(at)
            .Select(text => char.IsAsciiDigit(text[^1]) ? text + "." : text)
            .FirstOrDefault(text => NumberingLabel.After(text).Length == 0);
        if (at < 0 || cells.Count != 1 + (topic is null ? 0 : 1) + (number is null ? 0 : 1))
            return null;
        var first = cells[at][0];
        return [first with { Text = $"{number} {first.Text}".TrimStart(), Margin = topic ?? "" }, .. cells[at].Skip(1)];
    }
}
