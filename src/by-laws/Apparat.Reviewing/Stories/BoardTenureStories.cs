using Apparat.Linting;
using Apparat.Model;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>Stories of a document in which an election does not settle who sits on the board, or for how long. The linter has no finding for them.</summary>
internal static class BoardTenureStories
{
    private const int FewPeople = 7;

    public static IEnumerable<(string Rule, Concern Concern)> Of(ReviewContext rules, OrganId board)
    {
        if (rules.Elections(board).FirstOrDefault(e => rules.AreMembers(e.Holder)) is not { } election)
            yield break;
        if (NoTerm(rules, board, election) is { } noTerm)
            yield return ("TEN002", noTerm);
        if (Dismissal(rules, board, election) is { } dismissal)
            yield return ("CAP006", dismissal);
    }

    private static Concern? NoTerm(ReviewContext rules, OrganId board, InfluenceEdge election) =>
        rules.Charter.SizeOf(board) == 1
        || rules.Term(board) is not null
        || rules.Doubts.Answer(BoardTerm) is not (null or "silent" or "indefinite")
            ? null
            : new(board, Severity.Warning, $"the rules set no term for {rules.OneOf(board)}")
            {
                Steps = [rules.Step("Once they are elected, they can say that no new election is due, and stay.", board, election.Holder)],
                Causes = [election.Provision],
                IsQuoted = ByLawTopic.Election.IsIn(rules.WordsOf(election.Provision)),
                Needs = [.. rules.HasItsTerm(board)],
                Unless = rules.Document.On(ByLawTopic.RegularElections),
                Question = $"Can somebody stay on {rules.The(board)} without having to stand again?",
                Safeguards = rules.Checks(board),
                Advice = "Set a term of office, and say when elections are held.",
            };

    // Two thirds protect a minority, but not the voters' choice: that is undone if the same people fill the seat, or if few must be there.
    // A bare majority protects neither, even where it needs grounds.
    private static Concern? Dismissal(ReviewContext rules, OrganId board, InfluenceEdge election)
    {
        var powers = rules.Charter.Graph.Edges.Where(e => rules.IsWithin(e.Held, board) && !rules.AreMembers(e.Holder)).ToList();
        if (powers.Find(e => rules.Rule(e.Provision) is Dismisses && rules.Charter.SizeOf(e.Holder) > 1) is not { } removal)
            return null;
        var (by, rule) = (removal.Holder, rules.Rule(removal.Provision));
        var refill = powers
            .Find(e => e.Holder == by && rules.Rule(e.Provision) is FillsVacancies && rules.RefillsAfterRemoval(e.Provision, board))
            ?.Provision;
        var quorum = rule.By(by).Majority.Base <= MajorityBase.Present ? SmallQuorum(rules, by) : null;
        var isEasy = by == board && EntrenchmentStories.IsBare(rule.By(by).Majority);
        var refills = refill is not null && ((quorum is null && !isEasy) || rules.Doubts.IsAssured(refill, board, QuotationPurpose.Power));
        var isThin = !refills && !isEasy && quorum is not null;
        if (rule.TailOf<Consent>() is not null || !(refills || isThin || isEasy))
            return null;
        var (who, voters) = (rules.The(by), rules.The(election.Holder));
        var words = rules.WordsBehind(removal.Provision, board);
        var isOnlyForAbsence = ByLawTopic.Absence.IsIn(words) && !ByLawTopic.Misconduct.IsIn(words);
        var (nextStep, furtherCause) = (refills, isThin) switch
        {
            (true, _) => ("The same body can then give the seat to a friend.", refill),
            (_, true) => ("Only its quorum needs to be there.", quorum),
            _ => ("That is one vote less against them.", null),
        };
        return new(
            board,
            isOnlyForAbsence ? Severity.Note : Severity.Warning,
            $"{who} can remove people whom {voters} elected{(refills ? ", and choose who replaces them" : "")}"
        )
        {
            Subject = "dismissing",
            Effect = $"{rules.Winners(removal)} can unseat a colleague who disagrees{(refills ? ", and give the seat to a friend" : "")}.",
            Steps =
            [
                rules.Step($"{rules.Winners(removal)} can remove {rules.OneOf(board)}, on any grounds that the clause allows.", by, board),
                rules.Step(nextStep, by, board),
            ],
            Causes = furtherCause is null ? [removal.Provision] : [removal.Provision, furtherCause],
            // The page does not ask whether the quorum holds for a removal.
            RestsOn = isThin ? QuotationPurpose.Words : QuotationPurpose.Power,
            Needs = [.. rules.IsElected(board)],
            Unless =
            [
                .. rules
                    .Document.Beside(rules.Clause(removal.Provision), ByLawTopic.Ratifying)
                    .Union(rules.WordsOf(removal.Provision).Where(s => ByLawTopic.Appointees.IsIn(s.Text))),
            ],
            Question = $"Is the removal final without a vote of {voters}?",
            Safeguards = rules.Checks(by),
            Advice = "Leave removal to the people who elect, or let them fill the seat.",
        };
    }

    private static string? SmallQuorum(ReviewContext rules, OrganId body) =>
        rules
            .Charter.NormsOn<QuorumNorm>(body)
            .FirstOrDefault(q => q.Norm is { Adjourned: false, Least: { IsShare: false, Number: <= FewPeople } })
            .Name;
}
