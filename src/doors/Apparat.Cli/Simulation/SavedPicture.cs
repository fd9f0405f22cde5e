using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Apparat.Cli;

/// <summary>The moving picture of a scenario, for a saved page or as JSON.</summary>
internal sealed class SavedPicture(string name, MachineWatcher watcher)
{
    public Machine Machine => watcher.Machine;

    /// <summary>Null if no office fills seats.</summary>
    public static SavedPicture? Of(string name, Scenario scenario, GameStoryFile story) =>
        Machine.Of(scenario) is { } machine ? new(name, new(machine, story)) : null;

    /// <summary>The names and portraits beside a scenario. A file with a mistake is left out, and that is said.</summary>
    public static GameStoryFile ReadStory(Terminal terminal, Scenario scenario, string name)
    {
        try
        {
            return new(scenario, LoadedScenario.FilesBeside(name)(GameStoryFile.FileName));
        }
        catch (Exception e) when (e is RefusedCallException or IOException or UnauthorizedAccessException)
        {
            terminal.Say($"The story's names are not used. {e.Message}");
            return new(scenario, null);
        }
    }

    /// <summary>The pair of the answer: with the office's powers and without.</summary>
    public Html Of(SimulationResults results, Recount? votes)
    {
        var main = results.Trials.Main;
        var pair = new ChangeMenu(Machine, main.With.Seed).WithoutPowers() with { Before = main.With, After = main.Without };
        var counted = new[] { main.With.WorldName, main.Without.WorldName }
            .Where(results.Versions.ContainsKey)
            .Distinct()
            .ToDictionary(name => name, name => results.Versions[name]);
        return Markup(watcher.View(pair, results.ToldRun, results.Pick, Real(votes), counted));
    }

    /// <summary>Any pair. The runs beneath a side are those of the answer, if it has saved them; else they are simulated.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public async Task<Html> Of(VersionPair pair, int run, RunPick? pick, CancellationToken cancel)
    {
        var (saved, counted) = (PrecomputedResults.Read(name), new Dictionary<string, RunOutcomes>());
        foreach (var version in Machine.Scenario.Question is null ? [] : new[] { pair.Before, pair.After })
        {
            counted[version.WorldName] =
                saved is not null && await IsSaved(version, saved, cancel)
                    ? saved.Versions[version.WorldName]
                    : await MachineWatcher.Simulate(version, 0, MachineWatcher.CountedRuns, progress: null, cancel);
        }
        return Markup(watcher.View(pair, run, pick, Real(Recount.Of(name, Machine.Scenario, cancel)), counted));
    }

    public JsonObject ToJson(EnsemblePlan version, int run) =>
        new()
        {
            ["stage"] = JsonSerializer.SerializeToNode(Machine.Stage, PictureJson.Default.Stage),
            ["run"] = JsonSerializer.SerializeToNode(watcher.Record(version, run), PictureJson.Default.RunRecord),
        };

    // A version's name does not say whether it has the recorded start.
    private async Task<bool> IsSaved(EnsemblePlan version, PrecomputedResults saved, CancellationToken cancel) =>
        saved.Seed == version.Seed
        && version.Scenario.ReplayUntil == Machine.Scenario.ReplayUntil
        && await saved.Holds(version.Scenario, fit: null, [version], cancel);

    private RealEvent[] Real(Recount? votes) => RealEvent.Of(Machine, votes, LoadedScenario.FilesBeside(name));

    private static Html Markup(WatchView view) => MovingPicture.Saved(JsonSerializer.Serialize(view, CallJson.Default.WatchView));
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    UseStringEnumConverter = true
)]
[JsonSerializable(typeof(Stage))]
[JsonSerializable(typeof(RunRecord))]
internal sealed partial class PictureJson : JsonSerializerContext;
