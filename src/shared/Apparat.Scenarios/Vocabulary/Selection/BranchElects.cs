namespace Apparat.Vocabulary;

/// <summary>The members of each branch elect their own leader.</summary>
[Sentence(
    "each branch elects {targets}",
    Wording = "{targets} shall be elected by the members of each branch",
    Example = "each branch elects Branch Secretaries"
)]
internal sealed record BranchElects(ImmutableArray<OrganId> Targets) : SelectionRule
{
    public override bool NeedsBranches => true;

    public override ImmutableArray<OrganId> Fills => Targets;

    public override ImmutableArray<Reference> References => [new("lot among the eligible", new ByLot(Targets)), new("seats stay empty")];

    public override IEnumerable<IEffect> Effects() => [new ChoiceByBranch()];
}
