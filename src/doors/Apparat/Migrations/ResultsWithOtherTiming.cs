namespace Apparat;

/// <summary>
/// Version 0.5 saved the runs of its causes and what-ifs without real seats, and version 0.6 removed their rules only on the later day.
/// Runs cannot be converted, so they are shown with the timing that they had.
/// </summary>
internal static class ResultsWithOtherTiming
{
    /// <summary>The file names no timing. It had the one for which it holds the runs of every cause.</summary>
    public static AnswerVariants VariantsOf(PrecomputedResults saved, Scenario scenario, FitResult? fit)
    {
        var sizes = new ExplainSizes().For(saved.Runs);
        return Enum.GetValues<WhatIfTiming>().Select(With).FirstOrDefault(HasEveryCause) ?? With(WhatIfTiming.Throughout);

        AnswerVariants With(WhatIfTiming timing) => new(scenario, fit, saved.Seed, sizes, timing);

        bool HasEveryCause(AnswerVariants variants) => variants.Causes.All(cause => saved.Versions.ContainsKey(cause.Plan.WorldName));
    }
}
