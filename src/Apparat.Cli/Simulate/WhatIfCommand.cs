using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat what-if</c>: a menu of changes, and who wins after one of them.</summary>
internal sealed class WhatIfCommand(Terminal terminal)
{
    public const string Name = "what-if";

    private const int UsualRuns = 200;

    // A small study gives each what-if about half of its runs.
    private const int FewestSaved = 2 * UsualRuns;

    private readonly Argument<string> _scenario = SharedOptions.Scenario();
    private readonly Argument<string[]> _choice = new("choice")
    {
        Description = "A number from the menu, or your own words. Leave it out to see the menu.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<int> _runs = SharedOptions.Runs(
        UsualRuns,
        "Number of runs for each of the two versions, unless they came with the scenario."
    );
    private readonly Option<ulong> _seed = SharedOptions.Seed();
    private readonly Option<int> _threads = SharedOptions.Threads();
    private readonly Option<bool> _fresh = SharedOptions.Fresh();
    private readonly Option<string?> _progress = SharedOptions.Progress();
    private readonly Option<bool> _json = SharedOptions.Json();

    private sealed record PairedRuns(RunOutcomes Before, RunOutcomes After, RunOutcomes? Later, string? BesideTheJob, bool IsShipped);

    public Command Make()
    {
        var command = new Command(Name, "Choose one change from a menu, or ask in your own words, and see who wins in the model.")
        {
            _scenario,
            _choice,
            _runs,
            _seed,
            _threads,
            _fresh,
            _progress,
            _json,
        };
        command.SetAction(Run);
        return command;
    }

    private static string Chosen(string typed, ImmutableArray<OfferedWhatIf> menu) =>
        !int.TryParse(typed, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? typed
            : menu.ElementAtOrDefault(number - 1)?.Question
                ?? throw new UsageException(
                    $"The menu has no number {number}. Choose 1 to {menu.Length}, or leave the number out to see them."
                );

    private static string FileOf(string name) =>
        ScenarioFile.WithoutRecordedStart(name) == name ? name : $"{name.TrimEnd('/', '\\')}/{Path.GetFileName(ScenarioFile.Find(name))}";

    private async Task<int> Run(ParseResult parse, CancellationToken cancel)
    {
        var (name, typed) = (parse.GetValue(_scenario)!, string.Join(' ', parse.GetValue(_choice) ?? []).Trim());
        var scenario = ScenarioFile.Load(StudyOptions.NoEdition(name));
        if (scenario.Question is null)
            throw new UsageException(
                "This scenario has no question, so nobody can win. Use apparat compare, and name an outcome with --on."
            );
        var menu = WhatIf.Menu(scenario);
        if (typed.Length == 0)
        {
            Offer(parse, menu, menu, "");
            return ExitCode.Done;
        }
        var question = Chosen(typed, menu);
        var reading = WhatIf.Read(scenario, question);
        if (reading.Change is null)
        {
            Refuse(parse, menu, reading);
            return ExitCode.BadInput;
        }
        var played = PeriodChange.Of(scenario, question, reading);
        Tell(parse, scenario, question, played, await Play(parse, scenario, played, cancel));
        return ExitCode.Done;
    }

    // A program gets the whole menu if nothing is near. A person is told where it is.
    private void Refuse(ParseResult parse, ImmutableArray<OfferedWhatIf> menu, WhatIfReading reading)
    {
        if (!reading.Instead.IsEmpty)
        {
            Offer(
                parse,
                menu,
                [.. reading.Instead.Select(other => new OfferedWhatIf("The nearest that it can play", other))],
                reading.Says
            );
        }
        else if (parse.GetValue(_json))
        {
            Offer(parse, menu, menu, reading.Says);
        }
        else
        {
            terminal.Paragraphs([reading.Says]);
            terminal.Say($"To see what it can play: apparat {Name} {parse.GetValue(_scenario)}");
        }
    }

    private void Offer(ParseResult parse, ImmutableArray<OfferedWhatIf> menu, ImmutableArray<OfferedWhatIf> offered, string refusal)
    {
        var numbers = menu.Index().ToDictionary(entry => entry.Item.Question, entry => (int?)entry.Index + 1);
        if (parse.GetValue(_json))
        {
            var entries = Terminal.List(offered, entry => new JsonObject
            {
                ["number"] = numbers.GetValueOrDefault(entry.Question),
                ["group"] = entry.Group,
                ["question"] = entry.Question,
            });
            terminal.Write(
                new JsonObject
                {
                    ["schema"] = "apparat/what-if-menu/1",
                    ["refusal"] = refusal,
                    ["entries"] = entries,
                }
            );
            return;
        }
        terminal.Paragraphs([refusal]);
        foreach (var group in offered.GroupBy(entry => entry.Group, entry => entry.Question))
            terminal.Prose($"{group.Key}\n{string.Concat(group.Select(Line))}\n");
        var first = offered.IsEmpty ? "1" : Choice(offered[0].Question);
        terminal.Say($"Add a number, or words in quotation marks: apparat {Name} {parse.GetValue(_scenario)} {first}");

        string Line(string question) =>
            numbers.GetValueOrDefault(question) is { } number ? $"  {number, 2}  {question}\n" : $"      {Choice(question)}\n";

        // An offer that is not in the menu is chosen by its words, which are found without their own quotation marks.
        string Choice(string question) =>
            numbers.GetValueOrDefault(question) is { } number ? $"{number}" : $"\"{question.Replace("\"", "", StringComparison.Ordinal)}\"";
    }

    private async Task<PairedRuns> Play(ParseResult parse, Scenario scenario, PeriodChange played, CancellationToken cancel)
    {
        var (runs, isFresh) = (parse.GetValue(_runs), parse.GetValue(_fresh));
        var (before, after) = (Plan(played.Baseline), Plan(played.Change));
        var saved = parse.GetResult(_runs) is null or { Implicit: true }
            ? await Saved(parse.GetValue(_scenario)!, before, after, cancel)
            : [];
        // Each changed run needs an unchanged one to be paired with.
        if (saved.TryGetValue(before.WorldName, out var baseline))
            runs = Math.Min(baseline.Fates.Length, saved.GetValueOrDefault(after.WorldName)?.Fates.Length ?? runs);
        var later = PeriodChange.FromTheLaterDay(scenario, played) is { } second ? Plan(second.Change) : null;
        var job = JobComparison.Of(scenario, played.Baseline, played.Change);
        EnsemblePlan?[] wanted = [Plan(played.Baseline), Plan(played.Change), later, job is null ? null : Plan(job.Change)];
        var missing = wanted.OfType<EnsemblePlan>().Where(plan => isFresh || !saved.ContainsKey(plan.WorldName)).ToArray();
        using var teller = RunProgressDisplay.Of(terminal, parse.GetValue(_progress));
        var runner = StudyOptions.Storing(terminal, new LocalRunner(parse.GetValue(_threads)), isFresh);
        var simulated = await SimulationResults.Simulate(missing, new(), runner, teller, cancel);
        cancel.ThrowIfCancellationRequested();
        return new(
            Outcomes(before),
            Outcomes(after),
            later is null ? null : Outcomes(later),
            job?.Beside(scenario, Outcomes(Plan(job.Change))),
            IsShipped: missing.Length == 0
        );

        EnsemblePlan Plan(Amendment? change) =>
            RunOutcomes.CountingSupporters(RunOutcomes.Plan(played.StartIn(scenario), change, parse.GetValue(_seed), 0, runs));

        RunOutcomes Outcomes(EnsemblePlan plan) => simulated.GetValueOrDefault(plan.WorldName) ?? saved[plan.WorldName];
    }

    // Results from a fit that passed have other inputs than new runs, so the two cannot be paired.
    private static async Task<Dictionary<string, RunOutcomes>> Saved(
        string name,
        EnsemblePlan before,
        EnsemblePlan after,
        CancellationToken cancel
    )
    {
        if (PrecomputedResults.Read(name) is not { Runs: >= FewestSaved } known || known.Seed != before.Seed)
            return [];
        var fit = known.FitOf(before.Scenario, FitFile.Unchecked(name)) ?? FitFile.Find(name, before.Scenario).Fit;
        EnsemblePlan[] probed = known.Versions.ContainsKey(after.WorldName) ? [before, after] : [before];
        return fit is not { Passed: true } && await known.Holds(before.Scenario, fit, probed, cancel) ? known.Versions : [];
    }

    private void Tell(ParseResult parse, Scenario scenario, string question, PeriodChange played, PairedRuns runs)
    {
        var again =
            $"apparat compare {parse.GetValue(_scenario)} {played.OptionsFor(scenario)} --runs {runs.After.Fates.Length} --seed {parse.GetValue(_seed)}";
        var wording = new ChangeEffectWording(scenario, runs.Before, runs.After, played.Baseline)
        {
            Later = runs.Later,
            BesideTheJob = runs.BesideTheJob,
        };
        var view = wording.View(again);
        var answer = string.Join(' ', view.Story.Prepend(view.Headline));
        if (parse.GetValue(_json))
        {
            terminal.Write(
                new JsonObject
                {
                    ["schema"] = "apparat/what-if/1",
                    ["scenario_file"] = FileOf(parse.GetValue(_scenario)!),
                    ["question"] = question,
                    ["change"] = played.Words,
                    ["played"] = played.Says,
                    ["from"] = DateText.Iso(played.Baseline?.Until ?? scenario.Calendar.From),
                    ["is_shipped"] = runs.IsShipped,
                    ["answer"] = answer,
                    ["runs"] = view.Runs,
                    ["wins"] = Terminal.List(runs.After.WinsOfEach(scenario), one => new JsonObject
                    {
                        ["name"] = scenario[one.Contender].Name,
                        ["runs"] = one.Wins.Count,
                    }),
                    ["supporters"] = wording.Supporters?.ToJson("percent", "percent_unchanged") ?? [],
                }
            );
            return;
        }
        terminal.Paragraphs([question, played.Says, answer]);
        if (wording.Supporters is { } table)
            terminal.Prose($"{table.Caption}\n{table.ToText(terminal.Fit(TextRenderer.Usual))}\n");
        terminal.Paragraphs([view.Basis]);
        if (runs.IsShipped)
            terminal.Say($"{PrecomputedResults.Origin} To run it again, add --fresh to your command.");
        terminal.Say($"With intervals and tables: {again}");
    }
}
