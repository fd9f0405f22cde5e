namespace Apparat.Studies;

/// <summary>The simple guesses that the model has to beat.</summary>
public enum SimpleGuess
{
    /// <summary>Everything stays as on the first day.</summary>
    NoChange,

    /// <summary>The latest earlier value of the same measure, or no change if there is none. It knows more than the model is told.</summary>
    LastValue,

    /// <summary>Every share or day is equally likely, and yes is as likely as no. Other numbers have no such guess.</summary>
    EvenOdds,

    /// <summary>The user's own.</summary>
    YourGuess,
}

/// <summary>What the runs say about one target.</summary>
public sealed class Prediction
{
    private const double Rounding = 1e-9;
    private readonly double[] _ascending;
    private readonly DateOnly _start;
    private readonly double _unchanged;
    private readonly double? _last;

    internal Prediction(ForecastTarget target, ReadOnlySpan<double> runs, DateOnly start, double unchanged, double? last)
    {
        (Target, _ascending, _start, _unchanged, _last) = (target, runs.ToArray(), start, unchanged, last);
        Array.Sort(_ascending);
        Mean = _ascending.Average();
    }

    /// <summary>What was forecast.</summary>
    public ForecastTarget Target { get; }

    /// <summary>The mean of the runs; for yes or no, the probability of yes.</summary>
    public double Mean { get; }

    /// <summary>Whether it was observed after the first day. The first day is given, not forecast.</summary>
    public bool IsScored => Target.Observed is not null && Target.Day > _start;

    /// <summary>The middle 90% of the runs.</summary>
    public (double Low, double High) Band => (Quantile(0.05), Quantile(0.95));

    /// <summary>Whether the observed value lies outside the band.</summary>
    public bool IsMiss => IsScored && (Target.Observed < Band.Low - Tolerance || Target.Observed > Band.High + Tolerance);

    /// <summary>The share of runs below the observed value, ties counting half (probability integral transform).</summary>
    public double? Rank =>
        Target.Observed is { } y
            ? _ascending.Average(x =>
                x < y - Rounding ? 1
                : x > y + Rounding ? 0
                : 0.5
            )
            : null;

    /// <summary>The model's continuous ranked probability score: the Brier score for yes or no, and in years for dates.</summary>
    public double? Score => IsScored ? ScoringRules.Crps(_ascending, Target.Observed!.Value) / Unit : null;

    private double Unit => Target.Kind == TargetKind.Date ? 12 * Calendar.DaysAMonth : 1;

    // People write 57% for four of seven.
    private double Tolerance => Target.Kind == TargetKind.Share ? 0.005 : Rounding;

    /// <summary>The smallest value that at least this share of the runs does not exceed.</summary>
    public double Quantile(double share) =>
        _ascending[Math.Clamp((int)Math.Ceiling((share * _ascending.Length) - Rounding) - 1, 0, _ascending.Length - 1)];

    /// <summary>The same score of a simple guess; null if that guess says nothing here.</summary>
    public double? ScoreOf(SimpleGuess guess)
    {
        if (!IsScored)
            return null;
        var observed = Target.Observed!.Value;
        return (guess, Target.Kind) switch
        {
            (SimpleGuess.NoChange, _) => Error(_unchanged),
            (SimpleGuess.LastValue, not TargetKind.Date) => Error(_last ?? _unchanged),
            (SimpleGuess.EvenOdds, TargetKind.YesOrNo) => Error(0.5),
            (SimpleGuess.EvenOdds, TargetKind.Share) => ScoringRules.CrpsOfUniform(1, observed),
            (SimpleGuess.EvenOdds, TargetKind.Date) => ScoringRules.CrpsOfUniform(
                Target.Day.DayNumber + 1 - _start.DayNumber,
                observed - _start.DayNumber
            ) / Unit,
            (SimpleGuess.YourGuess, _) when Target.Guess is { } own => Error(own),
            _ => null,
        };

        double Error(double said) =>
            Target.Kind == TargetKind.YesOrNo ? (said - observed) * (said - observed) : Math.Abs(said - observed) / Unit;
    }
}
