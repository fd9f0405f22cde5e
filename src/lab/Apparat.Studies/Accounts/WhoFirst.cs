namespace Apparat.Studies;

/// <summary>Which of two contenders reached an outcome first.</summary>
internal sealed record WhoFirst(Outcome Outcome, Person One, Person Other)
    : Observable([ColumnName.FirstOf(Outcome, One), ColumnName.FirstOf(Outcome, Other)])
{
    /// <summary>1 for the one, 2 for the other, and 0 for both together or neither.</summary>
    public override int KindOf(ReadOnlySpan<double> values)
    {
        var (one, other) = (Time(values[0]), Time(values[1]));
        return one < other ? 1
            : other < one ? 2
            : 0;

        static double Time(double value) => double.IsNaN(value) ? double.PositiveInfinity : value;
    }
}
