using System.Globalization;

namespace Apparat.Files;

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

    /// <summary>Figures are only compared with each other, so a comma can be taken for the decimal sign.</summary>
    public static double? Figure(string cell) => Number(cell.Replace(',', '.'));

    /// <summary>A code or an id without the ".0" that data tools add to whole numbers.</summary>
    public static string Code(string cell) => cell.EndsWith(".0", StringComparison.Ordinal) && cell.Length > 2 ? cell[..^2] : cell;
}
