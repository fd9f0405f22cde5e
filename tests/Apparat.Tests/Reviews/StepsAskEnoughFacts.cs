using Apparat.Linting.Reviews;
using Apparat.Reviewing.Motions;
using static Apparat.Tests.MotionFacts;
using static Apparat.Tests.MotionPlaceFacts;

namespace Apparat.Tests;

/// <summary>No step asks for too little or comes too late, and no motion gives a power or eases a quorum.</summary>
public sealed class StepsAskEnoughFacts
{
    private const string Plain = WithQuorum + "|" + MotionPlaceFacts.Amending;
    private const string Notice = "Notice of the annual meeting shall be sent to each member at least three days before it.";

    [Theory]
    [InlineData("An amendment of Article I must be passed by three-fourths of the members present.", "Some cases need three")]
    [InlineData("An amendment of Article I must be passed by a majority of the members present.", "two thirds")]
    public void The_vote_is_never_given_a_figure_that_is_too_low_for_one_part(string rule, string words)
    {
        var vote = Steps($"{Plain} {rule}").Single(step => step.Text.StartsWith("Put it", StringComparison.Ordinal)).Text;

        Assert.Contains(words, vote, StringComparison.Ordinal);
    }

    [Fact]
    public void A_board_that_amends_at_a_general_meeting_gives_notice_of_that_meeting()
    {
        var steps = Steps(
            $"{WithQuorum} {Notice}|Article IV. Amendments|The Board may amend this constitution by a majority vote. "
                + "An amendment shall be pinned up at least eight days before the annual general meeting.",
            "members_amend=silent=",
            "board_amends=majority=The Board may amend",
            "notice_days=3=at least three days before"
        );

        Assert.InRange(Place(steps, "eight days"), 0, Place(steps, "three days") - 1);
    }

    [Theory]
    [InlineData("six College Teaching Days", true)]
    [InlineData("two days", false)]
    public void The_longest_deadline_comes_first(string period, bool isFirst)
    {
        var steps = Steps(
            $"{WithQuorum} {Notice}|{MotionPlaceFacts.Amending} An amendment must be submitted to the clerk {period} before the meeting.",
            "notice_days=3=at least three days before"
        );

        Assert.Equal(isFirst, Place(steps, period) < Place(steps, "three days"));
    }

    [Fact]
    public void The_majority_is_no_number_of_signatures() =>
        Assert.DoesNotContain(
            Steps(
                $"{WithQuorum}|Article IV. Amendments|This constitution stays as it is unless sixty percent of the members present at a meeting convened for that purpose favour the proposed change.",
                "members_amend=60%=unless sixty percent"
            ),
            step => step.Text.Contains("signatures", StringComparison.Ordinal)
        );

    [Fact]
    public void The_notice_of_a_proxy_is_not_that_of_the_meeting() =>
        Assert.DoesNotContain(
            Steps(
                $"{WithQuorum} A member may appoint a friend as proxy by notice to the clerk at least two days before the meeting.|{MotionPlaceFacts.Amending}"
            ),
            step => step.Text.Contains("2 days", StringComparison.Ordinal)
        );

    [Fact]
    public void A_step_quotes_no_markup() =>
        Assert.DoesNotContain(
            Steps(
                    $"{Plain} An amendment must be sent out seven days before the meeting:|#. by letter to each member, or|#. by a poster in the hall."
                )
                .SelectMany(step => step.Quotes),
            quote => quote.Contains('#', StringComparison.Ordinal)
        );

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

    [Fact]
    public void A_clause_on_other_people_is_not_amended()
    {
        var review = ReviewOf(
            $"{Plain}|Article V. Property|The Board may remove the custodian directors. The Board fills any vacancy.",
            "board_removes=majority=The Board may remove the custodian",
            "vacancy_filled_by=board=The Board fills any vacancy"
        );

        Assert.Contains("may be about other people", Point(review, "CAP016:Board").WhyNoMotion, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Chapter", "The Chapter has a shed. The Chapter Committee keeps the key.", "A decision of the Chapter Committee stands.")]
    [InlineData("Board", "Keys are with the trustees. Ask the trustees. Thank the trustees.", "A decision of the trustees stands.")]
    [InlineData("Officers", "The officers together form the Steering Committee.", "A decision of the Steering Committee stands.")]
    public void A_governing_body_is_called_what_the_document_calls_it(string name, string rules, string words)
    {
        var draft = MotionKeepsSafeguardsFacts.DraftOf(
            $"# Rules|1. The Board shall consist of five directors.|2. Directors shall be elected by the members. A quorum is ten members.|3. {rules}"
        );
        var body = draft.Scenario.Charter.Organs.First(organ => organ.Count is null) with { Name = name };

        Assert.Equal(words, new OwnWords(new(draft.ReviewSource), [body]).Say($"A decision of the {name} stands."));
    }

    [Theory]
    [InlineData("Keys go to the Oar Council. We ask the Oar Council first. All obey the Oar Council then.", false)]
    [InlineData("Keys go to Council. We ask Council first. All obey Council then.", true)]
    public void A_part_of_a_longer_name_is_no_name(string rules, bool isKnown)
    {
        var draft = MotionKeepsSafeguardsFacts.DraftOf(
            $"# Rules|1. The Board shall consist of five directors.|2. A quorum is ten members.|3. {rules}"
        );
        var body = draft.Scenario.Charter.Organs.First(organ => organ.Count is null) with { Name = "Council" };

        Assert.Equal(isKnown, new OwnWords(new(draft.ReviewSource), [body]).Knows(body));
    }

    [Theory]
    [InlineData("present", "Only those who are present count")]
    [InlineData("present in person", "Only those who are present in person count")]
    public void A_new_quorum_counts_only_whom_the_old_one_counted(string who, string words)
    {
        var review = ReviewOf(
            $"{MotionPlaceFacts.Meetings} Four members {who} constitute a quorum.|{MotionPlaceFacts.Amending}|Article V. Ballots|Members may vote by post.",
            "members_quorum=4=Four members"
        );

        Assert.Contains(review.WeakPoints, point => point.Motion?.Wording.Contains(words, StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData("The decision on an applicant is final.")]
    [InlineData("A letter from a member is conclusive evidence that a key was revoked.")]
    public void A_final_word_on_something_else_does_not_bar_an_appeal_against_expulsion(string rule)
    {
        var review = ReviewOf(
            $"{Plain}|Article V. Discipline|The Board may expel a member.|Article VI. Other matters|{rule}",
            "expelled_by=board=The Board may expel"
        );

        Assert.NotNull(Point(review, "CAP003:Board").Motion);
    }

    [Fact]
    public void Members_are_named_in_full_where_the_document_always_does_so()
    {
        var draft = MotionKeepsSafeguardsFacts.DraftOf(
            "# Rules|1. The Board shall consist of five directors.|2. Members elect the Board.|3. The clerk gives all members of the Tenant Circle notice of a meeting."
        );
        var bodies = draft.Scenario.Charter.Organs.Select(organ => organ.Count is null ? organ : organ with { Name = "Members" });

        Assert.Equal("Ask the members of the Tenant Circle.", new OwnWords(new(draft.ReviewSource), [.. bodies]).Say("Ask the Members."));
    }

    [Fact]
    public void A_limit_on_expelling_does_not_bar_a_power_of_removal() =>
        Assert.NotEmpty(Steps($"{Plain}|Article V. Leaving|A director may remove a player from membership only after a hearing."));

    [Fact]
    public void A_limit_on_resigning_does_not_bar_a_power_of_removal() =>
        Assert.NotEmpty(Steps($"{Plain}|Article V. Removal and retirement|A director may resign only by letter."));

    private static int Place(List<VoteStep> steps, string words) =>
        steps.FindIndex(step => step.Quotes.Any(quote => quote.Contains(words, StringComparison.Ordinal))) is >= 0 and var at
            ? at
            : throw new InvalidOperationException($"No step quotes “{words}”.");

    private static List<VoteStep> Steps(string rest, params string[] answers) =>
        [.. Point(ReviewOf(rest, answers), "TEN001:Board").Motion!.Steps];
}
