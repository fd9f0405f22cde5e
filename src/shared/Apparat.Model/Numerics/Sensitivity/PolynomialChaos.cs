namespace Apparat.Model;

/// <summary>A product of polynomials, at most one for each input, in the order of the inputs.</summary>
internal sealed class ChaosTerm(ChaosFactor[] factors)
{
    public ChaosFactor[] Factors => factors;

    public double Coefficient { get; set; }

    public int DegreeOf(int input) => Array.Find(factors, f => f.Input == input)?.Degree ?? 0;

    public ChaosTerm With(int input, int degree) =>
        new([.. factors.Where(f => f.Input < input), new(input, degree), .. factors.Where(f => f.Input > input)]);

    public override string ToString() => string.Join(' ', factors.Select(f => $"{f.Input}^{f.Degree}"));
}

internal sealed record ChaosFactor(int Input, int Degree);

/// <summary>
/// A sparse polynomial chaos expansion (Blatman and Sudret 2010): the result as a sum of orthonormal terms, so that each term's squared
/// coefficient is its share of the variance. Terms join while they stand out from what is left, and their neighbours are tried next.
/// </summary>
internal sealed class PolynomialChaos
{
    private const int MostTerms = 400;
    private const int MostRounds = 12;
    private const int FewInputs = 12;
    private const double SmallestShare = 1e-5;

    private readonly RankPolynomials[] _inputs;
    private readonly int _independentPoints;
    private readonly HashSet<string> _proposed = [];
    private readonly List<ChaosTerm> _candidates = [];
    private readonly double[][] _products;
    private readonly double[] _evidence;

    /// <summary>Fits a result that has mean 0 and variance 1.</summary>
    public PolynomialChaos(RankPolynomials[] inputs, double[] result, int independentPoints, CancellationToken cancel)
    {
        (_inputs, _independentPoints, Residual) = (inputs, independentPoints, (double[])result.Clone());
        (_products, _evidence) = ([new double[Points], new double[Points]], new double[Points]);
        ProposeFirst();
        for (var round = 0; round < MostRounds && Grow(cancel); round++)
            Refit();
        Refit();
    }

    public List<ChaosTerm> Terms { get; } = [];

    /// <summary>What the terms leave of the result, at every point.</summary>
    public double[] Residual { get; }

    public double ResidualVariance => Lanes.Sum(Residual, Residual) / (Points - Terms.Count);

    /// <summary>The share of the variance below which an input's straight effect may go unnoticed.</summary>
    public double DetectionLimit => SmallestShare + (Threshold(new([new(0, 1)])) * ResidualVariance / _independentPoints);

    private int Points => Residual.Length;

    /// <summary>The sum of some terms at every point.</summary>
    public double[] Sum(IEnumerable<ChaosTerm> terms)
    {
        var sum = new double[Points];
        foreach (var term in terms)
            Lanes.AddScaled(sum, term.Coefficient, Values(term));
        return sum;
    }

    private void ProposeFirst()
    {
        for (var i = 0; i < _inputs.Length; i++)
        {
            for (var degree = 1; degree <= _inputs[i].Degree; degree++)
                Propose(new([new(i, degree)]));
            // Among few inputs, look also for those that do nothing alone.
            for (var j = 0; j < i && _inputs.Length <= FewInputs; j++)
            {
                ProposeNeighbours(new([new(j, 2)]));
                Propose(new([new(j, 1), new(i, 1)]));
                ProposeNeighbours(new([new(j, 1), new(i, 1)]));
            }
        }
    }

    // Steps of two as well, because a symmetric effect has no odd terms.
    private void ProposeNeighbours(ChaosTerm term)
    {
        for (var i = 0; i < _inputs.Length; i++)
        {
            Propose(term.With(i, term.DegreeOf(i) + 1));
            if (_inputs.Length <= FewInputs || Terms.Exists(t => t.DegreeOf(i) > 0))
                Propose(term.With(i, term.DegreeOf(i) + 2));
        }
    }

    private void Propose(ChaosTerm term)
    {
        if (Array.TrueForAll(term.Factors, f => f.Degree <= _inputs[f.Input].Degree) && _proposed.Add(term.ToString()))
            _candidates.Add(term);
    }

    private bool Grow(CancellationToken cancel)
    {
        var (before, noise) = (Terms.Count, ResidualVariance / _independentPoints);
        foreach (var term in _candidates)
        {
            cancel.ThrowIfCancellationRequested();
            term.Coefficient = Lanes.Sum(Values(term), Residual) / Points;
        }
        // Those that are too small beyond doubt are not tried again.
        _candidates.RemoveAll(t => Math.Abs(t.Coefficient) + (3 * Math.Sqrt(noise)) < Math.Sqrt(SmallestShare));
        foreach (
            var term in _candidates
                .Where(t => t.Coefficient * t.Coefficient > 4 * noise)
                .OrderByDescending(t => Math.Abs(t.Coefficient))
                .ToList()
        )
        {
            if (Terms.Count >= Math.Min(MostTerms, _independentPoints / 3) || !StandsOut(term))
                continue;
            term.Coefficient = 0;
            Adjust(term);
            Terms.Add(term);
            _candidates.Remove(term);
        }
        foreach (var term in Terms.Skip(before))
            ProposeNeighbours(term);
        return Terms.Count > before;
    }

    // The variance is taken point by point: with a rare outcome, a few points at the edge would otherwise pass for an effect.
    private bool StandsOut(ChaosTerm term)
    {
        Multiply(Values(term), Residual, _evidence);
        var mean = Lanes.Sum(_evidence) / Points;
        var variance = (Lanes.Sum(_evidence, _evidence) / Points) - (mean * mean);
        return mean * mean > Math.Max(SmallestShare, Threshold(term) * Math.Max(variance, ResidualVariance / 2) / _independentPoints);
    }

    // A squared z-score that chance seldom reaches among all terms as simple as this one (Bonferroni).
    private double Threshold(ChaosTerm term) => 4 + term.Factors.Sum(f => 2 * StableMath.Log(_inputs.Length * f.Degree));

    // Terms of different inputs are only nearly orthogonal in a sample: a sweep of Gauss-Seidel moves towards least squares.
    private void Refit()
    {
        Terms.ForEach(Adjust);
        Lanes.Add(Residual, -Lanes.Sum(Residual) / Points);
    }

    private void Adjust(ChaosTerm term)
    {
        var values = Values(term);
        var step = Lanes.Sum(values, Residual) / Lanes.Sum(values, values);
        Lanes.AddScaled(Residual, -step, values);
        term.Coefficient += step;
    }

    // Valid until the next call.
    private double[] Values(ChaosTerm term)
    {
        var values = _inputs[term.Factors[0].Input][term.Factors[0].Degree];
        for (var f = 1; f < term.Factors.Length; f++)
        {
            Multiply(values, _inputs[term.Factors[f].Input][term.Factors[f].Degree], _products[f % 2]);
            values = _products[f % 2];
        }
        return values;
    }

    private static void Multiply(double[] x, double[] y, double[] into)
    {
        Array.Clear(into);
        Lanes.AddScaled(into, 1, x, y);
    }
}
