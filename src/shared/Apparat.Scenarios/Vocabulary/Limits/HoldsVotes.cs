namespace Apparat.Vocabulary;

/// <summary>A body has part of the votes in another body, as a shareholder does. Two bodies can hold votes in each other.</summary>
[Sentence(
    "{holder} holds/hold {part} of the votes of {body}",
    Unplayed = "in the model, each person casts one vote, and nobody has a block of votes",
    Wording = "{holder} shall hold {part} of the votes of {body}",
    Example = "Secretariat holds 30% of the votes of Board"
)]
[Sentence("{holder} holds/hold {part} of the votes in {body}")]
internal sealed record HoldsVotes(OrganId Holder, Quantity Part, OrganId Body) : Limit
{
    public override IEnumerable<(string Matter, OrganId? About)> Matters => [($"votes held by {Holder.Index}", Body)];

    public override ImmutableArray<Reference> References => [new("the votes are dispersed"), new("one member one vote")];

    public override bool Concerns(OrganId organ) => false;

    public override IEnumerable<IEffect> Effects() => [new HoldingNorm(Holder, Body, Part)];
}
