namespace Apparat.Vocabulary;

/// <summary>Keeps the list of voters, and so decides who is on it.</summary>
[Sentence(
    "{office} keeps/keep the roll of {members}",
    Unplayed = "in the model, ordinary members have no names, so none can be missing from a list",
    Wording = "{office} shall keep the register of {members:plain}",
    Example = "Secretary keeps the roll of Members"
)]
internal sealed record KeepsTheRoll(OrganId Office, OrganId Members) : Power
{
    public override OrganId Holder => Office;

    public override ImmutableArray<Reference> References => [new("nobody holds it"), new("it is open to all")];

    public override IEnumerable<IEffect> Effects() =>
        [new Influence(Office, Members, Hold.Papers, Share, Decides: false), new RollNorm(Office, Members)];
}
