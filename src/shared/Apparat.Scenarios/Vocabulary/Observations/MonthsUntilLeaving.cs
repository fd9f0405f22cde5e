namespace Apparat.Vocabulary;

/// <summary>The months from the first day until a person first leaves a body; the length of the scenario if they never do.</summary>
[Sentence("months until {person} leaves {body}", Example = "months until Anna leaves Council")]
internal sealed record MonthsUntilLeaving(PersonId Person, OrganId Body) : Observation
{
    public override IEnumerable<OrganId> Bodies => [Body];

    public override (DateOnly From, DateOnly To)? Period => null;

    public override double Read(Course course)
    {
        var calendar = course.Scenario.Calendar;
        return calendar.MonthsBefore(new Turn(Math.Min(course.FirstDeparture(Person, Body), calendar.Turns)));
    }

    public override string Say(Scenario scenario) => $"the months until {scenario[Person].Name} leaves {The(scenario, Body)}";
}
