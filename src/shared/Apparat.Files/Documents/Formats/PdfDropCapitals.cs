using System.Text.RegularExpressions;

namespace Apparat.Files;

/// <summary>A large first letter or word stands beside several lines, and belongs to the first of them.</summary>
internal static partial class PdfDropCapitals
{
    private const double Large = 1.7;
    private const int MostSigns = 14;
    private const int MostOnAPage = 100;

    // What follows "A" in a word. Before anything else, "A" is a word of its own.
    [GeneratedRegex(
        @"^((n|ll|ny|t|s|nd|ge|ims?)\b|fter|nnual|ny(one|body|thing)|mend|ppo|ppe|ppl|ppr|cc|udit|rticle|rr|ss|tt|dmi|bs|dd|do|dv|ct|ff|gend|gree|uthor|lt|lso|llo|part\b|mo(ng|unt)|ward|rb|nno)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        Timeout.Infinite
    )]
    private static partial Regex RestAfterA { get; }

    /// <summary>Gives each drop capital the size and the height of its line.</summary>
    public static void Shrink(List<Glyph> glyphs)
    {
        if (glyphs.Count == 0)
            return;
        var usualSize = glyphs.Select(glyph => glyph.Size).Order().ElementAt(glyphs.Count / 2);
        foreach (var (start, end) in ShortLargeRuns(glyphs, Large * usualSize).Take(MostOnAPage).ToList())
        {
            var capital = glyphs[end - 1];
            if (glyphs.Where(glyph => StandsBeside(glyph, capital)).MaxBy(glyph => (Math.Round(glyph.Y), -glyph.Left)) is not { } first)
                continue;
            // A large word on the same line as the text is a heading that runs in.
            var isWholeWord = end - start > 1 && glyphs[end - 2].Text is [var sign] && char.IsLetter(sign);
            if (isWholeWord && first.Y < capital.Y + (first.Size / 2))
                continue;
            var rest = WordFrom(glyphs, glyphs.IndexOf(first));
            var right = isWholeWord || IsWord(capital.Text, rest) ? first.Left - (first.Size / 2) : first.Left;
            for (var i = start; i < end; i++)
                glyphs[i] = glyphs[i] with { Y = first.Y, Size = first.Size, IsBold = first.IsBold, StoredLine = first.StoredLine };
            glyphs[end - 1] = glyphs[end - 1] with { Right = right };
            // The blank after a drop capital is as large as the capital.
            for (var i = end; i < glyphs.Count && glyphs[i].IsSpace && glyphs[i].Size == capital.Size; i++)
                glyphs[i] = glyphs[i] with { Y = first.Y, Size = first.Size };
        }
    }

    private static IEnumerable<(int Start, int End)> ShortLargeRuns(List<Glyph> glyphs, double leastSize)
    {
        for (var start = 0; start < glyphs.Count; start++)
        {
            var end = start;
            while (end < glyphs.Count && glyphs[end].Size >= leastSize && Math.Abs(glyphs[end].Y - glyphs[start].Y) < 1)
                end++;
            var lastSign = end > start ? glyphs.FindLastIndex(end - 1, end - start, glyph => !glyph.IsSpace) : -1;
            if (lastSign >= start && lastSign - start < MostSigns)
                yield return (start, lastSign + 1);
            start = Math.Max(start, end - 1);
        }
    }

    private static bool StandsBeside(Glyph glyph, Glyph capital) =>
        !glyph.IsSpace
        && Large * glyph.Size <= capital.Size
        && glyph.Left > (capital.Left + capital.Right) / 2
        && glyph.Left < capital.Right + (1.5 * glyph.Size)
        && glyph.Y > capital.Y - glyph.Size
        && glyph.Y < capital.Y + (0.75 * capital.Size) - (0.3 * glyph.Size);

    private static string WordFrom(List<Glyph> glyphs, int start)
    {
        var end = start + 1;
        while (
            end < glyphs.Count
            && !glyphs[end].IsSpace
            && Math.Abs(glyphs[end].Left - glyphs[end - 1].Right) < PdfLayout.WordGap * glyphs[end].Size
        )
            end++;
        return string.Concat(glyphs[start..end].Select(glyph => glyph.Text));
    }

    // Whether the large signs are a word or a number by themselves.
    private static bool IsWord(string capital, string rest) =>
        capital switch
        {
            "A" => !RestAfterA.IsMatch(rest),
            "." or ")" => rest is not [>= '0' and <= '9', ..],
            [>= '0' and <= '9'] => rest is [>= 'A' and <= 'Z', ..],
            _ => false,
        };
}
