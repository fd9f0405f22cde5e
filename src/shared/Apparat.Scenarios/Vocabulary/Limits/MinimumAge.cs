namespace Apparat.Vocabulary;

/// <summary>Only people who are old enough can take a seat. If the date of birth is not known, the person qualifies.</summary>
[Sentence(
    "{organs:each} is/are|be at least {years} years old",
    Wording = "{organs:each} shall be at least {years} years of age",
    Example = "each Director is at least 18 years old"
)]
internal sealed record MinimumAge(ImmutableArray<OrganId> Organs, int Years) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NoSeats(Organs) ?? now.NoBirthdays;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Organs = bodies.Parts(Organs) }];

    public override bool Concerns(OrganId organ) => Organs.Contains(organ);

    public override ImmutableArray<Reference> References => [new("no age limit"), new("any adult")];

    public override IEnumerable<IEffect> Effects() =>
        [.. Organs.Select(o => new MinimumAgeNorm(o, Years)), new Qualification(Organs, MayTake) { BindsTheUnnamed = false }];

    private bool MayTake(WorldView now, PersonId person, OrganId organ) =>
        !Concerns(organ) || now.Born(person) is not { } born || now.Today >= Anniversary.Of(born, Years);
}
