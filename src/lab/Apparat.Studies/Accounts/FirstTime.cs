using System.Globalization;

namespace Apparat.Studies;

/// <summary>In which year an outcome first held for a contender, if ever.</summary>
internal sealed record FirstTime : Observable
{
    private readonly ImmutableArray<int> _yearOf;
    private readonly int _years;

    /// <summary>The first time an outcome holds for a person.</summary>
    public FirstTime(Scenario scenario, Outcome outcome, Person person)
        : base($"{outcome.Name}({person.Name}) first", [ColumnName.FirstOf(outcome, person)], KindsOf(scenario))
    {
        var from = scenario.Calendar.From.Year;
        _yearOf = [.. Enumerable.Range(0, scenario.Calendar.Turns).Select(t => scenario.Calendar.FirstDayOf(new Turn(t)).Year - from)];
        _years = Kinds.Length - 2;
    }

    public override int KindOf(ReadOnlySpan<double> values) =>
        double.IsNaN(values[0]) ? 0
        : values[0] <= 0 ? 1
        : 2 + Math.Min(_years - 1, _yearOf[Math.Min(_yearOf.Length - 1, (int)values[0])]);

    private static ImmutableArray<string> KindsOf(Scenario scenario)
    {
        var (from, until) = (scenario.Calendar.From.Year, scenario.Calendar.Until.Year);
        return
        [
            "never",
            $"from the first {scenario.Calendar.Step.Unit}",
            .. Enumerable.Range(from, until - from + 1).Select(y => y.ToString(CultureInfo.InvariantCulture)),
        ];
    }
}
