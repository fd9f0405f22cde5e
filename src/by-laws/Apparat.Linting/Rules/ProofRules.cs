namespace Apparat.Linting;

/// <summary>A rule that reports one kind of slip in the words of a document. A scenario alone has none.</summary>
internal abstract class ProofreadingRule(DraftingSlipKind kind) : LintRule
{
    public override LintCategory Category => LintCategory.Proofreading;

    public override string Source => "Common practice in proofreading legal documents";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        charter.Slips.Where(slip => slip.Kind == kind).Select(slip => Found(slip.Message, [], slip.Quotes));
}

internal sealed class DeadReference() : ProofreadingRule(DraftingSlipKind.DeadReference)
{
    public override string Id => "PRF001";

    public override string Title => "a reference names a clause that does not exist";
}

internal sealed class BrokenNumbering() : ProofreadingRule(DraftingSlipKind.Numbering)
{
    public override string Id => "PRF002";

    public override string Title => "a number is skipped or used twice";

    public override Severity Severity => Severity.Note;
}

internal sealed class WordsAgainstFigures() : ProofreadingRule(DraftingSlipKind.WordsAndFigures)
{
    public override string Id => "PRF003";

    public override string Title => "words and figures disagree";
}

internal sealed class TwoSizes() : ProofreadingRule(DraftingSlipKind.TwoSizes)
{
    public override string Id => "PRF004";

    public override string Title => "one body has two different sizes";
}

internal sealed class ClashingDeadlines() : ProofreadingRule(DraftingSlipKind.Deadlines)
{
    public override string Id => "PRF005";

    public override string Title => "two deadlines cannot both be met";
}

internal sealed class NoWayToAmend() : ProofreadingRule(DraftingSlipKind.NoAmendment)
{
    public override string Id => "PRF006";

    public override string Title => "the rules give no way to amend them";

    public override Severity Severity => Severity.Note;
}

internal sealed class VetoOnAmendments() : ProofreadingRule(DraftingSlipKind.AmendmentVeto)
{
    public override string Id => "PRF007";

    public override string Title => "one body can block every amendment";
}

internal sealed class RivalDeciders() : ProofreadingRule(DraftingSlipKind.RivalDeciders)
{
    public override string Id => "PRF008";
    public override string Title => "two clauses disagree on who decides";
}
