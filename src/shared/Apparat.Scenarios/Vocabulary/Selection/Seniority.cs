namespace Apparat.Vocabulary;

/// <summary>Seats go to the people who have been in a body longest, like the president pro tempore of the US Senate.</summary>
[Sentence(
    "the longest-serving member of {body} takes {targets}",
    Wording = "{targets} shall fall to the longest-serving member of {body}",
    Example = "the longest-serving member of Board takes Chair"
)]
internal sealed record Seniority(OrganId Body, ImmutableArray<OrganId> Targets) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => Targets;

    public override OrganId? InLineFrom => Body;

    public override ImmutableArray<Reference> References => [new("lot among the eligible", new ByLot(Targets)), new("seats stay empty")];

    public override IEnumerable<IEffect> Effects() => [new ChoiceBySeniority(Body)];
}
