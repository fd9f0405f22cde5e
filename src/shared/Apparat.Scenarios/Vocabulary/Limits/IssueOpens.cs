namespace Apparat.Vocabulary;

/// <summary>
/// Before the time step with that day, nobody moves a policy on the issue, or is condemned for a view on it. People have their views from the
/// start, and those still draw the like-minded together.
/// </summary>
[Sentence(
    "nobody raises {issue} before {day}",
    Wording = "nobody shall raise {issue} before {day}",
    Example = "nobody raises Market or plan before 2022-06-01"
)]
internal sealed record IssueOpens(IssueId Issue, DateOnly Day) : Limit
{
    public override bool Concerns(OrganId organ) => false;

    public override ImmutableArray<Reference> References => [new("it can be raised at any time"), new("it is raised when news comes")];

    public override IEnumerable<IEffect> Effects() => [new IssueOpening(Issue, Day)];
}
