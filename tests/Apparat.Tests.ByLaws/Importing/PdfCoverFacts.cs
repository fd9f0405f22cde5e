using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>A PDF is read as a person sees it. Where that is no whole sentence, nothing is stated and the page is named.</summary>
public sealed class PdfCoverFacts
{
    private const string Quorum = "The quorum is 15 members.";
    private const string Hidden = "Page 1 was read without words that are covered or cannot be seen.";

    // The box lies over "15".
    private const string Box = "171 577 14 12 re f ";
    private static readonly string Text = At(70, 600, "1. GOOD") + At(70, 580, $"2. {Quorum}");

    [Fact]
    public void A_white_patch_replaces_the_words_under_it()
    {
        var document = Read("pdf", $"{Text}1 g {Box}0 g {At(172, 580.6, "25")}");

        Assert.Equal([$"1 [] {Good}", "2 [] The quorum is 25 members."], document.Cited());
        Assert.Equal([Hidden], document.Notices);
    }

    [Theory]
    [InlineData($"1 1 0 rg {Box}0 g ", "")]
    [InlineData("", $"q 0 0 100 100 re W n 1 g {Box}Q ")]
    [InlineData("", "171 577 14 12 re S ")]
    public void A_box_that_is_behind_or_cut_off_or_empty_hides_nothing(string before, string after)
    {
        var document = Read("pdf", before + Text + after);

        Assert.Equal([Good, Quorum], document.Rules());
        Assert.Empty(document.Notices);
    }

    [Theory]
    [InlineData(Box, "")]
    [InlineData("q 14 0 0 12 171 577 cm /Picture Do Q ", "")]
    [InlineData("BT /F 10 Tf 172 580 Td (28) Tj ET ", "")]
    [InlineData("", "<< /Subtype /Square /IC [1 1 1] /Rect [171 577 185 589] >>")]
    [InlineData("", "<< /Subtype /Stamp /Rect [171 577 185 589] >>")]
    [InlineData("", "<< /Subtype /Widget /FT /Tx /V (25) /Rect [171 577 185 589] >>")]
    [InlineData("", "<< /Subtype /StrikeOut /Rect [171 577 185 589] >> << /Subtype /FreeText /Contents (25) /Rect [400 570 430 590] >>")]
    public void A_sentence_with_a_hole_or_with_two_prints_is_set_aside(string over, string annotation)
    {
        var document = DocumentReader.Read(Pdf([Text + over], annotation), "a.pdf");

        Assert.Equal([Good], document.Rules());
        Assert.Equal([1], Assert.Single(document.Unread).Pages);
    }

    [Theory]
    [InlineData("1 0 0 RG 170 578 m 186 588 l S ", "")]
    [InlineData("0 0 1 RG 169 582 m 174 586 180 580 187 584 c S ", "")]
    [InlineData("170 581.5 16 2.5 re f ", "")]
    [InlineData("170 579 m 186 587 l 186 588 l 170 580 l h f ", "")]
    [InlineData("", "<< /Subtype /Ink /InkList [[170 582 178 584 186 582]] /Rect [168 578 188 588] >>")]
    [InlineData("", "<< /Subtype /Line /L [170 583 186 583] /Rect [168 578 188 588] >>")]
    [InlineData("", "<< /Subtype /Line /L [170 583 186 583] /Rect [168 578 188 588] >>] /CropBox [20 40 600 800] /More [")]
    [InlineData("", "<< /Subtype /Line /L [170 583 186 583] /Rect [168 578 188 588] >>] /Rotate 90 /More [")]
    [InlineData("", "<< /Subtype /Line /L [170 583 186 583] /Rect [168 578 188 588] >>] /Rotate 180 /More [")]
    public void A_sentence_under_the_stroke_of_a_pen_is_set_aside(string over, string annotation)
    {
        var document = DocumentReader.Read(Pdf([Text + over], annotation), "a.pdf");

        Assert.Equal([Good], document.Rules());
        Assert.Equal([1], Assert.Single(document.Unread).Pages);
    }

    [Theory]
    [InlineData("40 580 m 45 575 l 55 590 l S ")]
    [InlineData("170 577 m 174 579 180 575 187 577.5 c S ")]
    [InlineData("0.85 G 20 500 m 300 650 l S ")]
    public void A_tick_in_the_margin_or_a_line_below_or_a_pale_one_changes_nothing(string over)
    {
        var document = Read("pdf", Text + over);

        Assert.Equal([Good, Quorum], document.Rules());
        Assert.Empty(document.Notices);
    }

    [Fact]
    public void The_boxes_of_a_form_show_which_figure_is_ticked()
    {
        const string Boxes =
            "<< /Subtype /Widget /FT /Btn /AS /Off /Rect [142 598 152 608] >> << /Subtype /Widget /FT /Btn /AS /Yes /Rect [172 598 182 608] >>";

        var document = DocumentReader.Read(Pdf([At(70, 600, "The term is    1    3 years.")], Boxes), "a.pdf");

        Assert.Equal(["The term is ☐ 1 ☒ 3 years."], document.Rules());
    }

    [Fact]
    public void A_highlighter_strikes_nothing_out()
    {
        const string Marker = "<< /Subtype /Ink /C [1 1 0.6] /InkList [[170 582 186 583]] /Rect [168 578 188 588] >>";

        Assert.Equal([Good, Quorum], DocumentReader.Read(Pdf([Text], Marker), "a.pdf").Rules());
    }

    [Theory]
    [InlineData("1 g ", 70)]
    [InlineData("", 700)]
    public void Words_in_white_or_beyond_the_edge_are_left_out(string colour, int left)
    {
        var document = Read("pdf", Text + colour + At(left, 560, "BAD"));

        Assert.Equal([Good, Quorum], document.Rules());
        Assert.Equal([Hidden], document.Notices);
    }

    [Fact]
    public void White_words_on_a_dark_page_are_read() => Assert.Equal([Good, Quorum], Read("pdf", $"0 0 600 800 re f 1 g {Text}").Rules());
}
