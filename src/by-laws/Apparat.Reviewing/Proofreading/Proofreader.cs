using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Apparat.English;
using Apparat.Importing;
using Apparat.Linting;
using Apparat.Takeovers;

namespace Apparat.Reviewing.Proofreading;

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

    public static ImmutableArray<DraftingSlip> Of(ImportedDocument document) =>
        [.. Known.GetValue(document, _ => Read(document, _ => true))];

    /// <summary>Without the checks on who decides, which a rulebook settles. All checks need English words.</summary>
    public static ImmutableArray<DraftingSlip> OfWordsAlone(ImportedDocument document) =>
        document.Document.LanguageProblem is not null
            ? []
            :
            [
                .. Known.GetValue(
                    document,
                    _ =>
                        Read(
                            document,
                            kind =>
                                kind
                                    is not (
                                        DraftingSlipKind.NoAmendment
                                        or DraftingSlipKind.AmendmentVeto
                                        or DraftingSlipKind.RivalDeciders
                                    )
                        )
                ),
            ];

    private static DraftingSlip[] Read(ImportedDocument document, Func<DraftingSlipKind, bool> isWanted)
    {
        var proof = new ProofreadDocument(document);
        return
        [
            .. from check in Checks
            where isWanted(check.Kind)
            from remark in check.Find(proof)
            select new DraftingSlip(check.Kind, remark.Message, [.. remark.Sentences.Select(Quote)]),
        ];

        Evidence Quote(ImportedSentence sentence) =>
            new(Writing.Capital(ProofreadDocument.Cite(sentence)), new(sentence.Id), sentence.Text, document.PlaceOf(sentence));
    }
}
