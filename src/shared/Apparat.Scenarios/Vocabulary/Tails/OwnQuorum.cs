namespace Apparat.Vocabulary;

/// <summary>How many of those who decide must be present for this matter. A meeting needs its ordinary quorum as well.</summary>
[Sentence("with a quorum of {least}", Wording = "with a quorum of {least}", Example = "with a quorum of two thirds")]
internal sealed record OwnQuorum(Quantity Least) : Tail
{
    public override ImmutableArray<Reference> References => [new("the ordinary quorum is enough"), new("a quorum of one half")];

    public override IEnumerable<IEffect> EffectsOn(Rule? head) => head?.Decider is { } body ? [new MatterQuorumNorm(body, Least)] : [];
}
