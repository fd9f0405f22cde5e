namespace Apparat.Linting;

/// <summary>How much loop strength depends on how often each provision is followed.</summary>
public static class ShareEffects
{
    private const double Step = 1e-5;

    /// <summary>
    /// The derivative of the loop gain with respect to the share of every provision, at prior means, the steepest first; those without
    /// effect are left out. Where a share stands at 0 or 1 the slope is taken from inside.
    /// </summary>
    /// <param name="graph">The graph.</param>
    /// <param name="node">The node whose loop gain it is.</param>
    /// <param name="priorOf">The prior in force for a share; null for its own.</param>
    /// <param name="among">Names of the provisions looked at; null for all.</param>
    public static ImmutableArray<(string Provision, double Slope)> Of(
        InfluenceGraph graph,
        int node,
        Func<Parameter, Distribution>? priorOf = null,
        IReadOnlyCollection<string>? among = null
    )
    {
        ArgumentNullException.ThrowIfNull(graph);
        return Of(
            graph,
            node,
            new LoopGains(graph, priorOf),
            priorOf ?? (p => p.Prior),
            among ?? [.. graph.Provisions.Select(p => p.Name)]
        );
    }

    /// <summary>The same where the gains at the means are known.</summary>
    internal static ImmutableArray<(string Provision, double Slope)> Of(
        InfluenceGraph graph,
        int node,
        LoopGains gains,
        Func<Parameter, Distribution> prior,
        IEnumerable<string> among
    )
    {
        return
        [
            .. among
                .Distinct()
                .Select(name => (name, Slope: Slope(name, graph.Index[name].Provision.Share)))
                .Where(x => Math.Abs(x.Slope) > 1e-6)
                // Provisions that matter as much differ by what is left of rounding.
                .OrderByDescending(x => Math.Round(Math.Abs(x.Slope), 9))
                .ThenBy(x => x.name, StringComparer.Ordinal),
        ];

        double Slope(string name, Parameter share)
        {
            var mean = prior(share).Mean;
            var (low, high) = (Math.Max(0, mean - Step), Math.Min(1, mean + Step));
            return (gains.With(node, [name], _ => high) - gains.With(node, [name], _ => low)) / (high - low);
        }
    }
}
