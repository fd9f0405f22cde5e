namespace Apparat.Studies;

/// <summary>A scenario's forecasts next to what happened. No run is told any observed value.</summary>
public sealed record ForecastAnswer(Scenario Scenario, ulong Seed, int Runs, bool IsComplete, ImmutableArray<Prediction> Predictions)
    : IAnswer
{
    /// <inheritdoc/>
    public string Title => Scenario.Name;

    bool IAnswer.MeasuresAnEffect => false;

    IEnumerable<Caution> IAnswer.OwnCautions => [new AppointerLeaves(), new TurnoverNotGiven()];

    /// <summary>The scored predictions, by kind.</summary>
    public IEnumerable<ScoreGroup> Scores =>
        Predictions.Where(p => p.IsScored).GroupBy(p => p.Target.Kind).OrderBy(g => g.Key).Select(g => new ScoreGroup(g.Key, [.. g]));

    /// <summary>The runs that it needs: two columns for each target, its value and its value if nothing changed.</summary>
    public static EnsemblePlan Plan(Scenario scenario, ImmutableArray<ForecastTarget> targets, ulong seed, int runs)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var observations = targets.SelectMany(t => new[] { t.Observation, new Unchanged(t.Observation) });
        var last = targets.Max(t => t.Observation.Period?.To ?? scenario.Calendar.Until);
        return EnsemblePlan.Of(scenario, new Observe([.. observations], last), seed, runs) with { Watched = Watched.Nothing };
    }

    /// <summary>Reads those runs.</summary>
    public static ForecastAnswer Read(Scenario scenario, ImmutableArray<ForecastTarget> targets, Ensemble runs)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(runs);
        var series = targets.Where(t => t.Observed is not null).ToLookup(t => t.Series);
        return new(scenario, runs.Plan.Seed, runs.Runs, runs.IsComplete, [.. targets.Select(Predict)]);

        Prediction Predict(ForecastTarget target, int i) =>
            new(
                target,
                runs[Observe.Column(2 * i)],
                scenario.Calendar.From,
                Median.Of(runs[Observe.Column((2 * i) + 1)]),
                series[target.Series].Where(t => t.Day < target.Day).MaxBy(t => t.Day)?.Observed
            );
    }
}

/// <summary>Scored predictions of one kind.</summary>
public sealed record ScoreGroup(TargetKind Kind, ImmutableArray<Prediction> Predictions)
{
    /// <summary>How many observed values lie inside their bands.</summary>
    public int Hits => Predictions.Count(p => !p.IsMiss);

    /// <summary>The model's mean score.</summary>
    public double Score => Predictions.Average(p => p.Score!.Value);

    /// <summary>The simple guess with the lowest mean score.</summary>
    public SimpleGuess BestGuess => Enum.GetValues<SimpleGuess>().MinBy(g => ScoreOf(g) ?? double.PositiveInfinity);

    /// <summary>The mean score of a guess; null unless it says something about every value.</summary>
    public double? ScoreOf(SimpleGuess guess) =>
        Predictions.All(p => p.ScoreOf(guess) is not null) ? Predictions.Average(p => p.ScoreOf(guess)) : null;
}
