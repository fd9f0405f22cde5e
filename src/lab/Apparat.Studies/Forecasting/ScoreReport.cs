using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Studies;

/// <summary>The scores of a table of probabilities.</summary>
internal static class ScoreReport
{
    /// <summary>For people.</summary>
    public static Report Of(ProbabilityScores scores, string colophon)
    {
        var table = new Table(
            $"Number of forecasts: {Figures.Count(scores.Count)}",
            [new("score"), new("value", IsNumber: true), new("meaning")],
            [
                ["Brier score", Number(scores.Brier), "mean squared error: reliability minus resolution plus uncertainty"],
                ["reliability", Number(scores.Reliability), "0 if events happen as often as was said"],
                ["resolution", Number(scores.Resolution), "higher if the forecasts separate what happens from what does not"],
                ["uncertainty", Number(scores.Uncertainty), "the Brier score of always stating the overall frequency"],
                ["log score", Number(scores.Log), "mean surprise in nats; infinite if something happened that was given 0%"],
            ]
        );
        return new(
            "How good were these probabilities?",
            [
                Finding(scores),
                $"The average error (Brier score) is {Number(scores.Brier)}. Lower is better: 0 is perfect, and always saying 50% scores 0.25.",
            ],
            [new("scores", "Scores", [table])],
            [colophon]
        );
    }

    /// <summary>For machines.</summary>
    public static JsonObject Json(ProbabilityScores scores) =>
        new()
        {
            ["schema"] = "apparat/score/1",
            ["forecasts"] = scores.Count,
            ["brier"] = scores.Brier,
            ["reliability"] = scores.Reliability,
            ["resolution"] = scores.Resolution,
            ["uncertainty"] = scores.Uncertainty,
            ["log_score"] = double.IsFinite(scores.Log) ? scores.Log : null,
        };

    private static string Finding(ProbabilityScores scores)
    {
        var forecasts = scores.Count == 1 ? "This forecast was" : $"These {Figures.Count(scores.Count)} forecasts were";
        if (scores.Brier <= 0)
            return $"{forecasts} perfect.";
        var finding = $"{forecasts} {Against(0.25)} always saying 50%.";
        // If all events ended alike, their frequency is a perfect forecast in hindsight, and no fair yardstick.
        return scores.Uncertainty is > 0 and < 0.25
            ? $"{finding} They were {Against(scores.Uncertainty)} always saying how often these events happened overall."
            : finding;

        string Against(double brier) =>
            Number(scores.Brier) == Number(brier) ? "no better than"
            : scores.Brier < brier ? "better than"
            : "worse than";
    }

    private static string Number(double value) =>
        double.IsFinite(value) ? value.ToString("0.0000", CultureInfo.InvariantCulture) : "infinite";
}
