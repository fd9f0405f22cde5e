namespace Apparat.Runs;

/// <summary>
/// Gives an office to an ordinary newcomer with median qualities and no supporters. The newcomer counts as a contender, because only a
/// faction leader can gather supporters.
/// </summary>
internal sealed record SeatNewcomer(OrganId Office) : Amendment
{
    private static readonly Trait[] All = Enum.GetValues<Trait>();

    public override Scenario Apply(Scenario scenario)
    {
        var newcomer = Of(scenario);
        return scenario with
        {
            Cast = scenario.Cast with
            {
                People = scenario.Cast.People.Add(newcomer),
                Contenders = scenario.Cast.Contenders.Add(newcomer.Id),
            },
            Holders = scenario.Holders.Add(new HolderChange(Office, [newcomer.Id])),
        };
    }

    public override string Describe(Scenario scenario) => $"{Of(scenario).Name}, a newcomer, as {scenario.Charter[Office].Name}";

    /// <summary>The newcomer, whose qualities are fixed, not drawn.</summary>
    public static Person Of(Scenario scenario)
    {
        var formulas = scenario.Cast.CadreTraits.ToDictionary(f => f.Trait);
        var article =
            scenario.Cast.CadreName.StartsWith("an ", StringComparison.Ordinal) ? 3
            : scenario.Cast.CadreName.StartsWith("a ", StringComparison.Ordinal) ? 2
            : 0;
        return new Person
        {
            Id = new PersonId(scenario.Cast.People.Length),
            Name = $"the median {scenario.Cast.CadreName[article..]}",
            Key = Key.Of("the median cadre"),
            Traits = All.ToImmutableDictionary(
                t => t,
                Distribution (t) =>
                    new Fixed(
                        formulas.TryGetValue(t, out var f) ? Math.Clamp(f.Base.Quantile(0.5), f.Low, f.High)
                        : t == Trait.Capacity ? 1
                        : 0
                    )
            ),
        };
    }
}
