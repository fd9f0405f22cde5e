namespace Apparat.Simulation;

/// <summary>Changes the number of seats in a body. One whose members have terms shrinks only when it is next elected.</summary>
internal sealed class BodyResizer(
    CompiledScenario compiled,
    Clock clock,
    RunJournal journal,
    RulesInForce rulebook,
    Population population,
    SeatTable seats,
    SeatEditor seatEditor
)
{
    // The size to which each body shrinks at its next election; 0 if it does not.
    private readonly int[] _next = new int[compiled.Organs.Length];

    public void Reset() => Array.Clear(_next);

    public void Change(int organ, int size)
    {
        var hasTerms = compiled.Organs[organ].Term != Term.AtPleasure && rulebook.RenewalRule(organ) is not null;
        _next[organ] = size < seats.In(organ) && hasTerms && !clock.IsReplaying ? size : 0;
        if (_next[organ] == 0)
            Set(organ, size);
    }

    public void BeforeElection(int organ)
    {
        if (_next[organ] > 0)
            Set(organ, _next[organ]);
        _next[organ] = 0;
    }

    private void Set(int organ, int size)
    {
        // A seat that leads a branch goes with its branch.
        var closesRanks = !compiled.Organs[organ].LeadsBranches;
        while (closesRanks && seats.In(organ) - seats.Vacant[organ] > size)
            seatEditor.Empty(Lowest(organ));
        for (var seat = compiled.SeatOffset[organ] + size; seat < compiled.SeatOffset[organ] + seats.In(organ); seat++)
        {
            if (closesRanks && seats.Holder[seat] >= 0)
                seatEditor.Move(seat, seats.EmptyIn(organ));
            else
                seatEditor.Empty(seat);
        }
        seats.Resize(organ, size, clock.Turn);
        journal.Note(FingerprintEventKind.Sized, compiled.Organs[organ].Key, (ulong)size);
        journal.Tell(
            new TraceEntry(new Turn(clock.Turn), TraceKind.Resized, PersonId.None, PersonId.None, new OrganId(organ), default, size)
        );
    }

    private int Lowest(int organ)
    {
        var (lowest, least) = (-1, double.PositiveInfinity);
        foreach (var seat in compiled.MemberSeats[organ])
        {
            if (seats.Holder[seat] is not (>= 0 and var person))
                continue;
            var stature = seats.Rank[person] + population.TraitOf(person, Trait.Prestige);
            if (stature <= least)
                (lowest, least) = (seat, stature);
        }
        return lowest;
    }
}
