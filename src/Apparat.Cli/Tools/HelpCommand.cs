using System.CommandLine;
using Apparat.Language;
using Apparat.Linting;

namespace Apparat.Cli;

/// <summary><c>apparat help CAP002</c>: a rule explained with an example and its source; <c>apparat help run</c>: what <c>run --help</c> says; without either, all rules.</summary>
internal sealed class HelpCommand(Terminal terminal)
{
    public Command Make()
    {
        var topic = new Argument<string?>("topic")
        {
            Description = "A lint rule, such as CAP002, or a command, such as run.",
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
                terminal.DataLine(
                    "For all commands: apparat --help --all. For one of them: apparat help run. For one of these lint rules: apparat help CAP002."
                );
                terminal.DataLine();
                foreach (var each in CharterLinter.Rules)
                    terminal.DataLine($"{each.Id}  {each.Severity.ToString().ToLowerInvariant(), -8} {each.Title}");
                return ExitCode.Done;
            }
            if (program.Subcommands.Any(c => c.Name == name))
                return program.Parse([name, "--help"]).Invoke(parse.InvocationConfiguration);
            var rule =
                CharterLinter.Find(name)
                ?? throw new UsageException(
                    $"There is no command or lint rule called {name}. {(Nearest.To(name, Topics(program)) is { } meant ? $"Did you mean {meant}? " : "")}For all commands: apparat --help --all. For all rules: apparat help"
                );
            terminal.Prose(RulePage.Of(rule).Text);
            return ExitCode.Done;
        });
        return command;
    }

    private static IEnumerable<string> Topics(Command program) =>
        program.Subcommands.Select(c => c.Name).Concat(CharterLinter.Rules.Select(r => r.Id));
}
