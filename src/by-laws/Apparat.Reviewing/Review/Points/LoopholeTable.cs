namespace Apparat.Reviewing;

/// <summary>The title, effect and fix of each kind of loophole that the learned reader knows.</summary>
internal static class LoopholeTable
{
    private static readonly Dictionary<Loophole, Line> Lines = new()
    {
        [Loophole.Postponing] = new(
            "{actor} can put off an election",
            "If they expect to lose, they stay until the vote is held.",
            "Does it cover the meeting that elects?",
            "Say how long an election may be put off, and let the members hold it themselves after that."
        ),
        [Loophole.Extending] = new(
            "{actor} can extend a term without an election",
            "If they expect to lose, they simply stay on.",
            "Can they decide that alone?",
            "Let only those who elect extend a term."
        ),
        [Loophole.Staying] = new(
            "those in office stay in power for as long as nobody is chosen to follow them",
            "If the election is late or fails, they keep their places.",
            "Can that go on without end?",
            "Limit how long they stay on, and let the members hold the election themselves.",
            Grade.Note
        ),
        [Loophole.Unlimited] = new(
            "some seats never come up for election",
            "Anyone who gets such a seat keeps its vote without having to stand again.",
            "Does that seat carry a vote?",
            "Give every seat with a vote a term.",
            AlsoToldAs: ["TEN002"]
        ),
        [Loophole.Founder] = new(
            "a founder or developer has a post or a power without an election",
            "The members cannot vote them out.",
            "Does the clause still apply?",
            "Let them stand for election like anybody else, or end their special place on a fixed day."
        ),
        [Loophole.Share] = new(
            "a special share or class has powers that other members lack",
            "Its holders can use them against the wishes of the others.",
            "Does it carry a veto, extra votes or seats?",
            "Say who holds those powers and how they end, and limit them to named matters."
        ),
        [Loophole.Adviser] = new(
            "an unelected person has power over those who govern",
            "They can use it against the wishes of the members, who cannot vote them out.",
            "Can they appoint, remove or overrule anybody?",
            "Limit that person to advice, or let the members overrule and replace them."
        ),
        [Loophole.Appointing] = new(
            "those in office can put unelected people on {body}",
            "Friends who get those seats add to their majority.",
            "Do those people have a vote there?",
            "Give a vote only to people whom the members elected, or limit the appointed seats to a few.",
            AlsoToldAs: ["CAP001", "CAP005"]
        ),
        [Loophole.Successor] = new(
            "{actor} can choose who governs next",
            "They can hand each place to an ally.",
            "Is their choice final?",
            "Let the members choose every successor.",
            AlsoToldAs: ["CAP001", "CAP002"]
        ),
        [Loophole.Purging] = new(
            "{actor} can unseat a colleague without a vote of the members",
            "They can use that against a colleague who disagrees, if they have the votes and grounds.",
            "Can they take away an elected seat for good?",
            "Let the members confirm each removal.",
            AlsoToldAs: ["CAP016", "CAP006:dismissing"]
        ),
        [Loophole.Removing] = new(
            "one person can remove or suspend an opponent",
            "No vote is needed.",
            "Can they act alone?",
            "Require a vote, and give an appeal to the members.",
            AlsoToldAs: ["CAP017"]
        ),
        [Loophole.Deciding] = new(
            "one person, the officers or a committee can decide in place of {body}",
            "If they expect to lose a vote, they can settle the matter themselves.",
            "Does it cover more than routine business?",
            "List what they may decide, and let each decision lapse unless the governing body confirms it."
        ),
        [Loophole.Veto] = new(
            "one person can veto a decision that most others want",
            "If they lose a vote, they can block the result.",
            "Is it more than a casting vote?",
            "Make sure that a second vote can overrule the veto, and allow none on elections or removals."
        ),
        [Loophole.Interpreting] = new(
            "{actor} can decide what these rules mean",
            "In a dispute with critics, they choose the reading that suits them.",
            "Is theirs the last word?",
            "Let the members overrule such a decision.",
            Grade.Note
        ),
        [Loophole.Rulemaking] = new(
            "{actor} can make or waive some rules without the members",
            "They can set rules that suit them.",
            "Do those rules bind the members?",
            "Let such rules lapse unless the members approve them, and allow none on elections or the right to vote.",
            Grade.Note
        ),
        [Loophole.Provisional] = new(
            "{actor} can change the rules for the time being without the members",
            "They act under the new rule until the members decide on it.",
            "Does the change apply before the members vote?",
            "Let an amendment take effect only when the members have approved it."
        ),
        [Loophole.Amending] = new(
            "{actor} can change these rules without the members",
            "That includes the rules that limit them.",
            "Is their vote all that it takes?",
            "Let an amendment take effect only when the members have approved it.",
            AlsoToldAs: ["CAP007"]
        ),
        [Loophole.Gatekeeping] = new(
            "{actor} can keep a proposal of the members from a vote",
            "If the members want to limit their power, they can refuse their backing.",
            "Does every such proposal need their backing?",
            "Let a number of members put a proposal to the vote, and leave the decision to the members.",
            AlsoToldAs: ["CAP011:amending", "INF003", "PRF007"]
        ),
        [Loophole.Advisory] = new(
            "{actor} can set aside some votes of the members",
            "If they lose such a vote, they need not follow it.",
            "Does it cover votes that matter?",
            "Make the decisions of the members binding."
        ),
        [Loophole.Criteria] = new(
            "{actor} can set the terms of membership",
            "Before an election they can set terms that suit their friends and not their critics.",
            "Can those terms change who may vote?",
            "Put the conditions for voting into these rules, so that only an amendment can change them."
        ),
        [Loophole.Admitting] = new(
            "{actor} can choose the voters by deciding who may join",
            "They can turn away likely opponents.",
            "Can they refuse an applicant who qualifies?",
            "List the conditions for joining, and let a refused applicant appeal to the members.",
            AlsoToldAs: ["CAP008"]
        ),
        [Loophole.Standing] = new(
            "{actor} can decide which members may vote",
            "Before a vote they can use that for friends or against critics.",
            "Is their decision final?",
            "List what a member must do to keep their vote, and give an appeal to the members."
        ),
        [Loophole.Suspending] = new(
            "{actor} can suspend a member",
            "Shortly before a vote they can use that against a critic.",
            "Does a suspended member lose their vote?",
            "Let the person vote and stand until the members have heard an appeal."
        ),
        [Loophole.Expelling] = new(
            "{actor} can expel a member",
            "Shortly before a vote they can use that against a critic.",
            "Does it take effect before the members have had a say?",
            "Give an appeal to the members, and let the person keep their vote until it is decided.",
            AlsoToldAs: ["CAP003"]
        ),
        [Loophole.Appealing] = new(
            "an opponent can be kept from voting although there is an appeal",
            "A critic who is expelled or suspended before a vote has no say until the appeal is decided.",
            "Does the penalty apply at once?",
            "Let the person keep their vote until the appeal has failed."
        ),
        [Loophole.Newcomers] = new(
            "a group of newcomers could join and sway a vote",
            "They can join just before it, and outnumber the members who usually come.",
            "Can they join without approval and vote straight away?",
            "Make new members wait before they vote.",
            AlsoToldAs: ["CAP009"]
        ),
        [Loophole.Nominators] = new(
            "those in office have a hand in who is nominated",
            "They can favour their allies over any challenger.",
            "Is it harder to stand without their backing?",
            "Let the members elect a nominating committee, and put other candidates on the ballot on equal terms."
        ),
        [Loophole.Vetting] = new(
            "{actor} can limit who stands for election",
            "That can keep a challenger off the ballot.",
            "Does that apply to every candidate?",
            "Let every voting member stand, or list the grounds for a refusal and give an appeal before the vote.",
            AlsoToldAs: ["BAL001"]
        ),
        [Loophole.Running] = new(
            "those in office run the election, or choose who does",
            "In a close race, a few doubtful rulings or ballots settle who wins.",
            "Is that their choice alone?",
            "Let the members choose people who are not candidates to run the election.",
            AlsoToldAs: ["BAL002"]
        ),
        [Loophole.Procedure] = new(
            "{actor} can set the rules for an election or a vote",
            "They can set rules that suit their own side.",
            "Can they set those rules alone?",
            "Put the rules for elections into this document, or have the members approve them."
        ),
        [Loophole.Calling] = new(
            "{actor} can call the members together at very short notice",
            "They can tell their friends early, while others hear of it too late.",
            "Can such a meeting elect, remove or amend?",
            "Require at least ten days' notice of any election, removal or amendment."
        ),
        [Loophole.Handful] = new(
            "a meeting of the members can take some decisions with only a handful of people",
            "If most stay away, the few who come decide for all.",
            "Can such a meeting elect, remove or amend?",
            "Set a quorum that those in office cannot fill alone, at least for elections, removals and amendments.",
            AlsoToldAs: ["MTG002", "MTG003", "GAP004"]
        ),
        [Loophole.Blocking] = new(
            "a minority can block an election or a removal",
            "They need only vote no or stay away, even if most people want a change.",
            "Is this the only way?",
            "Let a majority elect, and two thirds of the votes cast remove.",
            AlsoToldAs: ["TEN005"]
        ),
    };

    /// <summary>The loopholes that a weak point or a question of the review is about.</summary>
    public static IEnumerable<Loophole> Behind(string key) =>
        LoopholeScorer.All.Where(kind => LoopholeKey.Of(kind) == key).ToList() is [_] own
            ? own
            : LoopholeScorer.All.Where(kind =>
                Lines[kind].AlsoToldAs?.Any(start => key.StartsWith(start, StringComparison.Ordinal)) == true
            );

    /// <summary>One key for all weak points that a reader would take for one.</summary>
    public static string FamilyOf(string key) =>
        Behind(key)
            .Select(kind =>
                LoopholeKey.Of(
                    kind switch
                    {
                        Loophole.Suspending or Loophole.Appealing => Loophole.Expelling,
                        Loophole.Appointing => Loophole.Successor,
                        Loophole.Vetting => Loophole.Nominators,
                        _ => kind,
                    }
                )
            )
            .LastOrDefault(key.Split(':')[0]);

    public static Grade GradeOf(Loophole kind) => Lines[kind].Grade;

    public static PointKind KindOf(Loophole kind) =>
        new(Lines[kind].Title, Lines[kind].Effect, Lines[kind].Fix)
        {
            Question = Lines[kind].Question,
            NeedsFreeHand = true,
            // It fails no check, but it is worth a committee's time.
            Gravity = kind == Loophole.Interpreting ? LoopholeReading.Slight / 2 : null,
        };

    /// <summary>The keys of the points that tell the same from the rows begin as one of <c>AlsoToldAs</c>.</summary>
    private sealed record Line(
        string Title,
        string Effect,
        string Question,
        string Fix,
        Grade Grade = Grade.Warning,
        string[]? AlsoToldAs = null
    );
}
