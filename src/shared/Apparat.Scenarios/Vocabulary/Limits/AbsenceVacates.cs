namespace Apparat.Vocabulary;

/// <summary>People who miss too many meetings lose their seats.</summary>
[Sentence(
    "{member:a} absent from {meetings} meetings in a row leaves/leave {body}",
    Wording = "{member:a} absent from {meetings} consecutive meetings shall vacate the seat in {body}",
    Example = "a Director absent from 3 meetings in a row leaves Board"
)]
[Sentence("{member:a} [who is] absent from {meetings} [consecutive|successive] meetings [in a row] leaves/leave {body}")]
[Sentence("{member:a} who misses|miss {meetings} [consecutive|successive] meetings [in a row] leaves/leave {body}")]
internal sealed record AbsenceVacates(OrganId Member, int Meetings, OrganId Body) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) => now.NobodyAbsent(Body);

    public override ImmutableArray<Reference> References => [new("seats are kept"), new("a vote of the body decides")];

    public override IEnumerable<IEffect> Effects() => [new AbsenceNorm(Body, Meetings)];
}
