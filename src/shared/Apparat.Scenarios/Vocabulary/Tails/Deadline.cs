namespace Apparat.Vocabulary;

/// <summary>The last day for it, counted back from the meeting.</summary>
[Sentence(
    "{days} days before {meeting}",
    Unplayed = "in the model, there are no deadlines: nominations are always open, and amendments are events",
    Wording = "not later than {days} days before {meeting}",
    Example = "60 days before Annual Meeting"
)]
[Sentence("until {days} days before {meeting}")]
internal sealed record Deadline(int Days, OrganId Meeting) : Tail
{
    public override ImmutableArray<Reference> References => [new("until the meeting itself"), new("thirty days before it")];
}
