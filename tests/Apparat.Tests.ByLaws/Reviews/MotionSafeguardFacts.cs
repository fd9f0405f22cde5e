using static Apparat.Tests.ChessClub;

namespace Apparat.Tests;

/// <summary>A motion lowers no safeguard, and says how it stands to the other clauses and motions.</summary>
public sealed class MotionSafeguardFacts
{
    [Fact]
    public void A_motion_that_binds_later_votes_says_so() =>
        Assert.StartsWith(
            "Move this one late",
            MissingQuorum($"{AnnualMeeting}|{ByTwoThirds}").Motion!.SideEffects,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_motion_on_amending_is_put_after_one_on_the_quorum()
    {
        var review = ReviewOf(
            $"{AnnualMeeting}|Article IV. Amendments|This constitution may be amended by a majority vote of the members present.",
            "members_quorum=silent=",
            "members_amend=majority=amended by a majority vote"
        );

        Assert.True(Point(review, "CAP012:Members").Motion!.Turn > Point(review, "GAP004:Members").Motion!.Turn);
    }

    [Theory]
    [InlineData(" Members may vote by post.", true)]
    [InlineData(" The Board may hold an electronic ballot.", true)]
    [InlineData(" The minutes go out by post.", false)]
    public void A_quorum_counts_no_absent_member_but_holds_for_a_ballot(string rule, bool holds)
    {
        var wording = QuorumBeside($"{AnnualMeeting}{rule}").Motion!.Wording;

        Assert.DoesNotContain("proxy", wording, StringComparison.Ordinal);
        Assert.Equal(holds, wording.Contains("the same body takes without a meeting", StringComparison.Ordinal));
    }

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
            $"{AnnualMeeting} The quorum is four members and the clerk counts them.|{ByTwoThirds}",
            "members_quorum=4=The quorum is four"
        );

        var clause = Assert.Single(Point(review, "MTG002:Members").Motion!.Clauses);
        Assert.StartsWith(
            $"{clause.Before} In addition, a meeting of the members has a quorum only if",
            clause.After,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("All motions are decided by an 80 percent majority.")]
    [InlineData("All motions are decided by a three-quarters majority.")]
    [InlineData("All motions are decided by a special majority.")]
    [InlineData("All motions are decided by a majority of the entire membership.")]
    public void A_majority_that_may_be_higher_is_not_overridden(string rule)
    {
        var wording = Removal($"{Plain}|Article V. Voting|{rule}").Wording;

        Assert.Contains("despite any other clause that allows a smaller one, and lowers none", wording, StringComparison.Ordinal);
    }

    [Fact]
    public void A_restraint_gives_no_power()
    {
        var review = ReviewOf(
            $"{Plain}|Article V. Leaving|The Board may remove a director. The Board fills any vacancy.",
            "board_removes=majority=The Board may remove a director",
            "vacancy_filled_by=board=The Board fills any vacancy"
        );

        Assert.Contains("“Any power of the Board to remove", Point(review, "CAP016:Board").Motion!.Wording, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("present", "Only those who are present count")]
    [InlineData("present in person", "Only those who are present in person count")]
    public void A_new_quorum_counts_only_whom_the_old_one_counted(string who, string words)
    {
        var review = ReviewOf(
            $"{AnnualMeeting} Four members {who} constitute a quorum.|{ByTwoThirds}|Article V. Ballots|Members may vote by post.",
            "members_quorum=4=Four members"
        );

        Assert.Contains(review.WeakPoints, point => point.Motion?.Wording.Contains(words, StringComparison.Ordinal) == true);
    }
}
