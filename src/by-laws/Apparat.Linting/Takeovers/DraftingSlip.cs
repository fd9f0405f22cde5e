namespace Apparat.Linting;

/// <summary>What proofreading can find.</summary>
internal enum DraftingSlipKind
{
    DeadReference,
    Numbering,
    WordsAndFigures,
    TwoSizes,
    Deadlines,
    NoAmendment,
    AmendmentVeto,
    RivalDeciders,
}

/// <summary>A fault in the words of a document.</summary>
/// <param name="Message">What is wrong and where, as a sentence without full stop.</param>
/// <param name="Quotes">The sentences that show it, each named as the document would cite it.</param>
internal sealed record DraftingSlip(DraftingSlipKind Kind, string Message, ImmutableArray<Evidence> Quotes);
