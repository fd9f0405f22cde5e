using System.Text;
using Apparat.ByLaws.Figures;
using Apparat.Importing;
using Apparat.Linting.Reviews;
using Apparat.Model;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Citing;
using Apparat.Reviewing.Motions;
using Apparat.Reviewing.Page;
using Apparat.Vocabulary;
using static Apparat.Tests.MotionFacts;
using static Apparat.Tests.MotionPlaceFacts;

namespace Apparat.Tests;

/// <summary>A motion lowers no safeguard and can be found in the document, and its steps leave out nothing that a valid vote needs.</summary>
public sealed class MotionKeepsSafeguardsFacts
{
    private const string ByTwoThirds = MotionPlaceFacts.Amending;
    private const string Plain = WithQuorum + "|" + ByTwoThirds;
    private const string BoardOnly = "# Rules|## 1. Board|1.1 The club has no members. The Board consists of five directors.|";

    [Theory]
    [InlineData("All motions are decided by an 80 percent majority.")]
    [InlineData("All motions are decided by a three-quarters majority.")]
    [InlineData("All motions are decided by a special majority.")]
    [InlineData("All motions are decided by a majority of the entire membership.")]
    public void A_majority_that_may_be_higher_is_not_overridden(string rule)
    {
        var wording = Removal($"{Plain}|Article V. Voting|{rule}").Wording;

        Assert.Contains("despite any other clause that allows a smaller one. This does not lower", wording, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("This is an English translation for our guests.", true)]
    [InlineData("In case of doubt the Danish text prevails.", true)]
    [InlineData("If the Danish text differs, the English text prevails.", false)]
    [InlineData("The club pays for the translation of Danish chess books.", false)]
    public void A_translation_gets_no_motion(string rule, bool isTranslation) =>
        Assert.Equal(isTranslation, Removal($"{Plain}|Article V. Language|{rule}") is null);

    [Theory]
    [InlineData("The votes of rooks and of pawns are counted separately.")]
    [InlineData("Votes shall be by postal ballot.")]
    public void No_removal_is_drafted_against_the_way_to_vote(string rule) => Assert.Null(Removal($"{Plain}|Article V. Voting|{rule}"));

    [Fact]
    public void A_quorum_of_all_is_not_one_of_whoever_comes() =>
        Assert.NotEqual(
            "any",
            DraftOf(
                "# Rules|## 1. Meetings|The members elect the Board in May. A quorum for business shall consist of all founding members still alive."
            )
                .Page["members_quorum"]
                .Answer.Value.Text
        );

    [Fact]
    public void A_board_that_only_consents_cannot_amend()
    {
        const string rule = "The members may amend these rules by a three-quarters vote, with the consent of the Board.";
        var fact = DraftOf($"# Rules|## 1. Board|The members elect the Board.|## 2. Changes|{rule}").Page["board_amends"];

        Assert.DoesNotContain(fact.Others.Prepend(fact.Answer), answer => answer.Value.Text == "3/4");
    }

    [Fact]
    public void A_list_of_sections_that_opens_a_sentence_is_kept_whole() =>
        Assert.Contains(
            Read("# Rules|§ 7 Board|The members elect the Board.|§ 8 Changes|§ 2, § 5 and § 6 are changed only by all members.").Sentences,
            sentence => sentence.Text.StartsWith("§ 2, § 5", StringComparison.Ordinal)
        );

    [Fact]
    public void A_wait_between_proposal_and_ratification_comes_before_the_vote() =>
        Assert.Equal(Due.Ahead, Timing.Of("Three club nights pass between the proposal and the vote to ratify it."));

    [Fact]
    public void No_removal_is_drafted_for_seats_without_an_election()
    {
        var review = Reviewed(
            "# Rules|## 1. Board|The Board consists of five directors.|Directors are found by sounding out the members, for three years."
                + "|## 2. Meetings|The members shall meet at an annual meeting.|## 3. Changes|These rules may be amended by two-thirds of the members.",
            "board_chosen_by=members=Directors are found by sounding out",
            "members_remove=silent="
        );

        Assert.Contains("found no election", Point(review, "TEN001:Board").WhyNoMotion, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "board_removes=2/3",
        "Two thirds of the Board may censure a director, and an EGM then settles the matter.",
        "Another body may have a say"
    )]
    [InlineData("members_remove=yes", "Ten members may call a meeting to impeach a director.", "Another body may have a say")]
    [InlineData(
        "members_remove=2/3",
        "A special meeting may remove a director by a two-thirds vote.",
        "To demand a special meeting, hand in signatures: 9."
    )]
    public void The_steps_to_remove_leave_out_no_meeting(string answer, string rule, string step)
    {
        var draft = DraftOf(
            $"# Rules|## 1. Board|The Board consists of five directors.|## 2. Bells|Any nine members may demand a meeting.|## 3. Removal|{rule}",
            "members_remove=silent=",
            "members_call_meeting=9=Any nine members may demand",
            $"{answer}={rule}"
        );
        var asked = Inquiry.About(InquiryKind.Steps, Procedure.ForumFor("remove", Forum.Unknown, draft.Page), "remove");

        Assert.Contains(Procedure.For(new(draft.Source, draft.Page), asked).Steps, s => s.Text.Contains(step, StringComparison.Ordinal));
    }

    [Fact]
    public void An_appeal_to_a_special_meeting_is_no_second_vote()
    {
        const string rule = "The Board may expel a member by a two-thirds vote, and the member may appeal to an EGM.";
        var draft = DraftOf($"# Rules|## 1. Board|The Board consists of five directors.|## 2. Members|{rule}", $"expelled_by=board={rule}");

        var steps = Procedure.For(new(draft.Source, draft.Page), Inquiry.About(InquiryKind.Steps, Forum.Board, "expel")).Steps;

        Assert.Matches("^Put it to .*the Board", Assert.Single(steps, step => step.Text.StartsWith("Put", StringComparison.Ordinal)).Text);
        Assert.DoesNotContain(steps, step => step.Text.Contains("special meeting", StringComparison.Ordinal));
    }

    [Fact]
    public void Days_stay_clear_if_that_word_comes_before_the_figure() =>
        Assert.Contains(
            "21 clear days",
            Removal($"{WithQuorum} It is called on a notice of clear 21 days.|{ByTwoThirds}").Needs,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_name_that_is_only_guessed_is_in_no_step()
    {
        var draft = DraftOf(Plain, "members_amend=2/3=may be amended by two-thirds");
        var page = draft.Page with { Names = draft.Page.Names with { Members = "Patrons" }, NamesCertainty = Certainty.PleaseCheck };

        Assert.Contains("to the members.", Vote(page), StringComparison.Ordinal);
        Assert.Contains("to the Patrons.", Vote(page with { NamesCertainty = Certainty.Confirmed }), StringComparison.Ordinal);
        Assert.True(PageWording.SheetOf(page).BearsOut("members present"));

        string Vote(RulesPage named) => Procedure.ToAmend(new(draft.Source, named)).Steps[^2].Text;
    }

    [Theory]
    [InlineData(false, "Only the members may vote.")]
    [InlineData(true, "Only the Patrons may vote.")]
    public void A_motion_has_a_name_for_the_members_only_if_that_is_sure(bool isSure, string words)
    {
        var draft = DraftOf(Plain, "members_amend=2/3=may be amended by two-thirds", "has_members=yes=The members shall meet");
        var page = draft.Page with { NamesCertainty = isSure ? Certainty.Sure : Certainty.PleaseCheck };
        var patrons = draft.Scenario.Charter.Organs.First(body => body.Count is not null) with { Name = "Patrons" };

        var names = new OwnWords(new(draft.ReviewSource with { Sheet = PageWording.SheetOf(page) }), [patrons]);

        Assert.Equal(words, names.Say("Only the Patrons may vote."));
    }

    [Theory]
    [InlineData("PART - 1", "PART - 2", "Part 2, paragraph 1")]
    [InlineData("SECTION: 1 Money", "SECTION: 2 Books", "Section 2, paragraph 1")]
    [InlineData("ARTICLE. I MONEY", "ARTICLE. II BOOKS", "Article II, paragraph 1")]
    [InlineData("MONEY", "Chapter - 10 Members", "clause 1 under “Chapter - 10 Members”")]
    [InlineData("MONEY", "BOOKS", "clause 1 under “BOOKS”")]
    [InlineData("MONEY", "ALDER CLUB 2 - BOOKS", "clause 1 under “2 - BOOKS”")]
    public void A_number_that_is_used_twice_is_cited_with_its_part(string first, string second, string citation)
    {
        var document = Read(
            $"# Rules|## {first}|1. Dues are paid in March.|2. The members elect the Board.|## {second}|1. Books are lent for a week.|2. Lost books are paid for."
        );

        var books = document.Sentences.Single(s => s.Text.StartsWith("Books are", StringComparison.Ordinal));

        Assert.Equal(citation, ClausePlaces.Of(document)[books.Id].Citation);
    }

    [Fact]
    public void A_heading_that_is_used_twice_is_cited_with_the_one_above()
    {
        var document = Read(
            "# Rules|The members elect the Board.|## Clocks|### Loans|Clocks are lent for a day.|## Books|### Loans|Books are lent for a week."
        );

        Assert.Equal("the section “Loans” under “Books”", ClausePlaces.Of(document)[document.Sentences[^1].Id].Citation);
    }

    [Theory]
    [InlineData("The present articles bind every member.", "articles")]
    [InlineData("Bylaws of 1990.|Amendments to the Articles need a vote.", "bylaws")]
    [InlineData("Members accept these rules. Alterations to the Constitution need a vote.", "constitution")]
    public void A_motion_calls_the_document_by_its_own_name(string text, string name) =>
        Assert.Equal(name, Instruments.In(Read($"# Alder Club|{text}|The members elect the Board.")).Single().Instrument.Name);

    [Theory]
    [InlineData("A notice of a vote goes to each member ten days ahead.")]
    [InlineData("A debtor shall automatically cease to be a member.")]
    [InlineData("A membership is automatically ended by death.")]
    public void A_rule_that_is_not_for_newcomers_does_not_stop_a_wait(string rule) =>
        Assert.Null(Contradicts(members => new WaitingPeriod(members, new(90, TimeUnit.Days)), rule));

    [Theory]
    [InlineData("Two first-year delegates are elected in September.")]
    [InlineData("Every enrolled pupil is a member.")]
    public void No_wait_is_moved_that_would_shut_out_those_for_whom_the_rules_provide(string rule) =>
        Assert.Equal(rule, Contradicts(members => new WaitingPeriod(members, new(90, TimeUnit.Days)), rule));

    [Fact]
    public void A_quorum_from_which_a_grave_vote_is_counted_is_found()
    {
        const string rule = "A director may be removed by two thirds of a quorum.";
        var text = new Manuscript(DraftOf($"{BoardOnly}1.2 Three directors are a quorum.|1.3 {rule}").ReviewSource);

        Assert.Equal(rule, Contradictions.CountsFromQuorum(text, [])?.Text);
    }

    [Fact]
    public void A_ballot_for_changes_to_the_rules_is_among_the_steps() =>
        Assert.Contains(
            BoardSteps(
                "2.1 The Board may amend these rules.|## 3. Voting|3.1 Ballots will be used to elect officers and to adopt changes to the rules."
            ),
            step => step.Clauses.Any(clause => clause.Quote.Contains("Ballots", StringComparison.Ordinal))
        );

    [Fact]
    public void A_last_clause_goes_before_the_appendices()
    {
        var document = Read(
            "# Rules|1. Dues are paid in March.|2. The members elect the Board.|## Appendix A: Clocks|Clocks are wound on Fridays."
        );

        Assert.Equal(
            "a new clause after the last one before Appendix A, numbered in sequence",
            Instruments.In(document).Single().Instrument.NewClause
        );
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(" The Board is composed of the warden of each member library.", false)]
    [InlineData(" A lone candidate is seated by acclamation.", false)]
    public void No_majority_is_moved_for_an_election_that_may_have_no_vote(string exception, bool hasMotion)
    {
        var review = Reviewed(
            $"{BoardOnly}1.2 The Board elects the directors for two years.{exception}",
            "has_members=no=The club has no members",
            "board_chosen_by=board=The Board elects the directors",
            "board_term=24=The Board elects the directors",
            "board_size=5=consists of five directors"
        );

        Assert.Equal(hasMotion, Point(review, "CAP001:Board").Motion is not null);
    }

    [Fact]
    public void No_petition_is_moved_where_one_member_may_nominate_from_the_floor()
    {
        var review = ReviewOf(
            $"{Plain}|Article V. Elections|The Board shall nominate the candidates for the Board.|Article VI. Order|Robert's Rules of Order govern the club.",
            "nominated_by=board=The Board shall nominate"
        );

        Assert.Contains("nominate from the floor", Point(review, "BAL001:Board").WhyNoMotion, StringComparison.Ordinal);
    }

    [Fact]
    public void An_amendment_of_the_budget_is_no_step() =>
        Assert.DoesNotContain(
            "budget",
            Removal($"{Plain}|Article V. Money|The Board must approve amendments to the budget.").Needs,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_vote_by_ballot_has_no_meeting()
    {
        var needs = Removal(
            $"{WithQuorum}|{ByTwoThirds.Replace("present", "in balloting run by the Board", StringComparison.Ordinal)}"
        ).Needs;

        Assert.Contains("Put it to the Members by ballot", needs, StringComparison.Ordinal);
        Assert.Contains("If it goes to a meeting, have a quorum", needs, StringComparison.Ordinal);
    }

    [Fact]
    public void The_quorum_for_elections_is_not_given_for_an_amendment()
    {
        var review = ReviewOf(
            $"{MotionPlaceFacts.Meetings} The quorum for elections is twenty percent of the members.|{ByTwoThirds}",
            "members_quorum=20%=twenty percent of the members"
        );

        Assert.DoesNotContain("for elections", Point(review, "TEN001:Board").Motion!.Needs, StringComparison.Ordinal);
    }

    [Fact]
    public void A_turnout_and_a_notice_for_elections_are_not_given_for_an_amendment()
    {
        var review = ReviewOf(
            $"{MotionPlaceFacts.Meetings} At least nine members must be in attendance to hold an election. "
                + $"An election at a meeting needs notice of 40 days.|{ByTwoThirds}",
            "members_quorum=9=At least nine members"
        );

        Assert.DoesNotContain("n election", Point(review, "TEN001:Board").Motion!.Needs, StringComparison.Ordinal);
    }

    [Fact]
    public void A_turnout_is_not_given_as_the_majority()
    {
        var steps = BoardSteps(
            "2.1 The Board may amend these rules.|2.2 For an amendment, 70% of the directors are required to be present."
        );

        Assert.DoesNotContain("needs 70%", steps[^2].Text, StringComparison.Ordinal);
        Assert.Contains(steps.SelectMany(step => step.Clauses), clause => clause.Quote.Contains("70%", StringComparison.Ordinal));
    }

    [Fact]
    public void Without_members_the_notice_of_a_meeting_is_for_the_board() =>
        Assert.Contains(
            BoardSteps(
                "2.1 The Board may amend these rules.|## 3. Meetings|3.1 Notice of a regular meeting goes to each member at least twelve days before it."
            ),
            step =>
                step.Text.StartsWith("Give notice", StringComparison.Ordinal)
                && step.Clauses is [var only]
                && only.Quote.Contains("twelve days", StringComparison.Ordinal)
        );

    [Fact]
    public void A_vote_of_all_says_all_once() =>
        Assert.Equal("all who may vote, present or not", new RequiredCount(new(1, 1)) { Base = MajorityBase.Members }.AsVote);

    [Fact]
    public void The_steps_leave_no_gap_in_the_clause()
    {
        var draft = DraftOf(
            $"{BoardOnly}## 2. General|2.1 A director may be removed by two thirds of the Board.|2.2 The clerk first sounds the gong.|2.3 A director who is removed gives back the keys.",
            "board_removes=2/3=A director may be removed by two thirds"
        );

        var steps = Ask.About(draft).Answer(Ask.Read(draft, "How do we remove a director?")).Steps;

        Assert.Contains(steps.SelectMany(step => step.Clauses), clause => clause.Quote.Contains("gong", StringComparison.Ordinal));
    }

    [Fact]
    public void A_quotation_that_stands_twice_is_taken_from_the_clause_on_the_subject()
    {
        var draft = DraftOf(
            "# Rules|1. The members elect a Board of five.|2. Patrons are named by two thirds of the members present.|3. These rules may be amended by two thirds of the members present.",
            "members_amend=2/3=two thirds of the members present"
        );

        Assert.Equal("clause 3", Assert.Single(draft.Page["members_amend"].Answer.Passages).Citation);
    }

    [Fact]
    public void A_constitution_keeps_its_name_although_one_article_holds_the_by_laws()
    {
        var document = Read(
            "# Constitution of the Alder Club|## Article 1. Board|The members elect a Board of five.|## Article 2. By-laws|These by-laws may be amended by the members."
        );

        Assert.Equal("Constitution", Assert.Single(Instruments.In(document)).Instrument.Name);
    }

    private static string? Contradicts(Func<OrganId, Rule> rule, string sentence)
    {
        var text = new Manuscript(DraftOf($"{BoardOnly}1.2 {sentence}").ReviewSource);
        return Contradictions.Clear(rule(default), text, new(text), [])?.Text;
    }

    private static DraftMotion Removal(string rest) => Point(ReviewOf(rest), "TEN001:Board").Motion!;

    private static ProcedureStep[] BoardSteps(string amending)
    {
        var draft = DraftOf(
            $"{BoardOnly}## 2. Amendments|{amending}",
            "has_members=no=The club has no members",
            "board_amends=yes=The Board may amend",
            "members_amend=silent="
        );
        return [.. Procedure.ToAmend(new(draft.Source, draft.Page)).Steps];
    }

    private static ImportedDocument Read(string text) =>
        Import.Read(Encoding.UTF8.GetBytes(text.Replace("|", "\n\n", StringComparison.Ordinal)), "rules.md");

    // An answer is written as id=value=quotation.
    internal static ScenarioDraft DraftOf(string text, params string[] answers)
    {
        var confirmed = SavedAnswers.None.Confirmed;
        foreach (var parts in answers.Select(answer => answer.Split('=')))
            confirmed = confirmed.SetItem(parts[0], new(parts[1], parts[2].Length > 0 ? [parts[2]] : []));
        return Import.Draft(
            Read(text),
            new(new(2027, 1, 4))
            {
                Law = ImportChoices.NoLaw,
                Answers = new() { Confirmed = confirmed },
            }
        );
    }

    private static ByLawReview Reviewed(string text, params string[] answers)
    {
        var cancel = TestContext.Current.CancellationToken;
        return Review.AddTo(Lint.Document(DraftOf(text, answers), "rules.md", [], cancel), cancel).Review!;
    }
}
