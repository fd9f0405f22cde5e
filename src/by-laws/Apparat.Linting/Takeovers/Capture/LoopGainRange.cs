namespace Apparat.Linting;

/// <summary>The loop strength of a node at the average compliance rates, and the range in which it mostly lies over their priors.</summary>
/// <param name="AtMeans">With every share at the mean of its prior.</param>
/// <param name="Low">5% of the draws lie below.</param>
/// <param name="High">5% of the draws lie above.</param>
internal readonly record struct LoopGainRange(double AtMeans, double Low, double High);

/// <summary>The loop strengths of all nodes, at the average compliance rates and over draws from their priors.</summary>
internal sealed class LoopGains
{
    /// <summary>
    /// How many draws the ranges rest on: the middle of each equal slice of every prior, in an order of its own (Latin hypercube). They know a
    /// bound to about .005 (one standard deviation on the stylised party against a dense grid); 100 draws knew it to .01.
    /// </summary>
    public const int Draws = 400;

    // Groups in which all choose all take the cube of their number for each draw; their ranges rest on fewer.
    private const int FewestDraws = 20;
    private const long MostWork = 400_000_000;

    private static readonly Purpose Slice = Purpose.Of("loop gain, order of slices");

    private readonly Dictionary<string, Distribution> _priors;
    private readonly Dictionary<string, double> _means;
    private readonly Dictionary<int, LoopGainRange[]> _ranges = [];
    private readonly Dictionary<(string, int), double[]> _drawn = [];
    private readonly Dictionary<(Distribution, int), double[]> _slices = [];
    private readonly Lazy<ILookup<string, int>> _bearing;
    private readonly CancellationToken _cancel;

    /// <summary>Gains of a charter's graph.</summary>
    /// <param name="priorOf">The prior in force for a share; null for its own.</param>
    public LoopGains(InfluenceGraph graph, Func<Parameter, Distribution>? priorOf, CancellationToken cancel)
    {
        _priors = graph
            .Organs.SelectMany(o => SharesOn(graph, o.Id))
            .DistinctBy(p => p.Share.Name)
            .ToDictionary(p => p.Share.Name, p => priorOf?.Invoke(p.Share) ?? p.Share.Prior);
        _means = _priors.ToDictionary(p => p.Key, p => p.Value.Mean);
        Matrix = SelectionMatrix.Of(graph, p => _means[p.Name]);
        Circles = new SelectionCircles(Matrix);
        _cancel = cancel;
        _bearing = new(() =>
            graph
                .Organs.SelectMany(o => SharesOn(graph, o.Id).Select(s => (s.Name, Node: graph[o.Id].Index)))
                .Distinct()
                .ToLookup(x => x.Name, x => x.Node)
        );
    }

    /// <summary>The selection matrix at the means.</summary>
    public SelectionMatrix Matrix { get; }

    /// <summary>Those who choose one another at the means.</summary>
    internal SelectionCircles Circles { get; }

    /// <summary>The loop gain of a node at the means alone.</summary>
    public double AtMeans(int node) => Circles.GainOf(node);

    /// <summary>The loop gain of a node with its range.</summary>
    public LoopGainRange Of(int node)
    {
        var group = Circles.GroupOf(node);
        var ranges = _ranges.GetOrAdd(group[0], _ => RangesOf(group));
        return ranges[Array.BinarySearch(group, node)];
    }

    /// <summary>About how many steps of arithmetic it takes to ask for one more gain of a node.</summary>
    internal long WorkOf(int node) => Circles.WorkOf(node);

    /// <summary>The loop gain of a node at the means but for some provisions.</summary>
    /// <param name="provisions">Names of the provisions.</param>
    /// <param name="share">What their share is instead, given its mean.</param>
    internal double With(int node, IEnumerable<string> provisions, Func<double, double> share)
    {
        var changed = provisions.ToHashSet();
        return Circles.GainOf(
            node,
            (name, p) => changed.Contains(name) ? share(_means[p.Name]) : _means[p.Name],
            changed.SelectMany(name => _bearing.Value[name]).Distinct()
        );
    }

    private LoopGainRange[] RangesOf(int[] group)
    {
        var graph = Matrix.Graph;
        var open = group
            .Where(n => graph.Nodes[n].Organs.Any(o => SharesOn(graph, o).Any(s => _priors[s.Share.Name] is var p && p.Low < p.High)))
            .ToHashSet();
        if (open.Count == 0)
            return [.. group.Select(n => new LoopGainRange(AtMeans(n), AtMeans(n), AtMeans(n)))];
        var draws = (int)Math.Clamp(MostWork / Math.Max(1, Circles.WorkOf(group[0])), FewestDraws, Draws);
        var gains = group.Select(_ => new double[draws]).ToArray();
        for (var d = 0; d < draws; d++)
        {
            _cancel.ThrowIfCancellationRequested();
            // Rows that no open share bears on are those at the means.
            var drawn = Circles.GainsOf(group[0], b =>
                open.Contains(b)
                    ? Matrix.Row(graph.Nodes[b], (_, p) => Drawn(p.Name, draws) is { } values ? values[d] : _means[p.Name])
                    : (Matrix.ChoosersOf(b), Matrix.Outside(b))
            );
            for (var i = 0; i < group.Length; i++)
                gains[i][d] = drawn[i];
        }
        return [.. group.Select((node, i) => Range(node, gains[i]))];
    }

    private LoopGainRange Range(int node, double[] gains)
    {
        Array.Sort(gains);
        var cut = gains.Length / 20;
        return new LoopGainRange(AtMeans(node), gains[cut], gains[^(cut + 1)]);
    }

    // Null if the share is known.
    private double[]? Drawn(string name, int draws)
    {
        if (_priors[name] is not { } prior || prior.Low >= prior.High)
            return null;
        // Equal priors have equal slices.
        var slices = _slices.GetOrAdd((prior, draws), _ => Slices(prior, draws));
        return _drawn.GetOrAdd((name, draws), _ => Shuffled(name, slices));
    }

    private static double[] Slices(Distribution prior, int draws) =>
        [.. Enumerable.Range(0, draws).Select(i => Math.Clamp(prior.Quantile((i + 0.5) / draws), 0, 1))];

    private static double[] Shuffled(string name, double[] slices)
    {
        var chance = new Chance(0, 0);
        var key = Key.Of(name);
        return [.. slices.Select((value, i) => (value, i)).OrderBy(x => chance.Unit(Slice, key, 0, (ulong)x.i)).Select(x => x.value)];
    }

    // The provisions that decide who sits in an organ, with their shares.
    private static IEnumerable<(string Name, Parameter Share)> SharesOn(InfluenceGraph graph, OrganId organ) =>
        graph.Selection[organ.Index] is var (rules, confirmers)
            ? rules.SelectMany(Shares).Concat(confirmers.Select(c => (c.Name, c.Confirm.Share)))
            : [];

    private static IEnumerable<(string Name, Parameter Share)> Shares(SelectionBreakdown rule) =>
        rule
            .Lists.Select(l => (l.Name, l.List.Share))
            .Concat(rule.Confirms.Select(c => (c.Name, c.Confirm.Share)))
            .Append((rule.Name, rule.Share))
            .Concat(rule.Otherwise is { } reference ? Shares(reference) : []);
}
