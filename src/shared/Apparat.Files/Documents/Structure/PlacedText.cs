namespace Apparat.Files;

/// <summary>A paragraph or a part of one, which knows the line that each of its letters came from.</summary>
internal sealed class PlacedText(string text, List<ExtractedLine> lines, List<int> lineStarts, int offset = 0)
{
    public string Text => text;

    /// <summary>Where it begins in the lines that were joined.</summary>
    public int Offset => offset;

    /// <summary>The first line of the whole paragraph, which has its indent and type.</summary>
    public ExtractedLine Format => lines[0];

    public DocumentPlace Place => lines[LineAt(offset)].Place;

    /// <summary>Whether any of its words come from a line that may belong elsewhere.</summary>
    public bool IsUnsure => lines[LineAt(offset)..(LineAt(offset + Math.Max(0, text.Length - 1)) + 1)].Exists(line => line.IsUnsure);

    /// <summary>The heading that stands beside the paragraph, if this is its start.</summary>
    public PlacedText? Topic =>
        offset == 0 && LineEndHyphenResolver.Joined(lines.Select(line => line.Margin)) is { Length: > 0 } topic
            ? new(topic, lines, lineStarts)
            : null;

    /// <summary>A paragraph of one line.</summary>
    public static PlacedText Of(ExtractedLine line) => new(line.Text, [line], [0]);

    /// <summary>Other words in the same place.</summary>
    public PlacedText Reworded(string words, ExtractedLine format) => new(words, [format, .. lines.Skip(1)], lineStarts, offset);

    public PlacedText From(int start) => Part(start, text.Length);

    public PlacedText Part(int start, int end) => new(text[start..end].TrimEnd(), lines, lineStarts, offset + start);

    public bool IsBold(string words) => words.TrimEnd('.', ':') is { Length: > 0 } bare && Format.Bold.Contains(bare);

    public IEnumerable<PlacedText> SplitAt(IEnumerable<int> starts)
    {
        var from = 0;
        foreach (var start in starts)
        {
            yield return Part(from, start);
            from = start;
        }
        yield return From(from);
    }

    private int LineAt(int letter) => lineStarts.BinarySearch(letter) is var at && at < 0 ? ~at - 1 : at;
}
