using Apparat.Vocabulary;

namespace Apparat.Readers;

/// <summary>
/// Makes rows of the quorums that a person wrote into an import, where the page has no line for them: those of a third body, of one kind
/// of meeting and of one decision.
/// </summary>
/// <param name="draft">The sentences with the person's readings.</param>
/// <param name="roles">Who is who in that draft.</param>
/// <param name="read">The rows of the reading. One that comes to the same number stays, since it may say more.</param>
internal sealed class ChosenQuorums(UsableDraft draft, ScenarioToPage roles, IReadOnlyList<Row> read)
{
    /// <summary>The proviso on the quorum of one kind of meeting.</summary>
    public static string OnlyAt(MeetingKind? kind) => $"only the {new RuleKey(BodyIds.Members, RuleIds.Quorum, kind)}";

    /// <summary>The one kind of meeting whose quorum a rule sets; null for any other rule.</summary>
    public static MeetingKind? KindOf(Rule rule) =>
        rule is AdjournedQuorum
            ? MeetingKind.Adjourned
            : Array.Find<MeetingKind?>([MeetingKind.Special, MeetingKind.Regular], kind =>
                rule.TailOf<Proviso>()?.Words.Text.Contains(OnlyAt(kind), StringComparison.Ordinal) == true
            );

    public static RuleRow RowOf(RuleKey key, Quantity least)
    {
        var test = CountTest.From(new(least), MeetingNumber.Present, MeetingNumber.Members) with { CountsHeads = true };
        return new(key, MeetingRuleKind.Quorum) { Readings = [new(test) { IsOpenOnProxies = true }] };
    }

    public IEnumerable<Row> All(PassageIndex passages)
    {
        foreach (var (sentence, rule) in draft.Rules.Where(one => one.Sentence.IsChosen))
        {
            if (QuorumIn(rule) is not var (body, id, least) || passages.WithId(sentence.Source.Id) is not { } cited)
                continue;
            var key = new RuleKey(IdOf(body), id, KindOf(rule));
            if (
                key.Question is null
                && !read.OfType<RuleRow>().Any(row => row.Key == key && CharterHeads.HeadsOf(row, roles.Charter, body) == least)
            )
                yield return RowOf(key, least) with
                {
                    Sources = [cited.Excerpt],
                    Certainty = Certainty.Confirmed,
                };
        }
    }

    private (OrganId Body, string Id, Quantity Least)? QuorumIn(Rule rule) =>
        rule switch
        {
            Quorum first => (first.Body, RuleIds.Quorum, first.Least.Quantity),
            AdjournedQuorum second => (second.Body, RuleIds.Quorum, second.Least?.Quantity ?? Quantity.WhoeverIsPresent),
            { Decider: { } body } when rule.TailOf<OwnQuorum>() is { } own && DecisionOf(rule) is { } decision => (
                body,
                RuleIds.QuorumOf(decision),
                own.Least
            ),
            _ => null,
        };

    private string? DecisionOf(Rule rule) =>
        rule is Dissolves ? RuleIds.Dissolve : roles.Of(rule).Select(claim => AnswerRows.KeyOf(claim.Question).Id).FirstOrDefault();

    private string IdOf(OrganId body) =>
        BodyIds.IsMain(roles.RoleOf(body))
            ? roles.RoleOf(body)
            : read.OfType<BodyRow>().FirstOrDefault(row => row.Name == roles.Charter[body].Name)?.Id ?? roles.Charter[body].Name;
}
