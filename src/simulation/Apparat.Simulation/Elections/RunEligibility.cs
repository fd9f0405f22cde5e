namespace Apparat.Simulation;

/// <summary>Who may take and keep a seat in a run, where each rule is followed as often as its share says.</summary>
internal sealed class RunEligibility(CompiledScenario compiled, ProvisionCompliance compliance, SeatTable seats, Situation scene)
    : SeatEligibility(compiled.Scenario.Charter)
{
    private readonly (Qualification Limit, int Provision)[][] _limits = compiled.LimitsBy<Qualification>(q => q.Organs);

    protected override WorldView Now => scene;

    /// <summary>The organ from which alone a rule fills a seat this time; null if it bounds nobody.</summary>
    public OrganId? OnlyFrom(RuleEffects? rule, int seat)
    {
        OrganId? only = null;
        foreach (var (pool, tail) in rule?.Pools ?? [])
        {
            if (compliance.Decides(tail, compiled.SeatKey[seat]))
                only = pool.From;
        }
        return only;
    }

    /// <summary>Whether the holder of a seat may have it again when the term ends, by the rule that fills it.</summary>
    public bool MayKeep(int person, int seat, RuleEffects? rule)
    {
        OrganId? only = null;
        foreach (var (pool, tail) in rule?.Pools ?? [])
        {
            if (Now.Belongs(new PersonId(person), pool.From) || compliance.Decides(tail, compiled.SeatKey[seat]))
                only = pool.From;
        }
        return MayKeep(new PersonId(person), new OrganId(compiled.SeatOrgan[seat]), only);
    }

    protected override ReadOnlySpan<(Qualification Limit, int Provision)> LimitsOn(OrganId organ) => _limits[organ.Index];

    protected override bool Binds(Qualification limit, PersonId person) =>
        (limit.BindsTheUnnamed || person.Index < compiled.People) && (limit.BindsTheUnseated || seats.Of(person.Index).Length > 0);

    protected override bool Applies(int provision, PersonId person, OrganId organ) =>
        compliance.Decides(provision, Key.Mix(compiled.PersonKey[person.Index], compiled.Organs[organ.Index].Key));
}
