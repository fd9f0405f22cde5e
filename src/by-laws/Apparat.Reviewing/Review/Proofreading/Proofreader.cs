using System.Runtime.CompilerServices;

namespace Apparat.Reviewing;

/// <summary>Checks the words of a document, whatever Apparat understood of its rules. Each check would sooner miss a slip than invent one.</summary>
internal static class Proofreader
{
    private static readonly (DraftingSlipKind Kind, Func<ProofreadDocument, IEnumerable<ProofreadingRemark>> Find)[] Checks =
    [
        (DraftingSlipKind.DeadReference, DeadReferenceCheck.In),
        (DraftingSlipKind.Numbering, ClauseNumberingCheck.In),
        (DraftingSlipKind.WordsAndFigures, SpeltNumberCheck.In),
        (DraftingSlipKind.TwoSizes, BodySizeConflictCheck.In),
        (DraftingSlipKind.Deadlines, DeadlineConflictCheck.In),
        (DraftingSlipKind.NoAmendment, AmendabilityCheck.Missing),
        (DraftingSlipKind.AmendmentVeto, AmendabilityCheck.Blocked),
        (DraftingSlipKind.RivalDeciders, DeciderConflictCheck.In),
    ];

    // A document is drafted again after every answer, and its words stay the same.
    private static readonly ConditionalWeakTable<ImportedDocument, DraftingSlip[]> Known = [];

    /// <summary>All checks need English words. Those on who decides also need the built-in reading, since a model's rulebook settles that.</summary>
    public static ImmutableArray<DraftingSlip> Of(ImportedDocument document) =>
        document.Document.LanguageProblem is null ? [.. Known.GetValue(document, Read)] : [];

    private static bool IsOnWhoDecides(DraftingSlipKind kind) =>
        kind is DraftingSlipKind.NoAmendment or DraftingSlipKind.AmendmentVeto or DraftingSlipKind.RivalDeciders;

    private static DraftingSlip[] Read(ImportedDocument document)
    {
        var proof = new ProofreadDocument(document);
        return
        [
            .. from check in Checks
            where document.HasBuiltInReading || !IsOnWhoDecides(check.Kind)
            from remark in check.Find(proof)
            select new DraftingSlip(check.Kind, remark.Message, [.. remark.Sentences.Select(Quote)]),
        ];

        Evidence Quote(ImportedSentence sentence) =>
            new(Writing.Capital(PrintedNumbers.Cite(sentence)), new(sentence.Id), sentence.Text, document.PlaceOf(sentence));
    }
}
