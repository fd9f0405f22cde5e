namespace Apparat.Studies;

/// <summary>Simulations from the priors that any program has made, with one row each.</summary>
/// <param name="Summaries">The columns to compare, each with the value that was observed.</param>
/// <param name="Parameters">The columns to estimate.</param>
/// <param name="Models">The model that made each row; null if there is only one.</param>
/// <param name="Weights">The prior weight of each row.</param>
internal sealed record SimulationTable(
    ImmutableArray<(double Observed, double[] Values)> Summaries,
    ImmutableArray<(string Name, double[] Values)> Parameters,
    string[]? Models,
    double[] Weights
);

/// <summary>The posterior of one column.</summary>
/// <param name="Name">Its heading.</param>
/// <param name="Range">The central 90%.</param>
internal sealed record ColumnPosterior(string Name, double Mean, double Variance, Band Range);

/// <summary>How probable one model is.</summary>
/// <param name="Name">Its name in the table.</param>
/// <param name="Prior">Its share of all rows.</param>
/// <param name="Probability">Its share of the accepted rows.</param>
/// <param name="BayesFactor">Against all others together; null if none of their rows was accepted.</param>
internal sealed record ModelPosterior(string Name, double Prior, double Probability, double? BayesFactor);

/// <summary>Approximate Bayesian computation on a table.</summary>
/// <param name="Rows">How many rows it has.</param>
/// <param name="Accepted">How many were close enough.</param>
/// <param name="Acceptance">Their share of the prior weight.</param>
/// <param name="EffectiveSize">How many equally weighted rows they are worth.</param>
/// <param name="Parameters">The posterior of each parameter.</param>
/// <param name="Models">The probability of each model.</param>
internal sealed record TableFit(
    int Rows,
    int Accepted,
    double Acceptance,
    double EffectiveSize,
    ImmutableArray<ColumnPosterior> Parameters,
    ImmutableArray<ModelPosterior> Models
)
{
    // So that 1.6 lies within 0.1 of 1.5, which in binary it does not.
    private const double Rounding = 1e-12;

    /// <summary>Fits a table; null if no row is accepted.</summary>
    /// <param name="tolerance">
    /// For plain rejection, the largest Euclidean distance in the table's own units. Null to keep, weight and adjust the closest rows, as
    /// for a scenario.
    /// </param>
    public static TableFit? Of(SimulationTable table, double? tolerance)
    {
        var count = table.Weights.Length;
        var near = tolerance is null
            ? new ReferenceTable([.. table.Summaries.Select(s => s.Values)]).Nearest(
                [.. table.Summaries.Select(s => s.Observed)],
                Math.Max(1, FitStudy.Kept(count))
            )
            : null;
        var rows = near?.Rows ?? [.. Enumerable.Range(0, count).Where(row => Distance(row) <= tolerance * (1 + Rounding))];
        double[] weights = [.. rows.Select((row, i) => table.Weights[row] * (near?.Weights[i] ?? 1))];
        if (weights.Sum() <= 0)
            return null;
        return new(
            count,
            rows.Length,
            rows.Sum(row => table.Weights[row]) / table.Weights.Sum(),
            WeightedSample.EffectiveSize(weights),
            [
                .. table.Parameters.Select(p =>
                    Describe(p.Name, new(near?.Adjust(p.Values) ?? [.. rows.Select(row => p.Values[row])], weights))
                ),
            ],
            table.Models is { } models ? [.. Choose(Shares(models, table.Weights), Shares(rows.Select(row => models[row]), weights))] : []
        );

        double Distance(int row) => Math.Sqrt(table.Summaries.Select(s => s.Values[row] - s.Observed).Sum(d => d * d));
    }

    private static ColumnPosterior Describe(string name, WeightedSample sample) =>
        new(name, sample.Mean, sample.Variance, sample.Central(FitCheck.FittedBand));

    private static Dictionary<string, double> Shares(IEnumerable<string> models, double[] weights)
    {
        var total = weights.Sum();
        return models
            .Zip(weights)
            .Where(row => row.Second > 0)
            .GroupBy(row => row.First)
            .ToDictionary(g => g.Key, g => g.Sum(row => row.Second) / total);
    }

    private static IEnumerable<ModelPosterior> Choose(Dictionary<string, double> priors, Dictionary<string, double> posteriors) =>
        from model in priors
        let p = posteriors.GetValueOrDefault(model.Key)
        orderby p descending
        select new ModelPosterior(model.Key, model.Value, p, p < 1 ? p / (1 - p) * (1 - model.Value) / model.Value : null);
}
