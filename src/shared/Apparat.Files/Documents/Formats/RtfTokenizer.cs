using System.Globalization;
using System.Text;
using System.Text.Unicode;

namespace Apparat.Files;

/// <summary>A brace or a control word with its number; or, with an empty word, text.</summary>
internal readonly record struct RtfToken(string Word, int? Number = null, string Text = "");

/// <summary>Cuts Rich Text into tokens, and decodes its letters.</summary>
internal sealed class RtfTokenizer(byte[] bytes, ExtractedLineCollector into)
{
    private const int Western = 1252;
    private const int MacRoman = 10_000;
    private const int LongestPiece = 1 << 16;

    // No code page: its upper half has signs that depend on the font.
    private const int Symbols = 42;

    // Rich Text should be ASCII, but pasted or generated files have UTF-8 in them.
    private readonly bool isUtf8 = Utf8.IsValid(bytes);
    private readonly List<byte> escaped = [];
    private readonly Dictionary<int, int?> codePagesOfFonts = [];
    private int at = Array.IndexOf(bytes, (byte)'{');
    private int codePage = Western;
    private int defaultFont;

    /// <summary>The font of the next letters, which decides what their bytes mean; null for the default.</summary>
    public int? Font { get; set; }

    /// <summary>How many of the next letters only stand in for a Unicode sign.</summary>
    public int Substitutes { get; set; }

    public bool HasMoreParagraphs => bytes.AsSpan(at).IndexOf(@"\par"u8) >= 0;

    public bool HasSymbolFont => CodePage == Symbols;

    private int CodePage => codePagesOfFonts.GetValueOrDefault(Font ?? defaultFont) ?? codePage;

    private Encoding Encoding =>
        CodePage == Encoding.UTF8.CodePage
            ? Encoding.UTF8
            : (CodePage is > Symbols and <= ushort.MaxValue ? CodePagesEncodingProvider.Instance.GetEncoding(CodePage) : null)
                ?? Encoding.Latin1;

    /// <summary>Takes a control word if it says how letters are encoded.</summary>
    public bool TakeEncoding(string word, int? number)
    {
        if (word is "ansicpg" or "mac" or "pc" or "pca")
            codePage = number
                ?? (
                    word is "mac" ? MacRoman
                    : word is "pc" ? 437
                    : 850
                );
        else if (word is "deff")
            defaultFont = number ?? 0;
        else if (word is "fcharset" or "cpg")
            codePagesOfFonts[Font ?? defaultFont] = word is "cpg" ? number : CodePageOf(number);
        else
            return false;
        return true;
    }

    // The character sets of Windows. With any other, the document's own code page holds.
    private static int? CodePageOf(int? characterSet) =>
        characterSet switch
        {
            2 => Symbols,
            77 => MacRoman,
            128 => 932,
            129 => 949,
            134 => 936,
            136 => 950,
            161 => 1253,
            162 => 1254,
            163 => 1258,
            177 => 1255,
            178 => 1256,
            186 => 1257,
            204 => 1251,
            222 => 874,
            238 => 1250,
            _ => null,
        };

    public RtfToken Next()
    {
        into.Cancel.ThrowIfCancellationRequested();
        Take(b => b is '\r' or '\n', int.MaxValue);
        switch (bytes.AsSpan(at))
        {
            case [] or [(byte)'\\']:
                throw into.Broken();
            case [(byte)'{' or (byte)'}', ..]:
                Substitutes = 0;
                return new(bytes[at++] == '{' ? "{" : "}");
            case [(byte)'\\', (byte)'\'', _, _, ..]:
                return Escaped();
            case [(byte)'\\', ..]:
                // A control word that stands for a sign counts as one substitute.
                var (control, isSubstitute) = (Control(), Substitutes > 0);
                Substitutes = isSubstitute && control.Word.Length == 0 ? Substitutes - 1 : 0;
                return isSubstitute && control.Word.Length == 0 ? new("") : control;
            default:
                return Text(Take(b => b is not ('\\' or '{' or '}' or '\r' or '\n'), LongestPiece), isUtf8 ? Encoding.UTF8 : Encoding);
        }
    }

    private RtfToken Text(ReadOnlySpan<byte> letters, Encoding encoding)
    {
        var skipped = Math.Min(Substitutes, letters.Length);
        Substitutes -= skipped;
        return new("", Text: encoding.GetString(letters[skipped..]));
    }

    private RtfToken Escaped()
    {
        escaped.Clear();
        for (; bytes.AsSpan(at) is [(byte)'\\', (byte)'\'', _, _, ..]; at += 4)
            escaped.Add(
                byte.TryParse(bytes.AsSpan(at + 2, 2), NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var code)
                    ? code
                    : throw into.Broken()
            );
        return Text([.. escaped], Encoding);
    }

    private RtfToken Control()
    {
        at++;
        var word = Encoding.ASCII.GetString(Take(char.IsAsciiLetter, LongestPiece));
        if (word.Length == 0)
            return (char)bytes[at++] switch
            {
                '\r' or '\n' => new("par"),
                '~' => new("", Text: " "),
                '_' => new("", Text: "-"),
                ('\\' or '{' or '}') and var sign => new("", Text: sign.ToString()),
                var sign => new(sign.ToString()),
            };
        var start = at;
        if (bytes.AsSpan(at) is [(byte)'-', >= (byte)'0' and <= (byte)'9', ..])
            at++;
        Take(char.IsAsciiDigit, LongestPiece);
        int? number = int.TryParse(bytes.AsSpan(start..at), CultureInfo.InvariantCulture, out var value) ? value : null;
        Take(b => b == ' ', 1);
        if (word is "bin")
            at += Math.Clamp(number ?? 0, 0, bytes.Length - at);
        return word switch
        {
            "tab" => new("", Text: "\t"),
            "emspace" or "enspace" or "qmspace" => new("", Text: " "),
            "emdash" => new("", Text: "—"),
            "endash" => new("", Text: "–"),
            "lquote" => new("", Text: "‘"),
            "rquote" => new("", Text: "’"),
            "ldblquote" => new("", Text: "“"),
            "rdblquote" => new("", Text: "”"),
            "bullet" => new("", Text: ExtractedLine.Bullet),
            _ => new(word, number),
        };
    }

    private ReadOnlySpan<byte> Take(Func<char, bool> fits, int most)
    {
        var start = at;
        while (at < bytes.Length && at - start < most && fits((char)bytes[at]))
            at++;
        return bytes.AsSpan(start..at);
    }
}
