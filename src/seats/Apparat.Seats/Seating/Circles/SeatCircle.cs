namespace Apparat.Seats;

/// <summary>How one appointer's people came to their seats through other bodies and people, and whether they elect that appointer.</summary>
/// <param name="By">The appointer.</param>
/// <param name="Links">From the appointer outwards.</param>
/// <param name="Bodies">Those that the links touch.</param>
/// <param name="Electors">The one of them that gives the appointer their own seat; null if none does.</param>
internal sealed record SeatCircle(string By, List<CircleLink> Links, List<CircleBody> Bodies, CircleBody? Electors)
{
    public NextAppointer Appointer { get; init; } = new(By, []);

    public CircleBody? Body(string name) => Bodies.Find(body => body.Name == name);

    /// <summary>How many more of a body's members may be the appointer's people.</summary>
    public int Unknown(CircleBody body) => Links.Where(link => link.To.Name == body.Name).Sum(link => link.Unknown);
}

/// <summary>The sitting members of a body whom one person or body named.</summary>
/// <param name="From">Who named them.</param>
/// <param name="To">The body.</param>
/// <param name="Named">How many they are.</param>
/// <param name="Theirs">How many of them count for the appointer in question.</param>
/// <param name="Unknown">How many more may count, because the list does not show when they were named, or who sat then.</param>
internal sealed record CircleLink(string From, CircleBody To, int Named, int Theirs, int Unknown)
{
    /// <summary>For a person who owes a seat to the appointer, the body of that seat.</summary>
    public string? SitsIn { get; init; }
}

/// <summary>The appointer's seats in one body: on the day counted, and after each change that can follow.</summary>
internal sealed record CircleBody(string Name, int Size, SeatStep Now, List<SeatStep> Ahead)
{
    public bool IsSizeAssumed { get; init; }

    public bool HasIndirectSeats => Now.Indirect > 0 || Ahead.Exists(step => step.Indirect > 0);

    public int Majority => (Size / 2) + 1;
}
