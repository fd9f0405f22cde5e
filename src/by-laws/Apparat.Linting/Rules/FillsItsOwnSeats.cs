namespace Apparat.Linting;

/// <summary>A body, with the offices that head it, chooses its own successors.</summary>
internal sealed class FillsItsOwnSeats : LintRule
{
    public override string Id => "CAP001";

    public override string Title => "a body fills its own seats";

    public override LintCategory Category => LintCategory.Capture;

    public override string Source => "Michels 1911, co-optation";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        foreach (var node in charter.Graph.Nodes)
        {
            // One voter among many in a joint meeting does not fill their own seat.
            var own = charter.Ordinary.Where(e => e.From == node.Index && e.To == node.Index && e.Part > 0.5).ToList();
            if (!charter.Graph.CirclesOf(own, 1).IsEmpty)
                yield return LoopFindingBuilder.Of(
                    this,
                    charter,
                    ImmutableSortedSet.Create(node.Index),
                    own,
                    node.Organs.Any(o => charter.Charter[o].Count is not null)
                        ? $"{node.Name} alone can decide who joins {node.Name}"
                        : $"{node.Name} can choose who sits in {node.Name}"
                );
        }
    }
}
