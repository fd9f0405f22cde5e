using static Apparat.Tests.MixedRows;

namespace Apparat.Tests;

/// <summary>The votes and conditions of a card: <see cref="CardBuilder"/>, <see cref="CountSteps"/> and <see cref="CardSteps"/>.</summary>
public sealed class CardStepFacts
{
    [Theory]
    [InlineData("amend=20 votes|amend=can|board amend-consent=3 votes|ordinary=9 votes|draft: expel=9 votes", "members amend")]
    [InlineData("admit=can|board remove=can|draft: remove=can|model: expel=none", "members amend, board remove")]
    [InlineData("amend=none|remove=can|remove=none|expel=9 votes", "members expel")]
    [InlineData("board expel=can|expel=9 votes", "members amend")]
    public void A_card_takes_a_procedure_or_a_given_power_or_majority(string rows, string ways) =>
        Assert.Equal(ways, string.Join(", ", DecisionCard.WaysIn(Merge(rows, HowToAmend)).Select(way => way.Key)));

    [Fact]
    public void A_guess_gets_no_card() => Assert.Empty(DecisionCard.AllIn(Merge("", HowToAmend with { IsGuess = true })));

    [Theory]
    [InlineData("automatic remove=can", "It happens without a decision.")]
    [InlineData("nominate=can", "That is for the members to do.")]
    [InlineData("panel remove=can|panel quorum=none", "Put it to the Panel.")]
    public void Without_a_vote_there_is_one_step(string rows, string step) => Assert.Equal([step], Steps(Merge(rows)));

    [Theory]
    [InlineData("call=can|request=10% @2", "To demand a special meeting, hand in signatures: 10% of all members, so 6 of 60. @2")]
    [InlineData("chair call=can|request=10%", "That is for the Chair to do.")]
    [InlineData("amend=can|amend-request=5|request=9", "To propose it, hand in signatures: 5 members.")]
    [InlineData("amend=can|amend-at=special|request=9", "To demand a special meeting, hand in signatures: 9 members.")]
    [InlineData("amend=can|amend-at=annual", "It can be decided only at the annual meeting.")]
    public void The_first_step_says_who_sets_it_going(string rows, string step) => Assert.Equal(step, Steps(Merge(rows))[0]);

    [Theory]
    [InlineData("amend=can|quorum=1/3 @2", "Have a quorum of the members: one third of the members, so 20 of 60. @2")]
    [InlineData("amend=can|quorum=9|amend-quorum=30", "Have a quorum of the members for this vote: 30 members.")]
    [InlineData("amend=can|draft: quorum=none @2", "Have a quorum of the members. @2")]
    [InlineData("amend=can|quorum=none @2", "The rules set no quorum of the members. Check your law. @2")]
    [InlineData("amend=can|draft: quorum=none", "Apparat found no quorum of the members. Check the document and your law.")]
    [InlineData("chair call=can", "The reading has no quorum. Check the document and your law.")]
    [InlineData("panel remove=can|panel quorum=4", "Have a quorum of the Panel: 4 members.")]
    [InlineData(
        "amend=can|quorum=9 @2|special quorum=15 @3",
        "Have a quorum of the members: 9 members. At a special meeting: 15 members. @2 @3"
    )]
    public void The_quorum_is_counted_or_said_to_be_missing(string rows, string step) => Assert.Contains(step, Steps(Merge(rows)));

    [Theory]
    [InlineData("amend=2/3 of cast|quorum=9", null, "the votes cast: 6 if only the quorum of 9 vote, 40 if all 60 vote.")]
    [InlineData("amend=2/3 of present|quorum=60", null, "those present: 40 if all 60 come.")]
    [InlineData("amend=2/3 of present|quorum=1", null, "those present: 40 if all 60 come.")]
    [InlineData("amend=2/3 of cast", 2, "the votes cast: 2 if all 2 present vote.")]
    [InlineData("amend=2/3", null, "It needs two thirds: 40 if all 60 vote.")]
    [InlineData("amend=2/3 of the other members", null, ": 40 of 59 without the person concerned.")]
    [InlineData("amend=2/3 of cast and 20 votes|quorum=9", null, ": 20 if only 20 vote, 40 if all 60 vote.")]
    [InlineData("amend=2/3 of cast and 20 votes", 19, ": 20, which is more than the 19 present.")]
    [InlineData("amend=1/4 of all members and 20 votes", null, ": 20 of 60.")]
    [InlineData("amend=1/4 of all members; or 20 votes", null, ": 20 of 60.")]
    [InlineData("board amend=2/3", null, ": 40 of 60 if the absent count, or else of those who vote.")]
    [InlineData("board amend=2/3|board quorum=9", null, "or else 6 if only the quorum of 9 vote.")]
    [InlineData("board amend=2/3", 30, "or else 20 if all 30 present vote.")]
    [InlineData(
        "amend=passes unless 1/3 of all members vote against",
        null,
        ". It passes unless one third of all members vote against: 20 of 60."
    )]
    [InlineData("amend=20 votes|amend-at=regular", null, "at the annual meeting or a regular meeting. It needs 20 votes.")]
    public void The_votes_are_worked_out_for_sixty_members(string rows, int? present, string ending) =>
        Assert.EndsWith(ending, Steps(Merge(rows), present)[^1]);

    [Theory]
    [InlineData("draft: amend=20 votes @2 @3|ordinary=9 votes @4", "It needs 20 votes.", "@1 @2")]
    [InlineData("ordinary=9 votes @4", "The clause states no majority, and an ordinary motion needs 9 votes.", "@1 @4")]
    [InlineData("", "The clause states no majority.", "@1")]
    public void A_drafted_vote_asks_to_be_checked(string rows, string needs, string clauses) =>
        Assert.Equal($"Put it to the members. {needs} Please check that against the clause. {clauses}", Steps(Merge(rows, HowToAmend))[^1]);

    [Fact]
    public void A_ballot_needs_no_meeting() =>
        Assert.Equal(
            ["If it goes to a meeting, have a quorum of the members: 9 members.", "Put it to the members by ballot. It needs 20 votes. @1"],
            Steps(Merge("amend=20 votes @1|quorum=9|motions=7 days|draft: annual notice=none", HowToAmend with { IsByBallot = true }))
        );

    [Theory]
    [InlineData("quorum=9 and 10% @3", " Clause 3 may hold in its place: 9 members and 10% of the members.")]
    [InlineData("quorum=9 @3", "")]
    [InlineData("quorum=12 @2", "")]
    public void Another_figure_in_another_clause_is_named(string rival, string remark) =>
        Assert.Contains(
            $"Have a quorum of the members: 9 members.{remark} @2",
            Steps(Merge("amend=can", RuleOf("draft: quorum=9 @2") with { Rivals = [RuleOf(rival)] }))
        );

    [Theory]
    [InlineData("amend-needs=board @2|board amend-consent=5 votes @2", "The Board must agree too, by 5 votes. @2")]
    [InlineData("amend-needs=board @2|board amend-consent=5 votes @3", "The Board must agree too. @2")]
    public void A_consent_has_one_step_with_the_majority_of_its_clause(string rows, string step) =>
        Assert.Equal([step], Steps(Merge($"amend=can|{rows}")).Where(one => one.Contains("Board", StringComparison.Ordinal)));

    [Fact]
    public void A_demand_gets_a_step_unless_another_step_meets_it()
    {
        var twenty = RuleOf("amend=20 votes").Readings[0].Tests[0].Required;
        var week = RuleOf("notice=7 days");
        var procedure = HowToAmend with
        {
            Demands =
            [
                new(StepTiming.Besides, "Find twenty.", Clause("1")) { Figure = twenty },
                new(StepTiming.Ahead, "Send it", Clause("2")) { Period = week },
                new(StepTiming.Ahead, "Wait a week.", Clause("2")) { Wait = week.Times[0].Least },
                new(StepTiming.Proposal, "Collect names.", Clause("3")),
                new(StepTiming.AtTheVote, "Vote in secret.", Clause("1")) { Kind = StepKind.Vote },
                new(StepTiming.AtTheVote, "Show hands.", Clause("4")) { Kind = StepKind.Vote },
                new(StepTiming.Besides, "Find twenty founders.", Clause("5")) { Figure = twenty },
                new(StepTiming.Ahead, "Post it", Clause("6")) { Period = RuleOf("notice=9 days") },
                new(StepTiming.AfterTheVote, "File it in a week.", Clause("7")) { Wait = week.Times[0].Least },
            ],
        };

        Assert.Equal(
            [
                "To propose it, hand in signatures: 5 members.",
                "Post it at least 9 days before. @6",
                "Give notice of the meeting and its business at least 7 days before. @2",
                "Have a quorum of the members: 9 members.",
                "Put it to the members. It needs 20 votes. Vote in secret. @1",
                "Find twenty founders. @5",
                "File it in a week. @7",
            ],
            Steps(Merge("amend=20 votes @1|notice=7 days @2|quorum=9|amend-request=5", procedure))
        );
    }

    [Fact]
    public void After_seven_steps_only_a_consent_is_added_and_a_hurdle_joins_the_vote()
    {
        var procedure = HowToAmend with
        {
            Demands =
            [
                new(StepTiming.AfterTheVote, "Allow an appeal.", Clause("2")) { Kind = StepKind.Appeal },
                .. "ABCD".Select(form => new ClauseDemand(StepTiming.AfterTheVote, $"File {form}.", Clause("3"))),
                new(StepTiming.Besides, "No founder may object.", Clause("4")),
                new(StepTiming.AfterTheVote, "Ask the Board.", Clause("3")) { Kind = StepKind.Consent },
            ],
        };

        Assert.Equal(
            [
                "Put it to the members. It needs 20 votes. No founder may object. @1 @4",
                "File A. @3",
                "File B. @3",
                "File C. @3",
                "Ask the Board. @3",
            ],
            Steps(Merge("amend=20 votes @1|amend-needs=board @3|amend-meetings=2", procedure))[3..]
        );
    }

    private static string[] Steps(Rulebook book, int? present = null)
    {
        var card = DecisionCard.AllIn(book with { IsReadByModel = true }).First();
        var form = new MeetingForm(MeetingKind.Annual, new() { Members = 60, Present = present }, []);
        return [.. CardSteps.Of(card, form).Select(step => step.Text + Cite(step.Clauses))];
    }
}
