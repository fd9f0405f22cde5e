namespace Apparat.Vocabulary;

/// <summary>How long a person must have served after a vacancy for it to count as a term.</summary>
[Sentence(
    "over {length} counts",
    Wording = "a part of a term counting as a term if it exceeds {length}",
    Example = "over 18 months counts"
)]
internal sealed record PartialTerm(Period Length) : Tail
{
    public override ImmutableArray<Reference> References => [new("only whole terms count"), new("any part counts")];
}
