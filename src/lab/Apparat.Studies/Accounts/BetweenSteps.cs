namespace Apparat.Studies;

/// <summary>The time between two of a contender's losses.</summary>
internal sealed record BetweenSteps(Calendar Calendar, Outcome One, Outcome Other, Person Person)
    : Observable(
        $"{Person.Name}: months from {One.Name} to {Other.Name}",
        [ColumnName.FirstOf(One, Person), ColumnName.FirstOf(Other, Person)],
        ["not both", "the other way round", "at once", "up to 12", "up to 36", "more"]
    )
{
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
