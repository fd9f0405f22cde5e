namespace Apparat.Model;

/// <summary>Proper scoring rules: lower is better, and nobody gains by stating anything but their real belief (Gneiting and Raftery 2007).</summary>
internal static class ScoringRules
{
    /// <summary>
    /// The continuous ranked probability score of a sample in ascending order. It is the absolute error if the sample is one value, and the
    /// Brier score if all values are 0 or 1.
    /// </summary>
    public static double Crps(ReadOnlySpan<double> ascending, double observed)
    {
        var (n, sum) = (ascending.Length, 0.0);
        for (var i = 0; i < n; i++)
            sum += (ascending[i] - observed) * ((observed < ascending[i] ? n : 0) - i - 0.5);
        return 2 * sum / n / n;
    }

    /// <summary>The same score of the forecast that every value from 0 to a width is equally likely. The observed value lies between them.</summary>
    public static double CrpsOfUniform(double width, double observed) => (observed * observed / width) - observed + (width / 3);

    /// <summary>Scores probabilities against what happened.</summary>
    public static ProbabilityScores Of(IReadOnlyCollection<(double Probability, bool Happened)> forecasts)
    {
        var rate = Rate(forecasts);
        var groups = forecasts
            .GroupBy(f => f.Probability)
            .Select(g => (Said: g.Key, Rate: Rate(g), Weight: (double)g.Count() / forecasts.Count))
            .ToList();
        return new(
            forecasts.Count,
            forecasts.Average(f => Square(f.Probability - (f.Happened ? 1 : 0))),
            forecasts.Average(f =>
                (f.Happened ? f.Probability : 1 - f.Probability) is > 0 and var p ? 0 - StableMath.Log(p) : double.PositiveInfinity
            ),
            groups.Sum(g => g.Weight * Square(g.Said - g.Rate)),
            groups.Sum(g => g.Weight * Square(g.Rate - rate)),
            rate * (1 - rate)
        );
    }

    private static double Rate(IEnumerable<(double Probability, bool Happened)> forecasts) => forecasts.Average(f => f.Happened ? 1.0 : 0);

    private static double Square(double x) => x * x;
}

/// <summary>How good some probabilities were. The Brier score is reliability minus resolution plus uncertainty (Murphy 1973).</summary>
/// <param name="Count">The number of forecasts.</param>
/// <param name="Brier">The mean squared error (Brier 1950).</param>
/// <param name="Log">The mean of minus the natural logarithm of the probability given to what happened; infinite if that was ever 0.</param>
/// <param name="Reliability">How far each stated probability lies from how often the event then happened.</param>
/// <param name="Resolution">How much those frequencies differ from the overall one.</param>
/// <param name="Uncertainty">The Brier score of always stating the overall frequency.</param>
internal sealed record ProbabilityScores(int Count, double Brier, double Log, double Reliability, double Resolution, double Uncertainty);
