using static Apparat.Studies.FitWording;

namespace Apparat.Studies;

/// <summary>The report of a fit. A failed check takes the place of the fitted answer.</summary>
internal static class FitReport
{
    private const int MostNamed = 3;

    /// <summary>The fit of a scenario.</summary>
    public static Report Of(FitResult fit, string scenario, string colophon) =>
        new(
            $"{scenario}: fitted to the record up to {Figures.Day(fit.Until)}",
            [Verdict(fit), Method(fit)],
            [.. Sections(fit)],
            [colophon]
        );

    /// <summary>The fit of a table of simulations.</summary>
    public static Report Of(TableFit fit, string table, string colophon)
    {
        var parameters = new Table(
            "",
            [new("parameter"), new("mean", true), new("variance", true), new("median (central 90%)", true)],
            [.. fit.Parameters.Select(p => Row(p.Name, Number(p.Mean, 4), Number(p.Variance, 4), WithMedian(p.Range)))]
        );
        var models = new Table(
            "These probabilities rest on the observed columns alone. The full data can favour another model.",
            [new("model"), new("before", true), new("after", true), new("Bayes factor against the others", true)],
            [
                .. fit.Models.Select(m =>
                    Row(m.Name, Number(m.Prior, 4), Number(m.Probability, 4), m.BayesFactor is { } b ? Number(b, 4) : "not defined")
                ),
            ]
        );
        Section[] sections = [new("parameters", "Posterior", [parameters]), new("models", "Which model?", [models])];
        return new(
            $"{table}: fitted to what was observed",
            [
                .. Findings(fit),
                $"This rests on the {Figures.Count(fit.Accepted)} of {Figures.Count(fit.Rows)} rows that come closest, an acceptance rate of {Number(100 * fit.Acceptance)}%. The effective sample size is {Number(fit.EffectiveSize)}.",
            ],
            [.. sections.Where(s => s.Blocks is [Table { Rows.IsEmpty: false }])],
            [colophon]
        );
    }

    internal static string Method(FitResult fit) =>
        $"Apparat compared {Figures.Count(fit.Runs)} runs with the facts up to {Figures.Day(fit.Until)}. It continued the closest {Figures.Count(fit.Sample.Draws.Length)} to the end and checked them on the facts that it had held out.";

    internal static IEnumerable<Section> Sections(FitResult fit)
    {
        yield return new("gates", "Checks", [Gates(fit)]);
        if (WhatWould(fit).ToImmutableArray() is { IsEmpty: false } needed)
            yield return new("needed", fit.Passed ? "What would narrow the answer" : "What it would take to decide", [new Items(needed)]);
        yield return new("facts", "The facts, and what the model gives", [Facts(fit)]);
        yield return new("inputs", "What the facts say about the inputs", [.. Inputs(fit)]);
    }

    private static IEnumerable<string> Findings(TableFit fit)
    {
        if (fit.Models.MaxBy(m => m.Probability) is { } best)
        {
            var chance = Number(100 * best.Probability);
            var names = fit.Models.Where(m => Number(100 * m.Probability) == chance).Select(m => $"\"{m.Name}\"").ToList();
            yield return names.Count == 1
                ? $"Given what was observed, {names[0]} is the most likely model, with a chance of {chance}%."
                : $"Given what was observed, the models {Writing.List(names)} are equally likely, with a chance of {chance}% each.";
        }
        foreach (var p in fit.Parameters.Take(MostNamed))
            yield return $"The best estimate of {p.Name} is {Number(p.Range.Median)}{(p.Range.Low < p.Range.High ? $", with a 90% chance that it lies between {Number(p.Range.Low)} and {Number(p.Range.High)}" : "")}.";
    }

    private static string Verdict(FitResult fit) =>
        fit switch
        {
            { Outcome: { After: { } after } outcome } =>
                $"Once the model is fitted to what really happened, {outcome.Sentence} at the end {Figures.InHundredNamed(after)}. Before fitting, it was {Figures.Runs(outcome.Before)}. The fit passes all {fit.Gates.Length} checks.",
            { Passed: true } => $"The model can match what really happened: the fit passes all {fit.Gates.Length} checks.",
            _ =>
                $"The record does not decide {(fit.Outcome is { } o ? $"how likely it was that {o.Sentence}" : "the inputs of this model")}, because {Why(fit)}. "
                    + $"The fit fails {fit.Gates.Count(g => !g.Passed)} of its {fit.Gates.Length} checks, so Apparat gives no fitted answer.",
        };

    private static Table Gates(FitResult fit) =>
        new(
            "",
            [new("check"), new("result"), new("found")],
            [
                .. from gate in fit.Gates
                let said = FitWording.Of(gate, fit)
                select Row(said.Check, gate.Passed ? "passed" : "FAILED", said.Found),
            ]
        );

    private static Table Facts(FitResult fit) =>
        new(
            "Each fact is checked alone, so a wide range is easy to meet. Someone who never leaves counts as leaving at the end.",
            [new("fact"), new("use"), new("record", true), new("all runs (99%)", true), new("closest (90%)", true), new("result")],
            [
                .. fit.Facts.Select(f =>
                    Row(
                        f.What,
                        f.IsFitted ? "fitted" : "held out",
                        Real(f),
                        Range(f.Kind, f.Before),
                        Range(f.Kind, f.After),
                        f.IsMissed ? "MISSED" : "met"
                    )
                ),
            ]
        );

    private static IEnumerable<ReportBlock> Inputs(FitResult fit)
    {
        if (!fit.Parameters.IsEmpty)
            yield return new Table(
                $"Median and central 90%{(fit.Passed ? "" : ". The fit failed a check, so these are not estimates to rely on.")}",
                [new("input"), new("meaning"), new("assumed (prior)", true), new("fitted (posterior)", true)],
                [.. fit.Parameters.Select(p => Row(p.Name, p.Meaning, WithMedian(p.Before), WithMedian(p.After)))]
            );
        if (fit.OtherParameters > 0 || fit.Parameters.IsEmpty)
            yield return new Paragraph(
                $"The facts say little or nothing about {fit.OtherParameters} of the {fit.OtherParameters + fit.Parameters.Length} uncertain inputs. Those stay close to their assumed ranges."
            );
    }

    private static ImmutableArray<Cell> Row(params ImmutableArray<Cell> cells) => cells;
}
