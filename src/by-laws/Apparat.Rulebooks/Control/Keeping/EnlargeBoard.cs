namespace Apparat.Rulebooks;

/// <summary>Add seats until they fill most of them.</summary>
internal sealed class EnlargeBoard : IKeepingMove
{
    public IEnumerable<Act>? By(Incumbents incumbents)
    {
        var needed = incumbents.Board.Size + 1 - (2 * incumbents.OwnSeats.Sum(act => act.Seats));
        return
            needed > 0
            && needed <= (incumbents.Board.Room ?? int.MaxValue)
            && incumbents.Use(ActKind.Add, incumbents.Organisation.Ways(RuleIds.Add)) is { } addition
            ? [.. incumbents.OwnSeats, addition with { Seats = needed }]
            : null;
    }
}
