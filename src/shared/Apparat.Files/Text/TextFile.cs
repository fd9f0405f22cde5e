using System.Text;

namespace Apparat.Files;

/// <summary>Reads every text file into one form, whichever program saved it: line feeds, plain spaces and composed letters.</summary>
internal static class TextFile
{
    /// <summary>The largest file that is read, in bytes.</summary>
    public const int MostBytes = 8 << 20;

    // UTF-32 comes first, because its byte order mark begins like that of UTF-16. The last one also serves a file without a mark.
    private static readonly (byte[] Mark, Encoding Encoding)[] Marks =
    [
        ([0xFF, 0xFE, 0, 0], new UTF32Encoding(bigEndian: false, byteOrderMark: true, throwOnInvalidCharacters: true)),
        ([0, 0, 0xFE, 0xFF], new UTF32Encoding(bigEndian: true, byteOrderMark: true, throwOnInvalidCharacters: true)),
        ([0xFF, 0xFE], new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true)),
        ([0xFE, 0xFF], new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true)),
        ([0xEF, 0xBB, 0xBF], new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true)),
    ];

    /// <summary>The text of a file; null, with a diagnostic, if it is too long or no text. A warning tells if its letters had to be guessed.</summary>
    public static string? Read(string path, ReadOnlySpan<byte> bytes, Diagnostics diagnostics) =>
        ReadPages(path, bytes, diagnostics) is { } text ? text.Replace('\f', ' ') : null;

    /// <summary>The same with its form feeds, which tell where pages begin.</summary>
    private static string? ReadPages(string path, ReadOnlySpan<byte> bytes, Diagnostics diagnostics)
    {
        if (bytes.Length > MostBytes)
        {
            diagnostics.Error(
                "APP101",
                new(path, 1, 1, 1),
                $"This file is larger than {MostBytes >> 20} MB, the most that Apparat reads.",
                repair: "Move people, branches, loyalties and the record to CSV files in the same folder."
            );
            return null;
        }
        return Decode(path, bytes, diagnostics, otherRepair: "") is { } text
            ? PlainText.WithoutFence(string.Join('\f', text.Split('\f').Select(PlainText.Of)))
            : null;
    }

    /// <summary>For a caller that only looks into a file, or that shows the warning itself. Form feeds stay.</summary>
    internal static string? ReadQuietly(string path, ReadOnlySpan<byte> bytes, Diagnostics diagnostics)
    {
        (var choices, ReadingChoices.Current) = (ReadingChoices.Current, new([]));
        try
        {
            return ReadPages(path, bytes, diagnostics);
        }
        finally
        {
            ReadingChoices.Current = choices;
        }
    }

    internal static string? OfAnySize(string path, ReadOnlySpan<byte> bytes, Diagnostics diagnostics, string otherRepair = "") =>
        Decode(path, bytes, diagnostics, otherRepair) is { } text ? PlainText.WithoutFence(PlainText.Of(text)) : null;

    private static string? Decode(string path, ReadOnlySpan<byte> bytes, Diagnostics diagnostics, string otherRepair)
    {
        var encoding = Marks[^1].Encoding;
        foreach (var (mark, marked) in Marks)
        {
            if (!bytes.StartsWith(mark))
                continue;
            encoding = marked;
            bytes = bytes[mark.Length..];
            break;
        }
        if (encoding is UTF8Encoding && UnmarkedUtf16(bytes) is { } utf16)
            encoding = utf16;
        try
        {
            return encoding.GetString(bytes);
        }
        catch (DecoderFallbackException e)
        {
            var before = bytes[..Math.Clamp(e.Index, 0, bytes.Length)];
            var line = before.Count((byte)'\n') + 1;
            var column = before.Length - (before.LastIndexOf((byte)'\n') + 1) + 1;
            if (encoding is UTF8Encoding && Windows1252Decoder.Read(bytes) is { } text)
            {
                var told =
                    "This file is not in UTF-8. Apparat reads it as Western European text from older versions of Excel or Windows (Windows-1252). "
                    + $"Line {line} then says \"{StartOfLine(text, line)}\".";
                const string Repair = "If a letter is wrong there, save the file as UTF-8. In Excel: Save as, CSV UTF-8.";
                diagnostics.Warning("APP142", new(path, line, column, 1), told, repair: Repair);
                ReadingChoices.Current.Tell(new(path, line, column, 1), $"{told} {Repair}");
                return text;
            }
            diagnostics.Error(
                "APP102",
                new(path, line, column, 1),
                "Apparat cannot read the letters in this file, because it is not in UTF-8.",
                repair: "Save the file as UTF-8. In Excel: Save as, CSV UTF-8. In Notepad: Save as, Encoding: UTF-8." + otherRepair
            );
            return null;
        }
    }

    // Text in UTF-16 without a mark: nearly every second byte of what people write is zero.
    private static UnicodeEncoding? UnmarkedUtf16(ReadOnlySpan<byte> bytes)
    {
        var start = bytes[..(Math.Min(bytes.Length, 4096) & ~1)];
        var (evenZeros, oddZeros) = (0, 0);
        for (var i = 0; i < start.Length; i += 2)
        {
            evenZeros += start[i] == 0 ? 1 : 0;
            oddZeros += start[i + 1] == 0 ? 1 : 0;
        }
        var oneSideHasMany = 5 * Math.Max(evenZeros, oddZeros) >= start.Length;
        var otherSideHasFew = 20 * Math.Min(evenZeros, oddZeros) <= start.Length;
        return start.Length >= 4 && oneSideHasMany && otherSideHasFew
            ? new UnicodeEncoding(bigEndian: evenZeros > oddZeros, byteOrderMark: false, throwOnInvalidBytes: true)
            : null;
    }

    private static string StartOfLine(string text, int line)
    {
        var whole = text.Split('\n')[line - 1].Trim();
        return whole.Length <= 60 ? whole : whole[..57] + "...";
    }
}
