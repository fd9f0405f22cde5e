namespace Apparat.Rulebooks;

/// <summary>What one body can do to the seats of another.</summary>
/// <param name="From">The id of the first.</param>
/// <param name="Kind">What it can do.</param>
/// <param name="To">The id of the second.</param>
/// <param name="Rows">The row of seats, or else the powers, that it rests on.</param>
internal sealed record Link(string From, LinkKind Kind, string To, ImmutableArray<Row> Rows)
{
    /// <summary>The seats that it fills, if it chooses.</summary>
    public SeatGroup? Group { get; init; }

    /// <summary>Whether it decides who may stand.</summary>
    public bool IsGate => Kind is LinkKind.Nominates or LinkKind.Vets;

    public bool IsFromUnknown => From == SeatChooser.Unknown.Id;

    public ImmutableArray<Excerpt> Sources => Group?.Source is { } own ? [own] : [.. Rows.SelectMany(SourcesIn).Distinct()];

    // The sentence of another chooser is no source for this one.
    private static IEnumerable<Excerpt> SourcesIn(Row row) =>
        row is SeatRow seats
            ? seats.Sources.Where(source => seats.Groups.All(group => group.Source != source)).Take(1)
            : row.Sources.Take(2);
}

/// <summary>One way to a group of seats. A side needs all its links, as when one body removes and another refills.</summary>
/// <param name="Links">One for each body that takes part.</param>
/// <param name="Doubted">A row that it needs and that is not settled; null if there is none.</param>
internal sealed record Grip(ImmutableArray<Link> Links, Row? Doubted)
{
    /// <summary>How many seats it reaches; null for the whole group.</summary>
    public int? MostSeats { get; init; }

    public bool IsSure => Doubted is null && !Links[0].IsFromUnknown;
}
