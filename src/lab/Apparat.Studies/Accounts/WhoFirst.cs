namespace Apparat.Studies;

/// <summary>Which of two contenders reached an outcome first.</summary>
internal sealed record WhoFirst(Outcome Outcome, Person One, Person Other)
    : Observable(
        $"{Outcome.Name}: {One.Name} or {Other.Name} first",
        [ColumnName.FirstOf(Outcome, One), ColumnName.FirstOf(Outcome, Other)],
        ["together or neither", One.Name, Other.Name]
    )
{
    public override int KindOf(ReadOnlySpan<double> values)
    {
        var (one, other) = (Time(values[0]), Time(values[1]));
        return one < other ? 1
            : other < one ? 2
            : 0;

        static double Time(double value) => double.IsNaN(value) ? double.PositiveInfinity : value;
    }
}
