namespace Apparat.Vocabulary;

/// <summary>Only people who hold a certain seat can take this one.</summary>
[Sentence(
    "{organs:each} must hold {other}",
    Wording = "{organs} shall be open only to people from {other}",
    Example = "Treasurer must hold Board"
)]
[Sentence("{organs:each} must be {other:a}")]
[Sentence("only those who sit in {other} shall be eligible as {organs}")]
internal sealed record MustHold(ImmutableArray<OrganId> Organs, OrganId Other) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.MembersAnyway(Other);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Organs = bodies.Parts(Organs) }];

    public override ImmutableArray<Reference> References => [new("anyone may be chosen"), new("lot among its holders")];

    public override IEnumerable<IEffect> Effects() =>
        [.. Organs.Select(o => new EligibilityNorm(o, Other, Eligibility.MustHold)), new Qualification(Organs, MayTake, MayKeep: MayTake)];

    private bool MayTake(WorldView now, PersonId person, OrganId organ) => now.Belongs(person, Other);
}
