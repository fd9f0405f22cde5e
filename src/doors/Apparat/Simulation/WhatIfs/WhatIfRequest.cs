namespace Apparat;

/// <summary>What <see cref="WhatIfPlayer"/> is asked.</summary>
/// <param name="Name">The scenario, as <see cref="ScenarioFile.Find"/> takes it.</param>
/// <param name="Choice">A number from the menu, or a question in words; empty for the menu alone.</param>
internal sealed record WhatIfRequest(string Name, string Choice)
{
    public const int UsualRuns = 200;

    public ulong Seed { get; init; } = Simulate.UsualSeed;

    /// <summary>Of each version; null for the saved runs, or else the usual number.</summary>
    public int? Runs { get; init; }

    /// <summary>Whether to simulate saved runs again.</summary>
    public bool IsFresh { get; init; }
}

/// <summary>What <see cref="WhatIfPlayer"/> answers. With nothing chosen, it has only the menu.</summary>
internal sealed record WhatIfResult(Scenario Scenario, ImmutableArray<OfferedWhatIf> Menu)
{
    /// <summary>Why the choice cannot be played, and what is near it.</summary>
    public WhatIfReading? Refusal { get; init; }

    public PlayedWhatIf? Played { get; init; }

    /// <summary>Why saved results are not used.</summary>
    public IReadOnlyList<string> Notices { get; init; } = [];
}

/// <summary>A change with its runs.</summary>
/// <param name="Question">In the words of the menu, or of the user.</param>
/// <param name="Change">What was simulated for it.</param>
/// <param name="Runs">How the changed runs ended.</param>
/// <param name="Wording">Compares them with the same runs without the change.</param>
/// <param name="IsShipped">Whether all runs came with the scenario.</param>
internal sealed record PlayedWhatIf(string Question, PeriodChange Change, RunOutcomes Runs, ChangeEffectWording Wording, bool IsShipped);
