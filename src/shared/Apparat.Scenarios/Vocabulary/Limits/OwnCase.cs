namespace Apparat.Vocabulary;

/// <summary>Nobody in a body votes on a motion against themselves (recusal). They do not count for its majority either.</summary>
[Sentence(
    "members of {body} do not vote on their own case",
    Wording = "members of {body} shall not vote on their own case",
    Example = "members of Board do not vote on their own case"
)]
internal sealed record OwnCase(OrganId Body) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NoMotions(Body);

    public override bool Concerns(OrganId organ) => false;

    public override ImmutableArray<Reference> References => [new("they vote like the others"), new("another body decides")];

    public override IEnumerable<IEffect> Effects() => [new RecusalNorm(Body, OnEveryMotion: true)];
}
