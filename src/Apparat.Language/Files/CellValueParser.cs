using System.Globalization;

namespace Apparat.Language.Files;

/// <summary>What a cell of data says, once <see cref="DateNumberFormatDetector"/> has settled its decimal sign.</summary>
internal static class CellValueParser
{
    public static bool IsMissing(string text) =>
        PlainText.Keyword(text) is "" or "na" or "n/a" or "#n/a" or "nan" or "null" or "?" or "-" or "–" or "—";

    public static double? YesOrNo(string text) =>
        PlainText.Keyword(text) switch
        {
            "yes" or "y" or "true" or "on" or "1" => 1,
            "no" or "n" or "false" or "off" or "0" => 0,
            _ => null,
        };

    public static double? Number(string text) =>
        double.TryParse(text.AsSpan().TrimEnd('%'), NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
        && double.IsFinite(number)
            ? number / (text.EndsWith('%') ? 100 : 1)
            : null;

    /// <summary>"4 of 7", "4 out of 7" or "4/7".</summary>
    public static (int Part, int Whole)? PartOfWhole(string text) =>
        PlainText.Keyword(text).Split(["out of", "of", "/"], StringSplitOptions.TrimEntries) is [var first, var second]
        && Sentences.QuantitySyntax.TryWhole(first, out var part)
        && Sentences.QuantitySyntax.TryWhole(second, out var whole)
        && whole >= Math.Max(1, part)
            ? (part, whole)
            : null;
}
