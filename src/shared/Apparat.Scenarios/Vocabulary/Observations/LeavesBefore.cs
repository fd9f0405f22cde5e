namespace Apparat.Vocabulary;

/// <summary>Whether a person leaves a body in an earlier time step than another, who may also stay.</summary>
[Sentence("{person} leaves {body} before {other}", Example = "Anna leaves Council before Bert")]
internal sealed record LeavesBefore(PersonId Person, OrganId Body, PersonId Other) : Observation
{
    public override ObservedAs Kind => ObservedAs.YesOrNo;

    public override IEnumerable<OrganId> Bodies => [Body];

    public override (DateOnly From, DateOnly To)? Period => null;

    public override double Read(Course course) => course.FirstDeparture(Person, Body) < course.FirstDeparture(Other, Body) ? 1 : 0;

    public override string Say(Scenario scenario) =>
        $"whether {scenario[Person].Name} leaves {The(scenario, Body)} before {scenario[Other].Name}";
}
