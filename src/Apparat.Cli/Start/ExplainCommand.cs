using System.CommandLine;
using System.Diagnostics;

namespace Apparat.Cli;

/// <summary><c>apparat explain</c>: how far an office explains an outcome.</summary>
internal sealed class ExplainCommand(Terminal terminal)
{
    private const int MostExactFactors = 12;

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
        "Number of runs for each version in the first comparison; the other parts grow with it. By default 400 to 2500, fewer for a large scenario."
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
        command.SetAction((parse, cancel) => new ExplainExecution(terminal, this, parse, cancel).Run());
        return _cluster.AddTo(command);
    }

    /// <summary>What lies beside the scenario, not yet checked against it.</summary>
    private sealed record SavedFiles(PrecomputedResults? Results, FitResult? Fit);

    /// <summary>The saved fit, the saved results if they answer this call, and the number of runs that they or the user ask for.</summary>
    private sealed record SavedWork(FitResult? Fit, int? Runs, SimulationResults? Results, string?[] Notices);

    private sealed class ExplainExecution(Terminal terminal, ExplainCommand options, ParseResult parse, CancellationToken cancel)
    {
        private readonly string _name = parse.GetValue(options._scenario)!;
        private readonly ulong _seed = parse.GetValue(options._seed);
        private readonly int? _askedRuns = parse.GetResult(options._runs) is null ? null : parse.GetValue(options._runs);
        private Frame _frame = new("", "", []);
        private Explanation? _study;

        // Saved files belong to the scenario as filed: of a changed one they would answer another question.
        private bool IsAsFiled => _name != ScenarioFile.StandardInput && !Changes.Any();

        /// <summary>Whether saved results have all that is asked for.</summary>
        private bool IsUsual =>
            IsAsFiled
            && !Has(options._everything)
            && !Has(options._exact)
            && !Has(options._fit.Prior)
            && !options._exports.NeedsEveryRun(parse);

        private bool IsWhole =>
            Has(options._full)
            || Has(options._json)
            || Has(options._everything)
            || Has(options._exact)
            || options._exports.NeedsTheStudy(parse);

        private IEnumerable<string> Changes =>
            StudyOptions
                .Repeating(parse.GetValue(options._with), parse.GetValue(options._set))
                .Concat(parse.GetValue(options._account) is { } account ? [$"--account {account}"] : []);

        private bool Forces => Has(options._force);

        public async Task<int> Run()
        {
            var savedFiles =
                IsUsual && !Has(options._save) ? Task.Run(ReadSavedFiles, CancellationToken.None) : Task.FromResult<SavedFiles?>(null);
            var (read, scenario) = Load();
            var isNamed = parse.GetValue(options._html) is not null;
            var page =
                !isNamed && Has(options._json)
                    ? null
                    : terminal.Files.EnsureWritable(
                        parse.GetValue(options._html) ?? $"{SafeFileSaver.NameOf(_name)}.html",
                        Forces,
                        !isNamed
                    );
            options._exports.Check(parse, Forces);
            if (Has(options._save))
                terminal.Files.EnsureWritable(
                    IsUsual
                        ? PrecomputedResults.PathOf(_name)
                        : throw new UsageException(
                            "--save is for a scenario as it is filed. Leave out the options that change it or add to its study."
                        ),
                    Forces
                );
            var saved = Task.Run(() => Saved(scenario, savedFiles), CancellationToken.None);
            // The votes, claims and beliefs belong to the case, and not to the model of an interpretation.
            var filed = parse.GetValue(options._account) is null ? read : ScenarioFile.Read(_name);
            var answer = new CaseAnswer(_name, filed.Scenario ?? throw new ScenarioException(filed), cancel);
            var isBrief = !Has(options._json) && !Has(options._full);
            if (isBrief)
                terminal.Data(answer.BeforeTheRuns(terminal.Fit(TextRenderer.Usual)));
            var record = answer.HasEveryStudy(IsWhole)
                ? Task.Run(() => answer.OfTheRecord(IsAsFiled, Claims.Of(_name, IsAsFiled ? filed : null)), CancellationToken.None)
                : Task.FromResult(_frame);
            var (results, origin) = await Results(scenario, saved, record, isShown: page is not null);
            var report = answer.Report(results, _frame, IsWhole);
            if (isBrief)
                terminal.Data(answer.AfterTheRuns(results, terminal.Fit(TextRenderer.Usual)));
            else
                terminal.Data(Has(options._json) ? JsonRenderer.Render(report) : terminal.Render(report));
            var isComplete = !cancel.IsCancellationRequested;
            var files = new OutputFiles(terminal, isComplete);
            var drawn = new Lazy<string>(() =>
                (
                    answer.Page(results, report, isOnSite: false) with
                    {
                        IsInFull = Has(options._full) || Has(options._everything),
                        MovingPicture = Picture(results, answer),
                    }
                ).Document
            );
            string? written;
            using (var teller = RunProgressDisplay.Of(terminal, parse.GetValue(options._progress)))
            {
                teller.Now("drawing the page");
                written = page is null ? null : files.Write(page, () => drawn.Value, Forces, !isNamed);
                await options._exports.Write(parse, report, scenario, _study?.Shares ?? [], drawn, files, Forces, teller.Now, cancel);
            }
            terminal.SayAll(answer.Notices.Append(origin));
            if (written is not null)
                terminal.Say($"The page, with pictures and sources: {written}");
            if (isBrief && _frame.Named.Length > 0 && answer.Votes is null)
                terminal.Say($"Next, the whole study: {_frame.Command} --full");
            return isComplete ? files.End(ExitCode.Done) : terminal.Stopped();
        }

        private Html? Picture(SimulationResults results, CaseAnswer answer)
        {
            var scenario = results.Trials.Scenario;
            return SavedPicture.Of(_name, scenario, SavedPicture.ReadStory(terminal, scenario, _name))?.Of(results, answer.Votes);
        }

        private bool Has(Option<bool> flag) => parse.GetValue(flag);

        private (ReadResult Read, Scenario Changed) Load()
        {
            var (model, edits) = AccountOption.Of(terminal, parse, StudyOptions.NoEdition(_name), options._account);
            var filed = ScenarioFile.Read(model);
            var unchanged = filed.IsUsable ? filed.Scenario! : throw new ScenarioException(filed);
            var change = ScenarioFile.Change(
                unchanged,
                edits.Concat(ScenarioFile.Changes(parse.GetValue(options._with) ?? [])),
                parse.GetValue(options._set) ?? []
            );
            var scenario = StudyOptions.Amend(terminal, unchanged, change);
            if (unchanged.RealSeats is not null && PeriodChange.RealSeatsUndo(unchanged, change))
                scenario = scenario with { Question = scenario.Question! with { Branch = null } };
            if (scenario.Question is null)
                throw new UsageException(
                    scenario.Checks is null
                        ? "This scenario has no question. Add \"question:\" to the scenario: see apparat words, or docs/reference/scenario-files.md."
                        : $"This draft has no question. {OwnRules.NeedPeople(scenario)}"
                );
            return Has(options._exact) && scenario.Factors.Length > MostExactFactors
                ? throw new UsageException(
                    $"--exact works for at most {MostExactFactors} factors, but this scenario has {scenario.Factors.Length}. Leave --exact out."
                )
                : (filed, scenario);
        }

        /// <summary>The results, and a line on where they come from. The record is read while saved results are checked.</summary>
        private async Task<(SimulationResults, string)> Results(Scenario scenario, Task<SavedWork> saved, Task<Frame> record, bool isShown)
        {
            var (fit, runs, known, notices) = await saved;
            terminal.SayAll(notices.OfType<string>());
            var sizes = Has(options._everything) ? ExplainSizes.OfFullReport : new ExplainSizes();
            runs ??= Has(options._everything)
                ? sizes.Pair
                : Math.Max(Has(options._save) ? AnswerVariants.Thorough : 0, sizes.QuickPair(scenario));
            _frame = await record with
            {
                Program = ProgramVersion.Line,
                Command = CommandOf(runs.Value),
                Provisions = Explain.Provisions(scenario),
                Divisions = [.. StudyOptions.DivisionsOf(_name)],
                Named = _name == ScenarioFile.StandardInput ? "" : _name,
            };
            if (known is not null && !Has(options._fresh))
                return (
                    (IsWhole ? known : known.InShortIfMissed()).AsKnown(_frame.Command),
                    $"{PrecomputedResults.Origin}\nTo run it again: apparat explain {_name} --fresh"
                );
            CancelSignalHandler.Allow(TimeSpan.FromSeconds(10));
            var runner = StudyOptions.Storing(terminal, options._cluster.Runner(parse.GetValue(options._threads)), Has(options._fresh));
            var watch = Stopwatch.StartNew();
            using var teller = RunProgressDisplay.Of(terminal, parse.GetValue(options._progress));
            if (Has(options._save))
            {
                var made = await PrecomputedResults.Make(scenario, fit, _seed, runs.Value, _frame, runner, teller, cancel);
                return (
                    (await made.For(scenario, fit, cancel))!,
                    $"Saved the results: {terminal.Files.Write(PrecomputedResults.PathOf(_name), made.ToJson(), Forces)}"
                );
            }
            var set = new EnsembleSet();
            var results = await Simulate(
                scenario,
                fit,
                AnswerVariants.SizesOfTheStudy(scenario, sizes.For(runs.Value)) with
                {
                    Exact = Has(options._exact),
                },
                known?.Trials.Timing ?? WhatIfTiming.Throughout,
                isShown,
                set,
                runner,
                teller
            );
            // The page follows the same vote as with the saved results.
            results = results with { ToldRun = known?.ToldRun ?? 0 };
            return (results, $"{set.Runs} runs in {watch.Elapsed.TotalSeconds:0.0} s; {runner.Stored} of them were already stored.");
        }

        // This needs no scenario, so another core does it while that is read.
        private SavedFiles? ReadSavedFiles()
        {
            if (!File.Exists(PrecomputedResults.PathOf(_name)))
                return null;
            var results = PrecomputedResults.Read(_name);
            return new(results?.Tables() is null ? null : results, FitFile.Unchecked(_name));
        }

        private async Task<SavedWork> Saved(Scenario scenario, Task<SavedFiles?> reading)
        {
            var files = await reading;
            var saved = files?.Results;
            var (fit, onTheFit) = saved?.FitOf(scenario, files!.Fit) is { } known
                ? (known, null)
                : options._fit.Look(parse, _name, scenario, IsAsFiled);
            var onlyFit = new SavedWork(fit, _askedRuns, null, [onTheFit]);
            if (files is null)
                return onlyFit;
            if (saved is not null && (saved.Seed != _seed || (_askedRuns ?? saved.Runs) != saved.Runs))
                return onlyFit;
            if (saved is not null && await saved.For(scenario, fit, cancel) is { } results)
                return onlyFit with { Runs = saved.Runs, Results = results };
            return onlyFit with
            {
                Notices =
                [
                    onTheFit,
                    $"The saved results are out of date, and are not used. To renew them: apparat explain {_name} --save --force",
                ],
            };
        }

        private async Task<SimulationResults> Simulate(
            Scenario scenario,
            FitResult? fit,
            ExplainSizes sizes,
            WhatIfTiming timing,
            bool isShown,
            EnsembleSet set,
            IEnsembleRunner runner,
            RunProgressDisplay teller
        )
        {
            var trials = new AnswerVariants(scenario, fit, _seed, sizes, timing) { Changes = string.Join(' ', Changes) };
            var more = Has(options._everything)
                ? new AdditionalAnalyses(trials.Scenario, IsAsFiled ? _name : null, _seed, sizes, CompanionSizes.For(sizes.Pair))
                : null;
            if (IsWhole)
                _study = await Explain.Answer(Explain.Study(scenario, fit, _seed, sizes), set, runner, teller, cancel);
            if (more is not null)
                _frame = _frame with { Companions = await more.Answer(set, runner, teller, cancel) };
            IEnumerable<EnsemblePlan> wanted = isShown ? trials.Shown : trials.Tested;
            // No page shows the other versions of a model that misses its case.
            if (IsAsFiled && !IsWhole && !scenario.Record.Tenures.IsEmpty)
            {
                EnsemblePlan[] pair = [trials.Main.With, trials.Main.Without];
                var first = await SimulationResults.Simulate(pair, set, runner, teller, cancel);
                wanted = first[pair[0].WorldName].MissedRecord(scenario) is null ? wanted : pair;
            }
            var versions = await SimulationResults.Simulate(wanted, set, runner, teller, cancel);
            return new(
                trials,
                versions,
                _study is null ? SimulationResults.InShort(trials, set, _frame) : ExplanationReport.OfTheRuns(_study, _frame)
            );
        }

        // What changes the answer and nothing else: where a page goes or how many threads play is not part of it.
        private string CommandOf(int runs) =>
            string.Join(
                ' ',
                [
                    $"apparat explain {_name}",
                    .. new[] { options._everything, options._exact, options._fit.Prior }.Where(Has).Select(flag => flag.Name),
                    $"--runs {runs} --seed {_seed}",
                    .. Changes,
                ]
            );
    }
}
