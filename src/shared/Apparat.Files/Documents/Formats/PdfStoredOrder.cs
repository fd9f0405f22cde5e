using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.DocumentLayoutAnalysis.TextExtractor;

namespace Apparat.Files;

/// <summary>The second reading of a page: its lines in the order in which the file stores them.</summary>
internal static class PdfStoredOrder
{
    // No printed page has more, and the extractor slows down on long runs of blanks.
    private const int MostLetters = 30_000;
    private const int MostParts = 20;

    // In sizes of type.
    private const double NarrowestGutter = 0.6;
    private const double WideGap = 1.5;
    private const double WidestBlank = 4;

    /// <summary>The number of the line that each letter stands in.</summary>
    public static Dictionary<Letter, int> LinesOfLetters(Page page)
    {
        var lines = new Dictionary<Letter, int>(ReferenceEqualityComparer.Instance);
        if (page.Letters.Count > MostLetters)
            return lines;
        // The extractor adds and drops only blanks, so its other signs are those of the letters.
        var lineOfSign = ContentOrderTextExtractor
            .GetText(page)
            .Split('\n')
            .SelectMany((line, number) => Enumerable.Repeat(number, Signs(line)))
            .ToList();
        var next = 0;
        foreach (var letter in page.Letters.TakeWhile(_ => next < lineOfSign.Count))
        {
            lines[letter] = lineOfSign[next];
            next += Signs(letter.Value ?? "");
        }
        return lines;
    }

    /// <summary>The lines in the order of the file, cut at their wide gaps.</summary>
    public static IEnumerable<List<Glyph>> PartsOfLines(List<Glyph> glyphs)
    {
        foreach (var line in glyphs.GroupBy(glyph => glyph.StoredLine).Where(line => line.Key is not null))
        {
            // The blank that ends a line has the number of the next one.
            var row = line.SkipWhile(glyph => glyph.IsSpace).OrderBy(glyph => glyph.Left).ToList();
            if (row.Count == 0)
                continue;
            foreach (var part in PartsOf(row))
                yield return part;
        }
    }

    /// <summary>Cuts a row where its letters may belong to different columns, cells or boxes.</summary>
    public static List<List<Glyph>> PartsOf(List<Glyph> row)
    {
        var ink = row.Index().Where(one => !one.Item.IsSpace).ToList();
        var gaps = ink.Zip(ink.Skip(1), (before, next) => new Gap(before.Item, next.Item, next.Index))
            .Where(gap => gap.Width > PdfLayout.WordGap)
            .ToList();
        var (parts, start) = (new List<List<Glyph>>(), 0);
        foreach (var gap in gaps.Where(gap => gap.Width > (gap.LinesBetween == 0 ? WideGap : NarrowestGutter)).Take(MostParts))
        {
            // A number stays with the words after it.
            if (IsNumber(row[start..gap.At]) || IsBlank(gap))
                continue;
            parts.Add(row[start..gap.At]);
            start = gap.At;
        }
        return [.. parts, row[start..]];

        // Justified text has wide blanks, all alike. Some programs store a bold word or two apart from their line.
        bool IsBlank(Gap gap) =>
            gap.Width < WidestBlank
            && gaps.Exists(other => other != gap && other.LinesBetween == 0 && Math.Abs(other.Width - gap.Width) < 0.02)
            && (gap.LinesBetween == 0 || IsFewWords(gap.Before.StoredLine) || IsFewWords(gap.Next.StoredLine));
        bool IsFewWords(int? storedLine) => gaps.Count(gap => gap.LinesBetween == 0 && gap.Next.StoredLine == storedLine) < 2;
    }

    private static bool IsNumber(List<Glyph> glyphs) =>
        !NumberingLabel.After(ExtractedLineCollector.Folded(string.Concat(glyphs.Select(glyph => glyph.Text)))).Any(char.IsLetter);

    private static int Signs(string text) => text.Count(sign => !char.IsWhiteSpace(sign));

    private sealed record Gap(Glyph Before, Glyph Next, int At)
    {
        public double Width => (Next.Left - Before.Right) / Next.Size;

        public int LinesBetween => Next.StoredLine - Before.StoredLine ?? 0;
    }
}
