using Apparat.Linting;
using Apparat.Model;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>Stories in which a few people decide what others can vote on, or cast their votes.</summary>
internal static class BallotControlStories
{
    public static Concern? Proxies(ReviewContext rules, Finding finding)
    {
        var (name, rule, norm) = rules.Norm<ProxyNorm>(finding);
        var body = norm.Body;
        if (
            rules
                .Charter.Norms<ProxyNorm>()
                .FirstOrDefault(p => rules.Charter.SameMeet(p.Norm.Body, body) && rules.IsBinding(p.Name))
                .Name is
            { } law
        )
            return Concern.Common(
                body,
                $"one person can collect many proxies, which the law allows ({rules.Cite(law)})",
                ByLawTopic.ProxyLimit
            );
        var size = rules.Charter.SizeOf(body);
        int? room = rules.Sure.Turnout(body) is { } present
            ? Math.Min(Math.Max(present, (rules.Sure.Quorum(body) ?? 0) / 2), Math.Max(1, (size - 1) / 2))
            : null;
        return new(body, Severity.Warning, "one person with enough proxies can outvote a whole meeting")
        {
            Steps =
            [
                rules.Step(
                    $"The rules set no limit on how many proxies one person may hold. Somebody collects {(room is null ? "them" : room)} from people who will be absent.",
                    body,
                    body
                ),
                rules.AtMeeting(
                    $"that person can outvote {(room is null ? "the" : room)} others who came and heard the debate.",
                    body,
                    rules.ElectedBy(body),
                    seats: room is { } held ? rules.Seats(body, held + 1, (2 * held) + 1) : null
                ),
            ],
            Causes = [name],
            Gravity = Concern.OfCommon,
            ShownFrom = Concern.LikelySilence,
            Advice = "Limit how many proxies one person may hold, or have each proxy say how it is to be cast.",
            Question = $"May one person hold any number of proxies in a meeting of {rules.The(body)}?",
            Lacks = ByLawTopic.ProxyLimit,
            Counts = [body],
            Fix = new(
                "No person may hold more than two proxies in any election or other vote.",
                (name, ProposedFix.With(rule, new EachAtMost(2)))
            ),
        };
    }

    public static Concern? Nominations(ReviewContext rules, Finding finding)
    {
        var maker = rules.Bodies(finding)[0];
        var body = rules.Bodies(finding).Skip(1).DefaultIfEmpty(maker).MaxBy(rules.Charter.SizeOf);
        if (rules.AreMembers(maker) || rules.Elections(body).FirstOrDefault()?.Holder is not { } voters || voters == body)
            return null;
        var isOwn = rules.Charter.IsUnder(maker, body);
        return new(
            body,
            isOwn ? Severity.Error : Severity.Warning,
            rules.IsDocument
                ? $"the rules let only {rules.The(maker)} name candidates for {rules.The(body)}"
                : $"only people named by {rules.The(maker)} can stand for {rules.The(body)}"
        )
        {
            Steps =
            [
                rules.Step($"{rules.Winners(maker)} can name allies as candidates and leave out every critic.", maker, body),
                rules.IsDocument
                    ? rules.Step("The rules give nobody else a right to put a name forward.", voters, body)
                    : rules.AtElection($"{rules.The(voters)} can vote for nobody else.", voters, body),
            ],
            Safeguards =
            [
                .. rules
                    .Document.On(ByLawTopic.RulesOfOrder)
                    .Take(1)
                    .Select(s => $"The rules of order may allow nominations from the floor ({DocumentIndex.Cite(s)})."),
            ],
            Causes = [rules.Powers(finding, Hold.List).FirstOrDefault(e => e.Held == body)?.Provision ?? finding.Evidence[0].Name],
            Advice = "Let a few voters nominate a candidate together.",
            Question = $"Does every candidate for {rules.The(body)} need the backing of {rules.The(maker)}?",
            Lacks = ByLawTopic.Nomination,
            Counts = [maker],
            Fix = OpenBallot(rules, body),
        };
    }

    /// <summary>Lets a few of the voters for a body nominate; null if nobody votes for it.</summary>
    public static ProposedFix? OpenBallot(ReviewContext rules, OrganId body)
    {
        if (
            rules
                .Elections(body)
                .Where(e => rules.Rule(e.Provision) is Elects)
                .MaxBy(e => rules.Rule(e.Provision).TailOf<Slate>() is not null)
            is not { } election
        )
            return null;
        var rule = rules.Rule(election.Provision);
        var signatures = Math.Clamp(rules.Charter.UsuallyPresent(election.Holder) / 5, 2, 10);
        var petition = new ProposedFix(
            $"Any {signatures} people entitled to vote in an election {(rules.Charter.SizeOf(body) > 1 ? "to a seat on" : "of")} {rules.The(body)} may together nominate a further candidate, who shall be on the ballot on equal terms.",
            (null, new NominateTogether(new Portion(new Quantity(signatures), rules.Charter.Graph.WhoMeets(election.Holder)), body))
        );
        return rule.TailOf<Slate>() is { } slate
            ? petition with
            {
                Changes = petition.Changes.Add((election.Provision, rule with { Tails = rule.Tails.Remove(slate) })),
            }
            : petition;
    }

    public static Concern? Tellers(ReviewContext rules, Finding finding)
    {
        var (name, _, (teller, body)) = rules.Norm<CountNorm>(finding);
        if (rules.Elections(body).FirstOrDefault(e => e.From != e.To)?.Holder is not { } voters)
            return null;
        var choices = rules.Powers(finding, Hold.Fill).Take(1).ToList();
        return new(body, Severity.Warning, $"{rules.The(body)} can control who counts the votes in its own election")
        {
            Steps =
            [
                .. choices.Select(e => rules.Step($"{rules.The(e.Holder)} can choose {rules.The(teller)}.", e.Holder, teller)),
                rules.AtElection(
                    $"the votes are counted by {rules.The(teller)}. In a close race, a few doubtful ballots decide who wins.",
                    teller,
                    body
                ),
            ],
            Causes = [name, .. choices.Select(e => e.Provision)],
            Advice = "Let the voters choose tellers who are not candidates.",
            Fix = new(
                $"Votes in an election of {rules.The(body)} shall be counted by two tellers chosen by {rules.The(voters)}. No candidate or office-holder may be a teller.",
                (name, new CountsTheVotes(voters, body))
            ),
        };
    }

    public static Concern? InWriting(ReviewContext rules, Finding finding)
    {
        var (name, rule, (body, _)) = rules.Norm<WrittenConsentNorm>(finding);
        if (!rules.HasPower(body))
            return null;
        return new(body, Severity.Note, $"part of {rules.The(body)} can decide in writing, without hearing the rest")
        {
            Steps =
            [
                rules.Step(
                    $"{rules.Winners(body, name)} can sign a resolution. It takes effect without a meeting at which the others could argue against it.",
                    body,
                    body
                ),
            ],
            Causes = [name],
            Advice = "Allow a decision without a meeting only if everyone agrees.",
            Counts = [body],
            Fix = new(
                $"{rules.The(body)} may decide without a meeting only if all its members agree.",
                (name, ProposedFix.With(rule, new Threshold(Threshold.Kind.Unanimity)))
            ),
        };
    }

    public static Concern? Agenda(ReviewContext rules, Finding finding)
    {
        var (setter, body) = (rules.Bodies(finding)[0], rules.Bodies(finding)[^1]);
        if (finding.Severity == Severity.Note || !rules.HasPower(body))
            return null;
        return new(body, Severity.Warning, $"{rules.The(setter)} can keep a motion off the agenda of {rules.The(body)}")
        {
            Steps =
            [
                rules.Step($"{rules.Winners(setter)} can leave out a motion that they dislike.", setter, body),
                rules.AtMeeting("its supporters have no right under these rules to have it debated.", body, body),
            ],
            Causes = [finding.Evidence[0].Name],
            Advice = "Give the meeting a way to add an item.",
            Lacks = ByLawTopic.Agenda,
            Counts = [setter],
            Fix = new(
                $"{rules.The(body)} may add an item to the agenda by a majority of the votes cast.",
                (null, new SetsAgenda(body, [body]))
            ),
        };
    }
}
