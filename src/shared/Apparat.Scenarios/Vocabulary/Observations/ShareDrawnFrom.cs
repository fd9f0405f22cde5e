namespace Apparat.Vocabulary;

/// <summary>Of those who sit in a body on one day, the share who sat in some body on an earlier day; 0 if it is empty.</summary>
[Sentence(
    "share of {body} on {day} who sat in {origin} on {earlier}",
    Example = "share of Board on 2022-06-30 who sat in Council on 2020-01-01"
)]
internal sealed record ShareDrawnFrom(OrganId Body, DateOnly Day, OrganId Origin, DateOnly Earlier) : Observation
{
    public override ObservedAs Kind => ObservedAs.Share;

    public override IEnumerable<OrganId> Bodies => [Body, Origin];

    public override (DateOnly From, DateOnly To)? Period => (Earlier, Day);

    public override double Read(Course course)
    {
        var members = course.Members(Body, Day).ToHashSet();
        return (double)course.Members(Origin, Earlier).Count(members.Contains) / Math.Max(1, members.Count);
    }

    public override string Say(Scenario scenario) =>
        $"the share of {The(scenario, Body)} of {InWords(Day)} who sat in {The(scenario, Origin)} on {InWords(Earlier)}";
}
