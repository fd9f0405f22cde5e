namespace Apparat.Vocabulary;

/// <summary>A secret ballot: nobody sees how the others vote, so nobody has to fear the consequences.</summary>
[Sentence("in secret", Wording = "by secret ballot", Example = "in secret")]
[Sentence("by secret ballot|vote")]
internal sealed record Secret : VotingTail
{
    public override ImmutableArray<Reference> References => [new("an open vote"), new("an open vote by roll call")];

    public override Decision Shape(Decision decision) => decision with { Open = false };
}
