using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using Apparat.Cli.Clusters;
using Apparat.Documents;
using Apparat.Language;
using Apparat.Language.Files;
using Apparat.Linting;

namespace Apparat.Cli;

/// <summary>Runs the command that was typed. Each exception has its exit code and says what to do.</summary>
internal sealed class CommandLine(Terminal terminal)
{
    public const string Program = "apparat";
    private const int HelpWidth = 110;

    private static readonly Dictionary<Type, string> Numbers = new()
    {
        [typeof(int)] = "a whole number up to 2147483647",
        [typeof(long)] = "a whole number",
        [typeof(ulong)] = "a whole number that is not below 0",
        [typeof(double)] = "a number such as 0.05",
    };

    private static readonly Option<string[]> Words = OutsideWords.Make();

    public Command Make()
    {
        // A plain command, since a root command would take its name from whatever file started it.
        var root = new Command(Program, "Apparat shows who can gain control of an organisation under its own rules.");
        var commands = Commands.Make(terminal);
        foreach (var listed in commands)
            root.Subcommands.Add(listed.Command);
        var help = new HelpOption();
        help.Action = new TeachingHelp(terminal, new HelpAction { MaxWidth = terminal.Fit(HelpWidth) }, commands);
        root.Options.Add(help);
        root.Options.Add(new VersionCommand(terminal).AsOption());
        root.Options.Add(Questions.ReadAs());
        root.Options.Add(Words);
        return root;
    }

    /// <summary>Runs a command; when cancelled it keeps what is finished, says so and gives 130.</summary>
    public async Task<int> Run(string[] args, CancellationToken cancel = default)
    {
        var program = Make();
        if (args is [])
        {
            terminal.Prose(TeachingHelp.FirstSteps(program));
            return ExitCode.Done;
        }
        var parsed = program.Parse(args);
        var faults = Faults(parsed);
        if (faults.Count > 0 && parsed.Action is not TeachingHelp)
        {
            foreach (var fault in faults)
                terminal.Say($"apparat: {fault}");
            terminal.Say(
                parsed.CommandResult.Command is { Name: not Program } command
                    ? $"Help: apparat {command.Name} --help"
                    : "Help: apparat --help"
            );
            return ExitCode.WrongUse;
        }
        ReadingChoices.Current = Questions.Of(
            terminal,
            parsed.GetValue<string[]>("--read-as") ?? [],
            tells: parsed.CommandResult.Command.Name != CheckCommand.Name
        );
        try
        {
            terminal.Files.Protect(parsed);
            OutsideWords.Add(parsed.GetValue(Words) ?? []);
            return await parsed.InvokeAsync(
                new InvocationConfiguration
                {
                    Output = terminal.Output,
                    Error = terminal.Error,
                    EnableDefaultExceptionHandler = false,
                    ProcessTerminationTimeout = null,
                },
                cancel
            );
        }
        catch (ScenarioException e)
        {
            terminal.Say(e.Result, e.Result.Diagnostics);
            return ExitCode.BadInput;
        }
        catch (Exception e) when (e is BaselineException or DocumentException or OpenQuestionException or Reviewing.Page.AnswersException)
        {
            terminal.Say($"apparat: {e.Message}");
            return ExitCode.BadInput;
        }
        catch (Recounting.Tables.TableException e)
        {
            terminal.SayAll($"apparat: {e.WithOptions}".Split('\n').Select(Terminal.Clean));
            return ExitCode.BadInput;
        }
        catch (ResultException e)
        {
            terminal.Say($"apparat: {e.Message}");
            return e.Damaged ? ExitCode.BadInput : ExitCode.WrongUse;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or UsageException or Reviewing.Convening.MeetingException)
        {
            terminal.Say($"apparat: {e.Message}");
            return ExitCode.WrongUse;
        }
        catch (OperationCanceledException)
        {
            terminal.Say("apparat: cancelled.");
            return ExitCode.Cancelled;
        }
        catch (Exception e)
        {
            terminal.Say(InternalFault.Tell(e, args));
            return ExitCode.Ours;
        }
    }

    /// <summary>What is wrong with the words of a command, before it is run.</summary>
    public static IReadOnlyList<string> Faults(ParseResult parsed) =>
        [
            .. DecimalCommas(parsed),
            // What follows an unknown command cannot be judged.
            .. parsed
                .UnmatchedTokens.Take(parsed.CommandResult.Command.Subcommands.Count > 0 ? 1 : int.MaxValue)
                .Select(word => Unknown(parsed.CommandResult.Command, word)),
            // Of words it does not know the parser says no more than that.
            .. parsed.Errors.Where(e => parsed.UnmatchedTokens.Count == 0 || e.SymbolResult is not CommandResult).Select(Said),
            .. UnknownOptions(parsed),
        ];

    private static string Unknown(Command command, string word)
    {
        if (word.StartsWith('-') && word.Length > 1)
            return $"There is no option {word}.{Meant(word, command.Options.SelectMany(o => o.Aliases.Append(o.Name)))}";
        return command.Subcommands.Count > 0
            ? $"There is no command {word}.{Meant(word, command.Subcommands.Select(c => c.Name))}"
            : $"apparat {command.Name} does not take \"{word}\" here.";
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
    private static IEnumerable<string> UnknownOptions(ParseResult parsed) =>
        parsed.UnmatchedTokens.Count > 0
            ? []
            : parsed
                .Tokens.TakeWhile(t => t.Type != TokenType.DoubleDash)
                .Where((_, i) => i == 0 || parsed.Tokens[i - 1].Value != ClusterOptions.Sbatch)
                .Where(t => t.Type == TokenType.Argument && t.Value is ['-', '-', not ('=' or '-'), ..])
                .Select(t =>
                    $"There is no option {t.Value}. {(Nearest.To(t.Value, parsed.CommandResult.Command.Options.Select(o => o.Name)) is { } meant ? $"Did you mean {meant}?" : "A file of that name needs -- in front of it.")}"
                );
}

/// <summary>Something asked for that cannot be done as asked, with what to do instead.</summary>
internal sealed class UsageException(string message) : Exception(message);
