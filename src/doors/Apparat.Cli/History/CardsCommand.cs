using System.Diagnostics;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace Apparat.Cli;

/// <summary><c>apparat cards</c>: mechanisms under textbook names, for a class.</summary>
internal sealed class CardsCommand(Terminal terminal)
{
    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public Command Make()
    {
        var (file, json, seed, threads, progress) = (
            SharedOptions.Scenario(),
            SharedOptions.Json(),
            SharedOptions.Seed(),
            SharedOptions.Threads(),
            SharedOptions.Progress()
        );
        var runs = SharedOptions.Runs(
            1000,
            "Number of runs with all cards on, all off, one off or one on. Every other combination gets a quarter of it."
        );
        var all = SharedOptions.Flag(
            "--all",
            "Simulate every combination of cards, so that all switches on the page work. Each card doubles the time."
        );
        var compare = new Option<string[]>("--compare")
        {
            Description = "Compare two cards by name: which mattered more, and why?",
            HelpName = "CARD CARD",
            Arity = new ArgumentArity(0, 2),
            AllowMultipleArgumentsPerToken = true,
        };
        var html = SharedOptions.Text(
            "--html",
            "FILE",
            "Where to save the page; if you leave it out, <scenario>-cards.html in the current folder."
        );
        var output = SharedOptions.Text("--out", "FILE", "Also save the results as JSON, to create the page from them later.");
        var table = SharedOptions.Text("--table", "FILE", "Create the page from results saved with --out, without simulating.");
        var forSite = SharedOptions.Text(
            "--for-site",
            "FILE",
            "Instead of a page, save the results that the web site is built with, as explain --save does."
        );
        var save = SharedOptions.Flag("--save", "Save the results next to the scenario, so that nobody waits for them again.");
        var force = SharedOptions.Force();
        var full = SharedOptions.Flag("--full", "Also print the exact terms of each comparison.");
        var fresh = SharedOptions.Fresh();
        var command = new Command(
            "cards",
            "For teaching: switch textbook explanations (cards) on and off and see what changes. Saves a page for the class with an essay plan and a lesson."
        )
        {
            file,
            all,
            compare,
            runs,
            seed,
            threads,
            fresh,
            save,
            table,
            output,
            html,
            forSite,
            force,
            full,
            progress,
            json,
        };
        command.SetAction(
            async (parse, cancel) =>
            {
                var studied = StudyInput.NoEdition(parse.GetValue(file)!);
                var scenario = ScenarioFile.Load(studied);
                var cards = scenario.Cards;
                if (scenario.Question is null || cards.IsEmpty)
                    throw new UsageException(
                        $"{scenario.Name} has no {(scenario.Question is null ? "question" : "cards")}. Add them to the scenario: see docs/reference/scenario-files.md."
                    );
                var two = Two(parse.GetValue(compare) ?? [], cards);
                var site = parse.GetValue(forSite) is { } wanted ? terminal.Files.EnsureWritable(wanted, parse.GetValue(force)) : null;
                var unnamed = parse.GetValue(html) is null;
                var page =
                    (two is not null || site is not null) && unnamed
                        ? null
                        : terminal.Files.EnsureWritable(
                            parse.GetValue(html) ?? $"{SafeFileSaver.NameOf(parse.GetValue(file)!)}-cards.html",
                            parse.GetValue(force),
                            unnamed
                        );
                if (parse.GetValue(save) && (two is not null || parse.GetValue(table) is not null || site is not null))
                    throw new UsageException("--save simulates every card. Leave out --compare, --table and --for-site.");
                string[] tables =
                [
                    .. new[] { parse.GetValue(output), parse.GetValue(save) ? SavedCards.PathOf(studied) : null }.OfType<string>(),
                ];
                foreach (var kept in tables)
                    terminal.Files.EnsureWritable(kept, parse.GetValue(force));
                var runner = StudyOptions.Storing(terminal, new LocalRunner(parse.GetValue(threads)), parse.GetValue(fresh));
                var lesson = page is null ? new([]) : ForTheLesson(parse.GetValue(file)!, cards);
                var fromTheRecord = new CaseAnswer(parse.GetValue(file)!, scenario, cancel);
                terminal.SayAll(fromTheRecord.Notices);
                var watch = Stopwatch.StartNew();
                CardTable answer;
                string made;
                var isSaved = false;
                if (parse.GetValue(table) is { } there)
                {
                    var text = await File.ReadAllTextAsync(there, cancel);
                    (answer, studied) = await Read(text, scenario, studied);
                    scenario = answer.Scenario;
                    made = CommandOf(studied, answer.IsFull, [], answer.Runs, answer.Seed);
                }
                else
                {
                    var settings =
                        parse.GetValue(all) ? CardStudy.All(cards.Length)
                        : two is var (a, b) && page is null ? CardStudy.Two(cards.Length, a, b)
                        : CardStudy.OneByOne(cards.Length);
                    using var teller = RunProgressDisplay.Of(terminal, parse.GetValue(progress));
                    var saved =
                        parse.GetValue(fresh) || parse.GetValue(save)
                            ? null
                            : await SavedCards.Find(studied, scenario, terminal.Say, cancel);
                    var isOfTheseRuns =
                        saved is { IsComplete: true } && (saved.Seed, saved.Runs) == (parse.GetValue(seed), parse.GetValue(runs));
                    saved = isOfTheseRuns ? saved!.Only(settings, late: page is not null) : null;
                    isSaved = saved is not null;
                    answer = saved
                        ?? await Cards.Play(
                            scenario,
                            settings,
                            page is not null,
                            parse.GetValue(seed),
                            parse.GetValue(runs),
                            Others(parse.GetValue(runs)),
                            runner,
                            teller,
                            cancel
                        );
                    made = CommandOf(
                        parse.GetValue(file)!,
                        parse.GetValue(all) || answer.Settings.Length > CardStudy.OneByOne(cards.Length).Length,
                        page is null ? parse.GetValue(compare)! : [],
                        answer.Runs,
                        answer.Seed
                    );
                }
                answer = answer with
                {
                    Judgement = fromTheRecord.Opening,
                    ModelLimits = scenario.RealSeats is null ? null : fromTheRecord.ModelLimits,
                };
                ImmutableArray<string> colophon =
                [
                    made,
                    $"{Figures.Count(answer.Histories)} runs in {Figures.Count(answer.Settings.Length)} settings, seed {answer.Seed.ToString(CultureInfo.InvariantCulture)}; ranges are 95% intervals.",
                    $"Scenario \"{scenario.Name}\"{(scenario.Digest.Length > 0 ? $", digest {scenario.Digest}" : "")}; fingerprint with all cards on {answer[answer.AllOn]?.Fingerprint.ToString() ?? "none"}.",
                    ProgramVersion.Line,
                ];
                var provisions = Explain.Provisions(scenario);
                var data = CardJson.Of(answer, ProgramVersion.Line, made);
                if (parse.GetValue(json))
                    terminal.Write(data);
                else
                {
                    var report =
                        two is var (first, second) && answer.Pair(first, second) is not null
                            ? CardReport.OfTwo(answer, first, second, colophon, provisions)
                            : CardReport.Of(answer, colophon, provisions);
                    terminal.Show(parse.GetValue(full) ? report : ReportShortener.Of(report));
                    if (answer.IsComplete && parse.GetValue(table) is null)
                        await SayWhatIsNotTheJob(answer, isSaved ? studied : null, runner, cancel);
                    if (answer.ModelLimits is { } limits)
                        terminal.Prose($"\n{limits}\n");
                }
                var files = new OutputFiles(terminal, answer.IsComplete);
                foreach (var keep in tables)
                    files.Write(keep, () => JsonChecksum.AddTo(data.ToJsonString(Readable)) + "\n", parse.GetValue(force));
                if (
                    page is not null
                    && files.Write(page, () => CardPage.Of(answer, colophon, lesson, provisions), parse.GetValue(force), unnamed)
                        is { } written
                )
                    terminal.Say($"Saved the page with switches, essay plan and lesson: {written}");
                terminal.Say(
                    parse.GetValue(table) is { } filled ? $"{Figures.Count(answer.Histories)} runs, read from {filled}."
                    : isSaved ? $"{SimulationResults.WereSaved}\nTo run it again: {made} --fresh"
                    : $"{answer.Histories} runs in {watch.Elapsed.TotalSeconds:0.0} s; {runner.Stored} of them were already stored."
                );
                if (site is not null && answer.IsComplete)
                {
                    using var teller = RunProgressDisplay.Of(terminal, parse.GetValue(progress));
                    var (fit, notice) = FitFile.Find(studied, scenario);
                    if (notice is not null)
                        terminal.Say(notice);
                    var frame = new Frame(ProgramVersion.Line, made, provisions);
                    var scenes = ScenesFile.Beside(studied, scenario);
                    var results = await PrecomputedResults.Make(
                        scenario,
                        fit,
                        scenes,
                        answer.Seed,
                        answer.Runs,
                        frame,
                        runner,
                        teller,
                        cancel
                    );
                    files.Write(site, results.ToJson, parse.GetValue(force));
                }
                if (answer.IsComplete)
                    return files.End(ExitCode.Done);
                terminal.Say(
                    $"Stopped early: the answer uses only the {Figures.Count(answer.Settings.Length)} settings that were finished."
                );
                return ExitCode.Cancelled;
            }
        );
        return command;
    }

    private async Task SayWhatIsNotTheJob(CardTable answer, string? savedBeside, IEnsembleRunner runner, CancellationToken cancel)
    {
        var (scenario, set) = (answer.Scenario, new EnsembleSet());
        foreach (var card in scenario.Cards)
        {
            if (JobComparison.Of(scenario, scenario.RealSeats, card.Change) is not { } job)
                continue;
            var plan = RunOutcomes.Plan(scenario, job.Change, answer.Seed, 0, answer.Runs);
            var runs = savedBeside is null ? null : await SavedCards.RunsOf(savedBeside, plan, terminal.Say, cancel);
            runs ??= (await SimulationResults.Simulate([plan], set, runner, null, cancel))[plan.WorldName];
            cancel.ThrowIfCancellationRequested();
            terminal.Prose($"\nWithout \"{card.Name}\": {job.Beside(scenario, runs)}\n");
        }
    }

    // A table that was saved before the folder had a recorded start is of the scenario's own file.
    private static async Task<(CardTable Table, string File)> Read(string text, Scenario scenario, string name)
    {
        try
        {
            return (await Cards.Read(text, scenario), name);
        }
        catch (ResultException) when (ScenarioFile.WithoutRecordedStart(name) is var file && file != name)
        {
            return (await Cards.Read(text, ScenarioFile.Load(file)), file);
        }
    }

    private static LessonMaterial ForTheLesson(string scenario, ImmutableArray<Card> cards)
    {
        try
        {
            var material = Claims.Kept(scenario, read: null)?.ForLesson(cards) ?? new(Cards.ClaimsOf(cards, ledger: null));
            return material with { HasChapters = NamedChapters.Find(scenario) is not null };
        }
        catch (ArgumentException e) when (e.ParamName is null)
        {
            throw new UsageException($"{e.Message} See them: apparat claims {scenario}");
        }
    }

    private static (int First, int Second)? Two(string[] names, ImmutableArray<Card> cards)
    {
        if (names.Length == 0)
            return null;
        if (names.Length != 2 || names[0] == names[1])
            throw new UsageException($"--compare takes two cards. Cards: {string.Join("; ", cards.Select(c => c.Name))}.");
        return (Place(names[0]), Place(names[1]));

        int Place(string name) =>
            cards.ToList().FindIndex(c => c.IsCalled(name)) is >= 0 and var i
                ? i
                : throw new UsageException($"There is no card \"{name}\". Cards: {string.Join("; ", cards.Select(c => c.Name))}.");
    }

    private static int Others(int runs) => Math.Max(1, runs / 4);

    private static string CommandOf(string file, bool all, string[] compare, int runs, ulong seed)
    {
        var words = new List<string> { "apparat", "cards", file };
        if (all)
            words.Add("--all");
        if (compare.Length > 0)
            words.AddRange(["--compare", .. compare.Select(c => $"\"{c}\"")]);
        words.AddRange(["--runs", runs.ToString(CultureInfo.InvariantCulture), "--seed", seed.ToString(CultureInfo.InvariantCulture)]);
        return string.Join(' ', words);
    }
}
