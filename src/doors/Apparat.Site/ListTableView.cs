namespace Apparat.Site;

/// <summary>A list as it was read, so that the visitor can check and correct its cells.</summary>
/// <param name="Columns">A role is empty if the column has none.</param>
/// <param name="Rows">The first of those that the visitor looks for.</param>
/// <param name="Found">How many those are.</param>
/// <param name="HasSections">Whether it has headings between its rows, or several sheets.</param>
/// <param name="OtherLists">Those of the file that gave way to this one without a question.</param>
internal sealed record ListTableView(ColumnRoleView[] Columns, ListRowView[] Rows, int Found, bool HasSections, string[] OtherLists)
{
    private const int MostRows = 30;
    private const int MostColumns = 40;

    /// <summary>For a list that leaves a question; null if not even its rows are clear.</summary>
    public static ListTableView? Of(TableInputFile file, SeatsForm form, CancellationToken cancel)
    {
        try
        {
            var table = AppointmentReader.ReadTable(file, form.ToOptions(), cancel);
            var chosen = table.Choices.Columns.Keys.SelectMany(table.Candidates, (role, column) => (role, table.NameOf(column)));
            return Of(table, [.. table.NameColumns.Select(column => (NameRoles.Name, table.NameOf(column))), .. chosen], form.Find);
        }
        catch (TableException)
        {
            return null;
        }
    }

    public static ListTableView Of(PeopleTable table, List<(string Role, string Heading)> roles, string? find)
    {
        var unused = table.Unused.ToHashSet();
        var columns = table
            .Columns.OrderBy(unused.Contains)
            .ThenBy(column => column.Role is null)
            .Take(MostColumns)
            .OrderBy(column => column.Index)
            .ToList();
        var rows = table.Rows.FindAll(row =>
            find is null || find == $"{row.Line}" || row.Cells.Any(cell => cell.Contains(find, StringComparison.OrdinalIgnoreCase))
        );
        return new(
            [.. columns.Select(table.NameOf).Select(name => new ColumnRoleView(roles.Find(one => one.Heading == name).Role ?? "", name))],
            [
                .. rows.Take(MostRows)
                    .Select(row => new ListRowView(
                        row.Line,
                        [.. columns.Select(column => new ListCellView(Address(row, column), row[column]))]
                    )),
            ],
            rows.Count,
            table.Rows.Exists(row => row.Section.Length > 0),
            [.. table.LessLikelySheets]
        );
    }

    private static string Address(PersonRow row, PeopleColumn column) =>
        row.Has(column)
            ? new CellCorrection(row.Block.Sheet.Name, ColumnHeading.Letters(row.Block.Places[column.Index]), row.Line, "").Address
            : "";
}

internal sealed record ListRowView(int Line, ListCellView[] Cells);

/// <summary>The address is empty if the row's part of the file has no such column.</summary>
internal sealed record ListCellView(string Address, string Text);
