namespace Apparat.Simulation;

/// <summary>Counts each contender's supporters in the decisive body after every phase, and books each change to what happened in it.</summary>
internal sealed class SwingFinder(SimulationState state, Action<Aside> note)
{
    private const double LargeShare = 0.15;
    private const int FewestMembers = 3;

    private readonly Tally[] _tallies = new Tally[state.Compiled.Contenders];
    private readonly int[] _seats = state.Compiled.Contenders == 0 ? [] : state.Compiled.MemberSeats[state.Compiled.Question.DecisiveBody];
    private (int Holder, int Patron)[] _seated = [];

    // The patron of each member.
    private Dictionary<int, int> _members = [];
    private int _entries;

    /// <summary>For each turn, the share of the decisive body that follows each contender at its end.</summary>
    public List<Dictionary<PersonId, double>> Shares { get; } = [];

    public void Begin()
    {
        _seated = new (int, int)[_seats.Length];
        ReadSeats();
        _members = Members();
        for (var k = 0; k < _tallies.Length; k++)
            _tallies[k] = Start(k);
    }

    public void AfterPhase(List<TraceEntry> trace)
    {
        if (ReadSeats())
            BookChanges(trace[_entries..]);
        _entries = trace.Count;
    }

    public void EndTurn()
    {
        Shares.Add(Enumerable.Range(0, _tallies.Length).ToDictionary(k => state.Compiled.Heads[k], k => Share(_members, k)));
        foreach (var (k, tally) in _tallies.Index())
        {
            var change = Share(_members, k) - tally.From;
            if (Math.Abs(change) < LargeShare || Math.Abs(change) * _members.Count < FewestMembers)
                continue;
            // A single cause made more than half of the change.
            var parts = tally.Parts.Where(part => part.Value * change > 0).OrderByDescending(part => Math.Abs(part.Value)).ToList();
            var why = parts[0].Value / change > 0.5 ? new(parts[0].Key) : new Reason([], [.. parts.Take(2).Select(part => part.Key)]);
            note(new Swing(state.Compiled.Heads[k], tally.Since, tally.From, tally.From + change, why));
            _tallies[k] = Start(k);
        }
    }

    private static double Share(Dictionary<int, int> members, int head) =>
        (double)members.Values.Count(patron => patron == head) / Math.Max(1, members.Count);

    /// <summary>Whether a seat has another holder, or its holder another patron. After most phases none has.</summary>
    private bool ReadSeats()
    {
        var hasChanged = false;
        for (var at = 0; at < _seats.Length; at++)
        {
            var holder = state.Seats.Holder[_seats[at]];
            var now = (holder, holder < 0 ? -1 : state.Loyalties.PatronOf(holder));
            hasChanged |= now != _seated[at];
            _seated[at] = now;
        }
        return hasChanged;
    }

    private void BookChanges(List<TraceEntry> entries)
    {
        var now = Members();
        var stayed = now.Where(member => _members.ContainsKey(member.Key)).ToList();
        var changedSides = stayed.FindAll(member => member.Value != _members[member.Key]);
        for (var k = 0; k < _tallies.Length; k++)
        {
            var turned = changedSides.Sum(member => (member.Value == k ? 1 : 0) - (_members[member.Key] == k ? 1 : 0));
            if (turned != 0)
                Book(k, WhyTurned(entries, now, k, turned), (double)turned / now.Count);
            if (stayed.Count != now.Count || stayed.Count != _members.Count)
                Book(k, new(CauseKind.Seats), Share(now, k) - Share(_members, k) - ((double)turned / Math.Max(1, now.Count)));
        }
        _members = now;
    }

    private Tally Start(int head) => new(new(Math.Max(0, state.Clock.Turn)), Share(_members, head), []);

    private void Book(int head, ChoiceCause cause, double share) =>
        _tallies[head].Parts[cause] = _tallies[head].Parts.GetValueOrDefault(cause) + share;

    private ChoiceCause WhyTurned(List<TraceEntry> entries, Dictionary<int, int> now, int head, int turned)
    {
        // The leaders whom members have left: for this one if it gains, and otherwise this one itself.
        var deserted = now.Where(member => turned > 0 && member.Value == head && _members.GetValueOrDefault(member.Key, head) != head)
            .CountBy(member => _members[member.Key])
            .OrderByDescending(left => left.Value)
            .Select(left => left.Key)
            .DefaultIfEmpty(head);
        var struck = entries
            .Where(e => e is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal, Value: > 0 })
            .SelectMany(e => e.Move.Struck);
        var beaten = deserted
            .Where(left => left >= 0)
            .Select(left => state.Compiled.Heads[left])
            .Intersect(struck)
            .FirstOrDefault(PersonId.None);
        if (entries.FindIndex(IsLossOfLeader) is >= 0 and var loss)
            return new(CauseKind.Heirs, entries[loss].Person);
        if (!beaten.IsNone)
            return new(CauseKind.Desertion, beaten);
        if (entries.FindLastIndex(e => e.Kind == TraceKind.Happened) is >= 0 and var dated)
            return new(CauseKind.Event, PersonId.None, (int)entries[dated].Value);
        return new(entries.Exists(e => e.Kind is TraceKind.Placed or TraceKind.Renewed) ? CauseKind.Gratitude : CauseKind.Dependence);
    }

    private bool IsLossOfLeader(TraceEntry e) =>
        e is { Kind: TraceKind.Stood, Value: (int)Standing.Dead or (int)Standing.Exiled } && state.Compiled.HeadNumber(e.Person) >= 0;

    private Dictionary<int, int> Members() => _seated.Where(seat => seat.Holder >= 0).Distinct().ToDictionary();

    private sealed record Tally(Turn Since, double From, Dictionary<ChoiceCause, double> Parts);
}
