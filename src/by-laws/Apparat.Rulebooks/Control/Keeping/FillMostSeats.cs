namespace Apparat.Rulebooks.Control;

/// <summary>Fill most seats, or be the only ones who nominate for them.</summary>
internal sealed class FillMostSeats : IKeepingMove
{
    public IEnumerable<Act>? By(SittingDirectors directors) =>
        directors.OwnSeats is var own && own.Sum(act => act.Seats) >= directors.Board.Majority ? own : null;
}
