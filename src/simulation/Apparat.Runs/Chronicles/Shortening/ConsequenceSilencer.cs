namespace Apparat.Runs;

/// <summary>Marks the entries of a month that only carry out what another entry tells.</summary>
internal sealed class ConsequenceSilencer(MonthOfTrace month, ChronicleFocus focus, TraceEntryWording phrases)
{
    private readonly TraceEntry[] _entries = month.Entries;
    private readonly HashSet<OrganId> _renewed = [.. month.Entries.Where(e => e.Kind == TraceKind.Renewed).Select(e => e.Organ)];

    public void Silence()
    {
        for (var at = 0; at < _entries.Length; at++)
            month.Silent[at] = IsSilent(at);
    }

    private bool IsSilent(int at) =>
        _entries[at].Kind switch
        {
            TraceKind.Sent or TraceKind.HandedOn => true,
            TraceKind.Referendum => focus.IsBrief,
            TraceKind.Happened => IsSilentEvent(at),
            TraceKind.Stood => FollowsEvent(at) || month.CarriesOutMotion(at),
            TraceKind.Heard or TraceKind.Steered => FollowsEvent(at) || FollowsCarriedVote(at),
            TraceKind.Resized => FollowsCarriedVote(at) || IsRoutineResizing(_entries[at]),
            TraceKind.Left => IsSilentLeaving(at),
            TraceKind.Placed => IsSilentPlacing(at),
            _ => false,
        };

    private bool FollowsEvent(int at) => at > 0 && _entries[at - 1].Kind == TraceKind.Happened;

    private bool FollowsCarriedVote(int at) => at > 0 && _entries[at - 1] is { Kind: TraceKind.Voted or TraceKind.Referendum, Value: > 0 };

    private bool IsSilentEvent(int at)
    {
        var happening = focus.Scenario.Events[(int)_entries[at].Value].Happening;
        if (happening is IStandingChange change)
            return _entries.ElementAtOrDefault(at + 1) is not { Kind: TraceKind.Stood } next || next.Person != change.Person;
        if (happening.Actor is { IsNone: false } actor)
            return !phrases.CanAct(actor);
        if (happening.Fills is { } filled)
            return month.PlacedByEvent(at, filled) is null;
        return happening is ISizeChange or { Completes: not null };
    }

    private bool IsRoutineResizing(TraceEntry resized) =>
        (focus.HasTiers && _renewed.Contains(resized.Organ)) || !(focus.IsMain(resized.Organ) || resized.Value == 0);

    private bool IsSilentLeaving(int at) =>
        (FollowsEvent(at) && !month.Silent[at - 1])
        || MovesUp(at)
        || month.IsGone(at)
        || month.IsVotedOut(at)
        || month.IsBack(at)
        || IsRoutineRenewal(_entries[at]);

    private bool IsSilentPlacing(int at)
    {
        var placed = _entries[at];
        if (CareerWording.IsRealAppointment(focus.Scenario, placed))
            return false;
        if (placed.Clause == default && month.IsFilledByEvent(at, focus.Scenario))
            return true;
        return (month.IsBack(at) && !month.IsBackFromVote(at)) || IsRoutineRenewal(placed);
    }

    // A seat that is given up for a higher one.
    private bool MovesUp(int at) =>
        at + 1 < _entries.Length
        && _entries[at + 1] is { Kind: TraceKind.Placed } next
        && next.Person == _entries[at].Person
        && !focus.IsMain(_entries[at].Organ);

    // Of a renewal only leaders, posts and the prize are told one by one.
    private bool IsRoutineRenewal(TraceEntry seat) =>
        _renewed.Contains(seat.Organ) && !focus.IsLeader(seat.Person) && !phrases.IsPost(seat.Organ) && seat.Organ != focus.Prize;
}
