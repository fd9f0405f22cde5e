using static Apparat.Tests.Rowers;

namespace Apparat.Tests;

/// <summary>Weak points that the page does not ask about, and details that a story leaves out unless they are sure.</summary>
public sealed class LoopholeFacts : AtTheConsole
{
    private const string MaySuspend = "The Board may place a rower on probation.";
    private const string MayPostpone = "In an emergency the Board may advance, postpone or omit an annual meeting.";
    private const string OpenDoor = "Membership is open to anyone who pays the dues.";

    [Theory]
    [InlineData("MTG005:postponing", MayPostpone)]
    [InlineData("MTG005:postponing", "The election may be deferred by the Chair.")]
    [InlineData("MTG005:extending", "The Board may extend the term of a director by a year.")]
    [InlineData("MTG005:extending", "A term may be extended by the Board.")]
    [InlineData("CAP008:criteria", "The Board may decide the criteria for voting membership each year.")]
    [InlineData("CAP008:criteria", "The requirements of membership are determined by the Board.")]
    [InlineData("CAP003:appealing", "The rights of an expelled member are suspended until the appeal is heard.")]
    [InlineData("CAP003:appealing", "Pending the appeal, the member remains suspended.")]
    [InlineData("CAP007:provisional", "The Board may amend these by-laws, subject to ratification at the next annual meeting.")]
    [InlineData("CAP007:provisional", "An amendment by the directors is effective until the next meeting of members.")]
    [InlineData("TEN002:unlimited", "A trustee holds office for life.")]
    [InlineData("TEN002:unlimited", "The builder of the boathouse is a permanent director.")]
    [InlineData("TEN002:unlimited", "The term of a trustee does not have a fixed length.")]
    [InlineData("TEN002:founder", "The Founder may appoint and remove directors.")]
    [InlineData("CAP005:appointing", "The Board may create additional seats.")]
    [InlineData("CAP005:appointing", "The Board may co-opt two people.")]
    [InlineData("CAP005:appointing", "All committee chairs are members of the Board.")]
    [InlineData("CAP002:successor", "The outgoing Chair names a successor.")]
    [InlineData("MTG005:staying", "If no meeting can be held, the directors remain in office.")]
    [InlineData("CAP008:standing", "The Board may declare a rower inactive.")]
    [InlineData("BAL002:running", "The Chair conducts all elections.")]
    [InlineData("BAL002:running", "The Board shall appoint a returning officer.")]
    [InlineData("BAL001:procedure", "The Regatta Committee shall set the rules for elections.")]
    [InlineData("BAL001:vetting", "Candidates must be endorsed by the Board.")]
    [InlineData("CAP017:removing", "The Chair may suspend a member.")]
    [InlineData("CAP011:veto", "The Chair has a veto.")]
    [InlineData("CAP011:veto", "A motion fails on the veto of the Chair.")]
    [InlineData("CAP017:deciding", "Between meetings the Chair may take any action that the club needs.")]
    [InlineData("CAP017:deciding", "In a flood the Chair has full power over the affairs of the club.")]
    [InlineData("CAP017:deciding", "The Chair may overrule the Board.")]
    [InlineData("CAP008:suspending", "The Board may place a rower on probation.")]
    [InlineData("CAP008:suspending", "The rights of a rower may be suspended for a breach of the boathouse rules.")]
    [InlineData("BAL002:running", "The Board may dismiss the returning officer.")]
    [InlineData("CAP005:appointing", "Further rowers may be co-opted.")]
    [InlineData("CAP005:appointing", "After the regatta the Chair forms the Board.")]
    [InlineData("CAP005:appointing", "The Board shall include a steward who is chosen by the Chair.")]
    [InlineData("TEN002:founder", "The Founder remains a director of the club.")]
    [InlineData("TEN002:founder", "Every post except that of the Founder is filled each spring.")]
    [InlineData("TEN002:founder", "A boat may be sold only with the consent of the Founder.")]
    [InlineData("CAP011:share", "The golden share carries a veto on any merger.")]
    [InlineData("CAP011:veto", "The Treasurer may veto any purchase.")]
    [InlineData("BAL001:nominators", "Each autumn the Chair appoints a nominating committee.")]
    [InlineData("BAL001:nominators", "The nominations committee shall be chosen by the Board.")]
    [InlineData("BAL001:nominators", "The nominating committee draws up a slate for the Board and the next nominating committee.")]
    [InlineData("BAL001:vetting", "The Board shall shortlist the nominees.")]
    [InlineData("CAP006:purging", "A director may be suspended for a season.")]
    [InlineData("CAP003:appealing", "The use of the boats is suspended until the final decision.")]
    [InlineData("CAP007:provisional", "The Board may adopt an interim amendment, which holds until the spring.")]
    [InlineData("CAP008:standing", "Voting rights may be suspended at the discretion of the Board.")]
    [InlineData("CAP008:suspending", "The Board may bar a rower from all meetings.")]
    [InlineData("MTG005:extending", "In a year without a regatta, the terms of the directors are extended.")]
    [InlineData("BAL001:procedure", "The directors decide on the procedure for each election.")]
    public void A_loophole_is_a_question_with_its_sentence_if_a_guess_may_ask_it(string key, string clause) =>
        Assert.Equal(
            Gate.MayAsk(key.Split(':')[0]) ? clause : null,
            ReviewOf(Draft(Read(Text(clause)))).Questions.SingleOrDefault(q => q.Key == key)?.ClausesToRead.Single().Text
        );

    [Theory]
    [InlineData("The Board may not postpone the annual meeting.")]
    [InlineData("The Board may cancel any meeting except the annual meeting.")]
    [InlineData("No resolution of the Board may extend the term of a director.")]
    [InlineData("The Board may set the qualifications for officers.")]
    [InlineData("The Secretary keeps a permanent record of the directors.")]
    [InlineData("The Chair has no veto.")]
    [InlineData("The Board holds a dinner on Founders Day.")]
    [InlineData("The members elect a nominating committee.")]
    [InlineData("A director may be suspended only by a vote of the membership.")]
    [InlineData("The Vice Chair is a member of the Boat Committee.")]
    public void A_denial_or_another_matter_is_none(string sentence) =>
        Assert.Empty(Draft(Read(Text(sentence))).Scenario.Checks!.Loopholes.Keys);

    [Theory]
    [InlineData("The Board may co-opt a member to fill a vacancy.")]
    [InlineData("The Board may co-opt two non-voting members.")]
    [InlineData("The Board may co-opt two rowers, who shall not have the right to vote.")]
    [InlineData("The Board may appoint other officers.")]
    public void A_vacancy_or_a_place_without_a_vote_adds_no_ally(string clause) =>
        Assert.DoesNotContain(ReviewOf(Draft(Read(Text(clause)))).Questions, q => q.Key == "CAP005:appointing");

    [Theory]
    [InlineData("CAP017:deciding", "In the absence of the Chair, the Vice Chair has all powers of the Chair.")]
    [InlineData("CAP008:suspending", "The Board may suspend a member whose dues are unpaid.")]
    [InlineData("CAP017:removing", "A member may be removed by the Board at a meeting called by the Chair.")]
    [InlineData("CAP007:rulemaking", "The Board may make regulations that bind all members.")]
    [InlineData("TEN002:unlimited", "An honorary president holds office for life.")]
    public void A_harmless_form_of_a_power_is_not_asked_about(string key, string clause) =>
        Assert.DoesNotContain(ReviewOf(Draft(Read(Text(clause)))).Questions, q => q.Key == key);

    [Fact]
    public void Only_a_handful_of_loopholes_is_asked_about_and_the_gravest_first()
    {
        var draft = Draft(
            Read(
                Text(
                    "Directors hold office until their successors are elected.",
                    "The Chair conducts all elections.",
                    "The Chair has a veto.",
                    "The Board may co-opt two people.",
                    "The Board may place a rower on probation.",
                    "The Founder may appoint and remove directors."
                )
            )
        );

        var asked = new ReviewQuestions(draft, ReviewOf(draft)).Ids.ToList();

        Assert.Equal(5, LoopholeScorer.All.Except(LoopholeQuestionPicker.Facts.Keys).Count(kind => asked.Contains(LoopholeKey.Of(kind))));
        Assert.Contains("CAP008:suspending", asked.Except(["seats"]).Take(5));
        Assert.DoesNotContain("MTG005:staying", asked);
    }

    [Fact]
    public void A_power_that_the_page_tells_is_not_told_again_as_a_loophole()
    {
        var draft = Draft(Read(Text(MayExpel)));

        Assert.Contains("expelling", draft.Scenario.Checks!.Loopholes.Keys);
        Assert.Single(RulesOf(Linted(draft)), rule => rule == "CAP003");
    }

    [Fact]
    public void A_power_that_the_page_missed_is_asked_about_and_a_yes_puts_it_on_the_page()
    {
        var read = Draft(Read(Text(MayExpel))).Page;
        var missed = read.With(new(read["expelled_by"].Question, new(CanonicalAnswer.Silent, []), Certainty.PleaseCheck));

        var after = UserVerdictApplier.ApplyTo(
            missed with
            {
                Loopholes = [.. missed.Loopholes.Select(one => one with { IsConfirmed = one.Kind == Loophole.Expelling })],
            },
            SavedAnswers.None,
            []
        );

        Assert.Equal(["5"], LoopholeQuestionPicker.WorthAsking(missed)["expelling"]);
        Assert.Equal("board", after["expelled_by"].Answer.Value.Text);
        Assert.DoesNotContain("expelling", Confirmed(Draft(Read(Text(MayExpel))), "expelled_by", "silent").Scenario.Checks!.Loopholes.Keys);
    }

    [Theory]
    [InlineData(0.3, true)]
    [InlineData(0.6, false)]
    public void A_weak_guess_at_a_power_that_no_sentence_seems_to_give_is_far_fetched(double probability, bool isFarFetched)
    {
        var page = Draft(Read(Text())).Page;
        var guess = new PageAnswer(new("board"), []) { Probability = probability };

        var listed = LoopholeQuestionPicker.WorthAsking(page.With(new(page["expelled_by"].Question, guess, Certainty.PleaseCheck)));

        Assert.Equal(isFarFetched, listed.TryGetValue("expelling", out var clauses) && clauses.IsEmpty);
    }

    [Fact]
    public void A_board_that_the_members_do_not_elect_is_not_said_to_expel_before_an_election()
    {
        var text = Text(MayExpel)
            .Replace("The members shall elect the directors", "The Board shall elect the directors", StringComparison.Ordinal)
            .Replace("The Board shall elect a Chair", "The members shall elect a Chair", StringComparison.Ordinal);
        var draft = Confirmed(Confirmed(Draft(Read(text)), "board_chosen_by", "board", "3"), "expelled_by", "board", "5");

        var review = ReviewOf(Confirmed(draft, "appeal_to", "silent"));

        Assert.DoesNotContain(review.WeakPoints, p => p.Statement.Contains("before an election", StringComparison.Ordinal));
        Assert.Contains(review.Questions, q => q.Key == "CAP003:expelling");
    }

    [Fact]
    public void A_stopgap_is_not_called_a_replacement()
    {
        var text = Text(
            "The Board may remove a director by majority vote for cause.",
            "The Board shall fill any vacancy until the next meeting."
        );
        var draft = Confirmed(Confirmed(Draft(Read(text)), "board_removes", "majority", "5"), "vacancy_filled_by", "board", "6");

        var point = ReviewOf(Confirmed(draft, "board_chosen_by", "members", "3")).WeakPoints.Single(p => p.Key == "CAP006:dismissing");

        Assert.Equal("5", Assert.Single(point.Clauses).Id);
    }

    [Fact]
    public void A_door_for_members_without_a_vote_is_not_quoted_for_a_packed_meeting()
    {
        var review = ReviewOf(Draft(Read(Text("Associate membership is open to anyone who lives far from the river."))));

        Assert.DoesNotContain(review.Questions.Where(q => q.Key == "CAP009:Members").SelectMany(q => q.ClausesToRead), c => c.Id == "5");
    }

    [Theory]
    [InlineData("The Board can remove the Chair by a two-thirds vote.", false)]
    [InlineData("The Chair may be dismissed by a majority of the Board.", false)]
    [InlineData("The Board can remove the Chair or any director by a majority vote.", true)]
    public void Removal_from_an_office_by_its_electors_is_no_weak_point(string clause, bool isWeak) =>
        Assert.Equal(isWeak, RulesOf(Linted(Draft(Read(Text(clause))))).Any(rule => rule is "CAP006" or "CAP016"));

    [Fact]
    public void A_loophole_that_a_sure_row_gives_is_stated() =>
        Assert.Contains("CAP017", StatedIn(Linted(Draft(Read(Text("A director may be removed by the Faculty Adviser."))))));

    [Fact]
    public void A_name_keeps_its_ampersand()
    {
        var draft = Draft(
            Read(Text("The Board shall appoint the Boats & Oars Committee.", "The Boats & Oars Committee shall elect a Steward."))
        );

        Assert.Contains(draft.Scenario.Charter.Organs, body => body.Name == "Boats & Oars Committee");
        Assert.NotEmpty(draft.Scenario.Charter.Clauses.Single(c => c.Id.Text == "5").Rules);
    }

    [Fact]
    public void Two_thirds_that_remove_and_refill_are_a_weak_point_once_both_are_confirmed()
    {
        var draft = Draft(Read(Text("The Board may remove a director by a two-thirds vote.", "The Board shall fill any vacancy.")));

        draft = Confirmed(
            Confirmed(Confirmed(draft, "board_removes", "2/3", "5"), "vacancy_filled_by", "board", "6"),
            "board_chosen_by",
            "members",
            "3"
        );

        Assert.Equal(["5", "6"], ReviewOf(draft).WeakPoints.Single(p => p.Key == "CAP006:dismissing").Clauses.Select(clause => clause.Id));
    }

    [Theory]
    [InlineData("three directors", true)]
    [InlineData("a majority of the directors", false)]
    public void A_small_quorum_of_those_who_dismiss_is_asked_about(string quorum, bool isAsked)
    {
        var text = Text("The Board may remove a director by a two-thirds vote.", $"The quorum of the Board is {quorum}.");
        var review = ReviewOf(Confirmed(Draft(Read(text)), "board_removes", "2/3", "5"));

        Assert.Equal(
            isAsked,
            review.Questions.Any(q => q.Key == "CAP006:dismissing") || review.WeakPoints.Any(point => point.Key == "CAP006:dismissing")
        );
    }

    [Theory]
    [InlineData("The members may remove a director.", true)]
    [InlineData("The members may remove a director. Elections are held each spring.", false)]
    public void A_missing_term_is_stated_unless_elections_may_be_regular(string clause, bool isStated)
    {
        var draft = Draft(Read(Text(clause).Replace(" for terms of one year", "", StringComparison.Ordinal)));

        var review = ReviewOf(Confirmed(Confirmed(draft, "board_term", "silent"), "board_chosen_by", "members", "3"));

        Assert.Equal(isStated, review.WeakPoints.Any(p => p.Key == "TEN002:Board"));
        Assert.Equal(!isStated, review.Questions.Any(q => q.Key == "TEN002:Board"));
    }

    [Fact]
    public void A_majority_that_may_need_the_approval_of_the_officers_is_not_said_to_amend_alone()
    {
        var text = Text("A change must first be approved by all officers. The members may then amend these by-laws by a majority vote.");
        var draft = Draft(Read(text));
        var clause = draft.Source.Sentences[^1].Id;

        var review = ReviewOf(Confirmed(draft, "members_amend", "majority", clause));

        Assert.DoesNotContain(review.WeakPoints, p => p.Key == "CAP012:Members");
    }

    [Fact]
    public void A_power_of_an_unnamed_committee_is_asked_about_with_its_sentence()
    {
        const string Panel = "A panel of three decides on the expulsion of a member.";

        var review = ReviewOf(Confirmed(Draft(Read(Text(Panel))), "expelled_by", "committee", "5"));

        Assert.Equal(Panel, review.Questions.Single(q => q.Key == "CAP003:Board").ClausesToRead.Single().Text);
    }

    [Theory]
    [InlineData("Five members are a quorum.", true)]
    [InlineData("Five members are a quorum to hold an election.", false)]
    public void A_quorum_for_elections_is_not_stated_for_motions(string clause, bool isStated)
    {
        var review = ReviewOf(Confirmed(Draft(Read(Text(clause))), "members_quorum", "5", "5"));

        Assert.Equal(isStated, review.WeakPoints.Any(p => p.Key == "MTG002:Members"));
    }

    [Fact]
    public async Task A_yes_makes_it_a_finding_also_in_the_imported_scenario_and_a_no_ends_it()
    {
        var (file, other) = (Write("by-laws.md", Text(MaySuspend)), Write("other.md", Text(MaySuspend)));

        await Run("rules", file, "--confirm", "CAP008:suspending=yes");
        await Run("rules", other, "--confirm", "CAP008:suspending=no");
        await Run("import", file, "--out", Path("draft"), "--no-questions");

        foreach (var input in new[] { file, Path("draft") })
        {
            var shown = (await Run("lint", input, "--json")).Json["charters"]![0]!["review"]!["shown"]!.AsArray();
            Assert.Equal("certain", $"{shown.Single(point => $"{point!["key"]}" == "CAP008:suspending")!["certainty"]}");
        }
        Assert.DoesNotContain("probation", (await Run("lint", other)).Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Open_membership_with_a_small_quorum_can_be_packed()
    {
        var draft = Confirmed(Draft(Read(Text(OpenDoor, "Eight members are a quorum."))), "members_quorum", "8", "6");
        draft = Confirmed(draft, "admitted_by", "automatic", "5");
        var question = ReviewOf(draft).Questions.Single(q => q.Key == "CAP009:Members");

        var after = Import.Draft(
            draft.Source,
            draft.Choices with
            {
                Answers = SavedAnswersEditor.Verdict(draft.Reading, question, isThere: true),
            }
        );

        Assert.Equal(OpenDoor, question.Clauses[0].Text);
        Assert.Contains(ReviewOf(after).WeakPoints, point => point.Key == question.Key);
    }

    private static ByLawReview ReviewOf(ScenarioDraft draft) => Linted(draft).Review!;
}
