namespace Apparat.Linting;

/// <summary>How much loop strength depends on how often each provision is followed.</summary>
internal static class ShareEffects
{
    private const double Step = 1e-5;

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
