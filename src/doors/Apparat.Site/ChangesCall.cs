using Apparat.Readers;

namespace Apparat.Site;

/// <summary>Say what the document would change in the current rules. Both come with their bytes; a redline may come alone.</summary>
internal sealed record ChangesCall(
    SentDocument Document,
    VisitorImportChoices Choices,
    DateOnly Today,
    VisitorImportChoices CurrentChoices,
    SentDocument? Current = null
) : DocumentCall(Document, Choices, Today)
{
    public ComparisonView Answer(IDocumentPrograms? programs, IProgress<double> progress, CancellationToken cancel)
    {
        var proposal = Proposal.ReadSentences(Current?.Files() ?? [], Document.Files(), programs, progress, cancel);
        var changes = Open(proposal.Proposed, Choices).CompareWith(Open(proposal.Current, CurrentChoices), cancel);
        var page = ComparisonPage.Of(NameOf(Current ?? Document), NameOf(Document), proposal, changes);
        return new(ComparisonMarkup.Html(page), ComparisonMarkup.Page(page), proposal.Form == ProposalForm.WholeText);

        ByLawDocument Open(ImportedDocument version, VisitorImportChoices choices) =>
            new LoadedDocument(version).Open(this with { Choices = choices }, cancel);
    }

    private static string NameOf(SentDocument sent) => string.Join(" with ", sent.Files().Select(file => file.FileName));
}

/// <param name="Html">What to show.</param>
/// <param name="Page">The same as a file.</param>
/// <param name="IsWholeText">Whether the proposal can be opened as by-laws itself.</param>
internal sealed record ComparisonView(string Html, string Page, bool IsWholeText);
