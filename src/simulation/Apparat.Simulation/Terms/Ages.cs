namespace Apparat.Simulation;

/// <summary>How old the people are whose days of birth are known.</summary>
internal sealed class Ages(CompiledScenario compiled, Clock clock)
{
    private const double MonthsAYear = 12;

    /// <summary>Those people, in order of key.</summary>
    public int[] Known { get; } = Array.FindAll(compiled.PeopleByKey, person => compiled.Scenario.Cast.People[person].Born is not null);

    /// <summary>The length of this turn in years.</summary>
    public double YearsOfTurn => clock.Months / MonthsAYear;

    /// <summary>The age of one of them in the middle of this turn, in years.</summary>
    public double Of(int person)
    {
        var days = clock.Today.DayNumber - compiled.Scenario.Cast.People[person].Born!.Value.DayNumber;
        return (days / Calendar.DaysAMonth / MonthsAYear) + (YearsOfTurn / 2);
    }
}
