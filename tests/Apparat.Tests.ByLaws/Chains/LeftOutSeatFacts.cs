namespace Apparat.Tests;

/// <summary>Every seat that a short text counts has its place, or else Apparat asks.</summary>
public sealed class LeftOutSeatFacts
{
    [Theory]
    [InlineData("The Council has 17 members. Nine senior fellows name their own successors. The residents elect the other eight.")]
    [InlineData("The Council has 15 seats. Eight founding trustees appoint their own successors. The members elect the remaining seven.")]
    [InlineData("The Council has nine members. Five elders pick their own successors, and the congregation elects the rest.")]
    public void A_majority_that_names_its_own_successors_is_a_circle(string text) => Assert.Equal(ChainEnd.Circle, EndOf(text));

    [Theory]
    [InlineData("The Council has 17 members. Four senior fellows name their own successors. The residents elect the other thirteen.")]
    [InlineData("The board has nine seats. Two directors sit by virtue of their office. The members elect the rest.")]
    [InlineData("The board has nine directors. The members elect the directors. Three auditors choose their own successors.")]
    [InlineData("The board has nine seats. The members elect the directors. Five seats come up in each odd year.")]
    public void Seats_that_cannot_be_a_majority_raise_no_doubt(string text) => Assert.Equal(ChainEnd.Members, EndOf(text));

    [Theory]
    [InlineData("The board has 12 seats. Seven seats are hereditary. The members elect the rest.")]
    [InlineData("The board has 12 seats. The members elect the directors. Seven seats belong to the founding families.")]
    [InlineData("The Council has 17 members. Nine life members name their own successors. The residents elect the other eight.")]
    [InlineData("The senior fellows name their own successors. The residents elect the other eight members of the Council.")]
    [InlineData("The board has nine seats. The members elect six directors. The Mayor appoints six directors.")]
    [InlineData("The board has nine seats. The members elect seven directors. The Mayor appoints five directors.")]
    public void Seats_that_went_unread_or_do_not_add_up_are_asked_about(string text)
    {
        var chain = TypedRules.ChainOf(text)!;

        Assert.Equal((ChainEnd.Unknown, ChainEnd.Unknown), (chain.Ends, chain.Likely));
        Assert.NotEmpty(chain.Asked);
    }

    private static ChainEnd EndOf(string text) => TypedRules.ChainOf(text)!.Ends;
}
