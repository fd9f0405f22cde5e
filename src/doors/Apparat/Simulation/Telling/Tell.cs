namespace Apparat;

/// <summary>Which run <see cref="Tell"/> is asked for.</summary>
/// <param name="Name">The scenario, as <see cref="ScenarioFile.Find"/> takes it.</param>
internal sealed record TellRequest(string Name)
{
    public ulong Seed { get; init; } = Simulate.UsualSeed;

    /// <summary>Its number; null for the saved run that is closest to the record, or else the first.</summary>
    public int? Run { get; init; }

    public string[] With { get; init; } = [];

    public string[] Set { get; init; } = [];
}

/// <summary>Tells one run as a dated chronicle.</summary>
internal static class Tell
{
    public static async Task<ToldRun> Run(TellRequest request, CancellationToken cancel)
    {
        var scenario = ScenarioFile.Load(request.Name);
        var change = ScenarioFile.Change(scenario, ScenarioFile.Changes(request.With), request.Set);
        return new(scenario, change, await ChronicleStart.Of(request.Name, scenario, change, request.Seed, request.Run, cancel));
    }
}
