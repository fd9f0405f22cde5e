namespace Apparat.Files;

/// <summary>Probabilities by row and column, shaded by size.</summary>
/// <param name="Columns">Column labels.</param>
/// <param name="Rows">Row labels with a value a column; strong for the row that is asked about.</param>
internal sealed record Matrix(
    ImmutableArray<string> Columns,
    ImmutableArray<(string Label, ImmutableArray<Estimate> Values, bool Strong)> Rows
) : Chart
{
    public override Table Data =>
        new(
            Title,
            [new(""), .. Columns.Select(c => new TableColumn(c, IsNumber: true))],
            [.. Rows.Select(r => Cell.Row([new Cell(r.Label), .. r.Values.Select(v => (Cell)v)]))]
        );

    internal override void Draw(SvgCanvas picture) => MatrixDrawing.Draw(this, picture);
}
