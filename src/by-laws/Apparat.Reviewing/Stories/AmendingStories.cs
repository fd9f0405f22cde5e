using Apparat.English;
using Apparat.Linting;
using Apparat.Model;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;
using Apparat.Vocabulary.Tails;

namespace Apparat.Reviewing.Stories;

/// <summary>Stories in which the winners change the rules.</summary>
internal static class AmendingStories
{
    /// <summary>A larger "board" may well be the assembly, whose power to amend is no weak point.</summary>
    private const int MostSeats = 40;

    public static Concern? ByTheBoard(ReviewContext rules, Finding finding)
    {
        var (name, rule, norm) = rules.Norm<AmendmentNorm>(finding);
        var body = norm.By!.Value;
        var the = rules.The(body);
        var it = Inflection.IsPlural(rules[body].Name) ? "them" : "it";
        var voters = rules.Members;
        var isThin = FewestVotes(norm.Majority, QuorumStories.Of(rules, body)) < rules.Charter.VotesFor(body, norm.Majority).Needed;
        var seats = rules.Seats(body, name);

        var fewest = isThin && seats is not null ? FewestVotes(norm.Majority, rules.Sure.Quorum(body)) : null;
        if (voters is null && !isThin && !EntrenchmentStories.IsBare(norm.Majority))
            return Concern.Common(body, $"{the} can change these rules on its own");
        var severity = voters is not null && EntrenchmentStories.IsBare(norm.Majority) ? Severity.Error : Severity.Warning;
        var winners = rules.Winners(body, name);
        var ifFewCome = fewest is null ? "" : $" If only a quorum is present, {fewest} votes are enough.";
        // Where a thin meeting can amend, even the same share of all members takes more votes.
        var higher =
            HigherMajority.Than(norm.Majority, rules.Sure.Size(body)) is var raised && isThin && !EntrenchmentStories.IsBare(norm.Majority)
                ? HigherMajority.Than(Majority.Simple, null)
                : raised;
        var isTooLargeForABoard = rules.Charter.SizeOf(body) > MostSeats && !rules.Doubts.IsConfirmed(BoardAmends);
        return new(body, severity, $"{the} can rewrite the rules that limit {it}")
        {
            Steps =
            [
                rules.AtMeeting($"{winners} can amend these rules.{ifFewCome}", body, body, seats),
                rules.Step(Limits(rules, name) ?? SayWhatBoardCouldChange(rules, body), body, voters ?? body),
            ],
            Effect =
                $"{(winners != the ? $"It takes {winners}. " : "")}They could change how they are chosen{SayWhatRestrains(rules, name)}.",
            // Nearly every board without members amends alone.
            Gravity = voters is null && rules.Doubts.Answer(HasMembers) == "no" ? Concern.OfUsual : null,
            Causes = [name],
            Unless = isTooLargeForABoard ? [.. rules.WordsOf(name)] : [],
            Question = "Does a change take effect without anybody else's vote?",
            Safeguards = rules.Checks(body),
            Advice = voters is null
                ? (
                    higher is null
                        ? $"Let a change need the approval of somebody outside {the}."
                        : $"Require {higher.Words} of all its members, present or not."
                )
                : $"Let a change take effect only after approval by {rules.The(voters.Value)}.",
            DependsOn = ByLawTopic.Amending,
            Counts = [body],
            Fix =
                voters is { } members
                    ? new(
                        $"An amendment adopted by {the} takes effect only after approval by {rules.The(members)}, {Approval(rules, members)}.",
                        (name, ProposedFix.With(rule, new Consent(members)))
                    )
                : higher is null ? null
                : new(
                    $"An amendment also requires the votes of {higher.Words} of all members of {the}.",
                    (name, ProposedFix.With(rule, higher.Threshold))
                ),
        };
    }

    private static string SayWhatBoardCouldChange(ReviewContext rules, OrganId board)
    {
        var terms = rules.IsDocument ? "" : "lengthen terms or ";
        var @is = Inflection.IsPlural(rules[board].Name) ? "are" : "is";
        var unasked = rules.Members is { } members ? $", without asking {rules.The(members)}" : "";
        return $"they could {terms}change how {rules.The(board)} {@is} chosen{unasked}.";
    }

    // The end of a sentence on the board's power to amend: a veto, a clause that limits it, or that the members are not asked.
    private static string SayWhatRestrains(ReviewContext rules, string provision)
    {
        var clause = rules.Clause(provision);
        if (rules.Document.Beside(clause, ByLawTopic.Veto) is [var veto, ..])
            return $", unless that is vetoed ({DocumentIndex.Cite(veto)})";
        var (limitsChanges, defersToLaw) = (
            new ByLawTopic([TopicPhrase.Limits, TopicPhrase.Change]),
            new ByLawTopic([TopicPhrase.Conflict, TopicPhrase.HigherPapers])
        );
        if (rules.IsDocument && rules.Document.Beside(clause, limitsChanges).FirstOrDefault(s => !defersToLaw.IsIn(s.Text)) is { } limit)
            return $", as far as {DocumentIndex.Cite(limit)} allows";
        return Limits(rules, provision) is null && rules.Members is { } members ? $", without a vote of {rules.The(members)}" : "";
    }

    public static Concern? TooEasy(ReviewContext rules, Finding finding)
    {
        var (name, rule, norm) = rules.Norm<AmendmentNorm>(finding);
        var body = norm.By!.Value;
        // For a board this is part of the story above; and a binding law overrides what the by-laws ask for.
        if (
            !rules.AreMembers(body)
            || !EntrenchmentStories.IsBare(norm.Majority)
            || rules.Charter.Norms<AmendmentNorm>().Any(a => rules.IsBinding(a.Name))
        )
            return null;
        var raised = ProposedFix.With(rule, new Threshold(Threshold.Kind.TwoThirds, rule.TailOf<Threshold>()?.Base ?? default));
        var higher = rules.Doubts.Unsettled(name, body, OpenPart.Rival);
        // The page does not ask what it takes to win an election.
        var (when, firstVote, change) = rules.IsDocument
            ? ("", "vote to amend these rules", "change the rules for elections")
            : (" at one meeting", "win the election", "lengthen the terms, and to make that change hard to undo");
        return new(body, Severity.Warning, $"a simple majority{when} can rewrite the rules")
        {
            Steps =
            [
                rules.AtMeeting(
                    $"{rules.Winners(body, name)} can {firstVote}.",
                    body,
                    rules.ElectedBy(body),
                    seats: rules.Seats(body, name)
                ),
                rules.Step(Limits(rules, name) ?? $"the same votes are enough to {change}.", body, body),
            ],
            Effect = SayEffectOfBareMajority(rules, name, body),
            Causes = [name],
            RestsOn = QuotationPurpose.Figure,
            // A clause without a figure leaves it to the ordinary majority, unless the document has a higher one for changes.
            ShownFrom = higher.IsEmpty || rules.Doubts.Unsettled(name, body, OpenPart.Figure).IsEmpty ? null : 1,
            ShownBy = ByLawTopic.AnyChange,
            // Two thirds of another body may have to propose it first.
            Unless = higher,
            Needs =
                !rules.IsFromRows && MayNeedTheBoard(rules, name, body) && rules.ElectedBy(body) is { } board
                    ? [new(AmendmentConsent, $"Can the members change the rules without the approval of {rules.The(board)}?")]
                    : [],
            Question = "Is that one vote all that it takes?",
            Gravity = Concern.OfCommon,
            Advice = "Require two thirds of the votes.",
            Lacks = rules.Clause(name).DefaultOf is null ? null : ByLawTopic.Amending,
            DependsOn = ByLawTopic.Amending,
            Counts = [body],
            Fix = new($"An amendment by {rules.The(body)} requires {QuantityWording.InMotion(raised.By(body).Majority)}.", (name, raised)),
        };
    }

    private static string SayEffectOfBareMajority(ReviewContext rules, string provision, OrganId members)
    {
        var unstated = rules.Doubts.Unsettled(provision, members, OpenPart.Figure) is [_, ..]
            ? "The rules ask for no higher majority. "
            : "";
        var votes = rules.Seats(members, provision) is null ? "" : $"It takes {rules.Winners(members, provision)}. ";
        var consent = rules.Source.Sentences.FirstOrDefault(s => rules.Source.Answering[AmendmentConsent.Id].Contains(s.Id));
        var approval = consent is null ? "" : $" It may need the approval in {DocumentIndex.Cite(consent)}.";
        return $"{unstated}{votes}A side that is only just ahead can change the rules for the next election.{approval}";
    }

    public static Concern? Dissolution(ReviewContext rules, Finding finding)
    {
        var (name, rule, norm) = rules.Norm<DissolutionNorm>(finding);
        var voters = rules.AreMembers(norm.By) ? null : rules.Members;
        var why = voters is { } unasked ? $"without asking {rules.The(unasked)}" : "with fewer votes than it takes to change one rule";
        return new(norm.By, Severity.Warning, $"{rules.The(norm.By)} can dissolve the organisation {why}")
        {
            Steps =
            [
                rules.AtMeeting(
                    $"{rules.Winners(norm.By, name)} can dissolve it. No later election can undo that.",
                    norm.By,
                    voters ?? norm.By,
                    seats: rules.Seats(norm.By, name)
                ),
            ],
            Causes = [.. finding.Evidence.Select(e => e.Name)],
            Advice = "Leave dissolution to the members, and make it the hardest decision of all.",
            Counts = [norm.By],
            Fix = voters is { } members
                ? new($"Dissolution requires the approval of {rules.The(members)}.", (name, ProposedFix.With(rule, new Consent(members))))
                : new("Dissolution must be resolved at two successive meetings.", (name, ProposedFix.With(rule, new Successive(2)))),
        };
    }

    /// <summary>Whether a majority is surely one of those who take part. "Two thirds of the members" may mean all of them.</summary>
    public static bool IsOfTurnout(ReviewContext rules, string provision, OrganId body) =>
        rules.Rule(provision).By(body).Majority.Base <= MajorityBase.Present
        && rules.Rule(provision).TailOf<OwnQuorum>() is null
        && rules.Doubts.Unsettled(provision, body, OpenPart.Base).IsEmpty;

    private static bool MayNeedTheBoard(ReviewContext rules, string provision, OrganId body) =>
        rules
            .Document.Beside(rules.Clause(provision), ByLawTopic.Limits)
            .Select(s => s.Text)
            .Append(rules.Clause(provision).Says ?? "")
            .Select(ParsedText.Of)
            .Concat(rules.WordsBehind(provision, body).Select(s => ParsedText.Join(s.LeadIn, s.Text)))
            .Any(words => RareWordings.NeedsTheBoard(words.Tokens));

    /// <summary>The step to tell where a document narrows the power to amend, since a story cannot say which changes are open.</summary>
    public static string? Limits(ReviewContext rules, string provision) =>
        rules.IsDocument && rules.Document.Beside(rules.Clause(provision), ByLawTopic.Limits) is [_, ..] limits
            ? $"How far they can go depends on the exact words of {DocumentIndex.Cite(limits)}."
            : null;

    // To approve an amendment must be no easier than to make one.
    private static string Approval(ReviewContext rules, OrganId members) =>
        rules
            .Charter.Norms<AmendmentNorm>()
            .Any(a => a.Norm.By is { } by && rules.Charter.SameMeet(by, members) && rules.Clause(a.Name).DefaultOf is null)
            ? "with the same notice and vote as an amendment of their own"
            : "by a majority of the votes cast at a meeting whose notice gave its text";

    private static int? FewestVotes(Majority majority, int? quorum) =>
        majority.Base <= MajorityBase.Present && quorum is { } present ? majority.Needed(present) : null;
}
