namespace Apparat.Rulebooks;

/// <summary>Remove the opponents from the board, and fill their seats: by the group's own vote, or by that of the directors who are left.</summary>
internal sealed class RemoveAndRefill : IMove
{
    private readonly Campaign _campaign;
    private readonly SeatedBody _board;
    private readonly List<Act> _removals;
    private readonly List<(ChosenSeats Seats, Act Act)> _refills = [];
    private readonly List<(ChosenSeats Seats, DecisionPath Way)> _byTheBoard = [];

    public RemoveAndRefill(Campaign campaign)
    {
        (_campaign, _board) = (campaign, campaign.Organisation.Board);
        _removals = campaign.Uses(ActKind.Remove, campaign.Organisation.Ways(RuleIds.Remove));
        foreach (var seats in _board.Classes.Where(seats => RemovalOf(seats, _removals) is not null))
        {
            var ways = campaign.Organisation.RefillsOf(seats);
            if (campaign.Uses(ActKind.Refill, ways.Where(way => !way.Body.IsBoard)) is [var first, ..])
                _refills.Add((seats, NotBefore(RemovalOf(seats, _removals)!, first)));
            _byTheBoard.AddRange(ways.Where(way => way.Body.IsBoard).Select(way => (seats, way)));
        }
    }

    public IEnumerable<int> TurningDays =>
        from wait in _byTheBoard.Select(one => WaitFor(one.Way)).Append(0).Distinct()
        from day in Changes
        select RouteCalendar.After(day, wait);

    // The days on which the group gains seats, a removal or a consent.
    private List<int> Changes =>
        field ??= [
            .. _removals
                .Select(act => act.Day)
                .Concat(_refills.Select(one => one.Act.Day))
                .Concat(_byTheBoard.Select(one => _campaign.ClearedFrom(one.Way)))
                .Union(new Elect(_campaign).TurningDays)
                .Where(day => day < RouteCalendar.Never)
                .Order(),
        ];

    public void Apply(BoardCount count, int day)
    {
        count.Removable.UnionWith(_board.Classes.Where(seats => RemovalOf(seats, _removals)?.Day <= day));
        RefillDirectly(count, day);
        count.HeldDirectly = new(count.Held);
        foreach (var same in _byTheBoard.GroupBy(one => (one.Way.Vote, Cleared: _campaign.ClearedFrom(one.Way))))
        {
            var way = same.First().Way;
            foreach (var called in Changes.Where(called => called >= same.Key.Cleared && RouteCalendar.After(called, WaitFor(way)) <= day))
            {
                if (!count.HasControl)
                    RefillByTheBoard(count, way, [.. same.Select(one => one.Seats)], called);
            }
        }
    }

    private static long WaitFor(DecisionPath way) => (long)way.Vote.Notice * way.Meetings;

    private static Act? RemovalOf(ChosenSeats seats, List<Act> removals) => removals.Find(act => act.Decision.Covers(seats));

    private static void Record(BoardCount count, Act act, ChosenSeats seats, int number)
    {
        var at = count.Acts.FindIndex(other => other.Kind == act.Kind && other.Vote == act.Vote && other.Day == act.Day);
        if (at < 0)
            count.Acts.Add(act with { Classes = [seats], Seats = number });
        else if (count.Acts[at] is var known && !known.Classes.Contains(seats))
            count.Acts[at] = known with { Classes = known.Classes.Add(seats), Seats = known.Seats + number };
    }

    // Where the meeting that empties the seats may fill them too, no other is forced.
    private Act NotBefore(Act removal, Act refill)
    {
        if (refill.Day >= removal.Day)
            return refill;
        var (way, meeting) = (refill.Decision, removal.Vote.Kind);
        var canShareMeeting =
            way is { Body.IsMembers: true, Meetings: 1 }
            && removal.Vote.Body.IsMembers
            && (way.Occasions.IsEmpty || way.Occasions.Contains(meeting))
            && _campaign.HoldsFrom(way.At(meeting)) <= removal.Day;
        var later = refill with { Day = removal.Day };
        return canShareMeeting ? later with { Call = removal.Call, Vote = way.At(meeting) } : later;
    }

    private void RefillDirectly(BoardCount count, int day)
    {
        foreach (var (seats, refill) in _refills.Where(one => one.Act.Day <= day && count.Held[one.Seats] < one.Seats.Seats))
        {
            Record(count, RemovalOf(seats, _removals)!, seats, seats.Seats - count.Held[seats]);
            Record(count, refill, seats, seats.Seats - count.Held[seats]);
            count.Held[seats] = seats.Seats;
        }
    }

    private void RefillByTheBoard(BoardCount count, DecisionPath way, List<ChosenSeats> refillable, int called)
    {
        var then = new BoardCount(_board);
        new Elect(_campaign).Apply(then, called);
        RefillDirectly(then, called);
        var removals = _removals.FindAll(act => act.Day <= called);
        var (emptied, meeting) = Purges(then, way.Vote, removals, 0)
            .DefaultIfEmpty((Emptied: [], Meeting: new()))
            .MaxBy(purge => Gain(purge.Emptied));
        if (Gain(emptied) == 0)
            return;
        var elections = then.Acts.FindAll(act => act.Kind == ActKind.Elect && !count.Acts.Exists(known => known.Decision == act.Decision));
        count.Acts.InsertRange(0, elections);
        foreach (var seats in elections.SelectMany(act => act.Classes))
            count.Held[seats] = Math.Max(count.Held[seats], then.Held[seats]);
        foreach (var seats in emptied)
            Record(count, RemovalOf(seats, removals)! with { Day = called }, seats, seats.Seats - then.Held[seats]);
        foreach (var seats in emptied.Intersect(refillable))
        {
            Record(
                count,
                new(ActKind.Refill, way, way.Vote, RouteCalendar.After(called, WaitFor(way))) { Remaining = meeting },
                seats,
                seats.Seats - Math.Max(then.Held[seats], count.Held[seats])
            );
            count.Held[seats] = seats.Seats;
        }

        int Gain(List<ChosenSeats> some) => some.Intersect(refillable).Sum(seats => seats.Seats - count.Held[seats]);
    }

    // The removals after which the group carries what is left of the board. Where too few would be left, it does without some of its powers.
    private IEnumerable<(List<ChosenSeats> Emptied, MeetingTally Meeting)> Purges(
        BoardCount then,
        RouteVote vote,
        List<Act> removals,
        int kept
    )
    {
        _campaign.Organisation.Cancel.ThrowIfCancellationRequested();
        var emptied = _board.Classes.Where(seats => then.Held[seats] < seats.Seats && RemovalOf(seats, removals) is not null).ToList();
        var meeting = vote.TallyOfRemaining(then.Seats, _board.Size - emptied.Sum(seats => seats.Seats - then.Held[seats]));
        if (then.Seats == 0 || emptied is [] || !vote.HasMajority(meeting))
            return [];
        return vote.Carries(meeting)
            ? [(emptied, meeting)]
            : Enumerable
                .Range(kept, removals.Count - kept)
                .SelectMany(at => Purges(then, vote, [.. removals.Where((_, other) => other != at)], at));
    }
}
