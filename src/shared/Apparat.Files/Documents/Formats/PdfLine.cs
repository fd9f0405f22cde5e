namespace Apparat.Files;

/// <summary>A line of a PDF page. Lengths are in points, and Y grows upwards. Column is 0 for the full width, and below 0 if only the order in the file shows it.</summary>
internal sealed record PdfLine(string Text, string Bold, int Page, int Column, double Left, double Right, double Y, double Size)
{
    /// <summary>Where it stands on its page, from 0 at the bottom to 1 at the top.</summary>
    public double Height { get; init; }

    public double Width => Right - Left;

    public bool IsNearEdge => Height is < 0.13 or > 0.87;

    public bool HasFootnoteMark { get; init; }

    /// <summary>Whether it begins with a mark that stands raised elsewhere on its page.</summary>
    public bool IsReferredTo { get; init; }

    public bool IsUnderRule { get; init; }

    public bool IsRecognised { get; init; }

    /// <summary>The lines of the heading that stands beside it in the margin.</summary>
    public List<PdfLine> Captions { get; init; } = [];

    /// <summary>Whether it is in a sidebar, a box or a column of guidance, and so no part of the running text.</summary>
    public bool IsBesideText { get; init; }

    /// <summary>Null outside ruled tables.</summary>
    public PdfCell? Cell { get; init; }

    /// <summary>The font and colour of most of its letters.</summary>
    public string Face { get; init; } = "";

    /// <summary>See <see cref="Glyph.StoredLine"/>.</summary>
    public int? StoredLine { get; init; }

    /// <summary>Its parts, if they may belong to different columns, cells or boxes.</summary>
    public List<PdfLine> Pieces { get; init; } = [];

    /// <summary>Its pieces, or else the whole line.</summary>
    public List<PdfLine> Parts => Pieces is [var first, .. var rest] ? [first with { Captions = Captions }, .. rest] : [this];

    /// <summary>The gap before it, where its place on the page does not tell that.</summary>
    public LineBreakKind? Gap { get; init; }

    /// <summary>See <see cref="ExtractedLine.IsUnsure"/>.</summary>
    public bool IsUnsure { get; init; }

    /// <summary>Lines with the same frame have the same margins. Each scanned page lies differently, and so does each column below 0.</summary>
    public (int Column, int Page) Frame => (Column, IsRecognised || Column < 0 ? Page : 0);

    /// <summary>Whether it ends without a full stop, a colon or the like.</summary>
    public bool IsOpen => !ProseHeuristics.EndsPhrase(Text.TrimEnd(FootnoteMarkRemover.High.ToCharArray()));

    public bool IsLabelled => NumberingLabel.Read(Text) is not null;

    public bool BeginsSmall => char.IsLower(Text[0]) && !IsLabelled;

    /// <summary>Whether it reads like a part of a sentence, unlike a name or a title.</summary>
    public bool IsInSentence => BeginsSmall || ProseHeuristics.BreaksOff(Text) || ProseHeuristics.HasVerb(Text);

    public static double UsualSize(IEnumerable<PdfLine> lines) =>
        lines.GroupBy(line => line.Size).MaxBy(same => same.Sum(line => line.Text.Length))!.Key;

    /// <summary>Cuts a list of lines wherever one does not follow the line before it closely.</summary>
    public static IEnumerable<List<PdfLine>> InBlocks(List<PdfLine> lines)
    {
        const double NextLine = 1.6;
        for (int start = 0, end = 1; end <= lines.Count; end++)
        {
            if (
                end < lines.Count
                && lines[end].IsRightBelow(lines[end - 1])
                && lines[end - 1].Y - lines[end].Y < NextLine * lines[end].Size
            )
                continue;
            yield return lines[start..end];
            start = end;
        }
    }

    public bool HasSizeOf(PdfLine other) => Math.Abs(Size - other.Size) <= 0.05 * Size;

    // A record would print its parts, and a whole line is its own part.
    public override string ToString() => Text;

    /// <summary>Whether it stands where the next line of the other's paragraph would.</summary>
    public bool IsRightBelow(PdfLine other) => Page == other.Page && other.Y - Y > Size / 2 && other.Y - Y < 2.4 * Size && Overlaps(other);

    /// <summary>Whether one would cover a part of the other if they stood at the same height.</summary>
    public bool Overlaps(PdfLine other) => Left < other.Right && Right > other.Left;
}
