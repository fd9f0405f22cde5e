using System.Globalization;

namespace Apparat.Readers;

/// <summary>Passages, terms and majorities as a sentence has them.</summary>
internal static class QuantityWording
{
    /// <summary>Enough of a passage to find it by.</summary>
    public static string Opening(string text) => text.Split(' ') is { Length: > 12 } words ? $"{string.Join(' ', words[..10])} …" : text;

    public static string Months(int months) => months % 12 == 0 ? Writing.Count(months / 12, "year") : Writing.Count(months, "month");

    /// <summary>A majority in the words of by-laws, where "the votes" alone would be unclear.</summary>
    public static string InMotion(Majority majority) => majority.Base == MajorityBase.Voting ? $"{Of(majority)} cast" : Of(majority);

    public static string Of(Quantity amount) =>
        amount == Quantity.Majority ? "a majority"
        : amount.IsShare ? NumberWords.Share(amount.Number, amount.OutOf)
        : amount.Number.ToString(CultureInfo.InvariantCulture);

    public static string ShareOf(Majority majority) =>
        (majority.Strict && 2 * majority.Numerator > majority.Denominator ? "more than " : "")
        + (majority.Numerator, majority.Denominator) switch
        {
            (1, 1) => "all",
            (1, 2) => "a majority",
            (2, 3) => "two thirds",
            (3, 4) => "three quarters",
            // A rounded percentage may ask for one vote more: 77.8% of 9 is above 7.
            var (part, whole) when 1000 % whole != 0 => $"{part} of {whole}",
            var (part, whole) => string.Create(CultureInfo.InvariantCulture, $"{100.0 * part / whole:0.#}%"),
        };

    public static string Of(Majority majority) =>
        ShareOf(majority)
        + majority.Base switch
        {
            MajorityBase.Voting => " of the votes",
            MajorityBase.Present => " of those present",
            MajorityBase.Members => " of all members",
            _ => " of all seats",
        };
}
