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

    /// <summary>The first document, as it can be typed; null for a scenario.</summary>
    public string? Document(ParseResult parse) =>
        parse.GetValue(names) is [var name, ..] && ScenarioSearch.IsDocument(name) ? ImportSummary.Typed(name) : null;

    public Scenario Load(ParseResult parse, CancellationToken cancel) => Open(parse, cancel).Scenario;

    /// <summary>The scenario, with the by-laws that it was drafted from if there are any.</summary>
    public (Scenario Scenario, ByLawDocument? ByLaws) Open(ParseResult parse, CancellationToken cancel)
    {
        var files = parse.GetValue(names)!;
        if (files is [var name] && !ScenarioSearch.IsDocument(name))
        {
            options.RefuseAny(parse);
            return (ScenarioFile.Load(name), null);
        }
        if (files.Length > 1 && !options.AreTogether(parse))
            throw new UsageException("Name one scenario or document. To read several documents as one set of rules, add --together.");
        var byLaws = new DocumentLoader(terminal).Open(files, options.Read(parse), cancel);
        terminal.SayAll(byLaws.Notices);
        terminal.Say($"This rests on how Apparat read the document. To check that: apparat rules {ImportSummary.Typed(files[0])}");
        return (byLaws.Draft.Scenario, byLaws);
    }
}
