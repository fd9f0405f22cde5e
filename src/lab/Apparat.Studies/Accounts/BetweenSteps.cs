namespace Apparat.Studies;

/// <summary>The time between two of a contender's losses.</summary>
internal sealed record BetweenSteps(Calendar Calendar, Outcome One, Outcome Other, Person Person)
    : Observable([ColumnName.FirstOf(One, Person), ColumnName.FirstOf(Other, Person)])
{
    /// <summary>0 unless both came, 1 the other way round, 2 at once, 3 within a year, 4 within three years, and 5 later.</summary>
    public override int KindOf(ReadOnlySpan<double> values) =>
        double.IsNaN(values[0]) || double.IsNaN(values[1])
            ? 0
            : (MonthsBefore(values[1]) - MonthsBefore(values[0])) switch
            {
                < 0 => 1,
                0 => 2,
                <= 12 => 3,
                <= 36 => 4,
                _ => 5,
            };

    private double MonthsBefore(double turn) => Calendar.MonthsBefore(new Turn((int)turn));
}
