using System.Numerics;

namespace Apparat.Simulation;

/// <summary>The ties of a run, as bonds may change them.</summary>
internal sealed class TieEditor(
    CompiledScenario compiled,
    DeedTracker deeds,
    Population population,
    SeatTable seats,
    LoyaltyTable loyalties,
    ElectorClasses electorClasses,
    BranchMembership membership,
    LeaderPowerOverPersons dependences,
    ConflictMemory struggle,
    OpinionDynamics opinions,
    Situation scene
) : Ties
{
    // In order of key: the order of the file must not reach the fingerprint.
    private readonly PersonId[] _people =
    [
        .. compiled.PeopleByKey.Concat(Enumerable.Range(compiled.People, compiled.Cadres)).Select(i => new PersonId(i)),
    ];
    private readonly PersonId[] _followers = new PersonId[compiled.People + compiled.Cadres];

    // Room for those whose ties grow alike.
    private readonly int[] _growing = new int[Math.Max(1, compiled.Seats)];
    private readonly PersonSet _seated = new PersonSet(compiled.People + compiled.Cadres);

    // Those on whom more weighs than what weighs on their organ: who hold several seats, and heads.
    private readonly PersonSet _apart = new PersonSet(compiled.People + compiled.Cadres);

    // What part of the gap between a tie and a full one is closed now, a place per head.
    private readonly double[] _parts = new double[compiled.HeadCount];

    public override Situation Now => scene;

    /// <summary>Everyone who may have ties, heads included.</summary>
    public ReadOnlySpan<PersonId> People => _people;

    public override ReadOnlySpan<PersonId> Followers(PersonId head)
    {
        if (HeadOf(head) is not (>= 0 and var h))
            return [];
        var n = 0;
        foreach (var person in _people)
        {
            if ((loyalties.TiedTo[person.Index] >> h & 1) != 0)
                _followers[n++] = person;
        }

        return _followers.AsSpan(0, n);
    }

    /// <summary>Everyone who holds a seat of any rank, whether they can act or not; in no order, so that nothing may depend on it.</summary>
    public ReadOnlySpan<int> Seated => _seated.Members;

    public void Reset()
    {
        _seated.Clear();
        _apart.Clear();
    }

    /// <summary>A person has taken or left a seat.</summary>
    public void SeatsChanged(int person)
    {
        var held = seats.Of(person).Length;
        _seated.Put(person, held > 0);
        _apart.Put(person, held > 1 || (held == 1 && compiled.HeadNumber(new PersonId(person)) >= 0));
    }

    /// <summary>A turn of service, tenure and discussion changes ties, standing and positions.</summary>
    public void PassTime()
    {
        foreach (var bond in compiled.Bonds)
            bond.OverTime(this);
        opinions.Discuss();
    }

    public void After(in Deed deed)
    {
        // A leader who cannot act does no favours.
        if (deed.Kind is DeedKind.Placed or DeedKind.Renewed && !population.IsActive(deed.Maker.Index))
            return;
        struggle.After(deed);
        foreach (var bond in compiled.Bonds)
            bond.After(deed, this);
    }

    /// <summary>Credits a seat to the person who gave it or, since only heads have followers, to that person's patron.</summary>
    public void Credit(PersonId person, PersonId maker, double amount)
    {
        if (loyalties.CreditOf(maker.Index, out var part) is >= 0 and var head)
            After(new Deed(DeedKind.Placed, person, compiled.Heads[head], amount * part));
    }

    public override void Owe(PersonId from, PersonId to, double strength)
    {
        var h = HeadOf(to);
        if (h < 0 || from.IsNone || from == to || strength <= loyalties.LoyaltyTo(from.Index, h))
            return;
        Write(from.Index, h, Math.Min(1, strength));
    }

    /// <remarks>Over all who hold a seat of one organ and no other the same heads have the same power.</remarks>
    public override void GrowToThoseAbove(double rate)
    {
        var idle = deeds.IdleHeads();
        foreach (var organ in dependences.OrgansUnderHeads)
        {
            var shares = dependences.OfHolders(organ, out var over);
            FindParts(shares, rate, idle);
            var among = 0;
            foreach (var person in seats.HoldersOf(organ))
            {
                if (person >= 0 && !_apart.Has(person) && population.IsActive(person))
                    _growing[among++] = person;
            }
            loyalties.Grow(_growing.AsSpan(0, among), _parts, over);
        }
        foreach (var person in _apart.Members)
        {
            if (!population.IsActive(person) || HeadOf(new PersonId(person)) >= 0)
                continue;
            var shares = dependences.Of(person, out var over);
            if (over == 0)
                continue;
            FindParts(shares, rate, idle);
            loyalties.Grow([person], _parts, over);
        }
    }

    private void FindParts(ReadOnlySpan<double> shares, double rate, uint idle)
    {
        Lanes.Scale(shares, rate, _parts);
        for (; idle != 0; idle &= idle - 1)
            _parts[BitOperations.TrailingZeroCount(idle)] = 0;
    }

    /// <summary>
    /// Has part of what is owed to one head come to be owed to another, by everyone who owes the first more. The two are left out.
    /// </summary>
    public void Pass(int from, int to, double part)
    {
        var (old, next) = (compiled.Heads[from], compiled.Heads[to]);
        foreach (var follower in Followers(old))
        {
            if (follower != old && follower != next)
                loyalties.Pass(follower.Index, from, to, part);
        }
    }

    public override void PassLeanings(PersonId from, PersonId to, double part)
    {
        if (HeadOf(from) is >= 0 and var old)
            membership.Pass(old, HeadOf(to), part);
    }

    public override void Scale(PersonId from, PersonId to, double factor)
    {
        var h = HeadOf(to);
        if (h >= 0 && from != to && loyalties.LoyaltyTo(from.Index, h) is > 0 and var now)
            Write(from.Index, h, Math.Clamp(now * factor, 0, 1));
    }

    public override void Resent(PersonId from, PersonId to, double amount)
    {
        var h = HeadOf(to);
        if (h < 0 || from == to)
            return;
        electorClasses.TieChanged(from.Index);
        loyalties.Resent(from.Index, h, amount);
    }

    public override void Esteem(PersonId person, double amount)
    {
        var prestige = population.TraitOf(person.Index, Trait.Prestige);
        population.SetTrait(person.Index, Trait.Prestige, Math.Clamp(prestige + amount, 0, 1));
    }

    public override void EsteemByRank(double rate)
    {
        foreach (var person in Seated)
        {
            if (!population.IsActive(person))
                continue;
            var prestige = population.TraitOf(person, Trait.Prestige);
            population.SetTrait(person, Trait.Prestige, Math.Min(1, prestige + (rate * seats.Rank[person] * (1 - prestige))));
        }
    }

    private void Write(int person, int head, double strength)
    {
        loyalties.Set(person, head, strength);
        electorClasses.TieChanged(person);
    }

    private int HeadOf(PersonId person) => compiled.HeadNumber(person);
}
