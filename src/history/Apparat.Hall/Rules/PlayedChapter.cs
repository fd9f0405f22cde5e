namespace Apparat.Hall;

/// <summary>A chapter whose votes have been counted.</summary>
internal sealed class PlayedChapter
{
    public PlayedChapter(HallPosition start, ImmutableArray<HallMove> moves, HallChange? change = null)
    {
        (Start, Moves) = (start, change is null ? moves : [.. moves.Where(change.Allows)]);
        var seating = new HallSeating(start, Moves, change ?? HallChange.None);
        Counts = ImmutableArray.CreateRange(start.Chapter.Votes, seating.Count);
    }

    public HallPosition Start { get; }

    public ImmutableArray<HallMove> Moves { get; }

    public ImmutableArray<HallCount> Counts { get; }

    public bool IsWon => Counts.All(count => count.IsWon);

    public HallPosition Next => field ??= Start.After(Moves);

    /// <summary>Plays each chapter's moves from the start of the game, and goes on past defeats.</summary>
    public static ImmutableArray<PlayedChapter> Replay(
        HallGame game,
        IEnumerable<ImmutableArray<HallMove>> moves,
        HallChange? change = null
    )
    {
        var played = new List<PlayedChapter>();
        foreach (var line in moves)
        {
            var start = played is [.., var last] ? last.Next : HallPosition.Start(game);
            played.Add(new(start, line, start.Index >= change?.From ? change : null));
        }
        return [.. played];
    }

    public static ImmutableArray<PlayedChapter> AsItHappened(HallGame game, HallChange? change = null) =>
        Replay(game, game.Chapters.Select(chapter => chapter.RealMoves), change);
}
