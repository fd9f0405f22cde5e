using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat;

/// <summary>The table of cards that lies beside a scenario, so that nobody waits for it. <c>apparat cards --save</c> makes it.</summary>
internal static class SavedCards
{
    public static string PathOf(string name) => Path.ChangeExtension(ScenarioFile.Find(name), ".cards.json");

    /// <summary>Null if there is none. Also null, and the user is told, if it is edited, or of other files or another program.</summary>
    public static async Task<CardTable?> Find(string name, Scenario scenario, Action<string> tell, CancellationToken cancel)
    {
        if (name == ScenarioFile.StandardInput || !File.Exists(PathOf(name)))
            return null;
        var text = await File.ReadAllTextAsync(PathOf(name), cancel);
        if (JsonChecksum.Fails(Encoding.UTF8.GetBytes(text)))
            return NotUsed("were changed after Apparat saved them");
        try
        {
            if (JsonNode.Parse(text) is JsonObject json && json["scenario_digest"]?.ToString() == scenario.Digest)
                return await Cards.Read(text, scenario);
        }
        catch (Exception e) when (e is JsonException or ArgumentException or ResultException)
        {
            // A damaged table needs the same repair as an old one.
        }
        return NotUsed("are out of date");

        CardTable? NotUsed(string why)
        {
            tell($"The saved cards {why}, and are not used. To renew them: apparat cards {name} --save --force");
            return null;
        }
    }

    /// <summary>The runs of one version, if they are among the saved results of the answer.</summary>
    public static async Task<RunOutcomes?> RunsOf(string name, EnsemblePlan plan, Action<string> tell, CancellationToken cancel) =>
        PrecomputedResults.Read(name, tell) is { } saved
        && saved.Seed == plan.Seed
        && await saved.Holds(plan.Scenario, fit: null, [plan], cancel)
        && saved.Versions[plan.WorldName] is var runs
        && runs.Fates.Length == plan.Numbers.Length
            ? runs
            : null;
}
