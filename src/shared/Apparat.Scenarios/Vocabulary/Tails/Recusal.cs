namespace Apparat.Vocabulary;

/// <summary>The person whom a motion is against does not vote on it, and does not count for its majority.</summary>
[Sentence(
    "without the vote of the person concerned",
    Wording = "without the vote of the person concerned",
    Example = "without the vote of the person concerned"
)]
internal sealed record Recusal : Tail
{
    public override ImmutableArray<Reference> References => [new("they vote like the others"), new("another body decides")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) =>
        head?.Decider is { } body ? [new RecusalNorm(body, OnEveryMotion: false)] : [];
}
