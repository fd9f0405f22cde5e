namespace Apparat.Vocabulary;

/// <summary>Someone else can do it if the people responsible do not.</summary>
[Sentence(
    "if {organ} does|do not within {within}",
    Wording = "if {organ} does not do so within {within}",
    Example = "if Board does not within 30 days"
)]
internal sealed record InDefault(OrganId Organ, Period Within) : Tail
{
    public override ImmutableArray<Reference> References => [new("at any time"), new("never")];
}
