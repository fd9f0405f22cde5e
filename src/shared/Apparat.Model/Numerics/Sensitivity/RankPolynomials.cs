namespace Apparat.Model;

/// <summary>
/// Polynomials in the ranks of an input that are orthonormal over its sample. Sobol indices do not change when an input is replaced by its
/// rank, so these serve for any distribution, for grids and for switches.
/// </summary>
internal sealed class RankPolynomials
{
    private readonly List<double[]> _byDegree = [];

    public RankPolynomials(double[] input, int mostDegree)
    {
        var n = input.Length;
        (var ranks, Levels) = Ranks(input);
        var (previous, current) = (new double[n], new double[n]);
        Array.Fill(current, 1);
        // Stieltjes' three-term recurrence.
        while (Degree < Math.Min(mostDegree, Levels - 1))
        {
            var next = new double[n];
            Lanes.AddScaled(next, 1, ranks, current);
            Lanes.AddScaled(next, -Lanes.Sum(next, current) / n, current);
            Lanes.AddScaled(next, -Lanes.Sum(next, previous) / n, previous);
            Lanes.Scale(next, 1 / Math.Sqrt(Lanes.Sum(next, next) / n), next);
            // Where nearly all points share one value, rounding soon destroys the recurrence.
            if (Math.Abs(Lanes.Sum(next) / n) > 1e-6)
                break;
            _byDegree.Add(next);
            (previous, current) = (current, next);
        }
    }

    /// <summary>How many different values the input has.</summary>
    public int Levels { get; }

    public int Degree => _byDegree.Count;

    /// <summary>The polynomial of a degree from 1 on, at every point.</summary>
    public double[] this[int degree] => _byDegree[degree - 1];

    // From -1 to 1; equal values share their middle rank.
    private static (double[] Ranks, int Levels) Ranks(double[] input)
    {
        var (sorted, order) = ((double[])input.Clone(), Enumerable.Range(0, input.Length).ToArray());
        Array.Sort(sorted, order);
        var (ranks, levels) = (new double[input.Length], 0);
        for (int first = 0, end = 0; first < sorted.Length; first = end, levels++)
        {
            while (end < sorted.Length && sorted[end] == sorted[first])
                end++;
            for (var i = first; i < end; i++)
                ranks[order[i]] = ((double)(first + end) / sorted.Length) - 1;
        }
        return (ranks, levels);
    }
}
