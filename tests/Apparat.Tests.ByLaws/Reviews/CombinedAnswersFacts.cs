using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>Weak points that follow from several answers of the page, and the order of the questions that lead to them.</summary>
public sealed class CombinedAnswersFacts
{
    private const string SmallMeeting = "A small meeting of the Members can rewrite the rules";
    private const string BoardIsQuorum = "The Board can make up most of the quorum of a meeting of the Members";

    private const string RunByTheChair = """
        # By-laws of the Weir Rowers

        1. Any student may become a member.
        2. The Board shall consist of a President and four directors.
        3. The President shall appoint the directors.
        4. A director may be impeached by the Board with a two-thirds vote.

        """;

    [Theory]
    [InlineData("Seven", "7", BoardIsQuorum)]
    [InlineData("Eleven", "11", BoardIsQuorum)]
    [InlineData("Twenty", "20", null)]
    public void The_seats_of_the_board_are_set_against_the_quorum_of_the_members(string word, string quorum, string? title)
    {
        var draft = Confirmed(Draft(Read(Text($"{word} members are a quorum."))), "members_quorum", quorum, "5");

        var review = ReviewOf(Confirmed(draft, "board_size", "9", "2"));

        Assert.Equal(title, review.WeakPoints.SingleOrDefault(p => p.Key == "MTG002:insiders")?.Statement);
    }

    [Fact]
    public void A_quorum_that_speaks_of_the_board_is_only_asked_about()
    {
        var draft = Confirmed(
            Draft(Read(Text("Seven members are a quorum, if three of them are not directors."))),
            "members_quorum",
            "7",
            "5"
        );

        Assert.Contains(ReviewOf(Confirmed(draft, "board_size", "9", "2")).Questions, q => q.Key == "MTG002:insiders");
    }

    [Fact]
    public void A_board_that_must_agree_to_amendments_can_block_them()
    {
        var text = Text("The members may amend these by-laws by a two-thirds vote.", "No change takes effect unless the directors agree.");
        var draft = Confirmed(Draft(Read(text)), "members_amend", "2/3", "5");

        Assert.Contains(ReviewOf(Confirmed(draft, "amendment_consent", "board", "6")).WeakPoints, p => p.Key == "CAP011:amending");
        Assert.DoesNotContain(ReviewOf(Confirmed(draft, "amendment_consent", "silent")).WeakPoints, p => p.Key == "CAP011:amending");
    }

    [Theory]
    [InlineData("for cause", Severity.Warning)]
    [InlineData("for failure to attend four meetings", Severity.Note)]
    public void A_bare_majority_that_needs_grounds_can_still_remove_the_elected(string grounds, Severity severity)
    {
        var draft = Draft(Read(Text($"The Board may by majority vote remove a director {grounds}.")));

        var review = ReviewOf(Confirmed(Confirmed(draft, "board_removes", "majority", "5"), "board_chosen_by", "members", "3"));

        Assert.Equal(severity, review.WeakPoints.Single(p => p.Key == "CAP006:dismissing").Severity);
    }

    [Fact]
    public void A_confirmed_expulsion_is_stated_although_its_sentence_mentions_dues()
    {
        var draft = Draft(Read(Text("The Board may expel a member, and no dues are paid back.")));

        draft = Confirmed(
            Confirmed(Confirmed(draft, "expelled_by", "board", "5"), "appeal_to", "silent"),
            "board_chosen_by",
            "members",
            "3"
        );

        Assert.Contains(ReviewOf(draft).WeakPoints, p => p.Key == "CAP003:Board");
    }

    [Fact]
    public void A_no_takes_its_answer_off_the_page_until_that_is_confirmed()
    {
        var draft = Draft(Read(Text("The Board may expel a member who is on probation.")));
        var question = ReviewOf(draft).Questions.Single(q => q.Key == "CAP003:Board");

        var after = Import.Draft(
            draft.Source,
            draft.Choices with
            {
                Answers = SavedAnswersEditor.Verdict(draft.Reading, question, isThere: false),
            }
        );

        Assert.Equal("board", draft.Page["expelled_by"].Answer.Value.Text);
        Assert.NotEqual("board", after.Page["expelled_by"].Answer.Value.Text);
        Assert.Equal(Certainty.PleaseCheck, after.Page["expelled_by"].Certainty);
        Assert.DoesNotContain(ReviewOf(after).Questions, q => q.Key == question.Key);
        Assert.Equal("board", Confirmed(after, "expelled_by", "board", "5").Page["expelled_by"].Answer.Value.Text);
    }

    [Fact]
    public void A_chair_who_chooses_the_board_comes_first_and_is_serious_if_nobody_elects_them()
    {
        var draft = Confirmed(Draft(Read(RunByTheChair)), "board_chosen_by", "chair", "3");

        var worst = ReviewOf(Confirmed(draft, "chair_chosen_by", "silent")).WeakPoints[0];

        Assert.Equal("CAP001:chair", ReviewOf(draft).WeakPoints[0].Key);
        Assert.DoesNotContain(ReviewOf(draft).Questions, q => q.Key == "CAP005:appointing");
        Assert.Equal("The President alone chooses who sits on the Board", worst.Statement);
        Assert.Equal(Severity.Error, worst.Severity);
    }

    [Fact]
    public void Members_who_are_not_known_to_vote_are_not_said_to_lack_a_quorum()
    {
        var draft = Confirmed(Confirmed(Draft(Read(RunByTheChair)), "board_chosen_by", "chair", "3"), "members_quorum", "silent");

        draft = Confirmed(draft, "nominated_by", "members", "1");

        Assert.DoesNotContain(ReviewOf(draft).WeakPoints, p => p.Key == "GAP004:Members");
    }

    [Theory]
    [InlineData("4%", "of those present", true)]
    [InlineData("4%", "of all members", false)]
    [InlineData("20%", "of those present", false)]
    public void A_small_share_that_can_amend_is_stated_without_the_number_of_members(string quorum, string of, bool isStated)
    {
        var text = Text($"{quorum} of the members are a quorum.", $"The members may amend these by-laws by two thirds {of}.");
        var draft = Confirmed(Import.Draft(Read(text), Importing.InventedByLaws.NoChoices), "members_quorum", quorum, "5");

        var point = ReviewOf(Confirmed(draft, "members_amend", "2/3", "6")).WeakPoints.SingleOrDefault(p => p.Key == "MTG002:Members");

        Assert.Equal(isStated ? ["5", "6"] : [], point?.Clauses.Select(c => c.Id) ?? []);
    }

    [Theory]
    [InlineData("Twelve members", "12", "two thirds", "2/3", SmallMeeting)]
    [InlineData("20% of the members", "20%", "a majority", "majority", SmallMeeting)]
    [InlineData("The members present", "any", "two thirds", "2/3", SmallMeeting)]
    [InlineData("Six members or 5%, whichever is more,", "max(6,5%)", "two thirds", "2/3", SmallMeeting)]
    [InlineData("40% of the members", "40%", "a majority", "majority", null)]
    public void A_low_quorum_and_the_vote_to_amend_make_one_weak_point(string who, string quorum, string words, string vote, string? title)
    {
        var text = Text($"{who} are a quorum.", $"The members may amend these by-laws by {words} of those present.");
        var draft = Confirmed(Import.Draft(Read(text), Importing.InventedByLaws.NoChoices), "members_quorum", quorum, "5");

        var review = ReviewOf(Confirmed(draft, "members_amend", vote, "6"));

        Assert.Equal(title, review.WeakPoints.SingleOrDefault(p => p.Key == "MTG002:Members")?.Statement);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(" An amendment must first be proposed by two thirds of the delegates.", false)]
    public void A_larger_majority_beside_a_simple_one_makes_the_finding_a_question(string beside, bool isStated)
    {
        var text = Text("40% of the members are a quorum.", $"The members may amend these by-laws by a majority of those present.{beside}");

        var review = ReviewOf(Confirmed(Import.Draft(Read(text), Importing.InventedByLaws.NoChoices), "members_amend", "majority", "6"));

        Assert.Equal(
            (isStated, !isStated),
            (
                review.WeakPoints.Any(p => p.Key.StartsWith("CAP012", StringComparison.Ordinal)),
                review.Questions.Any(q => q.Key.StartsWith("CAP012", StringComparison.Ordinal))
            )
        );
    }

    [Theory]
    [InlineData("", ", provided that at least half of all members attend.")]
    [InlineData("", ". At least half of all members must be present for such a vote.")]
    [InlineData("", ", in the presence of at least half of all members.")]
    [InlineData(" For an amendment of these by-laws, the quorum is half of the members.", ".")]
    public void A_quorum_for_amendments_leaves_no_finding_on_a_small_meeting(string afterQuorum, string afterVote)
    {
        var text = Text(
            $"10% of the members are a quorum.{afterQuorum}",
            $"The members may amend these by-laws by two thirds of those present{afterVote}"
        );
        var draft = Confirmed(Import.Draft(Read(text), Importing.InventedByLaws.NoChoices), "members_quorum", "10%", "5");

        var review = ReviewOf(Confirmed(draft, "members_amend", "2/3", "6"));

        Assert.DoesNotContain(review.WeakPoints, point => point.Statement.Contains("can rewrite the rules", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("CAP008:minority", "admitted_by", "members", "A novice gets a vote if three quarters of the crew agree.")]
    [InlineData("CAP005:appointing", "board_chosen_by", "members+board", "Four of the seats are in the gift of the sitting directors.")]
    [InlineData("CAP001:appointer", "board_chosen_by", "officer", "The seats are in the gift of the Boatman.")]
    public void A_confirmed_answer_raises_a_question_with_its_sentence(string key, string id, string answer, string clause)
    {
        var review = ReviewOf(Confirmed(Draft(Read(Text(clause))), id, answer, "5"));

        Assert.Contains(review.Questions.Single(q => q.Key == key).ClausesToRead, quoted => quoted.Text == clause);
    }

    [Theory]
    [InlineData("The directors shall choose their colleagues.", 0.1, true)]
    [InlineData("Further directors are appointed each spring.", 0.1, true)]
    [InlineData("The Board fixes the day of the election.", 0.1, false)]
    [InlineData("Further directors are appointed each spring.", 0.02, false)]
    public void A_small_chance_that_the_board_chooses_itself_counts_if_its_sentence_says_so(string words, double chance, bool counts)
    {
        var other = new PageAnswer(AnswerParser.Of(RuleQuestion.BoardChosenBy, "board"), [new("key", "5", "clause 5", words)])
        {
            Probability = chance,
        };

        Assert.Equal(counts, WeakAnswers.MayChooseItself(RuleQuestion.BoardChosenBy, other));
    }

    [Fact]
    public void An_expulsion_that_can_be_appealed_is_still_asked_about()
    {
        var draft = Confirmed(Draft(Read(Text(MayExpel, "The member may appeal to the annual meeting."))), "expelled_by", "board", "5");

        var question = ReviewOf(Confirmed(draft, "appeal_to", "members", "6")).Questions.Single(q => q.Key == "CAP003:expelling");

        Assert.Equal(["5"], question.Clauses.Select(c => c.Id));
    }

    [Fact]
    public void A_seat_lost_by_absence_is_no_condition_on_a_removal()
    {
        var text = Text("The Board may remove a director by majority vote. The seat of anybody who is absent all summer falls vacant.");

        var review = ReviewOf(Confirmed(Draft(Read(text)), "board_removes", "majority", "5"));

        Assert.Contains(review.WeakPoints, p => p.Key == "CAP016:Board");
    }

    [Fact]
    public void A_confirmed_removal_is_stated_while_its_grounds_are_asked_about()
    {
        var draft = Draft(Read(Text("The Board may remove a director by majority vote. There shall be a hearing first.")));

        var review = ReviewOf(Confirmed(Confirmed(draft, "board_removes", "majority", "5"), "board_chosen_by", "members", "3"));

        Assert.Contains(review.Questions, q => q.Key == "CAP016:Board");
        Assert.Contains(review.WeakPoints, p => p.Key == "CAP006:dismissing");
    }

    [Theory]
    [InlineData("silent", true)]
    [InlineData("members", false)]
    public void Where_members_and_board_expel_it_is_asked_whether_the_board_can_alone(string appeal, bool isAsked)
    {
        var draft = Draft(Read(Text("A membership can be ended at a general meeting or, in grave cases, in a closed sitting.")));
        draft = Confirmed(Confirmed(draft, "expelled_by", "members+board", "5"), "appeal_to", appeal, isAsked ? "" : "5");

        Assert.Equal(isAsked, ReviewOf(draft).Questions.Any(q => q.Key == "CAP003:Board" && q.ClausesToRead[0].Id == "5"));
    }

    [Fact]
    public void A_ballot_for_a_prize_is_not_quoted_for_the_election_of_the_board()
    {
        var text = Text("Each member will take part in a secret ballot on the boat of the year.")
            .Replace(
                "The members shall elect the directors for terms of one year.",
                "Seats are won at the annual meeting.",
                StringComparison.Ordinal
            );
        var draft = Confirmed(Confirmed(Draft(Read(text)), "board_chosen_by", "members", "3"), "members_remove", "silent");

        var review = ReviewOf(Confirmed(draft, "board_term", "silent"));

        var quoted = review.WeakPoints.SelectMany(p => p.Clauses).Select(c => c.Id).ToList();
        Assert.Contains(review.WeakPoints, point => point.Key == "TEN002:Board");
        Assert.DoesNotContain("5", quoted);
    }

    [Fact]
    public void Books_that_are_open_to_the_members_are_no_open_door()
    {
        var text = Text("The logbook is open to inspection by any member.", "Membership is open to all who can swim.");

        var question = ReviewOf(Confirmed(Draft(Read(text)), "admitted_by", "automatic", "6"))
            .Questions.Single(q => q.Key == "CAP009:Members");

        Assert.Equal("6", question.Clauses[0].Id);
    }

    private static ByLawReview ReviewOf(ScenarioDraft draft) => Linted(draft).Review!;
}
