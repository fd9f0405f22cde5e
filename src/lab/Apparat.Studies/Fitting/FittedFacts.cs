using Apparat.Vocabulary;

namespace Apparat.Studies;

/// <summary>What a fit must match.</summary>
internal static class FittedFacts
{
    private const int MostBodies = 10;

    /// <summary>
    /// The facts of a scenario. If it states none, they are read from its record: how much of each body stays until the day and after
    /// it, and when each contender leaves the body that they compete for.
    /// </summary>
    public static ImmutableArray<ObservedFact> Of(Scenario scenario, DateOnly until)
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
