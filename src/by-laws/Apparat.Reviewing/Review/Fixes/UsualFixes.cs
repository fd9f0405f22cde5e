using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>The usual amendment against a finding of each lint rule, in words and as rules.</summary>
internal sealed class UsualFixes(ReviewContext rules, Point point)
{
    /// <summary>The words by which an appeal holds up an expulsion.</summary>
    public const string Stay =
        "Despite any other clause, the member keeps any right to vote, except on their own appeal, until the 30 days have passed without an appeal or the appeal is decided. In all else the decision takes effect at once.";

    private const int Handful = 3;

    private static readonly Threshold TwoThirds = new(Threshold.Kind.TwoThirds);
    private static readonly Period Wait = new(90, TimeUnit.Days);

    private OrganId Body => point.Body;

    private string The => rules.The(Body);

    private string Cause => point.Provisions[0];

    private Rule Rule => rules.Rule(Cause);

    private OrganId Holder => Rule.Decider ?? Body;

    private OrganId Voters =>
        rules.Elections(Body).OrderBy(election => (election.From == election.To, election.Holder == Body)).First().Holder;

    private HigherMajority? Higher => HigherMajority.Than(Rule.By(Holder).Majority, rules.SureSize(Holder));

    // About half of the usual turnout, as a round figure.
    private int Percent =>
        Math.Ceiling(50.0 * rules.Charter.UsuallyPresent(Body) / rules.Charter.SizeOf(Body)) is var half && half < 5
            ? (int)half
            : 5 * (int)Math.Round(half / 5);

    public static string VerbOf(Rule rule) =>
        rule switch
        {
            Suspends => "suspend",
            Expels => "expel",
            _ => "remove",
        };

    /// <summary>Null if there is none.</summary>
    public ProposedFix? Find() =>
        point.Provisions.IsEmpty || point.Kind == FallbackStory.Kind || new PointWording(rules, point).AvoidsUsualFix
            ? null
            : OnPowers() ?? OnMeetings();

    private ProposedFix? OnPowers() =>
        (PointTable.HeadOf(point.Rule), rules.Members) switch
        {
            ("CAP001", { } members) => new($"{The} shall be elected by {rules.The(members)}.", (Cause, new Elects(members, [Body]))),
            ("CAP001", null)
                when Rule.Decider is not null && BareMajorityThreshold.Includes(Rule.By(Body).Majority) && Higher is { } higher => With(
                $"Giving anybody a seat or a vote on {The} requires the votes of {higher.Words} of all its voting members. This does not apply to anybody who is elected by another body.",
                higher.Threshold
            ),
            ("CAP002", _) when rules.Powers(point.Finding, Hold.List).FirstOrDefault(IsOnlyLink) is { } slate => OpenBallot(slate.Held),
            ("CAP003", _) => AppealOfExpelled(
                rules.Powers(point.Finding, Hold.Expel, Hold.Remove).First(power => rules.AreMembers(power.Held)).Held
            ),
            ("CAP005", _) when Higher is { } higher => With(
                $"Adding seats to {The} requires {higher.Words} of the votes cast.",
                higher.Threshold with
                {
                    Base = default,
                }
            ),
            ("CAP006", _) => UntilNextMeeting(
                rules.Charter.Graph.WhoMeets(rules.Elections(Body).First(election => rules.AreMembers(election.Holder)).Holder)
            ),
            ("CAP007", { } members) => With(
                $"An amendment adopted by {The} takes effect only after approval by {rules.The(members)}, {Approval(members)}.",
                new Consent(members)
            ),
            ("CAP007", null) => HarderAmending(),
            ("CAP008", _) => AppealOfApplicant(Rule.NormOf<AdmissionNorm>()!),
            ("CAP009", _) => new(
                "Despite any other clause, no new member may vote or stand for election until 90 days after joining. All other qualifications still apply.",
                (null, new WaitingPeriod(Body, Wait))
            ),
            ("CAP012", _) => AmendingByTwoThirds(),
            ("CAP015", { } members) when !rules.AreMembers(Body) => With(
                $"Dissolution requires the approval of {rules.The(members)}.",
                new Consent(members)
            ),
            ("CAP015", _) => With("Dissolution must be resolved at two successive meetings.", new Successive(2)),
            ("CAP016", _) => RemovalForCause(),
            ("CAP017", _) => RemovalByVoters(),
            ("LAW001", _) => AsTheLaw(rules.Rule(point.Provisions[1])),
            ("TEN001" or "TEN002", _) => Recall(),
            ("TEN004", { } members) => new(
                $"Appeals against {The} shall be heard by {rules.The(members)}.",
                (Cause, new HearsAppeals(members, Body))
            ),
            _ => null,
        };

    private ProposedFix? OnMeetings() =>
        PointTable.HeadOf(point.Rule) switch
        {
            "BAL001" => OpenBallot(Body),
            "BAL002" => new(
                $"Votes in an election of {The} shall be counted by two tellers chosen by {rules.The(Voters)}. No candidate or office-holder may be a teller.",
                (Cause, new CountsTheVotes(Voters, Body))
            ),
            "BAL004" => With("No person may hold more than two proxies in any election or other vote.", new EachAtMost(2)),
            "INF003" => new($"{The} may add an item to the agenda by a majority of the votes cast.", (null, new SetsAgenda(Body, [Body]))),
            "GAP004" => Quorum(replaces: null),
            "MTG001" => With(
                $"A motion to {(Rule is Amends ? "amend these rules" : "remove somebody from office")} is carried by two thirds of the votes cast.",
                TwoThirds
            ),
            "MTG002" when point.Kind.Lacks == ByLawTopic.FailedMeeting => new(
                $"If a meeting of {The} lacks a quorum, it shall be called again with 14 days' notice. The quorum is then {Percent}% of the members.",
                (null, new AdjournedQuorum(Body, Of(new(Percent, 100))))
            ),
            // The usual quorum is no remedy where the document has as much.
            "MTG002"
                when rules.AreMembers(Body) && Rule is Quorum { Least.Quantity: { IsShare: true } share } && share.In(100) >= Percent =>
                null,
            "MTG002" or "MTG004" => Quorum(Cause),
            "MTG003" when Math.Max(Handful + 1, (rules.QuorumOf(Body) ?? 0) / 2) is var floor => new(
                $"A meeting called again for lack of a quorum may decide only if at least {floor} members take part.",
                (Cause, new AdjournedQuorum(Body, Of(new(floor))))
            ),
            "MTG005" => Requisition(replaces: null),
            "MTG008" => With($"{The} may decide without a meeting only if all its members agree.", new Threshold(Threshold.Kind.Unanimity)),
            "MTG010" => Requisition(Cause),
            _ => null,
        };

    private ProposedFix With(string words, Tail tail) => new(words, (Cause, DecisionTails.With(Rule, tail)));

    // Open nominations break no circle that passes through the voters too.
    private bool IsOnlyLink(InfluenceEdge slate) =>
        !rules.Elections(slate.Held).Any(election => rules.Bodies(point.Finding).Contains(election.Holder));

    private Portion Of(Quantity amount) => new(amount, rules.Charter.Graph.WhoMeets(Body));

    private ProposedFix AsTheLaw(Rule law) =>
        Rule is BindingLawApplier.Overridden
            ? new(rules.ReadBack(law), (Cause, law)) { IsWhole = true }
            : new(rules.ReadBack(law), (Cause, Rule), (null, law));

    private ProposedFix AppealOfExpelled(OrganId members) =>
        new(
            $"A member may appeal in writing against a decision of {rules.The(Holder)} to {(Rule is Suspends ? "suspend" : "end")} their membership, within 30 days of being told of it. "
                + $"The next meeting of {rules.The(members)} shall hear the member and decide the appeal by a majority of the votes cast. {Stay}",
            (null, new HearsAppeals(members, Holder))
        );

    private ProposedFix AppealOfApplicant(AdmissionNorm admission) =>
        new(
            "An applicant who is refused membership may appeal in writing within 30 days of being told. "
                + $"The next meeting of {rules.The(admission.Members)} shall decide the appeal, and may admit the applicant by a majority of the votes cast. "
                + "Despite any other clause, no new member may vote until 90 days after admission.",
            (null, new WaitingPeriod(admission.Members, Wait)),
            (null, new HearsAppeals(admission.Members, admission.By))
        );

    private ProposedFix UntilNextMeeting(OrganId members) =>
        new(
            $"A person appointed to {The} serves only until the next meeting of {rules.The(members)}, which shall fill the seat by election.",
            (Cause, DecisionTails.With(Rule with { Tails = Rule.Tails.RemoveAll(tail => tail is RestOfTerm) }, new Until(members)))
        );

    // To approve an amendment must be no easier than to make one.
    private string Approval(OrganId members) =>
        rules
            .Charter.Norms<AmendmentNorm>()
            .Any(way => rules.Charter.SameMeet(way.Norm.By, members) && rules.Clause(way.Name).DefaultOf is null)
            ? "with the same notice and vote as an amendment of their own"
            : "by a majority of the votes cast at a meeting whose notice gave its text";

    // Where a thin meeting can amend by a high share, even two thirds of all members take more votes.
    private ProposedFix? HarderAmending() =>
        (BareMajorityThreshold.Includes(Rule.By(Body).Majority) ? Higher : HigherMajority.Than(Majority.Simple, null)) is { } higher
            ? With($"An amendment also requires the votes of {higher.Words} of all members of {The}.", higher.Threshold)
            : null;

    private ProposedFix AmendingByTwoThirds()
    {
        var raised = DecisionTails.With(Rule, TwoThirds with { Base = Rule.TailOf<Threshold>()?.Base ?? default });
        return new($"An amendment by {The} requires {QuantityWording.InMotion(raised.By(Body).Majority)}.", (Cause, raised));
    }

    private ProposedFix RemovalForCause()
    {
        var (higher, votes) = rules.AreMembers(Body)
            ? (new HigherMajority(TwoThirds, "two thirds"), "the votes cast")
            : (Higher, "all its voting members");
        Tail[] hurdles = higher is null ? [new Cause()] : [higher.Threshold, new Cause()];
        var removals = point.Provisions.Union(point.Finding.Evidence.Select(one => one.Name));
        return new(
            $"{The} may {VerbOf(Rule)} {(rules.AreMembers(Body) ? "a member" : "one of its own members")} only for a stated reason{(higher is null ? "" : $", and only by {higher.Words} of {votes}")}.",
            [.. removals.Select(removal => ((string?)removal, DecisionTails.With(rules.Rule(removal), hurdles)))]
        );
    }

    private ProposedFix RemovalByVoters()
    {
        var voters = rules.Elections(Body).First(election => election.Holder != Holder).Holder;
        var words = $"Only {rules.The(voters)} may {VerbOf(Rule)} a member of {The}, by two thirds of the votes cast.";
        return new(words, (Cause, new Dismisses(voters, [Body]) { Tails = [TwoThirds] }))
        {
            IsWhole = Rule is Dismisses { Targets.Length: 1 },
        };
    }

    private ProposedFix Recall()
    {
        var (voters, removal) = (rules.The(Voters), new Dismisses(Voters, [Body]));
        if (rules.Charter.SizeOf(Voters) == 1)
            return new($"{voters} may remove {rules.OneOf(Body)} at any time.", (null, removal));
        var whom = rules.AreMembers(Voters) && rules.Charter.SizeOf(Body) > 1 ? $"an elected member of {The}" : rules.OneOf(Body);
        return new(
            $"{voters} may remove {whom} from office by two thirds of the votes cast at a meeting of {voters}, if its notice states that purpose. "
                + "The person concerned may speak before the vote.",
            (null, removal with { Tails = [TwoThirds] })
        );
    }

    private ProposedFix? OpenBallot(OrganId body)
    {
        var elections = rules.Elections(body).Where(one => rules.Rule(one.Provision) is Elects);
        if (elections.MaxBy(one => rules.Rule(one.Provision).TailOf<Slate>() is not null) is not { } election)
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

    private ProposedFix Quorum(string? replaces)
    {
        // A share of few members may be less than the number that it replaces.
        var floor =
            Rule is Quorum { Least.Quantity: { IsShare: false } old } && old.Number < rules.Charter.UsuallyPresent(Body)
                ? Math.Max(Handful, old.Number)
                : Handful;
        var (least, words) = rules.AreMembers(Body)
            ? (new Quantity(Percent, 100), $"{Percent}% of those entitled to vote, and no fewer than {floor}")
            : (Quantity.Majority, "a majority of its voting members in office");
        return new($"The quorum at a meeting of {The} is {words}.", (replaces, new Quorum(Body, Of(least)))) { IsWhole = true };
    }

    private ProposedFix Requisition(string? replaces)
    {
        var caller = rules.ElectedBy(Body) is { } board ? $" by {rules.The(board)}" : "";
        var notice = rules.Rows.On(new(BodyIds.Members, RuleIds.Notice, MeetingKind.Annual)) is GapRow { IsSure: true }
            ? "in writing to each of them at least 14 days ahead"
            : "as for any other meeting";
        return new(
            $"On the written request of one tenth of {The}, a special meeting of {The} shall be called{caller}. Its notice shall state its purpose, and be given {notice}. "
                + "If no notice is given within 30 days of the request, those who asked may call the meeting themselves.",
            (replaces, new Requisitions(Of(new(10, 100)), Body))
        );
    }
}
