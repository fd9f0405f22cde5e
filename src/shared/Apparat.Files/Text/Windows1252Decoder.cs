using System.Buffers;
using System.Text;

namespace Apparat.Files;

/// <summary>Reads text in Windows-1252, or in UTF-8 with a few such letters pasted in.</summary>
internal static class Windows1252Decoder
{
    // An accent typed as an apostrophe, the middle dot of Catalan, the no-break space and the soft hyphen.
    private const string LatinSignsInWords = "\u00B4\u00B7\u00A0\u00AD";
    private const string SignsNeverBesideLetters = "\u0192\u2021\u02C6\u2030\u00A4\u00A6\u00AC\u00AF\u00B8\u00A8";
    private const char LastLatin = '\u017F';
    private const int MostAccentsInARow = 3;

    private static readonly Encoding Windows1252 = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>Null if the result does not look like a language of Western Europe.</summary>
    public static string? Read(ReadOnlySpan<byte> bytes)
    {
        var text = ReadAsMostlyUtf8(bytes) ?? Windows1252.GetString(bytes);
        return LooksWestern(text) ? text : null;
    }

    // Null if more of the signs beyond ASCII are in Windows-1252 than in UTF-8.
    private static string? ReadAsMostlyUtf8(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        var (utf8Signs, otherSigns) = (0, 0);
        while (bytes.Length > 0)
        {
            if (Rune.DecodeFromUtf8(bytes, out var sign, out var length) == OperationStatus.Done)
            {
                utf8Signs += sign.IsAscii ? 0 : 1;
                text.Append(sign);
                bytes = bytes[length..];
            }
            else
            {
                otherSigns++;
                text.Append(Windows1252.GetString(bytes[..1]));
                bytes = bytes[1..];
            }
        }
        return utf8Signs >= otherSigns ? text.ToString() : null;
    }

    // Text of other code pages turns into long runs of accented letters, or has signs in the middle of words.
    private static bool LooksWestern(string text)
    {
        var accentsInARow = 0;
        for (var i = 0; i < text.Length; i++)
        {
            if (char.IsAscii(text[i]) || !char.IsLetter(text[i]))
                accentsInARow = 0;
            else if (text[i] <= LastLatin)
                accentsInARow++;
            if (accentsInARow > MostAccentsInARow || IsMisplaced(text, i))
                return false;
        }
        return true;
    }

    private static bool IsMisplaced(string text, int at)
    {
        var sign = text[at];
        if (char.IsAscii(sign))
            return false;
        var followsLetter = at > 0 && char.IsLetter(text[at - 1]);
        var precedesLetter = at + 1 < text.Length && char.IsLetter(text[at + 1]);
        if (SignsNeverBesideLetters.Contains(sign))
            return followsLetter || precedesLetter;
        return char.IsControl(sign) || (followsLetter && precedesLetter && !MayStandBetweenLetters(sign));
    }

    private static bool MayStandBetweenLetters(char sign) => sign > LastLatin || char.IsLetter(sign) || LatinSignsInWords.Contains(sign);
}
