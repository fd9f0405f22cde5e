namespace Apparat.Vocabulary;

/// <summary>Only people who have been members long enough can take a seat. If the date of joining is not known, the person qualifies.</summary>
[Sentence(
    "{organs} needs/need {years} years of standing",
    Wording = "{organs} shall have been members for {years} years",
    Example = "Branch Secretaries need 5 years of standing"
)]
internal sealed record YearsOfStanding(ImmutableArray<OrganId> Organs, int Years) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) =>
        now.Scenario.Cast.People.Any(p => p.Joined is not null) ? null : "the scenario does not say when anybody joined";

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Organs = bodies.Parts(Organs) }];

    public override ImmutableArray<Reference> References => [new("no standing is needed"), new("one year is enough")];

    public override bool Concerns(OrganId organ) => Organs.Contains(organ);

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Organs.Select(o => new StandingNorm(o, Years)),
            new Qualification(Organs, MayTake, MayKeep: MayTake) { BindsTheUnnamed = false },
        ];

    private bool MayTake(WorldView now, PersonId person, OrganId organ) =>
        now.Joined(person) is not { } joined || (Years < now.Today.Year && joined <= now.Today.AddYears(-Years));
}
