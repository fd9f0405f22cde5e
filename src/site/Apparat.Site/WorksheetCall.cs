using Apparat.Linting.Reviews;
using Apparat.Showing;

namespace Apparat.Site;

/// <summary>Draft the cure of the document's circle, with what the visitor has decided on the worksheet.</summary>
internal sealed record WorksheetCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, CureChoices Work, bool IsFinished)
    : DocumentCall(Document, Choices, Today)
{
    public WorksheetView Answer(ProposedCure cure, CancellationToken cancel)
    {
        var draft = cure.Draft(Work, cancel);
        return new(draft, [.. cure.Sections], CureDraft.Warning, IsFinished && draft.Cure is not null ? Finish(cure, draft, cancel) : null);
    }

    // This reads the whole amended document, which is too slow for every click.
    private FinishedDraft Finish(ProposedCure cure, CureDraft draft, CancellationToken cancel)
    {
        var page = cure.Compare(Work, cancel);
        return new(
            new(ComparisonMarkup.Html(page), ComparisonMarkup.Page(page), IsWholeText: false),
            cure.Motion(draft, cancel)!,
            Convert.ToBase64String(cure.ToWord(draft, cancel))
        );
    }
}

/// <param name="Draft">The draft as it now stands.</param>
/// <param name="Sections">All sections of the document.</param>
/// <param name="Warning">What goes with every draft.</param>
/// <param name="Finished">Null while the visitor is at work.</param>
internal sealed record WorksheetView(CureDraft Draft, SectionName[] Sections, string Warning, FinishedDraft? Finished);

/// <param name="Comparison">What it would change.</param>
/// <param name="Motion">Its resolution.</param>
/// <param name="Word">A Word file, in Base64.</param>
internal sealed record FinishedDraft(ComparisonView Comparison, MotionView Motion, string Word);
