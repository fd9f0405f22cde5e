using static Apparat.Tests.ChessClub;

namespace Apparat.Tests;

/// <summary>The steps to a vote name every clause that could void it, and none on another matter.</summary>
public sealed class StepClauseFacts
{
    [Fact]
    public void Seven_steps_keep_the_notice_the_consent_and_a_higher_majority()
    {
        var steps = StepsToAmend(
            $"{WithQuorum} {ShortNotice}|{ByTwoThirds} An amendment must be proposed by a petition signed by twenty members. "
                + "It must be submitted to the Secretary at least 40 days before the meeting. "
                + "Notice of the amendment must be sent to each member at least 10 days before the meeting. "
                + "An amendment of the aims must be passed by three-fourths of the members present. "
                + "No amendment takes effect until approved by the National Council."
        );

        Assert.Equal(7, steps.Count(step => step.Due != StepTiming.Reading));
        Assert.All(["3 days", "National Council", "three-fourths"], words =>
            Assert.Contains(steps, step => step.Text.Contains(words, StringComparison.Ordinal))
        );
    }

    [Fact]
    public void An_expulsion_by_a_third_body_is_not_put_to_the_members()
    {
        var draft = DraftOf(
            $"# Rules|{Plain}|Article V. Discipline|The President may expel a member.",
            "expelled_by=chair=may expel a member"
        );

        var steps = Procedure.For(new(draft.Source, draft.Page), Inquiry.About(InquiryKind.Steps, Forum.Members, Subject.Expel)).Steps;

        Assert.Equal(
            ["Put it to the President. The clause says “The President may expel a member”. [Article V]", "Read those clauses whole."],
            steps.Select(step => step.Text)
        );
    }

    [Fact]
    public void A_kind_of_meeting_that_the_clause_leaves_out_is_not_offered() =>
        Assert.DoesNotContain(
            StepsToAmend(
                $"{WithQuorum} {ShortNotice}|Notice of a special meeting shall be sent to each member at least seven days before it.|{ByTwoThirds[..^1]} at an annual or regular meeting."
            ),
            step => step.Text.Contains("special", StringComparison.Ordinal)
        );

    [Fact]
    public void What_follows_the_vote_gets_no_deadline_before_it() =>
        Assert.DoesNotContain(
            StepsToAmend($"{Plain} Once an amendment has been approved, it goes to the Dean at least two days before the next senate."),
            step => step.Due < StepTiming.AtTheVote && step.Text.Contains("Dean", StringComparison.Ordinal)
        );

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
    [InlineData(Plain + "|Article V. Dues|A member who owes dues is not entitled to vote.", "owes dues")]
    [InlineData(Plain + "|Article V. Absence|No member may hold more than one proxy.", "one proxy")]
    [InlineData(Plain + "|Article V. Calendar|The annual meeting shall be held on the first Monday of June.", "first Monday")]
    [InlineData(Plain + "|Article V. Members|Voting membership is open to those who own a clock.", "own a clock")]
    [Trait("Speed", "Slow")]
    public void A_clause_that_could_void_the_vote_is_named(string rules, string words) =>
        Assert.Contains(Steps(rules).SelectMany(step => step.Quotes), quote => quote.Contains(words, StringComparison.Ordinal));

    [Fact]
    public void Each_clause_of_a_list_of_references_is_named()
    {
        var draft = DraftOf(
            "# Rules|1. The members elect the Board.|2. The oldest rook blesses the parchment.|3. A bell rings thrice over the text.|4. These rules may be amended by two thirds of the members in the way of clauses 2 and 3.",
            "members_amend=2/3=may be amended by two thirds"
        );

        Assert.Equal(
            "Read those clauses whole, and also: on this decision, clauses 2 and 3.",
            Procedure.ToAmend(new(draft.Source, draft.Page)).Steps[^1].Text
        );
    }

    [Theory]
    [InlineData("If this constitution and the lease conflict, the lease shall prevail.", "lease")]
    [InlineData("If the club is dissolved, its clocks shall go to a school.", "clocks")]
    [InlineData("An amendment of the standing orders must be approved by the Board.", "standing orders")]
    [InlineData("|Article V. Orders|The standing orders may be amended. Each amendment shall be posted in the hall.", "the hall")]
    [InlineData("Motions other than amendments need a majority.", "Motions other")]
    public void A_sentence_on_something_else_is_no_condition(string rule, string words) =>
        Assert.DoesNotContain(
            Removal($"{Plain} {rule}")
                .Steps.Where(step => !step.Text.StartsWith("Read the rest", StringComparison.Ordinal))
                .SelectMany(step => step.Quotes),
            quote => quote.Contains(words, StringComparison.Ordinal)
        );

    [Fact]
    public void A_ballot_for_changes_to_the_rules_is_among_the_steps() =>
        Assert.Contains(
            BoardSteps(
                "2.1 The Board may amend these rules.|## 3. Voting|3.1 Ballots will be used to elect officers and to adopt changes to the rules."
            ),
            step => step.Clauses.Any(clause => clause.Quote.Contains("Ballots", StringComparison.Ordinal))
        );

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
    public void The_steps_leave_no_gap_in_the_clause()
    {
        var draft = DraftOf(
            $"{BoardOnly}## 2. General|2.1 A director may be removed by two thirds of the Board.|2.2 The clerk first sounds the gong.|2.3 A director who is removed gives back the keys.",
            "board_removes=2/3=A director may be removed by two thirds"
        );

        var steps = Answerers.For(draft).Answer(MemberQuestions.Read(draft.Reading, "How do we remove a director?")).Steps;

        Assert.Contains(steps.SelectMany(step => step.Clauses), clause => clause.Quote.Contains("gong", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Notice of a meeting is given as the county prescribes.")]
    [InlineData("Robert's Rules of Order govern the club.")]
    public void Where_a_figure_is_missing_the_words_that_may_lead_to_one_are_to_be_read(string rule) =>
        Assert.Contains(
            StepsToAmend($"{AnnualMeeting} {rule}|{ByTwoThirds}", "members_quorum=silent=", "notice_days=silent=")
                .SelectMany(step => step.Clauses),
            clause => clause.Quote == rule
        );

    [Theory]
    [InlineData("|If the club is dissolved, its clocks go to a school.", "clocks")]
    [InlineData("|These rules were last amended in June of 1990.", "1990")]
    [InlineData(
        "|Article V. Order|The agenda of a meeting shall include:|(a) the lighting of the old lamp before all else;|(b) songs.",
        "lamp"
    )]
    public void A_paragraph_on_something_else_is_not_quoted(string rest, string words) =>
        Assert.DoesNotContain(StepsToAmend(Plain + rest).SelectMany(step => step.Clauses), clause =>
            clause.Quote.Contains(words, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("# Rules|### 1.1 Name|The name is Rooks.|2. Changes\n---|### 2.1 Amendments", "clause 2.1")]
    [InlineData(
        "## 1. Name|## 2. Aims|## 3. Dues|## 4. Colours|## 5. Amendments|## 6. Seal|1. Name|The name is Rooks.|2. Aims|The club shall play.|3. Dues|Dues are yearly.|4. Colours|They are red.|5. Amendments",
        "clause 5"
    )]
    public void A_step_cites_the_number_that_stands_above_its_sentence(string before, string place)
    {
        var draft = DraftOf(
            $"{before}|These rules may be amended by two thirds of the members present.",
            "members_amend=2/3=may be amended by two thirds"
        );

        var vote = Procedure.ToAmend(new(draft.Source, draft.Page)).Steps[^2];

        Assert.EndsWith($"[{place}]", vote.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void A_quorum_without_a_figure_is_quoted() =>
        Assert.Contains(
            "thrice",
            Step("Have a quorum", $"Article II. Meetings|Its quorum is thrice the number of filled committee posts.|{ByTwoThirds}").Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("### Impeachment procedure|The Secretary first gives a spoken warning.", "spoken warning")]
    [InlineData("- The person concerned waits in the porch.", "porch")]
    public void The_steps_to_remove_quote_what_stands_beside_the_power(string rest, string words)
    {
        var draft = DraftOf(
            $"# Constitution|## 1. Board|The members elect a Board of five directors.|## 2. Leaving|- A director may be expelled by two thirds of the Board.|{rest}",
            "board_removes=2/3=expelled by two thirds",
            "members_remove=silent="
        );

        var steps = Procedure.For(new(draft.Source, draft.Page), Inquiry.About(InquiryKind.Steps, Forum.Board, Subject.Remove)).Steps;

        Assert.Contains(steps.SelectMany(step => step.Clauses), clause => clause.Quote.Contains(words, StringComparison.Ordinal));
    }

    [Fact]
    public void A_step_quotes_no_markup() =>
        Assert.DoesNotContain(
            Steps(
                    $"{Plain} An amendment must be sent out seven days before the meeting:|#. by letter to each member, or|#. by a poster in the hall."
                )
                .SelectMany(step => step.Quotes),
            quote => quote.Contains('#', StringComparison.Ordinal)
        );
}
