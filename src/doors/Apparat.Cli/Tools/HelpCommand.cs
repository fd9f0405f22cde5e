namespace Apparat.Cli;

/// <summary><c>apparat help CAP002</c>: a rule explained with an example and its source; <c>apparat help run</c>: what <c>run --help</c> says; <c>apparat help codes</c>: all rules.</summary>
internal sealed class HelpCommand(Terminal terminal)
{
    private const string Codes = "codes";

    public Command Make()
    {
        var topic = new Argument<string?>("topic")
        {
            Description = $"A lint rule such as CAP002, a command such as run, or {Codes} for all lint rules.",
            Arity = ArgumentArity.ZeroOrOne,
            HelpName = "topic",
        };
        topic.CompletionSources.Add(typed => Topics(typed.ParseResult.RootCommandResult.Command));
        var command = new Command(
            "help",
            "Explain a command or a lint rule: what it finds, why it matters, an example, a source and how to fix it."
        )
        {
            topic,
        };
        command.SetAction(parse =>
        {
            var program = parse.RootCommandResult.Command;
            if (parse.GetValue(topic) is not { } name)
            {
                program.Parse(["--help"]).Invoke(parse.InvocationConfiguration);
                terminal.Prose($"The codes of the lint rules: apparat help {Codes}\n");
                return ExitCode.Done;
            }
            if (name == Codes)
                return ListCodes();
            if (program.Subcommands.Any(c => c.Name == name))
                return program.Parse([name, "--help"]).Invoke(parse.InvocationConfiguration);
            var rule = CharterLinter.Find(name)
                ?? throw new UsageException(
                    $"There is no command or lint rule called {name}. {(Nearest.To(name, Topics(program)) is { } meant ? $"Did you mean {meant}? " : "")}For all commands: apparat --help --all. For all rules: apparat help {Codes}"
                );
            terminal.Prose(RulePage.Of(rule).Text);
            return ExitCode.Done;
        });
        return command;
    }

    private int ListCodes()
    {
        terminal.DataLine("To have one of these lint rules explained: apparat help CAP002");
        terminal.DataLine();
        foreach (var rule in CharterLinter.Rules)
            terminal.DataLine($"{rule.Id}  {rule.Severity.ToString().ToLowerInvariant(), -8} {rule.Title}");
        return ExitCode.Done;
    }

    private static IEnumerable<string> Topics(Command program) =>
        program.Subcommands.Select(c => c.Name).Concat(CharterLinter.Rules.Select(r => r.Id)).Append(Codes);
}
