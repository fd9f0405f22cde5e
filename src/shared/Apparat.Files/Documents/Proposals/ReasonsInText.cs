namespace Apparat.Files;

/// <summary>Finds the reasons that a proposer has put among new sections. Left there, they would be part of the section before them.</summary>
/// <param name="current">The paragraphs of the current rules.</param>
internal sealed class ReasonsInText(HashSet<string> current)
{
    // Some rules explain themselves, and a change of their explanation is a change.
    private readonly bool rulesGiveReasons = current.Any(Opens);

    public List<PlacedText> In(DocumentOutline proposal)
    {
        var (reasons, isInside) = (new List<PlacedText>(), false);
        foreach (var paragraph in rulesGiveReasons || IsWholeText(proposal) ? [] : proposal.Paragraphs)
        {
            isInside = (isInside || Opens(paragraph.Text)) && !MayBeRule(paragraph);
            if (isInside)
                reasons.Add(paragraph);
        }
        return reasons;
    }

    public DocumentOutline Without(DocumentOutline proposal) =>
        In(proposal) is [_, ..] reasons && reasons.Count < proposal.Paragraphs.Count
            ? new([.. proposal.Paragraphs.Except(reasons)], proposal.Source)
            : proposal;

    // Whatever stands in a whole text would be adopted with it, even if it sounds like a reason.
    private bool IsWholeText(DocumentOutline proposal) =>
        4 * proposal.Paragraphs.Count(paragraph => current.Contains(paragraph.Text)) > 3 * current.Count;

    // A whole new text may have a preamble of its own.
    private static bool Opens(string paragraph) => AmendingWords.OpensReasons(paragraph) && !AmendingWords.IsRecital(paragraph);

    private bool MayBeRule(PlacedText paragraph) =>
        current.Contains(paragraph.Text)
        || NumberingLabel.Read(paragraph.Text) is { IsBullet: false }
        || AmendingWords.Commands(paragraph.Text)
        || (!Opens(paragraph.Text) && ProseHeuristics.IsHeading(paragraph.Text, isBold: false));
}
