using static Apparat.Tests.MixedRows;

namespace Apparat.Tests;

/// <summary>The deadlines of a card: <see cref="ProcedureMerger"/>, <see cref="CardBuilder"/> and <see cref="NoticeSteps"/>.</summary>
public sealed class CardNoticeFacts
{
    private const string Call = "Give notice of the meeting and its business";
    private const string Announce = "Give notice of the proposal at least";
    private const string HandIn = "Hand in the proposal at least";

    [Theory]
    [InlineData("", $"{Call}. The reading has no period for that.")]
    [InlineData("notice=none", $"{Call}. The rules set no period for that.")]
    [InlineData("draft: annual notice=none|special notice=none", $"{Call}. Apparat found no period for that.")]
    [InlineData("draft: annual notice=none @2", "Give notice of the meeting as the clause says.")]
    [InlineData("notice=7 days; or 9 days", $"{Call} at least 9 days before.")]
    [InlineData("special notice=7 days", $"{Call} at least 7 days before a special meeting.")]
    [InlineData(
        "notice=9 days|regular notice=7 days|special notice=7 days",
        $"{Call} at least 9 days before the annual meeting, or at least 7 days before any other meeting."
    )]
    [InlineData("regular notice=7 days", $"{Call} at least 7 days before a regular meeting.")]
    [InlineData("notice=7 days|delivery=none", $"{Call} at least 7 days before.")]
    [InlineData("notice=7 days|delivery=2 days", $"{Call} at least 7 days before. A notice can take 2 days to count as given.")]
    [InlineData("amendments=9 days|draft: annual notice=none", $"{Announce} 9 days before.")]
    [InlineData("amendments=7 days|notice=7 days", $"{Announce} 7 days before.|{Call} at least 7 days before.")]
    [InlineData("amendments=9 days|notice=7 to 9 days", $"{Announce} 9 days before.|{Call} at least 7 days and at most 9 days before.")]
    [InlineData(
        "amendments=9 days|special notice=7 days",
        $"{Announce} 9 days before. Call the meeting by then too, though its usual notice is at least 7 days for a special meeting."
    )]
    [InlineData(
        "notice=7 days|motions=5 days|motions-2=3 days; or 7 days|nominations=9 days",
        $"{HandIn} 7 days before.|{Call} at least 7 days before."
    )]
    [InlineData(
        "notice=7 days|draft: annual motions=5 days @2",
        $"{Call} at least 7 days before.|{HandIn} 5 days before the annual meeting."
    )]
    [InlineData("notice=7 days|draft: annual motions=5 days @9", $"{Call} at least 7 days before.")]
    [InlineData("amendments=7 days|motions=9 days|draft: annual notice=none", $"{HandIn} 9 days before.|{Announce} 7 days before.")]
    public void Each_period_is_said_once_with_its_meetings_and_the_longest_comes_first(string rows, string steps) =>
        Assert.Equal(steps, Steps(Merge(rows, HowToAmend with { ExemptFrom = [Clause("9")] })));

    [Fact]
    public void The_day_of_the_meeting_gives_the_last_day_to_send() =>
        Assert.Equal(
            $"{Call} at least 7 clear days before (by 10 May 2027). "
                + "A notice can take 2 days to count as given, which each date allows for.",
            Steps(Merge("notice=7 clear days|delivery=2 days", HowToAmend), new(2027, 5, 20))
        );

    [Theory]
    [InlineData(
        "motions=40 days|board amendments=5 days|draft: annual notice=14 days @3.1",
        $"{HandIn} 30 days before.|{Announce} 14 days before."
    )]
    [InlineData("amendments=21 days @4", $"{HandIn} 30 days before.|{Announce} 21 days before.")]
    [InlineData("amendments=21 days @2", $"{HandIn} 21 days before.|{Announce} 14 days before.")]
    [InlineData("amend-notice=none", $"{HandIn} 30 days before.")]
    [InlineData("draft: annual papers=14 days @3.1|papers=21 days @3", $"{HandIn} 30 days before.|{Announce} 21 days before.")]
    [InlineData("model: amendments=14 days @3", $"{HandIn} 30 days before.|{Announce} 14 days before.")]
    [InlineData("model: amendments=14 days", $"{HandIn} 30 days before.|{Announce} 14 days before.")]
    [InlineData(
        "model: amend-copies=5 days @3",
        $"{HandIn} 30 days before.|{Announce} 14 days before.|Amend copies, due at least 5 days before."
    )]
    public void A_given_deadline_replaces_the_drafted_one_of_its_clause_or_kind(string rows, string steps)
    {
        var procedure = HowToAmend with
        {
            Kinds = [MeetingKind.Annual],
            Deadlines =
            [
                new(StepKind.HandIn, RuleOf("draft: text=30 days @2.1")),
                new(StepKind.Notice, RuleOf("draft: papers=14 days @3.1")),
            ],
        };

        Assert.Equal(steps, Steps(Merge($"{rows}|draft: annual notice=none", procedure)));
    }

    [Theory]
    [InlineData("board notice=8 days", $"{Call} at least 8 days before.")]
    [InlineData("board notice=7 to 9 days", $"{Call} at least 7 days before.")]
    public void The_notice_of_a_second_body_holds_if_it_is_longer(string row, string step) =>
        Assert.Equal(step, Steps(Merge($"notice=7 days|{row}", HowToAmend with { AlsoMeets = BodyIds.Board })));

    [Theory]
    [InlineData("amend=can", null, "Annual Special Regular")]
    [InlineData("amend=can", MeetingKind.Special, "Special")]
    [InlineData("amend=can|amend-at=annual", MeetingKind.Special, "Annual")]
    [InlineData("board amend=can", MeetingKind.Special, "Board")]
    public void A_card_is_for_the_meeting_that_is_meant_if_that_can_decide(string rows, MeetingKind? meant, string kinds)
    {
        var book = Merge(rows);

        Assert.Equal(kinds, string.Join(' ', DecisionCard.Of(book, book.Powers(RuleIds.Amend).Single(), meant).Kinds));
    }

    [Fact]
    public void A_caution_follows_its_period() =>
        Assert.Equal(
            $"{Call} at least 7 days before. It is old.",
            Steps(Merge("amend=can", RuleOf("notice=7 days") with { Caution = "It is old." }))
        );

    private static string Steps(Rulebook book, DateOnly? day = null)
    {
        var steps = new NoticeSteps(DecisionCard.AllIn(book).Single(), new(MeetingKind.Annual, new(), [], day)).All();
        return string.Join('|', ProcedureStep.InOrder(steps).Select(step => step.Text));
    }
}
