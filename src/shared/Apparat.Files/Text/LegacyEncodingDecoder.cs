using System.Globalization;
using System.Text;

namespace Apparat.Files;

/// <summary>Text in Windows-1252 or Mac Roman, or in UTF-8 with a few such letters pasted in.</summary>
internal static class LegacyEncodingDecoder
{
    // What stands inside a word besides letters: apostrophes, dashes, the middle dot of Catalan.
    private const string InWords = "\u2019\u2018\u00B4\u00B7\u2013\u2014\u2026";

    // What no Western word has before or after it.
    private const string Foreign = "\u0192\u2021\u02C6\u2030\u00A4\u00A6\u00AC\u00AF\u00B8\u00A8";

    private const int LongestRun = 3;

    private static readonly Encoding Western = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>The text and what wrote it; null if it does not look like any that is written in Western Europe.</summary>
    public static (string Text, string Origin)? Read(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        var (whole, stray, smallOnAMac) = (0, 0, 0);
        for (var rest = bytes; rest.Length > 0; )
        {
            if (Rune.DecodeFromUtf8(rest, out var sign, out var length) == System.Buffers.OperationStatus.Done)
            {
                whole += sign.IsAscii ? 0 : 1;
                text.Append(sign);
                rest = rest[length..];
                continue;
            }
            stray++;
            // Windows has its quotation marks and dashes in the gap.
            smallOnAMac += rest[0] is (>= 0x87 and <= 0x90) or (>= 0x98 and <= 0x9F) ? 1 : 0;
            text.Append(Western.GetString(rest[..1]));
            rest = rest[1..];
        }
        var read = whole >= stray ? text.ToString() : Western.GetString(bytes);
        if (IsPlausible(read))
            return (read, "older versions of Excel or Windows (Windows-1252)");
        return
            2 * smallOnAMac > stray
            && CodePagesEncodingProvider.Instance.GetEncoding("macintosh")!.GetString(bytes) is var mac
            && IsPlausible(mac)
            ? (mac, "an older Mac (Mac Roman)")
            : null;
    }

    // Text of other code pages comes out as long runs of accented letters, or with signs in the middle of words.
    private static bool IsPlausible(string text)
    {
        var letters = 0;
        for (var i = 0; i < text.Length; i++)
        {
            var c = text[i];
            if (char.IsAscii(c))
            {
                letters = 0;
                continue;
            }
            if (char.IsControl(c) || (Foreign.Contains(c) && (IsLetter(text, i - 1) || IsLetter(text, i + 1))))
                return false;
            if (char.IsLetter(c))
            {
                if (c < '\u0180' && ++letters > LongestRun)
                    return false;
                continue;
            }
            letters = 0;
            if (
                c < '\u0180'
                && IsLetter(text, i - 1)
                && IsLetter(text, i + 1)
                && !InWords.Contains(c)
                && CharUnicodeInfo.GetUnicodeCategory(c) is not (UnicodeCategory.SpaceSeparator or UnicodeCategory.Format)
            )
                return false;
        }
        return true;
    }

    private static bool IsLetter(string text, int at) => at >= 0 && at < text.Length && char.IsLetter(text[at]);
}
