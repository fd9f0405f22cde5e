using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;

namespace Apparat.Files;

/// <summary>The letters that a person sees on a page: not those under a later box, white on white, not painted, or beyond its edge.</summary>
internal sealed class PdfVisibleLetters
{
    private const int MostPaints = 2000;

    // In points. A sheer picture over the words may be the mark of a pen, unless it is as large as a watermark.
    private const double TallestMark = 100;

    // In sizes of type. A line through a word is thinner than any box that hides it.
    private const double ThinnestCover = 0.4;
    private const double MiddleOfALetter = 0.3;
    private const double NextWord = 1.5;
    private const double CoreOfALetter = 0.25;

    private readonly List<PdfPaint> paints;

    public PdfVisibleLetters(Page page, List<PdfPaint> all, List<PdfStroke> added)
    {
        paints = [.. all.Where(paint => Math.Min(paint.Box.Width, paint.Box.Height) > 2).TakeLast(MostPaints)];
        StoredLines = PdfStoredOrder.LinesOfLetters(page);
        var covers = Covers(page);
        var hidden = covers.Keys.Concat(page.Letters.Where(IsWhiteOnWhite)).Concat(Unpainted(page)).Concat(BeyondTheEdge(page)).ToHashSet();
        Letters = [.. page.Letters.Where(letter => !hidden.Contains(letter))];
        HasHiddenWords = hidden.Any(IsOfAWord);
        foreach (var under in covers.Where(cover => IsOfAWord(cover.Key)).GroupBy(cover => cover.Value, cover => cover.Key))
        {
            var patch = Letters.FindAll(letter => letter.TextSequence > under.Key.LastText && Holds(under.Key.Box, letter));
            patch.ForEach(letter => PutInPlace(letter, under));
            // White corrects a text. Any other cover leaves a hole in its sentence.
            if (!under.Key.IsWhite)
                Unsure.UnionWith([.. patch, .. Neighbours([.. under])]);
        }
        var marks = paints.FindAll(paint => paint is { IsPicture: true, IsOpaque: false, Box.Height: < TallestMark });
        Unsure.UnionWith(
            Letters.Where(letter =>
                IsOfAWord(letter) && marks.Exists(mark => mark.LastText >= letter.TextSequence && Holds(mark.Box, letter))
            )
        );
        Unsure.UnionWith(CrossedBy([.. added.Concat(PdfStroke.On(page)).Take(PdfStroke.MostOnAPage + 1)]));
    }

    public List<Letter> Letters { get; }

    /// <summary>See <see cref="Glyph.StoredLine"/>. A letter on a patch has the line of the one that it replaces.</summary>
    public Dictionary<Letter, int> StoredLines { get; }

    /// <summary>Those beside or on words that are blacked out, or lie under a note, a picture or the stroke of a pen.</summary>
    public HashSet<Letter> Unsure { get; } = [];

    public bool HasHiddenWords { get; }

    private static bool IsOfAWord(Letter letter) => letter.Value is [var sign, ..] && char.IsLetterOrDigit(sign);

    private static PdfPoint MiddleOf(Letter letter)
    {
        var (start, end) = (letter.StartBaseLine, letter.EndBaseLine);
        var (sin, cos) = Math.SinCos(Math.Atan2(end.Y - start.Y, end.X - start.X));
        var rise = MiddleOfALetter * letter.PointSize;
        return new(((start.X + end.X) / 2) - (rise * sin), ((start.Y + end.Y) / 2) + (rise * cos));
    }

    private static bool Holds(PdfRectangle box, Letter letter) => Holds(box, MiddleOf(letter));

    private static bool Holds(PdfRectangle box, PdfPoint point) =>
        point.X > box.Left && point.X < box.Right && point.Y > box.Bottom && point.Y < box.Top;

    // With too many strokes to look at, any letter may lie under one.
    private IEnumerable<Letter> CrossedBy(List<PdfStroke> strokes)
    {
        if (strokes.Count is 0 or > PdfStroke.MostOnAPage)
            return strokes is [] ? [] : Letters;
        var rows = Letters
            .Where(IsOfAWord)
            .Select(letter => (Letter: letter, Middle: MiddleOf(letter)))
            .GroupBy(one => Math.Round(one.Middle.Y));
        return from row in rows
            let reach = 1 + (CoreOfALetter * row.Max(one => one.Letter.PointSize))
            let near = strokes.FindAll(stroke => stroke.ComesWithin(reach, row.Key))
            from one in row
            where near.Exists(stroke => stroke.DistanceTo(one.Middle) < CoreOfALetter * one.Letter.PointSize)
            select one.Letter;
    }

    // The words beside a hole in a line, or else those above and below it.
    private List<Letter> Neighbours(List<Letter> covered)
    {
        var (hole, reach) = (PdfPaintRecorder.Around(covered.ConvertAll(MiddleOf)), NextWord * covered[0].PointSize);
        List<Letter> Within(double height) =>
            Letters.FindAll(letter =>
                IsOfAWord(letter) && Holds(new(hole.Left - reach, hole.Bottom - height, hole.Right + reach, hole.Top + height), letter)
            );
        return Within(1) is [_, ..] beside ? beside : Within(reach);
    }

    private Dictionary<Letter, PdfPaint> Covers(Page page)
    {
        var (covers, opaque) = (new Dictionary<Letter, PdfPaint>(), paints.FindAll(paint => paint.IsOpaque));
        foreach (var letter in page.Letters)
        {
            var middle = MiddleOf(letter);
            bool Hides(PdfPaint paint) =>
                paint.LastText >= letter.TextSequence
                && Holds(paint.Box, middle)
                && Math.Min(paint.Box.Width, paint.Box.Height) > ThinnestCover * letter.PointSize;
            if (opaque.FindLast(Hides) is { } cover)
                covers[letter] = cover;
        }
        // A scanner may lay its picture over the letters that it has recognised.
        var isScan = 2 * covers.Values.Count(cover => cover.IsPicture) > page.Letters.Count;
        return isScan ? covers.Where(cover => !cover.Value.IsPicture).ToDictionary() : covers;
    }

    // The letters that a scanner has recognised are not painted either, but they lie on its picture.
    private IEnumerable<Letter> Unpainted(Page page)
    {
        var unpainted = page.Letters.Where(letter => letter.RenderingMode == TextRenderingMode.Neither).ToList();
        return 2 * unpainted.Count > page.Letters.Count
            ? []
            : unpainted.Where(letter => !paints.Exists(paint => paint.IsPicture && Holds(paint.Box, letter)));
    }

    private bool IsWhiteOnWhite(Letter letter) =>
        letter.RenderingMode == TextRenderingMode.Fill
        && paints.Count < MostPaints
        && PdfPaint.IsWhiteColour(letter.FillColor)
        && !string.IsNullOrWhiteSpace(letter.Value)
        && !paints.Exists(paint => !paint.IsWhite && Holds(paint.Box, letter));

    // A line that only runs over the edge stays whole.
    private IEnumerable<Letter> BeyondTheEdge(Page page) =>
        StoredLines
            .GroupBy(letter => letter.Value, letter => letter.Key)
            .Where(line => !line.Any(letter => IsOfAWord(letter) && Holds(new(0, 0, page.Width, page.Height), letter)))
            .SelectMany(line => line.Where(letter => !Holds(new(0, 0, page.Width, page.Height), letter)));

    private void PutInPlace(Letter letter, IEnumerable<Letter> covered)
    {
        var at = letter.StartBaseLine;
        var nearest = covered.MinBy(old => Math.Abs(old.StartBaseLine.X - at.X) + Math.Abs(old.StartBaseLine.Y - at.Y))!;
        if (StoredLines.TryGetValue(nearest, out var line))
            StoredLines[letter] = line;
    }
}
