using static Apparat.Tests.ChessClub;

namespace Apparat.Tests;

/// <summary>A motion goes where its subject stands, and cites only numbers that the document prints.</summary>
public sealed class MotionPlaceFacts
{
    [Fact]
    public void By_laws_that_follow_a_constitution_are_cited_by_their_own_name_and_numbers()
    {
        var both = ByTwoThirds.Replace("constitution may", "constitution and the By-Laws may", StringComparison.Ordinal);

        var motion = Point(
            ReviewOf($"{WithQuorum}|{both}|{AttachedByLaws}", "expelled_by=board=The Board may expel"),
            "CAP003:Board"
        ).Motion!;

        Assert.StartsWith("That the By-Laws be amended in clause 3 by adding", motion.Wording, StringComparison.Ordinal);
        Assert.Contains("[Article IV of the Constitution]", motion.Needs, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(AnnualMeeting, "a new paragraph at the end of Article III: “The quorum at a meeting of the members is")]
    [InlineData(
        "Article III. General Assembly|The General Assembly meets annually. The Board calls the General Assembly. Every member may speak at the General Assembly.",
        "at the end of Article III: “The quorum at a meeting of the General Assembly is"
    )]
    [Trait("Speed", "Slow")]
    public void A_quorum_goes_with_the_meetings_under_their_own_name(string meetings, string wording) =>
        Assert.Contains(wording, MissingQuorum($"{meetings}|{ByTwoThirds}").Motion!.Wording, StringComparison.Ordinal);

    [Fact]
    public void A_list_of_sections_that_opens_a_sentence_is_kept_whole() =>
        Assert.Contains(
            Read("# Rules|§ 7 Board|The members elect the Board.|§ 8 Changes|§ 2, § 5 and § 6 are changed only by all members.").Sentences,
            sentence => sentence.Text.StartsWith("§ 2, § 5", StringComparison.Ordinal)
        );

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

    [Fact]
    public void A_last_clause_goes_before_the_appendices()
    {
        var document = Read(
            "# Rules|1. Dues are paid in March.|2. The members elect the Board.|## Appendix A: Clocks|Clocks are wound on Fridays."
        );

        Assert.Equal(
            "a new clause after the last one before Appendix A, numbered in sequence",
            InstrumentSplitter.In(document).Single().Instrument.NewClause
        );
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
            InstrumentSplitter
                .In(Read($"{command}{{Board}} The members elect the Board of the club.", "tex"))
                .Single()
                .Instrument.Doubt.Length > 0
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
    [InlineData("5.1 The Board may expel a member, but only if.|5.1.1 The member was heard.")]
    [InlineData("5.1 The Board may expel a member. These are the grounds:|GROUNDS|Cheating is a ground.")]
    public void New_words_do_not_part_a_sentence_from_its_items(string rules) =>
        Assert.Contains(
            "by adding a new",
            Point(ReviewOf($"{Plain}|Article V. Leaving|{rules}", "expelled_by=board=The Board may expel"), "CAP003:Board").Motion!.Wording,
            StringComparison.Ordinal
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
    public void A_tab_that_holds_its_panel_keeps_its_words() =>
        Assert.Contains(
            Read("<div role=tab aria-controls=p><div role=tabpanel id=p><p>The members elect the Board.</div></div>", "html").Sentences,
            sentence => sentence.Text == "The members elect the Board."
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
}
