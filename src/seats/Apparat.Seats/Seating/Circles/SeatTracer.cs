namespace Apparat.Seats;

/// <summary>
/// Goes once through all arrivals and departures, and finds the seats that count for one appointer: their own, those that they filled,
/// and those that one of their people filled, or a body on a day when their people were over half of it.
/// </summary>
internal sealed class SeatTracer(string appointer, SeatFillers fillers, Dictionary<string, int> leastSizes, DateOnly counted)
{
    private readonly Dictionary<string, int> _sitting = [];
    private readonly Dictionary<string, int> _direct = [];
    private readonly Dictionary<string, int> _indirect = [];
    private readonly Dictionary<string, int> _undated = [];
    private readonly Dictionary<string, int> _seatsOfPeople = [];
    private readonly Dictionary<string, Dictionary<string, int>> _changed = [];

    public HashSet<HeldSeat> Theirs { get; } = new(ReferenceEqualityComparer.Instance);

    /// <summary>Gives the count of a body after each day on which one of these seats begins or ends in it.</summary>
    public ILookup<string, SeatStep> Trace(IEnumerable<ListedBody> bodies, DateOnly until)
    {
        var days =
            from body in bodies
            from day in body.Changes(until)
            from change in day
            group (body.Name, change) by day.Key into same
            orderby same.Key
            select same;
        var steps = new List<(string Body, SeatStep Step)>();
        foreach (var day in days)
        {
            // Those without a start are known to sit only on the day counted.
            if (day.Key >= counted)
                _undated.Clear();
            Apply([.. day]);
            steps.AddRange(_changed.Keys.Select(body => (body, StepOf(body, day.Key))));
            _changed.Clear();
        }
        return steps.ToLookup(one => one.Body, one => one.Step);
    }

    private static void Add(Dictionary<string, int> counts, string key, int by) => counts[key] = counts.GetValueOrDefault(key) + by;

    private static bool LeadsBack(string body, ILookup<string, string> renews)
    {
        var (open, reached) = (new Stack<string>([body]), new HashSet<string>());
        while (open.TryPop(out var filler))
        {
            foreach (var filled in renews[filler].Where(reached.Add))
                open.Push(filled);
        }
        return reached.Contains(body);
    }

    private SeatStep StepOf(string body, DateOnly day)
    {
        var names = _changed[body].SelectMany(name => Enumerable.Repeat(name.Key, Math.Abs(name.Value)));
        return new(ListedDate.Of(day), _direct.GetValueOrDefault(body), [.. names]) { Indirect = _indirect.GetValueOrDefault(body) };
    }

    private void Apply(List<(string Body, RosterChange Change)> day)
    {
        var arrivals = day.Where(one => one.Change.By > 0).Select(one => (one.Body, one.Change.Seat)).ToList();
        // Bodies that renew themselves or each other on one day choose with the members they had before.
        var renews = arrivals
            .Where(one => fillers.IsBody(one.Seat.AppointedBy))
            .ToLookup(one => fillers.Of(one.Seat.AppointedBy), one => one.Body);
        var heldBefore = renews.Select(filler => filler.Key).Where(body => IsHeld(body) && LeadsBack(body, renews)).ToHashSet();
        foreach (var (body, (_, seat, by)) in day)
        {
            Add(_sitting, body, by);
            if (by < 0 && Theirs.Contains(seat))
                Count(body, seat, by);
        }
        var waiting = arrivals
            .Where(one => one.Seat.AppointedBy.Length > 0)
            .GroupBy(one => fillers.Of(one.Seat.AppointedBy))
            .ToDictionary(same => same.Key);
        var won = new Queue<(string Body, HeldSeat Seat)>(arrivals.Where(one => one.Seat.CountsFor(appointer)));
        waiting.Keys.ToList().ForEach(Release);
        while (won.TryDequeue(out var next))
        {
            if (!Theirs.Add(next.Seat))
                continue;
            Count(next.Body, next.Seat, +1);
            Release(next.Body);
            if (next.Seat.AsAppointer is { } person)
                Release(person);
        }

        void Release(string filler)
        {
            var isTheirs = heldBefore.Contains(filler) || IsHeld(filler) || _seatsOfPeople.GetValueOrDefault(filler) > 0;
            if (!isTheirs || !waiting.Remove(filler, out var seats))
                return;
            foreach (var one in seats.Where(one => one.Seat.From is not null || !fillers.IsBody(one.Seat.AppointedBy)))
                won.Enqueue(one);
        }
    }

    private bool IsHeld(string body) =>
        2 * (_direct.GetValueOrDefault(body) + _indirect.GetValueOrDefault(body) - _undated.GetValueOrDefault(body))
        > Math.Max(_sitting.GetValueOrDefault(body), leastSizes.GetValueOrDefault(body));

    private void Count(string body, HeldSeat seat, int by)
    {
        Add(seat.CountsFor(appointer) ? _direct : _indirect, body, by);
        if (seat.From is null && (by > 0 || _undated.ContainsKey(body)))
            Add(_undated, body, by);
        if (seat.AsAppointer is { } person)
            Add(_seatsOfPeople, person, by);
        // A seat that passes from one of their people to another is no change.
        _changed.TryAdd(body, []);
        Add(_changed[body], seat.Name, by);
    }
}
