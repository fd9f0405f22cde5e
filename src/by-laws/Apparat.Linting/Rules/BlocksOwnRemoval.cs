namespace Apparat.Linting;

/// <summary>A removal needs every vote of a body, and the person concerned has one of them.</summary>
internal sealed class BlocksOwnRemoval : LintRule
{
    public override string Id => "TEN005";

    public override string Title => "people can block their own removal";

    public override LintCategory Category => LintCategory.Tenure;

    public override string Source => "Robert's Rules of Order, section 45, voting on a question of direct personal interest";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        from removal in charter.Graph.Edges.Where(e => e.Hold is Hold.Remove or Hold.Expel && e.From == e.To).DistinctBy(e => e.Provision)
        let rule = charter.Graph.Index[removal.Provision].Head
        let size = charter.SizeOf(removal.Holder)
        where
            size > 1
            && rule.By(removal.Holder).Majority.Needed(size) >= size
            && !RecusalNorm.Binds(rule, charter.NormsOn<RecusalNorm>(removal.Holder).Select(n => n.Norm))
        select Found(
            $"A removal by {charter.Name(removal.Holder)} needs all {size} votes, including that of the person to be removed",
            [charter.Name(removal.Holder)],
            [charter.Said(removal.Provision)]
        );
}
