using System.Globalization;

namespace Apparat.Model;

/// <summary>Cuts running text into words, figures and marks.</summary>
internal static class WordScanner
{
    /// <summary>A list of words written with spaces between them.</summary>
    public static HashSet<string> Set(string words) => [.. words.Split(' ')];

    /// <summary>Where the word, figure or single mark that starts at a place ends.</summary>
    public static int End(string text, int start)
    {
        var at = start + 1;
        while (char.IsLetterOrDigit(text[start]) && at < text.Length && (IsInWord(text[at]) || IsInsideFigure(text, at)))
            at++;
        return at;
    }

    /// <summary>Words and marks as typed, with plain apostrophes. "Didn't" and "2025-01-17" are one each, "vice-chair" is three.</summary>
    public static IEnumerable<string> Tokens(string text)
    {
        text = text.Replace('’', '\'');
        for (int start = 0, end; start < text.Length; start = end)
        {
            end = End(text, start);
            while (end + 1 < text.Length && Joins(text[end - 1], text[end], text[end + 1]))
                end = End(text, end + 1);
            if (!char.IsWhiteSpace(text[start]))
                yield return text[start..end];
        }
    }

    /// <summary>The words and figures, in lower case.</summary>
    public static IEnumerable<string> Words(string text) => Tokens(text.ToLowerInvariant()).Where(t => char.IsLetterOrDigit(t[0]));

    private static bool Joins(char before, char mark, char after) =>
        mark == '-' ? char.IsAsciiDigit(before) && char.IsAsciiDigit(after) : mark == '\'' && IsInWord(before) && IsInWord(after);

    private static bool IsInWord(char sign) =>
        char.IsLetterOrDigit(sign)
        || char.GetUnicodeCategory(sign) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;

    // 2/3, 3:1, 1,000, 4.2
    private static bool IsInsideFigure(string text, int at) =>
        text[at] is '/' or ':' or ',' or '.' && char.IsAsciiDigit(text[at - 1]) && at + 1 < text.Length && char.IsAsciiDigit(text[at + 1]);
}
