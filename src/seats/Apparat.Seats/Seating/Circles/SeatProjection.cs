namespace Apparat.Seats;

/// <summary>Continues a list into the future: each seat that comes up gets a successor, who keeps the present member's name.</summary>
internal sealed class SeatProjection(NextAppointer next, AppointingOffices offices, SeatFillers fillers, DateOnly day)
{
    /// <summary>How often a seat comes up if the length of its term is known. Otherwise it comes up once.</summary>
    public const int Terms = 10;

    private readonly Dictionary<DateOnly, ListedDate> _dates = [];

    /// <summary>A change known only by its year is counted on the last day of it. This gives the year back.</summary>
    public ListedDate AsListed(ListedDate counted) => _dates.GetValueOrDefault(counted.First, counted);

    public ListedBody Of(ListedBody body)
    {
        var seats = body.Appointments.Where(seat => seat.Start <= day).SelectMany(WithSuccessors);
        var filled = body.Vacancies.SelectMany(empty => Successors(new("", empty.FilledBy), ListedDate.Of(day)));
        return new(body.Name, [.. seats, .. filled], []);
    }

    private IEnumerable<HeldSeat> WithSuccessors(HeldSeat seat)
    {
        if (!seat.SitsOn(day))
            return [seat];
        if (seat.AsAppointer == next.Name || seat.FreeFrom(day) is not { } free)
            return [seat with { Gone = null }];
        return [seat with { Gone = Counted(free) }, .. Successors(seat, free)];
    }

    private IEnumerable<HeldSeat> Successors(HeldSeat seat, ListedDate free)
    {
        var by =
            next.Fills.Contains(seat.AppointedBy) ? next.Name
            : offices.Of(seat.AppointedBy) is { } office && office.HasLeft(seat.AppointedBy) ? office.Present
            : seat.AppointedBy;
        var (terms, months) = by != next.Name && fillers.IsListed(by) && seat.TermMonths is { } length ? (Terms, length) : (1, 0);
        for (var term = 0; term < terms; term++)
            yield return seat with
            {
                AppointedBy = by,
                From = Counted(free.AddMonths(term * months)),
                Gone = term + 1 < terms ? Counted(free.AddMonths((term + 1) * months)) : null,
            };
    }

    private ListedDate Counted(ListedDate date)
    {
        if (!date.IsDay)
            _dates[date.Last] = date;
        return ListedDate.Of(date.Last);
    }
}
