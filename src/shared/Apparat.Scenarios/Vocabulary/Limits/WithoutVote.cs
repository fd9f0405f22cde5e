namespace Apparat.Vocabulary;

/// <summary>Some members of a body can speak but not vote.</summary>
[Sentence(
    "{members} sits/sit in {body} without a vote",
    Wording = "{members} shall attend {body} without a vote",
    Example = "Substitutes sit in Council without a vote"
)]
internal sealed record WithoutVote(OrganId Members, OrganId Body) : Limit
{
    public override string? Unplayed(Circumstances now, Rule head) =>
        now.Charter[Body].Joins.Contains(Members)
            ? null
            : $"{now.Name(Members)} is not part of {now.Name(Body)}, so it has no vote there anyway";

    public override ImmutableArray<Reference> References => [new("they have no seat at all"), new("they vote like the others")];

    public override bool Concerns(OrganId organ) => false;

    public override IEnumerable<IEffect> Effects() => [new NoVote(Members)];
}
