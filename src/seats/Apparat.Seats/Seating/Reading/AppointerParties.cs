namespace Apparat.Seats;

/// <summary>The parties that a list gives, for the totals and the colours.</summary>
/// <param name="Column">Null if it has none.</param>
/// <param name="ByName">Each appointer's party. It is empty if the column is the members'.</param>
internal sealed record AppointerParties(PeopleColumn? Column, Dictionary<string, string> ByName)
{
    /// <summary>Whether the totals are by the appointers' parties, and not by the members' own.</summary>
    public bool AreOfAppointers => Column is null || ByName.Count > 0;

    /// <summary>A column of parties is the appointers' if it gives each one party. Otherwise it is the members'.</summary>
    public static AppointerParties In(PeopleTable table, PeopleColumn? by, AppointerCellReader appointers)
    {
        var columns = table.Choices.Columns.ContainsKey(SeatColumnRoles.Party)
            ? table.Candidates(SeatColumnRoles.Party)
            : table.Columns.FindAll(column => HeadsParties(column.Heading) && table.IsMostly(column, IsParty));
        var found = columns
            .OrderByDescending(column => SeatColumnRoles.Has(column.Heading, "party"))
            .Select(column => new AppointerParties(column, OfAppointers(column)))
            .MaxBy(one => one.ByName.Count > 0)
            ?? new(null, []);
        if (found.Column is { } used && !table.Values(used).Any(CellError.Is))
            table.Use(used);
        return found;

        Dictionary<string, string> OfAppointers(PeopleColumn column)
        {
            var pairs = table
                .Rows.Where(row => appointers.In(row[by]).Length == 1 && IsParty(row[column]))
                .Select(row => (Name: appointers.In(row[by])[0], Party: CellTextReader.Plain(row[column])))
                .Distinct()
                .ToList();
            // Where each has appointed only one, the cells cannot show whose party it is.
            var namesAppointers = SeatColumnRoles.Has(column.Heading, "appoint nominat") || SeatColumnRoles.NamesOneOffice(column.Heading);
            var isShown = namesAppointers || 2 * table.Rows.Count >= 3 * pairs.Count;
            return isShown && pairs.DistinctBy(pair => pair.Name).Count() == pairs.Count ? pairs.ToDictionary() : [];
        }
    }

    /// <summary>The party in "Holt (D)" or "Holt, Labour"; null unless it is a well-known one.</summary>
    public static string? InName(string name) =>
        name.Split('(', ',') is [_, .., var last] && (last.Length > 3 || last.EndsWith(')')) ? WellKnown(last) : null;

    /// <summary>One name for all ways to write a well-known party; null for any other.</summary>
    public static string? WellKnown(string party) =>
        ColumnHeading.KeyOf(party).Replace("party", "") switch
        {
            "d" or "dem" or "democrat" or "democratic" => "Democratic",
            "r" or "rep" or "republican" => "Republican",
            "conservative" => "Conservative",
            "liberal" => "Liberal",
            "labour" => "Labour",
            "labor" => "Labor",
            "socialist" => "Socialist",
            "green" or "greens" => "Green",
            _ => null,
        };

    /// <summary>The largest first. Those without a party are left out.</summary>
    public List<(string Party, int Seats)> Totals(IEnumerable<HeldSeat> sitting)
    {
        var totals = new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase);
        foreach (var (cell, seats) in sitting.CountBy(seat => AreOfAppointers ? seat.AppointedBy : seat.Row![Column]))
        {
            if (Of(cell) is { } party)
                totals[party] = totals.GetValueOrDefault(party) + seats;
        }
        return totals.Count == 0 ? [] : [.. totals.OrderByDescending(total => total.Value).Select(total => (total.Key, total.Value))];
    }

    private static bool HeadsParties(string heading) =>
        (SeatColumnRoles.Has(heading, "party affiliat") || KnownColumnRoles.IsHeadingOf(KnownColumnRoles.Group, heading))
        && ColumnHeading.KeyOf(heading) is not ("group" or "club");

    private static bool IsParty(string cell) => cell.Any(char.IsLetter) && !CellTextReader.IsBlank(cell) && !CellError.Is(cell);

    private string? Of(string cell) =>
        AreOfAppointers ? ByName.GetValueOrDefault(cell) ?? InName(cell)
        : IsParty(cell) ? CellTextReader.Plain(cell)
        : null;
}
