using Apparat.English;
using Apparat.Linting;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Vocabulary;

namespace Apparat.Reviewing.Stories;

/// <summary>Stories in which the voters cannot get rid of the people they elected.</summary>
internal static class AccountabilityStories
{
    private const string TenthAdvice = "Let a tenth of the members demand a meeting, and call it themselves if they are ignored.";

    public static Concern? NoMeeting(ReviewContext rules, Finding finding)
    {
        if (rules.Bodies(finding).FindAll(rules.AreMembers) is not [var meeting, ..])
            return null;
        var members = rules.Charter.Graph.WhoMeets(meeting);
        var next = rules.NextMeeting(members) ?? rules.NextMeeting(meeting);
        // With no calendar and nobody to call them, they may vote by ballot and never meet.
        if (next is null && !rules.Charter.NormsOn<CallNorm>(members).Any())
            return null;
        // Members who meet every few months anyway need no special meeting.
        if (rules.ElectedBy(members) is not { } board || next <= rules.After(6))
            return null;
        var due = rules.Sure.NextMeeting(members) ?? rules.Sure.NextMeeting(meeting);
        return new(members, Severity.Warning, $"{rules.The(members)} cannot force a meeting when they lose trust in {rules.The(board)}")
        {
            NotFound = $"lets {rules.The(members)} force a meeting",
            Steps =
            [
                rules.Step(
                    $"Suppose most members want {rules.The(board)} replaced. The rules give them no right to call a meeting.",
                    members,
                    board
                ),
                rules.Step(
                    due is { } day
                        ? $"They must wait for the regular one, which is due by {DateText.MonthOf(day)} at the latest."
                        : "They must wait until one is due or is called for them.",
                    board,
                    members,
                    due
                ),
            ],
            Effect = "They must wait for the next regular meeting, unless those in office call one.",
            Causes = [finding.Evidence[0].Name],
            Needs = [.. rules.IsElected(board)],
            IsQuoted =
                !rules.IsDocument
                || new ByLawTopic([TopicPhrase.SpecialMeeting, TopicPhrase.Calling]).IsIn(rules.WordsOf(finding.Evidence[0].Name)),
            Advice = TenthAdvice,
            RestsOn = QuotationPurpose.Silence,
            Lacks = ByLawTopic.Calling,
            // The page asks how many members it takes, so it is also silent on a right that has no figure.
            Unless = rules.Doubts.Answer(MembersCallMeeting) == "silent" ? [.. rules.Document.Unread(ByLawTopic.Requisition, members)] : [],
            Fix = Tenth(rules, members, replaces: null),
        };
    }

    public static Concern? HardToCall(ReviewContext rules, Finding finding)
    {
        var (name, _, norm) = rules.Norm<InitiativeNorm>(finding);
        var members = norm.Who.Of;
        var next = rules.Sure.NextMeeting(members);
        var support = rules.Sure.Size(members) is { } size
            ? $"{norm.Who.Quantity.In(size)} of all {size}"
            : $"{QuantityWording.Of(norm.Who.Quantity)} of them";
        return new(members, Severity.Warning, "it takes too many members to demand a special meeting")
        {
            Steps =
            [
                rules.Step(
                    $"Members who want an urgent vote need the support of {support}. A minority with a complaint can hardly gather so many.",
                    members,
                    members
                ),
                rules.Step(
                    $"If they fall short, they wait for the regular meeting{(next is { } day ? $", which is due by {DateText.MonthOf(day)} at the latest" : "")}.",
                    members,
                    rules.ElectedBy(members),
                    next
                ),
            ],
            Causes = [name],
            ShownBy = new([TopicPhrase.Assembly, TopicPhrase.SpecialCall]),
            Advice = TenthAdvice,
            RestsOn =
                rules.Sure.Count(name, members, norm.Who.Quantity) is { OrNumber: null, Amount.IsShare: true }
                || rules.Sure.Size(members) is not null
                    ? QuotationPurpose.Figure
                    : QuotationPurpose.Words,
            DependsOn = ByLawTopic.Calling,
            Counts = [members],
            Fix = Tenth(rules, members, name),
        };
    }

    public static Concern? NoRecall(ReviewContext rules, Finding finding)
    {
        var body = rules.Bodies(finding)[0];
        if (!rules.HasPower(rules.Whole(body)) || rules.Elections(body).FirstOrDefault(e => e.Holder != body) is not { } election)
            return null;
        var (voters, term) = (election.Holder, rules.Term(body));
        // A document seldom says of its chair what it has said of the whole board.
        if (rules.Doubts.IsChair(body) && rules.ElectedBy(voters) is { } board && rules.Doubts.IsBoard(board))
            return null;
        var whom = rules.OneOf(body);
        var title = $"the rules give {rules.The(voters)} no way to remove {whom}";
        if (!rules.AreMembers(voters) && term is null or <= 12)
            return Concern.Common(body, title, ByLawTopic.Removal);
        var own = rules
            .Powers(finding, Hold.Remove, Hold.Expel)
            .Where(e => rules.Doubts.IsAssured(e.Provision, body, QuotationPurpose.Power))
            .Take(1)
            .ToList();
        var end = rules.Sure.EndOfTerm(body);
        return new(body, term <= 12 ? Severity.Note : Severity.Warning, title)
        {
            NotFound = $"lets {rules.The(voters)} remove {whom}",
            Steps =
            [
                rules.Step($"Suppose {whom} loses the trust of {rules.The(voters)} just after being chosen.", voters, body),
                .. NoRequisition(rules, voters),
                .. own.Select(e => rules.Step($"It takes {rules.Winners(e)} to remove them.", body, body)),
                rules.Step(
                    rules.Sure.Term(body) is { } months
                        ? $"The voters may have to wait {QuantityWording.Months(months)} for the next election{QuantityWording.AsLongAs(end)}."
                        : "The voters may have to wait for the next election.",
                    body,
                    body,
                    end
                ),
            ],
            Effect =
                $"Unless the law gives one, somebody whom they no longer trust can stay {(rules.Sure.Term(body) is { } left ? $"for up to {QuantityWording.Months(left)}" : "until the next election")}.",
            Causes = [.. own.Append(election).Select(e => e.Provision)],
            IsQuoted = !rules.IsDocument || own.Count > 0,
            Gravity = Concern.OfCommon,
            ShownFrom = Concern.LikelySilence,
            Advice = $"Let {rules.The(voters)} remove those they chose, by a vote with notice.",
            Lacks = ByLawTopic.Removal,
            Counts = [.. own.Select(e => e.Holder)],
            Fix = Recall(rules, voters, body, whom),
        };
    }

    public static Concern? ForLife(ReviewContext rules, Finding finding)
    {
        var body = rules.Bodies(finding)[0];
        if (rules.AreMembers(body) || !rules.HasPower(body) || rules.Elections(body).FirstOrDefault(e => e.From != e.To) is not { } choice)
            return null;
        // The document speaks of a term that was not understood, so only the lack of a recall is left. The page asks for that of the board.
        if (!rules.Doubts.IsBoard(body) && !rules.IsSilent(ByLawTopic.Term, body))
            return NoRecall(rules, finding);
        var whom = rules.OneOf(body);
        return new(body, Severity.Warning, rules.IsDocument ? $"the rules set no term for {whom}" : $"{whom} can stay for life")
        {
            NotFound = $"sets a term for {whom}",
            Steps =
            [
                rules.Step(
                    $"The rules set no term, and give {rules.The(choice.Holder)} no way to undo a choice once it is made.",
                    choice.Holder,
                    body
                ),
            ],
            Causes = [choice.Provision],
            IsQuoted =
                !rules.IsDocument
                || rules.Doubts.IsConfirmed(BoardChosenBy)
                || ByLawTopic.Election.IsIn(rules.WordsBehind(choice.Provision, body)),
            Effect = $"Once chosen, they can stay, and {rules.The(choice.Holder)} cannot remove them.",
            Needs = [.. rules.HasItsTerm(body)],
            RestsOn = rules.Doubts.IsBoard(body) ? QuotationPurpose.Power : QuotationPurpose.Words,
            Advice = "Set a term of office, or let the people who choose also remove.",
            Lacks = ByLawTopic.Removal,
            Fix = Recall(rules, choice.Holder, body, whom),
        };
    }

    private static StoryStep[] NoRequisition(ReviewContext rules, OrganId voters) =>
        rules.AreMembers(voters) && rules.Doubts.Answer(MembersCallMeeting) == "silent"
            ? [rules.Step("The rules set no number of members who can force a meeting either.", voters, voters)]
            : [];

    private static ProposedFix Recall(ReviewContext rules, OrganId voters, OrganId body, string whom) =>
        rules.Charter.SizeOf(voters) == 1
            ? new($"{rules.The(voters)} may remove {whom} at any time.", (null, new Dismisses(voters, [body])))
            : new(
                $"{rules.The(voters)} may remove {(rules.AreMembers(voters) && rules.Charter.SizeOf(body) > 1 ? $"an elected member of {rules.The(body)}" : whom)} from office by two thirds of the votes cast at a meeting of {rules.The(voters)}, if its notice states that purpose. "
                    + "The person concerned may speak before the vote.",
                (null, new Dismisses(voters, [body]) { Tails = [new Threshold(Threshold.Kind.TwoThirds)] })
            );

    private static ProposedFix Tenth(ReviewContext rules, OrganId members, string? replaces) =>
        new(
            $"On the written request of one tenth of {rules.The(members)}, a special meeting of {rules.The(members)} shall be called{(rules.ElectedBy(members) is { } board ? $" by {rules.The(board)}" : "")}. Its notice shall state its purpose, and be given {(rules.Doubts.Answer(NoticeDays) == "silent" ? "in writing to each of them at least 14 days ahead" : "as for any other meeting")}. If no notice is given within 30 days of the request, those who asked may call the meeting themselves.",
            (replaces, new Requisitions(new Portion(new Quantity(10, 100), members), members))
        );
}
