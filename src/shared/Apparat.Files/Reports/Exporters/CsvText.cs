using System.Globalization;

namespace Apparat.Files;

/// <summary>Text as a cell of a CSV file.</summary>
internal static class CsvText
{
    /// <summary>
    /// A cell, quoted where it must be. Text that a spreadsheet would run as a formula gets an apostrophe in front, by which it stays text.
    /// </summary>
    public static string Cell(string text) => Quoted(IsFormula(text) ? $"'{text}" : text);

    /// <summary>The same without the apostrophe.</summary>
    public static string Quoted(string text) => text.AsSpan().IndexOfAny(",\"\r\n") < 0 ? text : $"\"{text.Replace("\"", "\"\"")}\"";

    private static bool IsFormula(string text) =>
        text is ['=' or '+' or '-' or '@' or '\t' or '\r', ..]
        && !double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _);
}
