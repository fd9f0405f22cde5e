namespace Apparat.Simulation;

/// <summary>The quorums that single rules have for their own matter.</summary>
internal sealed class MatterQuorumChecker(
    CompiledScenario compiled,
    ProvisionCompliance compliance,
    OrdinaryMemberCounts rolls,
    AssembledVoters gathering
)
{
    /// <summary>Whether enough people come this turn to decide under a rule.</summary>
    public bool AreMet(RuleEffects rule)
    {
        foreach (var (quorum, tail) in rule.Quorums)
        {
            var body = quorum.Body.Index;
            // Delegates are all there.
            if (compiled.Organs[body].Counted)
                continue;
            gathering.Gather(body);
            if (gathering.Voters.Present < quorum.Least.In(rolls.SizeOf(body)) && compliance.Decides(tail, compiled.Organs[body].Key))
                return false;
        }
        return true;
    }
}
