namespace Apparat.Site;

/// <summary>Work out the cure of the document's circle, with what the visitor has decided on the worksheet.</summary>
internal sealed record WorksheetCall(SentDocument Document, VisitorImportChoices Choices, DateOnly Today, CureChoices Work, bool IsFinished)
    : DocumentCall(Document, Choices, Today)
{
    public WorksheetView Answer(ProposedCure cure, CancellationToken cancel)
    {
        var renewed = cure.Renewed(Work, cancel);
        var draft = cure.Draft(renewed ?? Work, cancel);
        var finished = IsFinished && draft.CanBeFinished ? Finish(cure, draft, cancel) : null;
        return new(draft, [.. cure.Sections], CureDraft.Warning, CureDraft.HowToDecide, renewed, finished);
    }

    // This looks up the steps to amend the rules, which is too slow for every click.
    private static FinishedDraft Finish(ProposedCure cure, CureDraft draft, CancellationToken cancel) =>
        new(cure.Motion(draft, cancel)!, Convert.ToBase64String(cure.ToWord(draft, cancel)));
}

/// <param name="Draft">The worksheet as it now stands.</param>
/// <param name="Sections">All sections of the document.</param>
/// <param name="Warning">What goes with every worksheet.</param>
/// <param name="HowToDecide">What goes with the sentences to keep or strike.</param>
/// <param name="Renewed">The visitor's work in today's form; null unless an earlier version saved it.</param>
/// <param name="Finished">Null while the visitor is at work.</param>
internal sealed record WorksheetView(
    CureDraft Draft,
    SectionName[] Sections,
    string Warning,
    string HowToDecide,
    CureChoices? Renewed,
    FinishedDraft? Finished
);

/// <param name="Motion">Its resolution.</param>
/// <param name="Word">A Word file, in Base64.</param>
internal sealed record FinishedDraft(MotionView Motion, string Word);
