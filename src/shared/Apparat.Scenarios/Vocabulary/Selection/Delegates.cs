namespace Apparat.Vocabulary;

/// <summary>
/// The leaders of the branches bring delegates: part of each branch's delegates vote with its leader, the rest as its members think.
/// </summary>
[Sentence(
    "{leaders} chooses/choose {body} by delegation",
    Wording = "delegates to {body} shall be sent under the lead of {leaders}",
    Example = "Branch Secretaries choose Congress by delegation"
)]
public sealed record Delegates(OrganId Leaders, OrganId Body) : SelectionRule
{
    /// <inheritdoc/>
    public override string? Unplayed(Circumstances now, Rule head) => base.Unplayed(now, head) ?? now.NoBranches;

    /// <inheritdoc/>
    public override ImmutableArray<OrganId> Fills => [Body];

    /// <inheritdoc/>
    public override bool EachFillsAPart => true;

    /// <inheritdoc/>
    public override ImmutableArray<Reference> References =>
        [new("delegates in proportion to the branches' leanings"), new("lot among members", new DelegatesByLot(Leaders, Body))];

    /// <inheritdoc/>
    public override IEnumerable<IEffect> Effects() =>
        [new Influence(Leaders, Body, Hold.Fill, Share, Decides: true), new FillingByDelegates(Leaders, Body, this, ByLot: false)];
}

/// <summary>Delegates drawn by lot from the members of each branch; nobody leads them. Only ever a reference.</summary>
public sealed record DelegatesByLot(OrganId Leaders, OrganId Body) : SelectionRule
{
    /// <inheritdoc/>
    public override ImmutableArray<OrganId> Fills => [Body];

    /// <inheritdoc/>
    public override ImmutableArray<Reference> References => [new("lot among members"), new("no delegates")];

    /// <inheritdoc/>
    public override IEnumerable<IEffect> Effects() => [new FillingByDelegates(Leaders, Body, this, ByLot: true)];
}
