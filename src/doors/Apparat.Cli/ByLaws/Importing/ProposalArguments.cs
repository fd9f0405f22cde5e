namespace Apparat.Cli;

/// <summary>What <c>compare</c> takes for by-laws and a proposal, in the place of a scenario and a change.</summary>
internal sealed class ProposalArguments(Terminal terminal, StudyOptions study)
{
    private readonly Argument<string?> _proposal = new("proposal")
    {
        Description = "For by-laws: the whole new text, a redline, or a resolution that strikes and inserts words.",
        Arity = ArgumentArity.ZeroOrOne,
    };
    private readonly Option<bool> _markdown = SharedOptions.Flag("--markdown", "For by-laws: print the page as Markdown.");

    public void AddTo(Command command)
    {
        study.Scenario.Description =
            "The current by-laws, or a Word file with tracked changes. Or a scenario: a name as in the examples, a folder or a .yaml file.";
        command.Arguments.Add(_proposal);
        command.AddOptions(_markdown);
    }

    public bool AreGiven(ParseResult parse) =>
        parse.GetValue(_proposal) is not null || parse.GetValue(_markdown) || ScenarioSearch.IsProse(parse.GetValue(study.Scenario)!);

    public int Run(ParseResult parse, CancellationToken cancel)
    {
        var (first, second) = (parse.GetValue(study.Scenario)!, parse.GetValue(_proposal));
        if (ScenarioFile.IsAtHand(first) && !ScenarioSearch.IsProse(first) && !ScenarioSearch.IsUnusualText(first))
            throw new UsageException(
                $"\"{first}\" is a scenario. Name its change with --strike, --with or --set, or name two versions of by-laws."
            );
        Option[] own = [_markdown, study.Json, study.Html, study.Force];
        if (parse.CommandResult.Command.Options.Except(own).FirstOrDefault(IsGiven) is { } other)
            throw new UsageException($"{other.Name} applies to a scenario. To simulate by-laws, draft one first with: apparat import");
        if (parse.GetValue(study.Html) is { } wanted)
            terminal.Files.EnsureWritable(wanted, study.Forces(parse));
        var comparison = new RuleComparison(terminal, new(), cancel);
        var compared = second is null ? comparison.OfFiles([], [first]) : comparison.OfFiles([first], [second]);
        comparison.Print([compared], parse.GetValue(study.Json), parse.GetValue(_markdown));
        if (parse.GetValue(study.Html) is { } page)
            terminal.Say($"Saved the page: {terminal.Files.Write(page, ComparisonMarkup.Page(compared.Page!), study.Forces(parse))}");
        return compared.Page!.Unplaced.IsEmpty ? ExitCode.Done : ExitCode.BadInput;

        bool IsGiven(Option option) => parse.GetResult(option) is { Implicit: false };
    }
}
