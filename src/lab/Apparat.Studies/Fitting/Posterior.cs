namespace Apparat.Studies;

/// <summary>What runs from the priors say about the inputs, given the facts. Row k of every column is run k.</summary>
internal sealed class Posterior
{
    // A parameter of which the facts explain less is not adjusted: its slopes would be mostly noise.
    private const double LeastExplained = 0.05;
    private const int MostTrials = 500;

    // Quantiles and weights are rounded to keep the saved sample short, and stay clear of 0 and 1.
    private const int Decimals = 4;
    private const double Least = 1e-4;
    private static readonly Purpose Noise = Purpose.Of("uncertainty of a fact");

    private readonly Scenario _scenario;
    private readonly ReferenceTable _table;
    private readonly (Parameter Parameter, double[] Scores)[] _moved;

    public Posterior(Scenario scenario, ImmutableArray<ObservedFact> facts, double[][] simulated, ulong seed, int keep)
    {
        _scenario = scenario;
        var runs = simulated[0].Select((_, run) => new Chance(seed, (ulong)run)).ToArray();

        double[][] summaries = [.. facts.Select((fact, i) => Summary(fact, i, simulated[i], runs))];
        double[] observed = [.. facts.Select(f => (f.Low + f.High) / 2)];
        _table = new(summaries);
        Closest = _table.Nearest(observed, keep);
        WithoutEachFact =
            facts.Length < 2
                ? []
                : [.. facts.Select((_, i) => new ReferenceTable(Without(summaries, i)).Nearest(Without(observed, i), keep))];

        // On normal scores every prior is the same bell, and an adjustment cannot leave the prior's range.
        var uncertain = scenario.Parameters.Where(p => scenario.PriorOf(p) is not Fixed).ToArray();
        _moved =
        [
            .. uncertain
                .Select(p => (p, Scores: Array.ConvertAll(runs, run => StableMath.NormalQuantile(Chance.Opened(p.QuantileIn(run))))))
                .Where(p => _table.Explains(p.Scores) >= LeastExplained),
        ];
        OtherParameters = uncertain.Length - _moved.Length;
        var adjusted = Array.ConvertAll(_moved, p => Closest.Adjust(p.Scores));
        Sample = new(
            seed,
            [.. _moved.Select(p => p.Parameter.Name)],
            [
                .. Closest.Rows.Select(
                    (run, i) =>
                        new FittedDraw(run, Rounded(Closest.Weights[i]), [.. adjusted.Select(a => Rounded(StableMath.NormalCdf(a[i])))])
                ),
            ]
        );
    }

    public Neighbours Closest { get; }

    public ImmutableArray<Neighbours> WithoutEachFact { get; }

    public FittedSample Sample { get; }

    public int OtherParameters { get; }

    public IEnumerable<FittedParameter> Parameters()
    {
        var before = new Band((1 - FitCheck.FittedBand) / 2, 0.5, (1 + FitCheck.FittedBand) / 2);
        foreach (var (i, (parameter, _)) in _moved.Index())
        {
            var prior = _scenario.PriorOf(parameter);
            var after = new WeightedSample([.. Sample.Draws.Select(d => d.Quantiles[i])], Closest.Weights).Central(FitCheck.FittedBand);
            yield return new(parameter.Name, InText.Meaning(_scenario, parameter), Values(before), Values(after));

            Band Values(Band at) => new(prior.Quantile(at.Low), prior.Quantile(at.Median), prior.Quantile(at.High));
        }
    }

    /// <summary>Null if no parameter was adjusted.</summary>
    public FitCheck? Calibration()
    {
        if (_moved.Length == 0)
            return null;
        var trials = Math.Min(MostTrials, _moved[0].Scores.Length);
        return FitCheck.OfRanks(_table.RankErrors([.. _moved.Select(p => p.Scores)], Closest.Rows.Length, trials), trials);
    }

    private static double[] Summary(ObservedFact fact, int index, double[] values, Chance[] runs)
    {
        // A fact out of the model's reach fails the fit anyway. Left in, it would give all the weight to a few freak runs.
        if (!new WeightedSample(values).Central(FitCheck.PriorBand).Overlaps(fact.Low, fact.High))
            return new double[values.Length];

        // Noise as wide as the range of a fact lets every value in that range match its middle equally often (Wilkinson 2013).
        return [.. values.Zip(runs, (value, run) => value + ((run.Unit(Noise, (ulong)index, 0) - 0.5) * (fact.High - fact.Low)))];
    }

    private static T[] Without<T>(T[] all, int index) => [.. all[..index], .. all[(index + 1)..]];

    private static double Rounded(double share) => Math.Clamp(Math.Round(share, Decimals), Least, 1 - Least);
}
