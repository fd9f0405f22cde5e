namespace Apparat.Hall;

/// <summary>The three bodies in which votes are held.</summary>
internal enum HallRoom
{
    /// <summary>Each region sends delegates.</summary>
    Congress,

    /// <summary>Its old members, and the bosses as they were at the last congress.</summary>
    Committee,

    /// <summary>A few leaders, with one vote each.</summary>
    TopTable,
}

/// <summary>A case's chapters, as its file gives them.</summary>
internal sealed class HallGame
{
    public required string Title { get; init; }

    /// <summary>The player, who is the first of the leaders.</summary>
    public HallPerson You => Leaders[0];

    public required ImmutableArray<HallPerson> Leaders { get; init; }

    public required ImmutableArray<HallPerson> People { get; init; }

    public required IReadOnlyDictionary<HallRoom, string> RoomNames { get; init; }

    /// <summary>The regions, and the seats at the top table.</summary>
    public required ImmutableArray<HallPost> Posts { get; init; }

    /// <summary>For each old member of the committee, the leader whom they follow, if any.</summary>
    public required ImmutableArray<HallPerson?> OldMembers { get; init; }

    public required ImmutableArray<HallChapter> Chapters { get; init; }

    public required HallEnding Ending { get; init; }

    /// <summary>What a player should know about these people before taking a seat among them.</summary>
    public string? Note { get; init; }

    /// <summary>Stands beside the dots on every screen.</summary>
    public required string Invented { get; init; }

    /// <summary>The six rules, in this case's words.</summary>
    public required ImmutableArray<string> Rules { get; init; }

    /// <summary>The four steps from an appointment back to the player.</summary>
    public required ImmutableArray<string> Circle { get; init; }
}

internal sealed class HallPerson(string name)
{
    public string Name => name;

    /// <summary>Their leader, unless the player has appointed them. A leader follows themselves.</summary>
    public HallPerson? Follows { get; set; }

    /// <summary>The leader against whom they never vote, unless they have made a deal.</summary>
    public HallPerson? Friend { get; set; }

    public bool IsLeader => Follows == this;

    /// <summary>The hint on their card.</summary>
    public string? Past { get; init; }

    public ImmutableArray<string> Look { get; init; } = [];

    public string? Source { get; init; }

    public string? Assumed { get; init; }
}

/// <summary>A region, or a seat at the top table.</summary>
/// <param name="index">Its place among the posts of its game.</param>
internal sealed class HallPost(int index, string name, HallRoom room)
{
    public int Index => index;

    public string Name => name;

    public HallRoom Room => room;

    /// <summary>Its votes in its own room.</summary>
    public int Dots { get; init; } = 1;

    /// <summary>The votes that a congress gives its holder in the committee.</summary>
    public int Seats { get; init; }

    /// <summary>It stands for many small regions, so its holder is not shown.</summary>
    public bool IsCrowd { get; init; }

    public HallPerson? FirstHolder { get; init; }
}

/// <summary>What follows the last chapter. Every part may be missing.</summary>
internal sealed record HallEnding
{
    public ImmutableArray<(string Label, HallChange Change)> WhatIfs { get; init; } = [];

    public HallDoubt? Doubt { get; init; }

    /// <summary>Of the screen with the fates.</summary>
    public string? Heading { get; init; }

    public ImmutableArray<(HallPerson Person, string Fate)> Fates { get; init; } = [];

    public string? Afterwards { get; init; }

    public string? Question { get; init; }

    public string? OurVerdict { get; init; }

    public string? Source { get; init; }
}

/// <summary>Another explanation of one chapter: that people backed the player without owing them a post.</summary>
internal sealed record HallDoubt(int Chapter, string Says, string? Lesson)
{
    /// <summary>Its chapter's first vote, after the real moves without their appointments.</summary>
    public HallCount Count(HallGame game, int anyway) =>
        PlayedChapter.AsItHappened(game, new() { WithoutAppointments = true, Anyway = anyway })[Chapter].Counts[0];

    public int MostAnyway(HallGame game) => Count(game, int.MaxValue).Seats.Sum(seat => seat.Anyway);
}
