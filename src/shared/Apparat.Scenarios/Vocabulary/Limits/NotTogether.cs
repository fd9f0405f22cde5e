namespace Apparat.Vocabulary;

/// <summary>
/// Nobody can sit in both bodies at once. A person who is chosen for the higher one gives up the lower one, and nobody is moved down.
/// </summary>
[Sentence(
    "{first} may not be held together with {second}",
    Wording = "{first} may not be held together with {second}",
    Example = "Auditors may not be held together with Council"
)]
[Sentence("{first:each} may not hold {second}")]
internal sealed record NotTogether(OrganId First, OrganId Second) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.MembersAnyway(First, Second);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) =>
        from first in bodies.Parts(First)
        from second in bodies.Parts(Second)
        select this with
        {
            First = first,
            Second = second,
        };

    public override ImmutableArray<Reference> References => [new("both may be held"), new("the earlier seat falls vacant")];

    public override bool Concerns(OrganId organ) => organ == First || organ == Second;

    public override IEnumerable<IEffect> Effects() =>
        [
            new EligibilityNorm(First, Second, Eligibility.MayNotHold),
            new EligibilityNorm(Second, First, Eligibility.MayNotHold),
            new Qualification([First, Second], MayTake, MayKeep: MayTake) { BindsTheUnseated = false },
            new SeatGivenUp([First, Second], SeatToLeave),
        ];

    private bool MayTake(WorldView now, PersonId person, OrganId organ) =>
        Other(organ) is not { } other || !now.Sits(person, other) || now.Rank(organ) > now.Rank(other);

    private OrganId? SeatToLeave(WorldView now, PersonId person, OrganId taking) =>
        Other(taking) is { } other && now.Sits(person, other) ? other : null;

    private OrganId? Other(OrganId organ) =>
        organ == First ? Second
        : organ == Second ? First
        : null;
}
