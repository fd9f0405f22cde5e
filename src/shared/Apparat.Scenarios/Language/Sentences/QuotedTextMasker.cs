using System.Text.RegularExpressions;

namespace Apparat.Scenarios;

/// <summary>Hides the quoted words of a sentence while the rest is tried in other capitals and other words, so that they stay as written.</summary>
internal static partial class QuotedTextMasker
{
    /// <summary>The text at the same length, with each quotation replaced by a row of one letter.</summary>
    public static string Hide(string text)
    {
        var count = 0;
        return Quotation().Replace(text, q => Mask(q, count++));
    }

    /// <summary>A sentence made from hidden text, with the quotations of the original back in their places.</summary>
    public static string Restore(string sentence, string original)
    {
        var hidden = Quotation().Matches(original).Select((q, i) => (Mask: Mask(q, i), q.Value)).ToLookup(q => q.Mask, q => q.Value);
        return Quotation().Replace(sentence, q => hidden[q.Value].FirstOrDefault(q.Value));
    }

    private static string Mask(Match quotation, int number) => $"\"{new string((char)('a' + (number % 26)), quotation.Length - 2)}\"";

    [GeneratedRegex("\"[^\"]+\"|“[^\"”]+[\"”]", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Quotation();
}
