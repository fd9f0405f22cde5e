namespace Apparat.Cli;

/// <summary>The argument of a command that takes a scenario, or by-laws as <c>lint</c> does.</summary>
internal sealed class ScenarioOrByLawsArgument(Terminal terminal)
{
    private readonly Argument<string[]> names = Files();
    private readonly OrganisationFactOptions options = new();

    public static Argument<string[]> Files() =>
        SharedOptions.Completed(
            new Argument<string[]>("file")
            {
                Description =
                    $"By-laws ({DocumentLoader.Formats}) or a scenario: a name as in the examples, a folder, a .yaml file, or - for standard input.",
                Arity = ArgumentArity.OneOrMore,
            }
        );

    public void AddTo(Command command)
    {
        command.Arguments.Add(names);
        options.AddTo(command);
    }

    public bool NamesByLaws(ParseResult parse) => parse.GetValue(names) is not [var name] || ScenarioSearch.IsDocument(name);

    /// <summary>The documents, as they can be typed.</summary>
    public string Typed(ParseResult parse) => RulesCommand.Typed(parse.GetValue(names)!);

    public Scenario LoadScenario(ParseResult parse)
    {
        options.RefuseAny(parse);
        return ScenarioFile.Load(parse.GetValue(names)![0]);
    }

    public ByLawDocument OpenByLaws(ParseResult parse, CancellationToken cancel)
    {
        var files = parse.GetValue(names)!;
        if (files.Length > 1 && !options.AreTogether(parse))
            throw new UsageException("Name one scenario or document. To read several documents as one set of rules, add --together.");
        var byLaws = new DocumentLoader(terminal).Open(files, options.Read(parse), cancel);
        terminal.SayAll(byLaws.Notices);
        terminal.Say($"This rests on how Apparat read the document. To check that: apparat rules {Typed(parse)}");
        return byLaws;
    }
}
