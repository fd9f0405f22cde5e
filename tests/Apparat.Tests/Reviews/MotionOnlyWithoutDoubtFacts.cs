using System.Text;
using Apparat.Importing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Citing;
using Apparat.Reviewing.Motions;
using static Apparat.Tests.MotionFacts;
using static Apparat.Tests.MotionPlaceFacts;

namespace Apparat.Tests;

/// <summary>A motion is offered, and a step gives a body or a figure, only where the document leaves no doubt.</summary>
public sealed class MotionOnlyWithoutDoubtFacts
{
    private const string ByTwoThirds = MotionPlaceFacts.Amending;
    private const string Meeting = MotionPlaceFacts.Meetings;
    private const string Plain = WithQuorum + "|" + ByTwoThirds;

    [Theory]
    [InlineData("md", "# Rules\n## Books\n1. The members elect the Board.\n2. Books are lent for a week.", "clause 2")]
    [InlineData("md", "# Rules\n## Books\n1. The members elect the Board.\n1. Books are lent for a week.", "the section “Books”")]
    [InlineData("md", "# Rules\n## 4. Loans\n1. The members elect the Board.\n2. Books are lent for a week.", "clause 4")]
    [InlineData(
        "html",
        "<h1>Rules</h1><h2>Article 4. Loans</h2><ol><li>The members elect the Board.<li>Books are lent for a week.</ol>",
        "Article 4"
    )]
    [InlineData(
        "rst",
        "Rules\n=====\n\nLoans\n-----\n\n#. The members elect the Board.\n#. Books are lent for a week.",
        "the section “Loans”"
    )]
    [InlineData(
        "tex",
        @"\section{Loans}\begin{enumerate}\item The members elect the Board.\item Books are lent for a week.\end{enumerate}",
        "the section “Loans”"
    )]
    public void Only_a_number_that_the_document_prints_is_cited(string format, string text, string citation)
    {
        var document = Read(text, format);

        Assert.Equal(citation, ClausePlaces.Of(document)[document.Sentences[^1].Id].Citation);
    }

    [Theory]
    [InlineData(@"\section", false)]
    [InlineData(@"\stanza", true)]
    public void Unknown_commands_leave_the_places_in_doubt(string command, bool isInDoubt) =>
        Assert.Equal(
            isInDoubt,
            Instruments.In(Read($"{command}{{Board}} The members elect the Board of the club.", "tex")).Single().Instrument.Doubt.Length > 0
        );

    [Fact]
    public void A_paragraph_after_a_list_is_not_taken_for_its_last_item()
    {
        var document = Read(
            "## 8. Loans\n\nThe members elect the Board.\n\na) Clocks are lent for a day;\n\nb) books are lent for a week.\n\nAny meeting may decide however few come.",
            "md"
        );

        Assert.True(ClausePlaces.Of(document)[document.Sentences[^1].Id].IsLoose);
    }

    [Theory]
    [InlineData("Article V. Clocks|Clocks are lent as these bylaws say.", 0)]
    [InlineData("HOUSE RULES", 16)]
    public void No_motion_is_offered_for_a_file_that_may_hold_two_sets_of_rules(string rest, int sentences)
    {
        var shelves = string.Concat(Enumerable.Range(1, sentences).Select(shelf => $"|Shelf {shelf} is dusted every week."));

        var point = Point(ReviewOf($"{Plain}|{rest}{shelves}"), "TEN001:Board");

        Assert.Contains("more than one set of rules", point.WhyNoMotion, StringComparison.Ordinal);
        Assert.Contains("The rule to draft is: “The members may remove", point.WhyNoMotion, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("A meeting can decide if and only if the bell was rung.")]
    [InlineData("At an adjourned meeting those present may go on.")]
    [InlineData("A second meeting decides regardless of the number who come.")]
    public void No_quorum_is_moved_beside_another_rule_on_who_can_decide(string rule) =>
        Assert.Contains(
            "might contradict",
            Point(ReviewOf($"{Meeting} {rule}|{ByTwoThirds}", "members_quorum=silent="), "GAP004:Members").WhyNoMotion,
            StringComparison.Ordinal
        );

    [Fact]
    public void No_removal_is_moved_beside_a_set_way_to_remove() =>
        Assert.Null(
            Point(ReviewOf($"{Plain}|Article V. Leaving|A director is removed by the procedure of the county."), "TEN001:Board").Motion
        );

    [Theory]
    [InlineData("The Board may expel a member. The next annual meeting looks at the case.", "The Board may expel")]
    [InlineData("The Board may revoke the place of a member in the first team.", "The Board may revoke")]
    public void An_appeal_needs_a_clause_on_membership_that_has_no_second_look(string rules, string quote) =>
        Assert.Null(Point(ReviewOf($"{Plain}|Article V. Matches|{rules}", $"expelled_by=board={quote}"), "CAP003:Board").Motion);

    [Theory]
    [InlineData("5.1 The Board may expel a member, but only if.|5.1.1 The member was heard.")]
    [InlineData("5.1 The Board may expel a member. These are the grounds:|GROUNDS|Cheating is a ground.")]
    public void New_words_do_not_part_a_sentence_from_its_items(string rules) =>
        Assert.Contains(
            "by adding a new",
            Point(ReviewOf($"{Plain}|Article V. Leaving|{rules}", "expelled_by=board=The Board may expel"), "CAP003:Board").Motion!.Wording,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_visit_to_a_convention_is_no_meeting_of_the_members() =>
        Assert.DoesNotContain("of-members", Manuscript.Read("The clerk books a stall at fairs and conventions."));

    [Theory]
    [InlineData("The Board may amend this constitution, but two-thirds of the members may overturn that.", false)]
    [InlineData("The Board may amend this constitution. Each change is ratified by two-thirds of the members.", false)]
    [InlineData("The Board may amend this constitution. So may two-thirds of the members.", true)]
    public void A_body_that_only_has_a_second_say_is_not_the_one_that_adopts(string rules, bool isPlain)
    {
        string[] answers = ["board_amends=yes=The Board may amend", "members_amend=2/3=two-thirds of the members"];
        var rest = $"{WithQuorum}|Article IV. Amendments|{rules}";

        var vote = Step("Put it", rest, answers);

        Assert.Equal(!isPlain, vote.Text.Contains("Another body may have a say", StringComparison.Ordinal));

        Assert.Equal(isPlain, Point(ReviewOf(rest, answers), "TEN001:Board").Motion is not null);
    }

    [Theory]
    [InlineData("Notice of a meeting is given as the county prescribes.")]
    [InlineData("Robert's Rules of Order govern the club.")]
    public void Where_a_figure_is_missing_the_words_that_may_lead_to_one_are_to_be_read(string rule) =>
        Assert.Contains(
            Steps($"{Meeting} {rule}|{ByTwoThirds}", "members_quorum=silent=", "notice_days=silent=").SelectMany(step => step.Clauses),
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
        Assert.DoesNotContain(
            Steps(Plain + rest).SelectMany(step => step.Clauses),
            clause => clause.Quote.Contains(words, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData(
        "Section 1: Tea is free.|Section 1: Cake is not.|Section 1: The members elect the Board.|Section 2: Books are lent.",
        "Section 2"
    )]
    [InlineData("(1) The members elect the Board.|(2) Books are lent.", "clause (2)")]
    public void A_number_that_is_one_of_many_lists_is_cited_with_its_first_words(string text, string number)
    {
        var document = Read(text.Replace("|", "\n\n", StringComparison.Ordinal), "txt");

        Assert.StartsWith(
            $"{number} (which begins “Books",
            ClausePlaces.Of(document)[document.Sentences[^1].Id].Citation,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_quorum_without_a_figure_is_quoted() =>
        Assert.Contains(
            "thrice",
            Step(
                "Apparat found no quorum",
                $"Article II. Meetings|Its quorum is thrice the number of filled committee posts.|{ByTwoThirds}"
            )
                .Clauses[0]
                .Quote,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_tab_that_holds_its_panel_keeps_its_words() =>
        Assert.Contains(
            Read("<div role=tab aria-controls=p><div role=tabpanel id=p><p>The members elect the Board.</div></div>", "html").Sentences,
            sentence => sentence.Text == "The members elect the Board."
        );

    [Fact]
    public void A_power_to_amend_or_annul_is_the_members_own() =>
        Assert.DoesNotContain(
            "Another body",
            Step(
                "Put it",
                $"{WithQuorum}|Article IV. Amendments|This constitution may be amended by two-thirds of the members, who may alter or annul any part.",
                "members_amend=2/3=may be amended by two-thirds of the members"
            ).Text,
            StringComparison.Ordinal
        );

    [Fact]
    public void Tabs_are_the_headings_of_their_panels()
    {
        var document = Read(
            """
            <h1>Rules</h1>
            <button role=tab aria-controls=a>1. Board</button><button role=tab aria-controls=b>2. Loans</button>
            <div role=tabpanel id=a><p>The members elect the Board.</div>
            <div role=tabpanel id=b><p>Books are lent for a week.</div>
            """,
            "html"
        );

        Assert.Equal(["clause 1", "clause 2"], document.Sentences.Select(sentence => ClausePlaces.Of(document)[sentence.Id].Citation));
    }

    [Theory]
    [InlineData("### Impeachment procedure|The Secretary first gives a spoken warning.", "spoken warning")]
    [InlineData("- The person concerned waits in the porch.", "porch")]
    public void The_steps_to_remove_quote_what_stands_beside_the_power(string rest, string words)
    {
        var draft = MotionKeepsSafeguardsFacts.DraftOf(
            $"# Constitution|## 1. Board|The members elect a Board of five directors.|## 2. Leaving|- A director may be expelled by two thirds of the Board.|{rest}",
            "board_removes=2/3=expelled by two thirds",
            "members_remove=silent="
        );

        var steps = Procedure.For(new(draft.Source, draft.Page), Inquiry.About(InquiryKind.Steps, Forum.Board, "remove")).Steps;

        Assert.Contains(steps.SelectMany(step => step.Clauses), clause => clause.Quote.Contains(words, StringComparison.Ordinal));
    }

    [Fact]
    public void A_vote_is_not_tied_to_a_meeting_that_only_ends_its_effect() =>
        Assert.DoesNotContain(
            "at another",
            Step("Put it", $"{Plain[..^1]}, and the change holds until the next annual meeting.").Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("The name of the club is Springerbund.", "", "Springerbund: Bylaws")]
    [InlineData("The club shall be called 'Alder/Birch Chess Club'.", "", "Alder/Birch Chess Club: Bylaws")]
    [InlineData("The club exists under the 1911 Statutes of Birch Island.", "", "Bylaws of ________________________")]
    [InlineData("The Club is a place for chess.", "Alder Chess Society", "Alder Chess Society: Bylaws")]
    [InlineData("The Club is a place for chess.", "Seat of the Society", "Bylaws of ________________________")]
    public void The_notice_has_the_name_that_the_document_gives(string first, string heading, string title) =>
        Assert.Equal(title, NoticeTitle.Of("rules", ["bylaws"], [new("1", "", "", first)], heading));

    private static ImportedDocument Read(string text, string format) => Import.Read(Encoding.UTF8.GetBytes(text), $"rules.{format}");

    private static ProcedureStep Step(string start, string rest, params string[] answers) =>
        Assert.Single(Steps(rest, answers), step => step.Text.StartsWith(start, StringComparison.Ordinal));

    private static ProcedureStep[] Steps(string rest, params string[] answers)
    {
        var draft = MotionKeepsSafeguardsFacts.DraftOf(
            $"# Constitution|Article I. Board|The members elect a Board of five directors.|{rest}",
            ["members_amend=2/3=may be amended by two-thirds", "board_amends=silent=", .. answers]
        );
        return [.. Procedure.ToAmend(new(draft.Source, draft.Page)).Steps];
    }
}
