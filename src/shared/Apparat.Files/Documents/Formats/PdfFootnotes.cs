using UglyToad.PdfPig.Core;

namespace Apparat.Files;

/// <summary>Finds the footnotes of a PDF by their marks, their small type and the short rule above them.</summary>
internal static class PdfFootnotes
{
    private const int LongestMark = 4;

    /// <summary>The raised signs that follow a word.</summary>
    public static HashSet<string> MarksIn(List<Glyph> glyphs)
    {
        var marks = new HashSet<string>();
        for (var i = 1; i < glyphs.Count; i++)
        {
            var word = glyphs[i - 1];
            bool IsRaised(Glyph glyph) =>
                glyph.Size < 0.85 * word.Size && glyph.Y > word.Y + (0.2 * word.Size) && glyph.Y < word.Y + word.Size;
            if (IsRaised(glyphs[i]))
                marks.Add(string.Concat(glyphs.Skip(i).Take(LongestMark).TakeWhile(IsRaised).Select(glyph => glyph.Text)).Trim());
        }
        marks.Remove("");
        return marks;
    }

    public static bool BeginsWithMark(string text, HashSet<string> marks) =>
        marks.Any(mark =>
            text.StartsWith(mark, StringComparison.Ordinal) && text.AsSpan(mark.Length).TrimStart() is [>= 'A' and <= 'Z', ..]
        );

    public static bool IsUnderRule(PdfLine line, List<PdfRectangle> rules) =>
        rules.Exists(rule =>
            rule.Width > 2 * line.Size
            && Math.Abs(rule.Left - line.Left) < line.Size / 4
            && rule.Bottom > line.Y + (line.Size / 2)
            && rule.Bottom < line.Y + (2.2 * line.Size)
        );

    public static List<PdfLine> In(List<PdfLine> lines, double bodySize)
    {
        var notes = new List<PdfLine>();
        foreach (var page in lines.GroupBy(line => line.Page).Select(page => page.ToList()))
        {
            var mayGoOn = notes is [.., var last] && last.Page == page[0].Page - 1;
            var own = page.Where(line => line.HasFootnoteMark || line.IsReferredTo || (mayGoOn && line.IsUnderRule))
                .Where(line => line.Cell is null && BeginsNotes(line, page, bodySize))
                .SelectMany(first => page.Where(line => IsAtOrBelow(line, first)))
                .ToHashSet();
            notes.AddRange(page.Where(own.Contains));
        }
        return notes;
    }

    private static bool BeginsNotes(PdfLine first, List<PdfLine> page, double bodySize)
    {
        var largest = page.Where(line => IsAtOrBelow(line, first)).Max(line => line.Size);
        var isSmall = largest < bodySize || (first.IsUnderRule && page.Count(line => line.IsInSentence && line.Size > largest) > 2);
        return isSmall || (first is { IsReferredTo: true, IsUnderRule: true } && largest <= first.Size);
    }

    private static bool IsAtOrBelow(PdfLine line, PdfLine first) => line.Y <= first.Y && line.Overlaps(first);
}
