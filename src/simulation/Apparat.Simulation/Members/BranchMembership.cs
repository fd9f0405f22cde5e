namespace Apparat.Simulation;

/// <summary>The ordinary members: how many each branch has and whom they lean to, moved by the press and by those who join.</summary>
internal sealed class BranchMembership(
    CompiledScenario compiled,
    ChangeCounters revision,
    Population population,
    SeatTable seats,
    LoyaltyTable loyalties
)
{
    private static readonly Purpose LeaningDraw = Purpose.Of("leaning");

    private readonly int _leaders = Array.FindIndex(compiled.Organs, o => o.LeadsBranches);

    // To whom leanings move, a share per head.
    private readonly double[] _press = new double[compiled.HeadCount];

    /// <summary>How many members each branch has.</summary>
    public double[] BranchMembers { get; } = new double[compiled.Scenario.Cast.Branches.Length];

    /// <summary>The share of each branch (row) that leans to each head (column).</summary>
    public double[] Leaning { get; } = new double[compiled.Scenario.Cast.Branches.Length * compiled.HeadCount];

    /// <summary>How many members there are.</summary>
    public double Size
    {
        get
        {
            var all = 0.0;
            foreach (var m in BranchMembers)
                all += m;
            return all;
        }
    }

    /// <summary>How many branches exist on the first day. The others are founded when the body that leads them has a seat for them.</summary>
    public int FirstBranches => _leaders < 0 ? BranchMembers.Length : Math.Min(BranchMembers.Length, compiled.Organs[_leaders].Seats);

    /// <summary>Branches that have just got a seat begin with the members that the scenario gives them.</summary>
    public void FoundBranches()
    {
        for (var b = FirstBranches; b < BranchMembers.Length && b < seats.Size[_leaders]; b++)
        {
            if (BranchMembers[b] == 0)
                BranchMembers[b] = compiled.Scenario.Cast.Branches[b].Members;
        }
    }

    /// <summary>Share of all members that leans to a head.</summary>
    public double LeaningTo(int head)
    {
        double all = 0,
            sum = 0;
        for (var b = 0; b < BranchMembers.Length; b++)
        {
            all += BranchMembers[b];
            sum += BranchMembers[b] * Leaning[(b * compiled.HeadCount) + head];
        }
        return all <= 0 ? 0 : sum / all;
    }

    /// <summary>Moves the leanings of every branch toward one head: s + rate (press - s).</summary>
    public void Sway(int head, double rate)
    {
        Array.Clear(_press);
        _press[head] = 1;
        Lanes.Approach(Leaning, _press, Math.Min(1, rate));
        revision.MindsChanged();
    }

    /// <summary>Moves the leanings of every branch toward equal shares of all contenders who are still members.</summary>
    public void SwayEvenly(double rate)
    {
        var active = 0;
        for (var h = 0; h < compiled.Contenders; h++)
            active += population.IsActive(compiled.Heads[h].Index) ? 1 : 0;
        if (active == 0)
            return;
        for (var h = 0; h < _press.Length; h++)
            _press[h] = h < compiled.Contenders && population.IsActive(compiled.Heads[h].Index) ? 1.0 / active : 0;
        Lanes.Approach(Leaning, _press, Math.Min(1, rate));
        revision.MindsChanged();
    }

    /// <summary>A part of those who lean to a head come to lean to nobody.</summary>
    public void FallAway(int head, double part)
    {
        for (var at = head; at < Leaning.Length; at += compiled.HeadCount)
            Leaning[at] *= 1 - Math.Clamp(part, 0, 1);
        revision.MindsChanged();
    }

    /// <summary>Every branch grows by a share of its members; recruits defer to the head its leader follows.</summary>
    public void Grow(double growth, double deference)
    {
        Lanes.Scale(BranchMembers, 1 + growth, BranchMembers);
        for (var b = 0; b < BranchMembers.Length; b++)
            Defer(b, deference, growth / (1 + growth));
        revision.MindsChanged();
    }

    /// <summary>Members join a branch; -1 spreads them over all in proportion.</summary>
    public void Enrol(int branch, double members, double deference)
    {
        var all = Size;
        for (var b = 0; b < BranchMembers.Length; b++)
        {
            if (branch < 0)
                Join(b, all > 0 ? members * BranchMembers[b] / all : 0, deference);
            else if (b == branch)
                Join(b, members, deference);
        }
    }

    public void DrawFirstDay(RandomDraws draws)
    {
        var branches = compiled.Scenario.Cast.Branches;
        Array.Clear(Leaning);

        for (var b = 0; b < branches.Length; b++)
        {
            BranchMembers[b] = b < FirstBranches ? branches[b].Members : 0;
            foreach (var leaning in branches[b].Leanings)
            {
                if (compiled.HeadNumber(leaning.Head) is not (>= 0 and var head))
                    continue;
                var lot = draws.Chance.Open(LeaningDraw, Key.Mix(branches[b].Key, compiled.PersonKey[leaning.Head.Index]), 0);
                Leaning[(b * compiled.HeadCount) + head] = Math.Clamp(leaning.Share.Quantile(lot), 0, 1);
            }

            // Each head's part is drawn from a range of its own: together they are no more than everybody.
            var row = Leaning.AsSpan(b * compiled.HeadCount, compiled.HeadCount);
            if (Committed(b) is > 1 and var sum)
                Lanes.Scale(row, 1 / sum, row);
        }
    }

    /// <summary>The share of a branch that leans to any head.</summary>
    public double Committed(int branch)
    {
        var sum = 0.0;
        foreach (var share in Leaning.AsSpan(branch * compiled.HeadCount, compiled.HeadCount))
            sum += share;
        return sum;
    }

    private void Join(int branch, double members, double deference)
    {
        BranchMembers[branch] += members;
        if (members > 0)
            Defer(branch, deference, members / BranchMembers[branch]);
    }

    // s <- (m s + g m [(1 - omega) s + omega e]) / (m + g m), e the head whom the branch's leader follows, g / (1 + g) the part that is new.
    private void Defer(int branch, double deference, double part)
    {
        if (deference <= 0 || part <= 0 || _leaders < 0 || branch >= compiled.SeatsOf(_leaders))
            return;
        var leader = seats.Holder[compiled.SeatOffset[_leaders] + branch];
        if (leader >= 0 && loyalties.PatronOf(leader) is >= 0 and var head)
        {
            var rate = Math.Min(1, deference) * part;
            var row = Leaning.AsSpan(branch * _press.Length, _press.Length);
            Lanes.Scale(row, 1 - rate, row);
            row[head] += rate;
        }
    }

    /// <summary>Has a part of those who lean to one head lean to another, -1 for none, and the rest to nobody.</summary>
    public void Pass(int from, int to, double part)
    {
        for (var b = 0; b < BranchMembers.Length; b++)
        {
            var row = Leaning.AsSpan(b * compiled.HeadCount, compiled.HeadCount);
            if (to >= 0)
                row[to] += part * row[from];
            row[from] = 0;
        }
        revision.MindsChanged();
    }
}
