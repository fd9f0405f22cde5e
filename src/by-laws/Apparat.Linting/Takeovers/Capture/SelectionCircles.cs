namespace Apparat.Linting;

/// <summary>
/// The groups of nodes that choose one another, with the loop gains of their nodes. A walk that leaves a group never comes back, so each is
/// worked out by itself, when it is first asked for.
/// </summary>
internal sealed class SelectionCircles
{
    private readonly SelectionMatrix _matrix;
    private readonly int[] _groupOf;
    private readonly List<int[]> _groups;
    private readonly Dictionary<int, ReturnProbabilitySolver> _prepared = [];
    private readonly Dictionary<int, double[]> _gains = [];

    public SelectionCircles(SelectionMatrix matrix)
    {
        _matrix = matrix;
        _groups = StronglyConnectedGroups.Of(matrix.Size, b => [.. matrix.ChoosersOf(b).Select(c => c.Node)]);
        _groupOf = new int[matrix.Size];
        for (var g = 0; g < _groups.Count; g++)
        {
            foreach (var node in _groups[g])
                _groupOf[node] = g;
        }
    }

    /// <summary>All groups, single nodes among them; a group comes after all that choose any of it.</summary>
    public IReadOnlyList<int[]> All => _groups;

    /// <summary>The nodes that a node chooses with and by, itself among them, ascending.</summary>
    public int[] GroupOf(int node) => _groups[_groupOf[node]];

    public double GainOf(int node)
    {
        var group = _groupOf[node];
        var gains = _gains.GetOrAdd(group, _ => GainsOf(node, RowOf));
        return gains[Array.BinarySearch(_groups[group], node)];
    }

    /// <summary>The loop gain of a node where some nodes are chosen otherwise.</summary>
    /// <param name="value">The share of a provision.</param>
    /// <param name="moved">The nodes whose choosers these shares change.</param>
    public double GainOf(int node, Func<string, Parameter, double> value, IEnumerable<int> moved)
    {
        var rows = moved.ToDictionary(b => b, b => _matrix.Row(_matrix.Graph.Nodes[b], value));
        // Where somebody comes in who may depend on this very node, the groups are others.
        return rows.All(r => Array.TrueForAll(r.Value.By, c => Fits(r.Key, c.Node)))
            ? GainsOf(node, b => rows.TryGetValue(b, out var row) ? row : RowOf(b))[Array.BinarySearch(GroupOf(node), node)]
            : LoopGain.Of(SelectionMatrix.Of(_matrix.Graph, value), node);
    }

    /// <summary>About how many steps of arithmetic the gains of a node's group take.</summary>
    public long WorkOf(int node) => Prepared(_groupOf[node]).Work;

    /// <summary>The gains of all nodes of a node's group, in the order of <see cref="GroupOf"/>, for given rows.</summary>
    public double[] GainsOf(int node, Func<int, ((int Node, double Share)[] By, double Outside)> rows)
    {
        var group = GroupOf(node);
        if (group.Length == 1)
            return [rows(node).By.Where(c => c.Node == node).Sum(c => c.Share)];
        var steps = new List<(int, double)>[group.Length];
        var leaves = new double[group.Length];
        for (var i = 0; i < group.Length; i++)
        {
            steps[i] = [];
            var (by, outside) = rows(group[i]);
            leaves[i] = outside;
            foreach (var (chooser, share) in by)
            {
                if (_groupOf[chooser] == _groupOf[node])
                    steps[i].Add((Array.BinarySearch(group, chooser), share));
                else
                    leaves[i] += share;
            }
        }
        return Prepared(_groupOf[node]).Of(steps, leaves) ?? Apart(steps, leaves);
    }

    /// <summary>The ultimate choosers of each node of a group.</summary>
    /// <param name="node">A node of the group.</param>
    /// <param name="ends">The same for nodes outside the group.</param>
    public SortedList<int, double>[] EndsOf(int node, Func<int, SortedList<int, double>> ends)
    {
        var group = GroupOf(node);
        var steps = new List<(int, double)>[group.Length];
        var leaves = new SortedList<int, double>[group.Length];
        for (var i = 0; i < group.Length; i++)
        {
            (steps[i], leaves[i]) = ([], []);
            if (_matrix.Outside(group[i]) > 0)
                leaves[i].Add(_matrix.Size, _matrix.Outside(group[i]));
            foreach (var (chooser, share) in _matrix.ChoosersOf(group[i]))
            {
                if (_groupOf[chooser] == _groupOf[node])
                    steps[i].Add((Array.BinarySearch(group, chooser), share));
                else
                    ReturnProbabilitySolver.Add(leaves[i], ends(chooser), share);
            }
        }
        return Prepared(_groupOf[node]).Ends(steps, leaves);
    }

    private ((int Node, double Share)[] By, double Outside) RowOf(int b) => (_matrix.ChoosersOf(b), _matrix.Outside(b));

    private bool Fits(int node, int chooser) =>
        _groupOf[chooser] < _groupOf[node] || chooser == node || (_groupOf[chooser] == _groupOf[node] && _matrix[node, chooser] > 0);

    private ReturnProbabilitySolver Prepared(int group)
    {
        if (!_prepared.TryGetValue(group, out var prepared))
        {
            var nodes = _groups[group];
            _prepared[group] = prepared = new ReturnProbabilitySolver([
                .. nodes.Select(b =>
                    (IReadOnlyList<int>)
                        [.. _matrix.ChoosersOf(b).Where(c => _groupOf[c.Node] == group).Select(c => Array.BinarySearch(nodes, c.Node))]
                ),
            ]);
        }
        return prepared;
    }

    // Some shares are 0, so that the group falls apart into smaller ones.
    private static double[] Apart(List<(int To, double Share)>[] steps, double[] leaves)
    {
        var gains = new double[steps.Length];
        foreach (var part in StronglyConnectedGroups.Of(steps.Length, i => [.. steps[i].Where(s => s.Share > 0).Select(s => s.To)]))
        {
            var inside = part.Select((state, i) => (state, i)).ToDictionary(x => x.state, x => x.i);
            var own = part.Select(i =>
                    steps[i].Where(s => s.Share > 0 && inside.ContainsKey(s.To)).Select(s => (inside[s.To], s.Share)).ToList()
                )
                .ToList();
            var returns = new ReturnProbabilitySolver([.. own.Select(s => (IReadOnlyList<int>)[.. s.Select(x => x.Item1)])]).Of(
                own,
                [.. part.Select(i => leaves[i] + steps[i].Where(s => !inside.ContainsKey(s.To)).Sum(s => s.Share))]
            )!;
            for (var i = 0; i < part.Length; i++)
                gains[part[i]] = returns[i];
        }
        return gains;
    }
}
