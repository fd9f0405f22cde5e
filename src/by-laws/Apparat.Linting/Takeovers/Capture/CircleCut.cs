namespace Apparat.Linting;

/// <summary>Minimum feedback set: the fewest provisions whose removal breaks every selection loop. The result is exact.</summary>
internal static class CircleCut
{
    private const int Deepest = 6;
    private const int Most = 24;

    /// <summary>
    /// All such sets, 24 at most, each in the order of the document; one empty set if there is no circle; none if more than six provisions
    /// would be needed. By iterative deepening: some provision of every circle must go, so only those of one shortest circle are tried.
    /// </summary>
    public static ImmutableArray<ImmutableArray<string>> Of(InfluenceGraph graph, IEnumerable<InfluenceEdge> among)
    {
        var edges = among.ToList();
        var cuts = new List<ImmutableArray<string>>();
        for (var depth = Apart(graph, edges, Deepest); depth <= Deepest && cuts.Count == 0; depth++)
            Cut(graph, edges, depth, [], cuts);
        return [.. cuts.DistinctBy(c => string.Join('|', c))];
    }

    private static void Cut(
        InfluenceGraph graph,
        List<InfluenceEdge> edges,
        int depth,
        List<string> struck,
        List<ImmutableArray<string>> cuts
    )
    {
        if (cuts.Count >= Most)
            return;
        // With a sentence go its tails.
        var left = edges.Where(e => !struck.Contains(e.Provision) && !struck.Contains(Charter.SentenceOf(e.Provision))).ToList();
        if (Shortest(graph, left) is not { } circle)
        {
            cuts.Add([.. struck.OrderBy(name => edges.FindIndex(e => e.Provision == name))]);
            return;
        }
        if (depth == 0 || Apart(graph, left, depth) > depth)
            return;
        foreach (var name in circle.Steps.SelectMany(s => new[] { s.Provision, Charter.SentenceOf(s.Provision) }).Distinct())
        {
            struck.Add(name);
            Cut(graph, edges, depth - 1, struck, cuts);
            struck.RemoveAt(struck.Count - 1);
        }
    }

    // Circles that share no sentence: each needs a strike of its own.
    private static int Apart(InfluenceGraph graph, List<InfluenceEdge> edges, int most)
    {
        var found = 0;
        while (found <= most && Shortest(graph, edges) is { } circle)
        {
            found++;
            var sentences = circle.Steps.Select(s => Charter.SentenceOf(s.Provision)).ToHashSet();
            edges = [.. edges.Where(e => !sentences.Contains(Charter.SentenceOf(e.Provision)))];
        }
        return found;
    }

    private static Circle? Shortest(InfluenceGraph graph, List<InfluenceEdge> edges) => graph.CirclesOf(edges, 200).MinBy(c => c.Length);
}
