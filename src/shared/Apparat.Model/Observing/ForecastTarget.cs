namespace Apparat.Model;

/// <summary>Something to forecast, and what it really turned out to be.</summary>
/// <param name="Text">What it is, as the user wrote it.</param>
/// <param name="Day">The day on which it is known.</param>
/// <param name="Observation">How it is read from a run.</param>
/// <param name="Series">The same for targets that differ only in their days.</param>
public sealed record ForecastTarget(string Text, DateOnly Day, Observation Observation, string Series)
{
    /// <summary>What happened; null if that is not known.</summary>
    public double? Observed { get; init; }

    /// <summary>The user's own guess, to compare the model with; null if there is none.</summary>
    public double? Guess { get; init; }

    /// <summary>Where the observed value comes from.</summary>
    public string Source { get; init; } = "";

    /// <summary>The scale on which it is printed and scored.</summary>
    public TargetKind Kind =>
        Observation switch
        {
            FirstHolding => TargetKind.Date,
            { Kind: ObservedAs.Share } => TargetKind.Share,
            { Kind: ObservedAs.YesOrNo } => TargetKind.YesOrNo,
            _ => TargetKind.Number,
        };
}

/// <summary>The scales of forecasts. Scores are averaged only within one.</summary>
public enum TargetKind
{
    /// <summary>From 0 to 1.</summary>
    Share,

    /// <summary>Most often a count.</summary>
    Number,

    /// <summary>1 or 0.</summary>
    YesOrNo,

    /// <summary>The number of a day.</summary>
    Date,
}
