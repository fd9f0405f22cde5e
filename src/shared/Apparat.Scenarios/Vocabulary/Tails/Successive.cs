namespace Apparat.Vocabulary;

/// <summary>A motion must pass at several meetings in a row.</summary>
[Sentence(
    "at {meetings} successive|consecutive meetings",
    Unplayed = "in the model, nobody changes the rules; write a change as an event",
    Wording = "at {meetings} successive meetings",
    Example = "at 2 successive meetings"
)]
internal sealed record Successive(int Meetings) : Tail
{
    public override ImmutableArray<Reference> References => [new("one meeting is enough"), new("two meetings")];
}
