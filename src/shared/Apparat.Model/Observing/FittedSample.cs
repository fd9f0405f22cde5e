namespace Apparat.Model;

/// <summary>
/// Posterior sample: the inputs of the runs that came closest to the facts. A new run takes the first day of one of them (parameters,
/// traits, loyalties) and goes on with random draws of its own.
/// </summary>
/// <param name="Seed">The seed of those runs.</param>
/// <param name="Parameters">The names of the parameters that were adjusted.</param>
/// <param name="Draws">The runs, by number.</param>
public sealed record FittedSample(ulong Seed, ImmutableArray<string> Parameters, ImmutableArray<FittedDraw> Draws)
{
    /// <summary>The draw at a point from 0 to 1, each as likely as its weight.</summary>
    public FittedDraw At(double point)
    {
        var rest = point * Draws.Sum(d => d.Weight);
        foreach (var draw in Draws)
        {
            rest -= draw.Weight;
            if (rest < 0)
                return draw;
        }
        return Draws[^1];
    }
}

/// <summary>One run of a posterior sample.</summary>
/// <param name="Run">Its number.</param>
/// <param name="Weight">Above 0 and at most 1; higher if it came closer to the facts.</param>
/// <param name="Quantiles">For each adjusted parameter, its place in its prior. A parameter that is later set to one value keeps that.</param>
public sealed record FittedDraw(int Run, double Weight, ImmutableArray<double> Quantiles);
