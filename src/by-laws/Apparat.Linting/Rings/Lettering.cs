namespace Apparat.Linting;

/// <summary>The words of a box or an arrow in lines, and the room that they take.</summary>
internal sealed record Lettering(List<(string Text, TextStyle Style)> Lines, double Width, double Height)
{
    private const int BarHeight = 12;

    private const int MostLines = 8;
    private const int Padding = 8;

    public static TextStyle Deed { get; } = new(15);

    private static readonly TextStyle Name = new(14);
    private static readonly TextStyle Figure = new(17, Bold: true);
    private static readonly TextStyle Small = new(12);

    public static Lettering Of(RingBox box, bool isNarrow)
    {
        var hasNote = box.Note.Length > 0;
        var name = Name with { Bold = box.IsFilled || hasNote };
        var words = Set([hasNote ? 100 : 76, 104, isNarrow ? 124 : 160], (box.Name, name), (box.Figure, Figure), (box.Note, Small));
        var width = Math.Max(words.Width, (box.Seats?.InRow ?? 0) * RingDots.Pitch);
        return words with { Width = Math.Max(90, width + (2 * Padding)), Height = Math.Max(40, words.Height + RoomBelow(box) + Padding) };
    }

    /// <summary>The height of what a box has under its words.</summary>
    public static int RoomBelow(RingBox box) =>
        box.Seats is { } dots ? (dots.Rows * RingDots.Pitch) + (Padding / 2)
        : box.Supporters.IsEmpty ? 0
        : BarHeight;

    public static Lettering Of(RingArrow arrow, bool isNarrow) =>
        Set(
            isNarrow ? [62, 82] : [62, 82, 120],
            (arrow.Does, arrow.Verdict.Length > 0 ? Small : Deed),
            (arrow.Verdict, Small with { Bold = true }),
            (arrow.Note, Small)
        );

    // It takes the least width at which no part needs more than two lines.
    private static Lettering Set(int[] widths, params (string Text, TextStyle Style)[] parts)
    {
        var width = widths.FirstOrDefault(width => parts.All(part => FitsTwoLines(part.Text, part.Style, width)), widths[^1]);
        var lines = parts.SelectMany(part => Wrap(part.Text, part.Style, width), (part, line) => (Text: line, part.Style)).ToList();
        return new(
            lines,
            lines.Select(line => line.Style.WidthOf(line.Text)).DefaultIfEmpty().Max(),
            lines.Sum(line => line.Style.LineHeight)
        );
    }

    private static bool FitsTwoLines(string text, TextStyle style, int width) =>
        style.Wrap(text, width) is { Count: <= 2 } lines && style.Widest(lines) <= width;

    private static List<string> Wrap(string text, TextStyle style, int width) =>
        style.Fit(string.Join(' ', text.Split(' ').SelectMany(word => Pieces(word, style, width))), width, MostLines);

    // A word that is longer than a line is broken, after a hyphen if it has one.
    private static IEnumerable<string> Pieces(string word, TextStyle style, int width)
    {
        var piece = "";
        foreach (var sign in word.EnumerateRunes())
        {
            if (style.WidthOf(piece + sign) > width)
            {
                var end = piece.Contains('-') ? piece.LastIndexOf('-') + 1 : piece.Length;
                yield return piece[..end];
                piece = piece[end..];
            }
            piece += sign;
        }
        yield return piece;
    }
}
