using Apparat.Linting.Reviews;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Motions;
using static Apparat.Tests.MotionFacts;
using static Apparat.Tests.MotionPlaceFacts;

namespace Apparat.Tests;

/// <summary>A motion fits in with the other clauses, and its steps come in the right order and quote only what applies.</summary>
public sealed class MotionBesideOtherClausesFacts
{
    private const string Meeting = MotionPlaceFacts.Meetings;
    private const string ByTwoThirds = MotionPlaceFacts.Amending;
    private const string Plain = WithQuorum + "|" + ByTwoThirds;

    [Theory]
    [InlineData(" Members may vote by post.", true)]
    [InlineData(" The Board may hold an electronic ballot.", true)]
    [InlineData(" The minutes go out by post.", false)]
    public void A_quorum_counts_no_absent_member_but_holds_for_a_ballot(string rule, bool holds)
    {
        var wording = Quorum($"{Meeting}{rule}").Motion!.Wording;

        Assert.DoesNotContain("proxy", wording, StringComparison.Ordinal);
        Assert.Equal(holds, wording.Contains("the same body takes without a meeting", StringComparison.Ordinal));
    }

    [Fact]
    public void A_meeting_of_the_board_is_not_taken_for_one_of_the_members() =>
        Assert.Contains(
            "found none in the document",
            Quorum("Article III. Work of the Board|A special meeting needs a room with a clock.").WhyNoMotion,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("A third meeting decides however few come.", true)]
    [InlineData("At the second meeting one third of the members is enough.", false)]
    public void A_rule_for_a_third_meeting_is_told_from_a_share(string rule, bool isThird) =>
        Assert.Equal(isThird, Manuscript.Read(rule).Contains("third-meeting"));

    [Fact]
    public void The_quorum_of_a_later_meeting_is_no_step() =>
        Assert.DoesNotContain(
            "third meeting",
            Removal($"{WithQuorum} At a third meeting the quorum is four members.|{ByTwoThirds}").Needs,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("The Board may expel a member.", "to end their")]
    [InlineData("The Board may expel or suspend a member.", "to suspend or end their")]
    public void An_appeal_lies_against_each_measure_of_the_clause(string rule, string words)
    {
        var review = ReviewOf($"{Plain}|Article V. Discipline|{rule}", "expelled_by=board=The Board may expel");

        Assert.Contains(words, Point(review, "CAP003:Board").Motion!.Wording, StringComparison.Ordinal);
    }

    [Fact]
    public void An_appeal_needs_a_bare_majority_where_other_votes_need_more()
    {
        var review = ReviewOf(
            $"{Plain}|Article V. Discipline|The Board may expel a member.|Article VI. Voting|All questions are decided by 70 percent of the votes.",
            "expelled_by=board=The Board may expel"
        );

        Assert.Contains("business or majority of a meeting", Point(review, "CAP003:Board").Motion!.Wording, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("The Board fills any vacancy.", "filled like any other vacancy")]
    [InlineData("One seat is for a delegate chosen by each school.", "only to the offices that the same voters fill")]
    [InlineData("Only the Board may remove a book from the library.", "Any other power of removal remains")]
    public void A_new_power_of_removal_says_what_follows_and_what_stays(string rule, string words) =>
        Assert.Contains(words, Removal($"{Plain}|Article V. Other matters|{rule}").Wording, StringComparison.Ordinal);

    [Theory]
    [InlineData("The Patron must approve an amendment before it is put to the members.", true)]
    [InlineData("An amendment must be approved by the Patron before it takes effect.", false)]
    [InlineData("No amendment shall count until it is registered with the county.", false)]
    [InlineData("The amended constitution must be filed with the county.", false)]
    public void An_approval_comes_before_the_notice_or_after_the_vote(string rule, bool isFirst)
    {
        var steps = Removal($"{Plain} {rule}").Steps;

        Assert.Contains(
            isFirst ? steps[0].Quotes : steps[^2..].SelectMany(step => step.Quotes),
            quote => quote.Contains(rule, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("An amendment is ratified only if notice of it was posted.")]
    [InlineData("The text must be read out before ratification.")]
    [InlineData("The first trustee must agree.")]
    public void A_condition_whose_time_is_not_clear_is_not_put_off(string rule) => Assert.Equal(Due.Ahead, Timing.Of(rule));

    [Theory]
    [InlineData("If this constitution and the lease conflict, the lease shall prevail.", "lease")]
    [InlineData("If the club is dissolved, its clocks shall go to a school.", "clocks")]
    [InlineData("An amendment of the standing orders must be approved by the Board.", "standing orders")]
    [InlineData("|Article V. Orders|The standing orders may be amended. Each amendment shall be posted in the hall.", "hall")]
    [InlineData("Motions other than amendments need a majority.", "Motions other")]
    public void A_sentence_on_something_else_is_no_condition(string rule, string words) =>
        Assert.DoesNotContain(
            Removal($"{Plain} {rule}")
                .Steps.Where(step => !step.Text.StartsWith("Read the rest", StringComparison.Ordinal))
                .SelectMany(step => step.Quotes),
            quote => quote.Contains(words, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData(" at the annual meeting.", true)]
    [InlineData(" at the annual meeting or at a special meeting.", false)]
    public void A_vote_that_is_tied_to_one_meeting_says_so(string end, bool isTied) =>
        Assert.Equal(isTied, Removal(Plain[..^1] + end).Needs.Contains("at the annual meeting.", StringComparison.Ordinal));

    [Theory]
    [InlineData("The Board may expel a member. Anybody so treated may appeal to the Patron.")]
    [InlineData("The Board may expel a member.|The Patron hears any appeal against an expulsion.")]
    public void No_second_appeal_is_moved_beside_one_that_exists(string rules)
    {
        var point = Point(ReviewOf($"{Plain}|Article V. Leaving|{rules}", "expelled_by=board=The Board may expel"), "CAP003:Board");

        Assert.Contains("what becomes of those words, and provide: “A member may appeal", point.WhyNoMotion, StringComparison.Ordinal);
    }

    [Fact]
    public void A_new_power_of_a_meeting_prevails_over_a_limit_on_meetings()
    {
        var review = ReviewOf(
            $"{WithQuorum} A special meeting can make only a recommendation.|{ByTwoThirds}|Article V. Discipline|The Board may expel a member.",
            "expelled_by=board=The Board may expel"
        );

        Assert.Contains(
            "despite any other clause on the business",
            Point(review, "CAP003:Board").Motion!.Wording,
            StringComparison.Ordinal
        );
        Assert.Contains("has this power despite any other clause", Point(review, "TEN001:Board").Motion!.Wording, StringComparison.Ordinal);
    }

    [Fact]
    public void A_quorum_whose_sentence_says_more_keeps_its_words_and_gets_a_second_test()
    {
        var review = ReviewOf(
            $"{Meeting} The quorum is four members and the clerk counts them.|{ByTwoThirds}",
            "members_quorum=4=The quorum is four"
        );

        var clause = Assert.Single(Point(review, "MTG002:Members").Motion!.Clauses);
        Assert.StartsWith(
            $"{clause.Before} In addition, a meeting of the members has a quorum only if",
            clause.After,
            StringComparison.Ordinal
        );
    }

    private static WeakPoint Quorum(string meetings) =>
        Point(ReviewOf($"{meetings}|{ByTwoThirds}", "members_quorum=silent="), "GAP004:Members");

    private static DraftMotion Removal(string rest) => Point(ReviewOf(rest), "TEN001:Board").Motion!;
}
