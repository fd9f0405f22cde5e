using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Studies;

/// <summary>Stress tests as a report section and as JSON.</summary>
internal static class Attacks
{
    /// <summary>A section with a table a main outcome.</summary>
    public static Section Section(IReadOnlyList<AttackTable> tables) =>
        new("attacks", "Stress test: does the answer survive worse assumptions?", [.. Blocks(tables)]);

    /// <summary>A table for machines.</summary>
    public static JsonObject ToJson(AttackTable table) =>
        new()
        {
            ["has_answer"] = table.HasAnswer,
            ["screened"] = table.Screened,
            ["looks"] = new JsonArray([.. table.Looks]),
            ["attacks"] = new JsonArray([
                .. table.Attacks.Select(a => new JsonObject
                {
                    ["assumption"] = a.Assumption,
                    ["as_assumed"] = a.AsAssumed,
                    ["put_at"] = a.Worst,
                    ["difference"] = JsonRenderer.Of(a.Change),
                    ["flips_at"] = a.FlipsAt,
                    ["defensible"] = a.Range is { } range ? new JsonArray(range.Low, range.High) : null,
                    ["flip_is_defensible"] = a.FlipIsDefensible,
                    ["flips"] = Word(a.Against(table.Headline.Change)),
                }),
            ]),
        };

    private static IEnumerable<ReportBlock> Blocks(IReadOnlyList<AttackTable> tables)
    {
        yield return new Paragraph(
            "Apparat finds the assumptions on which each answer depends most and sets each to its worst plausible value, in both versions. For a number that is an end of its assumed range (the 2.5% or 97.5% point). Only one assumption changes at a time, so several together could still overturn the answer."
        );
        if (tables.FirstOrDefault(t => t.Looks.Length > 1)?.Looks is { } looks)
            yield return new Paragraph(
                $"Each test starts with {Figures.Count(looks[0])} runs per version. While the result is unclear, the number doubles, up to {Figures.Count(looks[^1])}. Because repeated looks mislead more often, the ranges here are wider, so that all looks together still give 95% intervals (Pocock 1977; Jennison and Turnbull 1989)."
            );
        foreach (var table in tables)
        {
            yield return new Paragraph(
                table.HasAnswer
                    ? $"{Writing.Capital(table.Name)}: {Verdict(table)}"
                    : $"{Writing.Capital(table.Name)}: no clear effect, so there is nothing to overturn."
            );
            yield return new Table(
                $"Stress tests of {table.Name}, {Figures.OfHundred(table.Headline.Change)}, the most damaging first",
                [
                    new("assumption"),
                    new("assumed"),
                    new("set to"),
                    new("effect then", true),
                    new("runs", true),
                    new("overturned at"),
                    new("overturned?"),
                ],
                [
                    .. table.Attacks.Select(a =>
                        Cell.Row(
                            Writing.Capital(a.Assumption),
                            a.AsAssumed,
                            a.Worst,
                            a.Change,
                            Figures.Count(a.AtWorst.Counts.Runs),
                            Flip(a),
                            Word(a.Against(table.Headline.Change))
                        )
                    ),
                ]
            );
        }
    }

    private static string Verdict(AttackTable table)
    {
        var flips = table.Attacks.Count(a => a.Against(table.Headline.Change) == Resistance.Flips);
        var doubt = table.Attacks.Count(a => a.Against(table.Headline.Change) == Resistance.InDoubt);
        return flips > 0 ? $"{flips} of {table.Attacks.Length} assumptions overturn it at a plausible value."
            : doubt > 0 ? $"no single assumption overturns it, but {doubt} of {table.Attacks.Length} leave it in doubt."
            : $"none of the {table.Attacks.Length} assumptions tested overturns it or leaves it in doubt.";
    }

    private static string Flip(Attack a) =>
        a is not { FlipsAt: { } at, Range: { } range } ? "-"
        : a.FlipIsDefensible ? $"{Short(at)}, within {Short(range.Low)} to {Short(range.High)}"
        : $"only beyond {Short(range.Low)} to {Short(range.High)}";

    private static string Word(Resistance resistance) =>
        resistance switch
        {
            Resistance.Holds => "no",
            Resistance.Flips => "yes",
            _ => "in doubt",
        };

    private static string Short(double value) => value.ToString("0.##", CultureInfo.InvariantCulture);
}
