namespace Apparat.Simulation;

/// <summary>
/// Terms end, and elections follow. <see cref="Reelection"/> decides who stays; then
/// <see cref="SeatFiller"/> fills the empty seats.
/// </summary>
internal sealed class EndOfTermElections(
    CompiledScenario compiled,
    BodyResizer bodySizes,
    Clock clock,
    RunJournal journal,
    RulesInForce rulebook,
    SeatTable seats,
    MeetingSchedule sittings,
    ElectorClasses electorClasses,
    OrdinaryMemberCounts rolls,
    StaggeredTermRotation rotation,
    ServiceHistory service,
    InterimSeats caretakers,
    MeetingConvener convocation,
    CandidateFinder candidates,
    SeatFiller seatFiller,
    Reelection reelection,
    MatterQuorumChecker matterQuorums
)
{
    private readonly int[] _withFixedTerms = Array.FindAll(compiled.ElectionOrder, o => compiled.Organs[o].Term.Months is not null);

    // The bodies that can be renewed in any of the ways that HasEnded knows, in the order of their elections.
    private readonly int[] _renewable =
    [
        .. from organ in compiled.ElectionOrder
        let body = compiled.Organs[organ]
        where body.Term != Term.AtPleasure || rotation.MayApplyTo(organ) || body.Counted || rolls.Is(compiled.WhoMeets(organ))
        select organ,
    ];

    // The last turn in which each body was renewed; -1 if there was none.
    private readonly int[] _renewedIn = new int[compiled.Organs.Length];

    /// <summary>Terms that have ended and whose election has not been held yet.</summary>
    public bool[] TermEnded { get; } = new bool[compiled.Organs.Length];

    public void Reset()
    {
        Array.Fill(_renewedIn, -1);
        Array.Clear(TermEnded);
    }

    /// <summary>Marks terms of a fixed number of months that end this turn; others end with the renewal of another organ.</summary>
    public void EndTerms()
    {
        foreach (var organ in _withFixedTerms)
            TermEnded[organ] |= compiled.TermEnds[organ][clock.Turn];
    }

    /// <summary>Holds the elections that follow terms which have ended, along who elects whom; those whose electors do not meet wait.</summary>
    public void HoldElections()
    {
        if (!clock.IsReplaying)
            caretakers.Leave(seatFiller);
        foreach (var organ in _renewable)
        {
            if (!HasEnded(organ) || rulebook.RenewalRule(organ) is not { } rule)
                continue;
            if (
                rule.Selection!.Electors is { } body
                && !compiled.Organs[organ].Counted
                && !(sittings.Meets(body) && matterQuorums.AreMet(rule.Effects))
            )
                continue;
            TermEnded[organ] = false;
            if (!clock.IsReplaying || !compiled.Record.Covers.Contains(organ))
            {
                Renew(organ, rule);
                continue;
            }
            // The record says who keeps their seat.
            seatFiller.FillEmpty(organ, rule);
            _renewedIn[organ] = clock.Turn;
        }
    }

    private bool WasRenewedThisTurn(int organ) => _renewedIn[organ] == clock.Turn;

    private bool HasEnded(int organ)
    {
        if (compiled.Organs[organ].Term.Until is { } until && WasRenewedThisTurn(until.Index))
            TermEnded[organ] = true;
        // Where part of an organ retires at each meeting, that is when it is renewed.
        if (rotation.MeetingOf(organ) is { } meeting)
            TermEnded[organ] = convocation.EndsTerms(meeting);
        if (compiled.Organs[organ].Counted && !WasRenewedThisTurn(organ) && sittings.Meets(new OrganId(organ)))
            TermEnded[organ] = true;
        // Members renew themselves by meeting: terms that last until they meet again end.
        if (rolls.Is(compiled.WhoMeets(organ)) && convocation.EndsTerms(new OrganId(organ)))
            _renewedIn[organ] = clock.Turn;
        return TermEnded[organ];
    }

    /// <summary>Renews an organ whose term has ended, its electors being met.</summary>
    public void Renew(int organ, CompiledRule rule)
    {
        var selection = rule.Selection!;
        var before = journal.Trace?.Count ?? 0;
        if (compiled.Organs[organ].Counted)
        {
            seatFiller.Send(organ, rule);
            _renewedIn[organ] = clock.Turn;
            return;
        }
        bodySizes.BeforeElection(organ);
        candidates.Readmit(organ);
        var retiring = reelection.FindRetiring(organ);
        reelection.EndTerm(organ, selection.Electors?.Index ?? organ, rule.Effects);
        if (rotation.MeetingOf(organ) is not null || !seatFiller.TryReelectJointly(organ, rule))
        {
            reelection.Decide(organ, rule, retiring);
            seatFiller.FillEmpty(organ, rule);
        }
        service.BeginTerm(organ);
        _renewedIn[organ] = clock.Turn;
        if (compiled.Organs[organ].PartOf is { } whole)
            _renewedIn[whole.Index] = clock.Turn;
        electorClasses.Renewed(organ);
        journal.Note(FingerprintEventKind.Renewed, compiled.Organs[organ].Key, (ulong)seats.Size[organ]);
        if (journal.Trace is not null)
            Tell(organ, rule, before);
    }

    private void Tell(int organ, CompiledRule rule, int firstEntry)
    {
        var changed = journal.Trace!.Skip(firstEntry).Count(e => e.Kind == TraceKind.Placed && e.Organ.Index == organ);
        journal.Tell(
            new TraceEntry(new Turn(clock.Turn), TraceKind.Renewed, PersonId.None, PersonId.None, new OrganId(organ), rule.Clause, changed)
            {
                Electors = rule.Selection!.Electors,
                Yes = seats.In(organ) - seats.Vacant[organ],
            }
        );
    }

    /// <summary>Has the delegates of a congress sent, unless that has happened this turn.</summary>
    public void Assemble(int organ)
    {
        if (!compiled.Organs[organ].Counted || WasRenewedThisTurn(organ) || rulebook.RenewalRule(organ) is not { } rule)
            return;
        Renew(organ, rule);
        TermEnded[organ] = false;
    }
}
