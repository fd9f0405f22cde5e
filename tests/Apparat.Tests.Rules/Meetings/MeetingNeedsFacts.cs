using static Apparat.Tests.SmallMeeting;

namespace Apparat.Tests;

/// <summary>What <see cref="MeetingPlanner"/> says a decision takes, by the rows of <see cref="ResolvedMeetingRules"/>.</summary>
public sealed class MeetingNeedsFacts
{
    [Theory]
    [InlineData("2/3 of cast", 21, "14")]
    [InlineData("2/3 of cast", 19, "no quorum")]
    [InlineData("2/3 of cast", null, "")]
    [InlineData("2/3 of present and half of all members", 21, "25")]
    [InlineData("passes unless 10 vote against", 20, "none")]
    public void The_chair_learns_the_votes_needed_before_the_vote(string rule, int? present, string needed) =>
        Assert.Equal(needed, Plan($"quorum=20|ordinary={rule}", Form(Room with { Present = present })).Chosen!.Needed);

    [Theory]
    [InlineData("20", "2/3 of present", 20)]
    [InlineData("20; or half of the members", "10 votes", 25)]
    [InlineData("20", "30 votes; or 40 votes", 30)]
    [InlineData("20", "30 votes and half of all members", 30)]
    [InlineData("none", "10 votes", null)]
    public void The_smallest_meeting_has_a_quorum_and_enough_voters(string quorum, string majority, int? fewest)
    {
        var planner = new MeetingPlanner(Rules(""), Form(new() { Members = 50 }));

        Assert.Equal(fewest, planner.FewestPresent(Rule($"quorum={quorum}"), Rule($"ordinary={majority}")));
    }

    [Theory]
    [InlineData("10% of the members", 50, 5, "The signatures are enough. It takes 5, and you have 5.")]
    [InlineData("6", 50, 6, "The signatures are too few. It takes 6, and you have 5.")]
    [InlineData("5; or 6", 50, 6, "That depends on how the rule is read. It takes 5 or 6, and you have 5.")]
    [InlineData("10% of the members", null, null, "Give the number of members.")]
    [InlineData("10% or 5, whichever is fewer", null, 5, "The signatures are enough. It takes 5, and you have 5.")]
    public void Signatures_are_counted_against_the_request(string rule, int? members, int? needed, string text)
    {
        var meeting = Plan($"request={rule}", Form(new() { Members = members, Signed = 5 }));

        Assert.Equal((text, (decimal?)needed), (meeting.Signatures!.Text, meeting.Signatures.Needed));
        Assert.NotNull(meeting.Request);
    }

    [Theory]
    [InlineData(90, 45, null, "There is a quorum. It takes 45 votes, and you have 45.")]
    [InlineData(90, null, MeetingNumber.Present, "The quorum is 45 votes. Give the votes of those present.")]
    [InlineData(null, 45, MeetingNumber.Members, "Give the votes of all members.")]
    public void A_quorum_of_weights_asks_for_votes(int? all, int? present, MeetingNumber? missing, string text)
    {
        var door = Plan("quorum=half of all votes", Form(Room with { Weights = new(all, present) })).Door!;

        Assert.Equal((text, missing), (door.Text, door.Missing));
        Assert.Null(door.Ambiguous);
    }

    [Theory]
    [InlineData(
        "quorum=20; or 21|ordinary=12 votes",
        "quorum",
        "The votes are enough if there was a quorum. That depends on how the quorum is read."
    )]
    [InlineData("quorum=20; or 21|ordinary=13 votes", null, "Lost.")]
    [InlineData("quorum=20|ordinary=12 votes; or 13 votes", "ordinary", "That depends on how the rule is read.")]
    [InlineData("quorum=20|ordinary=2/3 of cast", null, "Give the votes for and against.")]
    [InlineData("quorum=20|ordinary=none", null, "There is no majority to count by.")]
    [InlineData("quorum=21|ordinary=none", null, "Nothing is decided.")]
    public void An_open_vote_says_what_would_settle_it(string rows, string? ambiguous, string text)
    {
        var count = Plan(rows, Vote(12, no: null)).Count!;

        Assert.StartsWith(text, count.Text);
        Assert.Equal(ambiguous, count.Ambiguous?.Id);
    }

    [Theory]
    [InlineData(false, "There is a quorum, if those whom the clause names are there. It takes 20, and you have 20.")]
    [InlineData(true, "There is no quorum. The number is enough, but the clause also says who must be there (clause 9).")]
    public void A_quorum_may_need_certain_people(bool areAway, string text)
    {
        var rules = Rules("").With(Rule("quorum=20") with { Unread = [CountProviso.CertainPeople] });

        Assert.Equal(text, Plan(rules, Form(Room) with { Circumstances = areAway ? [Circumstance.LacksCertainPeople] : [] }).Door!.Text);
    }

    [Theory]
    [InlineData("none", CountVerdict.Carried)]
    [InlineData("30", CountVerdict.NoQuorum)]
    public void Granting_the_usual_quorum_does_not_grant_that_of_a_decision(string own, CountVerdict verdict)
    {
        var form = Vote(10, 0) with { Decision = RuleIds.Amend, Circumstances = [Circumstance.QuorumIsGranted] };

        Assert.Equal(verdict, Plan($"quorum=25|amend=10 votes|amend-quorum={own}", form).Count!.Verdict);
    }

    [Fact]
    public void A_decision_has_its_own_notice_and_further_deadlines_with_the_earliest_first()
    {
        var rules = Rules("notice=7 days|remove-notice=21 days")
            .With(Rule("notice=10 days") with { Key = new(BodyIds.Members, "remove-reply") })
            .With(Rule("notice=5 days; or 14 days") with { Key = new(BodyIds.Members, "remove-notice-2") });
        var removal = rules.FindDecision(RuleIds.Remove)!;

        Assert.Equal("at least 21 days", removal.Notice.Words);
        Assert.Equal(["remove-notice-2", "remove-reply"], removal.Due.Select(row => row.Id));
    }

    [Fact]
    public void A_rule_with_two_tests_takes_the_larger_number_for_those_who_came() =>
        Assert.Equal(14, new MeetingPlanner(Rules(""), Form(Room)).Require(Rule("ordinary=10 votes and 2/3 of present")).Safe);

    [Theory]
    [InlineData("none", "5")]
    [InlineData("12 votes", "12")]
    public void A_body_without_its_own_majority_votes_on_its_consent(string own, string needed)
    {
        var rules = Rules($"amend={own}").With(Rule("amend=5 votes") with { Key = new(BodyIds.Members, "amend-consent") });

        Assert.Equal(needed, Plan(rules, Form(Room) with { Decision = RuleIds.Amend }).Chosen!.Needed);
    }
}
