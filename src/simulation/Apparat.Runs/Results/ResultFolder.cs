using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Runs;

/// <summary>
/// A folder of results: plan.json, columns.json, provenance.json, the tables, and the scenario they were made from. It is written beside its
/// place and moved there whole; plan.json comes last. One program at a time writes to a folder, and what it did not make stays there.
/// </summary>
internal sealed class ResultFolder : IAsyncDisposable
{
    public const string Plan = "plan.json";
    public const string Columns = "columns.json";
    public const string Provenance = "provenance.json";
    public const string ScenarioFolder = "scenario";

    private const string UnfinishedEnding = ".part";
    private const string FinishedEnding = ".whole";
    private const string LockEnding = ".lock";

    private static readonly string[] Tables = [ResultColumns.Runs, ResultColumns.People, ResultColumns.Turns, ResultColumns.Acts];
    private readonly Lock _moving = new();
    private readonly string _folder;
    private readonly string _beside;
    private readonly FileStream _mine;
    private readonly bool _force;

    private ResultFolder(string folder, string beside, FileStream mine, bool force)
    {
        (_folder, _beside, _mine, _force) = (folder, beside, mine, force);
        AppDomain.CurrentDomain.ProcessExit += Leave;
        Remove(Staging);
        Directory.CreateDirectory(Staging);
    }

    /// <summary>Where the files are written until they are whole.</summary>
    public string Staging => _beside + UnfinishedEnding;

    /// <summary>Whether a folder has the plan of a result folder.</summary>
    public static bool Is(string folder) => File.Exists(Path.Combine(folder, Plan));

    /// <summary>Says no, before anything is simulated, if the place is taken.</summary>
    /// <exception cref="ResultException">
    /// Something else lies there, or results that may not be overwritten, or another program is writing there.
    /// </exception>
    /// <exception cref="IOException">The place cannot be written to.</exception>
    public static ResultFolder Begin(string folder, bool force)
    {
        var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        Check(folder, path, force);
        Directory.CreateDirectory(Path.GetDirectoryName(path) ?? path);
        var (beside, mine) = Enter(folder, path);
        try
        {
            Settle(beside, path);
            // The other program may have finished in the meantime.
            Check(folder, path, force);
            return new ResultFolder(path, beside, mine, force);
        }
        catch
        {
            mine.Dispose();
            throw;
        }
    }

    private static void Check(string folder, string path, bool force)
    {
        if (File.Exists(path))
            throw new ResultException($"{folder} is a file. Choose a folder with --out.");
        if (!IsTaken(path))
            return;
        if (!Is(path))
            throw new ResultException($"{folder} contains other files, so Apparat did not change it. Choose another folder with --out.");
        if (!force)
            throw new ResultException($"{folder} already has results. Add --force to replace them, or choose another folder with --out.");
    }

    private static bool IsPartOfResults(string name) =>
        name is Plan or Columns or Provenance or ScenarioFolder or Design.FileName
        || Tables.Contains(Path.GetFileNameWithoutExtension(name));

    private static bool IsTaken(string path) =>
        Directory.Exists(path)
        && Directory
            .EnumerateFileSystemEntries(path)
            .Any(e => Path.GetFileName(e) is not (UnfinishedEnding or FinishedEnding or LockEnding));

    // Work goes on beside the folder, or within it where nothing can be made beside it, as in a container.
    private static (string Beside, FileStream Mine) Enter(string folder, string path)
    {
        try
        {
            return (path, Lock(folder, path));
        }
        catch (Exception e) when (e is UnauthorizedAccessException or IOException && Directory.Exists(path))
        {
            var within = path + Path.DirectorySeparatorChar;
            return (within, Lock(folder, within));
        }
    }

    private static FileStream Lock(string folder, string beside)
    {
        // What has the names of the work in progress is removed, so it must be nothing else: "--out yarn" would take yarn.lock.
        var foreign = new[] { beside + UnfinishedEnding, beside + FinishedEnding }
            .Where(Directory.Exists)
            .SelectMany(Directory.EnumerateFileSystemEntries)
            .FirstOrDefault(entry => !IsPartOfResults(Path.GetFileName(entry)));
        if ((new FileInfo(beside + LockEnding) is { Exists: true, Length: > 0 } ? beside + LockEnding : foreign) is { } other)
            throw new ResultException($"{other} is in the way of {folder}, and Apparat did not make it. Choose another folder with --out.");
        try
        {
            return new FileStream(
                beside + LockEnding,
                FileMode.OpenOrCreate,
                FileAccess.ReadWrite,
                FileShare.None,
                1,
                FileOptions.DeleteOnClose
            );
        }
        catch (IOException) when (File.Exists(beside + LockEnding))
        {
            throw new ResultException($"Another run is writing to {folder}. Wait until it ends, or choose another folder with --out.");
        }
    }

    /// <summary>Writes everything but the tables.</summary>
    public void Keep(RunOrder order, ResultColumns columns, RunSummary summary)
    {
        WriteJson(Plan, order.ToJson());
        WriteJson(Columns, columns.ToJson());
        WriteJson(Provenance, ProvenanceOf(order, summary));
        foreach (var (name, bytes) in order.Source.Files)
        {
            var file = Path.Combine(Staging, ScenarioFolder, name);
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllBytes(file, bytes);
        }
        if (order.Design is { } design)
            File.WriteAllText(Path.Combine(Staging, Design.FileName), design.Text, new UTF8Encoding(false));
    }

    public void WriteJson(string name, JsonObject json) =>
        File.WriteAllText(Path.Combine(Staging, name), JsonRenderer.Text(json), new UTF8Encoding(false));

    /// <summary>Moves the finished folder to its place.</summary>
    /// <param name="isComplete">False if the work was cancelled: earlier results then keep their place.</param>
    /// <returns>What was added to the name of the folder because its place is taken; mostly nothing.</returns>
    public string Commit(bool isComplete = true)
    {
        lock (_moving)
        {
            if (IsTaken(_folder) && !(isComplete && _force && Is(_folder)))
                return MoveToFreeName();
            if (!Directory.Exists(_folder))
                Directory.Move(Staging, _folder);
            else
            {
                foreach (var file in Directory.EnumerateFiles(Staging, "*", SearchOption.AllDirectories))
                {
                    using var written = new FileStream(file, FileMode.Open, FileAccess.ReadWrite);
                    DiskFlusher.Flush(written);
                }
                // From here on the new results count: if the program is ended now, the next one that looks finishes the move.
                Directory.Move(Staging, _beside + FinishedEnding);
                Settle(_beside, _folder);
            }
            return "";
        }
    }

    /// <summary>Leaves nothing behind of a folder that was not finished.</summary>
    public ValueTask DisposeAsync()
    {
        AppDomain.CurrentDomain.ProcessExit -= Leave;
        Leave(this, EventArgs.Empty);
        return ValueTask.CompletedTask;
    }

    private void Leave(object? sender, EventArgs e)
    {
        lock (_moving)
            Remove(Staging);
        _mine.Dispose();
    }

    private string MoveToFreeName()
    {
        for (var n = 2; ; n++)
        {
            var ending = Invariant($"-{n}");
            if (Path.Exists(_folder + ending))
                continue;
            Directory.Move(Staging, _folder + ending);
            return ending;
        }
    }

    // Puts finished results into their place, in steps that can be taken up again wherever they were broken off.
    private static void Settle(string beside, string folder)
    {
        var finished = beside + FinishedEnding;
        if (Is(finished))
        {
            if (Is(folder))
            {
                foreach (var table in Tables)
                {
                    File.Delete(Path.Combine(folder, $"{table}.csv"));
                    File.Delete(Path.Combine(folder, $"{table}.parquet"));
                }
                File.Delete(Path.Combine(folder, Design.FileName));
                Remove(Path.Combine(folder, ScenarioFolder));
                File.Delete(Path.Combine(folder, Plan));
            }
            var files = Directory.GetFiles(finished, "*", SearchOption.AllDirectories).Select(f => Path.GetRelativePath(finished, f));
            foreach (var file in files.OrderBy(f => f == Plan))
            {
                var place = Path.Combine(folder, file);
                Directory.CreateDirectory(Path.GetDirectoryName(place)!);
                File.Move(Path.Combine(finished, file), place, overwrite: true);
            }
        }
        Remove(finished);
    }

    // What another program was ended in the middle of is finished before anybody reads it.
    private static void Settle(string folder)
    {
        var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        foreach (var beside in new[] { path, path + Path.DirectorySeparatorChar })
        {
            if (!Directory.Exists(beside + FinishedEnding))
                continue;
            using var mine = Lock(folder, beside);
            Settle(beside, path);
        }
    }

    private static void Remove(string folder)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
    }

    /// <summary>Reads one of the JSON files of a result folder.</summary>
    /// <exception cref="ResultException">There is none, or it is damaged.</exception>
    public static JsonObject ReadJson(string folder, string name)
    {
        Settle(folder);
        var file = Path.Combine(folder, name);
        if (!Directory.Exists(folder))
            throw new ResultException($"There is no folder {folder}.");
        if (!File.Exists(file))
            throw new ResultException($"{folder} is not a results folder: it has no {name}. To create one: apparat run SCENARIO --out DIR");
        try
        {
            var json = JsonNode.Parse(File.ReadAllText(file))?.AsObject();
            var schema = $"apparat/{Path.GetFileNameWithoutExtension(name)}/1";
            return json?["schema"]?.GetValue<string>() == schema
                ? json
                : throw new ResultException($"{file} is not of the schema {schema}.", damaged: true);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            throw new ResultException($"{file} is damaged: {e.Message}", damaged: true);
        }
    }

    /// <summary>Reads what a folder has to say in JSON; whatever is missing or of the wrong kind in it makes the file a damaged one.</summary>
    /// <exception cref="ResultException">It is damaged.</exception>
    public static T Reading<T>(string folder, string name, Func<JsonObject, T> read)
    {
        var json = ReadJson(folder, name);
        try
        {
            return read(json);
        }
        catch (Exception e) when (e is NullReferenceException or InvalidOperationException or FormatException or ArgumentException)
        {
            throw new ResultException(
                $"{Path.Combine(folder, name)} is damaged: something in it is missing or has the wrong type.",
                damaged: true
            );
        }
    }

    private static JsonObject ProvenanceOf(RunOrder order, RunSummary summary)
    {
        var scenario = order.Source.Scenario;
        var world = scenario.With(order.Changes()[0]);
        return new JsonObject
        {
            ["schema"] = "apparat/provenance/1",
            ["program"] = ProgramVersion.Program,
            ["model"] = ProgramVersion.Model,
            ["results_version"] = ProgramVersion.Results,
            ["scenario"] = scenario.Name,
            ["scenario_digest"] = scenario.Digest,
            ["worlds"] = JsonArrays.Of(summary.Worlds, w => JsonValue.Create(w.World)),
            ["seed"] = order.Seed,
            ["runs"] = summary.Runs,
            ["slice"] = order.Slice is { } s ? s.ToString() : null,
            ["is_complete"] = summary.IsComplete,
            ["is_precise"] = order.Until is null ? null : summary.IsPrecise,
            ["fingerprint"] = summary.Fingerprint.ToString(),
            ["calibrated"] = false,
            ["priors"] = JsonArrays.Of(world.Parameters, p => PriorOf(world, scenario, p)),
            ["sources"] = JsonArrays.Of(scenario.Sources, SourceOf),
        };
    }

    private static JsonObject PriorOf(Scenario world, Scenario scenario, Parameter parameter)
    {
        var changed =
            world.Settings.GetValueOrDefault(parameter.Name) is { } now && now != scenario.Settings.GetValueOrDefault(parameter.Name);
        var keys = world.Settings.GetValueOrDefault(parameter.Name)?.Source.Keys;
        return new JsonObject
        {
            ["parameter"] = parameter.Name,
            ["prior"] = world.PriorOf(parameter).Notation,
            ["unit"] = parameter.Unit,
            ["meaning"] = parameter.Meaning,
            ["source"] =
                changed ? "set for these runs"
                : keys is { } k ? string.Join(", ", k)
                : parameter.Source,
        };
    }

    private static JsonObject SourceOf(Source source)
    {
        var json = new JsonObject { ["key"] = source.Key, ["kind"] = source.Kind };
        foreach (var (name, value) in source.Fields.OrderBy(f => f.Key, StringComparer.Ordinal))
            json[name] = value;
        return json;
    }
}
