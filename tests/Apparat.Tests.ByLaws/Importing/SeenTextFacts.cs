using static Apparat.Tests.Importing.Samples;

namespace Apparat.Tests.Importing;

/// <summary>A figure is read as the eye gets it: without white digits, without the blank under it, and with both parts of a fraction.</summary>
public sealed class SeenTextFacts
{
    private const string Quorum = "The quorum is 25 members.";
    private const string Colours = @"{\colortbl;\red255\green255\blue255;\red0\green0\blue128;}";
    private const string WhiteRun = "<r><rPr><color val='FFFFFF'/></rPr><t>GOOD</t></r>";

    [Theory]
    [InlineData("html", "<p>The quorum is <span style='color:#fff'>1</span>25 members.")]
    [InlineData("html", "<p>The quorum is 25<font color=White>1</font> members.")]
    [InlineData("html", "<style>.a{color:rgb(254, 254, 254)} p{background:#fff}</style><p>The quorum is<b class=a> 1</b>25 members.")]
    [InlineData("html", "<body bgcolor=navy><p style='background:white'>The quorum is <i style='color:transparent'>1</i>25 members.")]
    [InlineData("html", "<pre>The quorum is <span style='color:hsl(0,0%,100%)'>1</span>25 members.</pre>")]
    [InlineData("md", "The quorum is <span style='color:white'>1</span>25 members.")]
    [InlineData("rtf", $@"{Colours}The quorum is {{\cf1 1}}25 members.")]
    [InlineData("rtf", $@"{Colours}The quorum is \cf1 1\cf0 25 members.")]
    [InlineData("docx", "<p><r><t>The quorum is </t></r><r><rPr><color val='FFFFFF'/></rPr><t>1</t></r><r><t>25 members.</t></r></p>")]
    [InlineData("odt", "<p>The quorum is <span style-name='white'>1</span>25 members.</p>")]
    [InlineData("tex", @"The quorum is \textcolor{white}{1}25 members.")]
    [InlineData("tex", @"The quorum is 25{\color[rgb]{1,1,1}1} members.")]
    [InlineData("tex", @"\definecolor{paper}{HTML}{FEFEFE}\colorlet{ink}{paper}The quorum is \textcolor{ink}{1}25 members.")]
    [InlineData("tex", @"The quorum is \colorbox{white}{\color{black!2}1}25 members.")]
    public void A_white_digit_is_left_out_and_named(string format, string body)
    {
        var document = Read(format, body);

        Assert.Equal([Quorum], document.Rules());
        Assert.Equal(["White text on a white ground was left out: \"1 ...\"."], document.Notices);
    }

    [Theory]
    [InlineData("html", "<body style='background:#123'><main><ul><li style='color:#fff'>GOOD</ul></main>")]
    [InlineData("html", "<style>div{background:url(https://example.org/a.png)} p{color:#fff}</style><div><p>GOOD</div>")]
    [InlineData("html", "<link rel=stylesheet href=dark.css><style>.page{color:#fff}</style><div class=page><p>GOOD</div>")]
    [InlineData("html", "<style>@media (prefers-color-scheme: dark){p{color:#fff}}</style><p>GOOD")]
    [InlineData("html", "<p style='color:#fff'><span style='color:#000'>GOOD</span>")]
    [InlineData("html", "<link rel=stylesheet href=dark.css><div class=dark style='color:#fff'><p>GOOD</div>")]
    [InlineData("html", "<style>p:nth-child(1){background:#036}</style><p style='color:#fff'>GOOD")]
    [InlineData("rtf", $@"{Colours}\shading10000\cf1 GOOD")]
    [InlineData("rtf", $@"{Colours}\cbpat2\cf1 GOOD")]
    [InlineData("rtf", $@"{Colours}\trowd\clcbpat2\cellx900\intbl\cf1 GOOD\cell\row")]
    [InlineData("docx", $"<p><pPr><shd val='clear' fill='000080'/></pPr>{WhiteRun}</p>")]
    [InlineData("docx", $"<tbl><tr><tc><tcPr><shd fill='000080'/></tcPr><p>{WhiteRun}</p></tc></tr></tbl>")]
    [InlineData(
        "odt",
        "<table><table-row><table-cell style-name='dark'><p><span style-name='white'>GOOD</span></p></table-cell></table-row></table>"
    )]
    [InlineData("tex", @"\colorbox{blue}{\textcolor{white}{GOOD}}")]
    [InlineData("tex", @"\fcolorbox{white}{blue}{\color{white}GOOD}")]
    [InlineData("tex", @"\pagecolor{black}\color{white}GOOD")]
    [InlineData("tex", @"\begin{tabular}{l}\rowcolor{blue}\color{white}GOOD\end{tabular}")]
    [InlineData("tex", @"\begin{tabular}{>{\columncolor{blue}}l}\color{white}GOOD\end{tabular}")]
    [InlineData("tex", @"\begin{tabular}{l}\color{white}\\ GOOD\end{tabular}")]
    public void White_words_on_a_dark_ground_are_read(string format, string body)
    {
        var document = Read(format, body);

        Assert.Equal([Good], document.Rules());
        Assert.Empty(document.Notices);
    }

    [Theory]
    [InlineData("position:absolute; left:-9999px")]
    [InlineData("position:absolute; top:-999em")]
    [InlineData("position:absolute; clip:rect(1px, 1px, 1px, 1px)")]
    public void A_digit_that_is_moved_out_of_sight_is_left_out(string style) =>
        Assert.Equal([Quorum], Read("html", $"<style>.a{{{style}}}</style><p>The quorum is <span class=a>1</span>25 members.").Rules());

    [Fact]
    public void A_digit_that_is_only_nudged_is_read() =>
        Assert.Equal([Quorum], Read("html", "<p>The quorum is <span style='position:relative; left:-1px'>2</span>5 members.").Rules());

    // The blank begins at 172.
    [Theory]
    [InlineData("______", "10 Tf 185 580 Td")]
    [InlineData("______", "10 Tf 181 586.5 Td")]
    [InlineData("______", "7 Tf 200 583 Td")]
    [InlineData("______________", "12 Tf 190 578 Td")]
    [InlineData("........", "10 Tf 183 582 Td")]
    [InlineData("_ _ _ _", "10 Tf 183 582 Td")]
    public void A_number_typed_over_a_blank_takes_its_place(string blank, string place) =>
        IsSecondRule(Quorum, At(70, 580, $"2. The quorum is {blank} members."), $"BT /F {place} (25) Tj ET ");

    [Theory]
    [InlineData("578")]
    [InlineData("580.3")]
    public void A_small_number_above_a_drawn_blank_is_no_note_mark(string height) =>
        IsSecondRule(
            Quorum,
            At(70, 580, "2. The quorum is") + $"170 {height} 50 0.5 re f " + At(226, 580, "members."),
            "BT /F 7 Tf 190 583 Td (25) Tj ET "
        );

    [Theory]
    [InlineData("The quorum is ____ members.")]
    [InlineData("The quorum is that of rule 6.4.4.")]
    public void Signs_with_nothing_typed_over_them_stay(string rule) => IsSecondRule(rule, At(70, 580, $"2. {rule}"));

    [Theory]
    [InlineData("28")]
    [InlineData("25")]
    public void Two_numbers_on_one_blank_set_its_sentence_aside(string second)
    {
        var document = Read(
            "pdf",
            At(70, 600, "1. GOOD") + At(70, 580, "2. The quorum is ______ members.") + At(180, 581, "25") + At(181, 582, second)
        );

        Assert.Equal([Good], document.Rules());
        Assert.Equal([1], Assert.Single(document.Unread).Pages);
    }

    [Theory]
    [InlineData("", 7, 4, -2.5, "2/3")]
    [InlineData("", 10, 4, -3, "2/3")]
    [InlineData("", 7, 0, -3, "2/3")]
    [InlineData("66", 7, 4, -2.5, "66 2/3")]
    public void A_fraction_with_raised_and_lowered_digits_is_read(string whole, int size, double up, double down, string read) =>
        IsSecondRule(
            $"The quorum is {read} of the members.",
            FormattableString.Invariant(
                $"BT /F 10 Tf 70 580 Td (2. The quorum is {whole}) Tj /F {size} Tf {up} Ts (2) Tj /F 10 Tf 0 Ts (/) Tj "
            ) + FormattableString.Invariant($"/F {size} Tf {down} Ts (3) Tj /F 10 Tf 0 Ts ( of the members.) Tj ET ")
        );

    [Theory]
    [InlineData(".f{display:inline-flex; flex-direction:column} .f i{border-bottom:1px solid}", "<i>2</i><b>3</b>")]
    [InlineData(".f > *{display:block} .f b{border-top:thin solid} .f u{display:none}", " <i>2</i> <u>/</u> <b>3</b> ")]
    public void A_fraction_that_styles_stack_is_read(string styles, string parts) =>
        Assert.Equal(
            ["The quorum is 2/3 of the members."],
            Read("html", $"<style>{styles}</style><p>The quorum is <span class=f>{parts}</span> of the members.").Rules()
        );

    [Fact]
    public void Digits_side_by_side_are_one_number() =>
        Assert.Equal([Quorum], Read("html", "<p>The quorum is <span><b>2</b><b>5</b></span> members.").Rules());

    [Fact]
    public void Digits_in_boxes_of_their_own_set_their_sentence_aside()
    {
        var boxes = At(70, 580, "2. The quorum is") + At(175, 580, "2") + At(189, 580, "5") + "171 576 14 14 re S 185 576 14 14 re S ";

        var document = Read("pdf", At(70, 600, "1. GOOD") + boxes + At(205, 580, "members."));

        Assert.Equal([Good], document.Rules());
        Assert.Equal([1], Assert.Single(document.Unread).Pages);
    }

    [Fact]
    public void A_table_of_Markdown_needs_no_empty_lines_around_it()
    {
        const string Table = "| Meeting | Notice |\n| --- | --- |\n| Annual meeting | 21 days |\n";

        var (close, apart) = (Read("md", $"GOOD\n{Table}{Quorum}"), Read("md", $"GOOD\n\n{Table}\n{Quorum}"));

        Assert.Equal(apart.Rules(), close.Rules());
        Assert.DoesNotContain(close.Rules(), rule => rule.Contains('|'));
        Assert.Equal(5, close.Clauses[^1].Sentences[^1].Place.Line);
    }

    private static void IsSecondRule(string rule, string line, string typedLater = "")
    {
        var document = Read("pdf", At(70, 600, "1. GOOD") + line + At(70, 560, "3. BAD") + typedLater);

        Assert.Equal([Good, rule, Bad], document.Rules());
        Assert.Empty(document.Notices);
    }

    [Theory]
    [InlineData("html", "<p>The term is <input type=radio>1 <input type=checkbox checked>3 years.")]
    [InlineData(
        "docx",
        "<p><r><t>The term is </t><fldChar><ffData><checkBox><default val='1'/><checked val='0'/></checkBox></ffData></fldChar><t> 1 </t>"
            + "<fldChar><ffData><checkBox><default val='0'/><checked/></checkBox></ffData></fldChar><t> 3 years.</t></r></p>"
    )]
    public void The_boxes_of_a_form_are_read(string format, string body) =>
        Assert.Equal(["The term is ☐ 1 ☒ 3 years."], Read(format, body).Rules());

    [Fact]
    public void A_figure_that_the_screen_hides_joins_no_number()
    {
        var page = Read("html", "<style>@media screen{.old{display:none}}</style><p>The quorum is <span class=old>18</span>10 members.");

        Assert.Equal(["The quorum is 10 members."], page.Rules());
    }

    [Theory]
    [InlineData("<link rel=stylesheet href=a.css>", " 25 members", true)]
    [InlineData("<style>p:not(.all) .old{display:none}</style>", " 25 members", true)]
    [InlineData("<link rel=stylesheet href=a.css>", " members", false)]
    [InlineData("", " 25 members", false)]
    public void Two_figures_side_by_side_are_named_if_an_unknown_style_may_strike_one_out(string head, string rest, bool isNamed) =>
        Assert.Equal(
            isNamed,
            Read("html", $"{head}<p>The quorum is <span class=old>40</span>{rest}.").Notices.Any(notice => notice.Contains("\"40\""))
        );
}
