namespace Apparat.Tests;

/// <summary>A word for rotation hides the year only if nothing says how many seats come up.</summary>
public sealed class RotationYearFacts
{
    [Theory]
    [InlineData("Proctors serve three years and 2 rotate out each year.")]
    [InlineData("Proctors serve three years and a third rotate annually.")]
    [InlineData("Proctors serve three-year terms in rotation, two leaving every year.")]
    public void Rounds_that_were_read_give_the_year(string terms)
    {
        var years = YearsWith(terms);

        Assert.Equal((2, false), (years.AloneFrom, years.IsExample));
    }

    [Fact]
    public void A_rotation_without_a_number_gives_none() =>
        Assert.True(YearsWith("Proctors serve three years, and their seats rotate.").IsExample);

    private static YearCount YearsWith(string terms) =>
        TypedRules.ChainOf($"The dean picks the six proctors. {terms} The proctors elect the dean.")!.Years!;
}
