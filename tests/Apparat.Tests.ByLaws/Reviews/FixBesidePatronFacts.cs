namespace Apparat.Tests;

/// <summary>A fix never strengthens the veto of a founder, a developer or anybody else who appoints the board.</summary>
public sealed class FixBesidePatronFacts
{
    private const string Removal = "A majority of the Board may remove a director without cause.";

    [Theory]
    [InlineData("The Founder appoints the seven directors.")]
    [InlineData("The Mayor appoints the seven directors.")]
    [InlineData("The Board has seven directors. The Developer appoints three directors. The members elect four directors.")]
    public void Appointees_get_no_higher_majority_to_shelter_behind(string seats) =>
        Assert.Equal(
            "Require a stated reason, and let the person be heard first.",
            Review(seats, Removal).Gravest.Single(point => point.Rule == "CAP016").Fix
        );

    [Fact]
    public void An_elected_board_still_gets_one() =>
        Assert.Equal(
            "Require a higher majority and a stated reason.",
            Review("The members elect the seven directors.", Removal).Top.Single(point => point.Rule == "CAP016").Fix
        );

    [Fact]
    public void An_amendment_is_not_left_to_more_of_the_same_appointees()
    {
        var review = Review("The Founder appoints the seven directors.", "The Board may amend these rules by a majority.");
        var point = review.WeakPoints.Single(one => one.Key.StartsWith("CAP007", StringComparison.Ordinal));

        Assert.Equal("Let a change take effect only after approval by people whom the Founder cannot choose.", point.Advice);
        Assert.Null(point.Motion);
    }

    private static ByLawReview Review(params string[] sentences) => TypedRules.Open(string.Join('\n', sentences)).Review();
}
