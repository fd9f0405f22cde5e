namespace Apparat.Model;

/// <summary>Values that count by their weights.</summary>
/// <param name="values">At least one value.</param>
/// <param name="weights">A weight of 0 or more for each, not all 0.</param>
internal sealed class WeightedSample(double[] values, double[] weights)
{
    private readonly double _total = weights.Sum();

    /// <summary>Values that all count the same.</summary>
    public WeightedSample(double[] values)
        : this(values, Array.ConvertAll(values, _ => 1.0)) { }

    public double Mean => Average(v => v);

    /// <summary>The mean squared distance from the mean.</summary>
    public double Variance
    {
        get
        {
            var mean = Mean;
            return Average(v => (v - mean) * (v - mean));
        }
    }

    /// <summary>How many equally weighted values would be as precise as values with these weights (Kish 1965).</summary>
    public static double EffectiveSize(double[] weights) => weights.Sum() * weights.Sum() / weights.Sum(w => w * w);

    /// <summary>The share of the weight below a value.</summary>
    public double ShareBelow(double value) => Average(v => v < value ? 1 : 0);

    /// <summary>The median, and the central range that holds at least a share of the weight.</summary>
    public Band Central(double share)
    {
        double[] sorted = [.. values],
            weightOf = [.. weights];
        Array.Sort(sorted, weightOf);
        return new(Quantile((1 - share) / 2), Quantile(0.5), Quantile((1 + share) / 2));

        double Quantile(double below)
        {
            var rest = below * _total;
            for (var i = 0; i < sorted.Length; i++)
            {
                rest -= weightOf[i];
                if (rest <= 0)
                    return sorted[i];
            }
            return sorted[^1];
        }
    }

    private double Average(Func<double, double> of)
    {
        var sum = 0.0;
        for (var i = 0; i < values.Length; i++)
            sum += weights[i] * of(values[i]);
        return sum / _total;
    }
}

/// <summary>A central range of values.</summary>
/// <param name="Low">Its lower end.</param>
/// <param name="Median">The median.</param>
/// <param name="High">Its upper end.</param>
public sealed record Band(double Low, double Median, double High)
{
    /// <summary>Whether it has a value in common with another range.</summary>
    public bool Overlaps(double low, double high) => low <= High && Low <= high;
}
