using System.Globalization;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat responsible</c>: who was responsible for a vote.</summary>
internal sealed class ResponsibleCommand(Terminal terminal)
{
    public Command Make()
    {
        var (file, json, seed, set, with) = (
            SharedOptions.Scenario(),
            SharedOptions.Json(),
            SharedOptions.Seed(),
            SharedOptions.Set(),
            SharedOptions.With()
        );
        var run = SharedOptions.AtLeast(
            0,
            SharedOptions.Value<int?>(
                "--run",
                "K",
                "Look at the votes of this simulated run, counted from 0; if you leave it out, at the votes on record."
            )
        );
        var division = SharedOptions.Text(
            "--division",
            "DATE|N",
            "Look at one vote: by date if it is on record (add /2 for the second vote of that day), by number in a simulated run."
        );
        var votes = SharedOptions.Text(
            "--votes",
            "FILE",
            $"A CSV file of votes to use instead of the scenario's {Responsible.RecordFile}. Columns: date, body, question, for, against."
        );
        var majority = new Option<string>("--needed")
        {
            Description = "The majority needed where the record does not say: half, two thirds, or a number of votes.",
            DefaultValueFactory = _ => "half",
            HelpName = "RULE",
        };
        var on = SharedOptions.Text(
            "--on",
            "OUTCOME(X)",
            "With --run: the outcome for which deeds and single votes may be responsible. The default is the main outcome."
        );
        var command = new Command(
            "responsible",
            "Show who was responsible for the result of a vote, and how far (degree of responsibility). Works for votes on record and for votes in a simulated run."
        )
        {
            file,
            division,
            run,
            on,
            votes,
            majority,
            seed,
            set,
            with,
            json,
        };
        command.SetAction(
            (parse, cancel) =>
            {
                var name = parse.GetValue(file)!;
                var asked = parse.GetValue(division);
                var frame = new Frame(ProgramVersion.Line, CommandOf(), ImmutableDictionary<string, string>.Empty);
                return Task.FromResult(parse.GetValue(run) is { } k ? Simulated(k) : Recorded());

                int Simulated(int k)
                {
                    var scenario = ScenarioFile.Amended(
                        ScenarioFile.Load(name),
                        ScenarioFile.Changes(parse.GetValue(with) ?? []),
                        parse.GetValue(set) ?? []
                    );
                    var all = Responsible.Simulated(scenario, parse.GetValue(seed), k);
                    if (asked is null)
                        return Tell(
                            ResponsibilityReport.OfHistory(scenario.Name, k, all, frame),
                            all.Select(ToJson),
                            Decisions(scenario, k, null)
                        );
                    var one = all.FirstOrDefault(d => $"{d.Number}" == asked)
                        ?? throw new UsageException($"Run {k} has no vote \"{asked}\". Use a number from 1 to {all.Length}.");
                    return Tell(ResponsibilityReport.OfSimulated(k, one, frame), [ToJson(one)], Decisions(scenario, k, one.Number));
                }

                (Section, JsonObject)? Decisions(Scenario scenario, int k, int? vote)
                {
                    if (scenario.Deeds.IsEmpty && parse.GetValue(on) is null && (vote is null || scenario.Question is null))
                        return null;
                    var said = CompareCommand.About(scenario, parse.GetValue(on));
                    return DeedAnalysisOutput.Decisions(
                        scenario,
                        said,
                        new DeedResponsibility(scenario, said, parse.GetValue(seed), k),
                        vote,
                        cancel
                    );
                }

                int Recorded()
                {
                    if (parse.GetValue(with) is [_, ..] || parse.GetValue(on) is not null)
                        terminal.Say("--with and --on do not apply to the votes on record. Add --run 0 for a simulated run.");
                    var (needed, rule) = Rule(parse.GetValue(majority)!);
                    var table = parse.GetValue(votes)
                        ?? Responsible.FileOf(name)
                        ?? throw new UsageException(
                            $"This scenario has no recorded votes ({Responsible.RecordFile}). Add --run 0 for a simulated run, or give a file with --votes."
                        );
                    ImmutableArray<RecordedDivision> all;
                    try
                    {
                        all = Responsible.Recorded(table);
                    }
                    catch (FormatException e)
                    {
                        terminal.Say($"apparat: {e.Message}");
                        return ExitCode.BadInput;
                    }
                    if (asked is null)
                        return Tell(
                            ResponsibilityReport.OfRecord(ScenarioFile.Load(name).Name, all, needed, rule, frame),
                            all.Select(d => ToJson(d, needed))
                        );
                    var parts = asked.Split('/');
                    var day = SharedOptions.Day(parts[0])!.Value;
                    var nth =
                        parts.Length == 1 ? 1
                        : int.TryParse(parts[1], CultureInfo.InvariantCulture, out var n) ? n
                        : 0;
                    var sameDay = all.Where(d => d.Date == day).ToList();
                    if (nth < 1 || nth > sameDay.Count)
                        throw new UsageException(
                            sameDay.Count == 0
                                ? $"The record has no vote on {parts[0]}. It has votes on {string.Join(", ", all.Select(d => DateText.Iso(d.Date)).Distinct())}."
                                : $"The record has {sameDay.Count} vote{(sameDay.Count > 1 ? "s" : "")} on {parts[0]}. Write {parts[0]}/1 for the first."
                        );
                    return Tell(ResponsibilityReport.OfRecorded(sameDay[nth - 1], needed, rule, frame), [ToJson(sameDay[nth - 1], needed)]);
                }

                int Tell(Report report, IEnumerable<JsonObject> divisions, (Section Section, JsonObject Json)? decisions = null)
                {
                    if (parse.GetValue(json))
                        terminal.Write(
                            new JsonObject
                            {
                                ["schema"] = "apparat/responsible/1",
                                ["scenario"] = name,
                                ["run"] = parse.GetValue(run),
                                ["seed"] = parse.GetValue(run) is null ? null : parse.GetValue(seed),
                                ["divisions"] = new JsonArray([.. divisions]),
                                ["decisions"] = decisions?.Json,
                            }
                        );
                    else
                        terminal.Show(
                            decisions is var (section, _) ? report with { Sections = report.Sections.Insert(1, section) } : report
                        );
                    return ExitCode.Done;
                }

                string CommandOf()
                {
                    List<string> words = ["apparat", "responsible", name];
                    if (parse.GetValue(run) is { } k)
                        words.AddRange(["--run", $"{k}", "--seed", $"{parse.GetValue(seed)}"]);
                    else
                        words.AddRange([
                            .. parse.GetValue(votes) is { } table ? new[] { "--votes", table } : [],
                            "--needed",
                            $"\"{parse.GetValue(majority)}\"",
                        ]);
                    if (asked is not null)
                        words.AddRange(["--division", asked]);
                    if (parse.GetValue(on) is { } outcome)
                        words.AddRange(["--on", $"\"{outcome}\""]);
                    return string.Join(' ', words.Concat(StudyInput.Repeating(parse.GetValue(with), parse.GetValue(set))));
                }
            }
        );
        return command;
    }

    private static (Func<int, int> Needed, string Words) Rule(string text) =>
        text switch
        {
            "half" => (n => Majority.Simple.Needed(n), "more than half of those voting"),
            "two thirds" => (n => Majority.TwoThirds.Needed(n), "two thirds of those voting"),
            _ when int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var votes) && votes > 0 => (
                _ => votes,
                $"{votes} votes"
            ),
            _ => throw new UsageException($"\"{text}\" is not a majority. Write half, \"two thirds\", or a number of votes."),
        };

    private static JsonObject ToJson(RecordedDivision d, Func<int, int> needed) =>
        new()
        {
            ["date"] = DateText.Iso(d.Date),
            ["body"] = d.Body,
            ["question"] = d.Question,
            ["abstained"] = d.Abstained,
            ["needed_is_recorded"] = d.Needed is not null,
            ["note"] = d.Note,
            ["source"] = d.Source,
            ["confidence"] = d.Confidence,
            ["verdict"] = ToJson(d.Answerability(needed)),
            ["passport"] = d.Answerability(needed) is { } v
                ? Passports.ToJson(ResponsibilityReport.PassportOf($"{d.Body}: {d.Question}", v))
                : null,
        };

    private static JsonObject ToJson(SimulatedDivision d) =>
        new()
        {
            ["number"] = d.Number,
            ["date"] = DateText.Iso(d.Day),
            ["body"] = d.Body,
            ["text"] = d.Text,
            ["forecast"] = d.Forecast,
            ["verdict"] = ToJson(d.Answerability),
            ["passport"] = Passports.ToJson(ResponsibilityReport.PassportOf(d.Text, d.Answerability)),
        };

    private static JsonObject? ToJson(Answerability? v) =>
        v is null
            ? null
            : new JsonObject
            {
                ["for"] = v.For,
                ["against"] = v.Against,
                ["needed"] = v.Needed,
                ["carried"] = v.IsCarried,
                ["voters"] = new JsonArray([
                    .. v.Voters.Select(x => new JsonObject
                    {
                        ["voter"] = x.Group.Name,
                        ["count"] = x.Group.Count,
                        ["weight"] = x.Group.Weight,
                        ["yes"] = x.Group.Yes,
                        ["others_to_change"] = x.Changes,
                        ["responsibility"] = x.Responsibility,
                        ["is_cause_2005"] = x.IsCause2005,
                        ["is_cause_2015"] = x.IsCause2015,
                        ["smallest_cause_2015"] = x.SmallestCause,
                    }),
                ]),
            };
}
