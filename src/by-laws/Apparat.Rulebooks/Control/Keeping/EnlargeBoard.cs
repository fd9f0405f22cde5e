namespace Apparat.Rulebooks.Control;

/// <summary>Add seats until they fill most of them.</summary>
internal sealed class EnlargeBoard : IKeepingMove
{
    public IEnumerable<Act>? By(SittingDirectors directors)
    {
        var needed = directors.Board.Size + 1 - (2 * directors.OwnSeats.Sum(act => act.Seats));
        return
            needed <= (directors.Board.Room ?? int.MaxValue)
            && directors.Use(ActKind.Add, directors.Organisation.Ways(RuleIds.Add)) is { } addition
            ? [.. directors.OwnSeats, addition with { Seats = needed }]
            : null;
    }
}
