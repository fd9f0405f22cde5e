namespace Apparat.Vocabulary;

/// <summary>How often someone leaves a body or office between two days, for any reason.</summary>
[Sentence("departures from {body} from {from} to {to}", Example = "departures from Council from 2020-01-01 to 2022-06-30")]
internal sealed record DeparturesFrom(OrganId Body, DateOnly From, DateOnly To) : Observation
{
    public override IEnumerable<OrganId> Bodies => [Body];

    public override (DateOnly From, DateOnly To)? Period => (From, To);

    public override double Read(Course course) => course.Departures(Body, From, To).Count();

    public override string Say(Scenario scenario) => $"the departures from {The(scenario, Body)} from {InWords(From)} to {InWords(To)}";
}
