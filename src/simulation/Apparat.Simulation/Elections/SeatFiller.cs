namespace Apparat.Simulation;

/// <summary>Fills seats: by a head, by electors, by branches, by lot, by seniority. Those seated become loyal to those who seated them.</summary>
internal sealed class SeatFiller(
    CompiledScenario compiled,
    DeedTracker deeds,
    Clock clock,
    RandomDraws draws,
    RunJournal journal,
    ProvisionCompliance compliance,
    Population population,
    SeatTable seats,
    ActingOfficerResolver officers,
    LoyaltyTable loyalties,
    MeetingSchedule sittings,
    TieEditor tieBook,
    InterimSeats caretakers,
    SeatEditor seatEditor,
    ConfirmationVotes confirmations,
    CandidateFinder candidates,
    CandidateScorer preferences,
    ElectorateBuilder electorates,
    DelegateSelector delegations,
    AllianceSlateShares sharedLists,
    SingleSeatPoll poll,
    MultiSeatElection jointElection,
    NominationDeeds favourites,
    NamedAppointees appointees,
    TitlesForClients titles,
    Situation scene
) : Ballot
{
    private static readonly Purpose Choice = Purpose.Of("choice");
    private readonly Seat[] _open = new Seat[Math.Max(1, compiled.Seats)];
    private readonly Seat[] _other = new Seat[Math.Max(1, compiled.Seats)];
    private readonly Seat[] _empty = new Seat[Math.Max(1, compiled.Seats)];
    private readonly double[] _utility = new double[CandidateFinder.Most];
    private readonly double[] _luck = new double[CandidateFinder.Most];
    private int _openCount;
    private int _creditHead = -1;
    private double _credit;
    private bool _capture;
    private PersonId _captured;
    private RuleEffects? _rule;
    private RuleEffects? _fallback;
    private Seat _fallbackSeat;

    public override ReadOnlySpan<Seat> Open => _open.AsSpan(0, _openCount);
    public override Situation Now => scene;

    /// <summary>Fills the empty seats of an organ by a rule: up to a number of them, of those that were vacant by some turn.</summary>
    public void FillEmpty(int organ, CompiledRule rule, int most = int.MaxValue, int vacantBy = int.MaxValue)
    {
        var n = 0;
        var holders = seats.HoldersOf(organ);
        for (var k = 0; k < holders.Length; k++)
        {
            if (holders[k] < 0 && n < most && seats.Since[compiled.SeatOffset[organ] + k] <= vacantBy)
                _empty[n++] = new Seat(new OrganId(organ), k);
        }

        n = Math.Min(n, MostAtATime(organ, rule));
        if (n == 0)
            return;
        Fill(rule, _empty.AsSpan(0, n));
        caretakers.Filled(organ, rule);
    }

    /// <summary>Has the maker of a rule fill one seat now, in place of its holder if it has one.</summary>
    public void Appoint(CompiledRule rule, OrganId maker, Seat seat)
    {
        (_rule, journal.Means) = (rule.Effects, rule.Clause);
        Install(rule.Selection!, seat, Named(maker, seat));
        (_rule, journal.Means) = (null, default);
    }

    private int MostAtATime(int organ, CompiledRule rule)
    {
        var most = int.MaxValue;
        foreach (var (cap, tail) in rule.Selection!.Caps)
        {
            if (cap.Most < most && compliance.Decides(tail, compiled.Organs[organ].Key))
                most = cap.Most;
        }
        return most;
    }

    // By the rule where it decides and by its reference elsewhere.
    private void Fill(CompiledRule rule, ReadOnlySpan<Seat> empty)
    {
        var other = 0;
        _openCount = 0;
        foreach (var seat in empty)
        {
            if (rule.Provision < 0 || Decides(rule, compiled.Flat(seat)))
                _open[_openCount++] = seat;
            else
                _other[other++] = seat;
        }
        _rule = rule.Effects;
        journal.Means = rule.Clause;
        if (_openCount > 0)
            FillOpen(rule.Selection!);
        journal.Means = default;
        if (other > 0 && compliance.ReferenceOf(rule.Provision) is SelectionEffects reference)
        {
            _other.AsSpan(0, other).CopyTo(_open);
            _openCount = other;
            _rule = reference;
            FillOpen(reference);
        }
        _rule = null;
    }

    // Whether a vacancy is filled between elections is decided once, when the seat falls empty.
    private bool Decides(CompiledRule rule, int seat) =>
        rule.Selection!.OnlyVacancies
            ? compliance.Decides(rule.Provision, compiled.SeatKey[seat], compiled.Scenario.Calendar.AddressOf(new Turn(seats.Since[seat])))
            : compliance.Decides(rule.Provision, compiled.SeatKey[seat]);

    // Qualifiers name first, then the rule chooses; seats that are counted together come last.
    private void FillOpen(SelectionEffects rule)
    {
        if (rule.Filling is { } filling)
        {
            filling.Fill(this);
            return;
        }

        ElectionCount? together = null;
        foreach (var seat in Open)
        {
            if (Nominee(rule, seat) is { IsNone: false } nominee)
            {
                Install(rule, seat, nominee);
            }
            else if (rule.Electors is not null && CountOf(rule, seat) is { } count)
            {
                together = count;
                PutTogether(seat);
            }
            else
            {
                Install(rule, seat, rule.Choice?.Pick(this, seat) ?? PersonId.None);
            }
        }

        while (together is not null && NextElected(rule.Electors!.Value, together, out var seat, out var winner))
            Install(rule, seat, winner);
    }

    private PersonId Nominee(SelectionEffects rule, Seat seat)
    {
        foreach (var (nomination, _) in rule.Nominations)
        {
            if (nomination.Pick(this, seat) is { IsNone: false } nominee)
                return nominee;
        }

        return PersonId.None;
    }

    private ElectionCount? CountOf(SelectionEffects rule, Seat seat)
    {
        foreach (var (count, tail) in rule.Counts)
        {
            if (Decides(tail, seat))
                return count.Method;
        }

        return null;
    }

    /// <summary>Seats the person chosen, unless a check of the rule refuses them.</summary>
    public void Install(SelectionEffects rule, Seat seat, PersonId chosen)
    {
        foreach (var (check, _) in rule.Checks)
        {
            if (!chosen.IsNone && !check.Lets(this, seat, chosen))
                chosen = PersonId.None;
        }

        Take(seat, chosen);
    }

    /// <summary>Sends the delegates of a counted body.</summary>
    /// <remarks>The share of a delegation is the part of each branch's delegates that follows its leader, so it is not drawn as a whole.</remarks>
    public void Send(int organ, CompiledRule rule)
    {
        _open[0] = new Seat(new OrganId(organ), 0);
        _openCount = 1;
        var struck = rule.Provision >= 0 && compliance.ShareNow[rule.Provision] <= 0;
        var selection = struck && compliance.ReferenceOf(rule.Provision) is SelectionEffects reference ? reference : rule.Selection!;
        FillOpen(selection);
        sharedLists.Bargain(organ);
    }

    public override bool Decides(Provision tail, Seat seat)
    {
        var index = compiled.ProvisionOf(tail);
        if (index < 0 || compliance.Decides(index, compiled.SeatKey[compiled.Flat(seat)]))
            return true;
        if (compliance.ReferenceOf(index) is { } reference)
            (_fallback, _fallbackSeat) = (reference, seat);
        return false;
    }

    public override PersonId Named(OrganId by, Seat seat) =>
        NamedBy(
            Namer(by, seat),
            seat,
            compiled.Organs[by.Index].IsOffice || compiled.HeadOffice[by.Index] < 0 ? 1 : draws[compiled.Scenario.Constants.ListCredit],
            appointees.For(seat)
        );

    // A place on a shared list may be a partner's to give.
    private int Namer(OrganId by, Seat seat)
    {
        var (maker, organ) = (deeds.IfUsed(officers.ActorOf(by.Index), seat.Organ.Index), seat.Organ.Index);
        foreach (var (list, _) in sharedLists.All)
        {
            if (maker < 0 || list.From != by.Index || list.To != organ || !ReferenceEquals(compiled.Rules[list.Rule].Effects, _rule))
                continue;
            var author = loyalties.PatronOf(maker);
            var partner = sharedLists.Naming(organ, author, compiled.SeatKey[compiled.Flat(seat)]);
            return partner == author ? maker : compiled.Heads[partner].Index;
        }
        return maker;
    }

    public override PersonId NamedByItsMember(OrganId tier, Seat seat)
    {
        var members = seats.HoldersOf(tier.Index);
        var part = members.Length * seat.Number / Math.Max(1, seats.In(seat.Organ.Index));
        return part < members.Length ? NamedBy(members[part], seat, credit: 1, nextInLine: null) : PersonId.None;
    }

    private PersonId NamedBy(int maker, Seat seat, double credit, PersonId? nextInLine)
    {
        if (maker < 0 || !population.IsActive(maker))
            return PersonId.None;
        var n = candidates.Find(seat, _rule);
        if (n == 0)
            return PersonId.None;
        var utility = _utility.AsSpan(0, n);
        preferences.OfMaker(maker, seat, candidates.People, utility);
        var winner = favourites.NamedBy(maker, seat.Organ) ?? nextInLine ?? Best(seat, utility);
        _creditHead = loyalties.CreditOf(maker, out var part);
        _credit = credit * part;
        return winner;
    }

    public override PersonId Voted(OrganId by, Seat seat, Majority? majority)
    {
        var fallback = _fallbackSeat == seat && !_capture ? _fallback : null;
        _fallback = null;
        return fallback is SelectionEffects instead ? Captured(instead, seat) : Polled(electorates.Call(by.Index), seat, majority, by);
    }

    public override void PutTogether(Seat seat) => jointElection.Put(seat);

    public override bool NextElected(OrganId by, ElectionCount count, out Seat seat, out PersonId winner)
    {
        var any = jointElection.Next(by, count, _rule, out seat, out winner, out var head);
        if (any)
            OweVotesTo(head);
        return any;
    }

    /// <summary>
    /// Elects an organ again where its papers are counted together: those sitting stand beside the others and keep their seats if they
    /// win. False if the rule has no such count, or does not decide this time.
    /// </summary>
    public bool TryReelectJointly(int organ, CompiledRule rule)
    {
        if (jointElection.CountOf(rule, organ) is not { } count)
            return false;
        _rule = rule.Effects;
        journal.Means = rule.Clause;
        for (var from = 0; from < seats.In(organ); from += MultiSeatPoll.MostSeats)
            jointElection.Reelect(new OrganId(organ), from, Math.Min(seats.In(organ), from + MultiSeatPoll.MostSeats), rule, count, this);
        journal.Means = default;
        _rule = null;
        return true;
    }

    /// <summary>The seat given next is owed to a head whose followers voted for it; -1 for nobody.</summary>
    public void OweVotesTo(int head) => (_creditHead, _credit) = (head, draws[compiled.Scenario.Constants.VotesCredit]);

    public override PersonId ChosenByBranch(Seat seat) => Polled(electorates.CallBranch(seat), seat, majority: null, by: null);

    public override PersonId Lot(Seat seat)
    {
        _creditHead = -1;
        return candidates.Lot(seat, _rule);
    }

    public override PersonId Senior(OrganId body, Seat seat)
    {
        _creditHead = -1;
        return candidates.Senior(body, seat);
    }

    public override bool MeetsWithin(OrganId body, int days) => sittings.MeetsWithin(body, days);

    public override bool Agrees(Decision by, Seat seat, PersonId person) => Agrees(by, seat, person, _rule);

    /// <summary>The same under another rule than the one that is filling seats.</summary>
    public bool Agrees(Decision by, Seat seat, PersonId person, RuleEffects? rule) =>
        confirmations.Agrees(by, seat, person, rule, _creditHead);

    public override void Take(Seat seat, PersonId winner)
    {
        if (_capture)
        {
            _captured = winner;
            return;
        }
        if (titles.HandOn(winner, seat, _rule) is { IsNone: false } client)
            (_creditHead, _credit, winner) = (compiled.HeadNumber(winner), 1, client);
        if (winner.IsNone || !confirmations.AllAgree(seat, winner, _creditHead))
            return;
        if (_creditHead >= 0 && !population.IsActive(compiled.Heads[_creditHead].Index))
            _creditHead = -1;
        appointees.Send(winner, seat);
        journal.Hand = _creditHead < 0 ? -1 : compiled.Heads[_creditHead].Index;
        seatEditor.Place(winner, seat);
        journal.Hand = -1;
        if (_creditHead >= 0)
            tieBook.After(new Deed(DeedKind.Placed, winner, compiled.Heads[_creditHead], _credit));
        _creditHead = -1;
    }

    public override void Delegate(OrganId leaders, OrganId body, Provision by, bool byLot) => delegations.Send(leaders, body, by, byLot);

    private PersonId Captured(SelectionEffects rule, Seat seat)
    {
        var (kept, first) = (_openCount, _open[0]);
        _open[0] = seat;
        _openCount = 1;
        _capture = true;
        _captured = PersonId.None;
        FillOpen(rule);
        _capture = false;
        _open[0] = first;
        _openCount = kept;
        return _captured;
    }

    private PersonId Polled(VoterTable electors, Seat seat, Majority? majority, OrganId? by)
    {
        candidates.Find(seat, _rule);
        favourites.Nominate((_rule as SelectionEffects)?.Electors, seat.Organ);
        if (candidates.People.IsEmpty || poll.Winner(electors, seat, majority, out var head, by) is not (>= 0 and var winner))
            return PersonId.None;
        OweVotesTo(candidates.People.Length > 1 ? head : -1);
        return candidates.People[winner];
    }

    private PersonId Best(Seat seat, ReadOnlySpan<double> utility)
    {
        var luck = _luck.AsSpan(0, utility.Length);
        draws.Chance.Gumbels(Choice, candidates.Keys, clock.Moment, compiled.SeatKey[compiled.Flat(seat)], luck);
        for (var c = 0; c < luck.Length; c++)
            luck[c] += utility[c];
        return candidates.People[Lanes.FirstOfGreatest(luck)];
    }
}
