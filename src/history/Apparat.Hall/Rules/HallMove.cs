namespace Apparat.Hall;

/// <summary>What a player spends a move on. The order of a chapter's moves never matters.</summary>
internal closed record HallMove
{
    /// <summary>As it is typed, and kept in an address.</summary>
    public abstract string Words { get; }

    /// <summary>As it is told afterwards.</summary>
    public abstract string Told { get; }
}

internal sealed record HallAppointment(HallPerson Person, HallPost Post) : HallMove
{
    public override string Words => $"appoint {Person.Name} to {Post.Name}";

    public override string Told => $"{Person.Name} to {Post.Name}";
}

internal sealed record HallDeal(string Name, string Title) : HallMove
{
    public override string Words => $"deal {Name}";

    public override string Told => Title;

    public string? Says { get; init; }

    /// <summary>They vote with the player for this chapter, and so do their followers.</summary>
    public HallPerson? Brings { get; init; }

    /// <summary>The chapter's votes are held in this room instead.</summary>
    public HallRoom? Calls { get; init; }

    /// <summary>The price: posts that the player may not fill.</summary>
    public ImmutableArray<HallPost> HandsOff { get; init; } = [];

    /// <summary>For how many chapters the price holds, this one included.</summary>
    public int Lasts { get; init; } = 1;
}
