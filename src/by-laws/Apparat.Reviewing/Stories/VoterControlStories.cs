using Apparat.English;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Page;
using Apparat.Rulebooks.Control;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>Stories in which the elected choose their voters.</summary>
internal static class VoterControlStories
{
    /// <summary>The words by which an appeal holds up an expulsion.</summary>
    public const string Stay =
        "Despite any other clause, the member keeps any right to vote, except on their own appeal, until the 30 days have passed without an appeal or the appeal is decided. In all else the decision takes effect at once.";

    public static string Verb(Rule rule) =>
        rule switch
        {
            Suspends => "suspend",
            Expels => "expel",
            _ => "remove",
        };

    /// <summary>Tells CAP003, which <c>Linting/Rules/OverseerChosenByOverseen</c> finds.</summary>
    public static Concern? Expulsion(ReviewContext rules, Finding finding)
    {
        if (rules.Powers(finding, Hold.Expel, Hold.Remove).Where(e => rules.AreMembers(e.Held)).MaxBy(e => e.Hold) is not { } power)
            return FallbackStory.Of(rules, finding);
        var (by, members, rule) = (power.Holder, power.Held, rules.Rule(power.Provision));
        if (finding.Severity == Severity.Note || Elected(rules, finding, members) is not { } elected)
            return null;
        var (verb, forCause) = (Verb(rule), rule.TailOf<Cause>() is not null);
        if (IsOverruledBy(rules, by, members))
            return Concern.Common(elected, $"{rules.The(by)} can {verb} members, though {rules.The(members)} can overrule that") with
            {
                Causes = [power.Provision],
                Needs = [new(AppealTo, "Is there an appeal to the members?")],
            };
        var namesDebts = !forCause && ByLawTopic.Debts.IsIn(rules.WordsOf(power.Provision));
        // The page does not count a lapse for unpaid dues, so its answer shows that the clause allows more.
        var isOverDebts = namesDebts && (rule is Suspends || rules.Doubts.Answer(ExpelledBy) != AnswerRoles.Board);
        if (isOverDebts && (rule is Suspends || rules.IsDocument))
            return null;
        if (isOverDebts)
            return Concern.Common(
                elected,
                $"{rules.The(by)} can {verb} members, for example over unpaid dues ({rules.Cite(power.Provision)})"
            ) with
            {
                Causes = [power.Provision],
            };
        // Words such as "without a hearing" widen the power.
        var leftOut = rules.WordsOf(power.Provision).SelectMany(s => s.LeftOut);
        var hasConditions =
            forCause
            || namesDebts
            || rule.Condition is not null
            || NamesGrounds(rules.WordsBehind(power.Provision, members))
            || leftOut.Any(words => !ByLawTopic.Waiver.IsIn(words));
        var unseats =
            rule is Expels
            && rules
                .Charter.NormsOn<EligibilityNorm>(elected)
                .Any(n => n.Norm.Kind == Eligibility.MustHold && n.Norm.Other == members && rules.Doubts.IsAssured(n.Name, elected));
        var isFinal = rules.IsSilent(ByLawTopic.Appeal, by) && !IsReviewed(rules, by) && !rules.Doubts.HasAppeal;
        var noAppeal = rules.IsDocument && !rules.Doubts.IsConfirmed(AppealTo) ? "Apparat found no appeal." : "The rules give no appeal.";
        var isUnchecked = isFinal && !hasConditions && rule is not Suspends;
        var (shutOut, measure) =
            rule is Suspends
                ? ("anyone who is still suspended may have no vote.", "suspend")
                : ("anyone who is still expelled has no vote.", "end");
        var winners = rules.Winners(power);
        var votes = winners != rules.The(by) ? $"It takes {winners}. " : "";
        return new(
            elected,
            isUnchecked ? Severity.Error : Severity.Warning,
            $"{Through(rules, elected, by)} can {verb} opponents before an election"
        )
        {
            Steps = [.. Steps()],
            Effect =
                $"{votes}{(hasConditions ? "If they find grounds, they" : "They")} can shut out those who lead a challenge.{(isFinal ? $" {noAppeal}" : "")}",
            Causes = [power.Provision, .. Appointment(rules, elected, by)],
            Needs = [.. rules.IsElected(elected), new(AppealTo, "Is their decision final?")],
            Unless =
            [
                .. rules
                    .WordsOf(power.Provision)
                    .Where(s =>
                        (namesDebts && !rules.Doubts.IsConfirmed(ExpelledBy))
                        || ByLawTopic.NarrowExpulsion.IsIn(rules.Document.Quote(s).Text)
                    ),
            ],
            Question = "Can a voting member lose their vote before the members have had a say?",
            Safeguards = [.. rules.Checks(by).Union(rules.Checks(elected))],
            Advice = isFinal
                ? "Give a right of appeal to the members, and let the person keep their vote until it is decided."
                : "Make sure that the person can appeal to the members, and keeps their vote until then.",
            DependsOn = ByLawTopic.Appeal,
            Counts = [by],
            Fix = new(
                $"A member may appeal in writing against a decision of {rules.The(by)} to {measure} their membership, within 30 days of being told of it. "
                    + $"The next meeting of {rules.The(members)} shall hear the member and decide the appeal by a majority of the votes cast. "
                    + Stay,
                (null, new HearsAppeals(members, by))
            ),
        };

        IEnumerable<StoryStep> Steps()
        {
            foreach (var step in Appointing(rules, elected, by))
                yield return step;
            yield return rules.AtMeeting(
                $"{winners} can {verb} the members who lead a challenge.",
                by,
                members,
                seats: rules.Seats(by, power.Provision)
            );
            if (hasConditions)
                yield return rules.Step("They may first have to find grounds, or to follow a procedure.", by, members);
            if (unseats)
                yield return rules.Step($"A colleague who is expelled also loses their seat on {rules.The(elected)}.", by, elected);
            if (isFinal)
                yield return rules.Step(noAppeal, by, members);
            yield return rules.AtElection(shutOut, members, elected);
        }
    }

    public static Concern? Admission(ReviewContext rules, Finding finding)
    {
        var (name, _, (by, members)) = rules.Norm<AdmissionNorm>(finding);
        if (Elected(rules, finding, members) is not { } elected)
            return rules.IsDocument ? null : FallbackStory.Of(rules, finding);
        // To confirm or record that somebody qualifies is not to choose.
        if (rules.WordsOf(name) is [_, ..] words && !ByLawTopic.Approval.IsIn(words))
            return null;
        var waits = rules.Charter.NormsOn<WaitingNorm>(members).Any();
        if (waits || (IsOverruledBy(rules, by, members) && !rules.Charter.NormsOn<AppealNorm>(by).Any()))
            return Concern.Common(elected, $"{rules.The(by)} can decide who becomes a member");
        return new(
            elected,
            Severity.Warning,
            $"{Through(rules, elected, by)} can choose {(rules.IsDocument && elected != by ? "the" : Inflection.IsPlural(rules[elected].Name) ? "their own" : "its own")} voters by deciding who may join"
        )
        {
            Steps =
            [
                .. Appointing(rules, elected, by),
                rules.AtMeeting(
                    $"{rules.Winners(by, name)} can admit their friends and {(rules.IsDocument ? "turn away likely opponents, on any grounds that the clause allows" : "find reasons to turn away likely opponents")}.",
                    by,
                    members,
                    seats: rules.Seats(by, name)
                ),
                Overturning(rules, members, elected),
            ],
            Effect = "Before an election, they can turn away likely opponents and let in friends.",
            Causes = [name, .. Appointment(rules, elected, by)],
            Needs = [.. rules.IsElected(elected)],
            Question = $"Can {rules.The(by)} refuse an applicant who qualifies?",
            Safeguards = rules.Checks(by),
            Advice = "Let a refused applicant appeal to the members, and make new members wait before they vote.",
            DependsOn = ByLawTopic.Appeal,
            Counts = [by, members],
            Fix = new(
                "An applicant who is refused membership may appeal in writing within 30 days of being told. "
                    + $"The next meeting of {rules.The(members)} shall decide the appeal, and may admit the applicant by a majority of the votes cast. "
                    + "Despite any other clause, no new member may vote until 90 days after admission.",
                (null, new WaitingPeriod(members, new Period(90, TimeUnit.Days))),
                (null, new HearsAppeals(members, by))
            ),
        };
    }

    public static Concern? Newcomers(ReviewContext rules, Finding finding)
    {
        var members = rules.Bodies(finding)[0];
        if (rules.ElectedBy(members) is not { } elected)
            return null;
        // For a document only the search on its rows counts heads, since that knows the quorum, the terms and the ballot.
        var route = rules.Control?.Routes.Find(one => one.Group.Kind == ControlGroup.Newcomers);
        var share = ProportionalElection.EasiestFor(rules.Charter, members) ?? Majority.Simple;
        var (present, joiners) = route is not null
            ? (rules.Control!.Organisation.Facts.Voters, route.Group.Size)
            : (rules.Charter.UsuallyPresent(members), (rules.Charter.Meeting(members, share) with { Proxies = 0 }).Joiners);
        var removal = rules
            .Charter.JudgedBy(members)
            .FirstOrDefault(e =>
                e.Hold == Hold.Remove && rules.IsWithin(e.Held, elected) && rules.Sure.MajorityOf(members, e.Provision) == Majority.Simple
            );
        if (
            finding.Severity == Severity.Note
            || joiners is not { } needed
            || (route is null && (rules.Control is { Missing: [] } || !IsOpen(rules)))
        )
            return Concern.Common(
                members,
                "new members can vote at once, so a group could join just before an election",
                ByLawTopic.Joining
            );
        var isCounted = rules.Sure.Turnout(members) is not null && (route is not null || !rules.IsDocument);
        return new(
            members,
            Severity.Warning,
            $"{(isCounted ? needed : "a group of")} newcomers could join and decide who sits on {rules.The(elected)}"
        )
        {
            Steps =
            [
                rules.Step(
                    $"Membership is open to those who qualify. A group{(isCounted ? $" of {needed}" : "")} joins just before an election.",
                    null,
                    members
                ),
                .. WeakQuorum(rules) is { } quorum ? [rules.Step(quorum, members, members)] : Array.Empty<StoryStep>(),
                rules.AtElection(
                    $"they outvote the{(isCounted ? $" {present}" : "")} members who usually come.{(removal is null ? "" : $" They could remove people even sooner ({rules.Cite(removal.Provision)}).")}",
                    members,
                    elected,
                    isCounted ? rules.Seats(members, needed, needed + present) : null
                ),
            ],
            Sentences = !rules.IsDocument
                ? []
                : [.. Doors(rules).OrderBy(door => !rules.Doubts.SentencesFor(AdmittedBy).Contains(door)).Take(1)],
            Causes = [finding.Evidence[0].Name],
            Question = "Can somebody join without anybody's approval and vote straight away?",
            Advice = "Make new members wait before they vote.",
            Lacks = ByLawTopic.Waiting,
            Counts = [members],
            Fix = new(
                "Despite any other clause, no new member may vote or stand for election until 90 days after joining. All other qualifications still apply.",
                (null, new WaitingPeriod(members, new Period(90, TimeUnit.Days)))
            ),
        };
    }

    public static Concern? Appeals(ReviewContext rules, Finding finding)
    {
        var (name, _, (judge, against)) = rules.Norm<AppealNorm>(finding);
        if (rules.AreMembers(against) || rules.AreMembers(judge))
            return null;
        return new(against, Severity.Warning, $"{rules.The(against)} can control appeals against its own decisions")
        {
            Steps =
            [
                rules.AtMeeting($"{rules.Winners(against)} can decide against a critic.", against, null),
                rules.Step($"The appeal goes to {rules.The(judge)}: the same people, or people they chose.", against, judge),
            ],
            Causes = [name],
            RestsOn = QuotationPurpose.Words,
            Question = $"Are appeals against {rules.The(against)} heard by the same people, or by people they chose?",
            Advice = "Have appeals heard by the members, or by people drawn by lot.",
            DependsOn = ByLawTopic.Appeal,
            Counts = [against],
            Fix = rules.Members is { } members
                ? new(
                    $"Appeals against {rules.The(against)} shall be heard by {rules.The(members)}.",
                    (name, new HearsAppeals(members, against))
                )
                : null,
        };
    }

    private static bool NamesGrounds(List<CitedSentence> words) =>
        !ByLawTopic.Waiver.IsIn(words) && (ByLawTopic.Grounds.IsIn(words) || ByLawTopic.Reasons.IsIn(words));

    // Many bodies cannot be joined at will, even if their by-laws do not say so: one has to own a house there, or work there.
    private static bool IsOpen(ReviewContext rules) =>
        rules.Source.Sentences.IsEmpty
        || (
            rules.Document.On(ByLawTopic.Ownership).Length <= 1
            && rules.Doubts.Answer(AdmittedBy) switch
            {
                "automatic" => true,
                null or "silent" => Doors(rules).Any(),
                _ => false,
            }
        );

    // "The club is open to all" may name the members only in its heading.
    private static IEnumerable<CitedSentence> Doors(ReviewContext rules) =>
        rules
            .Document.On(ByLawTopic.OpenDoor)
            .Union(
                rules.Source.Sentences.Where(s =>
                    !rules.IsFromRows
                    && s.Text.Contains("open to a", StringComparison.OrdinalIgnoreCase)
                    && ByLawTopic.Membership.IsIn(s.Heading)
                )
            )
            .Except(rules.Document.On(ByLawTopic.OtherOpenings))
            .Where(s => !ByLawTopic.WithoutAVote.IsIn(s.Heading, s.LeadIn, s.Text));

    private static string? WeakQuorum(ReviewContext rules) =>
        (rules.Doubts.Has(MembersQuorum) ? rules.Doubts.Answer(MembersQuorum) : null) switch
        {
            "silent" or "any" => "These rules ask for no number of people at an ordinary meeting.",
            { } quorum when AnswerParser.Whole(quorum) is > 1 and <= ScenarioReadingChecksBuilder.SmallQuorum =>
                $"The quorum is only {quorum}.",
            _ => null,
        };

    private static StoryStep Overturning(ReviewContext rules, OrganId members, OrganId elected)
    {
        if (rules.IsDocument || rules.Sure.Turnout(members) is not { } present)
            return rules.AtElection("new members who may vote by then can decide a close race.", members, elected);
        var friends = (present / 5) + 1;
        return rules.AtElection(
            $"{Writing.Count(friends, "new member")} would overturn a lead of 60% to 40% among the usual {present} voters.",
            members,
            elected,
            seats: rules.Seats(members, ((present + friends) / 2) + 1, present + friends)
        );
    }

    private static IEnumerable<string> Appointment(ReviewContext rules, OrganId elected, OrganId by) =>
        elected == by || rules.IsDocument ? [] : rules.Elections(by).Take(1).Select(e => e.Provision);

    private static bool IsReviewed(ReviewContext rules, OrganId body) =>
        rules.Charter.Graph.Edges.Any(e => e.Held == body && rules.Overrules(e));

    public static bool IsOverruledBy(ReviewContext rules, OrganId body, OrganId members) =>
        rules.Charter.Graph.Edges.Any(e => e.Held == body && rules.Charter.SameMeet(e.Holder, members) && rules.Overrules(e));

    private static OrganId? Elected(ReviewContext rules, Finding finding, OrganId members)
    {
        // Only for the board does the page check that the members elect it.
        if (rules.IsDocument && rules.Doubts.Claims.Board is { } board)
            return rules.Elections(board).Any(e => rules.Charter.SameMeet(e.Holder, members)) ? board : null;
        var election = rules
            .Powers(finding, Hold.Fill)
            .FirstOrDefault(e => rules.Charter.SameMeet(e.Holder, members) && rules.Bodies(finding).Contains(e.Held));
        return election is null ? rules.ElectedBy(members) : rules.Whole(election.Held);
    }

    // The page does not ask who stands behind another body.
    private static string Through(ReviewContext rules, OrganId elected, OrganId by) =>
        elected == by || rules.IsDocument ? rules.The(by) : $"through {rules.The(by)}, {rules.The(elected)}";

    private static StoryStep[] Appointing(ReviewContext rules, OrganId elected, OrganId by) =>
        elected != by && !rules.IsDocument && rules.Charter.AppointeesOf(elected).Include(by)
            ? [rules.Step($"{rules.The(elected)} can choose allies as {rules.The(by)}.", elected, by)]
            : [];
}
