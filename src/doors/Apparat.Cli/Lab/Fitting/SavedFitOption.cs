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
        if (parse.GetValue(Prior))
            return null;
        var (fit, notice) = StudyInput.SavedFit(name, scenario, isAsFiled);
        if (notice is not null)
            terminal.Say(notice);
        return fit;
    }
}
