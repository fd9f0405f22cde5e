using Apparat.Readers;

namespace Apparat.Cli;

/// <summary>Compares a proposal with the current rules and prints the page, for <c>compare</c> and for <c>rules</c>.</summary>
internal sealed class RuleComparison(Terminal terminal, ByLawOptions options, CancellationToken cancel)
{
    private const int Width = 112;

    private readonly DocumentLoader _loader = new(terminal);

    /// <param name="current">Empty if the proposal holds both versions.</param>
    /// <param name="proposed">The whole text, a redline or a resolution.</param>
    public ComparedRules OfFiles(string[] current, string[] proposed) =>
        Of(
            current is [] ? [] : DocumentLoader.Sources(current),
            current is [] ? null : current[0],
            NameOf(current is [] ? proposed : current),
            proposed
        );

    /// <summary>The same against a version that has no file, and so no answers of its own.</summary>
    public ComparedRules OfCommit(DocumentSource[] current, string reference, string[] proposed) => Of(current, null, reference, proposed);

    public static string NameOf(string[] files) => string.Join(" with ", files.Select(Lint.PathOf));

    public void Print(List<ComparedRules> all, bool json, bool markdown)
    {
        if (json && markdown)
            throw new UsageException("Only one format can be printed. Use either --json or --markdown.");
        if (json)
            terminal.Write(RuleChangesJson.Of(all));
        else if (markdown)
            terminal.Data(string.Concat(all.Select(Markdown)));
        else
            terminal.Prose(string.Join('\n', all.Select(Text)));
        if (all.Exists(rules => rules.Page is { Unplaced: [_, ..] }))
            terminal.Say(
                "Where do these instructions belong? Reword them in the proposal, or work them into a copy of the rules and compare that."
            );
    }

    private ComparedRules Of(DocumentSource[] current, string? currentFile, string against, string[] proposed)
    {
        var sources = DocumentLoader.Sources(proposed);
        var proposal = _loader.Watched(
            [.. current, .. sources],
            (_, progress, stop) => Proposal.ReadSentences(current, sources, new ExternalConverters(), progress, stop),
            cancel
        );
        var before = Open(proposal.Current, currentFile ?? ScenarioFile.StandardInput);
        var changes = Open(proposal.Proposed, proposed[0]).CompareWith(before, cancel);
        return new(NameOf(proposed), ComparisonPage.Of(against, NameOf(proposed), proposal, changes));
    }

    private ByLawDocument Open(ImportedDocument version, string file) =>
        ByLawDocument.Open(ByLawDocument.HasSavedReply(file) ? version : Import.ReadRules(version, cancel), file, null, options, cancel);

    private string Text(ComparedRules rules) =>
        rules.Page is { } page ? ComparisonText.Of(page, terminal.Fit(Width)) : $"{rules.Document}: {rules.WhyNot}\n";

    private static string Markdown(ComparedRules rules) =>
        rules.Page is { } page
            ? ComparisonMarkup.Markdown(page)
            : $"## {MarkdownFindings.Cell(rules.Document)}\n\n{MarkdownFindings.Cell(rules.WhyNot)}\n\n";
}

/// <summary>A set of rules that has changed. It has no page if it could not be compared, and then says why.</summary>
internal sealed record ComparedRules(string Document, ComparisonPage? Page, string WhyNot = "");
