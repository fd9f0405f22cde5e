using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>Nothing that is printed beside a sentence of a PDF gets into it, and none of its lines gets lost.</summary>
public sealed class PdfOrderFacts
{
    private const string Begun = "2. The directors of the club are appointed by the";
    private const string Rest = "President from among the holders of plots.";
    private const string Appointed = "The directors of the club are appointed by the President from among the holders of plots.";

    private static readonly string FirstPage = At(70, 680, "1. GOOD") + At(70, 120, Begun);

    [Theory]
    [InlineData("Fernhill Society, rules adopted by the members", 8, 760)]
    [InlineData("Fernhill Society", 10, 710)]
    [InlineData("ii", 10, 760)]
    [InlineData("Page II", 10, 760)]
    [InlineData("Article 1 (continued)", 10, 760)]
    public void A_head_that_is_printed_once_is_left_out(string head, int size, int height) =>
        IsRead([FirstPage, Sized(size, 70, height, head) + At(70, 680, Rest)], Good, Appointed);

    [Fact]
    public void An_item_of_a_list_that_stands_higher_than_all_other_text_stays() =>
        Assert.Contains(
            "Treasurer",
            Pages(At(70, 600, "GOOD", "The officers are:"), At(70, 740, "Treasurer") + At(70, 720, "GOOD")).Rules()
        );

    [Fact]
    public void A_footnote_in_the_size_of_the_text_is_told_by_its_mark_and_its_rule() =>
        IsRead(
            [
                At(70, 680, "1. GOOD") + Sized(6, 293, 684, "a") + At(70, 140, Begun) + "70 122 100 0.4 re f " + At(70, 110, "a BAD"),
                At(70, 680, Rest),
            ],
            Good,
            Appointed
        );

    [Fact]
    public void The_rest_of_a_footnote_does_not_join_the_sentence_above_it() =>
        IsRead(
            [FirstPage + Sized(8, 70, 90, "The founders have said so."), At(70, 680, Rest)],
            Good,
            Appointed,
            "The founders have said so."
        );

    [Fact]
    public void A_number_beside_the_text_of_each_page_is_left_out() =>
        IsRead(
            [.. Enumerable.Range(1, 2).Select(page => At(70, 500, "GOOD", Begun[3..], Rest, "GOOD") + At(540, 488, $"{page}"))],
            [Good, Appointed, Good, Good, Appointed, Good]
        );

    [Fact]
    public void A_line_of_a_rule_that_recurs_at_the_top_of_two_pages_stays()
    {
        var page = At(70, 740, "members, who may not vote by proxy.") + At(70, 400, "The Board is elected by the");

        Assert.Equal(
            2,
            Pages(At(70, 740, "GOOD") + At(70, 400, "The Chair is elected by the"), page, page)
                .Rules()
                .Count(rule => rule.EndsWith("proxy.", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void Short_columns_are_read_one_after_the_other() =>
        IsRead(
            [
                At(50, 600, "7. The directors are appointed by", "the President for a term of three", "years.")
                    + At(320, 600, "8. Every year in the month of", "April the Board elects the", "President."),
            ],
            "The directors are appointed by the President for a term of three years.",
            "Every year in the month of April the Board elects the President."
        );

    [Fact]
    public void Lines_that_the_file_stores_from_the_bottom_up_are_read_from_the_top() =>
        IsRead([At(70, 576, Rest) + At(70, 588, Begun) + At(70, 600, "1. GOOD")], Good, Appointed);

    [Fact]
    public void Where_neither_order_reads_through_the_page_is_named_and_nothing_is_stated()
    {
        var document = Pages(
            At(50, 700, "1. GOOD"),
            At(50, 600, "The directors are appointed by", "the members who are present at")
                + At(50, 400, "2. GOOD")
                + At(320, 588, "a meeting of the whole club.")
                + At(320, 600, "the President or else by all of")
        );

        Assert.Equal([Good, Good], document.Rules());
        Assert.Equal([2], Assert.Single(document.Unread).Pages);
        Assert.StartsWith("Page 2 was read only in part", Assert.Single(document.Notices), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("T", "he directors are", "The directors are")]
    [InlineData("A", "ll directors are", "All directors are")]
    [InlineData("A", "director is", "A director is")]
    public void A_drop_capital_belongs_to_its_first_line(string capital, string rest, string start) =>
        IsRead(
            [Sized(28, 50, 588, capital) + At(69, 600, $"{rest} appointed by the President, and", "may be appointed again.")],
            $"{start} appointed by the President, and may be appointed again."
        );

    [Fact]
    public void A_level_watermark_stays_out() =>
        IsRead([At(70, 600, "1. GOOD", Begun, Rest) + Sized(60, 90, 575, "DRAFT")], Good, Appointed);

    [Theory]
    [InlineData("Comment [K1]: BAD", 440, 50)]
    [InlineData("Deleted: by the members", 440, 50)]
    [InlineData("Formatted: Font: Bold", 20, 200)]
    public void Balloons_are_left_out_with_a_notice(string balloon, int left, int leftOfText)
    {
        var document = Pages(At(leftOfText, 600, "1. GOOD", Begun, Rest) + Sized(4, left, 588, balloon));

        Assert.Equal([Good, Appointed], document.Sentences.Select(sentence => sentence.Text));
        Assert.Equal(document.Sentences.Select(sentence => sentence.Text), document.Rules());
        Assert.Equal(["Page 1 was read without the comments and tracked changes in the margin."], document.Notices);
    }

    private static string Sized(int size, int x, int y, string words) => $"BT /F {size} Tf {x} {y} Td ({words}) Tj ET ";

    private static Document Pages(params string[] pages) => DocumentReader.Read(Pdf(pages), "rules.pdf");

    private static void IsRead(string[] pages, params string[] sentences)
    {
        var document = Pages(pages);

        Assert.Equal(sentences, document.Rules());
        Assert.Empty(document.Notices);
    }
}
