namespace Apparat.Vocabulary;

/// <summary>The fee for becoming a member. It makes it expensive to bring in many new voters, and keeps out people who cannot pay.</summary>
[Sentence(
    "joining {members} costs {amount}",
    Unplayed = "in the model, people have no money",
    Wording = "every person who joins {members:plain} shall pay {amount}",
    Example = "joining Members costs 20"
)]
internal sealed record JoiningFee(OrganId Members, int Amount) : Limit
{
    public override ImmutableArray<Reference> References => [new("nobody pays to join"), new("a fee of ten times as much")];

    public override IEnumerable<IEffect> Effects() => [new FeeNorm(Members, Amount)];
}
