namespace Apparat.Cli;

/// <summary>A command line that the user probably meant.</summary>
/// <param name="Words">What follows <c>apparat</c>.</param>
/// <param name="Title">The title of the example that it is about, if there is one.</param>
internal sealed record GuessedCommandLine(string[] Words, string? Title = null)
{
    /// <summary>True if it is only shown to the user, and not run.</summary>
    public bool IsOnlyAdvice { get; init; }

    /// <summary>True if it only does the work of the line that was typed, so that nobody need be told of it.</summary>
    public bool IsSilent { get; init; }

    /// <summary>What <c>explain</c> does for by-laws. It has the options, the JSON and the exit code of a review.</summary>
    public static GuessedCommandLine Years(string[] documents, string? title = null) =>
        new([LintCommand.Name, .. documents, LintCommand.YearsOption], title) { IsSilent = true };

    public string Line => string.Join(' ', Words.Select(ImportSummary.Typed).Prepend(CommandLineRunner.Program));
}
