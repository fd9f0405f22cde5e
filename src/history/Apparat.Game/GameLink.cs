namespace Apparat.Game;

/// <summary>A game as its link gives it: the number of its run, the players' chairs, and for each round the code of each chair's choice.</summary>
internal sealed record GameLink(int Luck, int[] Chairs, string[][] Moves, bool FromRecord = false)
{
    /// <summary>The name of its edition; null for the scenario as it stands.</summary>
    public string? Edition { get; init; }

    /// <summary>Whether it was made with other results. No round is then skipped for the player.</summary>
    public bool? IsOld { get; init; }

    /// <exception cref="RefusedCallException">The link does not fit.</exception>
    public void Check(GameSetup setup)
    {
        var areChairs = Chairs.Length > 0 && Chairs.Intersect(setup.People).SequenceEqual(Chairs);
        if (Luck < 0 || !areChairs || Moves.Length > setup.Rounds.Length || Moves.Any(round => round.Length != Chairs.Length))
            throw Damaged();
    }

    public static RefusedCallException Damaged() => new("This link is damaged or incomplete. Ask for it again, or start a new game.");
}
