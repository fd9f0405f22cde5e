using System.CommandLine;

namespace Apparat.Cli;

/// <summary>Finds the fit that was saved beside a scenario, unless <c>--prior</c> is given, and says so if it cannot be used.</summary>
internal sealed class SavedFitOption(Terminal terminal)
{
    public Option<bool> Prior { get; } =
        SharedOptions.Flag("--prior", "Use only the assumed ranges, even if a fit was saved with apparat fit --save.");

    /// <summary>What the command that repeats an answer must say.</summary>
    public string[] Words(ParseResult parse) => parse.GetValue(Prior) ? [Prior.Name] : [];

    public FitResult? Find(ParseResult parse, string name, Scenario scenario, bool isAsFiled)
    {
        var (fit, notice) = Look(parse, name, scenario, isAsFiled);
        if (notice is not null)
            terminal.Say(notice);
        return fit;
    }

    /// <summary>The same, but it leaves the notice to the caller.</summary>
    public (FitResult? Fit, string? Notice) Look(ParseResult parse, string name, Scenario scenario, bool isAsFiled)
    {
        if (parse.GetValue(Prior) || name == ScenarioFile.StandardInput || !File.Exists(FitFile.PathOf(name)))
            return default;
        return isAsFiled
            ? FitFile.Find(name, scenario)
            : (null, "The saved fit is not used, because it belongs to the scenario without your changes.");
    }
}
