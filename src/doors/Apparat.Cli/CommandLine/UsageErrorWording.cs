using System.CommandLine.Parsing;

namespace Apparat.Cli;

/// <summary>Says what is wrong with the words of a command line, and what to type instead.</summary>
internal static class UsageErrorWording
{
    // A longer list of the commands that take an option would not help to choose one.
    private const int MostOwners = 4;

    private static readonly Dictionary<Type, string> Numbers = new()
    {
        [typeof(int)] = "a whole number up to 2147483647",
        [typeof(long)] = "a whole number",
        [typeof(ulong)] = "a whole number that is not below 0",
        [typeof(double)] = "a number such as 0.05",
    };

    /// <summary>What follows the faults.</summary>
    public static string Advice(ParseResult parsed)
    {
        var name = parsed.CommandResult.Command.Name;
        if (name == CommandLineRunner.Program)
            return $"Try these:\n{UsageExamples.Of(name)}Help: apparat --help";
        var help = $"Help: apparat {name} --help";
        return LineToTry(parsed) is { } words ? $"For example: {new GuessedCommandLine(words).Line}\n{help}" : help;
    }

    private static string[]? LineToTry(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (command.Arguments.Any(one => one.Arity.MinimumNumberOfValues > (parsed.GetResult(one)?.Tokens.Count ?? 0)))
            return UsageExamples.FirstOf(command.Name);
        // Options for output are called after their format: "-o answer.pdf", "--format pdf" and a bare "--pdf" all ask for --pdf FILE.
        var words = parsed.Tokens.Select(token => token.Value).ToList();
        var format = words[^1].Split('.', '-')[^1];
        if (command.Options.FirstOrDefault(option => option.Name == $"--{format}" && option.HelpName == "FILE") is not { } output)
            return null;
        var file = Path.HasExtension(words[^1]) ? words[^1] : $"answer.{format}";
        return [.. words.SkipLast(1).TakeWhile(word => !word.StartsWith('-')), output.Name, file];
    }

    /// <summary>What is wrong with the words of a command, before it is run.</summary>
    /// <param name="parsed">The words.</param>
    /// <param name="commands">All commands. They are looked at only for an unknown option.</param>
    public static IReadOnlyList<string> Of(ParseResult parsed, IEnumerable<Command> commands) =>
        [
            .. DecimalCommas(parsed),
            // What follows an unknown command cannot be judged.
            .. parsed
                .UnmatchedTokens.Take(parsed.CommandResult.Command.Subcommands.Count > 0 ? 1 : int.MaxValue)
                .Select(word => Unknown(parsed.CommandResult.Command, word, commands)),
            // Of words it does not know the parser says no more than that.
            .. parsed.Errors.Where(e => parsed.UnmatchedTokens.Count == 0 || e.SymbolResult is not CommandResult).Select(Said),
            .. UnknownOptions(parsed, commands),
        ];

    private static string Unknown(Command command, string word, IEnumerable<Command> commands)
    {
        if (word.StartsWith('-') && word.Length > 1)
            return NoOption(command, word, commands, otherwise: "");
        return command.Subcommands.Count > 0
            ? $"There is no command {word}.{Meant(word, command.Subcommands.Select(c => c.Name))}"
            : $"apparat {command.Name} does not take \"{word}\" here.";
    }

    private static string NoOption(Command command, string word, IEnumerable<Command> commands, string otherwise)
    {
        var names = command.Options.SelectMany(option => option.Aliases.Append(option.Name)).Where(name => name.Length > 2);
        if (Meant(word, names) is [_, ..] meant)
            return $"There is no option {word}.{meant}";
        var owners = commands.Where(other => other.Options.Any(option => option.Name == word)).Select(other => other.Name).ToList();
        return owners.Count is > 0 and <= MostOwners
            ? $"There is no option {word} here. It goes with apparat {Writing.List(owners, "or")}."
            : $"There is no option {word}.{otherwise}";
    }

    private static string Meant(string word, IEnumerable<string> names) =>
        Nearest.To(word, names) is { } meant ? $" Did you mean {meant}?" : "";

    // Of a value it cannot read, the parser says which .NET type it expected.
    private static string Said(ParseError error) =>
        error.SymbolResult is OptionResult { Option: var option, Tokens: [.., var token] }
        && error.Message.Contains("System.")
        && Numbers.TryGetValue(TypeOf(option), out var number)
            ? Takes(option, number, token)
            : error.Message;

    // The parser takes 0,05 for 5.
    private static IEnumerable<string> DecimalCommas(ParseResult parsed) =>
        from given in parsed.CommandResult.Children.OfType<OptionResult>()
        where TypeOf(given.Option) == typeof(double)
        from token in given.Tokens
        where token.Value.Contains(',')
        select Takes(given.Option, Numbers[typeof(double)], token);

    private static Type TypeOf(Option option) => Nullable.GetUnderlyingType(option.ValueType) ?? option.ValueType;

    private static string Takes(Option option, string number, Token token) => $"{option.Name} takes {number}, not \"{token.Value}\".";

    // Where a command takes any number of files, an option that it does not know would be looked for as one of them.
    private static IEnumerable<string> UnknownOptions(ParseResult parsed, IEnumerable<Command> commands) =>
        parsed.UnmatchedTokens.Count > 0
            ? []
            : parsed
                .Tokens.TakeWhile(t => t.Type != TokenType.DoubleDash)
                .Where((_, i) => i == 0 || parsed.Tokens[i - 1].Value != ClusterOptions.Sbatch)
                .Where(t => t.Type == TokenType.Argument && t.Value is ['-', '-', var first, ..] && char.IsLetterOrDigit(first))
                .Select(t => NoOption(parsed.CommandResult.Command, t.Value, commands, " A file of that name needs -- in front of it."));
}
