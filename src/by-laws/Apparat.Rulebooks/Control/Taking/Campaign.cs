namespace Apparat.Rulebooks;

/// <summary>What one group can do, and from which day. It starts without a seat on the board.</summary>
internal sealed class Campaign
{
    private readonly Dictionary<ChosenSeats, (int Ready, ImmutableArray<HeldSeats> Holdings)> _won = [];
    private readonly Dictionary<(RouteVote, int), int> _shares = [];
    private readonly Dictionary<ChosenSeats, (Act Removal, Act Refill)> _replaced = [];
    private readonly int _start;

    public Campaign(Organisation organisation, ActingGroup group)
    {
        organisation.Cancel.ThrowIfCancellationRequested();
        (Organisation, Group) = (organisation, group);
        _start = group.AreNew ? RouteCalendar.In(organisation.Book.Find<WaitRow>(BodyIds.Members)?.Length) : 0;
        // Seats won in one body may win those of another, so this goes on until no election can be won sooner.
        var open = new Queue<ChosenSeats>(group.People.Keys.SelectMany(body => organisation.SeatsVotedOnBy[body]));
        while (open.TryDequeue(out var seats))
        {
            var (isElected, isReplaced) = (TryToWinSooner(seats), TryToReplaceSooner(seats));
            foreach (var further in isElected || isReplaced ? organisation.SeatsVotedOnBy[seats.Body] : [])
                open.Enqueue(further);
        }
    }

    public Organisation Organisation { get; }

    public ActingGroup Group { get; }

    public ImmutableArray<HeldSeats> HoldingsOf(ChosenSeats seats) => _won.TryGetValue(seats, out var won) ? won.Holdings : [];

    /// <summary>The elections by which the group holds seats of a body on some day.</summary>
    public IEnumerable<Act> ElectionsTo(SeatedBody body, int day) =>
        from seats in body.Classes
        let held = HoldingOn(seats, day)
        where held.Seats > 0
        select new Act(ActKind.Elect, Organisation.ElectionOf(seats), WinningVote(seats, held), held.Elected)
        {
            Classes = [seats],
            Seats = held.Seats,
            Elections = held.Elections,
        };

    /// <summary>The same with the removals by which it holds them sooner.</summary>
    public IEnumerable<Act> GainsIn(SeatedBody body, int day)
    {
        var replaced = body.Classes.Where(seats => ReplacedOn(seats) <= day && HoldingOn(seats, day).Seats < seats.Seats).ToList();
        return ElectionsTo(body, day)
            .Where(election => !replaced.Contains(election.Classes[0]))
            .Concat(replaced.SelectMany(seats => new[] { _replaced[seats].Removal, _replaced[seats].Refill }));
    }

    /// <summary>The first day on which the group carries a vote, by its own people or else by the seats that it has won.</summary>
    public int HoldsFrom(RouteVote vote)
    {
        if (vote.Fewest(Group.AreNew) is not { } needed)
            return RouteCalendar.Never;
        if (Group.In(vote.Body) >= needed)
            return _start;
        // With a majority of the board, the route is at its end.
        if (vote.Body.IsBoard && needed >= vote.Body.Majority)
            return RouteCalendar.Never;
        var first = RouteCalendar.Never;
        foreach (var seats in vote.Body.Classes)
        foreach (var day in HoldingsOf(seats).Select(held => held.From).Append(ReplacedOn(seats)))
        {
            if (day < first && SeatsOn(vote.Body, day) >= needed)
                first = day;
        }
        return first;
    }

    /// <summary>The first day on which it has the consents that a decision needs, and a place on its ballot.</summary>
    public int ClearedFrom(DecisionPath decision)
    {
        var day = decision.Nominations.IsEmpty ? _start : decision.Nominations.Min(ReadyFrom);
        foreach (var any in decision.Consents)
            day = Math.Max(day, any.Min(HoldsFrom));
        return day;
    }

    public int ReadyFrom(DecisionPath decision) => ReadyFrom(decision, decision.Vote);

    /// <summary>The earliest use of a decision; null if the group never carries it.</summary>
    public Act? Earliest(ActKind kind, DecisionPath decision)
    {
        Act? last = null;
        for (var meeting = 0; meeting < decision.Meetings && last?.Day != RouteCalendar.Never; meeting++)
            last = Meetings(kind, decision, last).MinBy(act => act.Day);
        return last?.Day < RouteCalendar.Never ? last : null;
    }

    /// <summary>Each way to a decision that the group can use, the earliest first.</summary>
    public List<Act> Uses(ActKind kind, IEnumerable<DecisionPath> ways) =>
        [.. ways.Select(way => Earliest(kind, way)).OfType<Act>().OrderBy(act => act.Day)];

    private int ReadyFrom(DecisionPath decision, RouteVote vote) => Math.Max(HoldsFrom(vote), ClearedFrom(decision));

    private int SeatsOn(SeatedBody body, int day) =>
        body.Classes.Sum(seats => ReplacedOn(seats) <= day ? seats.Seats : HoldingOn(seats, day).Seats);

    private int ReplacedOn(ChosenSeats seats) => _replaced.TryGetValue(seats, out var acts) ? acts.Refill.Day : RouteCalendar.Never;

    private HeldSeats HoldingOn(ChosenSeats seats, int day) => HoldingsOf(seats).LastOrDefault(held => held.From <= day);

    // The next meeting of each kind that could take a decision.
    private IEnumerable<Act> Meetings(ActKind kind, DecisionPath decision, Act? earlier)
    {
        if (!decision.Body.IsMembers || !decision.NeedsMeeting)
        {
            yield return At(MeetingKind.Special);
            yield break;
        }
        var (annual, only) = (At(MeetingKind.Annual), decision.Occasions);
        var next = RouteCalendar.AnnualFrom(Math.Max(annual.Day, earlier?.Day + 1 ?? 0));
        yield return annual with
        {
            Day = only is [MeetingKind.Special] || !Organisation.HasAnnualMeeting ? RouteCalendar.Never : next,
        };
        if (
            (only.IsEmpty || only.Contains(MeetingKind.Regular))
            && Organisation.Book.Find<IntervalRow>(BodyIds.Members) is { } interval
            && RouteCalendar.In(interval.Length) is > 0 and < RouteCalendar.Year
        )
            yield return At(MeetingKind.Regular, interval.Length);
        if (!only.IsEmpty && !only.Contains(MeetingKind.Special))
            yield break;
        foreach (var call in Organisation.Ways(RuleIds.Call).Where(way => way.Body.IsMembers))
            yield return At(MeetingKind.Special, call.Find<WithinRow>()?.Length, ReadyFrom(call)) with
            {
                Call = call,
            };

        Act At(MeetingKind meeting, NoticeLength? wait = null, int called = 0)
        {
            var vote = decision.At(meeting);
            var ready = Math.Max(Math.Max(earlier?.Day ?? 0, called), ReadyFrom(decision, vote));
            return new(kind, decision, vote, RouteCalendar.After(ready, Math.Max(RouteCalendar.In(wait), vote.Notice)))
            {
                Call = earlier?.Call,
            };
        }
    }

    private bool TryToWinSooner(ChosenSeats seats)
    {
        var (election, schedule) = (Organisation.ElectionOf(seats), Organisation.ScheduleOf(seats));
        var vote = election.At(MeetingKind.Annual);
        var ready = schedule.IsProportional && Group.In(vote.Body) > 0 ? ClearedFrom(election) : ReadyFrom(election, vote);
        if (ready >= (_won.TryGetValue(seats, out var known) ? known.Ready : RouteCalendar.Never))
            return false;
        _won[seats] = (ready, schedule.IsProportional ? schedule.Win(ready, open => ShareOf(vote, open)) : schedule.Sweep(ready));
        return true;
    }

    // The board has a move of its own for this, since those who are left on it may refill.
    private bool TryToReplaceSooner(ChosenSeats seats)
    {
        if (seats.Body.IsBoard || Uses(ActKind.Remove, Organisation.RemovalsFrom(seats)) is not [var removal, ..])
            return false;
        if (Uses(ActKind.Refill, Organisation.RefillsOf(seats)) is not [var refill, ..])
            return false;
        var day = Math.Max(removal.Day, refill.Day);
        if (day >= ReplacedOn(seats))
            return false;
        _replaced[seats] = (
            removal with
            {
                Classes = [seats],
                Seats = seats.Seats,
            },
            refill with
            {
                Classes = [seats],
                Seats = seats.Seats,
                Day = day,
            }
        );
        return true;
    }

    private int ShareOf(RouteVote election, int open)
    {
        if (_shares.TryGetValue((election, open), out var known))
            return known;
        var tally = election.TallyOf(Group.In(election.Body), Group.AreNew);
        return _shares[(election, open)] = Bisection.Fewest(open, seats => !election.ToWin(seats, open).Carries(tally)) - 1 ?? open;
    }

    // Of several proportional elections, the one that took the largest share.
    private RouteVote WinningVote(ChosenSeats seats, HeldSeats held)
    {
        var (vote, schedule) = (Organisation.ElectionOf(seats).At(MeetingKind.Annual), Organisation.ScheduleOf(seats));
        if (!schedule.IsProportional)
            return vote;
        var open = schedule
            .Rounds.Where(round => round.Day <= held.Elected)
            .TakeLast(held.Elections)
            .MaxBy(round => ShareOf(vote, round.Seats) / (round.Seats + 1m))
            .Seats;
        return vote.ToWin(ShareOf(vote, open), open);
    }
}
