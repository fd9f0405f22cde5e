using Apparat.Vocabulary;

namespace Apparat;

/// <summary>Fits a scenario to what really happened up to a day, and checks it on what came later.</summary>
public static class Fit
{
    private const int MostBodies = 10;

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
        var study = new FitStudy(scenario, Facts(scenario, until), until, seed, runs);
        return Explain.Answer(study, new EnsembleSet(), runner ?? new LocalRunner(), progress, cancel);
    }

    /// <summary>
    /// The facts of a scenario. If it states none, they are read from its record: how much of each body stays until the day and after
    /// it, and when each contender leaves the body that they compete for.
    /// </summary>
    internal static ImmutableArray<ObservedFact> Facts(Scenario scenario, DateOnly until)
    {
        if (!scenario.Facts.IsEmpty)
            return scenario.Facts;
        var (record, calendar) = (Course.OnRecord(scenario), scenario.Calendar);
        var bodies = scenario.Record.Covers.Where(b => scenario.Charter[b] is { Counted: false, Count: null }).Take(MostBodies).ToArray();
        List<Observation> observations = [.. Kept(calendar.From, until), .. Kept(until, calendar.Until)];
        if (scenario.Question is { } question && bodies.Contains(question.Prize))
            observations.AddRange(scenario.Cast.Contenders.Select(c => new MonthsUntilLeaving(c, question.Prize)));
        return
        [
            .. from observation in observations
            let value = observation.Read(record)
            select new ObservedFact(observation, value, value, Citation.None),
        ];

        IEnumerable<Observation> Kept(DateOnly from, DateOnly to) =>
            bodies
                .Where(b => record.StepOf(from) < record.StepOf(to) && record.Members(b, from).Any())
                .Select(Observation (b) => scenario.Charter[b].Seats == 1 ? new DeparturesFrom(b, from, to) : new ShareKept(b, from, to));
    }
}
