namespace Apparat.Runs;

/// <summary>A month in which a run is at odds with a real scene.</summary>
/// <param name="Day">The first day of the turn.</param>
/// <param name="Scene">The scene's name.</param>
internal sealed record Departure(DateOnly Day, string Scene)
{
    /// <summary>The real facts as one sentence, each once.</summary>
    public static string InWords(IEnumerable<Departure> departures) =>
        $"In reality, {string.Join("; ", departures.Select(one => one.Scene).Distinct())}.";
}

/// <summary>What a reader must know of the run that was picked as close to the record.</summary>
/// <param name="Why">To follow "was picked".</param>
/// <param name="Departures">The earliest first. One scene may have several.</param>
internal sealed record RunPick(string Why, Departure[] Departures)
{
    /// <summary>What holds for all that no departure names.</summary>
    public const string Caution = "Sides, votes and dates are simulated, and are not history.";

    /// <summary>All the real facts that the run lacks; empty if there are none.</summary>
    public string Lacks => Departures.Length == 0 ? "" : $"It still departs from the record. {Departure.InWords(Departures)}";
}
