namespace Apparat.Simulation;

/// <summary>
/// Who is there when a body meets, and whether they are enough. A meeting without a quorum decides nothing and is called again a month
/// later, once, with the quorum of an adjourned meeting where a clause gives it one; unless it meets then anyway.
/// </summary>
internal sealed class MeetingQuorumChecker(
    CompiledScenario compiled,
    Clock clock,
    RunJournal journal,
    ProvisionCompliance compliance,
    SeatTable seats,
    MeetingSchedule sittings,
    OrdinaryMemberCounts rolls,
    SeatEditor seatEditor,
    AssembledVoters gathering,
    MeetingConvener convocation
)
{
    private const int None = -1;
    private readonly (QuorumNorm Norm, CompiledRule Rule)[][] _quorums = compiled.EffectsBy<QuorumNorm>(n => n.Body);
    private readonly (AbsenceNorm Norm, CompiledRule Rule)[][] _absences = compiled.EffectsBy<AbsenceNorm>(n => n.Body);
    private readonly (int Person, int Meetings)[] _missed = new (int, int)[compiled.Has<AbsenceNorm>() ? compiled.Seats : 0];
    private readonly int[] _adjournedTo = new int[compiled.Organs.Length];

    /// <summary>Whether any clause asks who is there.</summary>
    public bool IsUsed => compiled.Has<AbsenceNorm>() || compiled.Has<QuorumNorm>();

    public void Reset()
    {
        Array.Fill(_adjournedTo, None);
        Array.Fill(_missed, (None, 0));
    }

    /// <summary>Decides which meetings of this turn have a quorum.</summary>
    public void Decide()
    {
        if (clock.IsReplaying)
            return;
        sittings.ClearQuorums();
        foreach (var organ in compiled.ElectionOrder)
        {
            // Where a regular meeting is due, that is held, with its own quorum.
            var adjourned = _adjournedTo[organ] == clock.Turn && !sittings.Meets(new OrganId(organ));
            if (adjourned)
                convocation.Call(organ);
            if (_absences[organ].Length > 0 && sittings.Meets(new OrganId(organ)))
                CallTheRoll(organ);
            if (_quorums[organ].Length == 0 || compiled.Organs[organ].Counted || !sittings.Meets(new OrganId(organ)))
                continue;
            if (!Needs(organ, adjourned, out var least, out var of) || Present(of) is var present && present >= least)
                continue;
            sittings.MissQuorum(organ);
            _adjournedTo[organ] = adjourned ? None : compiled.Scenario.Calendar.After(new Turn(clock.Turn), 1).Index;
            journal.Note(FingerprintEventKind.Inquorate, compiled.Organs[organ].Key, (ulong)present);
            journal.Tell(
                new TraceEntry(
                    new Turn(clock.Turn),
                    TraceKind.Inquorate,
                    PersonId.None,
                    PersonId.None,
                    new OrganId(organ),
                    default,
                    least,
                    0,
                    present
                )
            );
        }
    }

    // Anyone who has stayed away too often in a row leaves; meetings that then had no quorum count.
    private void CallTheRoll(int organ)
    {
        foreach (var seat in compiled.OwnSeats(organ))
        {
            if (seats.Holder[seat] is not (>= 0 and var person))
                continue;
            var before = _missed[seat].Person == person ? _missed[seat].Meetings : 0;
            _missed[seat] = (person, gathering.IsThere(person, compiled.SeatOrgan[seat]) ? 0 : before + 1);
            foreach (var (norm, rule) in _absences[organ])
            {
                if (_missed[seat].Meetings < norm.Meetings || !compliance.Decides(rule.Provision, compiled.SeatKey[seat]))
                    continue;
                seatEditor.Empty(seat);
                break;
            }
        }
    }

    // A meeting called again has a quorum of its own if a clause gives it one; else the ordinary one holds.
    private bool Needs(int organ, bool adjourned, out int least, out int of)
    {
        for (var again = adjourned; ; again = false)
        {
            foreach (var (norm, rule) in _quorums[organ])
            {
                if (norm.Adjourned != again || !compliance.Decides(rule.Provision, compiled.Organs[organ].Key))
                    continue;
                // Of all seats, empty ones included: a body that does not fill its seats comes nearer to being unable to act.
                (least, of) = (norm.Least.In(rolls.SizeOf(norm.Of.Index)), norm.Of.Index);
                return true;
            }
            if (!again)
                break;
        }
        (least, of) = (0, organ);
        return false;
    }

    private int Present(int organ)
    {
        gathering.Gather(organ);
        return gathering.Voters.Present;
    }
}
