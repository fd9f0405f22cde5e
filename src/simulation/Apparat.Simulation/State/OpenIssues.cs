namespace Apparat.Simulation;

/// <summary>Which issues can be raised by now.</summary>
internal sealed class OpenIssues(CompiledScenario compiled, Clock clock, ProvisionCompliance compliance)
{
    private readonly (int Issue, int Turn, CompiledRule Rule)[] _openings =
    [
        .. from rule in compiled.InKeyOrder
        where rule.Provision >= 0
        from opening in rule.Effects.Own<IssueOpening>()
        select (opening.Issue.Index, compiled.Scenario.Calendar.At(opening.Day).Index, rule),
    ];

    /// <summary>Whether a clause keeps an issue closed is decided once for a run, not every month.</summary>
    public bool Has(int issue)
    {
        foreach (var (closed, turn, rule) in _openings)
        {
            if (closed == issue && clock.Turn < turn && compliance.Decides(rule.Provision, rule.Key, since: 0))
                return false;
        }
        return true;
    }
}
