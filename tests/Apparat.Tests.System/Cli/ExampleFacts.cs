using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>The examples of help fit the commands of the program and the scenarios that ship.</summary>
public sealed partial class ExampleFacts
{
    private static readonly Command Program = AtTheConsole.AllCommands();

    public static IEnumerable<TheoryDataRow<string>> Lines =>
        UsageExamples
            .Commands.SelectMany(c => UsageExamples.Of(c).Split('\n'))
            .Select(l => l.Trim())
            .Where(l => l.StartsWith("apparat ", StringComparison.Ordinal))
            .Distinct()
            .Select(l => new TheoryDataRow<string>(l));

    [Fact]
    public void Every_command_has_examples_each_with_what_it_does()
    {
        Assert.Equal(Program.Subcommands.Select(c => c.Name).Append(Program.Name).Order(), UsageExamples.Commands.Order());
        Assert.All(UsageExamples.Commands, c => Assert.Matches(Pairs(), UsageExamples.Of(c)));
    }

    [Theory]
    [MemberData(nameof(Lines))]
    public void An_example_can_be_typed_and_names_what_is_there(string line)
    {
        // What follows a free-standing > is for the shell.
        var words = CommandLineParser.SplitCommandLine(line).Skip(1).TakeWhile(w => w != ">");
        var parsed = Program.Parse([.. words]);

        Assert.Empty(UsageErrorWording.Of(parsed, []));
        Assert.NotSame(Program, parsed.CommandResult.Command);
        var arguments = parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(a => a.Tokens).Select(t => t.Value);
        // Folders of results, which lie under out, look like short names.
        foreach (var name in arguments.Where(a => ShortName().IsMatch(a) && !a.StartsWith("out/", StringComparison.Ordinal)))
        {
            if (parsed.CommandResult.Command.Name == "recount")
                Assert.NotEmpty(Recount.Load(name).Report().Lead);
            else if (parsed.CommandResult.Command.Name == "seats")
                Assert.NotEmpty(CountSeats.In(name, new(new(2026, 12, 1))).Bodies);
            else
                Assert.True(File.Exists(ScenarioFile.Find(name)), name);
        }
    }

    [GeneratedRegex(@"\A(  apparat \S.*\n {6}\S.*\n)+\z", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Pairs();

    [GeneratedRegex(@"^[a-z-]+/[\w-]+$", RegexOptions.NonBacktracking)]
    private static partial Regex ShortName();
}
