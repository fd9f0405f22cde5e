using System.Collections.Immutable;
using Apparat.English;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Page;
using Apparat.Takeovers;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>Stories in which the majority of a body decides who else sits in it.</summary>
internal static class EntrenchmentStories
{
    public static Concern? OwnSuccessors(ReviewContext rules, Finding finding)
    {
        var body = rules.Bodies(finding)[0];
        var the = rules.The(body);
        if (rules.AreMembers(body))
            return Concern.Common(body, $"{the} alone can decide who joins, so outsiders have no way in without them");
        if (
            rules.Powers(finding, Hold.Fill).OrderBy(e => rules.Rule(e.Provision) is FillsVacancies).FirstOrDefault(e => e.Held == body)
            is not { } own
        )
            return FallbackStory.Of(rules, finding);
        var rule = rules.Rule(own.Provision);
        if (rules.Charter.SizeOf(body) == 1 || rule.TailOf<Consent>() is not null || rule.NormOf<TopUpNorm>() is not null)
            return null;
        // For the board of a document, that is a loophole.
        if (rules.Elections(body).Any(e => e.From != e.To))
            return rules.Doubts.IsBoard(body) ? null : Concern.Common(body, $"{the} can add people to itself without an election");
        var (end, size) = (rules.After(rules.Sure.Term(body)), rules.Charter.SizeOf(body));
        // In a document, some seats may go with another office or belong to an outside body.
        var isWhole = !rules.IsDocument;
        var isUnchecked = isWhole && rules.Checks(body).IsEmpty;
        var who = rules.Sure.MajorityOf(body, own.Provision) is { } majority && IsBare(majority) ? $"a majority of {the}" : the;
        var higher =
            rules.Members is null && rule.Decider is not null && IsBare(rule.By(body).Majority)
                ? HigherMajority.Than(rule.By(body).Majority, rules.Sure.Size(body))
                : null;
        var its = Inflection.IsPlural(rules[body].Name) ? "their" : "its";
        return new(body, Severity.Error, $"{who} can choose {its} own successors{(isUnchecked ? " and keep control for good" : "")}")
        {
            Steps =
            [
                rules.AtMeeting(
                    $"{rules.Winners(own)} can agree to give {(isWhole ? "every free or new seat" : "each seat that it fills")} to a friend.",
                    own.Holder,
                    body,
                    seats: rules.Seats(own.Holder, own.Provision)
                ),
                end is { } day && isWhole
                    ? rules.Step(
                        $"By {DateText.MonthOf(day)} every term has run out, and they have chosen the whole of {the}.",
                        body,
                        body,
                        day,
                        seats: rules.Seats(body, size, size)
                    )
                    : rules.Step("Each new member adds to their majority.", body, body),
                rules.Step("The people they chose then choose the next ones.", body, body, seats: rules.Seats(body, size, size)),
            ],
            Effect = "They can give those seats to allies, who then choose the next ones.",
            Causes = [own.Provision],
            Question = "Is that how the ordinary seats are filled, and not only vacancies?",
            Safeguards = rules.Checks(body),
            Advice = higher is null
                ? $"Let people outside {the} elect most of it."
                : $"Require {higher.Words} to fill a seat, so that a minority has a say, or let people outside {the} elect most of it.",
            // A rule for vacancies suggests that there is also one for elections.
            Lacks = rule is FillsVacancies || rules.Charter.VotingBodies.Any(b => rules.AreMembers(b.Id)) ? ByLawTopic.Election : null,
            DependsOn = ByLawTopic.Election,
            Counts = [body],
            Fix =
                rules.Members is { } members
                    ? new($"{the} shall be elected by {rules.The(members)}.", (own.Provision, new Elects(members, [body])))
                : higher is not null
                    ? new(
                        $"Giving anybody a seat or a vote on {the} requires the votes of {higher.Words} of all its voting members. This does not apply to anybody who is elected by another body.",
                        (own.Provision, ProposedFix.With(rule, higher.Threshold))
                    )
                : null,
        };
    }

    public static Concern? Purge(ReviewContext rules, Finding finding)
    {
        var body = rules.Bodies(finding)[0];
        var removals = rules
            .Powers(finding, Hold.Remove, Hold.Expel)
            .DistinctBy(e => e.Provision)
            .OrderBy(e => NeedsCause(rules.Rule(e.Provision)))
            .ToList();
        var (the, rule) = (rules.The(body), rules.Rule(removals[0].Provision));
        var words = rules.WordsBehind(removals[0].Provision, body);
        if (!rules.HasPower(body) || NeedsCause(rule) || (ByLawTopic.Idleness.IsIn(words) && !ByLawTopic.Misconduct.IsIn(words)))
            return null;
        var (verb, start) = (VoterControlStories.Verb(rule), rules.Seats(body, removals[0].Provision));
        var refills = rules.Charter.Graph.Edges.Where(e =>
            e.Hold == Hold.Fill && e.Holder == body && rules.IsWithin(e.Held, body) && rule is not Suspends
        );
        var refill = refills.FirstOrDefault(e =>
            rules.Doubts.IsAssured(e.Provision, body, QuotationPurpose.Power)
            && (rules.Rule(e.Provision) is not FillsVacancies || rules.RefillsAfterRemoval(e.Provision, body))
        );
        var (higher, votes) = rules.AreMembers(body)
            ? (new HigherMajority(new(Threshold.Kind.TwoThirds), "two thirds"), "the votes cast")
            : (HigherMajority.Than(rule.By(body).Majority, rules.Sure.Size(body)), "all its voting members");
        Tail[] hurdles = higher is null ? [new Cause()] : [higher.Threshold, new Cause()];
        var limits = Conditions(rules, rules.Clause(removals[0].Provision))
            .Union(rules.Doubts.SentencesBehind(removals[0].Provision, body).Where(IsLimited))
            .Union(rules.Document.On(ByLawTopic.Veto))
            .ToList();
        var whom = limits.Count > 0 ? "a colleague" : "everyone who disagrees";
        return new(body, refills.Any() ? Severity.Error : Severity.Warning, $"a bare majority of {the} can {verb} {whom}")
        {
            Steps =
            [
                rules.AtMeeting(
                    $"{rules.Winners(removals[0])} can {verb} the others, one by one.",
                    body,
                    body,
                    seats: start is null ? null : start with { Vacant = start.Of - start.Held }
                ),
                rules.Step(
                    refill is null
                        ? "Each time, there is one vote less against them."
                        : $"They give the seats to friends ({rules.Cite(refill.Provision)}).",
                    body,
                    body,
                    seats: refill is null || start is null ? null : start with { Held = start.Of }
                ),
                rules.Step("After that, nobody is left to vote against them.", body, body),
            ],
            Causes = [removals[0].Provision],
            RestsOn = QuotationPurpose.Figure,
            ShownFrom = rules.Doubts.Unsettled(removals[0].Provision, body, OpenPart.Figure).IsEmpty ? null : 1,
            Gravity = rules.IsDocument && rules.AreMembers(body) ? Concern.OfUsual : null,
            Unless = [.. limits],
            Effect =
                $"{(start is null || rules.IsDocument ? "" : $"It takes {rules.Winners(removals[0])}. ")}They can unseat their critics one by one{(limits.Count > 0 ? ", on any grounds that the rules allow" : "")}.",
            Question = "Are they the only judges of whether there is a reason?",
            Safeguards = rules.Checks(body),
            Advice = higher is null ? "Require a stated reason." : $"Require {higher.Words} and a stated reason.",
            Lacks = ByLawTopic.RemovalVote,
            Counts = [body],
            Fix = new(
                $"{the} may {verb} one of its own members only for a stated reason{(higher is null ? "" : $", and only by {higher.Words} of {votes}")}.",
                [.. removals.Select(e => ((string?)e.Provision, ProposedFix.With(rules.Rule(e.Provision), hurdles)))]
            ),
        };
    }

    public static Concern? OnePerson(ReviewContext rules, Finding finding)
    {
        var removal = rules.Powers(finding, Hold.Remove, Hold.Expel).First(e => rules.IsWithin(e.Held, rules.Bodies(finding)[^1]));
        var (person, body, rule) = (removal.Holder, removal.Held, rules.Rule(removal.Provision));
        if (!rules.HasPower(rules.Whole(body)) || rules.Elections(body).FirstOrDefault(e => e.Holder != person)?.Holder is not { } voters)
            return null;
        var (who, the, size, verb) = (rules.The(person), rules.The(body), rules.Charter.SizeOf(body), VoterControlStories.Verb(rule));
        var refills = rule is not Suspends && rules.Powers(finding, Hold.Fill).Any();
        var end = refills
            ? $"{who} then fills the seats, and has chosen {(rules.Sure.Size(body) is null ? "them all" : $"all {size}")} without an election."
            : "Those who remain keep their seats only for as long as they agree.";
        return new(
            body,
            NeedsCause(rule) ? Severity.Warning : Severity.Error,
            $"{who} alone can {(refills ? "replace" : verb)} every member of {the}"
        )
        {
            Steps =
            [
                rules.AtMeeting(
                    $"{who} can {verb} each member of {the} who disagrees{(NeedsCause(rule) ? ", by finding a reason" : "")}. No vote is needed.",
                    person,
                    body,
                    rules.Seats(body, 1, size, size - 1)
                ),
                rules.Step(end, person, body, seats: refills ? rules.Seats(body, size, size) : null),
            ],
            Causes = [.. finding.Evidence.Select(e => e.Name)],
            Question = "Does it take effect without a vote?",
            Safeguards = rules.Checks(person),
            Advice = "Leave removal to the people who elect.",
            DependsOn = ByLawTopic.Removal,
            Counts = [body],
            Fix = new(
                $"Only {rules.The(voters)} may {verb} a member of {the}, by two thirds of the votes cast.",
                (removal.Provision, new Dismisses(voters, [body]) { Tails = [new Threshold(Threshold.Kind.TwoThirds)] })
            )
            {
                IsWhole = rule is Dismisses { Targets.Length: 1 },
            },
        };
    }

    public static Concern? Vacancies(ReviewContext rules, Finding finding)
    {
        var body = rules.Bodies(finding)[0];
        var filling = rules.Powers(finding, Hold.Fill).First(e => rules.IsWithin(e.Held, body));
        return rules.Charter.SizeOf(body) < 3 || rules.AreMembers(filling.Holder) || !rules.HasPower(rules.Whole(body))
            ? null
            : Appointments(rules, filling);
    }

    public static Concern? AddedSeats(ReviewContext rules, Finding finding)
    {
        var name = finding.Evidence[^1].Name;
        var power = (Power)rules.Rule(name);
        var body = power.Resizes!.Value;
        var (the, most) = (rules.The(body), rules.Charter.MostAdded(power, body));
        var filling = rules.Charter.Graph.Edges.FirstOrDefault(e => e.Hold == Hold.Fill && e.Holder == power.Holder && e.Held == body);
        if (filling is null || !IsBare(power.By(power.Holder).Majority))
            return Concern.Common(body, $"{rules.The(power.Holder)} can change the number of seats on {the}");
        return new(body, Severity.Warning, $"a majority can add seats to {the} and fill them with friends")
        {
            Steps =
            [
                rules.AtMeeting(
                    $"{rules.Winners(power.Holder)} can add {(most is { } cap && rules.Sure.Size(body) is not null ? Writing.Count(cap, "seat") : "seats")}.",
                    power.Holder,
                    body
                ),
                rules.Step("The same people fill them, and a narrow majority has become a safe one.", power.Holder, body),
            ],
            Causes = [name, filling.Provision],
            Question = $"Can {rules.The(power.Holder)} fill a new seat without an election?",
            Safeguards = rules.Checks(body),
            Advice = "Fix the number of seats, or make it harder to change than an ordinary decision.",
            Counts = [power.Holder, body],
            Fix = HigherMajority.Than(Majority.Simple, rules.Sure.Size(power.Holder)) is { } higher
                ? new(
                    $"Adding seats to {the} requires {higher.Words} of the votes cast.",
                    (name, ProposedFix.With(power, higher.Threshold with { Base = default }))
                )
                : null,
        };
    }

    public static bool IsBare(Majority majority) => BareMajorityThreshold.Includes(majority);

    // A seat that falls vacant after missed meetings is another way to lose it, and no condition on a removal.
    private static ImmutableArray<CitedSentence> Conditions(ReviewContext rules, Clause removal) =>
        rules
            .Document.Beside(removal, ByLawTopic.Grounds, ByLawTopic.Appeal)
            .RemoveAll(s => !rules.Document.SentencesOf(removal).Contains(s) && IsLapse(s));

    private static bool IsLimited(CitedSentence removal) =>
        ByLawTopic.Grounds.IsIn(removal.Text) || ByLawTopic.Appointees.IsIn(removal.Text);

    private static bool IsLapse(CitedSentence words) =>
        ByLawTopic.Absence.IsIn(words) && ByLawTopic.Vacancy.IsIn(words) && !ByLawTopic.Removal.IsIn(words);

    private static bool NeedsCause(Rule rule) => rule.TailOf<Cause>() is not null;

    private static Concern? Appointments(ReviewContext rules, InfluenceEdge filling)
    {
        var (body, rule) = (rules.IsFromRows ? rules.Whole(filling.Held) : filling.Held, rules.Rule(filling.Provision));
        if (
            rules.Elections(body).FirstOrDefault(e => e.From != e.To && e.Holder != filling.Holder)?.Holder is not { } voters
            || !rules.AreMembers(voters)
        )
            return null;
        var (the, seats, term) = (rules.The(body), rules.Charter.SizeOf(body), rules.Term(body));
        var members = rules.Charter.Graph.WhoMeets(voters);
        // Voters who elect every year, or meet no more often than they elect, could hardly have been asked any sooner.
        if (rule.Tails.Any(t => t.Ends is not null) || term <= Math.Max(12, rules[members].Meets.EveryMonths))
            return Concern.Common(
                body,
                $"{rules.The(filling.Holder)} can fill empty seats between elections, which gives its choices a head start"
            );
        var end = rules.Sure.EndOfTerm(body);
        return new(body, Severity.Warning, $"seats on {the} can be handed on without an election")
        {
            Steps =
            [
                rules.Step(
                    $"A member of {the} resigns soon after an election, and {rules.The(filling.Holder)} can pick the successor.",
                    filling.Holder,
                    body,
                    seats: rules.Seats(body, 1, seats)
                ),
                rules.Step(
                    rules.Sure.Size(body) is null
                        ? $"After enough such changes, most seats are held by people whom {rules.The(voters)} never elected."
                        : $"After {Majority.Simple.Needed(seats)} such changes, most of the {seats} seats are held by people whom {rules.The(voters)} never elected.",
                    filling.Holder,
                    body,
                    seats: rules.Seats(body, Majority.Simple.Needed(seats), seats)
                ),
                rules.Step(
                    rules.Sure.Term(body) is { } months
                        ? $"They can stay for up to {QuantityWording.Months(months)}{QuantityWording.AsLongAs(end)}."
                        : "They stay for the rest of the term.",
                    body,
                    body,
                    end
                ),
            ],
            Gravity = rules.IsDocument ? Concern.OfUsual : null,
            Causes = [filling.Provision],
            Needs = [.. rules.IsElected(body), .. rules.HasItsTerm(body)],
            Question = $"Does somebody who is appointed to a vacancy on {the} stay for the rest of the term?",
            Safeguards = rules.Checks(body),
            Advice = "Let an appointment last only until the voters next meet.",
            Lacks = rule.TailOf<RestOfTerm>() is null ? ByLawTopic.Interim : null,
            DependsOn = ByLawTopic.Interim,
            Counts = [body],
            Fix = new(
                $"A person appointed to {the} serves only until the next meeting of {rules.The(members)}, which shall fill the seat by election.",
                (filling.Provision, ProposedFix.With(rule with { Tails = rule.Tails.RemoveAll(t => t is RestOfTerm) }, new Until(members)))
            ),
        };
    }
}
