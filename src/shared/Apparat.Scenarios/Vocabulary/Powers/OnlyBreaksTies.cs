namespace Apparat.Vocabulary;

/// <summary>Votes only when the other votes are equal.</summary>
[Sentence(
    "{office} only breaks/break ties in {body}",
    Wording = "{office} shall vote in {body} only in the case of an equality of votes",
    Example = "Chair only breaks ties in Board"
)]
internal sealed record OnlyBreaksTies(OrganId Office, OrganId Body) : Power
{
    public override OrganId Holder => Office;

    public override string? Unplayed(Circumstances now, Rule head) => now.NoMotions(Body);

    public override ImmutableArray<Reference> References => [new("a tie fails"), new("votes like the others")];

    public override IEnumerable<IEffect> Effects() => [new CastingVoteNorm(Office, Body, Votes: false)];
}
