using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary>Shows the results of the cards, and writes the files that were asked for.</summary>
internal sealed class CardsOutput(Terminal terminal, CardsRequest request, CardResults results, IEnsembleRunner runner)
{
    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly CardTable _table = results.Table;
    private readonly Scenario _scenario = results.Scenario;
    private readonly ImmutableDictionary<string, string> _provisions = Explain.Provisions(results.Scenario);
    private readonly JsonObject _json = CardJson.Of(results.Table, ProgramVersion.Line, results.Command);
    private readonly OutputFiles _files = new(terminal, results.Table.IsComplete);

    private ImmutableArray<string> Colophon =>
        [
            results.Command,
            Invariant(
                $"{Figures.Count(_table.Histories)} runs in {Figures.Count(_table.Settings.Length)} settings, seed {_table.Seed}; ranges are 95% intervals."
            ),
            $"Scenario \"{_scenario.Name}\"{(_scenario.Digest.Length > 0 ? $", digest {_scenario.Digest}" : "")}; fingerprint with all cards on {_table[_table.AllOn]?.Fingerprint.ToString() ?? "none"}.",
            ProgramVersion.Line,
        ];

    /// <param name="pair">The two cards to compare, if any.</param>
    public async Task Show((int First, int Second)? pair, CancellationToken cancel)
    {
        if (request.IsJson)
        {
            terminal.Write(_json);
            return;
        }
        var report =
            pair is var (first, second) && _table.Pair(first, second) is not null
                ? CardReport.OfTwo(_table, first, second, Colophon, _provisions)
                : CardReport.Of(_table, Colophon, _provisions);
        terminal.Show(request.IsFull ? report : ReportShortener.Of(report));
        if (_table.IsComplete && request.TableToRead is null)
            await SayWhatIsNotTheJob(cancel);
        if (_table.ModelLimits is { } limits)
            terminal.Prose($"\n{limits}\n");
    }

    public void SaveTable(string file) => _files.Write(file, () => JsonChecksum.AddTo(_json.ToJsonString(Readable)) + "\n", request.Force);

    public void SavePage(string file, LessonMaterial lesson)
    {
        var isUnnamed = request.Page is null;
        if (_files.Write(file, () => CardPage.Of(_table, Colophon, lesson, _provisions), request.Force, isUnnamed) is { } written)
            terminal.Say($"Saved the page with switches, essay plan and lesson: {written}");
    }

    public async Task SaveSiteResults(string file, CancellationToken cancel)
    {
        using var progress = RunProgressDisplay.Of(terminal, request.Progress);
        var (fit, notice) = FitFile.Find(results.File, _scenario);
        if (notice is not null)
            terminal.Say(notice);
        var frame = new Frame(ProgramVersion.Line, results.Command, _provisions);
        var made = await PrecomputedResults.Make(results.File, _scenario, fit, _table.Seed, _table.Runs, frame, runner, progress, cancel);
        _files.Write(file, made.ToJson, request.Force);
    }

    /// <returns>The exit code.</returns>
    public int End()
    {
        if (_table.IsComplete)
            return _files.End(ExitCode.Done);
        terminal.Say($"Stopped early: the answer uses only the {Figures.Count(_table.Settings.Length)} settings that were finished.");
        return ExitCode.Cancelled;
    }

    private async Task SayWhatIsNotTheJob(CancellationToken cancel)
    {
        var (scenario, set) = (_table.Scenario, new EnsembleSet());
        foreach (var card in scenario.Cards)
        {
            if (JobComparison.Of(scenario, scenario.RealSeats, card.Change) is not { } job)
                continue;
            var plan = RunOutcomes.Plan(scenario, job.Change, _table.Seed, 0, _table.Runs);
            var runs = results.WasSaved ? await SavedCards.RunsOf(results.File, plan, terminal.Say, cancel) : null;
            runs ??= (await SimulationResults.Simulate([plan], set, runner, null, cancel))[plan.WorldName];
            cancel.ThrowIfCancellationRequested();
            terminal.Prose($"\nWithout \"{card.Name}\": {job.Beside(scenario, runs)}\n");
        }
    }
}
