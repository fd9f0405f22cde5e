using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat what-if</c>: a menu of changes, and who wins after one of them.</summary>
internal sealed class WhatIfCommand(Terminal terminal)
{
    public const string Name = "what-if";

    private readonly Argument<string> _scenario = SharedOptions.Scenario();
    private readonly Argument<string[]> _choice = new("choice")
    {
        Description = "A number from the menu, or your own words. Leave it out to see the menu.",
        Arity = ArgumentArity.ZeroOrMore,
    };
    private readonly Option<int> _runs = SharedOptions.Runs(
        WhatIfRequest.UsualRuns,
        "Number of runs for each of the two versions, unless they came with the scenario."
    );
    private readonly Option<ulong> _seed = SharedOptions.Seed();
    private readonly Option<int> _threads = SharedOptions.Threads();
    private readonly Option<bool> _fresh = SharedOptions.Fresh();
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
            _fresh,
            _progress,
            _json,
        };
        command.SetAction(Run);
        return command;
    }

    private static string FileOf(string name) =>
        ScenarioFile.WithoutRecordedStart(name) == name ? name : $"{name.TrimEnd('/', '\\')}/{Path.GetFileName(ScenarioFile.Find(name))}";

    private async Task<int> Run(ParseResult parse, CancellationToken cancel)
    {
        var request = new WhatIfRequest(parse.GetValue(_scenario)!, string.Join(' ', parse.GetValue(_choice) ?? []).Trim())
        {
            Seed = parse.GetValue(_seed),
            Runs = parse.GetResult(_runs) is null or { Implicit: true } ? null : parse.GetValue(_runs),
            IsFresh = parse.GetValue(_fresh),
        };
        WhatIfResult result;
        using (var progress = RunProgressDisplay.Of(terminal, parse.GetValue(_progress)))
            result = await new WhatIfPlayer(request, new(Runner) { Progress = progress }, cancel).Run();
        terminal.SayAll(result.Notices);

        if (result.Refusal is { } refusal)
        {
            Refuse(parse, result.Menu, refusal);
            return ExitCode.BadInput;
        }
        if (result.Played is { } played)
            Print(parse, result.Scenario, played);
        else
            Offer(parse, result.Menu, result.Menu, "");
        return ExitCode.Done;

        IEnsembleRunner Runner() => StudyOptions.Storing(terminal, new LocalRunner(parse.GetValue(_threads)), request.IsFresh);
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
            var entries = JsonArrays.Of(offered, entry => new JsonObject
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

    private void Print(ParseResult parse, Scenario scenario, PlayedWhatIf whatIf)
    {
        var (question, played, runs, wording, isShipped) = whatIf;
        var again =
            $"apparat compare {parse.GetValue(_scenario)} {played.OptionsFor(scenario)} --runs {runs.Fates.Length} --seed {parse.GetValue(_seed)}";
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
                    ["is_shipped"] = isShipped,
                    ["answer"] = answer,
                    ["runs"] = view.Runs,
                    ["wins"] = JsonArrays.Of(runs.WinsOfEach(scenario), one => new JsonObject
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
        if (isShipped)
            terminal.Say($"{SimulationResults.WereSaved} To run it again, add --fresh to your command.");
        terminal.Say($"With intervals and tables: {again}");
    }
}
