namespace Apparat.Vocabulary;

/// <summary>
/// Only people who once held a certain seat can take this one. Nobody knows what people held before the first day, so the people of that day all
/// qualify.
/// </summary>
[Sentence(
    "{organs:each} must have held {other}",
    Wording = "{organs} shall be open only to people who have served in {other}",
    Example = "Chair must have held Treasurer"
)]
[Sentence("only those who have sat in {other} shall be eligible as {organs}")]
internal sealed record MustHaveHeld(ImmutableArray<OrganId> Organs, OrganId Other) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.MembersAnyway(Other);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Organs = bodies.Parts(Organs) }];

    public override ImmutableArray<Reference> References => [new("anyone may be chosen"), new("lot among those who have")];

    public override bool Concerns(OrganId organ) => Organs.Contains(organ);

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Organs.Select(o => new EligibilityNorm(o, Other, Eligibility.MustHaveHeld)),
            new ServiceRecord(Other),
            new Qualification(Organs, MayTake),
        ];

    private bool MayTake(WorldView now, PersonId person, OrganId organ) =>
        !now.KnowsThePast || now.HasSat(person, Other) || now.Belongs(person, Other);
}
