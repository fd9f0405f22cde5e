using System.CommandLine.Parsing;

namespace Apparat.Cli;

/// <summary>A command line in three parts.</summary>
/// <param name="Command">Null if the first word is no command.</param>
/// <param name="Subjects">The files, names and other words that belong to no option.</param>
/// <param name="Options">The options with their values.</param>
internal sealed record TypedCommandLine(Command? Command, string[] Subjects, string[] Options)
{
    public static TypedCommandLine Of(string[] args, ParseResult parsed)
    {
        var command =
            args[0] == parsed.CommandResult.IdentifierToken.Value && parsed.CommandResult.Parent is not null
                ? parsed.CommandResult.Command
                : null;
        var rest = command is null ? args : args[1..];
        string[] leading = [.. rest.TakeWhile(word => !word.StartsWith('-'))];
        if (leading is [] && parsed.CommandResult.Parent is null && ScenarioSearch.IsDocument(args[^1]))
            return new(null, [args[^1]], args[..^1]);
        if (leading.Length > 0 || command is null)
            return new(command, leading, rest[leading.Length..]);
        // Behind an option, only the parser knows a subject from a value.
        string[] later =
        [
            .. parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(one => one.Tokens, (_, token) => token.Value),
        ];
        later = [.. later, .. parsed.UnmatchedTokens.TakeWhile(word => !word.StartsWith('-'))];
        var options = rest.ToList();
        foreach (var subject in later.Where(options.Contains))
            options.RemoveAt(options.LastIndexOf(subject));
        return new(command, later, [.. options]);
    }

    public bool Has(string option) => Options.Any(word => word.Split('=', ':')[0] == option);
}
