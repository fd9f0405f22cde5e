namespace Apparat.Vocabulary;

/// <summary>Seats go to the people who have been in a body longest, like the president pro tempore of the US Senate.</summary>
[Sentence(
    "the longest-serving member of {body} takes {targets}",
    Wording = "{targets} shall fall to the longest-serving member of {body}",
    Example = "the longest-serving member of Board takes Chair"
)]
public sealed record Seniority(OrganId Body, ImmutableArray<OrganId> Targets) : SelectionRule
{
    /// <inheritdoc/>
    public override ImmutableArray<OrganId> Fills => Targets;

    /// <inheritdoc/>
    public override OrganId? InLineFrom => Body;

    /// <inheritdoc/>
    public override ImmutableArray<Reference> References => [new("lot among the eligible", new ByLot(Targets)), new("seats stay empty")];

    /// <inheritdoc/>
    public override IEnumerable<IEffect> Effects() => [new ChoiceBySeniority(Body)];
}
