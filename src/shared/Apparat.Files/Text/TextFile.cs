using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace Apparat.Files;

/// <summary>Reads every text file into one form, whichever program saved it: line feeds, plain spaces and composed letters.</summary>
internal static partial class TextFile
{
    /// <summary>The largest file that is read, in bytes.</summary>
    public const int MostBytes = 8 << 20;

    // The first two bytes of a letter in UTF-8, as Windows-1252 shows them.
    [GeneratedRegex(@"[\u00C2-\u00F4][^\u0000-\u007F\u00C0-\u00FF]", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex GarbledLetter { get; }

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
        return Decode(path, bytes.ToArray(), diagnostics, otherRepair: "") is { } text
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

    internal static string? OfAnySize(string path, byte[] bytes, Diagnostics diagnostics, string otherRepair = "") =>
        Decode(path, bytes, diagnostics, otherRepair) is { } text ? PlainText.WithoutFence(PlainText.Of(text)) : null;

    /// <summary>Such a file is refused. It would pass for UTF-8, with a zero byte beside each letter.</summary>
    internal static bool IsUtf16WithoutMark(byte[] bytes) => bytes is [not 0, 0, not 0, 0, ..] or [0, not 0, 0, not 0, ..];

    private static string? Decode(string path, byte[] bytes, Diagnostics diagnostics, string otherRepair)
    {
        var isUtf8 = Utf8.IsValid(bytes);
        // A byte order mark overrules the encoding that is given.
        using var reader = new StreamReader(new MemoryStream(bytes), isUtf8 ? Encoding.UTF8 : Windows1252());
        var text = reader.ReadToEnd();
        var isWestern = reader.CurrentEncoding.IsSingleByte;
        // UTF-16 without its mark passes for other text, with a zero beside each letter.
        if (IsUtf16WithoutMark(bytes) || text.Count('\0') > text.Length / 4)
            return Refuse(0);
        if (!isWestern)
            return isUtf8 || bytes.EndsWith(reader.CurrentEncoding.GetBytes(text)) ? text : Refuse(text.IndexOf('\uFFFD'));

        // A file in UTF-8 with one stray byte is garbled everywhere but there, so a garbled letter is the one to show.
        var firstLetter = GarbledLetter.Match(text) is { Success: true } garbled
            ? garbled.Index
            : text.AsSpan().IndexOfAnyExceptInRange('\0', '\u007F');
        // The five bytes that Windows-1252 does not use become control characters.
        if (text.AsSpan().ContainsAnyInRange('\u0080', '\u009F'))
            return Refuse(firstLetter);
        var place = PlaceOf(path, text, firstLetter);
        var told =
            "This file is not in UTF-8. Apparat reads it as Western European text from older versions of Excel or Windows (Windows-1252). "
            + $"Line {place.Line} then says \"{StartOfLine(text, place.Line)}\".";
        const string Repair = "If a letter is wrong there, save the file as UTF-8. In Excel: Save as, CSV UTF-8.";
        diagnostics.Warning("APP142", place, told, repair: Repair);
        ReadingChoices.Current.Tell(place, $"{told} {Repair}");
        return text;

        string? Refuse(int at)
        {
            diagnostics.Error(
                "APP102",
                PlaceOf(path, text, at),
                "Apparat cannot read the letters in this file, because it is not in UTF-8.",
                repair: "Save the file as UTF-8. In Excel: Save as, CSV UTF-8. In Notepad: Save as, Encoding: UTF-8." + otherRepair
            );
            return null;
        }
    }

    // The site downloads the code pages when a method that names them first runs.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Encoding Windows1252() => CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    private static SourceSpan PlaceOf(string path, string text, int at)
    {
        var before = text.AsSpan(0, Math.Max(at, 0));
        return new(path, before.Count('\n') + 1, before.Length - before.LastIndexOf('\n'), 1);
    }

    private static string StartOfLine(string text, int line)
    {
        var whole = text.Split('\n')[line - 1].Trim();
        return whole.Length <= 60 ? whole : whole[..57] + "...";
    }
}
