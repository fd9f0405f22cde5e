namespace Apparat.Simulation;

/// <summary>How often each provision is followed, the draw on whether it is this time, and what applies when it is not.</summary>
internal sealed class ProvisionCompliance(CompiledScenario compiled, ChangeCounters revision, Clock clock, RandomDraws draws)
{
    private static readonly Purpose ShareDraw = Purpose.Of("share");
    private readonly double[] _shareNow = new double[compiled.Provisions.Length];

    /// <summary>How often each provision is followed now, from 0 to 1.</summary>
    public ReadOnlySpan<double> ShareNow => _shareNow;

    /// <summary>The turn in which each provision first entered a probability.</summary>
    public int[] FirstUse { get; } = new int[compiled.Provisions.Length];

    /// <summary>Whether the world is only looked at now, so that what is read enters no probability of the run.</summary>
    public bool LooksOnly { get; private set; }

    /// <summary>The share of a provision that is in force this turn.</summary>
    public double ShareOf(CompiledProvision p) => clock.Turn >= p.StruckFrom ? 0 : Math.Clamp(draws.Values[p.ShareSlot], 0, 1);

    /// <summary>Marks that a provision entered a computed probability, unless it <see cref="LooksOnly"/>.</summary>
    public void Use(int provision)
    {
        if (provision >= 0 && FirstUse[provision] > clock.Turn && !LooksOnly)
            FirstUse[provision] = clock.Turn;
    }

    /// <summary>The same of a provision as it is written; one that stands in no clause, as in a reference, always decides.</summary>
    public bool Decides(Provision provision, ulong use) =>
        compiled.ProvisionOf(provision) is not (>= 0 and var index) || Decides(index, use);

    /// <summary>The engine's draw on whether a provision decides this use.</summary>
    public bool Decides(int provision, ulong use) => Decides(provision, use, clock.Moment);

    /// <summary>The same of a use that began at some moment and is still the same: what was refused then is not asked again.</summary>
    public bool Decides(int provision, ulong use, int since)
    {
        var share = _shareNow[provision];
        if (share <= 0)
            return false;
        Use(provision);
        return draws.Chance.Happens(share, ShareDraw, compiled.Provisions[provision].Key, since, use);
    }

    /// <summary>How a body decides under a rule: as its tails say, so far as each of them decides this month.</summary>
    public Decision DecisionOf(RuleEffects rule, OrganId body)
    {
        var decision = new Decision(body, Majority.Simple, Open: true);
        foreach (var (shape, tail) in rule.VoteShapes)
        {
            var shaped = shape.Apply(decision);
            if (shaped != decision && Decides(tail, compiled.Organs[body.Index].Key))
                decision = shaped;
        }
        return decision;
    }

    /// <summary>What decides now where a provision does not: its first reference, or the one its striking names from then on.</summary>
    public RuleEffects? ReferenceOf(int provision) =>
        clock.Turn >= compiled.Provisions[provision].StruckFrom
            ? compiled.Provisions[provision].Successor
            : compiled.Provisions[provision].Reference;

    /// <summary>A provision that an event is yet to enact has no force on the first day.</summary>
    public void Reset()
    {
        Array.Fill(FirstUse, int.MaxValue);
        foreach (var p in compiled.Provisions)
            _shareNow[p.Index] = p.Index >= compiled.FirstEnacted ? 0 : ShareOf(p);
    }

    public void SetShare(int provision, double share)
    {
        _shareNow[provision] = share;
        revision.PowersChanged();
    }

    public void Enact(CompiledRule rule)
    {
        foreach (var provision in ProvisionsOf(rule))
            SetShare(provision.Index, ShareOf(provision));
    }

    public void Repeal(CompiledRule rule)
    {
        foreach (var provision in ProvisionsOf(rule))
            SetShare(provision.Index, 0);
    }

    public void StartLooking() => LooksOnly = true;

    /// <summary>What was worked out while looking must be worked out again where it counts.</summary>
    public void StopLooking()
    {
        LooksOnly = false;
        revision.SeatingChanged();
    }

    private ReadOnlySpan<CompiledProvision> ProvisionsOf(CompiledRule rule) =>
        compiled.Provisions.AsSpan(rule.Provision, 1 + rule.Rule.Tails.Length);
}
