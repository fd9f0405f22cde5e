namespace Apparat.Simulation;

/// <summary>What happens to those who sit when a term ends: they are confirmed one by one, or a new list leaves some of them out.</summary>
internal sealed class Reelection(
    CompiledScenario compiled,
    DeedTracker deeds,
    AllianceSlateShares sharedLists,
    Clock clock,
    RandomDraws draws,
    ProvisionCompliance compliance,
    SeatTable seats,
    ActingOfficerResolver officers,
    LoyaltyTable loyalties,
    TieEditor tieBook,
    StaggeredTermRotation rotation,
    ServiceHistory service,
    SeatEditor seatEditor,
    MotionVoteRunner floor,
    MoverSelector agenda,
    RunEligibility eligibility,
    ElectorateBuilder electorates
)
{
    private static readonly Purpose Opening = Purpose.Of("opening");
    private readonly Unseating _unseating = new();
    private PowerEffects? _unseatingEffects;
    private readonly int[] _sitting = new int[compiled.Seats];
    private readonly double[] _merit = new double[compiled.Seats];
    private readonly double[] _support = new double[compiled.Seats];
    private readonly ulong[] _tie = new ulong[compiled.Seats];

    /// <summary>Finds those whose term ends now, and gives their number.</summary>
    public int FindRetiring(int organ) => rotation.Retiring(organ, _sitting.AsSpan(0, Sitting(organ)));

    /// <summary>
    /// When a term ends, anyone who may not stand again leaves. Those who leave a body that fills its own seats still elect their
    /// successors.
    /// </summary>
    public void EndTerm(int organ, int electors, RuleEffects? by = null)
    {
        if (!service.IsRecorded(organ))
            return;
        electorates.Of(electors);
        service.ForgetShortTerms(organ);
        for (var k = 0; k < seats.In(organ); k++)
        {
            var seat = compiled.SeatOffset[organ] + k;
            if (seats.Holder[seat] is >= 0 and var person && rotation.Stands(organ, seat) && !eligibility.MayKeep(person, seat, by))
                seatEditor.Vacate(new Seat(new OrganId(organ), k));
        }
    }

    /// <summary>Decides which of those found retiring stay.</summary>
    public void Decide(int organ, CompiledRule rule, int retiring)
    {
        var standing = StillSitting(retiring);
        if (rule.Selection!.ConfirmsSitting)
            ConfirmSitting(organ, rule, rule.Selection, standing);
        else if (rule.Selection.Successions.Length > 0)
            MakeWay(standing);
        else
            OpenSome(organ, rule, standing);
        KeepCredit(organ);
    }

    /// <summary>Credits a recorded appointment to one of the leaders behind the body's list.</summary>
    public void CreditListed(int person, int organ)
    {
        if (ListMaker(organ).Maker != person && ListCredit(organ, out var head) is > 0 and var credit)
            tieBook.After(new Deed(DeedKind.Placed, new PersonId(person), Sponsor(organ, head, person), credit));
    }

    private PersonId Sponsor(int organ, int author, int person) => compiled.Heads[sharedLists.Sponsor(organ, author, person)];

    // 0 if nobody has it.
    private double ListCredit(int organ, out int head)
    {
        var (maker, share, provision) = ListMaker(organ);
        head = maker < 0 || share <= 0 ? -1 : loyalties.PatronOf(maker);
        if (head < 0)
            return 0;
        compliance.Use(provision);
        return draws[compiled.Scenario.Constants.ListCredit] * share * loyalties.LoyaltyTo(maker, head);
    }

    // The electors' agenda setter may speak against a sitting contender, if that pays, and then there is a vote. Everybody else is
    // confirmed without one.
    private void ConfirmSitting(int organ, CompiledRule rule, SelectionEffects selection, int n)
    {
        var electors = selection.Electors ?? new OrganId(organ);
        var decision = compliance.DecisionOf(selection, electors) with { Majority = Majority.Simple };
        var setter = agenda.Setter(electors.Index, index: 0);
        for (var i = 0; i < n; i++)
        {
            var seat = _sitting[i];
            if (seats.Holder[seat] is not (>= 0 and var person))
                continue;
            var move = new Move(rule.Clause, rule.Number, setter, new PersonId(person), organ, seat - compiled.SeatOffset[organ], decision)
            {
                Kind = MoveKind.Removal,
                Bias = -0.5,
            };
            var unseating = UnseatingFrom(seat);
            var opposed = !setter.IsNone && setter.Index != person && compiled.IsContender(person) && floor.IsWorthMoving(move, unseating);
            // Only one name of a list is contested.
            if (opposed && AsList)
                setter = PersonId.None;
            if (eligibility.MayKeep(person, seat, rule.Effects) && !(opposed && floor.PutToVote(move, unseating)))
                continue;
            if (seats.Holder[seat] == person)
                seatEditor.Empty(seat);
        }
    }

    private void MakeWay(int standing)
    {
        foreach (var seat in _sitting.AsSpan(0, standing))
            seatEditor.Empty(seat);
    }

    // A list starts from those sitting; a share tau of their seats is opened against them, those least loyal to its partners first.
    private void OpenSome(int organ, CompiledRule rule, int n)
    {
        n = StillEligible(rule, n);
        var tau = draws[compiled.Scenario.Pace.Opened];
        var key = compiled.Organs[organ].Key;
        var open = (int)((tau * n) + (double.IsInteger(tau * n) ? 0 : draws.Chance.Unit(Opening, key, clock.Moment)));
        // Asking who makes the list counts as a use of a deputy's clause, even if no seat is opened.
        var hasList = ListMaker(organ).Provision >= 0;
        if (open == 0)
            return;
        var electors = rule.Selection!.Electors?.Index ?? organ;
        if (n == 1 && electors == organ && !hasList)
            seatEditor.Empty(_sitting[0]);
        else
            OpenWeakest(organ, rule, electors, n, open);
    }

    // Of n who sit, those lose their seats whom the list's maker favours least or, without a list, the electors support least.
    private void OpenWeakest(int organ, CompiledRule rule, int electors, int n, int open)
    {
        var key = compiled.Organs[organ].Key;
        var (maker, share, provision) = ListMaker(organ);
        electorates.Muster(electors);
        for (var i = 0; i < n; i++)
        {
            var person = seats.Holder[_sitting[i]];
            (_merit[i], _support[i]) = (Favour(person, maker), electorates.Support(person));
            _tie[i] = Key.Mix(compiled.PersonKey[person], Key.Mix(key, (ulong)clock.Moment));
            if (person == maker || (AsList && HoldsHigherSeat(person, organ)))
                _merit[i] = _support[i] = double.PositiveInfinity;
        }
        var heads = 0;
        for (var i = 0; i < open && n > 0; i++)
        {
            var byList = provision >= 0 && share > 0 && compliance.Decides(provision, Key.Mix(Key.Mix(key, Opening.Key), (ulong)i));
            var merit = byList ? _merit : _support;
            var at = -1;
            var least = double.PositiveInfinity;
            for (var s = 0; s < n; s++)
            {
                if (merit[s] < least || (merit[s] == least && at >= 0 && _tie[s] < _tie[at]))
                    (at, least) = (s, merit[s]);
            }
            if (at < 0)
                break;
            var dropped = seats.Holder[_sitting[at]];
            if (!byList || !compiled.IsContender(dropped) || (heads++ < 3 && Ratified(organ, rule, maker, dropped)))
                seatEditor.Empty(_sitting[at]);
            n--;
            (_sitting[at], _merit[at], _support[at], _tie[at]) = (_sitting[n], _merit[n], _support[n], _tie[n]);
        }
        double Favour(int person, int by)
        {
            var h = by >= 0 ? loyalties.PatronOf(by) : -1;
            return h < 0 ? 0 : sharedLists.Favour(organ, h, person);
        }
    }

    private bool AsList => draws[compiled.Scenario.Constants.WholeList] > 0;

    private bool HoldsHigherSeat(int person, int organ)
    {
        foreach (var seat in seats.Of(person))
        {
            if (compiled.Rank[compiled.SeatOrgan[seat]] > compiled.Rank[organ])
                return true;
        }
        return false;
    }

    // A list that drops a contender is voted on: the electors may send it back to open nominations.
    private bool Ratified(int organ, CompiledRule rule, int maker, int dropped)
    {
        var electors = rule.Selection!.Electors ?? new OrganId(organ);
        var decision = compliance.DecisionOf(rule.Effects, electors) with { Majority = Majority.Simple };
        var move = new Move(rule.Clause, rule.Number, new PersonId(maker), new PersonId(dropped), organ, 0, decision)
        {
            Kind = MoveKind.Removal,
            Bias = -0.5,
        };
        var unseating = UnseatingFrom(seats.SeatOf(dropped, organ));
        return floor.IsWorthMoving(move, unseating) && floor.PutToVote(move, unseating);
    }

    private (int Maker, double Share, int Provision) ListMaker(int organ)
    {
        if (compiled.Holds(Hold.List, organ) is not [var list, ..])
            return (-1, 0, -1);
        // Where nobody holds the office there is no list.
        return deeds.IfUsed(officers.ActorOf(list.From), organ) is >= 0 and var maker
            ? (maker, compliance.ShareNow[list.Provision], list.Provision)
            : (-1, 0, -1);
    }

    // Those who may not be listed again leave.
    private int StillEligible(CompiledRule rule, int standing)
    {
        foreach (var seat in _sitting.AsSpan(0, standing))
        {
            if (!eligibility.MayKeep(seats.Holder[seat], seat, rule.Effects))
                seatEditor.Empty(seat);
        }
        return StillSitting(standing);
    }

    // Leaves out those who had to leave.
    private int StillSitting(int standing)
    {
        var n = 0;
        foreach (var seat in _sitting.AsSpan(0, standing))
        {
            if (seats.Holder[seat] >= 0)
                _sitting[n++] = seat;
        }
        return n;
    }

    private int Sitting(int organ)
    {
        var n = 0;
        for (var k = 0; k < Math.Min(seats.Size[organ], compiled.SeatsOf(organ)); k++)
        {
            if (seats.Holder[compiled.SeatOffset[organ] + k] >= 0)
                _sitting[n++] = compiled.SeatOffset[organ] + k;
        }
        return n;
    }

    // Those who keep their seats are grateful to one of the leaders behind the list.
    private void KeepCredit(int organ)
    {
        if (ListCredit(organ, out var head) is not (> 0 and var credit))
            return;
        var n = Sitting(organ);
        for (var i = 0; i < n; i++)
        {
            if (!rotation.Stands(organ, _sitting[i]))
                continue;
            var person = seats.Holder[_sitting[i]];
            tieBook.After(new Deed(DeedKind.Renewed, new PersonId(person), Sponsor(organ, head, person), credit));
        }
    }

    private PowerEffects UnseatingFrom(int seat)
    {
        _unseating.Seat = compiled.AsSeat(seat);
        return _unseatingEffects ??= new(_unseating);
    }
}
