namespace Apparat.Simulation;

/// <summary>The people of a run: their traits, positions and membership status.</summary>
internal sealed class Population(CompiledScenario compiled, ChangeCounters revision, RandomDraws draws)
{
    private readonly double[] _lots = new double[compiled.Cadres];
    private readonly Standing[] _standing = new Standing[compiled.Persons];

    // A row per person, a column per trait.
    private readonly double[] _traits = new double[compiled.Persons * TraitSampler.Count];

    // Cadres for whom no trait is drawn begin every run alike, so their rows serve again unless a run has changed one.
    private bool _cadresServeAgain;

    public ReadOnlySpan<Standing> Standing => _standing;

    /// <summary>A bit per head who is not dead.</summary>
    public uint LivingHeads { get; private set; }

    /// <summary>A bit per head who is a member.</summary>
    public uint ActiveHeads { get; private set; }

    public double TraitOf(int person, Trait trait) => _traits[(person * TraitSampler.Count) + (int)trait];

    /// <summary>Where a person stands on each issue.</summary>
    public ReadOnlySpan<double> PositionsOf(int person) =>
        _traits.AsSpan((person * TraitSampler.Count) + (int)Trait.Issue1, compiled.Issues);

    public bool IsActive(int person) => _standing[person] == Model.Standing.Member;

    public void Reset()
    {
        Array.Clear(_standing);
        ActiveHeads = LivingHeads = (uint)((1UL << compiled.HeadCount) - 1);
        DrawTraits();
    }

    public void SetTrait(int person, Trait trait, double value)
    {
        _traits[(person * TraitSampler.Count) + (int)trait] = value;
        if (person >= compiled.People)
            _cadresServeAgain = false;
        revision.MindsChanged();
    }

    public void ClearTraits(int first, int count)
    {
        Array.Clear(_traits, first * TraitSampler.Count, count * TraitSampler.Count);
        revision.MindsChanged();
    }

    public void SetStanding(int person, Standing now)
    {
        _standing[person] = now;
        if (compiled.HeadNumber(new(person)) is >= 0 and var h)
        {
            LivingHeads = now == Model.Standing.Dead ? LivingHeads & ~(1u << h) : LivingHeads | (1u << h);
            ActiveHeads = now == Model.Standing.Member ? ActiveHeads | (1u << h) : ActiveHeads & ~(1u << h);
            revision.LeadersChanged();
        }
        else
        {
            revision.PowersChanged();
        }
    }

    // Who somebody is, is settled on the first day.
    private void DrawTraits()
    {
        var people = compiled.Scenario.Cast.People;
        for (var p = 0; p < people.Length; p++)
        {
            var own = _traits.AsSpan(p * TraitSampler.Count, TraitSampler.Count);
            compiled.Traits.DrawInto(
                own,
                p,
                compiled.PersonKey[p],
                compiled.HeadOf[p] >= 0,
                people[p].Attributes,
                draws.Values,
                draws.Chance
            );
        }
        if (_cadresServeAgain)
            return;
        _cadresServeAgain = !compiled.Traits.DrawsForCadres;
        var cadres = _traits.AsSpan(compiled.People * TraitSampler.Count, compiled.Cadres * TraitSampler.Count);
        compiled.Traits.DrawInto(cadres, compiled.PersonKey.AsSpan(compiled.People, compiled.Cadres), draws.Chance, _lots);
    }
}
