using System.Globalization;
using System.Text;
using ADRaffy.ENSNormalize;

namespace Apparat.Files;

/// <summary>Normalises invisible differences in text: composed letters, kinds of spaces and line ends, zero-width marks.</summary>
internal static class PlainText
{
    // Joiners matter in the scripts from Arabic on and in pictures, and are left over elsewhere.
    private const char FirstJoined = '\u0600';

    /// <summary>The same text in the signs that a keyboard would give.</summary>
    public static string Of(string text)
    {
        if (!text.AsSpan().ContainsAnyExceptInRange(' ', '~'))
            return text;
        var plain = new StringBuilder(text.Length);
        for (var i = 0; i < text.Length; i++)
        {
            var c = text[i];
            if (c is >= ' ' and <= '~')
            {
                var run = text.AsSpan(i).IndexOfAnyExceptInRange(' ', '~') is >= 0 and var other ? other : text.Length - i;
                plain.Append(text, i, run);
                i += run - 1;
            }
            else if (c == '\r')
            {
                if (i + 1 == text.Length || text[i + 1] != '\n')
                    plain.Append('\n');
            }
            else if (c is '\t' or '\n')
                plain.Append(c);
            else if (ColourCode(text.AsSpan(i)) is > 0 and var length)
                i += length - 1;
            else if (IsSpace(c))
                plain.Append(' ');
            else if (!IsInvisible(text, i))
                plain.Append(c);
        }
        return Composed(plain.ToString());
    }

    /// <summary>An apostrophe or a hyphen as a keyboard gives it; word processors bend the one and lengthen the other.</summary>
    internal static char Typed(char c) =>
        c switch
        {
            '\u2018' or '\u2019' or '\u02BC' or '\u00B4' => '\'',
            >= '\u2010' and <= '\u2013' => '-',
            _ => c,
        };

    /// <summary>A word of a fixed list as the list has it: in small letters, without the full stop of a sentence.</summary>
    internal static string Keyword(string text) => NumberText.Typed(text).Trim().TrimEnd('.').ToLowerInvariant();

    /// <summary>A text copied from a chat or a page about code together with its fence, without it; its lines keep their places.</summary>
    internal static string WithoutFence(string text)
    {
        const string Fence = "```";
        var start = text.AsSpan().TrimStart();
        var end = text.AsSpan().TrimEnd();
        if (!start.StartsWith(Fence) || !end.EndsWith("\n" + Fence))
            return text;
        var opened = text.Length - start.Length;
        var firstEnd = text.IndexOf('\n', opened);
        return text[..opened] + text[firstEnd..(end.Length - Fence.Length)];
    }

    private static bool IsSpace(char c) =>
        c is '\v' or '\f' or '\u0085' or '\u2028' or '\u2029'
        || (c > '~' && CharUnicodeInfo.GetUnicodeCategory(c) == UnicodeCategory.SpaceSeparator);

    // Soft hyphens, marks of direction, spaces without a width.
    private static bool IsInvisible(string text, int at) =>
        text[at] switch
        {
            '\u00AD' or '\u061C' or '\u200B' or '\u200E' or '\u200F' or '\u2060' or '\uFEFF' => true,
            (>= '\u202A' and <= '\u202E') or (>= '\u2066' and <= '\u2069') => true,
            '\u200C' or '\u200D' => at == 0 || at + 1 == text.Length || text[at - 1] < FirstJoined || text[at + 1] < FirstJoined,
            _ => false,
        };

    // The length of a terminal's colour code (ECMA-48, SGR) at the start; 0 if there is none.
    private static int ColourCode(ReadOnlySpan<char> text) =>
        text is ['\e', '[', .. var rest] && rest.TrimStart("0123456789;") is ['m', .. var after] ? text.Length - after.Length : 0;

    // The runtime composes nothing without the data of a culture, which the program does without.
    internal static string Composed(string text) =>
        text.AsSpan().ContainsAnyExceptInRange('\0', '\u02FF') && text.Any(MayCompose)
            ? string.Join('\n', text.Split('\n').Select(line => line.Any(MayCompose) ? ENSNormalize.NF.NFC(line) : line))
            : text;

    private static bool MayCompose(char c) =>
        c >= '\u0300'
        && (
            c
                is (>= '\u1100' and <= '\u11FF')
                    or (>= '\u1F00' and <= '\u1FFF')
                    or (>= '\u2126' and <= '\u212B')
                    or (>= '\uF900' and <= '\uFAFF')
            || CharUnicodeInfo.GetUnicodeCategory(c) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark
        );
}
