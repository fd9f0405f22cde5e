using static Apparat.Tests.ProposalSamples;

namespace Apparat.Tests;

public sealed class ResolutionFacts
{
    private const string ThreeYears = "-4 | +4 Each director serves for three years.";
    private const string Appointed = "-3 | +3 The Chair appoints the directors.";

    [Theory]
    [InlineData("In section 4, strike \"one year\" and insert \"three years\".")]
    [InlineData("In section 4, strike “one year” and insert “three years.”")]
    [InlineData("In section 4, strike \"one year,\" and insert \"three years.\"")]
    [InlineData("In clause 4, delete 'one year' and substitute 'three years'.")]
    [InlineData("Rule 4: replace ‘one year’ with ‘three years’")]
    [InlineData("By-law 4 is amended by striking out the words \"one year\" and inserting in lieu thereof the words \"three years\".")]
    [InlineData("I move to amend Section 4 of the Bylaws by deleting \"one year\" and replacing it with \"three years\".")]
    [InlineData("RESOLVED, that § 4 of the Bylaws of the Harbour Choir be amended by substituting \"three years\" for \"one year\".")]
    [InlineData("That in rule 4, for \"one year\" substitute \"three years\".")]
    [InlineData("Change \"one year\" to \"three years\" in Section 4.")]
    [InlineData("The words \"one year\" in section 4 are replaced by \"three years\".")]
    [InlineData("Strike \"one year\" and insert \"three years\".")]
    [InlineData("Section 4. Strike \"one year\" and insert \"three years\".")]
    [InlineData("Section 1. Section 4 of the bylaws is hereby amended by striking \"one year\" and inserting \"three years\".")]
    [InlineData(
        "Section 4 is amended as follows:\n\n(a) by striking \"one\" and inserting \"three\"; and\n\n(b) by striking \"year\" and inserting \"years\"."
    )]
    [InlineData("Amendment to Section 4\n\nDelete:\n\none year\n\nand insert:\n\nthree years")]
    [InlineData("1. Term of office. In section 4 (Term), strike \"one year\" and insert \"three years\".")]
    [InlineData(
        "In section 4, strike \"one year\" and insert \"three years\", so that it reads: \"Each director serves for three years.\""
    )]
    [InlineData(
        "Whereas one year is short; now, therefore, be it resolved that section 4 be amended by striking \"one year\" and inserting \"three years\"."
    )]
    public void Words_are_replaced(string resolution) => AssertChanges(Choir, resolution, ThreeYears);

    [Theory]
    [InlineData("Section 3 is amended to read: The Chair appoints the directors.")]
    [InlineData("Section 3 is amended to read as follows:\n\n\"3. The Chair appoints the directors.\"")]
    [InlineData("Amend Section 3 to read as follows.\n\nSection 3. The Chair appoints the directors.")]
    [InlineData("Section 3 is deleted in its entirety and replaced with the following: “The Chair appoints the directors.”")]
    [InlineData(
        "Section 3 of the Bylaws is hereby amended and restated in its entirety to read as follows: The Chair appoints the directors."
    )]
    [InlineData("Delete clause 3 and substitute:\n\n3. The Chair appoints the directors.\n\nRationale: Elections are a burden. Few vote.")]
    [InlineData("Replace rule 3 with: 'The Chair appoints the directors.'")]
    [InlineData("Section 3 shall read: The Chair appoints the directors.\n\nAda Moss, Secretary\n\n4 March 2027")]
    [InlineData("Section 3 is amended as follows:\n\n3. The Chair appoints the directors.")]
    [InlineData("Section 3 is amended to read: The ~~directors are elected by the members~~ Chair appoints the directors.")]
    public void A_section_is_restated(string resolution) => AssertChanges(Choir, resolution, Appointed);

    [Theory]
    [InlineData("Section 5 is repealed.", "-5")]
    [InlineData(
        "In section 2, strike \"The\" before \"Board has\" and insert \"Our.\"",
        "-2 | +2 Our Board has five directors. The Board elects the Chair."
    )]
    [InlineData(
        "In section 5, strike \"a director,\" and insert \"the Chair.\"",
        "-5 | +5 The members may remove the Chair, and the members may fill the seat."
    )]
    [InlineData("In section 4, strike \"for one year.\"", "-4 | +4 Each director serves.")]
    [InlineData("Delete sections 4 and 6.", "-4 | -6")]
    [InlineData("Sections 3 through 5 are repealed.", "-3 | -4 | -5")]
    [InlineData("In section 1, insert \"adult\" after \"Any\".", "-1 | +1 Any adult singer who pays the dues is a member.")]
    [InlineData("In section 1, before \"singer\" insert \"adult\".", "-1 | +1 Any adult singer who pays the dues is a member.")]
    [InlineData("In section 1, strike \"who pays the dues\".", "-1 | +1 Any singer is a member.")]
    [InlineData(
        "In section 4, add at the end: \"Nobody serves twice.\"",
        "-4 | +4 Each director serves for one year. Nobody serves twice."
    )]
    [InlineData(
        "Section 4 is amended by adding \"or until replaced\" at the end.",
        "-4 | +4 Each director serves for one year or until replaced."
    )]
    [InlineData("Strike the last sentence of section 2.", "-2 | +2 The Board has five directors.")]
    [InlineData(
        "The first sentence of section 2 is amended to read: \"The Board has six directors.\"",
        "-2 | +2 The Board has six directors. The Board elects the Chair."
    )]
    [InlineData(
        "In section 5, strike \"members\" each place it appears and insert \"altos\".",
        "-5 | +5 The altos may remove a director, and the altos may fill the seat."
    )]
    [InlineData(
        "In section 5, strike \"members\" after \"and the\" and insert \"altos\".",
        "-5 | +5 The members may remove a director, and the altos may fill the seat."
    )]
    [InlineData("Add a new section 8: The Chair hires the conductor.", "+8 The Chair hires the conductor.")]
    [InlineData(
        "The bylaws are amended by adding a new Section 8 to read as follows:\n\nSection 8. The Chair hires the conductor.",
        "+8 The Chair hires the conductor."
    )]
    [InlineData("After section 3, insert: \"3A. The Chair hires the conductor.\"", "+3A The Chair hires the conductor.")]
    [InlineData("After section 3, insert: \"The Chair hires the conductor.\"", "+3 The Chair hires the conductor.")]
    [InlineData(
        "Repeal section 6 and renumber the following sections accordingly.",
        "-6 | -7 | +6 These bylaws may be amended by a two-thirds vote of the members."
    )]
    [InlineData(
        "After section 6, insert a new section: \"The Chair presides.\"\n\nThe remaining sections are renumbered accordingly.",
        "-7 | +7 The Chair presides. | +8 These bylaws may be amended by a two-thirds vote of the members."
    )]
    [InlineData(
        "Section 3 is amended to read:\n\n\"The altos elect two directors.\n\n\"The \"Board\" elects the rest.\"",
        "-3 | +3 The altos elect two directors. | +3 The \"Board\" elects the rest."
    )]
    [InlineData(
        "Section 3 is amended to read:\n\nThe altos elect two directors.\n\nThe Board elects the rest.\n\nSection 5 is repealed.",
        "-3 | -5 | +3 The altos elect two directors. | +3 The Board elects the rest."
    )]
    [InlineData("Section 5 is repealed. Section 6 is repealed.", "-5 | -6")]
    [InlineData(
        "Section 7 is amended to read: These bylaws shall be amended by a vote of the Board. Section 6 may not be repealed.",
        "-7 | +7 These bylaws shall be amended by a vote of the Board. Section 6 may not be repealed."
    )]
    public void Instructions_change_what_they_name(string resolution, string changes) => AssertChanges(Choir, resolution, changes);

    [Theory]
    [InlineData("In Article II, Section 2(b), strike \"$500\" and insert \"$900\".", "-II.2(b) | +II.2(b) spend up to $900; and")]
    [InlineData(
        "In paragraph (b) of section 2 of article 2, strike \"500\" and insert \"900\".",
        "-II.2(b) | +II.2(b) spend up to $900; and"
    )]
    [InlineData("Article II (Committee), Section 2 is amended by deleting subsection (c).", "-II.2(c)")]
    [InlineData("Article II - Committee, Section 2(c) is amended to read: \"(c) hire staff.\"", "-II.2(c) | +II.2(c) hire staff.")]
    [InlineData(
        "Article I is amended as follows:\n\n1. Section 2 is repealed.\n\n2. In Section 1, strike \"Committee\" and insert \"Chair\".",
        "-I.1 | -I.2 | +I.1 The Chair admits members."
    )]
    [InlineData("Section 3 is amended to read: The Committee meets yearly.", "-II.3 | -II.3 | +II.3 The Committee meets yearly.")]
    [InlineData("Article II, Section 2 is amended by adding at the end: \"(d) sell seed.\"", "+II.2(d) sell seed.")]
    [InlineData(
        "Article I is amended by adding a new Section 3: \"Guests. A member may bring guests.\"",
        "+I.3 A member may bring guests."
    )]
    [InlineData(
        "Add a new Article IV:\n\nARTICLE IV - SEEDS\n\nSection 1. Store. The Committee keeps the seeds.",
        "+IV.1 The Committee keeps the seeds."
    )]
    [InlineData("Section 2 (Dues) is repealed.", "-I.2")]
    [InlineData("Article III is repealed.", "-III.1")]
    public void Articles_and_items_are_found(string resolution, string changes) => AssertChanges(Garden, resolution, changes);

    [Theory]
    [InlineData("In clause 3.2, replace \"Committee elects\" with \"members elect\".", "-3.2 | +3.2 The members elect the Captain.")]
    [InlineData("Insert new clause 2.2: The Captain hires the coach.", "+2.2 The Captain hires the coach.")]
    [InlineData("Add rule 4: Coaches. The Captain hires the coach.", "+4 The Captain hires the coach.")]
    [InlineData("Delete 1.2.", "-1.2")]
    [InlineData(
        "Delete rule 2 and renumber accordingly.",
        "-2.1 | -3.1 | -3.2 | +2.1 The members elect the Committee. | +2.2 The Committee elects the Captain."
    )]
    public void Dotted_numbers_are_found(string resolution, string changes) => AssertChanges(Rowing, resolution, changes);

    [Fact]
    public void A_restated_section_keeps_its_heading_unless_it_gets_another() =>
        Assert.Equal(
            Cited(
                Garden
                    .Replace("The members set the dues", "The Chair sets the dues")
                    .Replace("Vote. The members may amend", "Changes. The Chair may amend")
            ),
            Cited(
                Versions(
                    Garden,
                    "Article I, Section 2 is amended to read: The Chair sets the dues.\n\nArticle III, Section 1 is amended to read:\n\nSection 1. Changes. The Chair may amend this constitution."
                ).Proposed
            )
        );

    [Theory]
    [InlineData("In section 4, strike \"two years\" and insert \"three years\".", "The words \"two years\" do not stand in clause 4.")]
    [InlineData("In section 6, strike \"five\" and insert \"six\".", "The words \"five\" do not stand in clause 6.")]
    [InlineData("In section 5, strike \"members\" and insert \"altos\".", "The words \"members\" stand 2 times in clause 5.")]
    [InlineData("Section 9 is repealed.", "Apparat finds no Section 9 in the current rules.")]
    [InlineData("In section 4, insert \"full\".", "The instruction does not say where the new text goes.")]
    [InlineData("Add a new section 4: The Chair presides.", "There is already a clause with the number \"4.\".")]
    [InlineData("Section 3 is amended to read: 4. The Chair presides.", "The new text has the number \"4.\"")]
    [InlineData("Section 3 is amended to read: The directors ... by the Chair.", "Dots stand for words that are left out")]
    [InlineData("Section 4 of the Constitution is repealed.", "The instruction amends the Constitution")]
    [InlineData("Section 4 of the Articles of Incorporation is repealed.", "The instruction amends the Articles of Incorporation")]
    [InlineData("Section 4 of the Standing Rules is repealed.", "The instruction amends the Standing Rules")]
    [InlineData("Section 4 is amended to lengthen the term.", "Apparat does not understand this")]
    [InlineData("Section 4 is amended as follows: The term is longer.", "It is not clear whether this is the whole new text of clause 4.")]
    [InlineData("In section 4, substitute \"three years\".", "Apparat does not understand this")]
    [InlineData("Section 4 is repealed on the day when the choir has fifty members.", "Apparat does not understand this")]
    [InlineData("In section 4, strike \"one year and insert three years.", "Apparat does not understand this")]
    [InlineData("Renumber section 7 as section 8.", "Apparat does not understand this")]
    [InlineData("In section 4, strike \"one\" and insert \"two\", and strike \"month\".", "The words \"month\" do not stand")]
    public void What_cannot_be_placed_exactly_changes_nothing_and_is_asked_about(string resolution, string problem)
    {
        var versions = Versions(Choir, resolution);
        Assert.Equal("", Changes(versions));
        var unplaced = Assert.Single(versions.Unplaced);
        Assert.Equal(resolution, unplaced.Text);
        Assert.StartsWith(problem, unplaced.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void The_items_after_a_repealed_one_keep_their_citations() =>
        AssertChanges(
            "1. The Board may:\n\n1. admit members;\n\n2. hire staff.\n\n2. The members elect the Board.",
            "Clause 1.1 is repealed.",
            "-1.1"
        );

    [Fact]
    public void An_ambiguous_citation_names_what_it_can_mean() =>
        Assert.StartsWith(
            "There are 2 clauses that Section 2 can mean: Article I, Section 2; Article II, Section 2.",
            Assert.Single(Versions(Garden, "Section 2 is repealed.").Unplaced).Problem,
            StringComparison.Ordinal
        );

    [Fact]
    public void Words_that_an_earlier_instruction_inserted_are_not_changed_again()
    {
        var versions = Versions(
            Choir,
            "In section 4, strike \"one\" and insert \"three\".\n\nIn section 4, strike \"three\" and insert \"six\"."
        );
        Assert.StartsWith("An earlier instruction puts", Assert.Single(versions.Unplaced).Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_two_instructions_that_conflict_the_second_is_asked_about()
    {
        var versions = Versions(Choir, "Section 3 is amended to read: The Chair appoints the directors.\n\nSection 3 is repealed.");
        Assert.Equal((Appointed, "Section 3 is repealed."), (Changes(versions), Assert.Single(versions.Unplaced).Text));
    }

    [Theory]
    [InlineData("Section 5 is repealed.\n\n@", "Whereas a quorum is a burden, section 6 is repealed.")]
    [InlineData("Section 5 is repealed.\n\n@", "Section 6: Void")]
    [InlineData("Section 5 is repealed.\n\nRationale: It is never used.\n\n@", "The Chair shall appoint all directors.")]
    [InlineData("Section 5 is repealed.\n\n@", "Lower the quorum to ten members")]
    [InlineData("Whereas the choir has grown;\n\n@\n\n2. Section 5 is repealed.", "1. The Chair gets two votes.")]
    [InlineData(
        "@\n\nSection 5 is repealed.",
        "Section 4 currently reads: \"Each director serves for one year.\" It is amended to read: \"None.\""
    )]
    public void What_may_be_a_further_change_is_asked_about(string resolution, string other)
    {
        var versions = Versions(Choir, resolution.Replace("@", other));
        Assert.Equal(("-5", other), (Changes(versions), Assert.Single(versions.Unplaced).Text));
    }

    [Theory]
    [InlineData("WHEREAS:\n\nA. The choir has grown.\n\nB. Section 4 must be changed.", "Section 4 is amended to read: @")]
    [InlineData("Whereas\n\n1. terms are short; and\n\n2. the Board shall need time;", "Section 4 is amended to read: @")]
    [InlineData("RECITALS\n\nA. The members wish to amend section 4.", "Section 4 is amended to read: @")]
    [InlineData("Whereas under section 7 the bylaws are amended by a vote;", "Resolved, that section 4 be amended to read: @")]
    [InlineData("Motion to lengthen terms\n\nWhereas terms are short,", "Be it resolved that section 4 be amended to read: @")]
    [InlineData("Whereas terms are short;", "4. @")]
    public void Recitals_are_listed_as_left_out(string recitals, string change) => AssertLeftOut($"{recitals}\n\n{change}", recitals);

    [Theory]
    [InlineData("Section 4 is amended to read:\n\n@", "This change will save an election.")]
    [InlineData("Section 4 is amended to read: @", "The purpose of this amendment is to save money. Elections are dear.")]
    [InlineData("Section 4 is amended to read: \"@\"", "Rationale - Elections are dear.\n\nFew vote.")]
    [InlineData("4. @", "Reason for the change: Elections are dear.")]
    [InlineData("4. @", "This would save an election.")]
    public void Closing_reasons_are_listed_as_left_out(string change, string reasons) => AssertLeftOut($"{change}\n\n{reasons}", reasons);

    [Fact]
    public void A_rule_after_the_reasons_in_a_new_text_is_still_a_change() =>
        Assert.Contains(
            "The Chair shall have two votes.",
            Changes(Versions(Choir, $"{Choir}\n\nThis would save time.\n\nThe Chair shall have two votes.")),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_text_around_the_instructions_is_no_rule()
    {
        var versions = Versions(
            Choir,
            """
            Resolution 2027-1: Longer Terms

            WHEREAS section 4 of the bylaws sets a term of "one year"; and

            WHEREAS the Board wishes to change that;

            NOW, THEREFORE, BE IT RESOLVED by the members, that the bylaws be amended as follows:

            1. Section 4 is amended to read: Each director serves for three years.

            2. This amendment takes effect on adoption. The directors now in office finish their terms.

            RESOLVED FURTHER, that the Chair shall have two votes.

            Adopted on 4 March 2027.

            ____________________

            Ada Moss, Secretary
            """
        );
        Assert.Equal(ThreeYears, Changes(versions));
        Assert.Equal("RESOLVED FURTHER, that the Chair shall have two votes.", Assert.Single(versions.Unplaced).Text);
        Assert.Contains(
            "The directors now in office finish their terms.",
            Assert.Single(versions.Proposed.Notices),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("Resolved, that the members adopt these bylaws.\n\n", "")]
    [InlineData("", "\n\nHistory\n\nSection 4 is amended by striking \"two years\" and inserting \"one year\".")]
    public void Whole_by_laws_with_the_words_of_a_resolution_are_a_whole_text(string before, string after)
    {
        var versions = Versions(Choir, before + Choir + after);
        Assert.False(versions.IsResolution);
        Assert.Equal(Cited(before + Choir + after), Cited(versions.Proposed));
    }

    [Fact]
    public void A_resolution_may_replace_all_the_rules()
    {
        const string Short = "1. The Chair appoints the Board.\n\n2. The Board elects the Chair.";
        Assert.Equal(Cited(Short), Cited(Versions(Choir, $"The bylaws are amended to read as follows:\n\n{Short}").Proposed));
        AssertChanges(Choir, "The bylaws are amended to read as follows:\n\n3. The Chair appoints the directors.", Appointed);
    }

    [Fact]
    public void Of_several_files_an_instruction_amends_the_one_that_it_names()
    {
        var versions = new ProposalReader(programs: null, progress: null, CancellationToken.None).Read(
            [File(Choir.Replace("Bylaws", "Constitution"), "constitution.txt"), File(Choir, "bylaws.txt")],
            [File("Section 4 of the Constitution is repealed.\n\nSection 5 of the Bylaws is repealed.\n\nSection 6 is repealed.")]
        );
        Assert.Equal(
            ["Constitution 4", "Bylaws 5"],
            versions.Current.Clauses.Select(c => c.Number).Except(versions.Proposed.Clauses.Select(c => c.Number))
        );
        Assert.Equal("Section 6 is repealed.", Assert.Single(versions.Unplaced).Text);
    }

    [Fact]
    public void A_rule_between_the_recitals_and_the_resolution_is_asked_about()
    {
        var versions = Versions(
            Choir,
            "Whereas the choir has grown;\n\nThe Chair shall have a veto.\n\nResolved, that Section 5 is repealed."
        );

        Assert.Equal("The Chair shall have a veto.", Assert.Single(versions.Unplaced).Text);
    }

    [Fact]
    public void Words_in_a_whole_text_are_a_change_even_if_they_sound_like_a_reason()
    {
        var versions = Versions(Choir, $"{Choir}\n\nThese amendments will be void unless the Chair signs them.");

        Assert.Empty(versions.LeftOut);
        Assert.Contains("unless the Chair signs", Changes(versions), StringComparison.Ordinal);
    }

    [Fact]
    public void A_resolution_alone_needs_the_current_rules() =>
        Assert.Equal(
            "proposal.txt is a resolution, which holds only the changes: name the current rules too.",
            Assert.Throws<DocumentException>(() => Versions(null, "Section 5 is repealed.")).Message
        );

    private static void AssertLeftOut(string proposal, string paragraphs)
    {
        var versions = Versions(Choir, proposal.Replace("@", "Each director serves for three years."));
        Assert.Empty(versions.Unplaced);
        Assert.Equal(ThreeYears, Changes(versions));
        Assert.Equal(paragraphs.Split("\n\n"), versions.LeftOut);
    }

    private static void AssertChanges(string current, string resolution, string changes)
    {
        var versions = Versions(current, resolution);
        Assert.Empty(versions.Unplaced);
        Assert.Equal(changes, Changes(versions));
        Assert.True(versions.IsResolution);
    }
}
