namespace Apparat.Tests;

/// <summary>People who are named a second time, in other words, are still the same people.</summary>
public sealed class BackReferenceFacts
{
    [Theory]
    [InlineData("The Provost appoints the canons and the stewards. Those 24 people form the Guild, which elects the Provost.")]
    [InlineData("The Master picks the stewards. Those people are the Lodge. The Lodge elects the Master.")]
    [InlineData("The Provost appoints the wardens. Together they make up the Guild, which elects the Provost.")]
    [InlineData("The Provost appoints the wardens. These officials form the Fellowship. The Fellowship elects the Provost.")]
    [InlineData("The Provost appoints the wardens. The Order is made up of the wardens. The Order elects the Provost.")]
    [InlineData("The President appoints the regional heads. These twelve form the Council. The Council elects the President.")]
    [InlineData("The Leader appoints the organisers. These people elect the Leader.")]
    public void Appointees_who_elect_their_appointer_under_another_name_make_a_circle(string text) =>
        Assert.Equal(ChainEnd.Circle, TypedRules.ChainOf(text)!.Ends);

    [Theory]
    [InlineData("The Chair appoints the tellers. Those people who have paid their dues elect the Chair.")]
    [InlineData("The Guild consists of its members. The Guild elects the board. The board appoints the stewards.")]
    public void Other_people_make_none(string text) => Assert.NotEqual(ChainEnd.Circle, TypedRules.ChainOf(text)!.Likely);

    [Theory]
    [InlineData("The fellows elect the board. New fellows are elected by the current ones.", "Fellows elect Board")]
    [InlineData("The fellows elect the board. The existing fellows vote in new ones.", "Fellows elect Board")]
    [InlineData("The committers elect the council. New committers are chosen by the others.", "Committers elect Council")]
    public void Voters_who_admit_their_own_newcomers_are_the_members(string text, string arrows)
    {
        var chain = TypedRules.ChainOf(text)!;

        Assert.Equal((ChainEnd.Members, arrows), (chain.Ends, chain.Arrows()));
    }

    [Fact]
    public void A_board_that_does_so_is_still_a_circle() =>
        Assert.Equal(ChainEnd.Circle, TypedRules.ChainOf("The trustees run the fund. New trustees are picked by the existing ones.")!.Ends);
}
