namespace Apparat.Model;

/// <summary>The shares of a result's variance that belong to one input.</summary>
/// <param name="First">First-order index: the input alone.</param>
/// <param name="Total">Total index: with all its interactions.</param>
/// <param name="Shapley">Shapley effect: with an equal part of each interaction (Owen 2014).</param>
public sealed record InputShares(Estimate First, Estimate Total, Estimate Shapley);

/// <summary>A second-order index: what two inputs, given by their places, do only together.</summary>
public sealed record PairShare(int One, int Other, Estimate Share);

/// <summary>Two inputs, given by their places, that are correlated in the sample.</summary>
public sealed record DependentPair(int One, int Other);

/// <summary>
/// Sobol indices from any sample of independent inputs, read off a polynomial chaos expansion (Sudret 2008). Intervals come from influence
/// functions that do not use the independence, so they are on the wide side.
/// </summary>
public sealed class SobolIndices
{
    /// <summary>The fewest points that it takes.</summary>
    public const int LeastPoints = 25;

    /// <summary>The most points times inputs.</summary>
    public const int MostCells = 8_000_000;

    /// <summary>The most inputs.</summary>
    public const int MostInputs = 500;

    private const int MostDegree = 16;
    private readonly PolynomialChaos _chaos;
    private readonly double[] _result;
    private readonly int _independentPoints;
    private readonly double _noise;
    private readonly double _whole;

    /// <summary>Works them out. Every input and the result must vary, and have a finite value for each point.</summary>
    public SobolIndices(IReadOnlyList<double[]> inputs, double[] result, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(inputs);
        ArgumentNullException.ThrowIfNull(result);
        ArgumentOutOfRangeException.ThrowIfLessThan(result.Length, LeastPoints);
        _result = (double[])result.Clone();
        Mean = Lanes.Sum(result) / Points;
        Lanes.Add(_result, -Mean);
        Variance = Lanes.Sum(_result, _result) / (Points - 1);
        Lanes.Scale(_result, 1 / Math.Sqrt(Variance), _result);

        // High degrees need many points, and each takes as much memory as the table.
        var degree = Math.Clamp(Math.Min((int)Math.Sqrt(Points) / 2, 6 * MostCells / Points / inputs.Count), 2, MostDegree);
        var polynomials = inputs.Select(x => new RankPolynomials(x, degree)).ToArray();
        // Saltelli's designs use each drawn value in up to one row more than there are inputs.
        var levels = polynomials.Max(p => p.Levels);
        _independentPoints = levels >= LeastPoints && levels * (inputs.Count + 2L) >= Points ? levels : Points;
        _chaos = new(polynomials, _result, _independentPoints, cancel);
        _noise = _chaos.ResidualVariance / _independentPoints;
        _whole = _chaos.Terms.Sum(VarianceOf) + _chaos.ResidualVariance;

        Unexplained = _chaos.ResidualVariance / _whole;
        Inputs = [.. Enumerable.Range(0, inputs.Count).Select(SharesOf)];
        Pairs =
        [
            .. _chaos
                .Terms.Where(t => t.Factors.Length == 2)
                .GroupBy(t => (t.Factors[0].Input * inputs.Count) + t.Factors[1].Input)
                .Select(g => new PairShare(g.Key / inputs.Count, g.Key % inputs.Count, Share([.. g], isTotal: false)))
                .OrderByDescending(p => p.Share.Value),
        ];
        Dependent = [.. DependentPairs(polynomials)];
    }

    /// <summary>The number of points.</summary>
    public int Points => _result.Length;

    /// <summary>The mean of the result.</summary>
    public double Mean { get; }

    /// <summary>Its variance.</summary>
    public double Variance { get; }

    /// <summary>The shares of each input, in the order given.</summary>
    public IReadOnlyList<InputShares> Inputs { get; }

    /// <summary>The pairs whose interaction stands out, the largest first.</summary>
    public IReadOnlyList<PairShare> Pairs { get; }

    /// <summary>The share of chance, of inputs that were not given, and of effects too small or too abrupt for this sample.</summary>
    public double Unexplained { get; }

    /// <summary>Inputs that are not independent. Their shares cannot be separated.</summary>
    public IReadOnlyList<DependentPair> Dependent { get; }

    // Noise inflates a squared coefficient by its own variance.
    private double VarianceOf(ChaosTerm term) => Math.Max(0, (term.Coefficient * term.Coefficient) - _noise);

    private InputShares SharesOf(int input)
    {
        var terms = _chaos.Terms.FindAll(t => t.DegreeOf(input) > 0);
        var (first, total) = (Share(terms.FindAll(t => t.Factors.Length == 1), isTotal: false), Share(terms, isTotal: true));
        // The Shapley effect lies between the two, and is given the larger of their errors.
        var shapley = terms.Sum(t => VarianceOf(t) / t.Factors.Length) / _whole;
        return new(first, total, WithInterval(shapley, Math.Max(first.StandardError, total.StandardError)));
    }

    // With g the sum of the terms, y the result and r the residual, a point's influence on the share S is 2gy - gg - Syy; on a total index
    // it is 2gr + gg - Syy (Williamson and others 2021).
    private Estimate Share(List<ChaosTerm> terms, bool isTotal)
    {
        var (share, sum, influence) = (terms.Sum(VarianceOf) / _whole, _chaos.Sum(terms), new double[Points]);
        Lanes.AddScaled(influence, 2, sum, isTotal ? _chaos.Residual : _result);
        Lanes.AddScaled(influence, isTotal ? 1 : -1, sum, sum);
        Lanes.AddScaled(influence, -share, _result, _result);
        return WithInterval(share, Math.Sqrt(Lanes.Sum(influence, influence) / Points / _independentPoints));
    }

    private Estimate WithInterval(double share, double error)
    {
        var estimate = Estimate.Normal(share, error + (_chaos.DetectionLimit / Estimate.Z95), Points);
        return estimate with { Low = Math.Max(0, estimate.Low), High = Math.Min(1, estimate.High) };
    }

    private IEnumerable<DependentPair> DependentPairs(RankPolynomials[] inputs)
    {
        var limit = Points * Math.Clamp(5 / Math.Sqrt(_independentPoints), 0.1, 0.7);
        for (var i = 0; i < inputs.Length; i++)
        {
            for (var j = i + 1; j < inputs.Length; j++)
            {
                if (Follows(inputs[i], inputs[j], 1) || Follows(inputs[i], inputs[j], 2) || Follows(inputs[j], inputs[i], 2))
                    yield return new(i, j);
            }
        }

        bool Follows(RankPolynomials one, RankPolynomials other, int degree) =>
            degree <= other.Degree && Math.Abs(Lanes.Sum(one[1], other[degree])) > limit;
    }
}
