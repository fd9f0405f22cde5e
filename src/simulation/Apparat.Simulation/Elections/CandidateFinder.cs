using System.Runtime.CompilerServices;

namespace Apparat.Simulation;

/// <summary>Who may take a seat, and who of them is considered for it: all of a small pool, some of a large one, picked by address until there are enough.</summary>
internal sealed class CandidateFinder(
    CompiledScenario compiled,
    LoyaltyTable loyalties,
    AllianceState blocs,
    Population population,
    Clock clock,
    RandomDraws draws,
    SeatTable seats,
    RunEligibility eligibility
)
{
    /// <summary>The most that are considered for one seat.</summary>
    public const int Most = 8;

    private const int Tries = 40;
    private static readonly Purpose Pick = Purpose.Of("candidate");
    private static readonly Purpose LotDraw = Purpose.Of("lot");
    private static readonly Purpose First = Purpose.Of("first holder");
    private readonly PersonId[] _people = new PersonId[Most];
    private readonly ulong[] _keys = new ulong[Most];
    private readonly double[] _picks = new double[Most];
    private readonly PersonId[] _field = new PersonId[BallotPapers.MostCandidates];
    private int _count;
    private int _fieldCount;

    // The pool for the seat: the holders of some seats, a number of other people, and the body to which all must belong.
    private int[] _pool = [];
    private int _others;
    private OrganId? _onlyFrom;

    // Bodies that are filled from the seats of others.
    private readonly bool[] _promotes = [.. compiled.PoolSeats.Select((pool, organ) => pool.Any(s => compiled.SeatOrgan[s] != organ))];
    private readonly (double Below, ulong Lot, int Person)[] _ranking = new (double, ulong, int)[compiled.Seats];
    private readonly PersonSet _fallen = new(compiled.Persons);

    // For each person, a bit per head to whom the scenario ties them.
    private readonly uint[] _comradeOf = OldComrades(compiled);

    // Who was voted out of which organ since it was last renewed.
    private readonly List<(int Person, int Organ)> _refused = new(compiled.Seats);

    /// <summary>Those found last.</summary>
    public ReadOnlySpan<PersonId> People => _people.AsSpan(0, _count);

    /// <summary>Their addresses.</summary>
    public ReadOnlySpan<ulong> Keys => _keys.AsSpan(0, _count);

    /// <summary>Finds those who are considered for a seat that a rule fills; how many they are.</summary>
    public int Find(Seat seat, RuleEffects? rule)
    {
        var organ = seat.Organ.Index;
        Bound(seat, rule);
        var table = _pool.Length + _others;
        _count = 0;
        if (table <= Most)
        {
            // The fallen stand for an office only if nobody else does.
            for (var s = 0; s < table && Sifting > 1 && compiled.Organs[organ].IsOffice; s++)
                Propose(AtTable(s) is >= 0 and var person && !_fallen.Has(person) ? person : -1, organ);
            for (var s = _count == 0 ? 0 : table; s < table; s++)
                Propose(AtTable(s), organ);
            return _count;
        }
        // A pick that hits an empty seat or an ineligible person is passed over.
        var wanted = Math.Clamp((int)draws[compiled.Scenario.Constants.Candidates], 1, Most);
        if (Sifting > 1 && (_onlyFrom is { } from ? compiled.MemberSeats[from.Index].Length > 0 : _promotes[organ]))
        {
            if (_others == 0 && compiled.SeatOrgan[_pool[0]] == compiled.SeatOrgan[_pool[^1]])
                return Foremost(seat, wanted);
            for (var round = 0; _count < wanted && round < 2 * Most; round++)
                Propose(Sifted(seat, round), organ);
        }
        for (var tried = 0; _count < wanted && tried < Tries; tried += _picks.Length)
        {
            draws.Chance.Units(Pick, compiled.SeatKey[compiled.Flat(seat)], clock.Moment, (ulong)tried, _picks);
            for (var i = 0; i < _picks.Length && _count < wanted; i++)
                Propose(AtTable((int)(_picks[i] * table)), organ);
        }
        return _count;
    }

    // The members of one body know each other, and look at the highest among them. A lot decides between equals.
    private int Foremost(Seat seat, int wanted)
    {
        var lot = (ulong)draws.Chance.Below(int.MaxValue, Pick, compiled.SeatKey[compiled.Flat(seat)], clock.Moment);
        var disgraced = Disgraced();
        var n = 0;
        foreach (var from in _pool)
        {
            if (seats.Holder[from] is >= 0 and var person)
                _ranking[n++] = (Follows(person, disgraced) ? 1 : -Stature(person, seat), Key.Mix(lot, compiled.PersonKey[person]), person);
        }
        _ranking.AsSpan(0, n).Sort();
        for (var i = 0; i < n && _count < wanted; i++)
            Propose(_ranking[i].Person, seat.Organ.Index);
        return _count;
    }

    // A past is on file: old comrades of a leader count as that leader's people.
    private bool Follows(int person, uint heads) =>
        heads != 0 && ((_comradeOf[person] & heads) != 0 || (loyalties.PatronOf(person) is >= 0 and var head && (heads >> head & 1) != 0));

    private static uint[] OldComrades(CompiledScenario compiled)
    {
        var heads = new uint[compiled.Persons];
        foreach (var tie in compiled.Scenario.Cast.Ties)
        {
            if (tie.From.Index >= 0 && tie.Strength.Quantile(0.5) > 0 && compiled.HeadNumber(tie.To) is >= 0 and var head)
                heads[tie.From.Index] |= 1u << head;
        }
        return heads;
    }

    // A bit for each contender who is out of favour.
    private uint Disgraced()
    {
        var heads = 0u;
        for (var head = 0; head < compiled.Contenders; head++)
        {
            if (
                blocs.IsInOpposition(head)
                || loyalties.LeaningTo(compiled.Heads[blocs.Strongest].Index, head) < 0
                || _fallen.Has(compiled.Heads[head].Index)
            )
                heads |= 1u << head;
        }
        return heads;
    }

    // The best of a few who are picked at random and may stand; -1 if none may.
    private int Sifted(Seat seat, int round)
    {
        var picks = _picks.AsSpan(0, Sifting);
        draws.Chance.Units(Pick, compiled.SeatKey[compiled.Flat(seat)], clock.Moment, (ulong)(round * Most), picks);
        var (best, most) = (-1, double.NegativeInfinity);
        foreach (var pick in picks)
        {
            var person = AtTable((int)(pick * PoolSize));
            if (person >= 0 && Stature(person, seat) is var stature && stature > most && MayStand(person, seat.Organ.Index))
                (best, most) = (person, stature);
        }
        return best;
    }

    private int Sifting => Math.Clamp((int)draws[compiled.Scenario.Constants.Sifting], 1, Most);

    // Neither the fallen nor those at the top already are on their way up.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double Stature(int person, Seat seat) =>
        _fallen.Has(person)
        || (seats.Rank[person] >= 1 && compiled.Rank[seat.Organ.Index] < 1 && !compiled.Organs[seat.Organ.Index].IsOffice)
            ? -1
            : seats.Rank[person] + population.TraitOf(person, Trait.Prestige);

    /// <summary>Keeps somebody who has been voted out of an organ from a seat there until its next renewal.</summary>
    public void Refuse(int person, int organ)
    {
        _fallen.Put(person, true);
        _refused.Add((person, organ));
    }

    /// <summary>An organ is being renewed: everybody may stand.</summary>
    public void Readmit(int organ)
    {
        for (var i = _refused.Count - 1; i >= 0; i--)
        {
            if (_refused[i].Organ == organ)
                _refused.RemoveAt(i);
        }
    }

    /// <summary>A run begins.</summary>
    public void ReadmitAll()
    {
        _fallen.Clear();
        _refused.Clear();
    }

    /// <summary>Those who stand for several seats together: see <see cref="Enter(PersonId)"/>.</summary>
    public ReadOnlySpan<PersonId> Field => _field.AsSpan(0, _fieldCount);

    /// <summary>Empties the field of those who stand for several seats together.</summary>
    public void ClearField() => _fieldCount = 0;

    /// <summary>Has a person stand, if they do not yet and there is room.</summary>
    public void Enter(PersonId person)
    {
        if (_fieldCount < _field.Length && !Field.Contains(person))
            _field[_fieldCount++] = person;
    }

    /// <summary>Has those stand who are considered for a seat that a rule fills.</summary>
    public void Enter(Seat seat, RuleEffects? rule)
    {
        Find(seat, rule);
        foreach (var person in People)
            Enter(person);
    }

    /// <summary>One of those who may take a seat, by lot; nobody if none is hit in many tries.</summary>
    public PersonId Lot(Seat seat, RuleEffects? rule)
    {
        Bound(seat, rule);
        var organ = seat.Organ.Index;
        var table = _pool.Length + _others;
        var key = compiled.SeatKey[compiled.Flat(seat)];
        for (var j = 0; j < Tries && table > 0; j++)
        {
            var person = AtTable(draws.Chance.Below(table, LotDraw, key, clock.Moment, (ulong)j));
            if (person >= 0 && Eligible(person, organ, _onlyFrom))
                return new PersonId(person);
        }
        return PersonId.None;
    }

    /// <summary>The longest-serving member of a body who may take a seat; between equals rank and esteem decide, then a lot.</summary>
    public PersonId Senior(OrganId body, Seat seat)
    {
        var best = -1;
        var since = int.MaxValue;
        var claim = (Stature: 0.0, Lot: 0.0);
        foreach (var from in compiled.OwnSeats(body.Index))
        {
            var person = seats.Holder[from];
            if (person < 0 || seats.Since[from] > since || !Eligible(person, seat.Organ.Index, body))
                continue;
            var lot = draws.Chance.Unit(LotDraw, compiled.PersonKey[person], clock.Moment, compiled.SeatKey[compiled.Flat(seat)]);
            var own = (Sifting > 1 ? Stature(person, seat) : 0, -lot);
            if (seats.Since[from] < since || own.CompareTo(claim) > 0)
                (best, since, claim) = (person, seats.Since[from], own);
        }
        return new PersonId(best);
    }

    /// <summary>Of those who may take a seat, the highest client of a head, or else the friendliest; nobody if only the head may.</summary>
    public PersonId ClosestTo(int head, Seat seat, RuleEffects? rule)
    {
        Bound(seat, rule);
        var closest = -1;
        for (var slot = 0; slot < PoolSize; slot++)
        {
            var person = AtTable(slot);
            if (person < 0 || person == compiled.Heads[head].Index || !MayStand(person, seat.Organ.Index))
                continue;
            if (closest < 0 || Claim(person).CompareTo(Claim(closest)) > 0)
                closest = person;
        }
        return new PersonId(closest);

        (double RankAsClient, double Leaning, ulong Key) Claim(int person) =>
            (loyalties.PatronOf(person) == head ? seats.Rank[person] : -1, loyalties.LeaningTo(person, head), compiled.PersonKey[person]);
    }

    /// <summary>A cadre by lot for a seat that the record gives to nobody named on the first day.</summary>
    public PersonId Unnamed(int seat)
    {
        for (var j = 0; j < Tries && compiled.Cadres > 0; j++)
        {
            var person = compiled.People + draws.Chance.Below(compiled.Cadres, First, compiled.SeatKey[seat], 0, (ulong)j);
            if (Eligible(person, compiled.SeatOrgan[seat]))
                return new PersonId(person);
        }
        return PersonId.None;
    }

    /// <summary>
    /// Whether a person may be chosen for a seat of an organ: the rules let them, they were not voted out of it since its last renewal, and the
    /// record does not keep them in a branch.
    /// </summary>
    public bool Eligible(int person, int organ, OrganId? onlyFrom = null) =>
        !(_fallen.Has(person) && _refused.Contains((person, organ)))
        && !(clock.IsReplaying && compiled.Record.NamesBoss(person))
        && eligibility.MayTake(new PersonId(person), new OrganId(organ), onlyFrom);

    /// <summary>How many slots the pool of the last seat has: see <see cref="AtTable"/>.</summary>
    public int PoolSize => _pool.Length + _others;

    /// <summary>Whether a person could be considered for the last seat.</summary>
    public bool MayStand(int person, int organ) => Eligible(person, organ, _onlyFrom);

    /// <summary>Adds a person to those found, in place of the last one if there is no room.</summary>
    public void Nominate(PersonId person, int organ)
    {
        if (_count == Most && !People.Contains(person))
            _count--;
        Propose(person.Index, organ);
    }

    private void Propose(int person, int organ)
    {
        if (person < 0 || PersonId.Find(People, new PersonId(person)) >= 0 || !Eligible(person, organ, _onlyFrom))
            return;
        _keys[_count] = compiled.PersonKey[person];
        _people[_count++] = new PersonId(person);
    }

    // A tail may say from whom alone a seat is filled, as far as its share goes. Where nobody is unnamed, the named who hold no seat stand for them.
    private void Bound(Seat seat, RuleEffects? rule)
    {
        var organ = seat.Organ.Index;
        _onlyFrom = eligibility.OnlyFrom(rule, compiled.Flat(seat));
        (_pool, var open) = _onlyFrom is { } from
            ? (compiled.MemberSeats[from.Index], compiled.HasUnseated[from.Index])
            : (compiled.PoolSeats[organ], !compiled.Organs[organ].Closed || compiled.PoolHasUnseated[organ]);
        _others =
            !open ? 0
            : compiled.Cadres > 0 ? compiled.Cadres
            : compiled.People;
    }

    // An empty slot is skipped, so that adding one person disturbs only the picks that hit them.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int AtTable(int slot) =>
        slot < _pool.Length ? seats.Holder[_pool[slot]]
        : compiled.Cadres > 0 ? compiled.People + slot - _pool.Length
        : compiled.PeopleByKey[slot - _pool.Length];
}
