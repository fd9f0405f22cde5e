namespace Apparat.Vocabulary;

/// <summary>A vacancy goes to the person who came next at the last election, without a new vote.</summary>
[Sentence(
    "the next-placed takes a vacant seat of {target}",
    Unplayed = "in the model, nobody remembers the candidates who lost",
    PlayedAs = "a seat left empty until the next election",
    Wording = "a vacancy in {target} shall be filled by the candidate next placed at the last election",
    Example = "the next-placed takes a vacant seat of Board"
)]
internal sealed record NextPlaced(OrganId Target) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => [Target];

    public override bool OnlyVacancies => true;

    public override IEnumerable<Rule> SpeltOut(Composition bodies) => bodies.FilledBy(this).Select(p => this with { Target = p });

    public override ImmutableArray<Reference> References =>
        [new("empty till the next election"), new("lot among the eligible", new ByLot([Target]))];
}
