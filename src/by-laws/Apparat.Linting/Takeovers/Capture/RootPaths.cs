namespace Apparat.Linting;

/// <summary>
/// Counts the edge-disjoint paths of selection from outside to a node. A captor must break that many links to cut it off.
/// </summary>
internal static class RootPaths
{
    /// <summary>The number of edge-disjoint paths (Menger 1927), by augmenting paths; roots, lots and branches are outside.</summary>
    public static int Count(SelectionMatrix matrix, int node)
    {
        if (matrix.IsRoot(node))
            return 0;
        // Searched from the node back to the outside, so that only those who have a say in it are looked at.
        var source = matrix.Size;
        var back = new Dictionary<int, SortedDictionary<int, int>>();
        var paths = 0;
        while (Augment())
            paths++;
        return paths;

        // How many ways are left from others to a node.
        SortedDictionary<int, int> Into(int b)
        {
            if (back.TryGetValue(b, out var ways))
                return ways;
            back[b] = ways = [];
            if (matrix.IsRoot(b))
                ways[source] = int.MaxValue / 2;
            else if (matrix.Outside(b) > 0)
                ways[source] = 1;
            foreach (var (from, _) in matrix.Graph.OrdinaryTo[b].Select(e => (e.From, e.Provision)).Distinct())
            {
                if (matrix[b, from] > 0)
                    ways[from] = ways.GetValueOrDefault(from) + 1;
            }
            return ways;
        }

        bool Augment()
        {
            var to = new Dictionary<int, int> { [node] = node };
            var open = new Queue<int>([node]);
            while (!to.ContainsKey(source) && open.TryDequeue(out var b))
            {
                foreach (var (a, left) in Into(b))
                {
                    if (left > 0 && to.TryAdd(a, b) && a != source)
                        open.Enqueue(a);
                }
            }
            if (!to.ContainsKey(source))
                return false;
            for (var a = source; a != node; a = to[a])
            {
                Into(to[a])[a]--;
                if (a != source)
                    Into(a)[to[a]] = Into(a).GetValueOrDefault(to[a]) + 1;
            }
            return true;
        }
    }
}
