namespace Apparat.Model;

/// <summary>
/// Summaries of many simulations from the prior, for approximate Bayesian computation (Beaumont, Zhang and Balding 2002). Distance is
/// Euclidean, with each summary divided by its standard deviation; one that never varies does not count.
/// </summary>
/// <param name="summaries">At least one column, with a value for each simulation.</param>
internal sealed class ReferenceTable(double[][] summaries)
{
    private readonly double[] _scales = Array.ConvertAll(summaries, s =>
        s.Min() < s.Max() ? 1 / Math.Sqrt(new WeightedSample(s).Variance) : 0
    );

    private int Count => summaries[0].Length;

    private RidgeRegression Overall =>
        field ??= new([.. summaries.Select((s, i) => Array.ConvertAll(s, v => v * _scales[i]))], [.. Enumerable.Repeat(1.0, Count)]);

    /// <summary>The simulations closest to what was observed. Of equally close ones the first are taken.</summary>
    public Neighbours Nearest(double[] observed, int keep) => Nearest(observed, keep, except: -1);

    /// <summary>The share of a parameter's variance that the summaries explain, less what they would by chance (adjusted R squared).</summary>
    public double Explains(double[] parameter)
    {
        var (variance, freedom) = (new WeightedSample(parameter).Variance, Count - 1 - summaries.Length);
        return variance > 0 && freedom > 0 ? 1 - ((1 - (Overall.ExplainedVariance(parameter) / variance)) * (Count - 1) / freedom) : 0;
    }

    /// <summary>
    /// Simulation-based calibration (Talts et al. 2018). Each of the first simulations in turn plays the observed one and is fitted from
    /// the others. If fitting works, the rank of its true parameter in the posterior is uniform.
    /// </summary>
    /// <returns>For each parameter, the Kolmogorov distance of its ranks from the uniform distribution.</returns>
    public double[] RankErrors(double[][] parameters, int keep, int trials)
    {
        var ranks = Array.ConvertAll(parameters, _ => new double[trials]);
        for (var row = 0; row < trials; row++)
        {
            var near = Nearest(Array.ConvertAll(summaries, s => s[row]), keep, except: row);
            for (var p = 0; p < parameters.Length; p++)
                ranks[p][row] = new WeightedSample(near.Adjust(parameters[p]), near.Weights).ShareBelow(parameters[p][row]);
        }
        return Array.ConvertAll(ranks, r =>
            r.Order().Select((rank, i) => Math.Max(rank - ((double)i / trials), ((i + 1.0) / trials) - rank)).Max()
        );
    }

    private Neighbours Nearest(double[] observed, int keep, int except)
    {
        var squares = new double[Count];
        for (var s = 0; s < summaries.Length; s++)
        {
            for (var row = 0; row < squares.Length; row++)
            {
                var offset = Offset(s, row);
                squares[row] += offset * offset;
            }
        }
        var rows = Smallest(squares, keep, except);

        // Epanechnikov's kernel ends at the next larger distance. With counts, many rows tie for the last place and must keep a weight.
        var farthest = rows.Max(row => squares[row]);
        var edge = squares.Where(d => d > farthest).DefaultIfEmpty(double.PositiveInfinity).Min();
        return new(
            rows,
            Array.ConvertAll(rows, row => 1 - (squares[row] / edge)),
            [.. summaries.Select((_, s) => Array.ConvertAll(rows, row => Offset(s, row)))]
        );

        double Offset(int s, int row) => (summaries[s][row] - observed[s]) * _scales[s];
    }

    private static int[] Smallest(double[] values, int count, int except)
    {
        var largestFirst = new PriorityQueue<int, (double, int)>(count);
        for (var row = 0; row < values.Length; row++)
        {
            if (row == except)
                continue;
            if (largestFirst.Count < count)
                largestFirst.Enqueue(row, (-values[row], -row));
            else if (values[row] < values[largestFirst.Peek()])
                largestFirst.DequeueEnqueue(row, (-values[row], -row));
        }
        return [.. largestFirst.UnorderedItems.Select(item => item.Element).Order()];
    }
}

/// <summary>The simulations that came closest to what was observed.</summary>
internal sealed class Neighbours
{
    private readonly double[][] _offsets;
    private readonly RidgeRegression _regression;

    internal Neighbours(int[] rows, double[] weights, double[][] offsets) =>
        (Rows, Weights, _offsets, _regression) = (rows, weights, offsets, new(offsets, weights));

    /// <summary>Their rows, ascending.</summary>
    public int[] Rows { get; }

    /// <summary>Their weights: 1 for an exact match, less for the others.</summary>
    public double[] Weights { get; }

    /// <summary>Their values of a parameter, each moved along the regression line to where its summaries would have matched.</summary>
    /// <param name="parameter">A value for every row of the whole table.</param>
    public double[] Adjust(double[] parameter)
    {
        var values = Array.ConvertAll(Rows, row => parameter[row]);
        var slopes = _regression.Slopes(values);
        for (var s = 0; s < slopes.Length; s++)
        {
            for (var i = 0; i < values.Length; i++)
                values[i] -= slopes[s] * _offsets[s][i];
        }
        return values;
    }
}
