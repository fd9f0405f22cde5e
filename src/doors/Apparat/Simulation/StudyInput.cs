namespace Apparat;

/// <summary>What every study does first: it finds the scenario that was asked for, and makes the changes.</summary>
internal static class StudyInput
{
    /// <summary>Gives the name back, unless it is that of a game's edition. Nobody acts in one without the game's script.</summary>
    public static string NoEdition(string name) =>
        ScenarioFile.Look(name) is { } file && File.Exists(Path.ChangeExtension(file, ScenarioFile.GameScript))
            ? throw new RefusedCallException(
                $"{Path.GetFileName(file)} is an edition of the game. The leaders' moves are in the game's script, so its runs alone say nothing. "
                    + "Give its folder instead: to this command for the simulation, or to apparat play for the game."
            )
            : name;

    /// <summary>The scenario to load, with the changes that an account makes to it. Without an account, it is the one that was named.</summary>
    public static (string Scenario, ImmutableArray<string> Edits) Find(string name, string? account, Action<string> tell)
    {
        NoEdition(name);
        if (account is null)
            return (name, []);
        var loaded = Accounts.Load(name, account);
        tell($"{loaded.Account.Id}, {loaded.Account.Title}: {Path.GetFileName(loaded.ModelFile)} with {loaded.Sentences.Length} changes.");
        return (loaded.ModelFile, loaded.Sentences);
    }

    /// <summary>Makes a change, and tells the user its side effects.</summary>
    public static Scenario Amend(Scenario scenario, Amendment? change, Action<string> tell)
    {
        if ($"{PeriodChange.OnTheStart(scenario, change)} {SideEffects.Of(scenario, change)}".Trim() is [_, ..] effects)
            tell(effects);
        return ScenarioFile.Amended(scenario, change);
    }

    /// <summary>The options that repeat some changes and settings.</summary>
    public static IEnumerable<string> Repeating(string[]? changes, string[]? settings) =>
        [.. (changes ?? []).Select(change => $"--with \"{change}\""), .. (settings ?? []).Select(setting => $"--set {setting}")];

    /// <summary>The fit that was saved beside a scenario, and a notice if it cannot be used.</summary>
    public static (FitResult? Fit, string? Notice) SavedFit(string name, Scenario scenario, bool isAsFiled)
    {
        if (name == ScenarioFile.StandardInput || !File.Exists(FitFile.PathOf(name)))
            return default;
        return isAsFiled
            ? FitFile.Find(name, scenario)
            : (null, "The saved fit is not used, because it belongs to the scenario without your changes.");
    }
}
