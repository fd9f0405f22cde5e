namespace Apparat.Simulation;

/// <summary>
/// Bodies of ordinary members, who are counted and are nobody by name: how many there are, and of those who turn up at a meeting
/// how many lean to which head. They lean as the members of the branches do; without branches they follow nobody.
/// </summary>
internal sealed class OrdinaryMemberCounts(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    SeatTable seats,
    ElectorClasses electorClasses,
    BranchMembership membership,
    NewMemberCohorts newcomers,
    ProxyVotes proxies,
    ProvisionCompliance compliance
)
{
    private static readonly Purpose TurnUp = Purpose.Of("members who turn up");
    private readonly double[] _lots = new double[compiled.HeadCount + 1];
    private readonly (ArrearsNorm Norm, CompiledRule Rule)[][] _arrears = compiled.EffectsBy<ArrearsNorm>(n => n.Members);
    private readonly int[] _absent = new int[compiled.HeadCount + 1];

    /// <summary>Whether an organ is a body of ordinary members.</summary>
    public bool Is(int organ) => compiled.CountSlot[organ] >= 0;

    /// <summary>How many members it has, those who wait for their vote included.</summary>
    public int Size(int organ) => (int)Math.Round(First(organ) + newcomers.Members(organ));

    /// <summary>How many an organ is of, empty seats included: a joint meeting of those of its parts, members who are counted of all there are.</summary>
    public int SizeOf(int organ)
    {
        organ = compiled.WhoMeets(organ);
        if (Is(organ))
            return Size(organ);
        var size = seats.Size[organ];
        foreach (var part in compiled.Joins[organ])
            size += seats.Size[part];
        return size;
    }

    /// <summary>How many of them have a vote.</summary>
    public int Entitled(int organ)
    {
        var all = (double)First(organ);
        foreach (var joined in newcomers.Voting(organ))
            all += joined;
        return (int)Math.Round(all);
    }

    /// <summary>Share of those who have a vote that leans to a head.</summary>
    public double LeaningTo(int organ, int head)
    {
        var joined = newcomers.Voting(organ);
        var others = First(organ) + (joined.IsEmpty ? 0 : joined[^1]);
        var led = joined.IsEmpty ? 0 : joined[head];
        return ((others * membership.LeaningTo(head)) + led) / Entitled(organ);
    }

    /// <summary>Sorts the members who turn up into classes of electors, once a turn.</summary>
    public void Assemble(int organ)
    {
        if (electorClasses.SortedIn[organ] == clock.Turn || compiled.Organs[organ].Counted)
            return;
        var free = compiled.HeadCount + 1;
        var counts = electorClasses.Empty(organ);
        electorClasses.FollowInTurn(compiled.ClassOffset[organ] + free);
        Gather(organ, counts[free..]);
        electorClasses.Assembled(organ, clock.Turn);
    }

    /// <summary>
    /// Those who turn up this month, by the head they lean to, with the votes they hold for others; the last place is theirs who follow nobody.
    /// </summary>
    /// <remarks>Each member comes with the body's turnout, so that of n who lean to a head a binomial number is there.</remarks>
    public void Gather(int organ, Span<int> counts)
    {
        var slot = compiled.TurnoutSlot[organ];
        var turnout = slot < 0 ? 1 : Math.Clamp(draws.Values[slot], 0, 1);
        All(organ, counts);
        draws.Chance.Opens(TurnUp, compiled.Organs[organ].Key, clock.Moment, 0, _lots);
        for (var h = 0; h <= compiled.HeadCount; h++)
        {
            var there = Chance.Binomial(counts[h], turnout, _lots[h]);
            (_absent[h], counts[h]) = (counts[h] - there, there);
        }
        proxies.Add(organ, _absent, counts[..(compiled.HeadCount + 1)]);
    }

    /// <summary>All who have a vote, by the head they lean to; the last place is theirs who follow nobody.</summary>
    public void All(int organ, Span<int> counts)
    {
        var (n, paidUp) = (Entitled(organ), PaidUp(organ));
        var joined = newcomers.Voting(organ);
        var others = First(organ) + (joined.IsEmpty ? 0 : joined[^1]);
        var (leaning, led, passed) = (0.0, 0.0, 0);
        for (var h = 0; h <= compiled.HeadCount; h++)
        {
            leaning = h < compiled.HeadCount ? leaning + membership.LeaningTo(h) : 1;
            led += h < compiled.HeadCount && !joined.IsEmpty ? joined[h] : 0;
            var upTo = Math.Min(n, (int)Math.Round((others * Math.Min(1, leaning)) + led));
            counts[h] = (int)Math.Round(upTo * paidUp) - (int)Math.Round(passed * paidUp);
            passed = upTo;
        }
    }

    // The part of the members who have not lost their vote through arrears.
    private double PaidUp(int organ)
    {
        foreach (var (arrears, rule) in _arrears[organ])
        {
            if (compliance.Decides(rule.Provision, compiled.Organs[organ].Key))
                return 1 - Math.Clamp(draws[arrears.Behind], 0, 1);
        }
        return 1;
    }

    private int First(int organ) => Math.Max(1, (int)Math.Round(draws.Values[compiled.CountSlot[organ]]));
}
