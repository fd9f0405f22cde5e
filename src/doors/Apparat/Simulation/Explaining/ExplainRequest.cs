namespace Apparat;

/// <summary>How much of a study is asked for.</summary>
internal enum ExplainDepth
{
    /// <summary>The answer, with the runs that its page shows.</summary>
    Answer,

    /// <summary>Also office or person, the contributions, the rivals and the stress tests.</summary>
    Study,

    /// <summary>Also the <see cref="AdditionalAnalyses"/>, which are never saved.</summary>
    Everything,
}

/// <summary>What to do about the results that are saved beside a scenario.</summary>
internal enum SavedResultsUse
{
    Use,

    /// <summary>Simulate the same runs again.</summary>
    Repeat,

    /// <summary>Make new ones, for the caller to save.</summary>
    Renew,
}

/// <summary>What <see cref="Explain"/> is asked.</summary>
/// <param name="Name">The scenario, as <see cref="ScenarioFile.Find"/> takes it.</param>
internal sealed record ExplainRequest(string Name)
{
    public ulong Seed { get; init; } = Simulate.UsualSeed;

    /// <summary>Of each version in the first comparison; null for as many as were saved, or as suit the scenario.</summary>
    public int? Runs { get; init; }

    /// <summary>A historian's interpretation to use in place of the scenario.</summary>
    public string? Account { get; init; }

    public string[] With { get; init; } = [];

    public string[] Set { get; init; } = [];

    public ExplainDepth Depth { get; init; }

    public SavedResultsUse SavedResults { get; init; }

    /// <summary>Whether contributions come from every combination of factors, and not from a sample.</summary>
    public bool IsExact { get; init; }

    /// <summary>Whether to use only the assumed ranges, even if a fit was saved.</summary>
    public bool IgnoresFit { get; init; }

    /// <summary>Whether the contributions are wanted run by run.</summary>
    public bool NeedsEveryRun { get; init; }

    /// <summary>False leaves out the runs that only the page shows.</summary>
    public bool NeedsPage { get; init; } = true;

    /// <summary>Whether the page is part of the site, where links stand in place of commands.</summary>
    public bool IsOnSite { get; init; }

    public bool NeedsStudy => Depth > ExplainDepth.Answer || IsExact;

    /// <summary>Whether only the answer is asked for, with no number of runs. New runs then stop as soon as they are <see cref="EnoughRuns"/>.</summary>
    public bool MayStopEarly => Runs is null && !NeedsStudy && SavedResults != SavedResultsUse.Renew;

    /// <summary>The options that change the scenario.</summary>
    public string[] Changes => [.. StudyInput.Repeating(With, Set), .. Account is null ? [] : new[] { $"--account {Account}" }];

    /// <summary>Whether it asks about a file without changes. Only then do the files beside the scenario answer the same question.</summary>
    public bool IsAsFiled => Name != ScenarioFile.StandardInput && Changes is [];

    /// <summary>Whether saved results hold all that is asked for.</summary>
    public bool FitsSavedResults => IsAsFiled && Depth != ExplainDepth.Everything && !IsExact && !IgnoresFit && !NeedsEveryRun;

    /// <summary>The command that gives the same answer again.</summary>
    /// <param name="runs">Null if they stop early.</param>
    public string CommandFor(int? runs)
    {
        var words = new List<string> { $"apparat explain {Name}" };
        if (IsOnSite)
            return words[0];
        if (Depth == ExplainDepth.Everything)
            words.Add("--everything");
        if (IsExact)
            words.Add("--exact");
        if (IgnoresFit)
            words.Add("--prior");
        if (runs is not null)
            words.Add($"--runs {runs}");
        return string.Join(' ', [.. words, $"--seed {Seed}", .. Changes]);
    }
}
