namespace Apparat.Linting;

/// <summary>Who chooses whom, as data for <see cref="RingDrawing"/>.</summary>
/// <param name="Boxes">At least one.</param>
/// <param name="Arrows">Those on the main line follow one another. If they lead back they are drawn as a ring, and otherwise as a row.</param>
internal sealed record Ring(ImmutableArray<RingBox> Boxes, ImmutableArray<RingArrow> Arrows)
{
    /// <summary>Whether the main line has the colour of a warning.</summary>
    public bool IsWarning { get; init; } = true;

    /// <summary>Each box does something to the next, and the last to the first. An empty deed has no arrow.</summary>
    public static Ring Of(params IReadOnlyList<(RingBox Box, string Does)> stations) =>
        new(
            [.. stations.Select(station => station.Box)],
            [
                .. stations
                    .Select((station, at) => new RingArrow(at, station.Does, (at + 1) % stations.Count) { IsOnMainLine = true })
                    .Where(arrow => arrow.Does.Length > 0),
            ]
        );

    /// <summary>An arrow in words, for those who cannot see it.</summary>
    public string Say(RingArrow arrow) =>
        arrow.Verdict.Length > 0
            ? $"{Boxes[arrow.From].Name} to {Boxes[arrow.To].Name}: {arrow.Does} {arrow.Verdict}"
            : $"{Boxes[arrow.From].Name} {arrow.Does} {Boxes[arrow.To].Name}";
}

/// <summary>A body, an office or a person.</summary>
internal sealed record RingBox(string Name)
{
    /// <summary>Shown large, such as "7 of 9".</summary>
    public string Figure { get; init; } = "";

    public string Note { get; init; } = "";

    /// <summary>The parts of a bar: the supporters of each contender, and then everybody else.</summary>
    public ImmutableArray<int> Supporters { get; init; } = [];

    /// <summary>Null unless its seats are drawn.</summary>
    public RingDots? Seats { get; init; }

    public bool IsFilled { get; init; }

    public bool IsDashed { get; init; }
}

/// <summary>The seats of a box as dots, which fill up over the years. A picture shows the last year, and a page can go back.</summary>
/// <param name="Count">How many dots there are.</param>
/// <param name="Filled">How many are filled in each year.</param>
/// <param name="IsAssumed">Whether their number is assumed.</param>
internal sealed record RingDots(int Count, ImmutableArray<int> Filled, bool IsAssumed)
{
    public const int Pitch = 12;

    private const int MostInRow = 10;

    public int Rows => ((Count - 1) / MostInRow) + 1;

    public int InRow => ((Count - 1) / Rows) + 1;

    /// <summary>The year from which a dot is filled; null for never.</summary>
    public int? YearOf(int dot) => dot < Filled[^1] ? Filled.TakeWhile(filled => filled <= dot).Count() : null;
}

/// <summary>What one box does to another, or to itself. Both are given by their places in <see cref="Ring.Boxes"/>.</summary>
internal sealed record RingArrow(int From, string Does, int To)
{
    /// <summary>If the arrow is a claim, what the evidence says of it.</summary>
    public string Verdict { get; init; } = "";

    /// <summary>What stands under its verb, such as "for 3 years".</summary>
    public string Note { get; init; } = "";

    public bool IsOnMainLine { get; init; }

    public bool IsDashed { get; init; }

    /// <summary>The number by which a page knows it, if a user can choose it.</summary>
    public int? Choice { get; init; }
}
