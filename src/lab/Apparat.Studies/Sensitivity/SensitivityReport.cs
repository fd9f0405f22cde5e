using System.Text.Json.Nodes;

namespace Apparat.Studies;

/// <summary>The report of a sensitivity analysis.</summary>
internal static class SensitivityReport
{
    private const int ShortList = 12;
    private const double Noticeable = 0.001;

    /// <summary>For people.</summary>
    public static Report Of(SensitivityAnswer answer, string colophon) =>
        new(
            answer.Sentence is { } sentence ? $"What decides whether {sentence}?" : $"What does {answer.Result.Name} depend on?",
            [.. Lead(answer)],
            [new("inputs", "The inputs", [.. Blocks(answer)])],
            [colophon]
        );

    /// <summary>For machines.</summary>
    public static JsonObject Json(SensitivityAnswer answer)
    {
        var indices = answer.Indices;
        return new()
        {
            ["schema"] = "apparat/sensitivity/1",
            ["result"] = answer.Result.Name,
            ["points"] = indices.Points,
            ["is_complete"] = answer.IsComplete,
            ["mean"] = indices.Mean,
            ["variance"] = indices.Variance,
            ["inputs"] = new JsonArray([
                .. indices.Inputs.Select(
                    (shares, i) =>
                        new JsonObject
                        {
                            ["name"] = answer.Inputs[i].Name,
                            ["first_order"] = JsonRenderer.Of(shares.First),
                            ["total"] = JsonRenderer.Of(shares.Total),
                            ["shapley"] = JsonRenderer.Of(shares.Shapley),
                        }
                ),
            ]),
            ["pairs"] = new JsonArray([
                .. indices.Pairs.Select(p => new JsonObject
                {
                    ["inputs"] = Names(p.One, p.Other),
                    ["second_order"] = JsonRenderer.Of(p.Share),
                }),
            ]),
            ["unexplained"] = indices.Unexplained,
            ["dependent"] = JsonArrays.Of(indices.Dependent, p => Names(p.One, p.Other)),
            ["left_out"] = new JsonArray([.. answer.LeftOut]),
        };

        JsonArray Names(int one, int other) => new(answer.Inputs[one].Name, answer.Inputs[other].Name);
    }

    private static IEnumerable<string> Lead(SensitivityAnswer answer)
    {
        yield return Finding(answer);
        var rest = Invariant($"{100 * answer.Indices.Unexplained:0.#}% of the variation is left unexplained.");
        if (answer.Indices.Unexplained >= Noticeable)
            yield return answer.IsOfRuns
                ? $"{rest} That is chance within the runs, and effects too small to see in {Sample(answer)}."
                : $"{rest} That is noise, or effects too small or too abrupt to see in {Sample(answer)}. If the result has no noise, any share below may be too low by that much.";
    }

    private static string Finding(SensitivityAnswer answer)
    {
        var ranked = answer.Ranked.Where(x => x.Shares.Total.Value > 0).ToList();
        if (ranked is not [var top, ..])
            return $"No input has a visible effect on the result in these {Sample(answer)}.";
        var share = Figures.Percent(top.Shares.Total);
        if (top.Shares.Total.Low <= 0)
            return $"No input clearly matters in these {Sample(answer)}. The likeliest is {Named(top.Input)}, with {share} of the variation in the result.";
        return ranked is [_, var next, ..] && next.Shares.Total.High + Noticeable >= top.Shares.Total.Low
            ? $"No single input clearly matters most. Alone or with others, {Named(top.Input)} explains {share} of the variation in the result, and {Named(next.Input)} explains {Figures.Percent(next.Shares.Total)}."
            : $"The input that matters most is {Named(top.Input)}. Alone or with others, it explains {share} of the variation in the result.";
    }

    private static string Named(Variable input) => input.Meaning.Length > 0 ? $"\"{input.Meaning}\" ({input.Name})" : input.Name;

    private static IEnumerable<ReportBlock> Blocks(SensitivityAnswer answer)
    {
        var shown = answer.Ranked.Where(x => answer.Inputs.Count <= ShortList || x.Shares.Total.Value > 0).ToList();
        if (shown.Count > 0)
            yield return new Table(
                $"Sobol indices: % of the variance in {Sample(answer)}, with 95% interval",
                [new("input"), new("alone (first order)", true), new("with others (total)", true), new("fair share (Shapley)", true)],
                [
                    .. shown.Select(x =>
                        Cell.Row(
                            x.Input.Meaning.Length > 0 ? $"{x.Input.Name}: {x.Input.Meaning}" : x.Input.Name,
                            x.Shares.First,
                            x.Shares.Total,
                            x.Shares.Shapley
                        )
                    ),
                ]
            );
        if (shown.Count < answer.Inputs.Count)
            yield return new Paragraph(
                Invariant(
                    $"Inputs without a visible effect: {answer.Inputs.Count - shown.Count}. Shares below about {Math.Ceiling(1000 * answer.Ranked.Last().Shares.First.High) / 10}% can go unnoticed."
                )
            );
        if (answer.Indices.Pairs.Where(p => p.Share.Value >= Noticeable).Take(ShortList).ToList() is { Count: > 0 } pairs)
            yield return new Table(
                "Interactions: what two inputs do only together (% of the variance)",
                [new("inputs"), new("second order", true)],
                [.. pairs.Select(p => Cell.Row(Both(p.One, p.Other), p.Share))]
            );
        if (answer.LeftOut.Count > 0)
            yield return new Paragraph($"Columns left out as text, row numbers or constants: {string.Join(", ", answer.LeftOut)}.");
        var dependent = answer
            .Indices.Dependent.Where(p => answer.Indices.Inputs[p.One].Total.Value + answer.Indices.Inputs[p.Other].Total.Value > 0)
            .ToList();
        if (dependent.Count > 0)
            yield return new Callout(
                CalloutKind.Caution,
                $"Some inputs vary together, so their shares cannot be separated: {string.Join("; ", dependent.Take(3).Select(p => Both(p.One, p.Other)))}{(dependent.Count > 3 ? "; and more" : "")}.",
                "Choose independent inputs with --inputs."
            );

        string Both(int one, int other) => $"{answer.Inputs[one].Name} and {answer.Inputs[other].Name}";
    }

    private static string Sample(SensitivityAnswer answer) =>
        $"{Figures.Count(answer.Indices.Points)} {(answer.IsOfRuns ? "runs" : "points")}";
}
