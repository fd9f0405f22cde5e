namespace Apparat.Vocabulary;

/// <summary>The members of each branch elect their own leader.</summary>
[Sentence(
    "each branch elects {targets}",
    Wording = "{targets} shall be elected by the members of each branch",
    Example = "each branch elects Branch Secretaries"
)]
public sealed record BranchElects(ImmutableArray<OrganId> Targets) : SelectionRule
{
    /// <inheritdoc/>
    public override bool NeedsBranches => true;

    /// <inheritdoc/>
    public override ImmutableArray<OrganId> Fills => Targets;

    /// <inheritdoc/>
    public override ImmutableArray<Reference> References => [new("lot among the eligible", new ByLot(Targets)), new("seats stay empty")];

    /// <inheritdoc/>
    public override IEnumerable<IEffect> Effects() => [new ChoiceByBranch()];
}
