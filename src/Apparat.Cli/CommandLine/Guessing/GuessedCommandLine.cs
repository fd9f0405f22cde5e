using Apparat.Cli.Importing;

namespace Apparat.Cli.Guessing;

/// <summary>A command line that the user probably meant.</summary>
/// <param name="Words">What follows <c>apparat</c>.</param>
/// <param name="Title">The title of the example that it is about, if there is one.</param>
internal sealed record GuessedCommandLine(string[] Words, string? Title = null)
{
    /// <summary>True if it is only shown to the user, and not run.</summary>
    public bool IsOnlyAdvice { get; init; }

    public string Line => string.Join(' ', Words.Select(ImportSummary.Typed).Prepend(CommandLineRunner.Program));
}
