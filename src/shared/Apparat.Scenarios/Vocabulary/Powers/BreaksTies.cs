namespace Apparat.Vocabulary;

/// <summary>Has the casting vote when votes are equal. In a body with an even number of seats, that is worth almost another seat.</summary>
[Sentence(
    "{office} breaks/break ties in {body}",
    Takes = [typeof(BesidesVoting)],
    Wording = "{office} shall have a casting vote in {body}",
    Example = "Chair breaks ties in Board, besides voting"
)]
[Sentence("{office} has|have a|the casting vote in {body}")]
internal sealed record BreaksTies(OrganId Office, OrganId Body) : Power
{
    public override OrganId Holder => Office;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoMotions(Body);

    public override ImmutableArray<Reference> References => [new("a tie fails"), new("ties by lot")];

    public override IEnumerable<IEffect> Effects() =>
        [new CastingVoteNorm(Office, Body, TailOf<BesidesVoting>() is not null, TailOf<BesidesVoting>())];
}
