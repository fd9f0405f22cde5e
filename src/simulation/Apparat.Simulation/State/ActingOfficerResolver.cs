namespace Apparat.Simulation;

/// <summary>Who acts for a body or an office, deputies included.</summary>
internal sealed class ActingOfficerResolver(
    CompiledScenario compiled,
    ProvisionCompliance compliance,
    RulesInForce rulebook,
    Population population,
    SeatTable seats
)
{
    /// <summary>The person who acts for an organ: the holder of an office, or of the office that heads a body; -1 if none.</summary>
    public int ActorOf(int organ)
    {
        var office = seats.OfficeOf(organ);
        var holder = office < 0 ? -1 : seats.Holder[compiled.SeatOffset[office]];
        if (!compiled.HasDeputies || office < 0 || (holder >= 0 && population.IsActive(holder)))
            return holder;
        return DeputyOf(office) is >= 0 and var deputy && deputy != organ ? ActorOf(deputy) : holder;
    }

    /// <summary>The office or body that stands in for an organ where nobody can act, as its clause has it; -1 if none does this month.</summary>
    private int DeputyOf(int organ)
    {
        foreach (var r in rulebook.Powers)
        {
            var rule = compiled.Rules[r];
            var power = rule.Power!;
            if (power.Deputy?.Office.Index == organ && compliance.Decides(rule.Provision, rule.Key))
                return power.Holder.Index;
        }
        return -1;
    }
}
