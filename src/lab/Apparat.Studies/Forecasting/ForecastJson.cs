using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Studies;

/// <summary>Forecasts for machines.</summary>
internal static class ForecastJson
{
    private static readonly int[] Percentiles = [5, 10, 25, 50, 75, 90, 95];

    /// <summary>Those of one scenario.</summary>
    public static JsonObject Of(string name, ForecastAnswer answer) =>
        new()
        {
            ["scenario"] = name,
            ["runs"] = answer.Runs,
            ["forecasts"] = JsonArrays.Of(answer.Predictions, Of),
            ["scores"] = new JsonArray([
                .. answer.Scores.Select(g => new JsonObject
                {
                    ["kind"] = Key(g.Kind),
                    ["values"] = g.Predictions.Length,
                    ["in_band"] = g.Hits,
                    ["crps"] = Scores(g.Score, g.ScoreOf),
                }),
            ]),
        };

    private static JsonObject Of(Prediction p)
    {
        var isDate = p.Target.Kind == TargetKind.Date;
        return new()
        {
            ["measure"] = p.Target.Text,
            ["date"] = DateText.Iso(p.Target.Day),
            ["kind"] = Key(p.Target.Kind),
            ["mean"] = isDate ? null : p.Mean,
            ["percentiles"] = new JsonObject(Percentiles.Select(n => KeyValuePair.Create($"p{n}", Value(p.Quantile(n / 100.0))))),
            ["observed"] = Value(p.Target.Observed),
            ["in_band"] = p.IsScored ? !p.IsMiss : null,
            ["rank"] = p.Rank,
            ["crps"] = Scores(p.Score, p.ScoreOf),
            ["source"] = p.Target.Source,
        };

        JsonNode? Value(double? value) =>
            !isDate || value is null
                ? JsonValue.Create(value)
                : JsonValue.Create(value > p.Target.Day.DayNumber ? "not yet" : DateText.Iso(DateOnly.FromDayNumber((int)value)));
    }

    private static JsonObject Scores(double? model, Func<SimpleGuess, double?> scoreOf)
    {
        var scores = new JsonObject { ["model"] = model };
        foreach (var guess in Enum.GetValues<SimpleGuess>())
            scores[Key(guess)] = scoreOf(guess);
        return scores;
    }

    private static string Key(Enum name) => JsonNamingPolicy.SnakeCaseLower.ConvertName(name.ToString());
}
