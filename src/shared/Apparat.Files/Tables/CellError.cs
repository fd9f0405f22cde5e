namespace Apparat.Files;

/// <summary>What stands in a cell whose formula gave no value. It must never pass for an empty cell.</summary>
internal static class CellError
{
    /// <summary>For a formula that no spreadsheet program has worked out yet.</summary>
    public const string NotCalculated = "#FORMULA!";

    public const string Repair = "Open the file in a spreadsheet program, check that cell, and save it.";

    public static bool Is(string cell) =>
        cell is "#N/A" or ['E', 'r', 'r', ':', _, _, _] || (cell is ['#', >= 'A' and <= 'Z', .., '!' or '?'] && !cell.Contains(' '));

    public static string Describe(string cell) => cell == NotCalculated ? "a formula without a stored value" : $"the error {cell}";
}
