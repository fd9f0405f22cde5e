namespace Apparat.Files;

/// <summary>To which family a part belongs.</summary>
internal enum PartKind
{
    /// <summary>What happens with every factor away.</summary>
    Baseline,

    Rules,

    People,

    Events,

    /// <summary>What is left.</summary>
    Luck,
}

/// <summary>A part of the whole.</summary>
/// <param name="Name">As printed.</param>
/// <param name="Kind">Its family.</param>
/// <param name="Value">Its size with interval; below 0 if it worked against the outcome.</param>
internal sealed record Part(string Name, PartKind Kind, Estimate Value);

/// <summary>The chart of contributions: one bar, and a row with its interval for every part.</summary>
/// <param name="Families">The families, whose values sum to 1, in the order of the bar.</param>
/// <param name="Parts">The parts they are made of.</param>
internal sealed record Attribution(ImmutableArray<Part> Families, ImmutableArray<Part> Parts) : Chart
{
    public override Table Data =>
        new(
            Title,
            [new("part"), new("family"), new("% (95% interval)", IsNumber: true)],
            [.. Families.Concat(Parts).DistinctBy(p => (p.Name, p.Kind)).Select(p => Cell.Row(p.Name, Word(p.Kind), p.Value))]
        );

    internal override void Draw(SvgCanvas picture) => IntervalsDrawing.Draw(this, picture);

    /// <summary>The name of a family in lower case.</summary>
    internal static string Word(PartKind kind) => kind.ToString().ToLowerInvariant();
}
