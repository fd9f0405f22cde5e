namespace Apparat.Vocabulary;

/// <summary>How many leave a body in a time step in which a vote against them is carried.</summary>
[Sentence("members voted out of {body} from {from} to {to}", Example = "members voted out of Council from 2020-01-01 to 2022-06-30")]
internal sealed record VotedOut(OrganId Body, DateOnly From, DateOnly To) : Observation
{
    public override IEnumerable<OrganId> Bodies => [Body];

    public override bool ReadsVotes => true;

    public override (DateOnly From, DateOnly To)? Period => (From, To);

    public override double Read(Course course)
    {
        var defeats = course.Votes(From, To).Where(v => v.IsCarried).SelectMany(v => v.Move.Struck.Select(p => (p, v.Step))).ToHashSet();
        return course.Departures(Body, From, To).Count(s => defeats.Contains((s.Person, s.Until)));
    }

    public override string Say(Scenario scenario) => $"the number voted out of {The(scenario, Body)} from {InWords(From)} to {InWords(To)}";
}
