namespace Apparat.Vocabulary;

/// <summary>Each share has a vote, not each member.</summary>
[Sentence(
    "{members} votes/vote by shares",
    Unplayed = "in the model, each person has one vote, because a scenario does not say who has how many shares",
    Wording = "{members} shall have one vote for each share held",
    Example = "Shareholders vote by shares"
)]
internal sealed record VotesByShares(OrganId Members) : Limit
{
    public override ImmutableArray<Reference> References => [new("one member one vote"), new("no holder above a tenth")];

    public override IEnumerable<IEffect> Effects() => [new SharesNorm(Members)];
}
