using static Apparat.Tests.KiteClub;

namespace Apparat.Tests;

/// <summary>Quorums with two bounds, and words that give no one figure.</summary>
public sealed class TypedQuorumFacts
{
    [Theory]
    [InlineData("20% of members, but at least 8 and no more than 30")]
    [InlineData("one fifth of the members, with a maximum of 30 and a minimum of eight")]
    [InlineData("20% of the members (not less than 8 nor more than 30), in person")]
    public void A_floor_and_a_cap_are_saved_and_counted(string words)
    {
        var saved = Open(Text, Unread.Confirm($"quorum={words}@4").Answers);

        Assert.Equal((8, 20, 30), (NeededOf(20), NeededOf(100), NeededOf(700)));
        Assert.Contains("but at least 8 and at most 30", saved.Answers);

        int NeededOf(int members) =>
            (int)saved.Meeting(new(MeetingKind.Annual, new() { Members = members, Present = 10 }, [])).Door!.Needed!;
    }

    [Theory]
    [InlineData("dozens")]
    [InlineData("hundreds of members")]
    [InlineData("20% of members, but at least 30 and no more than 8")]
    public void Words_without_a_possible_figure_are_not_saved(string words) =>
        Assert.Throws<ByLawException>(() => Unread.Confirm($"quorum={words}"));

    [Theory]
    [InlineData("everyone present")]
    [InlineData("all those present")]
    public void Everyone_present_may_be_all_or_any_number(string words) =>
        Assert.Equal(
            ["those who are present", "all of the members"],
            Assert.Throws<ByLawException>(() => Unread.Confirm($"quorum={words}")).Choices.Take(2).Select(choice => choice.Label)
        );
}
