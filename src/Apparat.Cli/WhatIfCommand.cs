using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Apparat.Answering;
using Apparat.English;
using Apparat.Model;
using Apparat.Reporting;
using Apparat.Simulation;
using Apparat.Site.Explaining;
using Apparat.WhatIfs;

namespace Apparat.Cli;

/// <summary><c>apparat what-if</c>: a menu of changes, and who wins after one of them.</summary>
internal sealed class WhatIfCommand(Terminal terminal)
{
    public const string Name = "what-if";

    private const int UsualRuns = 200;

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
    private readonly Option<string?> _progress = SharedOptions.Progress();
    private readonly Option<bool> _json = SharedOptions.Json();

    public Command Make()
    {
        var command = new Command(Name, "Choose one change from a menu, or ask in your own words, and see who wins in the model.")
        {
            _scenario,
            _choice,
            _runs,
            _seed,
            _threads,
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

    private async Task<int> Run(ParseResult parse, CancellationToken cancel)
    {
        var (name, typed) = (parse.GetValue(_scenario)!, string.Join(' ', parse.GetValue(_choice) ?? []).Trim());
        var scenario = ScenarioFile.Load(name);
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
            Offer(
                parse,
                menu,
                [.. reading.Instead.Select(other => new OfferedWhatIf("The nearest that it can play", other))],
                reading.Says
            );
            return ExitCode.BadInput;
        }
        var (before, after) = await Play(parse, scenario, ScenarioFile.Change(scenario, [reading.Change], []), cancel);
        Tell(parse, scenario, question, reading, before, after);
        return ExitCode.Done;
    }

    private void Offer(ParseResult parse, ImmutableArray<OfferedWhatIf> menu, ImmutableArray<OfferedWhatIf> offered, string refusal)
    {
        var numbers = menu.Index().ToDictionary(entry => entry.Item.Question, entry => (int?)entry.Index + 1);
        if (parse.GetValue(_json))
        {
            var entries = Terminal.List(
                offered,
                entry => new JsonObject
                {
                    ["number"] = numbers.GetValueOrDefault(entry.Question),
                    ["group"] = entry.Group,
                    ["question"] = entry.Question,
                }
            );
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
            terminal.Prose(
                $"{group.Key}\n{string.Concat(group.Select(question => $"  {numbers.GetValueOrDefault(question), 2}  {question}\n"))}\n"
            );
        var first = offered.Select(entry => numbers.GetValueOrDefault(entry.Question)).FirstOrDefault(number => number is not null) ?? 1;
        terminal.Say($"Add a number, or words in quotation marks: apparat {Name} {parse.GetValue(_scenario)} {first}");
    }

    private async Task<(RunOutcomes Before, RunOutcomes After)> Play(
        ParseResult parse,
        Scenario scenario,
        Amendment? change,
        CancellationToken cancel
    )
    {
        var (seed, runs) = (parse.GetValue(_seed), parse.GetValue(_runs));
        EnsemblePlan[] plans = [RunOutcomes.Plan(scenario, null, seed, 0, runs), RunOutcomes.Plan(scenario, change, seed, 0, runs)];
        var versions = parse.GetResult(_runs) is null or { Implicit: true }
            ? await Saved(parse.GetValue(_scenario)!, scenario, plans[0], cancel)
            : [];
        using var teller = RunProgressDisplay.Of(terminal, parse.GetValue(_progress));
        var runner = StudyOptions.Storing(terminal, new LocalRunner(parse.GetValue(_threads)), fresh: false);
        foreach (
            var (version, endings) in await SimulationResults.Simulate(
                Array.FindAll(plans, plan => !versions.ContainsKey(plan.WorldName)),
                new(),
                runner,
                teller,
                cancel
            )
        )
            versions[version] = endings;
        cancel.ThrowIfCancellationRequested();
        return (versions[plans[0].WorldName], versions[plans[1].WorldName]);
    }

    // Results from a fit that passed have other inputs than new runs, so the two cannot be paired.
    private static async Task<Dictionary<string, RunOutcomes>> Saved(
        string name,
        Scenario scenario,
        EnsemblePlan unchanged,
        CancellationToken cancel
    )
    {
        if (PrecomputedResults.Read(name) is not { Runs: >= AnswerVariants.Thorough } known || known.Seed != unchanged.Seed)
            return [];
        var fit = Apparat.Fitting.FitFile.Find(name, scenario).Fit;
        return fit is not { Passed: true } && await known.For(scenario, fit, _ => [unchanged], cancel) is not null ? known.Versions : [];
    }

    private void Tell(ParseResult parse, Scenario scenario, string question, WhatIfReading reading, RunOutcomes before, RunOutcomes after)
    {
        var again =
            $"apparat compare {parse.GetValue(_scenario)} --with \"{reading.Change}\" --runs {after.Fates.Length} --seed {parse.GetValue(_seed)}";
        var view = new ChangeEffectWording(scenario, before, after).View(again);
        var answer = string.Join(' ', view.Story.Prepend(view.Headline));
        if (parse.GetValue(_json))
        {
            terminal.Write(
                new JsonObject
                {
                    ["schema"] = "apparat/what-if/1",
                    ["question"] = question,
                    ["change"] = reading.Change,
                    ["played"] = reading.Says,
                    ["answer"] = answer,
                    ["runs"] = view.Runs,
                    ["wins"] = Terminal.List(
                        after.WinsOfEach(scenario),
                        one => new JsonObject { ["name"] = scenario[one.Contender].Name, ["runs"] = one.Wins.Count }
                    ),
                }
            );
            return;
        }
        var basis =
            $"These are {Writing.Count(view.Runs, "run")} of a model with assumed inputs, from {Figures.Day(scenario.Calendar.From)} on. {SimulationWording.WinningIn(scenario)}";
        terminal.Paragraphs([question, reading.Says, answer, basis]);
        terminal.Say($"With intervals and tables: {again}");
    }
}
