namespace Apparat.Recounting.Seating;

/// <summary>The walk through the end dates: each seat that comes up passes to its filler, and the body keeps its size.</summary>
internal sealed class SeatOutlookCalculator
{
    private const int UsualExtraYears = 2;
    private const int UsualYearsToRenew = 10;
    private const int LastYear = 9000;

    private readonly BodySeats _body;
    private readonly NextAppointer _appointer;
    private readonly SeatOptions _options;
    private readonly List<HeldSeat> _sitting;
    private readonly HashSet<string> _proteges;
    private readonly SeatStep _start;
    private readonly int _ownSeats;

    public SeatOutlookCalculator(BodySeats body, NextAppointer appointer, SeatOptions options, DateOnly day)
    {
        (_body, _appointer, _options, _sitting) = (body, appointer, options, body.Listed.SittingOn(day));
        _proteges = SeatCounter.Proteges(body.Listed, appointer.Name);
        _ownSeats = _sitting.Count(seat => seat.AsAppointer == appointer.Name);
        _start = new(ListedDate.Of(day), _sitting.Count(seat => seat.CountsFor(appointer.Name)), [])
        {
            Indirect = _sitting.Count(IsIndirect),
        };
    }

    private sealed record DueSeat(ListedDate On, string Holder, bool IsHeld = false, bool IsIndirect = false);

    public SeatOutlook Outlook()
    {
        var course = Walk(Due());
        var others = _body
            .Appointers.Select(a => a.AppointedBy)
            .Union(_body.Listed.Vacancies.Select(v => v.FilledBy))
            .Except([_appointer.Name, ""]);
        return new(_appointer.Name, [.. others.Where(_appointer.Fills.Contains)], course, [.. Remedies(course)])
        {
            HasOwnSeat = _ownSeats > 0,
            NotStarted = _body.Listed.Appointments.Count(seat => seat.Start > _start.On.First),
        };
    }

    private SeatCourse Under(SeatRemedyKind kind, int number) =>
        kind switch
        {
            SeatRemedyKind.Cap => Walk(Due(), mostHeld: _ownSeats + number),
            SeatRemedyKind.Election => Walk(Due(), mostHeld: _ownSeats),
            SeatRemedyKind.Longer => Walk(Due(extraYears: number)),
            SeatRemedyKind.Staggered => Walk(Staggered(Due(), perYear: number)),
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    private static List<DueSeat> Staggered(IEnumerable<DueSeat> due, int perYear)
    {
        var queue = new List<DueSeat>();
        foreach (var seat in due.Where(seat => !seat.IsHeld))
        {
            var turn = queue.Count < perYear ? seat.On : queue[^perYear].On.AddYears(1);
            if (turn.Last.Year > LastYear)
                break;
            queue.Add(turn.Last > seat.On.Last ? seat with { On = turn } : seat);
        }
        return queue;
    }

    private IEnumerable<SeatRemedy> Remedies(SeatCourse unchanged)
    {
        (SeatRemedyKind Kind, int? Asked, int Usual)[] rules =
        [
            (SeatRemedyKind.Cap, _options.Cap, Math.Max(0, _body.Needed - 1 - _ownSeats)),
            (SeatRemedyKind.Election, null, 0),
            (SeatRemedyKind.Longer, _options.Longer, UsualExtraYears),
            (SeatRemedyKind.Staggered, _options.PerYear, 1 + ((_body.Size - 1) / UsualYearsToRenew)),
        ];
        foreach (var (kind, asked, usual) in rules)
        {
            var course = Under(kind, asked ?? usual);
            var helps = course.Majority?.On != unchanged.Majority?.On || course.Lost is not null;
            if (helps || asked is not null)
                yield return new(kind, asked ?? usual, course);
        }
    }

    private bool IsIndirect(HeldSeat seat) => _proteges.Contains(seat.AppointedBy) && !seat.CountsFor(_appointer.Name);

    // The seats that the appointer fills, in the order in which they come up. Empty seats and ended terms come up at once.
    private IEnumerable<DueSeat> Due(int extraYears = 0)
    {
        var today = _start.On;
        var fillers = _body.Listed.Vacancies.Select(v => v.FilledBy).Concat(Enumerable.Repeat("", _body.Vacant)).Take(_body.Vacant);
        var empty = fillers.Where(_appointer.Fills.Contains).Select(_ => new DueSeat(today, ""));
        var taken =
            from seat in _sitting
            where seat.AsAppointer != _appointer.Name && _appointer.Fills.Contains(seat.AppointedBy)
            let afterTerm = seat.TermEnds?.Last < today.First ? today : seat.TermEnds?.AddYears(extraYears).After
            let free = ListedDate.Earlier(afterTerm, seat.Gone)
            where free is not null
            select new DueSeat(free, seat.Name, seat.AppointedBy == _appointer.Name, IsIndirect(seat));
        return empty.Concat(taken).OrderBy(seat => seat.On.Last.DayNumber);
    }

    private SeatCourse Walk(IEnumerable<DueSeat> due, int mostHeld = int.MaxValue)
    {
        var (steps, now) = (new List<SeatStep>(), _start);
        foreach (var date in due.Where(seat => seat.On.First <= (_options.Leaves ?? DateOnly.MaxValue)).GroupBy(seat => seat.On))
        {
            var staying = now.Held - date.Count(seat => seat.IsHeld);
            var held = staying + Math.Clamp(mostHeld - staying, 0, date.Count());
            if (held == now.Held)
                continue;
            var isLoss = held < now.Held;
            var changing = date.Where(seat => seat.IsHeld == isLoss).ToList();
            now = new(date.Key, held, changing.ConvertAll(seat => seat.Holder))
            {
                Indirect = now.Indirect - changing.Count(seat => seat.IsIndirect),
            };
            steps.Add(now);
        }
        return new(_start, steps, _body.Needed);
    }
}
