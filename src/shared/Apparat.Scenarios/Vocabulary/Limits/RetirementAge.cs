namespace Apparat.Vocabulary;

/// <summary>
/// People leave their seats when they reach an age, and cannot be chosen again. If the date of birth is not known, the body's
/// "age at entry" is used; without that, the person stays.
/// </summary>
[Sentence(
    "{organs:each} retires/retire at the age of {years}",
    Wording = "{organs:each} shall retire at the age of {years}",
    Example = "each Director retires at the age of 75"
)]
internal sealed record RetirementAge(ImmutableArray<OrganId> Organs, int Years) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) =>
        now.NoSeats(Organs) ?? (Organs.Any(o => now.Charter[o].AgeAtEntry is not null) ? null : now.NoBirthdays);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Organs = bodies.Parts(Organs) }];

    public override bool Concerns(OrganId organ) => Organs.Contains(organ);

    public override ImmutableArray<Reference> References => [new("no age limit"), new("stays to the end of the term")];

    public override IEnumerable<IEffect> Effects() =>
        [.. Organs.Select(o => new RetirementAgeNorm(o, Years)), new Qualification(Organs, MayTake) { BindsTheUnnamed = false }];

    private bool MayTake(WorldView now, PersonId person, OrganId organ) =>
        !Concerns(organ) || now.Born(person) is not { } born || now.Today < Anniversary.Of(born, Years);
}
