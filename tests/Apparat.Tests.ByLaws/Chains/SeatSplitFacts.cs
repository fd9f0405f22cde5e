using Apparat.Rulebooks.Chains;

namespace Apparat.Tests;

/// <summary>Whether the seats of one chooser are a majority. The other seats are counted, or else are the rest.</summary>
public sealed class SeatSplitFacts
{
    [Theory]
    [InlineData(5, 4, null, "Yes")]
    [InlineData(4, 4, null, "No")]
    [InlineData(4, 5, null, "No")]
    [InlineData(4, null, 6, "Yes")]
    [InlineData(4, null, 7, "Maybe")]
    [InlineData(4, null, 8, "No")]
    public void One_seat_more_than_all_others_is_a_majority(int own, int? others, int? fewestSeats, string expected)
    {
        SeatGroup Group(string by, int? seats) =>
            new(new(by, by), seats is null ? SeatCountQualifier.Rest : SeatCountQualifier.Exactly, seats ?? 0);
        var size = fewestSeats is null ? null : new SizeRow(BodyIds.Board, fewestSeats, fewestSeats + 1) { Certainty = Certainty.Sure };

        var split = new SeatSplit([Group(BodyIds.Chair, own), Group(BodyIds.Members, others)], size);

        Assert.Equal(expected, $"{split.IsMajority([true, false])}");
    }
}
