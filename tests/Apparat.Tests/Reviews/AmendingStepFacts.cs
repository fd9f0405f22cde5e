using Apparat.Linting.Reviews;
using Apparat.Reviewing.Asking;
using Apparat.Tests.Importing;
using static Apparat.Tests.MotionFacts;
using static Apparat.Tests.MotionPlaceFacts;

namespace Apparat.Tests;

/// <summary>The steps to amend are few and short, have the figures and dates, and name every other clause that bears on the vote.</summary>
public sealed class AmendingStepFacts
{
    private const string ByTwoThirds = MotionPlaceFacts.Amending;
    private const string Plain = WithQuorum + "|" + ByTwoThirds;

    [Fact]
    public void Each_step_has_its_figure_its_date_and_its_clause()
    {
        var draft = MotionKeepsSafeguardsFacts.DraftOf(
            "# Rules|1. The members elect the Board.|2. Notice of a general meeting is sent at least 14 clear days before it."
                + "|3. Twenty percent of the members constitute a quorum.|4. These rules may be amended by two thirds of the members present."
                + "|5. An amendment must be submitted to the clerk at least 28 days before the meeting.|6. The Founder holds a veto over any amendment of these rules.",
            "members_amend=2/3=may be amended by two thirds",
            "members_quorum=20%=Twenty percent",
            "amendment_consent=silent=",
            "amendment_proposed_by=silent="
        );

        Assert.Equal(
            [
                "Hand in the proposal at least 28 days before (by 22 March 2027). [Clause 5]",
                "Give notice of the meeting and its business at least 14 clear days before (by 5 April 2027). [Clause 2]",
                "Have a quorum of the Members: 20%, so 16 of 80. [Clause 3]",
                "Put it to the Members. It needs two thirds of those present: 11 if only the quorum of 16 vote, 54 if all 80 vote. [Clause 4]",
                "Read those clauses whole, and also clause 6.",
            ],
            Procedure.ToAmend(new(draft.Source, draft.Page), members: 80, meeting: new(2027, 4, 20)).Steps.Select(step => step.Text)
        );
    }

    [Theory]
    [MemberData(nameof(InventedByLaws.Names), MemberType = typeof(InventedByLaws))]
    public void There_are_at_most_seven_short_steps_and_one_line_of_further_reading(string name)
    {
        var draft = InventedByLaws.Draft(name);

        var steps = Procedure.ToAmend(new(draft.Source, draft.Page), members: 80, meeting: new(2027, 4, 20)).Steps;

        Assert.InRange(steps.Count(step => step.Due != Due.Reading), 0, 7);
        Assert.All(steps, step => Assert.InRange(step.Text.Split(' ').Length, 1, 60));
    }

    [Fact]
    public void Where_it_is_not_sure_who_amends_that_is_all_that_is_asked()
    {
        var draft = MotionKeepsSafeguardsFacts.DraftOf(
            "# Rules|1. The members elect the Board.|2. These rules may be amended by two thirds of the members present."
        );
        var unsure = draft.Page["members_amend"] with { Certainty = Reviewing.Page.Certainty.PleaseCheck, IsRoughlySure = false };

        var procedure = Procedure.ToAmend(new(draft.Source, draft.Page.With(unsure)));

        Assert.Empty(procedure.Steps);
        Assert.StartsWith(
            "Who can change these rules? Apparat's guess is the Members (clause 2).",
            procedure.Question,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(Plain + " The oldest rook blesses the parchment.", "oldest rook")]
    [InlineData(Plain + "|A bell rings thrice over the new text.", "A bell")]
    [InlineData(
        Plain + " That must be done in the way of Article V.|Article V. Customs|The oldest rook blesses the parchment.",
        "oldest rook"
    )]
    [InlineData(Plain + "|Article V. Founder|The Founder holds a veto over any change of the aims.", "a veto")]
    [InlineData(Plain + "|Article V. Patron|Every amendment must first have the consent of the Patron.", "the Patron")]
    [InlineData("Article II. Aims|This constitution is altered only in accordance with the Clubs Act.|" + Plain, "Clubs Act")]
    [InlineData(WithQuorum + "|All business for a meeting shall reach the clerk 30 days before it.|" + ByTwoThirds, "30 days")]
    [InlineData(
        WithQuorum
            + " Notice of a meeting is given at least seven days before it.|"
            + ByTwoThirds
            + "|Article V. House|The clerk invites everybody to a meeting three weeks ahead.",
        "three weeks"
    )]
    [InlineData(Plain + "|Article V. House|The quorum at a meeting of the members is forty members.", "forty members")]
    [InlineData(WithQuorum + "|Decisions at a meeting are limited to the printed list.|" + ByTwoThirds, "printed list")]
    [InlineData(WithQuorum + "|A meeting has no quorum without the clerk.|" + ByTwoThirds, "without the clerk")]
    [InlineData(WithQuorum + "|Each decision of a meeting shall be ratified by the branches.|" + ByTwoThirds, "the branches")]
    public void A_clause_that_could_void_the_vote_is_named(string rules, string words) =>
        Assert.Contains(Steps(rules).SelectMany(step => step.Quotes), quote => quote.Contains(words, StringComparison.Ordinal));

    [Theory]
    [InlineData(", subject to approval by the county league.", "the approval")]
    [InlineData(". An amendment of Article I must be passed by three-fourths of the members present.", "Some cases need")]
    [InlineData(" at the annual meeting.", "at the annual meeting.")]
    [InlineData(". For an amendment, half of the members constitute a quorum.", "in place of the usual 20%")]
    public void What_the_clause_adds_is_said_in_a_step(string end, string words) =>
        Assert.Contains(Steps(Plain[..^1] + end), step => !step.IsReading && step.Text.Contains(words, StringComparison.Ordinal));

    [Fact]
    public void A_vote_at_a_special_meeting_is_counted_for_the_quorum_of_that_meeting() =>
        Assert.Contains(
            Steps(
                $"{Plain[..^1]} at a special meeting.|Article V. Special meetings|The quorum at a special meeting of the members is half of the members."
            ),
            step => step.Text.Contains("40 if only the quorum of 60 vote", StringComparison.Ordinal)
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
    public void Each_clause_of_a_list_of_references_is_named()
    {
        var draft = MotionKeepsSafeguardsFacts.DraftOf(
            "# Rules|1. The members elect the Board.|2. The oldest rook blesses the parchment.|3. A bell rings thrice over the text.|4. These rules may be amended by two thirds of the members in the way of clauses 2 and 3.",
            "members_amend=2/3=may be amended by two thirds"
        );

        Assert.Equal(
            "Read those clauses whole, and also clause 2; clause 3.",
            Procedure.ToAmend(new(draft.Source, draft.Page)).Steps[^1].Text
        );
    }

    private static List<VoteStep> Steps(string rest) => [.. Point(ReviewOf(rest), "TEN001:Board").Motion!.Steps];
}
