using System.Globalization;

namespace Apparat.Readers;

/// <summary>What a file of answers keeps of a sentence, written as "18fc33-4be0-77a1". A file may have only the first part.</summary>
/// <param name="Words">A digest of its letters and digits.</param>
/// <param name="Heading">The same of its nearest heading; empty if it has none, or if that was not kept.</param>
/// <param name="Signs">The same of its signs, such as "&lt;" or "£"; null if they were not kept.</param>
internal sealed record SentenceHash(string Words, string Heading, string? Signs)
{
    private const int PartLength = 4;

    public static SentenceHash Of(string words, string heading, string text) =>
        new(words, Digest(heading), Digest(string.Join(',', SignsIn(text))));

    public static SentenceHash Parse(string saved) =>
        saved.Split('-') switch
        {
            [var words, var heading, var signs] => new(words, heading, signs),
            [var words, var heading] => new(words, heading, ""),
            _ => new(saved, "", Signs: null),
        };

    public override string ToString() => Signs is [_, ..] ? $"{Words}-{Heading}-{Signs}" : $"{Words}-{Heading}";

    private static string Digest(string text) => text.Length == 0 ? "" : ImportedDocument.Digest(text)[..PartLength];

    // Each by its code. Formats differ in their bars and dashes, so a dash counts only between digits.
    private static IEnumerable<int> SignsIn(string text)
    {
        for (var at = 0; at < text.Length; at++)
        {
            var kind = char.GetUnicodeCategory(text[at]);
            var isBetweenDigits = at > 0 && text.AsSpan(at - 1) is [>= '0' and <= '9', _, >= '0' and <= '9', ..];
            if (kind == UnicodeCategory.DashPunctuation && isBetweenDigits)
                yield return '-';
            else if (kind is UnicodeCategory.MathSymbol or UnicodeCategory.CurrencySymbol && text[at] != '|')
                yield return text[at];
        }
    }
}
