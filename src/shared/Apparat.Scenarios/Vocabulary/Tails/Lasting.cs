namespace Apparat.Vocabulary;

/// <summary>The longest time for which it applies.</summary>
[Sentence("for at most {length}", Wording = "for not more than {length}", Example = "for at most 6 months")]
[Sentence("for {length}")]
internal sealed record Lasting(Period Length) : Tail
{
    public override ImmutableArray<Reference> References => [new("without limit"), new("until the next meeting")];
}
