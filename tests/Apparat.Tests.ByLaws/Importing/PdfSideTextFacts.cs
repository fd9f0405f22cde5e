using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>What a PDF prints beside or around its running text is neither a rule nor a heading, unless it is the caption of a paragraph.</summary>
public sealed class PdfSideTextFacts
{
    private const int Left = 30;
    private const int Right = 490;
    private const int TextLeft = 140;

    private const string Elect = "The members shall elect the Board of the club at each annual meeting.";
    private const string Expel = "The Board may expel a member of the club by a vote of two thirds.";
    private const string Keep = "The Secretary shall keep the minutes of all meetings of the Board.";

    private static readonly string[] First = ["1. The members shall elect the Board of the club at each", "annual meeting."];
    private static readonly string[] Second = ["2. The Board may expel a member of the club by a vote of", "two thirds."];
    private static readonly string[] Third = ["3. The Secretary shall keep the minutes of all meetings", "of the Board."];
    private static readonly string[] WithoutHeadings = [$"1 [] {Elect}", $"2 [] {Expel}", $"3 [] {Keep}"];

    private static readonly string Text = At(TextLeft, 600, First) + At(TextLeft, 569, Second) + At(TextLeft, 538, Third);
    private static readonly string[] Officers = ["Patron", "Anne Fell", "", "President", "Mary Okafor", "Ravi Shah"];

    // The text of both pages begins at 730 and ends no lower than 108.
    private static readonly string FullPage = At(TextLeft, 730, First) + At(TextLeft, 120, Second);
    private static readonly string LastPage = At(TextLeft, 730, Third);

    [Theory]
    [InlineData(Left)]
    [InlineData(Right)]
    public void The_names_in_a_sidebar_are_notes(int left)
    {
        var document = Pages(At(left, 600, Officers) + Text);

        HasOnlyTheRules(document);
        Assert.Equal(["Patron Anne Fell", "President Mary Okafor Ravi Shah"], Notes(document));
    }

    [Fact]
    public void A_sidebar_is_also_known_on_a_page_whose_text_ends_above_it()
    {
        var sidebar = At(Left, 600, Officers);

        HasOnlyTheRules(Pages(sidebar + At(TextLeft, 600, First) + At(TextLeft, 569, Second), sidebar + At(TextLeft, 680, Third)));
    }

    [Fact]
    public void A_sentence_in_a_sidebar_is_set_aside_with_a_notice()
    {
        var document = Pages(Text + At(Right, 597, "Every guest", "may use the", "boats on", "Sundays."));

        Assert.Equal(WithoutHeadings, document.Cited());
        Assert.Equal([NoticeOf(1, "Every guest may use the")], document.Notices);
    }

    [Fact]
    public void Captions_that_the_file_stores_together_stay_headings() =>
        Assert.Equal(
            [$"1 [Elections under the by-laws] {Elect}", $"2 [Expulsion] {Expel}", $"3 [Minutes] {Keep}"],
            Pages(Text + At(Left, 600, "Elections under", "the by-laws") + At(Left, 569, "Expulsion") + At(Left, 538, "Minutes")).Cited()
        );

    [Theory]
    [InlineData("Under the by-", "laws", "Under the by-laws")]
    [InlineData("Annual elec-", "tions", "Annual elections")]
    public void A_word_of_a_caption_may_be_divided(string first, string second, string heading) =>
        Assert.Equal($"1 [{heading}] {Elect}", Pages(At(Left, 600, first, second) + Text).Cited()[0]);

    [Fact]
    public void A_remark_beside_a_paragraph_is_not_its_heading()
    {
        var document = Pages(At(Left, 600, "This is done", "in March.") + Text);

        Assert.Equal(WithoutHeadings, document.Cited());
        Assert.Equal([NoticeOf(1, "This is done in March.")], document.Notices);
        Assert.Equal(["This is done in March."], Notes(document));
    }

    [Theory]
    [InlineData("Our Gardens", "in Summer")]
    [InlineData("", "in summer")]
    public void A_pull_quote_is_no_heading(string first, string second)
    {
        var quote = Sized(14, TextLeft, 566, first) + Sized(14, TextLeft, 550, second);
        var narrow = At(280, 569, "2. The Board may expel a member", "of the club by a vote of two", "thirds.");

        HasOnlyTheRules(Pages(At(TextLeft, 600, First) + quote + narrow + At(TextLeft, 526, Third)));
    }

    [Fact]
    public void The_first_words_of_a_clause_beside_a_picture_are_no_heading()
    {
        var narrow = At(TextLeft, 569, "2. The Garden", "Board may expel", "a member of the", "club.");

        Assert.Equal(
            "2 [] The Garden Board may expel a member of the club.",
            Pages(At(TextLeft, 600, First) + narrow + At(TextLeft, 514, Third)).Cited()[1]
        );
    }

    [Fact]
    public void A_head_in_the_side_margin_of_each_page_is_no_caption()
    {
        var head = At(Left, 600, "Fernhill Club");

        HasOnlyTheRules(Pages(head + At(TextLeft, 600, First) + At(TextLeft, 569, Second), head + At(TextLeft, 600, Third)));
    }

    [Fact]
    public void A_page_number_beside_a_line_with_a_wide_gap_stays_out_of_it()
    {
        var gapped = At(TextLeft, 600, "1. The members shall elect") + At(320, 600, "the Board of the club at each");
        var first = gapped + At(TextLeft, 588, "annual meeting.") + At(TextLeft, 569, Second) + At(560, 600, "1");

        HasOnlyTheRules(Pages(first, At(TextLeft, 700, Third) + At(560, 600, "2")));
    }

    [Fact]
    public void A_box_does_not_swallow_the_number_of_the_next_clause()
    {
        var box = At(Right, 600, "The Boathouse", "12 Mill Lane", "Harwick HW3 4AB");
        var document = Pages(At(TextLeft, 600, First) + At(TextLeft, 569, Second) + box, LastPage);

        Assert.Contains(document.Clauses, clause => (clause.Number, clause.Text) == ("3", Keep));
    }

    [Fact]
    public void A_watermark_stays_out_where_it_covers_no_text()
    {
        var watermark = Sized(60, 150, 575, "DRAFT");

        HasOnlyTheRules(Pages(At(TextLeft, 600, First) + At(TextLeft, 569, Second) + watermark, LastPage + watermark));
    }

    [Theory]
    [InlineData(10, 744, "Fernhill Club, rules adopted by the members")]
    [InlineData(12, 770, "FERNHILL CLUB")]
    public void A_centred_head_that_is_printed_once_is_a_note(int size, int height, string head)
    {
        var document = Pages(FullPage, Sized(size, 200, height, head) + LastPage);

        HasOnlyTheRules(document);
        Assert.Equal([head], Notes(document));
    }

    [Fact]
    public void Small_heads_close_above_the_text_are_left_out_although_they_differ() =>
        HasOnlyTheRules(Pages(Sized(8, 250, 746, "Fernhill Club") + FullPage, Sized(8, 250, 746, "Garden rules") + LastPage));

    [Fact]
    public void A_sentence_under_the_text_of_every_page_is_set_aside_with_a_notice()
    {
        var document = Pages(FullPage + At(200, 40, "The club is a registered charity."), LastPage);

        Assert.Equal(WithoutHeadings, document.Cited());
        Assert.Equal([NoticeOf(1, "The club is a registered")], document.Notices);
    }

    [Fact]
    public void A_rule_that_stands_lower_than_all_other_text_stays() =>
        Assert.Equal([Elect, Expel, Good, Keep], Pages(FullPage + At(TextLeft, 60, "GOOD"), LastPage).Rules());

    [Fact]
    public void An_indented_last_line_of_a_page_stays() =>
        Assert.Equal([Elect, Expel, Good, Keep], Pages(FullPage + At(TextLeft + 40, 88, "GOOD"), LastPage).Rules());

    [Fact]
    public void A_tall_cell_beside_several_paragraphs_is_no_sidebar()
    {
        var document = Pages(Text + At(Right, 588, "Three quarters", "of the members", "present and", "voting"));

        Assert.Empty(Notes(document));
    }

    [Fact]
    public void Footnotes_that_differ_only_in_their_numbers_are_no_running_foot()
    {
        string Page(string[] clause, int mark) =>
            At(TextLeft, 600, clause)
            + Sized(6, TextLeft + (6 * clause[^1].Length), 592, $"{mark}")
            + $"{TextLeft} 72 100 0.4 re f "
            + Sized(8, TextLeft, 60, $"{mark} Amended in 2019.");

        Assert.Equal(["Amended in 2019.", "Amended in 2019."], Notes(Pages(Page(First, 1), Page(Second, 2))));
    }

    private static string NoticeOf(int page, string beginning) =>
        $"Page {page} was read without words that stand apart from the running text: \"{beginning} ...\". Check that they are not rules.";

    private static string Sized(int size, int x, int y, string words) => $"BT /F {size} Tf {x} {y} Td ({words}) Tj ET ";

    private static Document Pages(params string[] pages) => DocumentReader.Read(Pdf(pages), "rules.pdf");

    private static IEnumerable<string> Notes(Document document) =>
        document.Clauses.Where(clause => clause.IsNote).Select(clause => clause.Text);

    private static void HasOnlyTheRules(Document document)
    {
        Assert.Equal(WithoutHeadings, document.Cited());
        Assert.Empty(document.Notices);
    }
}
