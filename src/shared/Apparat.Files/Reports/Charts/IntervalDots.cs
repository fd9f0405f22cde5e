namespace Apparat.Files;

/// <summary>Probabilities side by side, each with its interval.</summary>
/// <param name="Rows">Label and value; strong for the rows the others are compared with.</param>
internal sealed record IntervalDots(ImmutableArray<(string Label, Estimate Value, bool Strong)> Rows) : Chart
{
    public override Table Data =>
        new(Title, [new("version"), new("% of runs (95% interval)", IsNumber: true)], [.. Rows.Select(r => Cell.Row(r.Label, r.Value))]);

    internal override void Draw(SvgCanvas picture) => IntervalsDrawing.Draw(this, picture);
}
