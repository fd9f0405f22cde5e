namespace Apparat.Simulation;

/// <summary>Keeps people from voting on their own case.</summary>
internal sealed class Recusals(CompiledScenario compiled, ProvisionCompliance compliance)
{
    private readonly (RecusalNorm Norm, CompiledRule Rule)[][] _in = compiled.EffectsBy<RecusalNorm>(n => n.Body);

    /// <summary>Who has no vote on a motion; -1 if everybody has.</summary>
    /// <remarks>Nobody loses a vote at their own re-election, or on a motion against several: a minority could silence the majority that way.</remarks>
    public int From(in Move move, PowerEffects? power)
    {
        if (move.Target.IsNone || !move.Second.IsNone || power is not { IsRegular: false })
            return -1;
        var use = compiled.PersonKey[move.Target.Index];
        foreach (var (norm, tail) in power.Recusals)
        {
            if (norm.Body == move.By.Body && compliance.Decides(tail, use))
                return move.Target.Index;
        }
        foreach (var (_, rule) in _in[move.By.Body.Index])
        {
            if (compliance.Decides(rule.Provision, use))
                return move.Target.Index;
        }
        return -1;
    }
}
