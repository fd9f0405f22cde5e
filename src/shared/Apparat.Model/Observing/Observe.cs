namespace Apparat.Model;

/// <summary>Adds a column to the table of runs for each observation. It changes nothing that happens in a run.</summary>
/// <param name="Observations">What to read from every run.</param>
/// <param name="StopAfter">A day after whose time step the runs stop, without their measures; null to run to the end.</param>
public sealed record Observe(ImmutableArray<Observation> Observations, DateOnly? StopAfter = null) : Amendment
{
    /// <summary>The name of the column of an observation, by its place from 0.</summary>
    public static string Column(int index) => FormattableString.Invariant($"observed_{index + 1}");

    /// <inheritdoc/>
    public override Scenario Apply(Scenario scenario) =>
        scenario with
        {
            Observed = this,
            Measures = StopAfter is null ? scenario.Measures : [],
        };

    /// <inheritdoc/>
    public override string Describe(Scenario scenario) =>
        $"{InWords(scenario)} ({Fingerprint.Of(string.Join('|', Observations.Select(o => o.Say(scenario)))).ToString()[..12]})";

    /// <inheritdoc/>
    public override string InWords(Scenario scenario) =>
        StopAfter is { } day ? FormattableString.Invariant($"observed until {day:yyyy-MM-dd}") : "observed to the end";
}
