namespace Apparat.Files;

/// <summary>What somebody sees of a sheet beyond its values. Lines count from 1, and columns from 0. A CSV file has none of it.</summary>
internal sealed class SheetFormatting
{
    /// <summary>Whether the workbook opens on this sheet.</summary>
    public bool IsActive { get; init; }

    /// <summary>The last with a value or a formula. Borders and colours may run on far below.</summary>
    public int LastLine { get; set; }

    /// <summary>The number of columns, up to the last with a value or a formula.</summary>
    public int Width { get; set; }

    public HashSet<int> HiddenLines { get; } = [];

    public HashSet<int> HiddenColumns { get; } = [];

    public HashSet<(int Line, int Column)> Bold { get; } = [];

    public HashSet<(int Line, int Column)> CrossedOut { get; } = [];

    public HashSet<(int Line, int Column)> MergedAcross { get; } = [];

    /// <summary>Dates that are stored as the first of a month, and shown without a day.</summary>
    public HashSet<(int Line, int Column)> Months { get; } = [];

    /// <summary>For a cell that is merged with those above it, the line of the first.</summary>
    public Dictionary<(int Line, int Column), int> MergedFrom { get; } = [];

    /// <summary>What is hidden or crossed out, once columns have become lines.</summary>
    public SheetFormatting Turned(Func<int, int> columnOfLine)
    {
        var turned = new SheetFormatting { IsActive = IsActive };
        turned.HiddenLines.UnionWith(HiddenColumns.Select(column => column + 1));
        turned.HiddenColumns.UnionWith(HiddenLines.Select(columnOfLine));
        turned.CrossedOut.UnionWith(CrossedOut.Select(cell => (cell.Column + 1, columnOfLine(cell.Line))));
        return turned;
    }
}
