using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat decided</c>: when was it decided?</summary>
internal sealed class DecidedCommand(Terminal terminal)
{
    public Command Make()
    {
        var study = new StudyOptions(
            terminal,
            new DecidedSizes().Runs,
            "Number of runs for each month examined. Each turning point found is tested with the same number of new runs. By default the runs stop when each share is within five points."
        )
        {
            CanStopEarly = true,
        };
        var on = SharedOptions.Text(
            "--on",
            "OUTCOME(X)",
            "The outcome to ask about, such as \"rules(someone)\"; if you leave it out, the scenario's main outcome."
        );
        var run = SharedOptions.AtLeast(
            0,
            SharedOptions.Value<int?>(
                "--run",
                "K",
                "Follow this simulated run, counted from 0; by default the one that apparat tell picks."
            )
        );
        var step = SharedOptions.Number(
            "--step",
            1,
            new DecidedSizes().Step,
            "Examine every N-th month, and every month where the probability jumps."
        );
        var turns = SharedOptions.Number("--turns", 1, new DecidedSizes().TurningPoints, "Number of turning points to show.");
        var moves = SharedOptions.Number(
            "--moves",
            0,
            new DecidedSizes().Searched,
            "Number of turning points for which to show what each person could still have changed."
        );
        var command = new Command(
            "decided",
            "Show when the outcome of one simulated run was decided: its probability month by month, the turning points, and what people could still have changed at each."
        );
        var saved = new SavedFitOption(terminal);
        study.AddTo(command);
        command.AddOptions(on, run, step, turns, moves, saved.Prior);
        command.SetAction(
            async (parse, cancel) =>
            {
                var scenario = study.Load(parse);
                var sizes = new DecidedSizes
                {
                    Runs = parse.GetValue(study.Runs),
                    Step = parse.GetValue(step),
                    TurningPoints = parse.GetValue(turns),
                    Searched = parse.GetValue(moves),
                    TriesDeeds = true,
                    StopsEarly = study.StopsEarly(parse),
                };
                var (name, isAsFiled) = (parse.GetValue(study.Scenario)!, study.IsAsFiled(parse));
                var fit = parse.GetValue(run) is null ? saved.Find(parse, name, scenario, isAsFiled) : null;
                scenario = fit?.Best(scenario) ?? scenario;
                var picked =
                    isAsFiled && parse.GetValue(run) is null
                        ? await ChronicleStart.Of(name, scenario, null, parse.GetValue(study.Seed), null, cancel)
                        : null;
                terminal.SayAll(picked?.Notices ?? []);
                var k = parse.GetValue(run) ?? picked?.Run ?? 0;
                var (answer, acts) = await study.Ask(parse, (runner, progress) =>
                    WhenDecided.Run(
                        scenario,
                        Counterfactual.About(scenario, parse.GetValue(on)),
                        k,
                        parse.GetValue(study.Seed),
                        sizes,
                        runner,
                        progress,
                        cancel
                    )
                );
                var again = study.CommandOf(
                    parse,
                    "decided",
                    [
                        "--on",
                        $"\"{answer.Statement}\"",
                        .. saved.Words(parse),
                        .. fit is null ? ["--run", $"{k}"] : Array.Empty<string>(),
                        .. new[] { ("--step", sizes.Step), ("--turns", sizes.TurningPoints), ("--moves", sizes.Searched) }.SelectMany(o =>
                            new[] { o.Item1, $"{o.Item2}" }
                        ),
                    ]
                );
                var report = DecidedReport.Of(
                    answer,
                    acts,
                    WhenDecided.DeedsSearched,
                    new Frame(ProgramVersion.Line, again, Explain.Provisions(scenario))
                );
                return study.Tell(parse, report, () => ToJson(answer, acts), answer.IsComplete);
            }
        );
        return command;
    }

    private static JsonObject ToJson(Decided a, IReadOnlyDictionary<Turn, ImmutableArray<string>> acts) =>
        new()
        {
            ["schema"] = "apparat/decided/1",
            ["scenario"] = a.Scenario.Name,
            ["scenario_digest"] = a.Scenario.Digest,
            ["statement"] = a.Statement,
            ["path"] = a.Path.Name,
            ["seed"] = a.Seed,
            ["is_complete"] = a.IsComplete,
            ["calibrated"] = false,
            ["points"] = new JsonArray([
                .. a.Points.Select(p => new JsonObject
                {
                    ["known_before"] = DateText.Iso(p.Day),
                    ["probability"] = JsonRenderer.Of(p.Value),
                }),
            ]),
            ["turning_points"] = new JsonArray([
                .. a.TurningPoints.Select(t => new JsonObject
                {
                    ["month"] = DateText.Iso(t.Day),
                    ["before"] = JsonRenderer.Of(t.Jump.Second),
                    ["with"] = JsonRenderer.Of(t.Jump.First),
                    ["change"] = JsonRenderer.Of(t.Jump.Change),
                    ["acts"] = new JsonArray([.. (acts.TryGetValue(t.Turn, out var told) ? told : [])]),
                }),
            ]),
            ["moves_searched"] = WhenDecided.DeedsSearched,
            ["moves"] = new JsonArray([
                .. a.Moves.Select(m => new JsonObject
                {
                    ["from"] = DateText.Iso(m.At.Day),
                    ["actor"] = m.Move.Actor,
                    ["move"] = m.Move.Text,
                    ["deed"] = (m.Move.Change as Intervention)?.Describe(a.Scenario),
                    ["without"] = JsonRenderer.Of(m.Effect.Second),
                    ["with"] = JsonRenderer.Of(m.Effect.First),
                    ["effect"] = JsonRenderer.Of(m.Effect.Change),
                    ["tried"] = m.Searched,
                    ["passport"] = Passports.ToJson(m.Passport),
                }),
            ]),
            ["cautions"] = StudyOptions.ToJson(a.Cautions),
        };
}
