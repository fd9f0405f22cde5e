using Apparat.Model;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>The story of a document in which a low quorum of the members and their power to amend add up to one weak point.</summary>
internal static class LowQuorumAmendingStory
{
    private const int FewPeople = 20;
    private const int Usual = 10;

    /// <summary>Null unless the quorum is sure or confirmed, and small beside the majority that an amendment takes.</summary>
    public static Concern? Of(ReviewContext rules, OrganId body)
    {
        if (
            !rules.AreMembers(body)
            || rules.Charter.NormsOn<QuorumNorm>(body).FirstOrDefault(q => !q.Norm.Adjourned) is not ({ } quorum, var norm)
            || rules.Doubts.CountBehind(quorum, body) is null
            || rules.Sure.Count(quorum, body, norm.Least) is not { } count
            || rules.Charter.ActsOf(body).FirstOrDefault(act => IsByThoseWhoCome(act.Rule, body)).Name is not { } amending
        )
            return null;
        var majority = rules.Sure.MajorityOf(body, amending);
        var isBare = majority is { } sure && EntrenchmentStories.IsBare(sure);
        if (Few(count, rules.The(body), rules.Sure.Size(body), isBare) is not { } few)
            return null;
        var isPlain = AmendingStories.IsOfTurnout(rules, amending, body) && !ByLawTopic.OneMatter.IsIn(rules.WordsOf(quorum));
        var isTenth = count is { OrNumber: null, Amount: { IsShare: true } share } && Usual * share.Number >= share.OutOf;
        var voters = majority is { } known ? $"{QuantityWording.ShareOf(known)} of them" : "they";
        return new(body, Severity.Warning, $"{(isBare ? "a simple majority at " : "")}a meeting of {few} can rewrite the rules")
        {
            Steps =
            [
                rules.Step($"A meeting of {few} has its quorum.", body, body),
                rules.Step(
                    $"{voters} can amend these rules for everyone who stayed away. {AmendingStories.Limits(rules, amending)}".TrimEnd(),
                    body,
                    body
                ),
            ],
            Effect = $"{voters} can change the rules for everyone who stayed away.",
            Causes = [quorum, amending],
            // Ten members, or a tenth, is the usual quorum of a club.
            Gravity = !isBare && (isTenth || count.Amount is { IsShare: false, Number: >= Usual }) ? Concern.OfUsual : null,
            RestsOn = isPlain ? QuotationPurpose.Power : QuotationPurpose.Words,
            Question = $"Can a meeting of {rules.The(body)} with no more than its ordinary quorum change these rules?",
            Advice = "Raise the quorum, at least for a change of these rules.",
            DependsOn = ByLawTopic.Amending,
            // The usual quorum is no remedy where it is the one that the document has.
            Fix = isTenth ? null : QuorumStories.Usual(rules, body, quorum),
        };
    }

    private static bool IsByThoseWhoCome(Rule rule, OrganId body) =>
        rule is Amends
        && rule.By(body).Majority is { Base: <= MajorityBase.Present, IsUnanimous: false }
        && rule.TailOf<Consent>() is null
        && rule.NormOf<MatterQuorumNorm>() is null;

    // A share is small whatever the number of members. Of "20 members or 10%, whichever is fewer", either figure is enough. Of "whichever is more", both must be small.
    private static string? Few(RequiredCount count, string members, int? size, bool isBare)
    {
        if (count.OrNumber is { } number)
        {
            var (heads, share) = (Few(new(new(number)), members, size, isBare), Few(new(count.Amount), members, size, isBare));
            return count.TakesFewer ? heads ?? share
                : heads is null || share is null ? null
                : $"{share} (but at least {number})";
        }
        var part = isBare ? 4 : 10;
        return count.Amount switch
        {
            { IsShare: true } some when part * some.Number <= some.OutOf => $"only {QuantityWording.Of(some)} of {members}",
            { IsShare: false, Number: <= 1 } => $"{members}, however small,",
            { IsShare: false, Number: var people } when people <= (size / part ?? FewPeople) => $"only {people} of {members}",
            _ => null,
        };
    }
}
