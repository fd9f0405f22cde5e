namespace Apparat.Scenarios;

/// <summary>A person starts without the scenario's loyalties and grudges: their own, and those of others towards them.</summary>
internal sealed record RemoveFirstTies(PersonId Person) : Amendment
{
    public override Scenario Apply(Scenario scenario) =>
        scenario with
        {
            Cast = scenario.Cast with { Ties = scenario.Cast.Ties.RemoveAll(tie => tie.From == Person || tie.To == Person) },
        };

    public override string Describe(Scenario scenario) => $"{scenario[Person].Name} has no ties from before";
}
