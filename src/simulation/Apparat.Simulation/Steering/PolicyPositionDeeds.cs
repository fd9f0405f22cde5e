namespace Apparat.Simulation;

/// <summary>Deeds on policy: a person holds a position while the deed lasts, and drifts on from there afterwards.</summary>
internal sealed class PolicyPositionDeeds(DeedTracker deeds, Population population, OpinionDynamics opinions)
{
    public void Run()
    {
        foreach (var booked in deeds.InForce)
        {
            if (booked.Deed is not { Kind: InterventionKind.TakesPosition, Topic.Issue.Index: var issue } deed || !deeds.CanAct(booked))
                continue;
            var person = deed.Person.Index;
            opinions.MoveAnchor(person, issue, deed.Position - population.PositionsOf(person)[issue]);
            population.SetTrait(person, Trait.Issue1 + issue, deed.Position);
            booked.Applied();
        }
    }
}
