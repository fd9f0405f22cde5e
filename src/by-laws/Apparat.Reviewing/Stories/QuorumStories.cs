using Apparat.English;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>Stories in which a few people decide, or prevent a decision, because of who is in the room.</summary>
internal static class QuorumStories
{
    /// <summary>How many must be present at an ordinary meeting as it was read, sure or not; null if the rules do not say.</summary>
    public static int? Of(ReviewContext rules, OrganId body) =>
        rules.Charter.NormsOn<QuorumNorm>(body).Where(q => !q.Norm.Adjourned).Min(q => (int?)People(rules, q.Norm));

    public static Concern? SecondMeeting(ReviewContext rules, Finding finding)
    {
        var (name, _, norm) = rules.Norm<QuorumNorm>(finding);
        var body = norm.Body;
        var least = Math.Max(3, People(rules, norm));
        if (least > 3 || norm.Least.IsShare || Of(rules, body) is not { } first || first <= least)
            return Concern.Common(body, $"a meeting of {rules.The(body)} that is called again needs fewer people");
        var floor = Math.Max(least + 1, first / 2);
        return new(body, Severity.Warning, $"after one failed meeting, a handful of people can decide for {rules.The(body)}")
        {
            Steps =
            [
                rules.AtMeeting(
                    $"{(rules.Sure.Quorum(body) is null ? "too few" : $"fewer than {first}")} people may turn up. The meeting is then called again.",
                    body,
                    body
                ),
                rules.Step(
                    "If 3 people come then, 2 of them can carry an ordinary motion on the agenda.",
                    body,
                    rules.ElectedBy(body),
                    seats: rules.ThinMeeting(body, 2, 3)
                ),
            ],
            Effect = "If 3 people come to the second meeting, 2 of them can carry an ordinary motion.",
            Causes = [name, finding.Evidence[0].Name],
            Question = $"If a meeting of {rules.The(body)} is called again, are three people enough to decide?",
            Advice = "Keep a lower quorum for the second meeting, but set a minimum, such as half the usual one.",
            Counts = rules.Charter.NormsOn<QuorumNorm>(body).Any(q => q.Norm.Least.IsShare) ? [body] : [],
            Fix = new(
                $"A meeting called again for lack of a quorum may decide only if at least {floor} members take part.",
                (name, new AdjournedQuorum(body, new Portion(new Quantity(floor), norm.Of)))
            ),
        };
    }

    public static Concern? WrongSize(ReviewContext rules, Finding finding)
    {
        if (ForOneMatter(rules, finding) is { } special)
            return special;
        var (name, _, norm) = rules.Norm<QuorumNorm>(finding);
        var (body, least, size) = (norm.Body, People(rules, norm), rules.Sure.Size(norm.Of));
        if (!rules.HasPower(body))
            return null;
        if (least > rules.Charter.UsuallyPresent(norm.Of))
            return TooHigh(rules, name, norm);
        var low =
            size is null && rules.Sure.Count(name, body, norm.Least) is not { OrNumber: null } ? "a small part of its"
            : size is null && norm.Least.IsShare ? $"as few as {QuantityWording.Of(norm.Least)} of its"
            : finding.Severity == Severity.Note && (rules.AreMembers(body) || norm.Least.IsShare) ? $"as few as {least}"
            : null;
        // A question about amendments must not take the place of a weak point that can be stated.
        if (
            LowQuorumAmendingStory.Of(rules, body) is { } few
            && (
                low is not null
                || (
                    few.RestsOn != QuotationPurpose.Words
                    && few.Causes.All(cause => rules.Doubts.IsAssured(cause, body, QuotationPurpose.Power))
                )
            )
        )
            return few;
        if (low is not null)
            return Concern.Common(body, $"a meeting of {rules.The(body)} can decide with {low} members taking part") with
            {
                RestsOn = QuotationPurpose.Figure,
            };
        // The page does not ask which majority carries an ordinary motion.
        var (votes, what) = rules.Sure.MajorityOf(body, provision: null) is { } majority
            ? (majority.Needed(Math.Max(1, least)), "vote")
            : (Math.Max(1, least), "member");
        return new(
            body,
            Severity.Warning,
            least > 1 ? $"as few as {Writing.Count(votes, what)} can decide for {rules.The(body)}"
                : rules.IsDocument ? $"a meeting of {rules.The(body)} can decide however few take part"
                : $"one person alone can decide for {rules.The(body)}"
        )
        {
            Steps =
            [
                rules.AtMeeting(
                    $"it is enough for {(size is null ? Writing.Count(Math.Max(1, least), "member") : $"{Math.Max(1, least)} of the {size} members")} to take part.",
                    body,
                    body
                ),
                rules.Step(
                    $"If no more do, {Writing.Count(votes, what)} can carry a motion that binds everyone.",
                    body,
                    rules.ElectedBy(body),
                    seats: rules.ThinMeeting(body, votes, Math.Max(1, least))
                ),
            ],
            Effect =
                $"If {(size is null ? "the others" : $"the rest of the {size}")} stay away, those who come can carry a motion that binds everyone.",
            Causes = [name],
            RestsOn = QuotationPurpose.Figure,
            Needs = [.. rules.HasItsSize(body)],
            Unless = [.. rules.WordsOf(name).Where(s => ByLawTopic.OneMatter.IsIn(s.Text))],
            ShownBy = least > 1 ? ByLawTopic.Anything : new([TopicPhrase.ThosePresent]),
            Question = $"Is this the quorum of {rules.The(body)} for ordinary decisions?",
            Safeguards = rules.AreMembers(body) ? [] : rules.Checks(body),
            Advice = "Raise the quorum, and state it as a share so that it grows with the membership.",
            Counts = [body],
            Fix = Usual(rules, body, name),
        };
    }

    public static Concern? Missing(ReviewContext rules, Finding finding)
    {
        // People who only elect hold a ballot, not a meeting.
        var meeting = rules
            .Bodies(finding)
            .Where(b =>
                (rules.AreMembers(b) || rules.Elections(b).Any())
                && rules.HasPower(b)
                && rules.Charter.SizeOf(b) >= 3
                && Decisions(rules, b).Any()
            );
        // Where ordinary decisions need a majority of all members, that does the work of a quorum.
        meeting = meeting.Where(b =>
            !rules.Charter.ActsOf(b).Any(a => a.Rule is DecidesPolicy && a.Rule.By(b).Majority.Base >= MajorityBase.Members)
        );
        if (meeting.OrderBy(b => !rules.AreMembers(b)).ThenBy(b => !rules.IsSilent(ByLawTopic.Quorum, b)).ToList() is not [var body, ..])
            return null;
        var gravest = Decisions(rules, body).First();
        // A document may ask for more than its majority: a second reading, a quorum for that matter, the consent of others.
        int? votes = rules.IsDocument ? null : gravest.Rule.By(body).Majority.Needed(3);
        var amends =
            gravest.Rule is Amends
            && rules.Doubts.IsAssured(gravest.Name, body, QuotationPurpose.Power)
            && AmendingStories.IsOfTurnout(rules, gravest.Name, body);
        var outcome =
            votes is not null ? $"{votes} votes are enough to {gravest.Deed}"
            : amends ? "so few can still carry the vote on a change of these rules"
            : "so few can still take decisions that bind everyone";
        var (general, others) =
            rules.Document.Unread(ByLawTopic.Quorum, body).Count > 0 ? (" general", ", a clause on that matter") : ("", "");
        return new(body, Severity.Warning, $"the rules set no{general} quorum for {rules.The(body)}")
        {
            NotFound = $"sets a{general} quorum for {rules.The(body)}",
            Steps =
            [
                rules.AtMeeting($"{(votes is null ? "very few" : "as few as 3")} people may take part.", body, body),
                rules.Step(
                    $"Unless the law{others} or another document sets a quorum, {outcome}.",
                    body,
                    gravest.Rule.Influences.Select(i => (OrganId?)i.To).FirstOrDefault(),
                    seats: votes is { } needed ? rules.ThinMeeting(body, needed, 3) : null
                ),
            ],
            Effect =
                $"Unless the law sets one, {(rules.AreMembers(body) ? "a handful of people" : "two or three of them")} at a meeting can decide for everyone.",
            Gravity = MissesAQuorum(rules, body) ? Concern.OfCommon : Concern.OfUsual,
            ShownFrom = Concern.LikelySilence,
            Causes = [gravest.Name],
            IsQuoted = votes is not null || amends,
            Advice = rules.AreMembers(body)
                ? "Say what share of the members must take part, such as a tenth."
                : "Require that a majority of its members take part.",
            RestsOn = QuotationPurpose.Silence,
            Needs = rules.AreMembers(body) && !AreSureToVote(rules, body) ? [new(HasMembers, "Do the members have a vote?")] : [],
            Lacks = ByLawTopic.Quorum,
            Fix = Usual(rules, body, replaces: null),
        };
    }

    public static Concern? Boycott(ReviewContext rules, Finding finding)
    {
        if (ForOneMatter(rules, finding) is { } special)
            return special;
        var (name, _, norm) = rules.Norm<QuorumNorm>(finding);
        var (body, least, usual) = (norm.Body, People(rules, norm), rules.Charter.UsuallyPresent(norm.Of));
        if (finding.Severity == Severity.Note || !rules.HasPower(body) || HasSecondMeeting(rules, body))
            return null;
        // A head count is high or low only beside the size of the body.
        if (!norm.Least.IsShare && rules.IsAssumed(norm.Of, AssumedFacts.Size))
            return null;
        return new(body, Severity.Warning, $"a minority can block meetings of {rules.The(body)} by staying away")
        {
            Steps =
                rules.Sure.Turnout(body) is null || rules.Sure.Quorum(name, norm) is null
                    ? [rules.AtMeeting("a minority that expects to lose a vote can stay away. The others then have no quorum.", body, body)]
                    :
                    [
                        rules.AtMeeting(
                            $"{usual - least + 1} of the {usual} members can stay away because they expect to lose a vote.",
                            body,
                            body,
                            seats: rules.Seats(body, usual - least + 1, usual)
                        ),
                        rules.Step(
                            $"The other {least - 1} are a majority, but the meeting cannot decide with fewer than {least}.",
                            body,
                            body
                        ),
                    ],
            Causes = [name],
            RestsOn = QuotationPurpose.Figure,
            Needs = [.. rules.HasItsSize(body)],
            Advice = "Lower the quorum.",
            Lacks = rules.IsSilent(ByLawTopic.RemoteVotes, body) ? ByLawTopic.FailedMeeting : ByLawTopic.RemoteVotes,
            Counts = [body],
            Fix = Usual(rules, body, name),
        };
    }

    public static Concern? OutOfReach(ReviewContext rules, Finding finding)
    {
        var (name, body) = (finding.Evidence[0].Name, rules.Bodies(finding)[0]);
        var (rule, size) = (rules.Rule(name), rules.Charter.SizeOf(body));
        // Dissolving and expelling are meant to be hard.
        if (rule is not (Amends or Dismisses or Recalls))
            return null;
        var (deed, majority) = (rule is Amends ? "amend these rules" : "remove somebody from office", rule.By(body).Majority);
        return new(body, Severity.Warning, $"absent members count as votes against a motion to {deed}")
        {
            Steps =
                rules.Sure.Turnout(body) is null || rules.Sure.MajorityOf(body, name) is null
                    ? [rules.AtMeeting("the motion can fail even if all who come vote for it.", body, rules.ElectedBy(body))]
                    :
                    [
                        rules.Step($"It takes {QuantityWording.Of(majority)}: {majority.Needed(size)} of {size}.", body, body),
                        rules.AtMeeting(
                            $"the motion fails even if {rules.Charter.UsuallyPresent(body)} come and all of them vote for it.",
                            body,
                            rules.ElectedBy(body)
                        ),
                    ],
            Causes = [name],
            RestsOn = QuotationPurpose.Words,
            Advice = "Count only the votes cast, and rely on notice and a quorum.",
            Counts = [body],
            Fix = new(
                $"A motion to {deed} is carried by two thirds of the votes cast.",
                (name, ProposedFix.With(rule, new Threshold(Threshold.Kind.TwoThirds)))
            ),
        };
    }

    // Members who only cast ballots need none, and a board of a few officers seldom does.
    private static bool MissesAQuorum(ReviewContext rules, OrganId body) =>
        !rules.IsDocument
        || rules.Doubts.IsConfirmed(rules.AreMembers(body) ? MembersQuorum : BoardQuorum)
        || (
            rules.IsSilent(ByLawTopic.Quorum, body)
            && (
                rules.AreMembers(body)
                    ? rules.IsFromRows || !rules.Document.On(new([TopicPhrase.MembersMeet])).IsEmpty
                    : rules.Members is null
            )
        );

    private static bool AreSureToVote(ReviewContext rules, OrganId members) =>
        Decisions(rules, members)
            .Select(decision => decision.Name)
            .Concat(rules.Charter.ElectionsBy(members).Select(e => e.Name))
            .Any(provision => rules.Doubts.IsAssured(provision, members, QuotationPurpose.Power));

    // A higher quorum for one matter is meant to be a hurdle.
    private static Concern? ForOneMatter(ReviewContext rules, Finding finding) =>
        finding.Evidence[0].Name is var name && rules.Rule(name).NormOf<MatterQuorumNorm>() is { } quorum
            ? Concern.Common(quorum.Body, $"a vote under {rules.Cite(name)} has its own quorum, which may be hard to reach") with
            {
                RestsOn = QuotationPurpose.Words,
            }
            : null;

    private static Concern? TooHigh(ReviewContext rules, string name, QuorumNorm norm)
    {
        var body = norm.Body;
        // A quorum of two thirds of the members is high at any turnout that Apparat could assume.
        var isHigh =
            rules.Sure.Count(name, body, norm.Least) is { OrNumber: null, Amount: { IsShare: true } share }
            && 3 * share.Number >= 2 * share.OutOf;
        if ((rules.IsAssumed(norm.Of, AssumedFacts.Size) && !isHigh) || HasSecondMeeting(rules, body))
            return null;
        return new(body, Severity.Warning, $"low turnout can leave {rules.The(body)} unable to decide anything")
        {
            Steps =
                rules.Sure.Turnout(body) is null || rules.Sure.Quorum(name, norm) is null
                    ? [rules.AtMeeting("too few may take part for the meeting to decide anything.", body, rules.ElectedBy(body))]
                    :
                    [
                        rules.AtMeeting(
                            $"{People(rules, norm)} of the {rules.Charter.SizeOf(norm.Of)} members must take part.",
                            body,
                            body
                        ),
                        rules.Step(
                            $"If only {rules.Charter.UsuallyPresent(norm.Of)} do, they cannot elect or remove anybody, or even lower the quorum.",
                            body,
                            rules.ElectedBy(body)
                        ),
                    ],
            Causes = [name],
            RestsOn = QuotationPurpose.Figure,
            Advice = "Let a second meeting decide with fewer people.",
            Lacks = ByLawTopic.FailedMeeting,
            Counts = [body],
            Fix = new(
                $"If a meeting of {rules.The(body)} lacks a quorum, it shall be called again with 14 days' notice. The quorum is then {Percent(rules, body)}% of the members.",
                (null, new AdjournedQuorum(body, new Portion(new Quantity(Percent(rules, body), 100), norm.Of)))
            ),
        };
    }

    // What a body decides by the votes of those who come, the gravest first.
    private static IEnumerable<(string Name, Rule Rule, string Deed)> Decisions(ReviewContext rules, OrganId body) =>
        from act in rules.Charter.ActsOf(body)
        where act.Rule.By(body).Majority.Base <= MajorityBase.Present && act.Rule.TailOf<Consent>() is null
        let deed = act.Rule switch
        {
            Amends => (Rank: 0, Text: "amend these rules"),
            Expels => (Rank: 1, Text: "expel a member"),
            Dismisses => (Rank: 2, Text: "remove somebody from office"),
            ActsFor acts => (Rank: 3, Text: $"act for {rules.The(acts.Principal)}"),
            DecidesPolicy => (Rank: 4, Text: "decide for everyone"),
            Elects when rules.AreMembers(body) && ByLawTopic.Meeting.IsIn(rules.WordsOf(act.Name)) => (Rank: 5, Text: "win an election"),
            _ => default,
        }
        where deed.Text is not null
        orderby deed.Rank
        select (act.Name, act.Rule, deed.Text);

    /// <summary>A quorum that suits a body, in place of a provision if one is given.</summary>
    public static ProposedFix Usual(ReviewContext rules, OrganId body, string? replaces)
    {
        // A share of few members may be less than the number that it replaces.
        var floor =
            replaces is not null
            && rules.Rule(replaces) is Quorum { Least.Quantity: { IsShare: false } old }
            && old.Number < rules.Charter.UsuallyPresent(body)
                ? Math.Max(3, old.Number)
                : 3;
        var (least, words) = rules.AreMembers(body)
            ? (new Quantity(Percent(rules, body), 100), $"{Percent(rules, body)}% of those entitled to vote, and no fewer than {floor}")
            : (Quantity.Majority, "a majority of its voting members in office");
        return new(
            $"The quorum at a meeting of {rules.The(body)} is {words}.",
            (replaces, new Quorum(body, new Portion(least, rules.Charter.Graph.WhoMeets(body))))
        )
        {
            IsWhole = true,
        };
    }

    // About half of the usual turnout, as a round figure.
    private static int Percent(ReviewContext rules, OrganId body) =>
        Math.Ceiling(50.0 * rules.Charter.UsuallyPresent(body) / rules.Charter.SizeOf(body)) is var half && half < 5
            ? (int)half
            : 5 * (int)Math.Round(half / 5);

    private static int People(ReviewContext rules, QuorumNorm quorum) => quorum.Least.In(rules.Charter.SizeOf(quorum.Of));

    private static bool HasSecondMeeting(ReviewContext rules, OrganId body) =>
        rules.Charter.NormsOn<QuorumNorm>(body).Any(q => q.Norm.Adjourned);
}
