namespace Apparat.Sentences;

/// <summary>What sort of thing a body is.</summary>
internal enum BodyKind
{
    /// <summary>The ordinary members and their general meeting: they are counted, and have no seats.</summary>
    Membership,

    /// <summary>A board, council or committee.</summary>
    Committee,

    /// <summary>A post, usually held by one person.</summary>
    Office,

    /// <summary>A meeting of the members that has a name and powers of its own, such as a convention.</summary>
    Meeting,
}

/// <summary>A body or office that a document names. What the document does not say is null.</summary>
/// <param name="Name">The name that readings use.</param>
/// <param name="Kind">What sort of thing it is.</param>
internal sealed record Body(string Name, BodyKind Kind)
{
    /// <summary>Its other names in the document.</summary>
    public ImmutableArray<string> Also { get; init; } = [];

    /// <summary>What one of its members is called, such as Director. Readings use it, so a scenario must declare it as "each".</summary>
    public string? Each { get; init; }

    /// <summary>The fewest seats it may have.</summary>
    public int? LeastSeats { get; init; }

    /// <summary>The most seats it may have; the same as the fewest if the number is fixed.</summary>
    public int? MostSeats { get; init; }

    /// <summary>The term as a scenario writes it: "3 years", "until next Members".</summary>
    public string? Term { get; init; }

    /// <summary>The calendar as a scenario writes it: "quarterly", "every 2 years".</summary>
    public string? Meets { get; init; }

    /// <summary>The body that an office heads, or whose members come to a meeting.</summary>
    public string? Of { get; init; }

    /// <summary>The body of which it is a part with its own electors.</summary>
    public string? PartOf { get; init; }

    /// <summary>Whether it is the body that runs the organisation. At most one is.</summary>
    public bool Governs { get; init; }
}
