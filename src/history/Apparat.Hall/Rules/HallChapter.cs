namespace Apparat.Hall;

/// <summary>One clash: who is on which side, what the player may do, and which votes they must win.</summary>
internal sealed class HallChapter
{
    public required string When { get; init; }

    public required ChapterStory Story { get; init; }

    /// <summary>How many appointments and deals the player may make.</summary>
    public required int Moves { get; init; }

    public required ImmutableArray<HallPerson> Cards { get; init; }

    /// <summary>The posts that the player may fill.</summary>
    public required ImmutableArray<HallPost> Open { get; init; }

    public required ImmutableArray<HallDeal> Deals { get; init; }

    public required ImmutableArray<HallPerson> With { get; init; }

    public required ImmutableArray<HallPerson> Against { get; init; }

    public required ImmutableArray<HallPerson> SitOut { get; init; }

    /// <summary>Only the two sides are counted, and nobody joins them.</summary>
    public bool IsHeadCount { get; init; }

    /// <summary>It ends with a congress, which seats the bosses in the committee.</summary>
    public bool HasCongress { get; init; }

    /// <summary>Posts that change hands as it opens, unless the player has filled them.</summary>
    public ImmutableArray<(HallPost Post, HallPerson? Holder)> NewHolders { get; init; } = [];

    /// <summary>People who follow another leader from now on.</summary>
    public ImmutableArray<(HallPerson Person, HallPerson? Leader)> Turns { get; init; } = [];

    public required ImmutableArray<HallVote> Votes { get; init; }

    public required ImmutableArray<HallMove> RealMoves { get; init; }
}

/// <summary>The words of a chapter. The rules use none of them.</summary>
internal sealed record ChapterStory(string Heading, string Says)
{
    /// <summary>The ideas at stake.</summary>
    public string? Quarrel { get; init; }

    public ImmutableArray<string> News { get; init; } = [];

    /// <summary>The heading after a victory.</summary>
    public string? Outcome { get; init; }

    public string? Hint { get; init; }

    public string? Lesson { get; init; }

    /// <summary>What the victory did to other people.</summary>
    public string? Cost { get; init; }

    public string? Really { get; init; }

    public string? Invented { get; init; }

    public string? Source { get; init; }
}

internal enum HallMajority
{
    More,
    TwoThirds,
    NoneAgainst,
}

internal sealed record HallVote(HallRoom Room, HallMajority Needs, string Goal);
