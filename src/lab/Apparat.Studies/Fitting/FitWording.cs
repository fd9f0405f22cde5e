using System.Globalization;

namespace Apparat.Studies;

/// <summary>What a fit does and does not decide, in the words that <c>fit</c> and <c>explain</c> share.</summary>
internal static class FitWording
{
    /// <summary>The gravest reason why a fit failed, to follow "because".</summary>
    public static string Why(FitResult fit) =>
        Fails(fit, GateKind.SampleSize) ? "too few runs were compared with it"
        : fit.Facts.Count(f => f.IsMissed) is > 0 and var missed
            ? $"the model must match {fit.Facts.Length} real facts to be trusted, and it misses {missed}"
        : Fails(fit, GateKind.HeldOut) ? "no fact is left to check the model on"
        : Fails(fit, GateKind.Stability) ? "the answer depends on which facts are used"
        : "the fit cannot recover inputs that are known";

    /// <summary>What would let the record decide, or narrow an answer that it gives.</summary>
    public static IEnumerable<string> WhatWould(FitResult fit)
    {
        if (
            Fails(fit, GateKind.SampleSize)
            || Fails(fit, GateKind.Calibration)
            || fit.Facts.Any(f => f.IsFitted && f.LiesIn(f.Before) && f.IsMissed)
        )
            yield return $"More runs than these {Figures.Count(fit.Runs)} (apparat fit --runs), so that enough come close to the facts.";
        foreach (var fact in fit.Facts.Where(f => f.IsMissed))
            yield return $"A model that matches {fact.What}. The record has {Real(fact)}; this model gives {Range(fact.Kind, fact.LiesIn(fact.After) ? fact.Before : fact.After)}.";
        if (fit.Facts.All(f => f.IsFitted))
            yield return $"A fact from after {Figures.Day(fit.Until)}, to check the model on.";
        if (Fails(fit, GateKind.Stability))
            yield return $"More facts from before {Figures.Day(fit.Until)}, so that no single one carries the answer.";
        foreach (var unknown in fit.Outcome?.Unknowns ?? [])
            yield return $"Evidence on this input: {unknown.Meaning}. The outcome is {Points(Math.Abs(unknown.Effect))} {(unknown.Effect > 0 ? "more" : "less")} likely when it is high than when it is low.";
    }

    public static (string Check, string Found) Of(FitCheck gate, FitResult fit)
    {
        var facts = fit.Facts.Count(f => f.IsFitted != (gate.Kind == GateKind.HeldOut));
        var inside = $"{facts - (int)gate.Value} of {facts} lie in the central";
        return gate.Kind switch
        {
            GateKind.Reach => ("The model can produce the fitted facts", $"{inside} {Share(FitCheck.PriorBand)} of all runs"),
            GateKind.Closeness => ("The closest runs match the fitted facts", $"{inside} {Share(FitCheck.FittedBand)} of them"),
            GateKind.SampleSize => (
                "Enough runs come close",
                $"effective sample size {Figures.Count((long)gate.Value)}; at least {Number(gate.Limit)} needed"
            ),
            GateKind.Calibration => (
                "The fit recovers known inputs (simulation-based calibration)",
                $"ranks are {Number(100 * gate.Value, 3)} percentage points from uniform; at most {Number(100 * gate.Limit, 3)} allowed"
            ),
            GateKind.HeldOut => (
                "The closest runs predict the other facts",
                facts == 0 ? "there are none" : $"{inside} {Share(FitCheck.FittedBand)} of them"
            ),
            _ => (
                "No single fact carries the answer",
                $"leaving one out moves it over {Points(gate.Value)}; under {Number(100 * gate.Limit)} needed"
            ),
        };
    }

    public static string Real(FactCheck fact) => Range(fact.Kind, fact.Low, fact.High);

    public static string Range(ObservedAs kind, Band band) => Range(kind, band.Low, band.High);

    public static string WithMedian(Band band) => $"{Number(band.Median)} ({Number(band.Low)} to {Number(band.High)})";

    /// <summary>A number with a few significant digits, and every digit before the point.</summary>
    public static string Number(double value, int digits = 3) =>
        value.ToString(Math.Round(Math.Abs(value)) >= Math.Pow(10, digits) ? "N0" : $"G{digits}", CultureInfo.InvariantCulture);

    private static string Range(ObservedAs kind, double low, double high) =>
        kind switch
        {
            ObservedAs.YesOrNo => low < high ? "yes or no"
            : low > 0 ? "yes"
            : "no",
            ObservedAs.Share => low < high ? $"{Number(100 * low, 2)} to {Share(high)}" : Share(low),
            _ => low < high ? $"{Number(low)} to {Number(high)}" : Number(low),
        };

    private static string Share(double share) => $"{Number(100 * share, 2)}%";

    private static string Points(double share) => $"{Number(100 * share, 2)} percentage points";

    private static bool Fails(FitResult fit, GateKind kind) => fit.Gates.Any(g => g.Kind == kind && !g.Passed);
}
