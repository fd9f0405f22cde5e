using System.Text.Json;

namespace Apparat.Studies;

/// <summary>A fit as it is saved beside its scenario, with what is needed to notice that it is out of date.</summary>
/// <param name="Schema">The name and version of the format.</param>
/// <param name="Command">The command that made it.</param>
/// <param name="ResultsVersion">The <see cref="ProgramVersion.Results"/> that made it.</param>
/// <param name="Basis">A hash of what it was fitted to.</param>
internal sealed record FitFile(string Schema, string Command, int ResultsVersion, string Basis, FitResult Fit)
{
    private const string Format = "apparat/fit/1";
    private const int ProbeRuns = 12;

    /// <summary>A new fit, ready to be saved.</summary>
    public static FitFile Of(Scenario scenario, FitResult fit, string command) =>
        new(Format, command, ProgramVersion.Results, BasisOf(scenario, fit), fit);

    /// <summary>Where the fit of a scenario lies: <c>scenario.fit.json</c> beside <c>scenario.yaml</c>.</summary>
    /// <exception cref="FileNotFoundException">There is no such scenario.</exception>
    public static string PathOf(string name) => Path.ChangeExtension(ScenarioFile.Find(name), ".fit.json");

    /// <summary>The saved fit of a scenario, or why it cannot be used and what to do; neither if none was saved, and both if an earlier model made it.</summary>
    /// <param name="name">The scenario, as <see cref="ScenarioFile.Find"/> takes it.</param>
    /// <param name="scenario">The same as read.</param>
    public static (FitResult? Fit, string? Problem) Find(string name, Scenario scenario)
    {
        if (name == ScenarioFile.StandardInput || !File.Exists(PathOf(name)))
            return default;
        var path = PathOf(name);
        if (Read(path) is not { } saved)
            return Unused("it is damaged or in another format", $"apparat fit {name} --until DATE");
        if (saved.ResultsVersion > ProgramVersion.Results)
            return Unused("it was made with another results version", saved.Command);
        if (saved.ResultsVersion == ProgramVersion.Results)
            return saved.Basis == BasisOf(scenario, saved.Fit)
                ? (saved.Fit, null)
                : Unused("the scenario or the model has changed since", saved.Command);
        var origin = $"an earlier model made it (results version {saved.ResultsVersion})";
        return HasTheSameFacts(scenario, saved.Fit)
            ? (
                saved.Fit,
                $"The fit in {Path.GetFileName(path)} is used as {origin}. Apparat cannot tell whether its checks still hold, or whether you have changed the scenario since. To fit again: {saved.Command} --save --force"
            )
            : Unused($"{origin}, from other facts", saved.Command);

        (FitResult?, string) Unused(string why, string command) =>
            (null, $"The fit in {Path.GetFileName(path)} is not used, because {why}. To fit again: {command} --save --force");
    }

    /// <summary>The text of the file.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, FitJson.Default.FitFile) + "\n";

    /// <summary>The saved fit of today's results version, whatever it was fitted to.</summary>
    internal static FitResult? Unchecked(string name) =>
        PathOf(name) is var path && File.Exists(path) && Read(path) is { } saved && saved.ResultsVersion == ProgramVersion.Results
            ? saved.Fit
            : null;

    private static FitFile? Read(string path)
    {
        try
        {
            var text = TextFile.Read(path, InputFile.Read(path), new Diagnostics()) ?? "";
            return JsonSerializer.Deserialize(text, FitJson.Default.FitFile) is { Schema: Format } saved && IsWhole(saved.Fit)
                ? saved
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static bool IsWhole(FitResult fit) =>
        fit is { Gates.IsEmpty: false, Facts.IsEmpty: false, Sample.Draws.IsEmpty: false }
        && fit.Sample.Draws.All(d =>
            d is { Run: >= 0, Weight: > 0 } && d.Quantiles.Length == fit.Sample.Parameters.Length && d.Quantiles.All(q => q is > 0 and < 1)
        );

    // The basis of an earlier model is a sum over runs, which this one cannot repeat.
    private static bool HasTheSameFacts(Scenario scenario, FitResult fit) =>
        FittedFacts
            .Of(scenario, fit.Until)
            .Select(f => (f.Observation.Say(scenario), f.Low, f.High))
            .ToHashSet()
            .SetEquals(fit.Facts.Select(f => (f.What, f.Low, f.High)));

    // Not the digest of the files, which a corrected comment would change. A few whole runs show changes to people, events and the engine.
    private static string BasisOf(Scenario scenario, FitResult fit)
    {
        int[] probes = [.. fit.Sample.Draws.Take(ProbeRuns).Select(d => d.Run)];
        IEnumerable<string> parts =
        [
            .. FittedFacts.Of(scenario, fit.Until).Select(f => Invariant($"{f.Observation.Say(scenario)}={f.Low}..{f.High}")),
            .. scenario.Parameters.Where(p => scenario.PriorOf(p) is not Fixed).Select(p => $"{p.Name}={scenario.PriorOf(p)}"),
            .. new SentenceWriter(Words.Of(scenario), scenario).Provisions.Values.Order(StringComparer.Ordinal),
            .. scenario
                .Outcomes.Where(o => o.Name == scenario.Question?.Headline)
                .Select(o => $"{o.Text}={scenario[scenario.Question!.Holder].Name}"),
            .. Histories.Tell(scenario.WithoutRealSeats(), fit.Sample.Seed, probes, threads: 1).Select(run => run.Fingerprint.ToString()),
        ];
        return Fingerprint.Of(string.Join('\n', parts)).ToString();
    }
}
