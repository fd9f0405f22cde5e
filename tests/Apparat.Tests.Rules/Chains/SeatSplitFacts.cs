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

    // The side has the groups of the chair.
    [Theory]
    [InlineData("board seats=2 by chair; the rest by members", "No")]
    [InlineData("board seats=3 by chair; the rest by members", "Maybe")]
    [InlineData("board seats=the rest by chair; 2 by members", "Yes")]
    [InlineData("board seats=the rest by chair; 3 by members", "Maybe")]
    [InlineData("board seats=the rest by chair; 4 by members|board size=9", "Yes")]
    [InlineData("board seats=the rest by chair; 4 by members|board size=8", "No")]
    [InlineData("board seats=the rest by chair; 4 by members|guessed: board size=9", "Maybe")]
    [InlineData("board seats=the rest by chair; 4 by members|board size=4", "Maybe")]
    [InlineData("board seats=the rest by chair; 1 by members|board size=2", "No")]
    [InlineData("board seats=the rest by chair; 1 by members|board size=up to 3", "Yes")]
    [InlineData("board seats=the rest by chair; up to 3 by members|board size=7 to 10", "Yes")]
    [InlineData("board seats=the rest by chair; up to 5 by members|board size=3 to 9", "No")]
    [InlineData("board seats=the rest by chair; 1 by members|board size=at least 1", "Maybe")]
    [InlineData("board seats=3 by chair; 2 by members|board size=5", "Yes")]
    [InlineData("board seats=3 by chair; 2 by members|guessed: board size=6", "No")]
    [InlineData("board seats=some by chair; some by members", "Maybe")]
    [InlineData("board seats=1 by chair; some by chair; some by members|board size=3", "Maybe")]
    [InlineData("board seats=4 by chair; some by chair; some by members|board size=7", "Yes")]
    [InlineData("board seats=some by chair; 4 by members; some by members|board size=8", "No")]
    [InlineData("board seats=most by chair; 9 by members", "Yes")]
    [InlineData("board seats=9 by chair; most by members; 1 by board", "No")]
    [InlineData("board seats=a minority by chair; some by members", "No")]
    [InlineData("board seats=some by chair; a minority by members", "Yes")]
    [InlineData("board seats=a minority by chair; a minority by chair; a minority by members; a minority by board", "No")]
    [InlineData(
        "board seats=a minority by chair; a minority by chair; a minority by chair; a minority by members; a minority by board",
        "Yes"
    )]
    public void A_majority_is_sure_only_if_it_holds_at_every_size(string rows, string expected)
    {
        var book = MarkedRulebook.Of(rows);

        var split = new SeatSplit(book.SeatsOf(BodyIds.Board)!.Groups, book.Find<SizeRow>(BodyIds.Board));

        Assert.Equal(expected, $"{split.IsMajority([.. split.Groups.Select(group => group.By.Id == BodyIds.Chair)])}");
    }
}
