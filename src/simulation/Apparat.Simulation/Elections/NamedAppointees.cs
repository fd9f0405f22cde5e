namespace Apparat.Simulation;

/// <summary>Whom an office sends to lead a branch that names its next bosses. Whether the office fills that post, and when, is left to the run.</summary>
internal sealed class NamedAppointees(
    CompiledScenario compiled,
    Clock clock,
    Population population,
    SeatTable seats,
    SeatEditor seatEditor,
    CandidateFinder candidates
)
{
    private readonly ImmutableArray<Branch> _branches = compiled.Scenario.Cast.Branches;

    // For each branch, how many of its next bosses have had their turn.
    private readonly int[] _sent = new int[compiled.Scenario.Cast.Branches.Length];

    public void Reset() => Array.Clear(_sent);

    /// <summary>The first in line who can take the seat; null if the office chooses as usual. The boss of another branch can be moved.</summary>
    public PersonId? For(Seat seat)
    {
        if (clock.IsReplaying)
            return null;
        var organ = seat.Organ.Index;
        foreach (var person in InLine(seat))
        {
            if (seats.Sits(person.Index, organ) ? population.IsActive(person.Index) : candidates.Eligible(person.Index, organ))
                return person;
        }
        return null;
    }

    /// <summary>A person is about to take a seat. If they were in line for it, they have had their turn, and leave any other branch.</summary>
    public void Send(PersonId person, Seat seat)
    {
        if (PersonId.Find(InLine(seat), person) is not (>= 0 and var place))
            return;
        _sent[seat.Number] += place + 1;
        if (seats.SeatOf(person.Index, seat.Organ.Index) is >= 0 and var former && former != compiled.Flat(seat))
            seatEditor.Empty(former);
    }

    private ReadOnlySpan<PersonId> InLine(Seat seat) =>
        compiled.Organs[seat.Organ.Index].LeadsBranches && seat.Number < _branches.Length
            ? _branches[seat.Number].NextBosses.AsSpan()[_sent[seat.Number]..]
            : [];
}
