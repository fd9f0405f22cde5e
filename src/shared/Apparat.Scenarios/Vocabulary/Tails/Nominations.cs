namespace Apparat.Vocabulary;

/// <summary>Anyone who is nominated can be elected.</summary>
[Sentence("from the nominations", Wording = "from among those nominated", Example = "from the nominations")]
internal sealed record Nominations : Tail
{
    public override ImmutableArray<Reference> References => [new("open nominations"), new("lot among those nominated")];
}
