namespace Apparat.Tests;

/// <summary>What the numbers of a sentence measure.</summary>
public sealed class AskUnitFacts
{
    [Theory]
    [InlineData("There are 3 boats.", "boat")]
    [InlineData("A director serves 2 consecutive 3-year terms.", "TIME term")]
    [InlineData("It takes 5 working days.", "TIME")]
    [InlineData("There are 2 work parties.", "work")]
    [InlineData("It needs 10+ boats.", "boat")]
    [InlineData("The fee is $20.", "MONEY")]
    [InlineData("See page 9", "")]
    public void A_number_measures_time_money_or_the_noun_after_it(string text, string units) =>
        Assert.Equal(units, string.Join(' ', Units.In(ParsedText.Of(text).Stems).Order(StringComparer.Ordinal)));
}
