using Apparat.Reviewing.Meetings;

namespace Apparat.Reviewing.Asking;

/// <summary>Finds the figures that may apply to a question in place of the rule that was chosen for it.</summary>
/// <param name="chosen">The rule that the answer uses.</param>
/// <param name="asked">The question.</param>
/// <param name="rules">The document.</param>
internal sealed class RivalRules(MeetingRule chosen, Inquiry asked, RuleIndex rules)
{
    // Below this, the product of two forum scores shows that one is the board's and the other the members'.
    private const double OtherBody = -0.3;

    private readonly FigureFit _fit = new(rules, asked);

    // The rule that the list of decisions has for the question.
    private readonly MeetingRule _listed = HeuristicAnswers.FindRule(asked, rules);

    // A majority whose words speak of a quorum may be the turnout that the vote needs.
    private bool MayBeTurnout =>
        chosen.Figures is [StatedCount { Purpose: CountPurpose.Vote } vote, ..] && vote.Cues.Contains(Cue.UseQuorum);

    public IEnumerable<MeetingRule> Find() => rules.Requirements.Where(IsRival).Select(AsRule);

    private MeetingRule AsRule(StatedCount figure) => rules.Decisions(asked).With([figure], asked);

    private bool IsRival(StatedCount other)
    {
        if (other.Purpose != asked.Purpose || !MayConcernSameBody(other) || chosen.Figures.Any(other.IsReadingOf))
            return false;
        if (IsReplacedQuorum(other) || (other.IsSecondQuorum && !asked.Subjects.Contains(Subject.Adjourn)))
            return false;
        if (chosen.Sources.Contains(other.Source))
            return IsRivalInSameSentence(other);
        return _fit.IsForThisSize(other.Source) || IsForThisKindOfMeeting(other) || IsOnSameMatter(other) || IsCloseToQuestion(other);
    }

    private bool MayConcernSameBody(StatedCount other) =>
        (MayBeTurnout && other.Source == chosen.Sources[0])
        || other.ForumScore * asked.ForumScore > OtherBody
        || (asked.Forum, asked.Occasion) is (Forum.Board, Subject.Annual);

    // The list of decisions has already weighed the general quorum against its own rule.
    private bool IsReplacedQuorum(StatedCount other) =>
        chosen.Figures.SequenceEqual(_listed.Figures) && rules.Decisions(asked.Forum).Quorum.Figures.Any(other.IsReadingOf);

    // Another figure of the sentence is a rival, unless the question has a word that stands only beside the chosen one.
    private bool IsRivalInSameSentence(StatedCount other)
    {
        if (chosen.IsGiven || other.Source != chosen.Sources[0])
            return false;
        var onlyBesideChosen = chosen.Figures.SelectMany(figure => figure.Nearby).Except(other.Nearby);
        return MayBeTurnout || !asked.Topics.Any(topic => topic.Overlaps(onlyBesideChosen));
    }

    private bool IsForThisKindOfMeeting(StatedCount other) =>
        chosen is { IsGiven: false, Id: DecisionList.QuorumId or DecisionList.OrdinaryId or "" }
        && other.Purpose != CountPurpose.Request
        && other.Source.About(asked.Occasion) is >= RuleSearch.Clearly and var about
        && chosen.Sources.All(p => p.About(asked.Occasion) < about)
        && !RuleScopeChecker.IsOnOtherMatter(other.Source, asked);

    // Different parts of a document may take different majorities to change.
    private bool IsOnSameMatter(StatedCount other) =>
        chosen is { IsGiven: false, Part: MeetingRuleKind.Majority }
        && other.Amount is { IsShare: true }
        && DecisionSubjects.Grave.Contains(asked.Matter)
        && other.Source.About(asked.Matter) == 1
        && asked.Ranks?[other.Source] > SentenceRelevance.Possible;

    // A sentence that likely answers the question is a rival. For one that names the very case, it is enough that it may.
    private bool IsCloseToQuestion(StatedCount other)
    {
        var rank = asked.Ranks?[other.Source];
        if (rank > SentenceRelevance.Likely && !chosen.IsGiven && !GivesWay(other))
            return true;
        return RuleScopeChecker.NamesCase(other.Source, asked, chosen, rules)
            && (rank > SentenceRelevance.Possible || _listed.Figures.Contains(other));
    }

    // A rule for all business gives way to one on the very case. So does a rule on a matter that a plain question does not name.
    private bool GivesWay(StatedCount other) =>
        other.Source.Cues.Contains(Cue.AnyBusiness)
            ? chosen.Sources.Any(source => RuleScopeChecker.NamesCase(source, asked, AsRule(other), rules))
            : asked.IsPlain && RuleScopeChecker.IsOnOtherMatter(other.Source, asked);
}
