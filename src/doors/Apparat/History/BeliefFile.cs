using System.Text.Json;
using System.Text.Json.Serialization;

namespace Apparat;

/// <summary>A table of beliefs as it is printed for programs, and saved next to its scenario for <c>explain</c> and the site.</summary>
internal sealed record BeliefFile(string Schema, string Command, int ResultsVersion, string Basis, OfficeEffectByBelief Table)
{
    private const string Format = "apparat/beliefs/1";

    public static BeliefFile Of(Beliefs beliefs, OfficeEffectByBelief table, string command) =>
        new(Format, command, ProgramVersion.Results, beliefs.Basis(), table);

    public static string PathOf(string name) => Path.ChangeExtension(ScenarioFile.Find(name), ".beliefs.json");

    /// <summary>The saved table of a scenario, or why it cannot be used; neither if none was saved, and both if an earlier model made it.</summary>
    public static (BeliefFile? Saved, string? Problem) Find(string name, Beliefs? beliefs)
    {
        if (beliefs is null || PathOf(name) is var path && !File.Exists(path))
            return default;
        var saved = Read(path, beliefs);
        var again = $"To make it again: apparat beliefs {name} --save --force";
        // Its basis is a sum over runs, which this model cannot repeat. The votes can still be compared.
        if (saved?.ResultsVersion < ProgramVersion.Results && saved.Table.Votes.SequenceEqual(beliefs.ListedVotes))
            return (
                saved,
                $"{Path.GetFileName(path)} is shown as an earlier model made it (results version {saved.ResultsVersion}), without any later change to the scenario. {again}"
            );
        var why =
            saved is null ? "it is damaged, or about other votes"
            : saved.ResultsVersion > ProgramVersion.Results ? $"a later model made it (results version {saved.ResultsVersion})"
            : saved.Basis != beliefs.Basis() ? "the scenario or its votes have changed since"
            : null;
        return why is null ? (saved, null) : (null, $"{Path.GetFileName(path)} is not used, because {why}. {again}");
    }

    public string ToJson(bool indented) =>
        JsonSerializer.Serialize(this, new BeliefJson(new(BeliefJson.Default.Options) { WriteIndented = indented }).BeliefFile) + "\n";

    private static BeliefFile? Read(string path, Beliefs beliefs)
    {
        try
        {
            var text = TextFile.Read(path, InputFile.Read(path), new Diagnostics()) ?? "";
            return
                JsonSerializer.Deserialize(text, BeliefJson.Default.BeliefFile) is { Schema: Format } saved
                && IsWhole(saved.Table, beliefs.Votes.Length)
                ? saved
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static bool IsWhole(OfficeEffectByBelief table, int votes) =>
        table is { Starts.IsEmpty: false, Versions: [{ HasPowers: true }, ..] }
        && table.Votes.Length == votes
        && table.Votes.All(v => v is not null)
        && table.Versions.All(v => v is not null)
        && table
            .Versions.Where(v => v.HasPowers)
            .All(v =>
                v.Without.Length == table.Starts.Length
                && v.Without.All(row => row.Length == votes && row.All(c => c is not null))
                && table.Versions.Any(twin => !twin.HasPowers && twin.Support == v.Support && twin.Deference == v.Deference)
            );
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    NewLine = "\n",
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(BeliefFile))]
internal sealed partial class BeliefJson : JsonSerializerContext;
