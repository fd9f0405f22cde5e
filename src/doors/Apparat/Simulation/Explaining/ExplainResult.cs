namespace Apparat;

/// <summary>What <see cref="Explain"/> answers.</summary>
/// <param name="Scenario">With the changes that were asked for.</param>
/// <param name="Answer">What the record says. It also puts the runs into words.</param>
/// <param name="Results">What the runs show.</param>
/// <param name="Frame">The claims, votes and command that stand around the runs in a report.</param>
internal sealed record ExplainResult(Scenario Scenario, CaseAnswer Answer, SimulationResults Results, Frame Frame)
{
    /// <summary>The saved or renewed results that it rests on; null if the runs were simulated for this answer alone.</summary>
    public PrecomputedResults? Saved { get; init; }

    /// <summary>How many runs were simulated for this answer alone.</summary>
    public long SimulatedRuns { get; init; }

    /// <summary>The contributions of the factors, run by run; empty unless the study was simulated.</summary>
    public ImmutableArray<Shares> Contributions { get; init; } = [];

    /// <summary>The opening and the tables.</summary>
    public Report Report { get; init; } = new("", [], [], []);

    public bool IsOnSite { get; init; }

    public AnswerPage Page() => Answer.Page(Results, Report, IsOnSite);
}
