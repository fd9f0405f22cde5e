namespace Apparat.Linting;

/// <summary>
/// Who effectively chooses whom: <c>S[b,a]</c> is the share of b's seats chosen by a, for given shares of the provisions. A list with
/// share phi gives phi of what its head decides to its maker and leaves 1-phi to the body that fills the seats; what a head does not
/// decide falls to its reference, and what nobody inside decides to the outside. A confirmation that is real in a share c of its uses is
/// the second of two equal keys there and so has c/2. Several rules that fill one organ count equally; those for casual vacancies only
/// where there is no other. Roots choose themselves. A body and its head choose themselves as far as either comes back to itself: a chair
/// elected by a board that others elect does not.
/// </summary>
internal sealed class SelectionMatrix
{
    private readonly (int Node, double Share)[][] _rows;
    private readonly double[] _outside;
    private readonly Lazy<int[][]> _choosing;

    private SelectionMatrix(InfluenceGraph graph, Func<string, Parameter, double> value)
    {
        Graph = graph;
        Roots = [.. graph.Roots.Select(r => r.Index)];
        _rows = new (int, double)[graph.Nodes.Length][];
        _outside = new double[graph.Nodes.Length];
        foreach (var node in graph.Nodes)
            (_rows[node.Index], _outside[node.Index]) = Row(node, value);
        _choosing = new(() =>
        {
            var by = Enumerable.Range(0, Size).SelectMany(b => _rows[b].Select(r => (r.Node, b))).ToLookup(x => x.Node, x => x.b);
            return [.. Enumerable.Range(0, Size).Select(a => by[a].ToArray())];
        });
    }

    /// <summary>The graph it was read from.</summary>
    public InfluenceGraph Graph { get; }

    /// <summary>Number of nodes, roots included.</summary>
    public int Size => Graph.Nodes.Length;

    /// <summary>The nodes that nobody inside fills, ascending.</summary>
    public ImmutableArray<int> Roots { get; }

    /// <summary>Share in [0,1] of the seats of node b that node a effectively chooses; 0 in the row of a root.</summary>
    public double this[int b, int a] =>
        Array.BinarySearch(_rows[b], (a, 0), NodeComparer.Instance) is >= 0 and var at ? _rows[b][at].Share : 0;

    /// <summary>Share in [0,1] of the seats of node b chosen by nobody the charter knows; 0 in the row of a root.</summary>
    public double Outside(int b) => _outside[b];

    /// <summary>True if nobody inside fills the node.</summary>
    public bool IsRoot(int node) => Roots.BinarySearch(node) >= 0;

    /// <summary>The nodes that choose some seats of node b, ascending, with the share of each.</summary>
    internal (int Node, double Share)[] ChoosersOf(int b) => _rows[b];

    /// <summary>The nodes of which node a chooses some seats, ascending.</summary>
    internal IReadOnlyList<int> ChosenBy(int a) => _choosing.Value[a];

    /// <summary>The matrix with every share at the mean of its prior.</summary>
    public static SelectionMatrix Of(InfluenceGraph graph) => Of(graph, p => p.Prior.Mean);

    /// <summary>The matrix for given values of the shares, each in [0,1].</summary>
    public static SelectionMatrix Of(InfluenceGraph graph, Func<Parameter, double> value) => Of(graph, (_, p) => value(p));

    /// <summary>The matrix for given values of the shares by name of provision, so that one can be struck among several that share a parameter.</summary>
    public static SelectionMatrix Of(InfluenceGraph graph, Func<string, Parameter, double> value) => new SelectionMatrix(graph, value);

    /// <summary>One row for other values of the shares: who chooses the seats of a node, and the part that nobody the charter knows does.</summary>
    internal ((int Node, double Share)[] By, double Outside) Row(InfluenceNode node, Func<string, Parameter, double> value)
    {
        if (IsRoot(node.Index))
            return ([], 0);
        // The leader of a body in parts is counted in the part where they sit.
        var organs = node.Organs.Where(o => !Graph.IsJoint(o) && !Graph.Charter.HasParts(node.Organs[0])).ToArray();
        var rows = organs.Select(o => RowOf(o, value)).ToArray();
        var by = new ChooserShares();
        for (var i = 0; i < organs.Length; i++)
        {
            if (rows[i] is not null)
                Follow(node.Index, organs, rows, i, Graph.Charter[organs[i]].Seats, new bool[organs.Length], by);
        }
        // A joint meeting is chosen by those who choose its members.
        foreach (var organ in node.Organs.Where(Graph.IsJoint))
        {
            foreach (var (part, weight) in Graph.Actors(organ))
                by.Add(part, weight);
        }
        var total = by.By.Values.Sum() + by.Outside;
        return ([.. by.By.Where(x => x.Value != 0).Select(x => (x.Key, x.Value / total))], by.Outside / total);
    }

    // Who chose an organ. Where that was its own head or body, who chose those: until somebody else comes up, or one of them again, which is a return.
    private void Follow(int node, OrganId[] organs, ChooserShares?[] rows, int at, double share, bool[] asked, ChooserShares by)
    {
        if (rows[at] is not { } row)
        {
            by.Outside += share;
            return;
        }
        asked[at] = true;
        foreach (var (a, part) in row.By)
            by.Add(a, share * part);
        by.Outside += share * row.Outside;
        foreach (var (place, within) in row.Within)
        {
            var next = Array.IndexOf(organs, Graph.Organs[place].Id);
            var part = share * within;
            if (asked[next])
                by.Add(node, part);
            else if (part > 0)
                Follow(node, organs, rows, next, part, asked, by);
        }
        asked[at] = false;
    }

    // Null if no rule fills the organ.
    private ChooserShares? RowOf(OrganId organ, Func<string, Parameter, double> value)
    {
        var (rules, confirmers) = Graph.Selection[organ.Index];
        ChooserShares? row = null;
        foreach (var rule in rules)
            (row ??= new ChooserShares()).Add(RowOf(rule, organ, value), 1.0 / rules.Length);
        foreach (var (name, influence) in confirmers)
            Confirm(row ??= new ChooserShares { Outside = 1 }, influence, organ, value(name, influence.Share));
        return row;
    }

    private ChooserShares RowOf(SelectionBreakdown rule, OrganId organ, Func<string, Parameter, double> value)
    {
        // Lists and consents are tails: they act where their head does, and its reference has none of them.
        var head = new ChooserShares();
        var rest = 1.0;
        foreach (var (name, list, closes) in rule.Lists)
        {
            var phi = value(name, list.Share);
            Give(head, list.From, organ, rest * phi);
            rest *= 1 - phi;
            if (closes)
            {
                head.Outside += rest;
                rest = 0;
            }
        }
        foreach (var fill in rule.Fills)
            Give(head, fill.From, organ, rest / rule.Fills.Length);
        if (rule.Fills.IsEmpty)
            head.Outside += rest;
        foreach (var (name, confirm) in rule.Confirms)
            Confirm(head, confirm, organ, value(name, confirm.Share));
        var decided = value(rule.Name, rule.Share);
        if (decided >= 1)
            return head;
        var row = new ChooserShares();
        row.Add(head, decided);
        row.Add(rule.Otherwise is { } reference ? RowOf(reference, organ, value) : new ChooserShares { Outside = 1 }, 1 - decided);
        return row;
    }

    private void Confirm(ChooserShares row, Influence influence, OrganId organ, double share)
    {
        var part = 0.5 * share;
        row.Scale(1 - part);
        Give(row, influence.From, organ, part);
    }

    private void Give(ChooserShares row, OrganId holder, OrganId organ, double share)
    {
        if (!Graph.IsJoint(holder) && Graph[holder].Index == Graph[organ].Index)
        {
            row.AddWithin(Graph.PlaceOf(holder), share);
            return;
        }
        foreach (var (node, part) in Graph.Actors(holder))
            row.Add(node, share * part);
    }

    // Who chooses, in shares; what a body and its heads choose of each other is kept apart.
    private sealed class ChooserShares
    {
        public SortedList<int, double> By { get; } = [];

        /// <summary>By their places among the organs.</summary>
        public SortedList<int, double> Within { get; } = [];

        public double Outside { get; set; }

        public void Add(int node, double share) => Raise(By, node, share);

        public void AddWithin(int organ, double share) => Raise(Within, organ, share);

        public void Add(ChooserShares other, double weight)
        {
            foreach (var (node, share) in other.By)
                Add(node, weight * share);
            foreach (var (organ, share) in other.Within)
                Raise(Within, organ, weight * share);
            Outside += weight * other.Outside;
        }

        public void Scale(double factor)
        {
            for (var i = 0; i < By.Count; i++)
                By.SetValueAtIndex(i, By.GetValueAtIndex(i) * factor);
            for (var i = 0; i < Within.Count; i++)
                Within.SetValueAtIndex(i, Within.GetValueAtIndex(i) * factor);
            Outside *= factor;
        }

        private static void Raise(SortedList<int, double> shares, int key, double by)
        {
            var at = shares.IndexOfKey(key);
            if (at < 0)
                shares.Add(key, by);
            else
                shares.SetValueAtIndex(at, shares.GetValueAtIndex(at) + by);
        }
    }

    private sealed class NodeComparer : IComparer<(int Node, double Share)>
    {
        public static NodeComparer Instance { get; } = new();

        public int Compare((int Node, double Share) x, (int Node, double Share) y) => x.Node.CompareTo(y.Node);
    }
}
