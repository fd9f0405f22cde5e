namespace Apparat.Vocabulary;

/// <summary>People can be removed only for a stated reason.</summary>
[Sentence(
    "for cause",
    Unplayed = "in the model, people can always state a reason, because nobody judges it",
    Wording = "for cause",
    Example = "for cause"
)]
internal sealed record Cause : Tail
{
    public override ImmutableArray<Reference> References => [new("at will"), new("for a cause proven to a court")];
}
