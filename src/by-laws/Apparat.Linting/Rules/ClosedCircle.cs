namespace Apparat.Linting;

/// <summary>Bodies that choose one another in a circle: the circular flow of power.</summary>
internal sealed class ClosedCircle : LintRule
{
    public override string Id => "CAP002";

    public override string Title => "bodies that choose one another (selection loop)";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Daniels 1960, \"circular flow of power\"";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var group in charter.Groups())
        {
            var among = charter.Ordinary.Where(e => e.From != e.To && group.Contains(e.From) && group.Contains(e.To)).ToList();
            var names = group.Select(n => charter.Graph.Nodes[n].Name).ToImmutableArray();
            yield return LoopFindingBuilder.Of(
                this,
                charter,
                group,
                among,
                $"{string.Join(", ", names[..^1])} and {names[^1]} can choose one another"
            );
        }
    }
}
