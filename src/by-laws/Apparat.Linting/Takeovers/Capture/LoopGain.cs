namespace Apparat.Linting;

/// <summary>
/// Return probability, shown as "loop strength": the probability that asking "who chose the chooser?" again and again leads back to a
/// node before it leads outside. 0 means no loop; 1 means that nobody outside has a say.
/// </summary>
internal static class LoopGain
{
    /// <summary>Loop gain of one node, in [0,1]; 0 for a root.</summary>
    public static double Of(SelectionMatrix matrix, int node) => new SelectionCircles(matrix).GainOf(node);

    /// <summary>Loop gain of the node of one organ at the prior means of a charter's shares, in [0,1].</summary>
    public static double Of(InfluenceGraph graph, string organ) => Of(SelectionMatrix.Of(graph), graph[organ].Index);
}
