namespace Apparat;

/// <summary>Answers one <see cref="ExplainRequest"/>. It reads the scenario and its record, and then takes saved runs or simulates new ones.</summary>
internal sealed class Explainer(ExplainRequest request, Simulator simulator, CancellationToken cancel)
{
    private const int MostExactFactors = 12;

    private readonly string _name = request.Name;

    private ExplainSizes UsualSizes => request.Depth == ExplainDepth.Everything ? ExplainSizes.OfFullReport : new();

    // Saved results are read on another core, while this one reads the scenario and the record.
    public async Task<ExplainResult> Run(Action<CaseAnswer>? beforeTheRuns)
    {
        var reading = Task.Run(() => SavedWork.Read(request), CancellationToken.None);
        var (read, scenario) = Load();

        // The votes, claims and beliefs belong to the case, and not to the model of an interpretation.
        var filed = request.Account is null ? read : ScenarioFile.Read(_name);
        var answer = new CaseAnswer(_name, filed.Scenario ?? throw new ScenarioException(filed), cancel);
        beforeTheRuns?.Invoke(answer);
        var hasEveryStudy = answer.HasEveryStudy(request.NeedsStudy);
        var record = hasEveryStudy ? OfTheRecord(answer, Claims.Of(_name, request.IsAsFiled ? filed : null)) : new("", "", []);

        var saved = await SavedWork.Check(await reading, request, scenario, hasEveryStudy, cancel);
        foreach (var notice in saved.Notices)
            simulator.Tell(notice);
        var runs = saved.File?.Runs ?? request.Runs ?? UsualRuns(scenario);
        var frame = record with
        {
            Program = ProgramVersion.Line,
            Command = request.CommandFor(StopsEarly(saved) ? null : runs),
            Provisions = Explain.Provisions(scenario),
            Divisions = [.. RecordedDivisions()],
            Named = request.IsOnSite || _name == ScenarioFile.StandardInput ? "" : _name,
        };

        var result = request.SavedResults switch
        {
            SavedResultsUse.Use when saved.Results is { } known => new(scenario, answer, AsShown(known, frame), frame)
            {
                Saved = saved.File,
            },
            SavedResultsUse.Renew => await Renew(scenario, answer, saved.Fit, runs, frame),
            _ => await SimulateAfresh(scenario, answer, saved, runs, frame),
        };
        return result with { Report = ReportOf(answer, result.Results, result.Frame), IsOnSite = request.IsOnSite };
    }

    // The saved beliefs are about the scenario as it is filed.
    private Frame OfTheRecord(CaseAnswer answer, Ledger? claims)
    {
        var (saved, problem) = request.IsAsFiled ? BeliefFile.Find(_name, Beliefs.Of(answer.Votes)) : default;
        if (problem is not null)
            answer.Notice(problem);
        return new("", "", [])
        {
            Claims = claims,
            Beliefs = saved is null ? null : new OfficeEffectByBeliefReport(saved.Table).Of(saved.Table.Versions[0]),
        };
    }

    private Report ReportOf(CaseAnswer answer, SimulationResults results, Frame frame)
    {
        var hasEveryStudy = answer.HasEveryStudy(request.NeedsStudy);
        frame = frame with { Recount = answer.Tables(results, request.NeedsStudy), Divisions = hasEveryStudy ? frame.Divisions : [] };
        var runs = new SimulationWording(hasEveryStudy ? results : results.WithoutTheStudy()).Study;
        return ExplanationReport.Around(runs, answer.Scenario, frame, answer.OpeningWith(results));
    }

    private (ReadResult Read, Scenario Changed) Load()
    {
        var (model, edits) = StudyInput.Find(_name, request.Account, simulator.Tell);
        var read = ScenarioFile.Read(model);
        var unchanged = read.IsUsable ? read.Scenario! : throw new ScenarioException(read);
        var change = ScenarioFile.Change(unchanged, edits.Concat(ScenarioFile.Changes(request.With)), request.Set);
        var scenario = StudyInput.Amend(unchanged, change, simulator.Tell);
        if (unchanged.RealSeats is not null && PeriodChange.RealSeatsUndo(unchanged, change))
            scenario = scenario with { Question = scenario.Question! with { Branch = null } };
        return ReasonToRefuse(scenario) is { } reason ? throw new RefusedCallException(reason) : (read, scenario);
    }

    private string? ReasonToRefuse(Scenario scenario)
    {
        if (scenario is { Question: null, Checks: null })
            return "This scenario has no question. Add \"question:\" to the scenario: see apparat words, or docs/reference/scenario-files.md.";
        if (scenario.Question is null)
            return $"This draft has no question. {OwnRules.NeedPeople(scenario)}";
        if (request.IsExact && scenario.Factors.Length > MostExactFactors)
            return $"--exact works for at most {MostExactFactors} factors, but this scenario has {scenario.Factors.Length}. Leave --exact out.";
        if (request is { SavedResults: SavedResultsUse.Renew, FitsSavedResults: false })
            return "--save is for a scenario as it is filed. Leave out the options that change it or add to its study.";
        return null;
    }

    // Saved results keep their number of runs, also when they are repeated.
    private bool StopsEarly(SavedWork saved) => request.MayStopEarly && saved.File is null;

    private int UsualRuns(Scenario scenario)
    {
        if (request.Depth == ExplainDepth.Everything)
            return UsualSizes.Pair;
        var quick = UsualSizes.QuickPair(scenario);
        return request.SavedResults == SavedResultsUse.Renew ? Math.Max(AnswerVariants.Thorough, quick) : quick;
    }

    private IReadOnlyList<RecordedDivision> RecordedDivisions()
    {
        try
        {
            return Responsible.FileOf(_name) is { } file ? Responsible.Recorded(file) : [];
        }
        catch (FormatException e)
        {
            throw new RefusedCallException(e.Message);
        }
    }

    private SimulationResults AsShown(SimulationResults saved, Frame frame) =>
        (request.NeedsStudy || request.IsOnSite ? saved : saved.InShortIfMissed()).AsKnown(frame.Command);

    private async Task<ExplainResult> Renew(Scenario scenario, CaseAnswer answer, FitResult? fit, int runs, Frame frame)
    {
        var made = await PrecomputedResults.Make(
            _name,
            scenario,
            fit,
            request.Seed,
            runs,
            frame,
            simulator.Runner(),
            simulator.Progress,
            cancel
        );
        return new(scenario, answer, (await made.For(scenario, fit, hasSections: true, cancel))!, frame) { Saved = made };
    }

    private async Task<ExplainResult> SimulateAfresh(Scenario scenario, CaseAnswer answer, SavedWork saved, int runs, Frame frame)
    {
        var (runner, progress, set) = (simulator.Runner(), simulator.Progress, new EnsembleSet());
        var sizes = AnswerVariants.SizesOfTheStudy(scenario, UsualSizes.For(runs)) with { Exact = request.IsExact };
        var timing = saved.Results?.Trials.Timing ?? WhatIfTiming.Throughout;
        int? runsSoFar = StopsEarly(saved) ? EnoughRuns.Step : null;
        var trials = Trials();
        var additional =
            request.Depth == ExplainDepth.Everything
                ? new AdditionalAnalyses(
                    trials.Scenario,
                    request.IsAsFiled ? _name : null,
                    request.Seed,
                    sizes,
                    CompanionSizes.For(sizes.Pair)
                )
                : null;

        var study = request.NeedsStudy
            ? await Explain.Answer(Explain.Study(scenario, saved.Fit, request.Seed, sizes), set, runner, progress, cancel)
            : null;
        if (additional is not null)
            frame = frame with { Companions = await additional.Answer(set, runner, progress, cancel) };
        var versions = await SimulationResults.Simulate(await WantedVersions(), set, runner, progress, cancel);
        while (runsSoFar < EnoughRuns.Most && !cancel.IsCancellationRequested && versions.Values.Any(NeedsMore))
        {
            runsSoFar += EnoughRuns.Step;
            trials = Trials();
            versions = await SimulationResults.Simulate(await WantedVersions(), set, runner, progress, cancel);
        }

        var tables = study is null ? SimulationResults.InShort(trials, set, frame.Command) : ExplanationReport.OfTheRuns(study, frame);
        // The page follows the same vote as with the saved results.
        var results = new SimulationResults(trials, versions, tables) { ToldRun = saved.Results?.ToldRun ?? 0, Pick = saved.Results?.Pick };
        return new(scenario, answer, results, frame) { SimulatedRuns = set.Runs, Contributions = study?.Shares ?? [] };

        // A side version that has fewer runs than the others has all that it may get.
        bool NeedsMore(RunOutcomes outcomes) => outcomes.Fates.Length == runsSoFar && !outcomes.AreEnough();

        AnswerVariants Trials() =>
            new(scenario, saved.Fit, request.Seed, sizes, timing, runsSoFar) { Changes = string.Join(' ', request.Changes) };

        // Of a model that misses its own case, a page shows only the first pair.
        async Task<IEnumerable<EnsemblePlan>> WantedVersions()
        {
            IEnumerable<EnsemblePlan> all = request.NeedsPage ? trials.Shown : trials.Tested;
            if (!request.IsAsFiled || request.NeedsStudy || scenario.Record.Tenures.IsEmpty)
                return all;
            EnsemblePlan[] pair = [trials.Main.With, trials.Main.Without];
            var first = await SimulationResults.Simulate(pair, set, runner, progress, cancel);
            return first[trials.Main.With.WorldName].MissedRecord(scenario) is null ? all : pair;
        }
    }
}
