namespace Apparat.Vocabulary;

/// <summary>
/// Each member has one term, counted from their own first day, as on many courts. Those who sit when the scenario begins have served since
/// the day they "joined", or else for a random part of the term. Nobody returns before another term has passed.
/// </summary>
[Sentence(
    "{organs:each} leaves/leave after {length}",
    Wording = "{organs:each} shall leave after {length}",
    Example = "each Director leaves after 12 years"
)]
[Sentence("{organs} serves/serve a single term of {length}")]
internal sealed record SingleTerm(ImmutableArray<OrganId> Organs, Period Length) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NoSeats(Organs);

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => [this with { Organs = bodies.Parts(Organs) }];

    public override bool Concerns(OrganId organ) => Organs.Contains(organ);

    public override ImmutableArray<Reference> References => [new("no limit"), new("the term can be renewed")];

    public override IEnumerable<IEffect> Effects() =>
        [
            .. Organs.Select(o => new SingleTermNorm(o, Length)),
            .. Organs.Select(o => new ServiceRecord(o)),
            new Qualification(Organs, MayTake),
        ];

    private bool MayTake(WorldView now, PersonId person, OrganId organ) =>
        !Concerns(organ) || now.LeftOn(person, organ) is not { } left || now.Today.DayNumber - left.DayNumber >= Length.Days;
}
