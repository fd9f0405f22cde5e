namespace Apparat.Vocabulary;

/// <summary>Of those who sit in a body on one day, the share who sit there on a later day; 0 if it was empty.</summary>
[Sentence("share kept of {body} from {from} to {to}", Example = "share kept of Council from 2020-01-01 to 2022-06-30")]
internal sealed record ShareKept(OrganId Body, DateOnly From, DateOnly To) : Observation
{
    public override ObservedAs Kind => ObservedAs.Share;

    public override IEnumerable<OrganId> Bodies => [Body];

    public override (DateOnly From, DateOnly To)? Period => (From, To);

    public override double Read(Course course)
    {
        var first = course.Members(Body, From).ToHashSet();
        return (double)course.Members(Body, To).Count(first.Contains) / Math.Max(1, first.Count);
    }

    public override string Say(Scenario scenario) => $"the share of {The(scenario, Body)} that stays from {InWords(From)} to {InWords(To)}";
}
