namespace Apparat.Seats;

/// <summary>Counts a list that has been read: the day itself, what came before it, and what can follow.</summary>
internal sealed class SeatCounter
{
    private readonly AppointmentList _list;
    private readonly SeatOptions _options;
    private readonly RequiredCount _share;
    private readonly DateOnly _day;
    private readonly AppointingOffices _offices;
    private readonly CircleFinder _circles;

    private SeatCounter(AppointmentList list, SeatOptions options, AppointmentList? leaders, CancellationToken cancel)
    {
        (_options, _share) = (options, options.Goal);
        _day = list.LastDay < options.Day ? list.LastDay.Value : options.Day;
        list = list with { Bodies = list.Bodies.ConvertAll(body => VacatedSeats.AddTo(body, _day, options)) };
        _offices = new(list, leaders, _day);
        // A new holder may sit in a body before they have appointed anybody.
        _list = list.WithOwnSeats(seat => seat.AsAppointer ?? (_offices.Of(seat.Name) is null ? null : seat.Name));
        _circles = new(_list, _offices, options, _day, cancel);
    }

    private bool LeadersAppoint => _offices.HasLeaders && !_list.NamesLeaders;

    // Then nothing can be said of one appointer, unless the user says which seats are theirs to fill.
    private bool LacksAppointers => _options.Succeeds.Count == 0 && !_list.Appointers.Any();

    public static SeatAnswer Count(AppointmentList list, SeatOptions options, AppointmentList? leaders, CancellationToken cancel)
    {
        list = options.Rules?.Apply(list, options) ?? list;
        var typed = options.By;
        options = TypedNameResolver.WithListedNames(options, list);
        if (typed != options.By)
            list = list.WithOwnSeats(seat => seat.AsAppointer == typed ? options.By : seat.AsAppointer);
        if (options.Body is null && list.Bodies.Count > 1 && options.Seats is not null)
            throw new TableException(
                $"Which body has {options.Seats} seats?",
                TypedNameResolver.Answers(list.Bodies.Select(b => b.Name), "body")
            );
        return new SeatCounter(list, options, leaders, cancel).Answer(leaders, cancel);
    }

    private SeatAnswer Answer(AppointmentList? leaders, CancellationToken cancel)
    {
        var bodies = new List<BodySeats>();
        foreach (var body in _list.Bodies.Where(body => _options.Body is null || body.Name == _options.Body))
        {
            cancel.ThrowIfCancellationRequested();
            bodies.Add(Count(body) with { Leaders = leaders is null ? [] : Joined(body, leaders) });
        }
        if (leaders is not null && !LeadersAppoint && bodies.TrueForAll(body => body.Leaders.Count == 0))
            throw new TableException(
                $"{leaders.File} has no leader of these bodies by the day counted. Give each body the same name in both files."
            );
        var ranked = bodies.OrderByDescending(b => (b.Foremost?.Held ?? 0) / (double)Math.Max(1, b.Size)).ThenByDescending(b => b.Size);
        return new(_list, _options, _day, _share, [.. ranked])
        {
            Circle = _list.NamesLeaders ? null : _circles.Foremost(_options.Body),
            LeadersAppoint = LeadersAppoint,
        };
    }

    // Leaders who appoint have their use even where nobody can tell who joined under them.
    private List<JoinedUnder> Joined(ListedBody body, AppointmentList leaders)
    {
        var cannotTell = body.Appointments.Exists(seat => seat.From is null) || (body.Name.Length == 0 && leaders.Bodies.Count > 1);
        return LeadersAppoint && cannotTell ? [] : JoinedUnderLeaderCounter.Count(body, leaders, _share, _day);
    }

    private BodySeats Count(ListedBody listed)
    {
        var sitting = listed.SittingOn(_day);
        var past = AppointerHistoryRecorder.Record(listed, _share, _options.Seats, _day > _options.Today ? _day : _options.Today);
        var isBygone = listed.IsBygone(_day, _options.Today);
        var listKnowsWhatFollowed = isBygone && past is not null;
        var vacant = listKnowsWhatFollowed ? 0 : listed.Vacancies.Count;
        if (_options.Seats < sitting.Count)
            throw new TableException(
                $"{sitting.Count} members sit on {DateText.Said(_day)}, so there are more than {_options.Seats} seats."
            );
        var isRuled = listed.IsSizeRuled is not null && !listKnowsWhatFollowed;
        var seats = _options.Seats ?? (vacant > 0 || isRuled ? sitting.Count + vacant : null);
        var ownSeats = sitting.Where(a => a.AsAppointer != a.AppointedBy).Select(a => a.AsAppointer).ToHashSet();
        var appointers = Appointers(listed, ownSeats, isBygone);
        // Where everybody has an end and nobody a successor, the ends were plans when the list was made.
        var endsArePlans = !isBygone && sitting.TrueForAll(seat => (seat.Gone ?? seat.ListedEnd) is not null);
        var members = sitting.Select(seat => Member(seat, endsArePlans)).OrderBy(member => member.TermEnds?.Last.DayNumber ?? int.MaxValue);
        var body = new BodySeats(listed.Name, [.. members], seats, _share.Needed(seats ?? sitting.Count), appointers)
        {
            Listed = listed,
            Past = past,
            IsSizeAssumed = _options.Seats is null && !listed.IsSizeKnown,
            Parties = _list.Parties.Totals(sitting),
            IsIncomplete = isBygone && past is null,
            Foremost =
                _options.By is { } by && !LacksAppointers
                    ? appointers.Find(a => a.AppointedBy == by) ?? new(by, 0) { HasOwnSeat = ownSeats.Contains(by) }
                    : appointers.Where(a => AppointerNameClassifier.Appoints(a.AppointedBy)).MaxBy(a => (a.Held, a.HasOwnSeat)),
        };
        if (_options.By is null && appointers is [var largest, ..] && largest.Seats > body.Foremost?.Held)
            body = body with { LargerClass = largest };
        return isBygone || _list.NamesLeaders ? body : body with { Outlook = Outlook(body), MajorityEndsWith = LastOfTheMajority() };

        SittingMember? LastOfTheMajority() =>
            body.Foremost is { AppointedBy: var name } first && first.Held >= body.Needed && AppointerNameClassifier.IsPerson(name)
                ? sitting
                    .Where(seat => seat.CountsFor(name))
                    .Select(seat => Member(seat, endsArePlans))
                    .OrderByDescending(member => member.TermEnds?.Last ?? DateOnly.MaxValue)
                    .Take(body.Needed)
                    .LastOrDefault(member => member.TermEnds is not null)
                : null;
    }

    private SeatOutlook? Outlook(BodySeats body)
    {
        var hasSeatsDue = body.Vacant > 0 || body.Members.Any(member => member.TermEnds is not null);
        if (!hasSeatsDue || NextAppointer.Of(body, _offices, _list.HasOneOffice, _options) is not { } next)
            return null;
        var outlook = new SeatOutlookCalculator(body, next, _options, _day).Outlook();
        return _circles.In(body.Listed, next.Name) is { } traced ? outlook with { Course = WithIndirect(outlook.Course, traced) } : outlook;
    }

    private static SeatCourse WithIndirect(SeatCourse course, CircleBody traced)
    {
        var (direct, indirect) = (course.Steps.ToLookup(step => step.On.Last), traced.Ahead.ToDictionary(step => step.On.Last));
        List<SeatStep> steps = [course.Start with { Indirect = traced.Now.Indirect }];
        foreach (var day in direct.Select(same => same.Key).Union(indirect.Keys).Order())
        {
            var count = (indirect.GetValueOrDefault(day) ?? steps[^1]).Indirect;
            steps.AddRange(
                direct.Contains(day)
                    ? direct[day].Select(step => step with { Indirect = count })
                    : [indirect[day] with { Held = steps[^1].Held }]
            );
        }
        return new(steps[0], steps[1..], course.Needed);
    }

    private SittingMember Member(HeldSeat seat, bool endIsPlan)
    {
        var ends = ListedDate.Earlier(seat.TermEnds, endIsPlan || seat.Ending == SeatEnding.AgeLimit ? seat.Gone?.Before : null);
        return new(seat.Name, seat.AppointedBy, seat.FirstAppointedBy, ends, ends?.Last < _day);
    }

    private List<AppointerSeats> Appointers(ListedBody body, HashSet<string?> ownSeats, bool isBygone) =>
        [
            .. from seat in body.Appointments
            where seat.AppointedBy.Length > 0 && (seat.SitsOn(_day) || IsInDoubt(seat))
            group seat by seat.AppointedBy into seats
            let count = seats.Count(seat => seat.SitsOn(_day))
            orderby count descending
            select new AppointerSeats(seats.Key, count)
            {
                AtLeast = seats.GroupBy(seat => seat.Person).Count(rows => rows.Count() > 1 || IsSure(rows.First(), isBygone)),
                AtMost = seats.DistinctBy(seat => seat.Person).Count(),
                HasOwnSeat = ownSeats.Contains(seats.Key),
            },
        ];

    // On a day in the list's past, somebody without a start may not have come yet.
    private bool IsSure(HeldSeat seat, bool isBygone) => !IsInDoubt(seat) && !(isBygone && seat.From is null);

    // What a list records for this year has happened by today. A birthday need not have.
    private bool IsInDoubt(HeldSeat seat)
    {
        var mayNotHaveCome = seat.From?.IsOpenOn(_day) == true;
        var mayNotHaveGone = seat.Start <= _day && seat.Gone?.IsOpenOn(_day) == true;
        return _day < _options.Today ? mayNotHaveCome || mayNotHaveGone : mayNotHaveGone && seat.Ending == SeatEnding.AgeLimit;
    }
}
