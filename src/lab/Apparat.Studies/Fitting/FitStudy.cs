namespace Apparat.Studies;

/// <summary>
/// Fits a scenario to its facts in two rounds. First many runs stop at the last fitted day. Then only the closest go on to the end, where
/// they meet the facts that were held out.
/// </summary>
internal sealed class FitStudy : IStudy<FitResult?>
{
    /// <summary>The fewest runs it takes.</summary>
    public const int LeastRuns = 20;

    /// <summary>The most runs it takes: their summaries are all held in memory.</summary>
    public const int MostRuns = 1_000_000;

    // Each batch is stored when it is finished, so a fit that was interrupted or is given more runs goes on from there.
    private const int Batch = 1000;
    private const int MostUnknowns = 3;

    private readonly Scenario _scenario;
    private readonly DateOnly _until;
    private readonly ImmutableArray<ObservedFact> _fitted;
    private readonly ImmutableArray<ObservedFact> _facts;
    private readonly Statement? _outcome;
    private readonly EnsemblePlan _stopped;
    private readonly EnsemblePlan _fromPriors;
    private Posterior? _posterior;

    /// <summary>Fits the facts up to a day and holds out the others.</summary>
    /// <exception cref="ArgumentException">No fact is known by that day.</exception>
    public FitStudy(Scenario scenario, ImmutableArray<ObservedFact> facts, DateOnly until, ulong seed, int runs)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(runs, LeastRuns);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(runs, MostRuns);
        (_scenario, _until) = (scenario, until);
        _fitted = [.. facts.Where(f => f.Observation.Period?.To <= until)];
        if (_fitted.IsEmpty)
            throw new ArgumentException(
                facts.Min(f => f.Observation.Period?.To) is { } first
                    ? $"No fact is known by {until:yyyy-MM-dd}. Choose {first:yyyy-MM-dd} or a later day."
                    : "This scenario has no dated facts to fit. Add \"facts:\", or a \"record:\" that covers a body: see docs/guides/fit.md."
            );
        _facts = [.. _fitted, .. facts.Except(_fitted)];
        _outcome = scenario.Question is { } q
            ? Statement.Of(scenario.Outcomes.First(o => o.Name == q.Headline), scenario[q.Holder], scenario)
            : null;
        _stopped = Plan(_fitted, _fitted.Max(f => f.Observation.Period?.To), runs, Watched.Nothing);
        _fromPriors = Plan(_facts, null, Kept(runs), Watched.Only(_outcome?.Outcome).WithDraws);

        EnsemblePlan Plan(ImmutableArray<ObservedFact> read, DateOnly? stop, int count, Watched watched) =>
            EnsemblePlan.Of(scenario, new Observe([.. read.Select(f => f.Observation)], stop), seed, count) with
            {
                Watched = watched,
            };
    }

    /// <summary>How many of the runs are kept: 1,000, but never more than a tenth.</summary>
    public static int Kept(int runs) => Math.Min(runs / 10, 1000);

    public IReadOnlyList<EnsemblePlan> Needs(EnsembleSet soFar)
    {
        var missing = soFar.Missing([_stopped]) is { Count: > 0 } first ? first : soFar.Missing([_fromPriors, Continued(FactSets(soFar))]);
        return [.. missing.SelectMany(plan => plan.Numbers.Chunk(Batch).Select(batch => plan with { Numbers = [.. batch] }))];
    }

    /// <summary>The fit; null unless all its runs are finished.</summary>
    public FitResult? Read(EnsembleSet ensembles)
    {
        if (Needs(ensembles).Count > 0)
            return null;
        var posterior = PosteriorOf(ensembles);
        var checks = Checks(ensembles, posterior.Closest);
        var size = WeightedSample.EffectiveSize(posterior.Closest.Weights);
        double[] answers = _outcome is null
            ? []
            : [.. FactSets(ensembles).Select(near => new WeightedSample(_outcome.In(ensembles.Rows(Continued(near))), near.Weights).Mean)];
        FitCheck?[] gates =
        [
            FitCheck.OfFacts(GateKind.Reach, checks[.._fitted.Length]),
            FitCheck.OfFacts(GateKind.Closeness, checks[.._fitted.Length]),
            FitCheck.OfSize(size),
            posterior.Calibration(),
            FitCheck.OfFacts(GateKind.HeldOut, checks[_fitted.Length..]),
            answers.Length > 1 ? FitCheck.OfAnswers(answers) : null,
        ];
        var fit = new FitResult(
            _until,
            _stopped.Numbers.Length,
            [.. gates.OfType<FitCheck>()],
            [.. checks],
            [.. posterior.Parameters()],
            posterior.OtherParameters,
            null,
            posterior.Sample
        );
        if (_outcome is null)
            return fit;
        var before = _outcome.In(ensembles.Rows(_fromPriors));
        return fit with
        {
            Outcome = new(
                _outcome.Sentence,
                Share(before.Average(), before.Length),
                fit.Passed ? Share(answers[0], (long)size) : null,
                Unknowns(_outcome, ensembles.Rows(Continued(FactSets(ensembles))))
            ),
        };

        static Estimate Share(double share, long runs) => Proportion.Wilson((long)Math.Round(share * runs), runs);
    }

    private Posterior PosteriorOf(EnsembleSet ensembles)
    {
        if (_posterior is not null)
            return _posterior;
        var rows = ensembles.Rows(_stopped);
        return _posterior = new(
            _scenario,
            _fitted,
            [.. _fitted.Select((_, i) => rows[Observe.Column(i)])],
            _stopped.Seed,
            Kept(rows.Count)
        );
    }

    // The closest runs for all facts, then for all but one. Without an outcome there is nothing to compare between them.
    private Neighbours[] FactSets(EnsembleSet ensembles)
    {
        var posterior = PosteriorOf(ensembles);
        return [posterior.Closest, .. _outcome is null ? [] : posterior.WithoutEachFact];
    }

    private EnsemblePlan Continued(params Neighbours[] sets) =>
        _fromPriors with
        {
            Numbers = [.. sets.SelectMany(near => near.Rows).Distinct().Order()],
        };

    private FactCheck[] Checks(EnsembleSet ensembles, Neighbours closest)
    {
        var (stopped, fromPriors, continued) = (ensembles.Rows(_stopped), ensembles.Rows(_fromPriors), ensembles.Rows(Continued(closest)));
        return
        [
            .. _facts.Select(
                (fact, i) =>
                    new FactCheck(
                        fact.Observation.Say(_scenario),
                        fact.Observation.Kind,
                        i < _fitted.Length,
                        fact.Low,
                        fact.High,
                        new WeightedSample((i < _fitted.Length ? stopped : fromPriors)[Observe.Column(i)]).Central(FitCheck.PriorBand),
                        new WeightedSample(continued[Observe.Column(i)], closest.Weights).Central(FitCheck.FittedBand)
                    )
            ),
        ];
    }

    // Of many inputs some split the outcome by chance, so the threshold allows for their number (Bonferroni, 5%).
    private ImmutableArray<Unknown> Unknowns(Statement outcome, Rows rows)
    {
        var inputs = _scenario
            .Parameters.Where(p => _scenario.PriorOf(p) is not Fixed)
            .Select(p => (Name: ColumnName.Of(p), Meaning: InText.Meaning(_scenario, p)))
            .Concat(Ensemble.LeaderColumnsOf(_scenario).Select(c => (c.Name, c.Meaning)))
            .ToArray();
        var truth = outcome.In(rows);
        var variance = new WeightedSample(truth).Variance;
        var found = new List<Unknown>();
        foreach (var (name, meaning) in inputs)
        {
            var values = rows[name];
            var median = new WeightedSample(values).Central(0).Median;
            double[] upper = [.. truth.Where((_, i) => values[i] > median)],
                lower = [.. truth.Where((_, i) => values[i] <= median)];
            if (upper.Length == 0)
                continue;
            var effect = upper.Average() - lower.Average();
            var error = Math.Sqrt((variance / upper.Length) + (variance / lower.Length));
            if (Math.Abs(effect) > error * StableMath.NormalQuantile(1 - (0.025 / inputs.Length)))
                found.Add(new(name, meaning, effect));
        }
        return [.. found.OrderByDescending(u => Math.Abs(u.Effect)).Take(MostUnknowns)];
    }
}
