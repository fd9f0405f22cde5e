namespace Apparat.Linting;

/// <summary>
/// How fast a captor's supporters spread through a charter, on average: a <see cref="Pipeline"/> read from the selection matrix, the
/// terms and the turnover. Every seat that comes up is taken to be refilled, so these are the shortest times the calendar allows.
/// </summary>
internal static class CaptureTime
{
    /// <summary>The same where only the shares of some nodes matter.</summary>
    internal static (Pipeline Pipeline, ImmutableArray<int> Order) Of(
        SelectionMatrix matrix,
        IReadOnlySet<int> captors,
        Func<Parameter, double> mean,
        double usual,
        bool lost,
        IReadOnlySet<int>? among
    )
    {
        var order = Order(matrix, captors, among);
        var place = order.Select((node, i) => (node, i)).ToDictionary(x => x.node, x => x.i);
        return (
            new Pipeline([
                .. order.Select(b =>
                {
                    var organ = matrix.Graph.Charter[matrix.Graph.Nodes[b].Organs[0]];
                    var rotation = Rotation(matrix.Graph, organ);
                    var every = rotation?.Every ?? Months(matrix.Graph.Charter, organ, 0) ?? 0;
                    return new PipelineNode(
                        matrix.Graph.Nodes[b].Name,
                        [.. matrix.ChoosersOf(b).Select(c => (place[c.Node], c.Share)).OrderBy(f => f.Item1)],
                        every > 0 ? 0
                            : organ.Turnover is { } turnover ? Math.Clamp(mean(turnover), 0, 1)
                            : usual,
                        every,
                        rotation is { } r ? (double)r.Classes[0] / organ.Seats : 1,
                        captors.Contains(b) != lost && !matrix.IsRoot(b) ? 1 : 0,
                        captors.Contains(b) || matrix.IsRoot(b)
                    );
                }),
            ]),
            order
        );
    }

    /// <summary>The first month in which the captor has more than half of every node of a target; null if not within 100 years.</summary>
    public static int? Months(
        SelectionMatrix matrix,
        IReadOnlySet<int> captors,
        IReadOnlySet<int> target,
        Func<Parameter, double> mean,
        double usual
    )
    {
        var (pipeline, order) = Of(matrix, captors, mean, usual, lost: false, among: target);
        var wanted = order
            .Select((node, i) => (node, i))
            .Where(x => target.Contains(x.node) && !captors.Contains(x.node))
            .Select(x => x.i)
            .ToArray();
        return pipeline.FirstWhen(share => wanted.All(i => share[i] > 0.5));
    }

    /// <summary>The classes in which an organ's seats retire, and the months between two of them; null if they do not retire in turn.</summary>
    public static (ImmutableArray<int> Classes, int Every)? Rotation(InfluenceGraph graph, Organ organ)
    {
        var rotation = graph
            .Index.NormsAbout(graph.WhoMeets(organ.Id))
            .Select(n => n.Norm)
            .OfType<RotationNorm>()
            .FirstOrDefault(r => r.Portion.Of == organ.Id);
        if (rotation is null || Rhythm(graph.Charter[rotation.Meeting].Meets) is not { } every)
            return null;
        var part = Math.Clamp(rotation.Portion.Quantity.In(organ.Seats), 1, organ.Seats);
        return ([.. Enumerable.Range(0, (organ.Seats + part - 1) / part).Select(i => Math.Min(part, organ.Seats - (i * part)))], every);
    }

    /// <summary>
    /// Months until a number of seats have come up for election, class by class if terms are staggered. Null if seats fall vacant one by
    /// one.
    /// </summary>
    public static int? MonthsByTerms(InfluenceGraph graph, Organ organ, int needed) =>
        Rotation(graph, organ) is { } rotation ? StaggeredTerms.MonthsToCapture(rotation.Classes, rotation.Every, needed)
        : Months(graph.Charter, organ) is { } months ? StaggeredTerms.MonthsToCapture([organ.Seats], months, needed)
        : null;

    /// <summary>
    /// Average months until a number of seats have fallen vacant through turnover; null if that takes more than 100 years.
    /// </summary>
    public static double? MonthsOneByOne(LintContext charter, Organ organ, int needed)
    {
        var turnover = Math.Min(organ.Turnover is { } own ? charter.Mean(own) : charter.UsualTurnover, 0.999);
        return turnover > 0 && IndependentTurnover.Continuous(organ.Seats, needed, turnover) <= Pipeline.Longest
            ? charter.MonthsToVacate(organ.Seats, needed, turnover)
            : null;
    }

    /// <summary>Months between two renewals of an organ's seats; null if they come free one by one.</summary>
    public static int? Months(Charter charter, Organ organ) => Months(charter, organ, 0);

    private static int? Months(Charter charter, Organ organ, int depth)
    {
        if (organ.Term.Months is { } months)
            return months;
        if (organ.Term.Until is { } until && depth < charter.Organs.Length)
            return Months(charter, charter[until], depth + 1) ?? Rhythm(charter[until].Meets);
        return organ.Counted ? Rhythm(organ.Meets) : null;
    }

    /// <summary>The longest anybody can sit in an organ before having to be chosen again, in months; null if nothing ends it.</summary>
    public static int? LongestStay(InfluenceGraph graph, Organ organ) =>
        Rotation(graph, organ) is { } rotation ? rotation.Classes.Length * rotation.Every : Months(graph.Charter, organ);

    /// <summary>Months between two meetings; null if no rhythm is known.</summary>
    internal static int? Rhythm(Meetings meets)
    {
        if (meets.EveryMonths > 0)
            return meets.EveryMonths;
        if (meets.Dates.Length < 2)
            return null;
        var (first, last) = (meets.Dates[0], meets.Dates[^1]);
        return Math.Max(1, (((last.Year - first.Year) * 12) + last.Month - first.Month) / (meets.Dates.Length - 1));
    }

    // Breadth first from the captors, so that a month's news travels as far as the calendar lets it.
    private static ImmutableArray<int> Order(SelectionMatrix matrix, IReadOnlySet<int> captors, IReadOnlySet<int>? among)
    {
        var bearing = Bearing(matrix, among is null ? Enumerable.Range(0, matrix.Size) : among.Concat(captors));
        var order = captors.Order().ToList();
        var known = order.ToHashSet();
        for (var i = 0; i < order.Count; i++)
            order.AddRange(matrix.ChosenBy(order[i]).Where(b => bearing.Contains(b) && known.Add(b)));
        return [.. order, .. bearing.Where(b => !known.Contains(b)).Order()];
    }

    // Some nodes with all who choose them, and who choose those.
    private static HashSet<int> Bearing(SelectionMatrix matrix, IEnumerable<int> on)
    {
        var bearing = on.ToHashSet();
        var open = new Stack<int>(bearing);
        while (open.TryPop(out var b))
        {
            foreach (var (chooser, _) in matrix.ChoosersOf(b))
            {
                if (bearing.Add(chooser))
                    open.Push(chooser);
            }
        }
        return bearing;
    }
}
