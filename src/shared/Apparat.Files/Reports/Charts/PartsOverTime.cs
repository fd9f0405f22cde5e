namespace Apparat.Files;

/// <summary>One panel of a <see cref="PartsOverTime"/> chart.</summary>
/// <param name="Title">As printed above its panel.</param>
/// <param name="Series">One series of parts a name, in the chart's order and on the same days.</param>
internal sealed record PartsPanel(string Title, ImmutableArray<ImmutableArray<(DateOnly Day, Estimate Value)>> Series);

/// <summary>A stacked area chart, with one panel per version or body.</summary>
/// <param name="Names">To whom the parts belong.</param>
/// <param name="Panels">The versions.</param>
/// <param name="Rest">The name of what is left of the whole.</param>
internal sealed record PartsOverTime(ImmutableArray<string> Names, ImmutableArray<PartsPanel> Panels, string Rest) : Chart
{
    private const int MonthsApart = 12;

    /// <summary>The unit of the parts in hundredths.</summary>
    public string Unit { get; init; } = "% of members";

    /// <summary>What each panel is, as the table behind the chart heads it.</summary>
    public string PanelsAre { get; init; } = "version";

    public override Table Data =>
        new(
            Title,
            [new(PanelsAre), new("month"), .. Names.Select(n => new TableColumn($"{n}, {Unit}", IsNumber: true))],
            [
                .. Panels.SelectMany(p =>
                    LinesOverTime
                        .Thinned(p.Series.Min(s => s.Length), MonthsApart)
                        .Select(i =>
                            Cell.Row([
                                new Cell(p.Title),
                                new Cell(Figures.Month(p.Series[0][i].Day)),
                                .. p.Series.Select(s => (Cell)s[i].Value),
                            ])
                        )
                ),
            ]
        );

    internal override void Draw(SvgCanvas picture) => new StackedSharesDrawing(this, picture).Draw();
}
