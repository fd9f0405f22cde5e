namespace Apparat.Takeovers;

/// <summary>Who fills whose seats, as plain data for a picture. It is drawn from the first body down.</summary>
internal sealed record SeatMap(ImmutableArray<SeatMapBody> Bodies, ImmutableArray<SeatMapArrow> Arrows)
{
    /// <summary>Marks each arrow from whose end others lead back to its start.</summary>
    public SeatMap WithCirclesMarked() =>
        this with
        {
            Arrows = [.. Arrows.Select(arrow => arrow with { IsOnCircle = Reached(arrow.To, []).Contains(arrow.From) })],
        };

    /// <summary>A body and all that its arrows lead to, without those already seen. Each comes before those that it fills, except in a circle.</summary>
    public List<string> Reached(string body, HashSet<string> seen)
    {
        if (!seen.Add(body))
            return [];
        List<string> reached = [body];
        foreach (var arrow in Arrows.Where(arrow => arrow.From == body).OrderBy(arrow => arrow.IsOnCircle))
            reached.InsertRange(1, Reached(arrow.To, seen));
        return reached;
    }
}

/// <summary>A body, an office or a person.</summary>
internal sealed record SeatMapBody(string Id, string Name)
{
    /// <summary>Shown large, such as "7 of 9".</summary>
    public string Figure { get; init; } = "";

    public string Note { get; init; } = "";

    /// <summary>Whether the people in question hold it.</summary>
    public bool IsHeld { get; init; }
}

/// <summary>What one body does to the seats of another, or to its own: "fills 4 of 9".</summary>
internal sealed record SeatMapArrow(string From, string To, string Label)
{
    /// <summary>The numbers of a route's steps that use it.</summary>
    public ImmutableArray<int> Steps { get; init; } = [];

    public bool IsOnCircle { get; init; }
}
