namespace Apparat.Training;

/// <summary>One line of a file of labels.</summary>
/// <param name="Place">The file and the line.</param>
/// <param name="Id">The question.</param>
/// <param name="Answer">The acceptable answers, joined by "|".</param>
/// <param name="Quotes">Words of the deciding sentences, or their fingerprints.</param>
internal sealed record LabelRow(string Place, string Id, string Answer, string[] Quotes)
{
    /// <summary>The rows for each document: from FOLDER/gold/NAME.tsv, and from FOLDER/labels.tsv, whose first column is the NAME.</summary>
    public static ILookup<string, LabelRow> In(string folder)
    {
        var (gold, joint) = (Path.Combine(folder, "gold"), Path.Combine(folder, "labels.tsv"));
        var apart = Directory.Exists(gold) ? Directory.GetFiles(gold, "*.tsv") : [];
        return Rows(apart.SelectMany(file => Lines(file, $"{Path.GetFileNameWithoutExtension(file)}\t")).Concat(Lines(joint, "")));
    }

    /// <summary>The rows of one table, whose first column is the name of the document.</summary>
    public static ILookup<string, LabelRow> InTable(string file) => Rows(Lines(file, ""));

    private static ILookup<string, LabelRow> Rows(IEnumerable<(string Place, string[] Cells)> lines) =>
        lines
            .Where(line => line.Cells.Length > 2 && line.Cells[1].Length > 0)
            .ToLookup(
                line => line.Cells[0],
                line => new LabelRow(line.Place, line.Cells[1], line.Cells[2], line.Cells.ElementAtOrDefault(3)?.Split(" ## ") ?? [])
            );

    private static IEnumerable<(string Place, string[] Cells)> Lines(string file, string start) =>
        (File.Exists(file) ? File.ReadLines(file) : [])
            .Select((line, at) => ($"{file}:{at + 1}", (start + line).Split('\t', StringSplitOptions.TrimEntries)))
            .Skip(1);
}
