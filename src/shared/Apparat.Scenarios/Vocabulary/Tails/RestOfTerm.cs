namespace Apparat.Vocabulary;

/// <summary>The new person stays until the end of the term that the last holder began.</summary>
[Sentence(
    "for the rest of the term",
    Unplayed = "in the model, terms end for all members of a body at the same time",
    PlayedAs = "until the next election of the body, when everyone's term ends",
    Wording = "for the remainder of the term",
    Example = "for the rest of the term"
)]
[Sentence("for the unexpired|remaining term")]
internal sealed record RestOfTerm : Tail
{
    public override ImmutableArray<Reference> References => [new("until the next election"), new("until removed")];
}
