namespace Apparat.Seats;

/// <summary>An unused column of yes and no may say who has a vote. That is a question if it changes who has a majority, and else a note.</summary>
internal static class VotingColumnCheck
{
    private static readonly string[] Ticks = ["x", "X", "✓", "✔", "☑"];

    /// <exception cref="TableException">The question.</exception>
    public static IEnumerable<string> Notes(PeopleTable table, List<ListedBody> bodies, SeatOptions options)
    {
        foreach (var column in table.Unused.Where(column => IsAboutVotes(column.Heading) && table.IsMostly(column, IsYesOrNo)))
        {
            var sitting = bodies.ConvertAll(body => body.SittingOn(options.Day));
            var barred = sitting
                .SelectMany(seats => seats)
                .Select(seat => seat.Row!)
                .Where(row => SaysYes(row[column]) == IsDenial(column) && table.Choices.Keeps(row) is null)
                .ToHashSet();
            if (barred.Count == 0)
                continue;
            var doubt = $"may have no vote, going by the column \"{column.Heading}\"";
            if (sitting.Exists(seats => !Majorities(seats).SetEquals(Majorities(seats.FindAll(seat => !barred.Contains(seat.Row!))))))
                throw TableException.AboutRows([.. barred], doubt);
            yield return $"The count includes {Writing.Count(barred.Count, "member")} who {doubt}: {TableOmissions.Name(barred)}.";
        }

        HashSet<string> Majorities(List<HeldSeat> seats) =>
            [
                .. from count in seats
                    .SelectMany(seat => new[] { seat.AppointedBy, seat.AsAppointer ?? "" }.Distinct())
                    .CountBy(name => name)
                where count.Value >= options.Goal.Needed(seats.Count) && AppointerNameClassifier.Appoints(count.Key)
                select count.Key,
            ];
    }

    /// <summary>The test of whether a cell in the column on voting takes the vote away. A blank says no only among ticks.</summary>
    public static Func<string, bool> BarIn(PeopleTable table, PeopleColumn column)
    {
        var (hasTicks, isDenial) = (table.IsMostly(column, Ticks.Contains), IsDenial(column));
        return cell => (hasTicks ? SaysYes(cell) : CellTextReader.YesOrNo(cell)) == isDenial;
    }

    private static bool IsDenial(PeopleColumn column) =>
        NonPersonRowWords.In(column.Heading).Any(word => word is "no" or "non" or "nonvoting" or "without");

    private static bool IsAboutVotes(string heading) =>
        SeatColumnRoles.Has(heading, "vote voting nonvot stimm voto") && !SeatColumnRoles.Has(heading, "voted confirm voice regist");

    private static bool IsYesOrNo(string cell) => CellTextReader.YesOrNo(cell) is not null || Ticks.Contains(cell);

    private static bool SaysYes(string cell) => CellTextReader.YesOrNo(cell) ?? (Ticks.Contains(cell) || !CellTextReader.IsBlank(cell));
}
