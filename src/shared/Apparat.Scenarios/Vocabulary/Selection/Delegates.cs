namespace Apparat.Vocabulary;

/// <summary>
/// The leaders of the branches bring delegates: part of each branch's delegates vote with its leader, the rest as its members think.
/// </summary>
[Sentence(
    "{leaders} chooses/choose {body} by delegation",
    Wording = "delegates to {body} shall be sent under the lead of {leaders}",
    Example = "Branch Secretaries choose Congress by delegation"
)]
internal sealed record Delegates(OrganId Leaders, OrganId Body) : SelectionRule
{
    public override string? Unplayed(Circumstances now, Rule head) => base.Unplayed(now, head) ?? now.NoBranches;

    public override ImmutableArray<OrganId> Fills => [Body];

    public override bool EachFillsAPart => true;

    public override ImmutableArray<Reference> References =>
        [new("delegates in proportion to the branches' leanings"), new("lot among members", new DelegatesByLot(Leaders, Body))];

    public override IEnumerable<IEffect> Effects() =>
        [new Influence(Leaders, Body, Hold.Fill, Share, Decides: true), new FillingByDelegates(Leaders, Body, this, ByLot: false)];
}

/// <summary>Delegates drawn by lot from the members of each branch; nobody leads them. Only ever a reference.</summary>
internal sealed record DelegatesByLot(OrganId Leaders, OrganId Body) : SelectionRule
{
    public override ImmutableArray<OrganId> Fills => [Body];

    public override ImmutableArray<Reference> References => [new("lot among members"), new("no delegates")];

    public override IEnumerable<IEffect> Effects() => [new FillingByDelegates(Leaders, Body, this, ByLot: true)];
}
