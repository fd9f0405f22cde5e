namespace Apparat.Vocabulary;

/// <summary>How many proxies one person can hold.</summary>
[Sentence("at most {count} each", Wording = "no person holding more than {count}", Example = "at most 3 each")]
internal sealed record EachAtMost(int Count) : Tail
{
    public override ImmutableArray<Reference> References => [new("any number"), new("one each")];
}
