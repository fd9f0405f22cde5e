using Apparat.Files.Tables;
using Apparat.Recounting.Published;

namespace Apparat.Recounting.Seating;

/// <summary>Finds the parties of the appointers, which colour the pictures.</summary>
internal static class AppointerParties
{
    /// <summary>A column of parties is theirs if it gives each one party. Otherwise it is the members'.</summary>
    public static Dictionary<string, string> In(PeopleTable table, PeopleColumn? by, AppointerCellReader appointers)
    {
        var columns = table.Columns.Where(column =>
            SeatColumnRoles.Has(column.Heading, "party") || KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Group, column.Heading)
        );
        foreach (var column in columns.Where(column => ColumnHeading.KeyOf(column.Heading) is not ("group" or "club")))
        {
            var pairs = table
                .Rows.Where(row =>
                    appointers.In(row[by]).Length == 1
                    && row[column].Any(char.IsLetter)
                    && !CellTextReader.IsBlank(row[column])
                    && !CellError.Is(row[column])
                )
                .Select(row => (Name: appointers.In(row[by])[0], Party: CellTextReader.Plain(row[column])))
                .Distinct()
                .ToList();
            if (pairs.Count == 0 || pairs.DistinctBy(pair => pair.Name).Count() < pairs.Count)
                continue;
            // Where each has appointed only one, the cells cannot show whose party it is.
            var namesAppointers = SeatColumnRoles.Has(column.Heading, "appoint nominat") || SeatColumnRoles.NamesOneOffice(column.Heading);
            if (!namesAppointers && 2 * table.Rows.Count < 3 * pairs.Count)
                continue;
            if (!table.Values(column).Any(CellError.Is))
                table.Use(column);
            return pairs.ToDictionary();
        }
        return [];
    }
}
