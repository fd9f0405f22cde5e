namespace Apparat;

/// <summary>Fits a scenario to what really happened up to a day, and checks it on what came later.</summary>
public static class Fit
{
    /// <summary>Fits a scenario.</summary>
    /// <param name="scenario">It must have facts or a record.</param>
    /// <param name="until">Facts up to this day are fitted; the others are held out.</param>
    /// <param name="seed">The random seed.</param>
    /// <param name="runs">How many runs to compare with the facts.</param>
    /// <param name="runner">Runs the simulations; null for the threads of this machine. With a store, a cancelled fit can be resumed.</param>
    /// <param name="progress">Told how far the runs have come.</param>
    /// <param name="cancel">When cancelled, the result is null.</param>
    /// <exception cref="ArgumentException">The day lies outside the scenario, or no fact is known by then.</exception>
    public static Task<FitResult?> Run(
        Scenario scenario,
        DateOnly until,
        ulong seed,
        int runs,
        IEnsembleRunner? runner = null,
        IProgress<EnsembleProgress>? progress = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(scenario);
        if (until <= scenario.Calendar.From || until > scenario.Calendar.Until)
            throw new ArgumentException(
                $"The last fitted day must be after {scenario.Calendar.From:yyyy-MM-dd} and no later than {scenario.Calendar.Until:yyyy-MM-dd}."
            );
        var study = new FitStudy(scenario, FittedFacts.Of(scenario, until), until, seed, runs);
        return Explain.Answer(study, new EnsembleSet(), runner ?? new LocalRunner(), progress, cancel);
    }
}
