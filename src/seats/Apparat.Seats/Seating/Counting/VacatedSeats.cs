namespace Apparat.Seats;

/// <summary>A body does not shrink as its list grows old: those who have left since the latest appointment leave empty seats.</summary>
internal static class VacatedSeats
{
    // In a list without a past, somebody who left so soon after the latest appointment made way for it.
    // The figure is a judgment, not a measurement: a successor is named up to a year ahead, and this is the middle of that range.
    // The answer names each seat that is counted as empty, and --seats overrules it.
    private const int MonthsOfAHandover = 6;

    public static ListedBody AddTo(ListedBody body, DateOnly day, SeatOptions options)
    {
        if (body.IsSizeRuled is not null || body.IsBygone(day, options.Today))
            return body;
        var lastStart = body.Appointments.Where(seat => seat.Start <= day).Max(seat => seat.From?.First);
        // Only these cannot be among the former members of a list without starts, or among the rows for empty seats.
        var isCautious = lastStart is null || body.Vacancies.Count > 0;
        var gone = body.Appointments.FindAll(seat =>
            seat.SitsOn(lastStart ?? seat.Start) && !seat.SitsOn(day) && (!isCautious || LeftSinceListed(seat))
        );
        gone.RemoveAll(seat => !body.HasPast && !LeftSinceListed(seat) && seat.Gone!.First < lastStart?.AddMonths(MonthsOfAHandover));
        if (gone is [] || body.SittingOn(day).Count is not (> 0 and var sitting))
            return body;
        // A successor may be appointed some months before the seat is free, which makes no further seat.
        var size = options.Seats ?? (body.HasPast ? body.SittingOn(lastStart!.Value.AddYears(-1)).Count : int.MaxValue);
        var left = gone.OrderBy(seat => seat.Gone!.First).TakeLast(size - sitting - body.Vacancies.Count).ToList();
        return body with
        {
            Vacancies = [.. body.Vacancies, .. left.Select(seat => new EmptySeat("", seat.AppointedBy))],
            NotReplaced = left.ConvertAll(seat => seat.Name),
        };

        bool LeftSinceListed(HeldSeat seat) => seat.Ending == SeatEnding.MandatoryRetirement || seat.Gone!.First > options.Today;
    }
}
