namespace Apparat.Studies;

/// <summary>
/// The stress test. It ranks parameters by a linear fit over existing runs and sets the strongest to the worse end of their prior. It
/// also removes other factors from both versions. While a result is unclear, it doubles the runs, up to a limit.
/// </summary>
internal sealed class AttackStudy : IStudy<AttackTable>
{
    private const double Tail = 0.025;
    private readonly string _name;
    private readonly Statement _said;
    private readonly EnsemblePlan _first;
    private readonly EnsemblePlan _second;
    private readonly DoublingLooks _looks;
    private readonly int _parameters;
    private readonly ImmutableArray<(string Assumption, string AsAssumed, string Worst, Amendment Change)> _arrangements;

    /// <summary>Which difference to attack.</summary>
    /// <param name="name">The main outcome's name.</param>
    /// <param name="said">What the versions are compared on.</param>
    /// <param name="first">One version.</param>
    /// <param name="second">The other; same scenario and seed.</param>
    /// <param name="runs">Runs in each version an attack plays at first.</param>
    /// <param name="most">Runs at which it is given up if it still leaves the answer in doubt.</param>
    /// <param name="parameters">How many parameters are put at their worst.</param>
    public AttackStudy(string name, Statement said, EnsemblePlan first, EnsemblePlan second, int runs, int most, int parameters = 3)
    {
        (_name, _said, _parameters) = (name, said, parameters);
        // The worst parameters are found by what was drawn.
        var read = said.Watched.WithDraws;
        (_first, _second) = (first with { Watched = first.Watched.And(read) }, second with { Watched = second.Watched.And(read) });
        var all = Math.Max(1, first.Numbers.Length);
        _looks = new DoublingLooks(Math.Min(runs, all), Math.Min(Math.Max(runs, most), all));
        var scenario = first.Scenario;
        var struck = AmendmentListFlattener.Flat(second.Change).OfType<Strike>().SelectMany(s => s.Provisions).ToHashSet();
        _arrangements =
        [
            .. scenario
                .Factors.Where(f => !f.OfOffice && f.Kind != FactorKind.Events)
                .Where(f => f.References[0].Change is not Strike s || !s.Provisions.Any(struck.Contains))
                .Select(f => (f.Name, "as in the scenario", f.References[0].Change.InWords(scenario), f.References[0].Change)),
        ];
    }

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar) =>
        soFar.Missing([_first, _second]) is { Count: > 0 } missing ? missing : soFar.Missing(Plans(soFar));

    /// <summary>The versions that attacks play, as far as it is known which.</summary>
    public IReadOnlyList<EnsemblePlan> Plans(EnsembleSet soFar) =>
        [
            .. Worst(soFar)
                .Select(w => (Amendment)new SetParameter(w.Parameter.Name, new Fixed(w.Worst)))
                .Concat(_arrangements.Select(a => a.Change))
                .SelectMany(c => new[] { With(_first, c, RunsOf(soFar, c)), With(_second, c, RunsOf(soFar, c)) }),
        ];

    public AttackTable Read(EnsembleSet ensembles)
    {
        var headline = Difference.Of(_said, ensembles.Rows(_first), ensembles.Rows(_second));
        var sign = Math.Sign(headline.Change.IsDefined ? headline.Change.Value : 0);
        return new(
            _name,
            headline,
            [
                .. Worst(ensembles)
                    .Select(w =>
                        Attack(
                            InText.Meaning(_first.Scenario, w.Parameter),
                            $"{w.Parameter.Name}: {_first.Scenario.PriorOf(w.Parameter).Notation}",
                            $"{w.Parameter.Name} = {Short(w.Worst)}",
                            new SetParameter(w.Parameter.Name, new Fixed(w.Worst)),
                            w.FlipsAt,
                            w.Range
                        )
                    )
                    .Concat(_arrangements.Select(a => Attack(a.Assumption, a.AsAssumed, a.Worst, a.Change, null, null)))
                    .Where(a => a.AtWorst.Counts.Runs > 0)
                    .OrderBy(a => sign * a.AtWorst.Change.Value)
                    .ThenBy(a => a.Assumption, StringComparer.Ordinal),
            ],
            Uncertain().Count(),
            [.. Enumerable.Range(0, _looks.Looks).Select(_looks.RunsAt)]
        );

        Attack Attack(string assumption, string assumed, string worst, Amendment change, double? flips, (double, double)? range)
        {
            var at = At(ensembles, change, RunsOf(ensembles, change));
            return new(assumption, assumed, worst, at, _looks.Widened(at.Change), flips, range);
        }
    }

    // Runs of the look that is due: the first at which it no longer leaves the answer in doubt, as far as it was simulated.
    private int RunsOf(EnsembleSet soFar, Amendment change)
    {
        for (var look = 0; look < _looks.Looks - 1; look++)
        {
            var runs = _looks.RunsAt(look);
            var at = At(soFar, change, runs);
            if (at.Counts.Runs < runs || !Attack.IsInDoubt(_looks.Widened(at.Change)))
                return runs;
        }
        return _looks.Most;
    }

    private IEnumerable<Parameter> Uncertain() => _first.Scenario.Parameters.Where(p => _first.Scenario.PriorOf(p) is not Fixed);

    // A straight line of the difference, history by history, on each parameter; those whose worse end leaves least of the answer.
    private IEnumerable<(Parameter Parameter, double Worst, double? FlipsAt, (double Low, double High) Range)> Worst(EnsembleSet soFar)
    {
        var (a, b) = Rows.Paired(soFar.Rows(_first), soFar.Rows(_second));
        if (a.Count < 2)
            return [];
        var (one, two) = (_said.In(a), _said.In(b));
        double[] y = [.. one.Select((v, i) => v - two[i])];
        var mean = y.Average();
        var sign = mean < 0 ? -1 : 1;
        return Uncertain()
            .Where(p => a.Has(ColumnName.Of(p)))
            .Select(p =>
            {
                var x = a[ColumnName.Of(p)];
                var centre = x.Average();
                var spread = x.Sum(v => (v - centre) * (v - centre));
                var slope = spread > 0 ? x.Select((v, i) => (v - centre) * (y[i] - mean)).Sum() / spread : 0;
                var prior = _first.Scenario.PriorOf(p);
                var (low, high) = (prior.Quantile(Tail), prior.Quantile(1 - Tail));
                var worst = sign * slope > 0 ? low : high;
                return (
                    Parameter: p,
                    Worst: worst,
                    FlipsAt: slope == 0 ? (double?)null : centre - (mean / slope),
                    Range: (low, high),
                    Left: sign * (mean + (slope * (worst - centre)))
                );
            })
            .OrderBy(w => w.Left)
            .ThenBy(w => w.Parameter.Name, StringComparer.Ordinal)
            .Take(_parameters)
            .Select(w => (w.Parameter, w.Worst, w.FlipsAt, w.Range));
    }

    private Difference At(EnsembleSet ensembles, Amendment change, int runs) =>
        Difference.Of(_said, ensembles.Rows(With(_first, change, runs)), ensembles.Rows(With(_second, change, runs)));

    private EnsemblePlan With(EnsemblePlan plan, Amendment change, int runs) =>
        plan with
        {
            Watched = _said.Watched,
            Change = AmendmentListFlattener.Join([plan.Change, change]),
            Numbers = [.. plan.Numbers.Take(runs)],
        };

    private static string Short(double value) => value.ToString("0.###", System.Globalization.CultureInfo.InvariantCulture);
}
