namespace Apparat.Seats;

/// <summary>Finds the seats that may count for an appointer, because the list does not show who held the body that filled them.</summary>
internal sealed class UnknownSeats(
    string appointer,
    List<ListedBody> bodies,
    SeatFillers fillers,
    HashSet<HeldSeat> theirs,
    Func<ListedBody, int> sizeOf,
    DateOnly day
)
{
    private readonly Dictionary<string, ListedBody> _bodies = bodies.ToDictionary(body => body.Name);
    private readonly Dictionary<string, DateOnly> _knownFrom = [];
    private readonly DateOnly _since = FirstDay(appointer, bodies);

    public bool Covers(HeldSeat seat) =>
        !theirs.Contains(seat)
        && FillerOf(seat) is { } filler
        && (seat.From is null || (IsOfTheirTime(seat) && seat.Start < KnownFrom(filler)));

    // Only a seat of their own shows when an appointer's time began.
    private static DateOnly FirstDay(string appointer, List<ListedBody> bodies)
    {
        var seats = bodies.SelectMany(body => body.Appointments).Where(seat => seat.CountsFor(appointer) && seat.From is not null).ToList();
        return seats.Exists(seat => seat.AsAppointer == appointer) ? seats.Min(seat => seat.Start) : DateOnly.MinValue;
    }

    private bool IsOfTheirTime(HeldSeat seat) => seat.From is null || seat.From.Last >= _since;

    private ListedBody? FillerOf(HeldSeat seat) =>
        fillers.IsBody(seat.AppointedBy) ? _bodies.GetValueOrDefault(fillers.Of(seat.AppointedBy)) : null;

    // It is known who held a body once all its present members sat, or half of it who are not the appointer's people.
    private DateOnly KnownFrom(ListedBody body)
    {
        if (_knownFrom.TryGetValue(body.Name, out var known))
            return known;
        if (body.HasPast)
            return _knownFrom[body.Name] = body.Appointments.Min(seat => seat.Start);
        var others = body.SittingOn(day).Where(seat => !theirs.Contains(seat) && (FillerOf(seat) is null || !IsOfTheirTime(seat)));
        var half = others.Select(StartOf).Order().Skip((sizeOf(body) - 1) / 2).FirstOrDefault(DateOnly.MaxValue);
        var all = body.SittingOn(day).Select(StartOf).DefaultIfEmpty(day).Max();
        return _knownFrom[body.Name] = half < all ? half : all;

        DateOnly StartOf(HeldSeat seat) => seat.From?.Last ?? day;
    }
}
