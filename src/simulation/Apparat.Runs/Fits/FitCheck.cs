namespace Apparat.Studies;

/// <summary>The checks that a fit must pass before its answer is given.</summary>
public enum GateKind
{
    /// <summary>Prior predictive check. The value counts fitted facts that the model hardly ever produces.</summary>
    Reach,

    /// <summary>The value counts fitted facts that even the closest runs miss.</summary>
    Closeness,

    /// <summary>The value is the effective sample size.</summary>
    SampleSize,

    /// <summary>Simulation-based calibration. The value is the largest distance of any parameter's ranks from uniform.</summary>
    Calibration,

    /// <summary>Posterior predictive check. The value counts the held-out facts that are missed.</summary>
    HeldOut,

    /// <summary>The value is how far the main outcome's probability ranges as each fitted fact is left out in turn.</summary>
    Stability,
}

/// <summary>One check of a fit. The limits are the same for every scenario, and no option loosens them.</summary>
/// <param name="Kind">Which.</param>
/// <param name="Value">What was found.</param>
/// <param name="Limit">What is allowed.</param>
/// <param name="Passed">Whether it was passed.</param>
public sealed record FitCheck(GateKind Kind, double Value, double Limit, bool Passed)
{
    /// <summary>A fitted fact must lie within this central share of the runs from the priors.</summary>
    public const double PriorBand = 0.99;

    /// <summary>Every fact must lie within this central share of the closest runs.</summary>
    public const double FittedBand = 0.9;

    private const double LeastSize = 300;
    private const double MostSpread = 0.1;
    private const double FalseAlarms = 0.01;

    // With no fact to check, nothing has been shown.
    internal static FitCheck OfFacts(GateKind kind, FactCheck[] facts)
    {
        var missed = facts.Count(f => !f.LiesIn(kind == GateKind.Reach ? f.Before : f.After));
        return new(kind, missed, 0, missed == 0 && facts.Length > 0);
    }

    internal static FitCheck OfSize(double effective) => new(GateKind.SampleSize, effective, LeastSize, effective >= LeastSize);

    // The bound of Dvoretzky, Kiefer and Wolfowitz, with the false alarms shared among the parameters.
    internal static FitCheck OfRanks(double[] errors, int trials)
    {
        var limit = Math.Sqrt(StableMath.Log(2 * errors.Length / FalseAlarms) / (2 * trials));
        return new(GateKind.Calibration, errors.Max(), limit, errors.Max() <= limit);
    }

    internal static FitCheck OfAnswers(double[] probabilities)
    {
        var spread = probabilities.Max() - probabilities.Min();
        return new(GateKind.Stability, spread, MostSpread, spread < MostSpread);
    }
}
