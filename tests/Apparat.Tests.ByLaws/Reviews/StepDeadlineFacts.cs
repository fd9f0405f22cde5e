using static Apparat.Tests.ChessClub;

namespace Apparat.Tests;

/// <summary>The steps to a vote have each deadline and approval, in the order in which they fall due.</summary>
public sealed class StepDeadlineFacts
{
    [Theory]
    [InlineData("ten College Teaching Days", "at least 10 College Teaching Days before")]
    [InlineData("five academic days", "at least 5 academic days before")]
    [InlineData("twenty college teaching days", "at least 20 college teaching days before")]
    [InlineData("20 Trading Days but not more than 40 Trading Days", "20 Trading Days and at most 40 Trading Days")]
    [InlineData("7 school days but not more than 20 school days", "at most 20 school days")]
    public void A_kind_of_days_of_its_own_is_kept(string period, string words) =>
        Assert.Contains(
            words,
            Step(
                "Give notice of the proposal",
                $"{Plain} Notice of an amendment must be sent to each member at least {period} before the meeting."
            ).Text,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_longer_notice_of_the_meeting_that_amends_sets_the_usual_one_aside() =>
        Assert.StartsWith(
            "Give notice of the proposal at least 15 days before. Call the meeting by then too, though its usual notice is at least 3 days",
            Step(
                "Give notice",
                $"{WithQuorum} {ShortNotice}|{ByTwoThirds} Notice of such meeting, with the amendment, must be sent at least 15 days before."
            ).Text,
            StringComparison.Ordinal
        );

    [Fact]
    public void The_board_that_must_pass_a_change_comes_first_with_its_own_quorum()
    {
        var first = StepsToAmend(
            $"Three directors are a quorum of the Board.|{WithQuorum}|Article IV. Amendments|No amendment is effective until it is passed by the directors and confirmed by two-thirds of the members.",
            "members_amend=2/3=confirmed by two-thirds",
            "amendment_consent=board=passed by the directors",
            "board_quorum=3=Three directors are a quorum"
        )[0];

        Assert.Contains("A meeting of the Board needs its own notice and quorum", first.Text, StringComparison.Ordinal);
        Assert.Contains(first.Clauses, clause => clause.Quote.StartsWith("Three directors", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(
        "The Board must serve notice of the grounds on the member. It decides at a meeting held not earlier than 14 days and not later than 30 days after service of the notice.",
        "at least 14 days and at most 30 days"
    )]
    [InlineData("Membership also ends 30 days after a written notification of delinquency is mailed to the member.", "Put it to the Board")]
    public void Neither_the_end_of_a_wait_nor_a_reminder_of_dues_is_a_notice(string clause, string words)
    {
        var draft = DraftOf(
            $"# Rules|## 1. Board|1.1 The members elect the Board.|## 2. Expulsion|2.1 The Board may expel a member for misconduct. {clause}",
            "expelled_by=board=may expel a member"
        );

        var steps = Procedure.For(new(draft.Source, draft.Page), Inquiry.About(InquiryKind.Steps, Forum.Board, Subject.Expel)).Steps;

        Assert.Contains(steps, step => step.Text.Contains(words, StringComparison.Ordinal));
        Assert.DoesNotContain(steps.SelectMany(step => step.Periods), period => period.Count == 30);
    }

    [Theory]
    [InlineData("A member resigns by a letter sent at least 28 days before leaving.")]
    [InlineData("The vote must take place no later than 28 days after receipt of written notice.")]
    public void A_period_that_does_not_run_back_from_the_vote_gets_no_date(string clause)
    {
        var draft = DraftOf(
            $"# Rules|1. The members elect the Board.|2. The Board may expel a member. {clause}",
            "expelled_by=board=may expel a member"
        );

        var steps = Procedure
            .For(
                new(draft.Source, draft.Page),
                Inquiry.About(InquiryKind.Steps, Forum.Board, Subject.Expel) with
                {
                    MeetingDay = new(2027, 5, 20),
                }
            )
            .Steps;

        Assert.NotEmpty(steps);
        Assert.DoesNotContain(steps, step => step.Text.Contains("April", StringComparison.Ordinal));
    }

    [Fact]
    public void A_time_to_answer_is_quoted()
    {
        var draft = DraftOf(
            $"{BoardOnly}## 2. Removal|2.1 A director may be removed by two thirds of the Board. The director shall have 10 days after receiving notice to respond in writing. The Secretary shall give notice of the decision within 7 days after the vote.",
            "board_removes=2/3=may be removed by two thirds"
        );

        var steps = Procedure.For(new(draft.Source, draft.Page), Inquiry.About(InquiryKind.Steps, Forum.Board, Subject.Remove)).Steps;

        Assert.Contains(steps, step => step.Text.Contains("10 days after receiving notice", StringComparison.Ordinal));
        Assert.DoesNotContain(steps, step => step.Due == StepTiming.Ahead && step.Text.Contains("7 days", StringComparison.Ordinal));
    }

    [Fact]
    public void The_time_between_two_readings_is_no_deadline() =>
        Assert.DoesNotContain(
            StepTexts($"{Plain} An amendment is read at two consecutive meetings, two weeks apart, before the vote."),
            step => step.Contains("14 days", StringComparison.Ordinal)
        );

    [Fact]
    public void The_annual_and_a_special_meeting_each_have_their_notice() =>
        Assert.Contains(
            Steps(
                $"{WithQuorum}|Notice of the annual meeting is sent at least ten days before it.|Notice of a special meeting is sent at least five days before it.|{ByTwoThirds}"
            ),
            step =>
                step.Text.Contains(
                    "at least 10 days before the annual meeting, or at least 5 days before a special meeting",
                    StringComparison.Ordinal
                )
        );

    [Fact]
    public void A_consent_that_the_user_has_denied_is_no_step()
    {
        var rules = $"{WithQuorum}|{ByTwoThirds} The printing of an amendment is subject to the approval of the Patron.";

        Assert.Contains(StepTexts(rules), step => step.Contains("the approval", StringComparison.Ordinal));
        Assert.DoesNotContain(StepTexts(rules, "amendment_consent=silent="), step =>
            step.Contains("the approval", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_time_within_which_somebody_may_act_is_no_deadline_before_the_vote() =>
        Assert.DoesNotContain(
            StepTexts($"{WithQuorum}|{ByTwoThirds} A member may ask for a copy within sixty days after notice of an amendment."),
            step => step.Contains("60 days", StringComparison.Ordinal)
        );

    [Fact]
    public void An_amendment_is_due_when_any_motion_is() =>
        Assert.Contains(
            StepTexts(
                $"{WithQuorum}|Notice of the annual meeting is sent to the members at least ten days before it.|Members must advise the Secretary of any motion at least 21 days before the annual meeting.|{ByTwoThirds}"
            ),
            step => step.StartsWith("Hand in the proposal at least 21 days before the annual meeting", StringComparison.Ordinal)
        );

    [Fact]
    public void Both_deadlines_of_one_sentence_are_steps()
    {
        var steps = StepTexts(
            $"{WithQuorum}|{ByTwoThirds}|Article V. Notices|Notice of an amendment shall be lodged at least 21 days before the meeting and at least 7 days notice shall be given to the members.",
            "amendment_notice=7=at least 7 days notice"
        );

        Assert.Contains(steps, s => s.Contains("at least 21 days", StringComparison.Ordinal));
        Assert.Contains(steps, s => s.Contains("at least 7 days", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("The Patron must approve an amendment before it is put to the members.", true)]
    [InlineData("An amendment must be approved by the Patron before it takes effect.", false)]
    [InlineData("No amendment shall count until it is registered with the county.", false)]
    [InlineData("The amended constitution must be filed with the county.", false)]
    public void An_approval_comes_before_the_notice_or_after_the_vote(string rule, bool isFirst)
    {
        var steps = Removal($"{Plain} {rule}").Steps;

        Assert.Contains(isFirst ? steps[0].Quotes : steps[^2..].SelectMany(step => step.Quotes), quote =>
            quote.Contains(rule, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("An amendment is ratified only if notice of it was posted.")]
    [InlineData("The text must be read out before ratification.")]
    [InlineData("The first trustee must agree.")]
    [InlineData("Three club nights pass between the proposal and the vote to ratify it.")]
    public void A_condition_whose_time_is_not_clear_is_not_put_off(string rule) =>
        Assert.DoesNotContain(StepsToAmend($"{Plain} {rule}"), step => step.Due == StepTiming.AfterTheVote);

    [Fact]
    public void Days_stay_clear_if_that_word_comes_before_the_figure() =>
        Assert.Contains(
            "21 clear days",
            Removal($"{WithQuorum} It is called on a notice of clear 21 days.|{ByTwoThirds}").Needs,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_turnout_and_a_notice_for_elections_are_not_given_for_an_amendment()
    {
        var review = ReviewOf(
            $"{AnnualMeeting} At least nine members must be in attendance to hold an election. "
                + $"An election at a meeting needs notice of 40 days.|{ByTwoThirds}",
            "members_quorum=9=At least nine members"
        );

        Assert.DoesNotContain("n election", Point(review, "TEN001:Board").Motion!.Needs, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_members_the_notice_of_a_meeting_is_for_the_board() =>
        Assert.Contains(
            BoardSteps(
                "2.1 The Board may amend these rules.|## 3. Meetings|3.1 Notice of a regular meeting goes to each member at least twelve days before it."
            ),
            step =>
                step.Text.StartsWith("Give notice", StringComparison.Ordinal)
                && step.Clauses is [var only]
                && only.Quote.Contains("twelve days", StringComparison.Ordinal)
        );

    [Fact]
    public void A_board_that_amends_at_a_general_meeting_gives_notice_of_that_meeting()
    {
        var steps = Steps(
            $"{WithQuorum} {ShortNotice}|Article IV. Amendments|The Board may amend this constitution by a majority vote. "
                + "An amendment shall be pinned up at least eight days before the annual general meeting.",
            "members_amend=silent=",
            "board_amends=majority=The Board may amend",
            "notice_days=3=at least three days before"
        );

        Assert.Matches("at least 8 days before. Call the meeting by then too.* at least 3 days", steps[Place(steps, "three days")].Text);
    }

    [Theory]
    [InlineData("six College Teaching Days", true)]
    [InlineData("two days", false)]
    public void The_longest_deadline_comes_first(string period, bool isFirst)
    {
        var steps = Steps(
            $"{WithQuorum} {ShortNotice}|{ByTwoThirds} An amendment must be submitted to the clerk {period} before the meeting.",
            "notice_days=3=at least three days before"
        );

        Assert.Equal(isFirst, Place(steps, period) < Place(steps, "three days"));
    }

    [Fact]
    public void The_notice_of_a_proxy_is_not_that_of_the_meeting() =>
        Assert.DoesNotContain(
            Steps(
                $"{WithQuorum} A member may appoint a friend as proxy by notice to the clerk at least two days before the meeting.|{ByTwoThirds}"
            ),
            step => step.Text.Contains("2 days", StringComparison.Ordinal)
        );

    [Fact]
    public void The_time_for_delivery_is_part_of_the_notice() =>
        Assert.Contains(
            "A notice can take 2 days to count as given.",
            Step("Give notice", $"{WithQuorum} {ShortNotice}|A notice is deemed given two days after posting.|{ByTwoThirds}").Text,
            StringComparison.Ordinal
        );

    private static int Place(List<AdoptionStep> steps, string words) =>
        steps.FindIndex(step => step.Quotes.Any(quote => quote.Contains(words, StringComparison.Ordinal))) is >= 0 and var at
            ? at
            : throw new InvalidOperationException($"No step quotes “{words}”.");
}
