using System.Diagnostics;

namespace Apparat.Cli;

/// <summary><c>apparat explain</c>: how far an office explains an outcome.</summary>
internal sealed class ExplainCommand(Terminal terminal)
{
    private readonly Argument<string> _scenario = SharedOptions.Scenario();
    private readonly Option<string?> _account = AccountOption.Make();
    private readonly Option<bool> _everything = SharedOptions.Flag(
        "--everything",
        "Add when it was decided, who had supporters where, a newcomer in the office, the same person in other offices, and other interpretations. Uses 2500 runs by default, so a large scenario takes minutes."
    );
    private readonly Option<bool> _exact = SharedOptions.Flag(
        "--exact",
        "Calculate each factor's contribution from every combination of factors instead of a sample. Nine factors make 512 versions, so give a smaller --runs."
    );
    private readonly SavedFitOption _fit = new(terminal);
    private readonly Option<int> _runs = SharedOptions.Runs(
        new ExplainSizes().Pair,
        "Number of runs for each version in the first comparison; the other parts grow with it. By default the answer stops when each share is within five points, and --full has 400 to 2500."
    );
    private readonly Option<ulong> _seed = SharedOptions.Seed();
    private readonly Option<int> _threads = SharedOptions.Threads();
    private readonly Option<bool> _fresh = SharedOptions.Fresh();
    private readonly Option<bool> _save = SharedOptions.Flag(
        "--save",
        "Save the results next to the scenario, so that nobody waits for them again. Uses at least 1000 runs by default."
    );
    private readonly Option<string?> _html = SharedOptions.Text(
        "--html",
        "FILE",
        "Where to save the page; if you leave it out, <scenario>.html in the current folder."
    );
    private readonly Option<bool> _force = SharedOptions.Force();
    private readonly Option<bool> _full = SharedOptions.Flag(
        "--full",
        "Simulate and print the whole study: office or person, contributions, rivals and stress tests."
    );
    private readonly Option<string[]> _set = SharedOptions.Set();
    private readonly Option<string[]> _with = SharedOptions.With();
    private readonly Option<string?> _progress = SharedOptions.Progress();
    private readonly Option<bool> _json = SharedOptions.Json();
    private readonly ExplainExportOptions _exports = new(terminal);
    private readonly ClusterOptions _cluster = new(terminal);

    public static Command Make(Terminal terminal) => new ExplainCommand(terminal).Build();

    private Command Build()
    {
        _runs.DefaultValueFactory = null;
        var command = new Command(
            "explain",
            "Say how far an office explains an outcome. For a scenario, it answers its question and saves a page with pictures. For by-laws, or a few rules in quotes, it counts the years until the holder of an office needs no allies, and takes the options of lint."
        )
        {
            _scenario,
        };
        command.AddOptions([
            _account,
            _everything,
            _exact,
            _fit.Prior,
            _runs,
            _seed,
            _threads,
            _fresh,
            _save,
            _html,
            _force,
            _full,
            _set,
            _with,
            _progress,
            _json,
            .. _exports.Options,
        ]);
        command.SetAction(Run);
        return _cluster.AddTo(command);
    }

    private ExplainRequest RequestOf(ParseResult parse) =>
        new(parse.GetValue(_scenario)!)
        {
            Seed = parse.GetValue(_seed),
            Runs = parse.GetResult(_runs) is null ? null : parse.GetValue(_runs),
            Account = parse.GetValue(_account),
            With = parse.GetValue(_with) ?? [],
            Set = parse.GetValue(_set) ?? [],
            Depth =
                parse.GetValue(_everything) ? ExplainDepth.Everything
                : !PrintsOnlyTheAnswer(parse) || _exports.NeedsTheStudy(parse) ? ExplainDepth.Study
                : ExplainDepth.Answer,
            SavedResults =
                parse.GetValue(_save) ? SavedResultsUse.Renew
                : parse.GetValue(_fresh) ? SavedResultsUse.Repeat
                : SavedResultsUse.Use,
            IsExact = parse.GetValue(_exact),
            IgnoresFit = parse.GetValue(_fit.Prior),
            NeedsEveryRun = _exports.NeedsEveryRun(parse),
            NeedsPage = parse.GetValue(_html) is not null || !parse.GetValue(_json),
        };

    private bool PrintsOnlyTheAnswer(ParseResult parse) => !parse.GetValue(_json) && !parse.GetValue(_full);

    private async Task<int> Run(ParseResult parse, CancellationToken cancel)
    {
        var request = RequestOf(parse);
        var (width, watch) = (terminal.Fit(TextRenderer.Usual), new Stopwatch());
        string? page = null;
        StoringRunner? runner = null;

        ExplainResult result;
        using (var progress = RunProgressDisplay.Of(terminal, parse.GetValue(_progress)))
            result = await Explain.Run(request, new(StartRunner) { Progress = progress, Tell = terminal.Say }, BeforeTheRuns, cancel);
        var origin = request.SavedResults == SavedResultsUse.Renew ? SaveResults() : OriginOfRuns();

        if (PrintsOnlyTheAnswer(parse))
            terminal.Data(result.Answer.AfterTheRuns(result.Results, width));
        else
            terminal.Data(parse.GetValue(_json) ? JsonRenderer.Render(result.Report) : terminal.Render(result.Report));
        var isComplete = !cancel.IsCancellationRequested;
        var files = new OutputFiles(terminal, isComplete);
        var written = await WriteFiles(parse, result, page, files, cancel);
        terminal.SayAll(result.Answer.Notices.Append(origin));
        if (written is not null)
            terminal.Say($"The page, with pictures and sources: {written}");
        if (PrintsOnlyTheAnswer(parse) && result.Frame.Named.Length > 0 && result.Answer.Votes is null)
            terminal.Say($"Next, the whole study: {result.Frame.Command} --full");
        return isComplete ? files.End(ExitCode.Done) : terminal.Stopped();

        void BeforeTheRuns(CaseAnswer answer)
        {
            page = CheckFiles(parse, request);
            if (PrintsOnlyTheAnswer(parse))
                terminal.Data(answer.BeforeTheRuns(width));
        }

        IEnsembleRunner StartRunner()
        {
            CancelSignalHandler.Allow(TimeSpan.FromSeconds(10));
            runner = StudyOptions.Storing(terminal, _cluster.Runner(parse.GetValue(_threads)), parse.GetValue(_fresh));
            watch.Start();
            return runner;
        }

        string SaveResults() =>
            $"Saved the results: {terminal.Files.Write(PrecomputedResults.PathOf(request.Name), result.Saved!.ToJson(), parse.GetValue(_force))}";

        string OriginOfRuns() =>
            runner is null
                ? $"{SimulationResults.WereSaved}\nTo run it again: apparat explain {request.Name} --fresh"
                : $"{result.SimulatedRuns} runs in {watch.Elapsed.TotalSeconds:0.0} s; {runner.Stored} of them were already stored.";
    }

    /// <summary>Refuses what could not be written after the runs. Gives the place of the page, or null if there is none.</summary>
    private string? CheckFiles(ParseResult parse, ExplainRequest request)
    {
        var (named, force) = (parse.GetValue(_html), parse.GetValue(_force));
        var page = request.NeedsPage
            ? terminal.Files.EnsureWritable(named ?? $"{SafeFileSaver.NameOf(request.Name)}.html", force, named is null)
            : null;
        _exports.Check(parse, force);
        if (request.SavedResults == SavedResultsUse.Renew)
            terminal.Files.EnsureWritable(PrecomputedResults.PathOf(request.Name), force);
        return page;
    }

    /// <summary>Writes the page and the exports, and gives the path of the page.</summary>
    private async Task<string?> WriteFiles(
        ParseResult parse,
        ExplainResult result,
        string? page,
        OutputFiles files,
        CancellationToken cancel
    )
    {
        var force = parse.GetValue(_force);
        var drawn = new Lazy<string>(() => Draw(parse, result));
        using var progress = RunProgressDisplay.Of(terminal, parse.GetValue(_progress));
        progress.Now("drawing the page");
        var written = page is null ? null : files.Write(page, () => drawn.Value, force, own: parse.GetValue(_html) is null);
        await _exports.Write(parse, result.Report, result.Scenario, result.Contributions, drawn, files, force, progress.Now, cancel);
        return written;
    }

    private string Draw(ParseResult parse, ExplainResult result)
    {
        var (name, scenario) = (parse.GetValue(_scenario)!, result.Results.Trials.Scenario);
        var page = result.Page();
        var picture = SavedPicture.Of(name, scenario, SavedPicture.ReadStory(terminal, scenario, name));
        var isInFull = parse.GetValue(_full) || parse.GetValue(_everything);
        return (page with { IsInFull = isInFull, MovingPicture = picture?.Of(result.Results, result.Answer.Votes) }).Document;
    }
}
