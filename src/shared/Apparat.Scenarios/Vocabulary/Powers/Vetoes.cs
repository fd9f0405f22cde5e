namespace Apparat.Vocabulary;

/// <summary>
/// Can stop a decision of another body, but cannot decide anything alone. In the model, the holder judges each decision as a voter would, and
/// people allow for the veto when they propose motions and vote.
/// </summary>
[Sentence(
    "{office} vetoes/veto [the] decisions of {body}",
    Wording = "{office} may veto any decision of {body}",
    Example = "President vetoes decisions of Council"
)]
internal sealed record Vetoes(OrganId Office, OrganId Body) : Power
{
    public override OrganId Holder => Office;

    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyActs(Office) ?? now.NoMotions(Body);

    public override ImmutableArray<Reference> References => [new("decisions stand"), new("a veto that two thirds override")];

    public override IEnumerable<IEffect> Effects() =>
        [
            new Influence(Office, Body, Hold.Review, Share, Decides: false),
            new VetoNorm(Office, Body, Overrides: false, By(Office).Majority),
        ];
}
