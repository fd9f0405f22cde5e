namespace Apparat.Seats;

/// <summary>Writes the history of a body in one pass through its arrivals and departures.</summary>
internal sealed class AppointerHistoryRecorder
{
    private readonly AppointerHistory _history;
    private readonly Dictionary<string, int> _held;
    private readonly Dictionary<int, HashSet<string>> _holdersOf = [];
    private readonly Dictionary<string, int> _openSpells = [];

    private AppointerHistoryRecorder(ListedBody body, AppointerHistory history)
    {
        _history = history;
        _held = body.Appointers.Where(AppointerNameClassifier.Appoints).ToDictionary(name => name, _ => 0);
    }

    /// <summary>Null unless the list has people who left, and the starts. Counted backwards, present members show majorities that never were.</summary>
    public static AppointerHistory? Record(ListedBody body, RequiredCount share, int? seats, DateOnly until)
    {
        if (!body.HasPast || body.FirstDeparture is not { } first)
            return null;
        // Until the body is as large as on the eve of that departure, the list is still filling up.
        var fullSize = body.SittingOn(first.AddDays(-1)).Count;
        var history = new AppointerHistory();
        var (recorder, sitting) = (new AppointerHistoryRecorder(body, history), 0);
        var (largest, lastFull) = (0, first);
        foreach (var day in body.Changes(until))
        {
            sitting += day.Sum(change => change.By);
            largest = Math.Max(largest, sitting);
            if (3 * sitting >= 2 * largest)
                lastFull = day.Key;
            var gains = recorder.Apply(day);
            if (history.Needed.Count == 0 && sitting < fullSize)
                continue;
            var size = Math.Max(sitting, seats ?? 0);
            recorder.RecordDay(day.MaxBy(change => change.On.Last.DayNumber)!.On, size, share.Needed(size), gains);
        }
        // A list of former members dwindles to nothing, and its last few are no majority of the real body.
        if (sitting == 0)
            history.Majorities.RemoveAll(spell => spell.From.First > lastFull);
        return history.Needed.Count > 0 ? history : null;
    }

    // Gives each appointer whose seats were touched, with the members that they gained.
    private Dictionary<string, List<string>> Apply(IEnumerable<RosterChange> changes)
    {
        var gains = new Dictionary<string, List<string>>();
        foreach (var (_, seat, by) in changes)
        {
            foreach (var name in new[] { seat.AppointedBy, seat.AsAppointer ?? "" }.Distinct().Where(_held.ContainsKey))
            {
                HoldersOf(_held[name]).Remove(name);
                HoldersOf(_held[name] += by).Add(name);
                gains.TryAdd(name, []);
                if (by > 0)
                    gains[name].Add(seat.Name);
            }
        }
        return gains;
    }

    private HashSet<string> HoldersOf(int seats) => _holdersOf.TryGetValue(seats, out var names) ? names : _holdersOf[seats] = [];

    private void RecordDay(ListedDate on, int size, int needed, Dictionary<string, List<string>> gains)
    {
        if (_history.Needed.Count == 0)
            gains = _held.Where(a => a.Value > 0).ToDictionary(a => a.Key, _ => new List<string>());
        var before = _history.Needed.LastOrDefault()?.Count ?? needed;
        _history.Needed.Add(new(on, needed));
        if (size > 1)
            _history.DaysWithSeveral.Add(on.First);
        foreach (var name in gains.Keys)
        {
            _history.Lines.TryAdd(name, []);
            _history.Lines[name].Add(new(on, _held[name]));
        }
        var passedByTheLine = Enumerable.Range(Math.Min(before, needed), Math.Abs(before - needed)).SelectMany(HoldersOf);
        foreach (var name in gains.Keys.Concat(passedByTheLine))
        {
            if (_held[name] >= needed && _openSpells.TryAdd(name, _history.Majorities.Count))
                _history.Majorities.Add(new(name, on, _held[name], size, gains.GetValueOrDefault(name)?.LastOrDefault()));
            else if (_held[name] < needed && _openSpells.Remove(name, out var at))
                _history.Majorities[at] = _history.Majorities[at] with { Lost = on };
        }
    }
}
