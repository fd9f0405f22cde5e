namespace Apparat.Simulation;

/// <summary>People die by chance, as often as their age makes likely.</summary>
internal sealed class DeathsOfAge(
    CompiledScenario compiled,
    Clock clock,
    RandomDraws draws,
    Population population,
    Ages ages,
    WorldEdit editor,
    Situation scene
)
{
    private static readonly Purpose Dying = Purpose.Of("dies of age");

    public void Run()
    {
        if (clock.IsReplaying || compiled.Scenario.Record.DeathsAreGiven)
            return;
        foreach (var person in ages.Known)
        {
            if (population.Standing[person] == Standing.Dead)
                continue;
            var rate = 0.0;
            foreach (var rule in compiled.Scenario.Ageing)
                rate += rule.DeathRate(scene, ages.Of(person));
            if (
                rate > 0
                && draws.Chance.Happens(1 - StableMath.Exp(-rate * ages.YearsOfTurn), Dying, compiled.PersonKey[person], clock.Moment)
            )
                editor.Stand(new PersonId(person), Standing.Dead);
        }
    }
}
