using Apparat.Linting.Reviews;
using Apparat.Model;

namespace Apparat.Reviewing.Stories;

/// <summary>The story of a board where those who govern fill most seats, and others the rest. The linter has no finding for it.</summary>
internal static class InsiderMajorityStory
{
    public const string Key = $"{Rule}:{Subject}";

    private const string Rule = "CAP001";
    private const string Subject = "seats";

    /// <summary>A mere draft of the seats is asked about where the review opens, so it is no point.</summary>
    public static IEnumerable<(string Rule, Concern Concern)> Of(ReviewContext rules, OrganId board)
    {
        if (rules.Source.Seating is not { Majority: [_, ..] majority, Certainty: not RulesSheet.PleaseCheck } seating)
            yield break;
        // The sentences that give the insiders their seats come first.
        var quoted = (rules.Control?.Organisation.Board.Classes ?? [])
            .Where(seats => seats.Group.By.IsInsider)
            .Select(seats => seats.Group.Source?.Id)
            .Union(seating.Clauses.Select(clause => clause.Id));
        yield return (
            Rule,
            new(board, Severity.Warning, majority)
            {
                Subject = Subject,
                Gravity = Concern.OfWorst,
                Steps = [rules.Step("That is a majority. These seats can go to friends without an election.", null, board)],
                Sentences = [.. quoted.SelectMany(id => rules.Source.Sentences.Where(sentence => sentence.Id == id))],
                Advice = "Keep the appointed seats to fewer than half, and have the others elected.",
            }
        );
    }
}
