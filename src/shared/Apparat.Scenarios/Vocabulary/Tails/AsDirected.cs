namespace Apparat.Vocabulary;

/// <summary>People who hold proxies must vote as the absent members tell them.</summary>
[Sentence("as directed", Wording = "each cast as the absent member directs", Example = "as directed")]
internal sealed record AsDirected : Tail
{
    public override ImmutableArray<Reference> References => [new("as the holder likes"), new("in person only")];
}
