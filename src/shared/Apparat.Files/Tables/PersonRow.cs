namespace Apparat.Files;

/// <summary>A column of a list of people, with what its heading or the user says that it is for.</summary>
internal sealed record PeopleColumn(int Index, string Heading, string? Role, bool IsHidden);

/// <summary>A row of a list, and where it stands.</summary>
internal sealed class PersonRow(TableBlock block, int line, string[] cells)
{
    public TableBlock Block => block;

    public int Line => line;

    /// <summary>One for each column of the table.</summary>
    public string[] Cells => cells;

    /// <summary>Empty if it has none.</summary>
    public string Name { get; init; } = "";

    /// <summary>The heading that it stands under, or the name of its sheet if several are read; else empty.</summary>
    public string Section { get; set; } = "";

    /// <summary>What the list says of the star or dagger after its name; else empty.</summary>
    public string Footnote { get; set; } = "";

    public bool IsHidden => block.Sheet.Look.HiddenLines.Contains(line);

    public bool IsBold => block.Names.Exists(at => block.Sheet.Look.Bold.Contains((line, at)));

    public bool IsCrossedOut => block.Names.Exists(at => block.Sheet.Look.CrossedOut.Contains((line, at)));

    public string Place => Invariant($"{block.Sheet.Said}, line {line}");

    /// <summary>Its name, or else the first thing that it says.</summary>
    public string Label => Name.Length > 0 ? Name : Array.Find(cells, cell => cell.Length > 0) ?? "";

    public string this[PeopleColumn? column] => column is null ? "" : cells[column.Index];

    /// <summary>Whether its own part of the file has a column.</summary>
    public bool Has(PeopleColumn? column) => column is not null && block.Places.ContainsKey(column.Index);

    /// <inheritdoc cref="SheetFormatting.Months"/>
    public bool ShowsOnlyAMonth(PeopleColumn column) =>
        block.Sheet.Look.Months.Count > 0 && block.Sheet.Look.Months.Contains((line, block.Places[column.Index]));

    /// <summary>Such as "B7".</summary>
    public string AddressOf(PeopleColumn column) =>
        block.Sheet.IsTurned
            ? $"in column {ColumnHeading.Letters(line - 1)}"
            : Invariant($"{ColumnHeading.Letters(block.Places[column.Index])}{line}");

    /// <summary>The line in which a cell begins. Rows that share a merged cell have the same.</summary>
    public int FirstLineOf(PeopleColumn? column) =>
        Has(column) ? block.Sheet.Look.MergedFrom.GetValueOrDefault((line, block.Places[column!.Index]), line) : line;
}
