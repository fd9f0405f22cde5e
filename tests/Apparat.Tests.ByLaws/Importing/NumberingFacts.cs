using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>A clause is cited by the number that the document prints, however unusual.</summary>
public sealed class NumberingFacts
{
    [Theory]
    [InlineData("2", 4)]
    [InlineData("4", 4)]
    [InlineData("    4", 4)]
    public void A_slip_in_the_count_does_not_put_an_article_inside_the_one_before(string before, int after)
    {
        var text = $"""
            {before}. Meetings

                    1. The members shall meet in May.
                    2. The Secretary shall give notice.
                    3. The Chair shall preside.

            {after}. Board

                1. The members shall elect the Board.
            """;

        Assert.Equal($"{after}.1", DocumentReader.ReadText(text, "rules.txt").Clauses[^1].Number);
    }

    [Theory]
    [InlineData("Section 1. The members shall elect the Board.", "Section 1", "VI.1-2")]
    [InlineData("Last edited: 4 May 2021\n\nSection 1. The members shall elect the Board.", "Section 1", "VI.1-2")]
    [InlineData("Section 17. The members shall elect the Board.", "Section 17", "VI.17")]
    [InlineData("Section 4. The members shall elect the Board.", "VI.4", "VI.4")]
    public void A_count_that_starts_again_or_leaps_is_not_cited_under_the_article_before(string last, string number, string id)
    {
        var text = $"ARTICLE VI\n\nSection 1. The members shall meet in May.\n\nSection 2. The Chair shall preside.\n\n{last}";

        var clause = DocumentReader.ReadText(text, "rules.txt").Clauses[^1];

        Assert.Equal((number, id), (clause.Number, clause.Sentences[0].Id));
    }

    [Theory]
    [InlineData("Honorary Members and Friends of the Club", "Honorary Members and Friends of the Club 1")]
    [InlineData("Last edited: 4 May 2021", "1")]
    public void A_count_that_starts_again_under_a_heading_is_cited_with_it_unless_that_is_a_date(string heading, string number)
    {
        var text = $"# 8. Members\n\n## Adults\n\n1. Adults shall pay.\n2. Adults may vote.\n\n## {heading}\n\n1. They shall not vote.";

        Assert.Equal(number, DocumentReader.ReadText(text, "rules.md").Clauses[^1].Number);
    }

    [Fact]
    public void A_star_before_a_number_does_not_hide_it()
    {
        const string Text = "#Article X\n\nSection 1. The Board shall:\n\n*a. Meet monthly.\n\n*Section 2. The quorum is five.";

        Assert.Equal(["X.1", "X.1(a)", "X.2"], DocumentReader.ReadText(Text, "rules.txt").Clauses.Select(clause => clause.Number));
    }

    [Fact]
    public void A_bare_number_is_one_if_its_first_clause_follows()
    {
        var document = DocumentReader.ReadText("11. MEETINGS\n\n11.1 We shall meet.\n\n12 ELECTIONS\n\n12.1 We shall vote.", "rules.txt");

        Assert.Equal(["11.1 [MEETINGS] We shall meet.", "12.1 [ELECTIONS] We shall vote."], document.Cited());
    }

    [Fact]
    public void A_list_goes_on_after_a_footnote()
    {
        const string Text = """
                4. The Board is bound by these rules.

                    (1) It shall meet monthly.

            This word has the meaning that the Act gives it.

              (2) Its quorum is five.
            """;

        Assert.Equal("4(2)", DocumentReader.ReadText(Text, "rules.txt").Clauses[^1].Number);
    }

    [Fact]
    public void What_recurs_at_the_edge_of_most_pages_is_left_out()
    {
        string[] rules = ["The members elect the Board.", "The quorum is ten.", "The Chair shall preside.", "Oars are blue."];
        var pages = rules.Select((rule, at) => $"Weir Rowers\n\n{at + 1}. {rule}\n\nAdopted text, sheet {at + 1}\n\f");

        var document = Read("txt", string.Concat(pages));

        Assert.Equal(rules, document.Rules());
        Assert.DoesNotContain(document.Clauses.SelectMany(clause => clause.Headings), heading => heading.Contains("sheet"));
    }

    [Theory]
    [InlineData("The quorum is 20 members.|The quorum is 5 members.|The quorum is 12 members.|The quorum is 9 members.", "\n\f")]
    [InlineData("The quorum is ten.|Oars are blue.", "\n\f\n\f\n\f\n")]
    public void A_rule_at_the_edge_of_a_page_stays(string rules, string pageBreak) =>
        Assert.Equal(rules.Split('|'), Read("txt", rules.Replace("|", pageBreak) + pageBreak).Rules());

    [Fact]
    public void An_item_with_a_date_does_not_end_its_list()
    {
        const string Text = "The Board shall not:\n\n(a) sell the land that was bought in May 2019;\n\n(b) amend these rules.";

        Assert.Equal("The Board shall not:", DocumentReader.ReadText(Text, "rules.txt").Sentences.Last().LeadIn?.Text);
    }

    [Fact]
    public void A_line_that_gives_a_date_leads_into_no_clause()
    {
        var document = DocumentReader.ReadText("Last amended:\n2nd June 2013\n\n1. The members elect the Board.", "rules.txt");

        Assert.Null(document.Sentences.Last().LeadIn);
    }

    [Theory]
    [InlineData("Article Twenty-One", "21")]
    [InlineData("ARTICLE TWENTY ONE", "21")]
    [InlineData("Article Thirty", "30")]
    [InlineData("Article one", "1")]
    [InlineData("ARTICLE SECOND", "2")]
    [InlineData("Article the Twelfth", "12")]
    [InlineData("ARTICLE THE FIRST", "1")]
    [InlineData("ARTICLE ONE HUNDRED AND ONE", "101")]
    [InlineData("Article Two Hundred", "200")]
    [InlineData("Article Twenty-Third", "23")]
    [InlineData("Third Article", "3")]
    [InlineData("Second Schedule", "Schedule 2")]
    [InlineData("Article 2nd", "2nd")]
    [InlineData("Article 4 bis", "4 bis")]
    [InlineData("Article 4ter", "4ter")]
    [InlineData("Article IV-bis", "IV-bis")]
    [InlineData("Article III-A", "III-A")]
    [InlineData("Article IIIA", "IIIA")]
    [InlineData("Article Four-A", "4-A")]
    [InlineData("Article 4ZA", "4ZA")]
    [InlineData("Article 4½", "4½")]
    [InlineData("Article Ⅳ", "IV")]
    [InlineData("Article iv", "iv")]
    [InlineData("Article No. 4", "4")]
    [InlineData("Rule #4", "4")]
    [InlineData("Art 4", "4")]
    [InlineData("Standing Order 4", "4")]
    [InlineData("Section 1001", "1001")]
    [InlineData("Section 4-2", "4-2")]
    [InlineData("§ 4-102.1", "4-102.1")]
    [InlineData("Section 4:02", "4:02")]
    [InlineData("Section IV.B.2", "IV.B.2")]
    [InlineData("Section A-1", "A-1")]
    [InlineData("Section 4(a)", "4(a)")]
    [InlineData("C21", "C21")]
    [InlineData("1.1.a", "1.1.a")]
    [InlineData("2.b.iv", "2.b.iv")]
    [InlineData("4-2", "4-2")]
    [InlineData("4 bis", "4 bis")]
    [InlineData("4.2(a)", "4.2(a)")]
    [InlineData("FIRST", "1")]
    public void The_number_is_taken_off_whole(string label, string number)
    {
        foreach (var text in new[] { $"{label}. Elections\n\nGOOD", $"{label}. GOOD" })
            Assert.Equal([(number, Good)], Read("txt", text).Clauses.Select(c => (c.Number, c.Text)));
    }

    [Theory]
    [InlineData("Article III\nSection 1. GOOD\nArticle III-A\nSection 1. GOOD\nArticle IV\nSection 1. GOOD", "III.1|III-A.1|IV.1")]
    [InlineData("Article 4\nSection 4-1 GOOD\nSection 4-2 GOOD\n(a) GOOD", "4-1|4-2|4-2(a)")]
    [InlineData("Section 4(a) GOOD\nSection 4(b) GOOD\nSection 5 GOOD", "4(a)|4(b)|5")]
    [InlineData("1-1 GOOD\n1-2 GOOD\n2-1 GOOD", "1-1|1-2|2-1")]
    [InlineData("I.A GOOD\nI.B GOOD\nII.A GOOD", "I.A|I.B|II.A")]
    [InlineData("I - Board\nGOOD\nII - Chair\nGOOD", "I|II")]
    [InlineData("1: GOOD\n2: GOOD", "1|2")]
    [InlineData("FIRST: GOOD\nSECOND: GOOD", "1|2")]
    [InlineData("1. The Board\n① GOOD\n② GOOD", "1(1)|1(2)")]
    public void Such_numbers_count_on(string text, string numbers) =>
        Assert.Equal(numbers.Split('|'), Read("txt", text).Clauses.Where(c => c.Text == Good).Select(c => c.Number));

    [Theory]
    [InlineData("Section 4-2 applies to the Board.")]
    [InlineData("Article 4 bis applies to the Board.")]
    [InlineData("Article Twenty-One applies to the Board.")]
    [InlineData("Section 4(a) applies to the Board.")]
    [InlineData("3-5 Directors shall form a committee.")]
    [InlineData("V.P. Finance shall keep the accounts.")]
    [InlineData("Schedule a Meeting of the Board in May.")]
    [InlineData("Second: Any member may second a motion.")]
    [InlineData("By-law 2019 The Board shall meet.")]
    public void A_sentence_that_begins_like_a_number_keeps_its_words(string sentence)
    {
        var clause = Assert.Single(Read("txt", sentence).Clauses);

        Assert.Equal("", clause.Number);
        Assert.EndsWith(clause.Text, sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void An_A_that_begins_a_sentence_is_no_part_of_the_number() =>
        Assert.Equal(["3 [] A Director may resign."], Read("txt", "Section 3-A Director may resign.").Cited());

    [Fact]
    public void An_inserted_article_is_no_slip() =>
        Assert.Empty(
            Proofreader.Of(
                Rowers.Read(
                    Filled(
                        "Article I\nGOOD\n\nArticle II\nGOOD\n\nArticle II-A\nBAD\n\nArticle III\nGOOD\n\nArticle IV\nThe members may amend these rules."
                    )
                )
            )
        );
}
