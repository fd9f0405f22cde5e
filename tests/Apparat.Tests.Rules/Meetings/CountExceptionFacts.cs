using static Apparat.Tests.SmallMeeting;

namespace Apparat.Tests;

/// <summary>When <see cref="CountExceptionQuestioner"/> and <see cref="MeetingPlanner"/> hold a verdict back.</summary>
public sealed class CountExceptionFacts
{
    private static readonly RuleRow TenVotes = Rule("ordinary=10 votes");
    private static readonly RowException Urgent = new("Is it urgent?", [Ninth]);

    [Theory]
    [InlineData(15, null, 0, "Carried. It takes 10 votes, and it has 15.")]
    [InlineData(14, null, 1, "That depends on a question. Is it urgent? (clause 9)")]
    [InlineData(14, true, 1, "Lost. It takes 15 votes, and it has 14.")]
    [InlineData(14, false, 1, "Carried. It takes 10 votes, and it has 14.")]
    public void Another_figure_is_asked_about_only_if_it_turns_the_result(int yes, bool? applies, int questions, string text)
    {
        var rule = TenVotes with { Exceptions = [Urgent with { Instead = Rule("ordinary=15 votes") }] };
        var count = Count(rule, Answered(Vote(yes, 0), applies));

        Assert.Equal((text, questions), (count.Text, count.Exceptions.Length));
    }

    [Theory]
    [InlineData(null, "has 10. That holds unless the answer to this is yes: Is it urgent? (clause 9) Or to this: Is it late?")]
    [InlineData(false, "has 10. That holds unless the answer to this is yes: Is it late?")]
    [InlineData(true, "The figures do not settle this case. Read the clause (clause 9).")]
    public void Exceptions_without_a_figure_follow_the_verdict(bool? applies, string text) =>
        Assert.EndsWith(text, Count(TenVotes with { Exceptions = [Urgent, new("Is it late?", [])] }, Answered(Vote(10, 0), applies)).Text);

    [Theory]
    [InlineData("ordinary=10 votes", 10, 20, true, "Lost, whatever the votes, since the answer to this is no:")]
    [InlineData("ordinary=10 votes", 10, 20, false, "Carried. It takes")]
    [InlineData("ordinary=10 votes", 9, 20, true, "Lost. It takes")]
    [InlineData("quorum=20", 9, 20, true, "There is no quorum, since the answer to this is no:")]
    [InlineData("quorum=20", 10, 19, true, "Nothing is decided.")]
    public void A_failed_proviso_defeats_what_has_not_failed_already(string row, int yes, int present, bool fails, string text)
    {
        var rule = Rule(row) with { Proviso = "the chair attends" };

        Assert.StartsWith(text, Count(rule, Answered(Vote(yes, 0, present), fails, $"{rule.Id}-a")).Text);
    }

    [Theory]
    [InlineData(true, true, "Is it late?")]
    [InlineData(true, false, "Is it costly?")]
    [InlineData(false, true, "Is it costly?")]
    public void Another_way_to_a_decision_brings_its_own_exceptions(bool isOtherWay, bool applies, string question)
    {
        var way = Rule("amend=5 votes") with { Exceptions = [new("Is it late?", [])] };
        var rule = TenVotes with { Exceptions = [Urgent with { Instead = way, IsOtherWay = isOtherWay }, new("Is it costly?", [])] };

        Assert.Equal([Urgent.Question, question], Count(rule, Answered(Vote(10, 0), applies)).Exceptions.Select(one => one.Question));
    }

    [Theory]
    [InlineData(null, true, 1)]
    [InlineData(true, true, 0)]
    [InlineData(true, false, 1)]
    [InlineData(false, false, 0)]
    public void An_exception_stays_open_until_it_is_ruled_out_or_replaces_the_rule(bool? applies, bool hasFigure, int open)
    {
        var rule = TenVotes with { Exceptions = [Urgent with { Instead = hasFigure ? TenVotes : null }] };

        Assert.Equal(open, new MeetingPlanner(Rules(""), Answered(Form(Room), applies)).Settle(rule).Exceptions.Length);
    }

    [Fact]
    public void A_guess_gives_no_result_and_numbers_its_exceptions()
    {
        var rule = Drafted("ordinary=10 votes", new("a veto", CanSave: false));

        Assert.Equal("For a result, confirm the majority.", Count(rule, Vote(10, 0)).Text);
        Assert.Equal(CountVerdict.Carried, Count(rule with { Certainty = Certainty.Confirmed }, Vote(10, 0)).Verdict);
        Assert.Equal(
            ["ordinary-a", "ordinary-b"],
            CountExceptionQuestioner
                .AllOf(rule with { Exceptions = [Urgent, Urgent] }, new(rule.Key.Body, null, [rule]))
                .Select(one => one.Id)
        );
    }

    [Theory]
    [InlineData(15, "Carried. It takes 10 votes, and it has 15.")]
    [InlineData(14, "That depends on whether this sentence applies. Clause 9: “As follows.”")]
    public void A_rival_figure_with_another_result_leaves_the_vote_open(int yes, string text)
    {
        var rule = TenVotes with { Sources = [], Rivals = [Rule("ordinary=15 votes")] };

        Assert.Equal(text, Count(rule, Vote(yes, 0)).Text);
    }

    [Theory]
    [InlineData("10 days", 10, 10, "Carried. It takes 10 votes, and it has 10.", "That notice is in time.")]
    [InlineData("10 days", 9, 10, "Not valid unless notice was waived: it did not go out in time (clause 3).", "That notice is not")]
    [InlineData("10 days", 9, 9, "Lost.", "The rule asks for 10.")]
    [InlineData("1 month", 30, 10, "The votes are enough, if the notice was in time.", "The rule asks for 10.")]
    [InlineData("none", 1, 10, "Carried.", "The rule asks for 10.")]
    public void Enough_votes_also_need_enough_notice(string notice, int days, int yes, string text, string lastSum)
    {
        var count = Count($"10 votes|notice={notice}", Vote(yes, 0) with { NoticeGiven = new(days, DayKind.Plain) });

        Assert.StartsWith(text, count.Text);
        Assert.StartsWith(lastSum, count.Sums[^1]);
    }

    [Theory]
    [InlineData(MeetingKind.Annual, CountVerdict.Carried)]
    [InlineData(MeetingKind.Regular, CountVerdict.Carried)]
    [InlineData(MeetingKind.Special, CountVerdict.Lost)]
    public void An_annual_meeting_cannot_decide_what_is_kept_for_a_special_one(MeetingKind only, CountVerdict verdict)
    {
        var count = Count(TenVotes with { Conditions = [new("Only then", [], ConditionKind.Occasion) { Kinds = [only] }] }, Vote(10, 0));

        Assert.Equal(verdict, count.Verdict);
        Assert.Empty(count.Notes);
    }

    [Theory]
    [InlineData(10, " [Not checked: It needs grounds (clause 9).]", "It needs grounds. Clause 9: “As follows.”", "Others may object.")]
    [InlineData(9, "")]
    public void A_carried_motion_names_the_conditions_that_no_count_tests(int yes, string marks, params string[] notes)
    {
        RowCondition[] conditions = [new("It needs grounds", [Ninth]), new("Others may object", [], ConditionKind.PossibleConsent)];
        var count = Count(TenVotes with { Conditions = [.. conditions] }, Vote(yes, 0));

        Assert.Equal(marks, count.Marks);
        Assert.Equal(notes, count.Notes);
    }

    [Theory]
    [InlineData(9, " [Not settled: Is it urgent?]")]
    [InlineData(8, "")]
    public void An_exception_on_ties_matters_only_in_a_tie(int no, string marks) =>
        Assert.Equal(marks, Count(Rule("tie=lost") with { Exceptions = [Urgent] }, Vote(9, no)).Marks);

    private static RuleRow Drafted(string row, CountProviso words) => Rule(row) with { Certainty = Certainty.Sure, Unread = [words] };

    private static MeetingForm Answered(MeetingForm form, bool? applies, string id = "ordinary-a") =>
        applies is { } answer ? form with { Exceptions = [new(id, answer)] } : form;
}
