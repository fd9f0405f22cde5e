namespace Apparat.Studies;

/// <summary>In which year an outcome first held for a contender, if ever.</summary>
internal sealed record FirstTime : Observable
{
    private readonly ImmutableArray<int> _yearOf;
    private readonly int _years;

    /// <summary>The first time an outcome holds for a person.</summary>
    public FirstTime(Scenario scenario, Outcome outcome, Person person)
        : base([ColumnName.FirstOf(outcome, person)])
    {
        var from = scenario.Calendar.From.Year;
        _yearOf = [.. Enumerable.Range(0, scenario.Calendar.Turns).Select(t => scenario.Calendar.FirstDayOf(new Turn(t)).Year - from)];
        _years = scenario.Calendar.Until.Year - from + 1;
    }

    /// <summary>0 for never, 1 for from the start, and then one kind for each year.</summary>
    public override int KindOf(ReadOnlySpan<double> values) =>
        double.IsNaN(values[0]) ? 0
        : values[0] <= 0 ? 1
        : 2 + Math.Min(_years - 1, _yearOf[Math.Min(_yearOf.Length - 1, (int)values[0])]);
}
