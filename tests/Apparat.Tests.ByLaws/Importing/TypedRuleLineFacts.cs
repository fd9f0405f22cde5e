namespace Apparat.Tests;

/// <summary>Which lines count as whole rules although they lack a full stop.</summary>
public sealed class TypedRuleLineFacts
{
    private const string Rule = "The chair appoints the board";

    [Theory]
    [InlineData(Rule, true)]
    [InlineData("THE CHAIR APPOINTS THE BOARD", true)]
    [InlineData("chair for life", true)]
    [InlineData("Election of the Board", false)]
    [InlineData("Power to appoint the board", false)]
    [InlineData("The chair appoints the board,", false)]
    [InlineData("The chair appoints these people:", false)]
    [InlineData("The board is appointed by", false)]
    public void A_line_by_itself_is_a_rule_if_it_reads_as_a_whole_sentence(string text, bool isRule) =>
        Assert.Equal(isRule, BeginsWithRule(Line(text)));

    [Theory]
    [InlineData("the board elects the chair", true)]
    [InlineData("and the treasurer", false)]
    [InlineData("of the club", false)]
    public void Without_full_stops_a_line_is_a_rule_unless_the_next_goes_on_from_it(string next, bool isRule) =>
        Assert.Equal(isRule, BeginsWithRule(Line(Rule), Line(next)));

    [Theory]
    [InlineData("Members pay dues.", false, true)]
    [InlineData("Members pay dues.", true, false)]
    [InlineData("The members pay dues.", true, true)]
    [InlineData("every second year.", false, false)]
    [InlineData("2. Members pay dues.", false, true)]
    [InlineData("2. Members pay dues.", true, false)]
    [InlineData("(a) every second year.", false, false)]
    public void Among_full_stops_a_line_is_a_rule_if_the_next_begins_another(string next, bool isWrapped, bool isRule) =>
        Assert.Equal(
            isRule,
            BeginsWithRule(Line(Rule), Line(next) with { Gap = isWrapped ? LineBreakKind.Wrap : LineBreakKind.LineBreak })
        );

    [Fact]
    public void Among_full_stops_a_title_is_no_rule_and_the_last_line_can_be_one()
    {
        string[] texts = ["How the board is chosen", "The members elect the board.", "Other Offices", "The board elects the chair"];

        var lines = TypedRuleMarker.Mark([.. texts.Select(Line)]);

        Assert.Equal([false, false, false, true], lines.Select(line => line.IsTypedRule));
    }

    [Fact]
    public void A_heading_or_a_bold_line_is_no_rule()
    {
        Assert.False(BeginsWithRule(Line(Rule) with { HeadingLevel = 1 }));
        Assert.False(BeginsWithRule(Line(Rule) with { Bold = Rule }));
    }

    [Theory]
    [InlineData(40, true)]
    [InlineData(41, false)]
    public void Only_a_short_text_has_typed_rules(int lines, bool isRule) =>
        Assert.Equal(isRule, BeginsWithRule([.. Enumerable.Repeat(Line(Rule), lines)]));

    private static ExtractedLine Line(string text) => new(text, default, LineBreakKind.LineBreak);

    private static bool BeginsWithRule(params List<ExtractedLine> lines) => TypedRuleMarker.Mark(lines)[0].IsTypedRule;
}
