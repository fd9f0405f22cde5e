using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat run</c>: simulates a scenario many times, prints how often each outcome happens, and writes a result folder.</summary>
internal sealed class RunCommand(Terminal terminal)
{
    public Command Make()
    {
        var (file, json, seed, threads, set, with) = (
            SharedOptions.Scenario(),
            SharedOptions.Json(),
            SharedOptions.Seed(),
            SharedOptions.Threads(),
            SharedOptions.Set(),
            SharedOptions.With()
        );
        var (progress, force, assert) = (SharedOptions.Progress(), SharedOptions.Force(), SharedOptions.Assert());
        var account = AccountOption.Make();
        var runs = SharedOptions.Runs(1000, "Number of runs; with --design, for each row of the file.");
        var output = SharedOptions.Text(
            "--out",
            "DIR",
            "The folder for the results. If you leave it out, Apparat creates one in out/, named after the scenario, seed and number of runs."
        );
        var noFiles = SharedOptions.Flag("--no-files", "Print the results only; save no files.");
        var slice = SharedOptions.Text(
            "--slice",
            "K/N",
            "Do only part K of N, for example on one of several computers. Combine the parts with apparat merge."
        );
        var design = SharedOptions.Text(
            "--design",
            "FILE",
            "A CSV file with one column per parameter or clause and one row per setting to try, with values as for --set."
        );
        var turns = SharedOptions.Number("--turns", 0, 100, "Save every time step of the first N runs, in the table turns.");
        var acts = SharedOptions.AtLeast(
            0,
            SharedOptions.Value<int>("--acts", "N", "Save everything that happens in the first N runs, in the table acts.")
        );
        var until = SharedOptions.Value<double?>(
            "--until",
            "W",
            "Go on until every percentage is this precise: plus or minus W, such as 0.01 for one percentage point."
        );
        until.Validators.Add(result =>
        {
            if (
                result.Tokens is [var token]
                && double.TryParse(token.Value, CultureInfo.InvariantCulture, out var w)
                && !(w is > 0 and < 0.5)
            )
                result.AddError("--until must be between 0 and 0.5, such as 0.01 for one percentage point.");
        });
        var atMost = SharedOptions.Number("--at-most", 1, 100_000, "With --until: stop after this number of runs.");
        var cluster = new ClusterOptions(terminal);
        var command = new Command(
            "run",
            "Simulate a scenario many times. Prints how often each outcome happens and saves every run in a results folder."
        )
        {
            file,
            account,
            runs,
            seed,
            output,
            noFiles,
            force,
            threads,
            slice,
            set,
            with,
            design,
            turns,
            acts,
            until,
            atMost,
            assert,
            progress,
            json,
        };
        command.SetAction(
            async (parse, cancel) =>
            {
                if (parse.GetValue(until) is not null && (parse.GetValue(slice) ?? parse.GetValue(design)) is not null)
                    throw new UsageException("--until cannot be combined with --slice or --design. Use --runs instead.");
                var (model, edits) = StudyInput.Find(parse.GetValue(file)!, parse.GetValue(account), terminal.Say);
                var order = new RunOrder
                {
                    Slice = SharedOptions.Slice(parse.GetValue(slice)),
                    Source = ScenarioFile.LoadSource(model),
                    With = [.. edits, .. ScenarioFile.Changes(parse.GetValue(with) ?? [])],
                    Set = [.. parse.GetValue(set) ?? []],
                    Design = parse.GetValue(design) is { } points ? Design.Read(points) : null,
                    Seed = parse.GetValue(seed),
                    Runs = parse.GetValue(until) is null ? parse.GetValue(runs) : parse.GetValue(atMost),
                    Until = parse.GetValue(until),
                    TurnsOf = parse.GetValue(turns),
                    ActsOf = parse.GetValue(acts),
                };
                if (order.Numbers().IsEmpty)
                    throw new UsageException(
                        $"There are {order.Runs} runs: slice {order.Slice} is empty. Give at most as many slices as runs."
                    );
                ImmutableArray<ResultAssertion> assertions = [.. (parse.GetValue(assert) ?? []).Select(ResultAssertion.Read)];
                var scenario = order.Source.Scenario;
                var changed = StudyInput.Amend(scenario, ScenarioFile.Change(scenario, order.With, order.Set), terminal.Say);
                terminal.SayAll(RetiredParameters.NoticesFor(changed));
                ResultAssertion.Know(
                    assertions,
                    [
                        .. scenario
                            .Outcomes.SelectMany(o =>
                                scenario.Cast.Contenders.Select(c => Statement.Of(o, scenario[c])).Append(Statement.OfSomeone(o, scenario))
                            )
                            .Select(s => s.Text),
                    ]
                );
                var folder = parse.GetValue(noFiles) ? null : parse.GetValue(output) ?? Place(order);
                // On a busy machine, saving the finished runs can take many seconds.
                if (folder is not null)
                    CancelSignalHandler.Allow(TimeSpan.FromMinutes(1));
                var watch = Stopwatch.StartNew();
                RunSummary summary;
                string? lost = null;
                try
                {
                    using var teller = RunProgressDisplay.Of(terminal, parse.GetValue(progress));
                    var runner = cluster.Runner(parse.GetValue(threads));
                    summary = await Simulate.Run(order, folder, parse.GetValue(force), runner, parse.GetValue(threads), teller, cancel);
                }
                catch (ResultsLostException e)
                {
                    (summary, lost) = (e.Summary, e.Message);
                }
                if (parse.GetValue(json))
                    terminal.Write(ToJson(order, summary));
                else
                    terminal.Show(ToReport(order, summary, changed.ReplayUntil));
                terminal.Say(
                    $"{summary.Runs} runs in {watch.Elapsed.TotalSeconds:0.0} s{(summary.Folder is null ? "" : $", written to {summary.Folder}")}"
                );
                if (lost is not null)
                    terminal.Say($"apparat: {lost}");
                if (!summary.IsComplete)
                {
                    terminal.Say(
                        $"Stopped early: the {summary.Runs} finished runs are {(summary.Folder is null ? "counted above" : "kept")}."
                    );
                    return ExitCode.Cancelled;
                }
                var holds = summary.Worlds.All(w =>
                    ResultAssertion.AllHold(terminal, assertions, w.Shares.ToDictionary(s => s.Statement, s => s.Share.Value))
                );
                if (!summary.IsPrecise)
                    terminal.Say(
                        $"apparat: after {summary.Runs} runs the results are still less precise than {order.Until}. Raise --at-most."
                    );
                return lost is not null ? ExitCode.WrongUse
                    : !holds ? ExitCode.Findings
                    : !summary.IsPrecise ? ExitCode.Imprecise
                    : ExitCode.Done;
            }
        );
        return cluster.AddTo(command);
    }

    // A name that tells what is in it; changes and designs, which are too long to tell, by their hash.
    private static string Place(RunOrder order)
    {
        var name = $"{order.Source.Name}-seed{order.Seed}-runs{order.Runs}";
        var changes = string.Join(
            '\n',
            order.With.Concat(order.Set).Append(order.Design?.Text ?? "").Append(order.Until?.ToString(CultureInfo.InvariantCulture) ?? "")
        );
        if (changes.Trim('\n').Length > 0)
            name += $"-{Fingerprint.Of(changes).ToString()[..8]}";
        if (order.Slice is { } s)
            name += $"-slice{s.Number}of{s.Of}";
        return $"out/{name}";
    }

    private static Report ToReport(RunOrder order, RunSummary summary, DateOnly? realSeats)
    {
        var scenario = order.Source.Scenario;
        var sections = summary.Worlds.Select(
            (w, i) =>
                new Section(
                    $"world-{i + 1}",
                    $"{(order.Design is null ? "Version: " : Point(order.Design, i))}{w.Version}: {w.Runs} runs",
                    [.. w.Deeds.Select(d => new Paragraph(d.Text)), .. Tables(scenario, w)]
                )
        );
        return new(
            scenario.Name,
            [
                Finding(order, summary),
                $"{summary.Runs} runs with random seed {order.Seed}{(order.Slice is { } s ? $", slice {s}" : "")}, from {scenario.Calendar.From:yyyy-MM-dd} to {scenario.Calendar.Until:yyyy-MM-dd}{(realSeats is { } day ? $", with the real seats until {day:yyyy-MM-dd}" : "")}. These results follow from assumed inputs; the model has not been fitted to real data.",
            ],
            [.. sections],
            [.. Unplayed(NotPlayed.In(scenario)), $"Fingerprint {summary.Fingerprint}. {ProgramVersion.Line}"]
        );
    }

    private static string Finding(RunOrder order, RunSummary summary)
    {
        if (summary.Runs == 0)
            return "No run was finished.";
        var scenario = order.Source.Scenario;
        var shares = summary.Worlds.Where(w => w.Runs > 0).SelectMany(w => w.Shares).ToLookup(s => s.Statement, s => s.Share);
        if (MainOutcome(scenario, shares) is not { } main || !shares.Contains(main.Text))
            return "The runs show no winner or loser, because this scenario names no outcome for anyone.";
        var (least, most) = (shares[main.Text].MinBy(s => s.Value)!, shares[main.Text].MaxBy(s => s.Value)!);
        var said =
            $"In the model{(order.With.Concat(order.Set).Any() ? " with your changes" : "")}, {main.Sentence} at the end {Figures.InHundredNamed(most)}";
        return order.Design is null ? $"{said}."
            : least.Value < most.Value
                ? $"{said} with the setting that favours this most. With the one that favours it least, it happens {Figures.InHundred(least)}."
            : $"{said}, with every setting tried.";
    }

    // Without a question, the first outcome stands in, said of the person for whom it holds most often.
    private static Statement? MainOutcome(Scenario scenario, ILookup<string, Estimate> shares) =>
        scenario.Outcomes.IsEmpty ? null
        : scenario.Question is not null ? Counterfactual.About(scenario, null)
        : scenario
            .Cast.Contenders.Select(c => Statement.Of(scenario.Outcomes[0], scenario[c], scenario))
            .MaxBy(s => shares[s.Text].Sum(share => share.Value));

    private static IEnumerable<string> Unplayed(ImmutableArray<NotPlayed> all) =>
        all.IsEmpty ? [] : all.Select(n => n.Text).Prepend(NotPlayed.Heading);

    private static string Point(Design design, int i) =>
        $"Point {i + 1} ({string.Join(", ", design.Headings.Zip(design.Points[i]).Where(c => c.Second.Length > 0).Select(c => $"{c.First}={c.Second}"))}): ";

    private static IEnumerable<ReportBlock> Tables(Scenario scenario, WorldSummary world)
    {
        yield return scenario.Outcomes.IsEmpty
            ? new Paragraph(
                scenario.Cast.Contenders.IsEmpty
                    ? $"This scenario has no contenders, so there is nothing to count. {OwnRules.NeedPeople(scenario)}"
                    : Counterfactual.NoOutcomes
            )
            : new Table(
                $"How often each outcome holds on {scenario.Calendar.Until:yyyy-MM-dd} (% of runs, with Wilson's 95% interval)",
                [new("outcome"), new("% of runs", IsNumber: true), new("in words")],
                [.. world.Shares.Select(s => Cell.Row(s.Statement, s.Share, Sentence(scenario, s.Statement)))]
            );
        if (!world.Means.IsEmpty)
        {
            yield return new Table(
                $"Average on {scenario.Calendar.Until:yyyy-MM-dd}, with its 95% interval",
                [new("measure"), new("of"), new("average", IsNumber: true), new("unit")],
                [.. world.Means.Select(m => Cell.Row(m.Measure, m.Person, new Cell(Mean(m.Mean), m.Mean), m.Unit))]
            );
        }
    }

    private static string Sentence(Scenario scenario, string statement) =>
        scenario
            .Outcomes.SelectMany(o =>
                scenario.Cast.Contenders.Select(c => Statement.Of(o, scenario[c], scenario)).Append(Statement.OfSomeone(o, scenario))
            )
            .FirstOrDefault(s => s.Text == statement)
            ?.Sentence
        ?? "";

    private static string Mean(Estimate mean) =>
        mean.IsDefined ? $"{mean.Value:0.000} ({mean.Low:0.000} to {mean.High:0.000})" : "not defined";

    private static JsonObject ToJson(RunOrder order, RunSummary summary) =>
        new()
        {
            ["schema"] = "apparat/run/1",
            ["scenario"] = order.Source.Scenario.Name,
            ["scenario_digest"] = order.Source.Scenario.Digest,
            ["seed"] = order.Seed,
            ["runs"] = summary.Runs,
            ["slice"] = order.Slice?.ToString(),
            ["is_complete"] = summary.IsComplete,
            ["is_precise"] = order.Until is null ? null : summary.IsPrecise,
            ["calibrated"] = false,
            ["fingerprint"] = summary.Fingerprint.ToString(),
            ["folder"] = summary.Folder,
            ["not_played"] = NotPlayed.ToJson(NotPlayed.In(order.Source.Scenario)),
            ["worlds"] = new JsonArray([
                .. summary.Worlds.Select(
                    (w, i) =>
                        new JsonObject
                        {
                            ["point"] = order.Design is null ? null : i + 1,
                            ["world"] = w.World,
                            ["runs"] = w.Runs,
                            ["deeds"] = DeedAnalysisOutput.ToJson(w.Deeds),
                            ["shares"] = new JsonArray([
                                .. w.Shares.Select(s => new JsonObject
                                {
                                    ["statement"] = s.Statement,
                                    ["share"] = JsonRenderer.Of(s.Share),
                                }),
                            ]),
                            ["means"] = new JsonArray([
                                .. w.Means.Select(m => new JsonObject
                                {
                                    ["measure"] = m.Measure,
                                    ["person"] = m.Person.Length == 0 ? null : m.Person,
                                    ["unit"] = m.Unit,
                                    ["mean"] = JsonRenderer.Of(m.Mean),
                                }),
                            ]),
                        }
                ),
            ]),
        };
}
