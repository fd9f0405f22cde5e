namespace Apparat.Model;

/// <summary>
/// Bodies keep the size they have on a day: later recorded enlargements do not happen. The first-size question, asked from a later day.
/// </summary>
internal sealed record KeepSizesFrom(DateOnly Day) : Amendment
{
    public override Scenario Apply(Scenario scenario) =>
        scenario with
        {
            Events = [.. scenario.Events.Where(e => e.Happening is not ISizeChange || e.Date <= Day)],
        };

    public override string Describe(Scenario scenario) => $"bodies keep their size of {Day:yyyy-MM-dd}";
}
