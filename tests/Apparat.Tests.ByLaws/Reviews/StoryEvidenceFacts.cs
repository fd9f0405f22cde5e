using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>The story of a document says no more than its clauses and the confirmed answers show.</summary>
public sealed class StoryEvidenceFacts
{
    [Fact]
    public void A_story_has_no_date_although_the_term_is_confirmed()
    {
        var draft = Confirmed(Confirmed(Elected(Text(MayExpel)), "expelled_by", "board", "5"), "appeal_to", "silent");

        var point = Point(Confirmed(draft, "board_term", "12", "3"), "CAP003:Board");

        Assert.DoesNotMatch("20[0-9][0-9]", point.Story);
    }

    [Fact]
    public void A_confirmed_sentence_replaces_the_quotation_of_another_clause()
    {
        var draft = Elected(Text("The Board may amend these by-laws by majority vote.", "Five directors in favour carry a new wording."));

        Assert.Equal(["6"], Point(Confirmed(draft, "board_amends", "majority", "6"), "CAP007:Board").Clauses.Select(c => c.Id));
    }

    [Fact]
    public void Removing_inactive_directors_is_no_purge()
    {
        var draft = Confirmed(
            Elected(Text("The Board may by majority vote remove an inactive director.")),
            "board_removes",
            "majority",
            "5"
        );

        Assert.DoesNotContain(ReviewOf(draft).WeakPoints, point =>
            point.Statement.Contains("everyone who disagrees", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Amending_a_manual_is_not_surely_amending_the_rules() =>
        Assert.DoesNotContain(
            ReviewOf(Elected(Text("Amendments to the policy manual need a two-thirds vote of the Board."))).WeakPoints,
            point => point.Key == "CAP007:Board"
        );

    [Fact]
    public void A_missing_quorum_quotes_no_clause_on_another_matter()
    {
        var draft = Confirmed(Confirmed(Elected(Text(MayExpel)), "board_quorum", "silent"), "members_quorum", "silent");

        Assert.Empty(ReviewOf(draft).WeakPoints.First(p => p.Findings[0].Rule.Id == "GAP004").Clauses);
    }

    [Fact]
    public void A_quorum_may_count_the_absent()
    {
        var draft = Draft(Read(Text("All but one of the directors shall constitute a quorum.")));

        Assert.Equal(8, draft.Page["board_quorum"].Answer.Count!.Needed(9));
    }

    [Fact]
    public void To_say_when_a_quorum_must_be_there_is_not_to_set_one() =>
        Assert.Null(
            Draft(Read(Text("If a quorum is present at the start, those who stay may go on."))).Page["members_quorum"].Answer.Count
        );

    [Fact]
    public void A_small_meeting_is_not_said_to_amend_where_that_needs_a_turnout_of_its_own()
    {
        var text = Text(
            "Twelve members are a quorum.",
            "The members may amend these by-laws by two thirds of the votes cast, if the turnout is 40%."
        );

        var draft = Confirmed(Confirmed(Elected(text), "members_quorum", "12", "5"), "members_amend", "2/3", "6");

        Assert.DoesNotContain(ReviewOf(draft).WeakPoints, p => p.Statement.Contains("rewrite", StringComparison.Ordinal));
    }

    [Fact]
    public void An_appeal_in_other_words_keeps_an_expulsion_from_being_called_final()
    {
        var draft = Elected(Text(MayExpel, "An expelled member may demand a special meeting, which has the last word."));

        Assert.Equal("members", draft.Page["appeal_to"].Answer.Value.Text);
        Assert.DoesNotContain(ReviewOf(draft).WeakPoints, p => p.Key == "CAP003:Board");
    }

    [Fact]
    public void A_board_as_large_as_an_assembly_is_not_said_to_amend_alone()
    {
        var text = Text("The Board may amend these by-laws by majority vote.").Replace("nine", "ninety", StringComparison.Ordinal);

        Assert.Contains(ReviewOf(Draft(Read(text))).Questions, q => q.Key == "CAP007:Board");
    }

    [Fact]
    public void The_name_of_the_organisation_is_not_offered_for_the_chair()
    {
        var text = Text("The Weir Rowers keep boats.", "The Weir Rowers hold a regatta.", "The Weir Rowers train on Sundays.");

        Assert.DoesNotContain("Weir Rowers", Draft(Read(text)).Page.NameChoices[AnswerRoles.Chair]);
    }

    private static ScenarioDraft Elected(string text) => Confirmed(Draft(Read(text)), "board_chosen_by", "members", "3");

    private static WeakPoint Point(ScenarioDraft draft, string key) => ReviewOf(draft).WeakPoints.Single(p => p.Key == key);

    private static ByLawReview ReviewOf(ScenarioDraft draft) =>
        Review.Of(draft.Scenario, draft.ReviewSource, TestContext.Current.CancellationToken);
}
