namespace Apparat.Rulebooks;

/// <summary>Fill most seats, or decide who may stand for them.</summary>
internal sealed class FillMostSeats : IKeepingMove
{
    public IEnumerable<Act>? By(Incumbents incumbents) =>
        incumbents.OwnSeats is var own && own.Sum(act => act.Seats) >= incumbents.Board.Majority ? own : null;
}
