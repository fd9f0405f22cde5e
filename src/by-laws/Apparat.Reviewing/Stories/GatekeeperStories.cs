using Apparat.Model;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>
/// Stories in which the page gives a power over seats, voters or candidates to a few people, or shares it between the members and
/// the board. The scenario lacks such a rule, so each is a question with the page's sentences and others on its topic.
/// </summary>
internal static class GatekeeperStories
{
    private const string Few = "an officer or a committee";

    public static IEnumerable<(string Rule, Concern Concern)> Of(ReviewContext rules, OrganId board)
    {
        var hasVoters = rules.Members is not null;
        (bool IsRaised, string Rule, Concern Concern)[] all =
        [
            (IsLeftToAFew(ExpelledBy), "CAP003", Tell(Loophole.Expelling, Few, ExpelledBy, ByLawTopic.EndOfMembership)),
            (IsLeftToAFew(AdmittedBy), "CAP008", Tell(Loophole.Admitting, Few, AdmittedBy, ByLawTopic.Applicants)),
            (IsLeftToAFew(NominatedBy), "BAL001", Tell(Loophole.Vetting, Few, NominatedBy, ByLawTopic.Nomination)),
            (
                hasVoters && MayExpelAlone(rules),
                "CAP003",
                Tell(Loophole.Expelling, rules.The(board), ExpelledBy, ByLawTopic.EndOfMembership)
            ),
            (
                hasVoters && MayBlackball(rules),
                "CAP008",
                Tell(Loophole.Admitting, "a minority of the members", AdmittedBy, ByLawTopic.Applicants, "minority")
            ),
            (
                RolesIn(rules, BoardChosenBy) is [AnswerRoles.Officer or AnswerRoles.Committee],
                "CAP001",
                Tell(Loophole.Successor, Few, BoardChosenBy, ByLawTopic.Election, "appointer")
            ),
        ];
        return all.Where(one => one.IsRaised && !one.Concern.Sentences.IsEmpty).Select(one => (one.Rule, one.Concern));

        bool IsLeftToAFew(RuleQuestion fact) =>
            hasVoters
            && RolesIn(rules, fact) is [_, ..] roles
            && roles.All(role => role is AnswerRoles.Chair or AnswerRoles.Officer or AnswerRoles.Committee);

        Concern Tell(Loophole kind, string actor, RuleQuestion fact, ByLawTopic topic, string? subject = null)
        {
            var sentences = rules.Doubts.SentencesFor(fact).Union(rules.Document.On(topic).OrderBy(s => !s.IsOpen));
            return SuspectedLoopholeStories.Tell(rules, board, kind, actor, sentences).Concern with { Subject = subject };
        }
    }

    private static string[] RolesIn(ReviewContext rules, RuleQuestion fact) => rules.Doubts.Answer(fact)?.Split('+') ?? [];

    // Where an answer names both, the page does not know whether the board needs the members.
    private static bool MayExpelAlone(ReviewContext rules) =>
        rules.Doubts.Has(ExpelledBy)
        && RolesIn(rules, ExpelledBy) is [AnswerRoles.Members, AnswerRoles.Board, ..]
        && !RolesIn(rules, AppealTo).Contains(AnswerRoles.Members);

    private static bool MayBlackball(ReviewContext rules) =>
        RolesIn(rules, AdmittedBy).Contains(AnswerRoles.Members)
        && rules.Charter.Rules.Any(one => one.Rule is Admits && !EntrenchmentStories.IsBare(ScenarioToPage.MajorityOf(one.Rule)));
}
