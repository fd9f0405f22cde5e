namespace Apparat.Vocabulary;

/// <summary>Some votes count more than others, in proportion to something.</summary>
[Sentence(
    "weighted by {what}",
    Unplayed = "in the model, each person has one vote",
    Wording = "weighted by {what}",
    Example = "weighted by members"
)]
internal sealed record Weighted(string What) : Tail
{
    public override ImmutableArray<Reference> References => [new("one member one vote"), new("one share one vote")];
}
