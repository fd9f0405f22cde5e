using Apparat.Linting;
using Apparat.Model;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>The story of a document in which the chair chooses the board. The linter has no finding for it.</summary>
internal static class ChairPicksBoardStory
{
    /// <summary>The power by which the chair alone fills the board; null unless that is sure or confirmed.</summary>
    public static InfluenceEdge? Appointment(ReviewContext rules, OrganId board) =>
        rules.Doubts.Has(BoardChosenBy)
        && rules.Doubts.Answer(BoardChosenBy) == AnswerRoles.Chair
        && rules.Elections(board).ToList() is [var first, ..] powers
        && powers.TrueForAll(e => rules.Doubts.IsChair(e.Holder) && rules.Rule(e.Provision).TailOf<Consent>() is null)
            ? first
            : null;

    /// <summary>It is worse if nobody elects the chair. Until that is settled, the lesser story is stated and the worse one is asked.</summary>
    public static IEnumerable<(string Rule, Concern Concern)> Of(ReviewContext rules, OrganId board)
    {
        if (Appointment(rules, board) is not { } power)
            yield break;
        var (chair, chooser) = (power.Holder, rules.Doubts.Answer(ChairChosenBy));
        var (who, the) = (rules.The(chair), rules.The(board));
        var appoints = new Concern(board, Severity.Warning, $"{who} alone chooses who sits on {the}")
        {
            Subject = "chair",
            Steps = [rules.Step($"{who} can give the seats to friends, and leave out every critic.", chair, board)],
            Causes = [power.Provision],
            Safeguards = rules.Checks(chair),
            Advice = $"Let the members elect {the} and {who}.",
        };
        var isUnelected = chooser is null or "silent" or AnswerRoles.Chair && rules.Elections(chair).All(e => e.Holder == chair);
        if (!isUnelected || chooser is null)
            yield return ("CAP001", appoints);
        if (isUnelected)
            yield return ("CAP001", Unelected(rules, appoints, chair));
    }

    private static Concern Unelected(ReviewContext rules, Concern appoints, OrganId chair) =>
        appoints with
        {
            Severity = Severity.Error,
            Title = $"{appoints.Title}, and the rules let nobody elect {rules.The(chair)}",
            Steps = appoints.Steps.Add(rules.Step("No election under these rules can undo that.", chair, appoints.Body)),
            Needs = [new(ChairChosenBy, $"Is there no election of {rules.The(chair)}?")],
        };
}
