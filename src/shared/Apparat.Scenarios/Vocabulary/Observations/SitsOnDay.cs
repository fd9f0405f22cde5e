namespace Apparat.Vocabulary;

/// <summary>Whether a person sits in a body or holds an office on a day.</summary>
[Sentence("{person} sits in {body} on {day}", Example = "Anna sits in Council on 2022-06-30")]
internal sealed record SitsOnDay(PersonId Person, OrganId Body, DateOnly Day) : Observation
{
    public override ObservedAs Kind => ObservedAs.YesOrNo;

    public override IEnumerable<OrganId> Bodies => [Body];

    public override (DateOnly From, DateOnly To)? Period => (Day, Day);

    public override double Read(Course course) => course.Members(Body, Day).Contains(Person) ? 1 : 0;

    public override string Say(Scenario scenario) =>
        $"whether {scenario[Person].Name} {(scenario.Charter[Body].IsOffice ? "is" : "sits in")} {The(scenario, Body)} on {InWords(Day)}";
}
