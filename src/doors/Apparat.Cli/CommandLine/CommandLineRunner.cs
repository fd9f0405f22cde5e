using System.CommandLine.Help;
using System.CommandLine.Invocation;
using Apparat.Readers;

namespace Apparat.Cli;

/// <summary>Runs the command that was typed. Each exception has its exit code and says what to do.</summary>
internal sealed class CommandLineRunner(Terminal terminal)
{
    public const string Program = "apparat";
    private const int HelpWidth = 110;

    private readonly Option<string[]> _words = VocabularyPluginOption.Make();
    private readonly IReadOnlyList<ListedCommand> _commands = CommandCatalogue.Make(terminal);

    /// <summary>A word that starts with @ is text, and names no file of further arguments.</summary>
    public static ParserConfiguration AsTyped => new() { ResponseFileTokenReplacer = null };

    public Command Make() => Make(_commands);

    // A line that names its command needs no other, unless that command tells of them all.
    private Command MakeFor(string[] args) =>
        args is [var name and not ("help" or "completion"), ..] && _commands.FirstOrDefault(listed => listed.Name == name) is { } named
            ? Make([named])
            : Make();

    private Command Make(IEnumerable<ListedCommand> commands)
    {
        // A plain command, since a root command would take its name from whatever file started it.
        var root = new Command(
            Program,
            "Choose the people who choose you, and you are hard to remove.\nApparat finds such circles in an organisation's rules."
        );
        foreach (var listed in commands)
            root.Subcommands.Add(listed.Command);
        var help = new HelpOption();
        help.Action = new HelpWithExamples(terminal, new HelpAction { MaxWidth = terminal.Fit(HelpWidth) }, _commands);
        root.Options.Add(help);
        root.Options.Add(new VersionCommand(terminal).AsOption());
        root.Options.Add(AmbiguousDateOrNumberPrompt.ReadAs());
        root.Options.Add(_words);
        return root;
    }

    /// <summary>Runs a command; when cancelled it keeps what is finished, says so and gives 130.</summary>
    public async Task<int> Run(string[] args, CancellationToken cancel = default)
    {
        var program = MakeFor(args);
        if (args is [])
        {
            terminal.Prose(HelpWithExamples.FirstSteps(program));
            return ExitCode.Done;
        }
        try
        {
            var parsed = program.Parse(args, AsTyped);
            return Guesses(args, parsed, cancel) switch
            {
                [] => await Invoke(WithSavedOptions(parsed, args), cancel),
                [{ IsOnlyAdvice: false } guess] => await Invoke(Take(guess), cancel),
                var several => Offer(several),
            };
        }
        catch (ScenarioException e)
        {
            terminal.Say(e.Result, e.Result.Diagnostics);
            return ExitCode.BadInput;
        }
        catch (Exception e)
            when (e is BaselineException or DocumentException or OpenQuestionException or AnswersException or ReplyException)
        {
            terminal.Say($"apparat: {e.Message}");
            return ExitCode.BadInput;
        }
        catch (TableException e)
        {
            terminal.SayAll($"apparat: {e.WithOptions}".Split('\n'));
            return ExitCode.BadInput;
        }
        catch (ResultException e)
        {
            terminal.Say($"apparat: {e.Message}");
            return e.Damaged ? ExitCode.BadInput : ExitCode.WrongUse;
        }
        catch (ByLawException question) when (question.Choices is not [])
        {
            terminal.Say(question.Message);
            terminal.SayAll(question.Choices.Select(choice => $"  --confirm {ImportSummary.Typed(choice.Rule)}"));
            return ExitCode.BadInput;
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or UsageException or RefusedCallException or ByLawException)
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
            terminal.Say(CrashReporter.Tell(e, args));
            return ExitCode.Ours;
        }
    }

    /// <summary>What a line may mean that cannot work as it was typed.</summary>
    public List<GuessedCommandLine> Guesses(string[] args, ParseResult parsed, CancellationToken cancel)
    {
        var asksForHelpOrVersion = parsed.Action is not (null or ParseErrorAction) && parsed.Action != parsed.CommandResult.Command.Action;
        return asksForHelpOrVersion
            ? []
            : new CommandGuesser(terminal, _commands, parsed, TypedCommandLine.Of(args, parsed), cancel).Guesses();
    }

    private ParseResult Take(GuessedCommandLine guess)
    {
        if (!guess.IsSilent)
            terminal.Say($"Taken as: {guess.Line}");
        terminal.Files.KeepsEarlierOutput = true;
        return WithSavedOptions(MakeFor(guess.Words).Parse(guess.Words, AsTyped), guess.Words);
    }

    private ParseResult WithSavedOptions(ParseResult parsed, string[] args) =>
        parsed.Errors is []
        && Array.IndexOf(args, parsed.CommandResult.Command.Name) + 1 is > 0 and var start
        && SavedTableOptions.For(parsed, terminal) is [_, ..] saved
            ? parsed.RootCommandResult.Command.Parse([.. args[..start], .. saved, .. args[start..]], AsTyped)
            : parsed;

    private int Offer(List<GuessedCommandLine> guesses)
    {
        terminal.Say(guesses is [_] ? "apparat: Did you mean this?" : "apparat: Did you mean one of these?");
        foreach (var guess in guesses)
            terminal.Say(guess.Title is null ? $"  {guess.Line}" : $"  {guess.Line}\n      {guess.Title}");
        return ExitCode.WrongUse;
    }

    private async Task<int> Invoke(ParseResult parsed, CancellationToken cancel)
    {
        if (
            parsed.Action is not HelpWithExamples
            && UsageErrorWording.Of(parsed, _commands.Select(listed => listed.Command)) is [_, ..] faults
        )
        {
            terminal.SayAll(faults.Select(fault => $"apparat: {fault}"));
            terminal.Say(UsageErrorWording.Advice(parsed));
            return ExitCode.WrongUse;
        }
        ReadingChoices.Current = AmbiguousDateOrNumberPrompt.Of(
            terminal,
            parsed.GetValue<string[]>("--read-as") ?? [],
            tells: parsed.CommandResult.Command.Name != CheckCommand.Name
        );
        terminal.Files.Protect(parsed);
        VocabularyPluginOption.Add(parsed.GetValue(_words) ?? []);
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
}

/// <summary>Something asked for that cannot be done as asked, with what to do instead.</summary>
internal sealed class UsageException(string message) : Exception(message);
