using System.Text;
using Apparat.Importing;
using Apparat.Linting.Reviews;
using Apparat.Reviewing.Motions;
using Apparat.Reviewing.Page;
using static Apparat.Tests.MotionFacts;

namespace Apparat.Tests;

/// <summary>A motion goes where its subject stands, in the document's own names, and its steps count heads only by the clauses that apply.</summary>
public sealed class MotionPlaceFacts
{
    private const string Start = """
        Constitution of the Alder Chess Club

        Article I. Members

        Section 1. Anybody who plays chess may be a member. The club keeps a list of members. Dues are paid in March.

        Article II. Board

        Section 1. The Board shall consist of five directors. A majority of the Board constitutes a quorum.

        Section 2. Directors shall be elected by the members for three-year terms. They are not paid.

        """;

    internal const string Meetings = "Article III. Meetings|The members shall meet at an annual meeting.";
    internal const string WithQuorum = Meetings + " Twenty percent of the members constitute a quorum.";
    internal const string Amending = "Article IV. Amendments|This constitution may be amended by two-thirds of the members present.";

    private const string ByLaws =
        "By-Laws|1. Clocks. The club lends clocks. They are returned the same day. Lost clocks are paid for."
        + "|2. Rooms. The club rents a room. Keys stay with the Board. Guests sign the book."
        + "|3. Discipline. The Board may expel a member. It tells the member why.";

    [Fact]
    public void By_laws_that_follow_a_constitution_are_cited_by_their_own_name_and_numbers()
    {
        var both = Amending.Replace("constitution may", "constitution and the By-Laws may", StringComparison.Ordinal);

        var motion = Point(ReviewOf($"{WithQuorum}|{both}|{ByLaws}", "expelled_by=board=The Board may expel"), "CAP003:Board").Motion!;

        Assert.StartsWith("That the By-Laws be amended in clause 3 by adding", motion.Wording, StringComparison.Ordinal);
        Assert.Contains("[Article IV of the Constitution]", motion.Needs, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Articles of Association", "By-Laws", "By-Laws of ________________________")]
    [InlineData("Constitution of the Alder Club", "By-Laws", "By-Laws of the Alder Club")]
    [InlineData("Alder Constitution and Bylaws", "By-Laws", "Alder Constitution and Bylaws")]
    [InlineData("Constitution of the Alder Club", "rules", "Constitution of the Alder Club")]
    public void The_notice_is_headed_by_what_the_motions_amend(string title, string amended, string heading) =>
        Assert.Equal(heading, NoticeTitle.Of(title, [amended], []));

    [Theory]
    [InlineData("alder-rules", "The name of the club is the Alder Chess Club.", "Alder Chess Club: Bylaws")]
    [InlineData("As adopted on 3 May 2020:", "The Friends of Alder Park is a charity.", "Friends of Alder Park: Bylaws")]
    [InlineData("BYLAWS", "Dues are paid in March.", "Bylaws of ________________________")]
    public void A_title_that_names_nobody_gives_way_to_the_clause_on_the_name(string title, string first, string heading) =>
        Assert.Equal(heading, NoticeTitle.Of(title, ["bylaws"], [new("1", "", "", first)]));

    [Fact]
    public void The_steps_for_a_constitution_do_not_pass_a_change_of_its_by_laws()
    {
        var point = Point(ReviewOf($"{WithQuorum}|{Amending}|{ByLaws}", "expelled_by=board=The Board may expel"), "CAP003:Board");

        Assert.Null(point.Motion);
        Assert.Contains("clause 3 of the By-Laws", point.WhyNoMotion, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Meetings, "a new paragraph at the end of Article III: “The quorum at a meeting of the members is")]
    [InlineData(
        "Article III. General Assembly|The General Assembly meets annually. The Board calls the General Assembly. Every member may speak at the General Assembly.",
        "at the end of Article III: “The quorum at a meeting of the General Assembly is"
    )]
    public void A_quorum_goes_with_the_meetings_under_their_own_name(string meetings, string wording) =>
        Assert.Contains(wording, MissingQuorum($"{meetings}|{Amending}").Motion!.Wording, StringComparison.Ordinal);

    [Theory]
    [InlineData(
        Meetings + "|Article IV. Amendments|This constitution may be amended by two-thirds of the votes cast in a referendum.",
        "by ballot"
    )]
    [InlineData(Meetings + " Robert's Rules of Order govern it.|" + Amending, "may set a higher quorum")]
    [InlineData(Amending, "found none in the document")]
    public void No_quorum_is_moved_that_would_miss_the_vote_or_lower_a_hurdle(string rest, string why)
    {
        var point = MissingQuorum(rest);

        Assert.Null(point.Motion);
        Assert.Contains(why, point.WhyNoMotion, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(".", "16 if only the quorum of 24 vote, 80 if all 120 vote. [")]
    [InlineData(", provided that notice was sent 10 days before.", "80 if all 120 vote.")]
    [InlineData(" in the Alder clubhouse.", "80 if all 120 vote.")]
    [InlineData(" from each class.", "The clause adds conditions.")]
    [InlineData(" with the approval of the Board.", "The clause adds conditions.")]
    [InlineData(" at two meetings in a row.", "The clause adds conditions.")]
    public void A_vote_has_its_head_count_and_says_if_its_sentence_asks_for_more(string end, string step)
    {
        string[] notice = end.Contains("notice", StringComparison.Ordinal) ? ["amendment_notice=10=notice was sent 10 days before"] : [];

        var vote = Assert.Single(
            Steps($"{WithQuorum}|{Amending[..^1]}{end}", notice),
            s => s.StartsWith("Put it", StringComparison.Ordinal)
        );

        Assert.Contains(step, vote, StringComparison.Ordinal);
    }

    [Fact]
    public void Both_deadlines_of_one_sentence_are_steps()
    {
        var steps = Steps(
            $"{WithQuorum}|{Amending}|Article V. Notices|Notice of an amendment shall be lodged at least 21 days before the meeting and at least 7 days notice shall be given to the members.",
            "amendment_notice=7=at least 7 days notice"
        );

        Assert.Contains(steps, s => s.Contains("at least 21 days", StringComparison.Ordinal));
        Assert.Contains(steps, s => s.Contains("at least 7 days", StringComparison.Ordinal));
    }

    [Fact]
    public void A_figure_for_something_else_is_no_step()
    {
        var steps = Steps(
            $"{WithQuorum}|{Amending}|Article V. Leaving|A member may resign by giving 60 days' written notice."
                + "|Article VI. Dissolution|A proposal to dissolve the club must be signed by at least forty members."
        );

        Assert.DoesNotContain(
            steps,
            s => s.Contains("60 days", StringComparison.Ordinal) || s.Contains("signatures", StringComparison.Ordinal)
        );
        Assert.Contains(steps, s => s.Contains("quorum of the Members: 20%, so 24 of 120.", StringComparison.Ordinal));
    }

    [Fact]
    public void A_quorum_that_leaves_out_amendments_is_not_given_for_one()
    {
        var steps = Steps(
            $"{Meetings} Except for an amendment, twenty percent of the members constitute a quorum.|{Amending}",
            "members_quorum=20%=twenty percent of the members"
        );

        Assert.Contains(steps, s => s.StartsWith("Apparat found no quorum", StringComparison.Ordinal));
    }

    [Fact]
    public void The_quorum_of_a_special_meeting_is_met_too()
    {
        var steps = Steps(
            "Article III. Annual meeting|Twenty percent of the members constitute a quorum at the annual meeting.|"
                + $"{Amending}|Article V. Special meetings|The quorum at a special meeting of the members is half of the members."
        );

        Assert.Contains(steps, s => s.Contains("At a special meeting: half, so 60 of 120.", StringComparison.Ordinal));
    }

    [Fact]
    public void A_motion_that_binds_later_votes_says_so() =>
        Assert.StartsWith("Move this one late", MissingQuorum($"{Meetings}|{Amending}").Motion!.SideEffects, StringComparison.Ordinal);

    [Fact]
    public void A_motion_on_amending_is_put_after_one_on_the_quorum()
    {
        var review = ReviewOf(
            $"{Meetings}|Article IV. Amendments|This constitution may be amended by a majority vote of the members present.",
            "members_quorum=silent=",
            "members_amend=majority=amended by a majority vote"
        );

        Assert.True(Point(review, "CAP012:Members").Motion!.Turn > Point(review, "GAP004:Members").Motion!.Turn);
    }

    private static WeakPoint MissingQuorum(string rest) => Point(ReviewOf(rest, "members_quorum=silent="), "GAP004:Members");

    private static List<string> Steps(string rest, params string[] answers) =>
        [.. Point(ReviewOf(rest, answers), "TEN001:Board").Motion!.Steps.Select(step => step.Text)];

    // An answer is written as id=value=quotation. There are 120 members.
    internal static ByLawReview ReviewOf(string rest, params string[] answers)
    {
        var cancel = TestContext.Current.CancellationToken;
        string[] plain =
        [
            "board_chosen_by=members=shall be elected by the members",
            "board_term=36=shall be elected by the members",
            "board_size=5=shall consist of five directors",
            "members_amend=2/3=may be amended by two-thirds",
            "members_quorum=20%=Twenty percent of the members",
            "members_remove=silent=",
            "board_amends=silent=",
            "appeal_to=silent=",
        ];
        var confirmed = SavedAnswers.None.Confirmed;
        foreach (var parts in plain.Concat(answers).Select(answer => answer.Split('=')))
            confirmed = confirmed.SetItem(parts[0], new(parts[1], parts[2].Length > 0 ? [parts[2]] : []));
        var text = $"{Start}\n{rest.Replace("|", "\n\n", StringComparison.Ordinal)}\n";
        var choices = new ImportChoices(new(2027, 1, 4))
        {
            Law = ImportChoices.NoLaw,
            Answers = new() { Confirmed = confirmed },
        };
        var document = Import.Read(Encoding.UTF8.GetBytes(text), "rules.txt", cancel: cancel);
        var draft = Import.Draft(document, choices with { Sizes = choices.Sizes.Add("Members", 120) }, cancel);
        return Review.AddTo(Lint.Document(draft, "rules.txt", [], cancel), cancel).Review!;
    }
}
