namespace Apparat.Simulation;

/// <summary>Seats filled by one count of ballot papers: those put together as a rule comes to them, or all of an organ elected again.</summary>
internal sealed class MultiSeatElection(
    CompiledScenario compiled,
    ProvisionCompliance compliance,
    Population population,
    SeatTable seats,
    SeatEditor seatEditor,
    RunEligibility eligibility,
    CandidateFinder candidates,
    MultiSeatPoll paperPoll
)
{
    private readonly Seat[] _seats = new Seat[Math.Max(1, compiled.Seats)];
    private readonly (PersonId Person, int Head)[] _elected = new (PersonId, int)[BallotPapers.MostCandidates];
    private int _put;
    private int _handedOut;
    private int _countedFrom;
    private int _counted;
    private int _electedCount;

    /// <summary>Keeps a seat to be filled together with others.</summary>
    public void Put(Seat seat) => _seats[_put++] = seat;

    /// <summary>The next of the seats put together, its winner, and the head who gets the credit. The papers are counted at the first call.</summary>
    /// <returns>False if all of them have been handed out.</returns>
    public bool Next(OrganId by, ElectionCount count, RuleEffects? rule, out Seat seat, out PersonId winner, out int head)
    {
        if (_handedOut == _put)
        {
            _put = _handedOut = _counted = 0;
            (seat, winner, head) = (default, PersonId.None, -1);
            return false;
        }
        if (_handedOut == _counted)
            CountNext(by, count, rule);
        var place = _handedOut - _countedFrom;
        seat = _seats[_handedOut++];
        (winner, head) = place < _electedCount ? _elected[place] : (PersonId.None, -1);
        return true;
    }

    // The seats that come next, as many as are counted together.
    private void CountNext(OrganId by, ElectionCount count, RuleEffects? rule)
    {
        var together = _seats.AsSpan(_counted, Math.Min(MultiSeatPoll.MostSeats, _put - _counted));
        candidates.ClearField();
        foreach (var seat in together)
            candidates.Enter(seat, rule);
        _electedCount = paperPoll.Elect(by.Index, together[0], together.Length, count, DrawsLots(rule, by.Index), _elected);
        (_countedFrom, _counted) = (_counted, _counted + together.Length);
    }

    /// <summary>How the papers of an organ are counted together under a rule; null if the rule has no such count, or does not decide this time.</summary>
    public ElectionCount? CountOf(CompiledRule rule, int organ)
    {
        var use = compiled.Organs[organ].Key;
        if (rule.Selection!.Electors is null || (rule.Provision >= 0 && !compliance.Decides(rule.Provision, use)))
            return null;
        foreach (var (count, tail) in rule.Selection.Counts)
        {
            if (compliance.Decides(tail, use))
                return count.Method;
        }
        return null;
    }

    /// <summary>
    /// Holds a new election for some seats. Those sitting stand with the others and keep their seats if they win.
    /// </summary>
    public void Reelect(OrganId organ, int from, int to, CompiledRule rule, ElectionCount count, SeatFiller filler)
    {
        candidates.ClearField();
        for (var k = from; k < to; k++)
        {
            if (
                seats.HoldersOf(organ.Index)[k] is >= 0 and var person
                && population.IsActive(person)
                && eligibility.MayKeep(person, compiled.Flat(new Seat(organ, k)), rule.Effects)
            )
                candidates.Enter(new PersonId(person));
        }
        for (var k = from; k < to; k++)
            candidates.Enter(new Seat(organ, k), rule.Effects);
        var electors = rule.Selection!.Electors!.Value.Index;
        _electedCount = paperPoll.Elect(electors, new Seat(organ, from), to - from, count, DrawsLots(rule.Effects, electors), _elected);
        for (var k = from; k < to; k++)
        {
            if (seats.HoldersOf(organ.Index)[k] is >= 0 and var person && !IsElected(person))
                seatEditor.Vacate(new Seat(organ, k));
        }
        for (var i = 0; i < _electedCount; i++)
        {
            var seat = seats.HoldersOf(organ.Index)[from..to].IndexOf(-1);
            if (seats.Sits(_elected[i].Person.Index, organ.Index) || seat < 0)
                continue;
            filler.OweVotesTo(_elected[i].Head);
            filler.Install(rule.Selection, new Seat(organ, from + seat), _elected[i].Person);
        }
    }

    private bool IsElected(int person)
    {
        foreach (var (elected, _) in _elected.AsSpan(0, _electedCount))
        {
            if (elected.Index == person)
                return true;
        }
        return false;
    }

    private bool DrawsLots(RuleEffects? rule, int organ)
    {
        foreach (var (_, tail) in rule?.Lots ?? [])
        {
            if (compliance.Decides(tail, compiled.Organs[organ].Key))
                return true;
        }
        return false;
    }
}
