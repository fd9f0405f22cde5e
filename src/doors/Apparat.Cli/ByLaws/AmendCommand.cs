using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Apparat.Cli;

/// <summary><c>apparat amend</c>: the smallest amendments that bring a finding below a threshold, with the price of each.</summary>
internal sealed class AmendCommand(Terminal terminal)
{
    public const string Schema = "apparat/amend/1";

    private int Width => terminal.Fit(112);

    // Nobody compares more at a prompt; --pick counts on through those of --json.
    private const int Told = 8;

    public Command Make()
    {
        var (file, json, force) = (new ScenarioOrByLawsArgument(terminal), SharedOptions.Json(), SharedOptions.Force());
        var finding = SharedOptions.Text(
            "--finding",
            "ID",
            "The finding to fix: a lint rule, such as CAP002, or the fingerprint of one finding. If you leave it out, every warning and error."
        );
        var below = SharedOptions.Value<double?>(
            "--below",
            "N",
            "Accept a change that only weakens a selection loop: its loop strength (0 to 1) must be below this."
        );
        var cost = SharedOptions.Value<int?>(
            "--cost",
            "N",
            "Accept a change that only makes a takeover harder: it must need at least this number of seats."
        );
        var most = SharedOptions.Number("--most", 1, 2, "Combine at most this number of changes in one amendment.");
        var pick = SharedOptions.Number("--pick", 1, 1, "The number of the amendment that --out saves.");
        var output = SharedOptions.Text(
            "--out",
            "FILE",
            "Save an amendment as a file, to use with --with in lint, compare, run and explain."
        );
        var command = new Command(
            "amend",
            "Suggest the smallest changes to the rules that fix a weak point found by lint: who loses which power, what else changes, and who can block the amendment. For by-laws, print motions in their own words, or a worksheet against their circle."
        )
        {
            finding,
            below,
            cost,
            most,
            pick,
            output,
            force,
            json,
        };
        file.AddTo(command);
        command.SetAction(
            (parse, cancel) =>
            {
                var id = parse.GetValue(finding);
                if (file.NamesByLaws(parse))
                {
                    if (
                        Array.Find<Option>([below, cost, most, pick, output], one => parse.GetResult(one) is { Implicit: false }) is
                        { } other
                    )
                        throw new UsageException(
                            $"{other.Name} applies to a scenario. To draft one from by-laws: apparat import {file.Typed(parse)}"
                        );
                    var amendments = new ByLawAmendments(terminal, file.OpenByLaws(parse, cancel), file.Typed(parse), parse.GetValue(json));
                    return Task.FromResult(amendments.Print(id, cancel));
                }
                if (parse.GetValue(output) is { } wanted)
                    terminal.Files.EnsureWritable(wanted, parse.GetValue(force));
                var scenario = file.LoadScenario(parse);
                EnsureKnown(id, () => Lint.Run(scenario).Findings);
                var goal = new AmendGoal(parse.GetValue(below), parse.GetValue(cost));
                var gap = "";
                var report = RemedySearch.Report(
                    scenario,
                    id,
                    goal,
                    parse.GetValue(most),
                    onAnswer: parse.GetValue(json) ? null : Print,
                    cancel: cancel
                );
                var answers = report.Answers;
                if (parse.GetValue(json))
                    terminal.Write(ToJson(scenario, report));
                else
                    terminal.Data(
                        answers.IsEmpty
                            ? $"{scenario.Name}: lint finds {(id is null ? "nothing" : $"no {id}")} to fix.\n"
                            : ToText(report.Rest)
                    );
                if (parse.GetValue(output) is { } written)
                    Write(scenario, answers, parse.GetValue(pick), written, parse.GetValue(force));
                return Task.FromResult(
                    cancel.IsCancellationRequested ? ExitCode.Cancelled
                    : answers.Any(a => a.Remedies.IsEmpty) ? ExitCode.Findings
                    : ExitCode.Done
                );

                void Print(AmendAnswer answer)
                {
                    terminal.Data(gap + ToText(answer, isNamed: id is not null));
                    gap = "\n";
                }
            }
        );
        return command;
    }

    /// <summary>Refuses a value of <c>--finding</c> that names no lint rule and none of some findings.</summary>
    public static void EnsureKnown(string? id, Func<IEnumerable<Finding>> findings)
    {
        if (id is not null && CharterLinter.Find(id) is null && !findings().Any(one => one.Fingerprint == id))
            throw new UsageException(
                $"\"{id}\" is neither a lint rule nor the fingerprint of a finding here. For all rules: apparat help codes"
            );
    }

    private void Write(Scenario scenario, ImmutableArray<AmendAnswer> answers, int pick, string file, bool force)
    {
        if (answers.Length > 1)
            throw new UsageException(
                $"There are {answers.Length} findings, but --out saves an amendment for one. Choose it with --finding."
            );
        if (answers is not [var answer] || answer.Remedies.Length < pick)
            throw new UsageException($"There is no amendment {pick} to save.");
        var text = new StringBuilder()
            .Append($"# An amendment to {scenario.Name}, after which {answer.Goal.Text(answer.Finding)}.\n")
            .Append("# One change per line. Use this file with --with in apparat lint, compare, run, tell and explain.\n");
        foreach (var change in answer.Remedies[pick - 1].Changes)
            text.Append(change).Append('\n');
        terminal.Say($"Saved amendment {pick} in {terminal.Files.Write(file, text.ToString(), force)}");
    }

    private string ToText(ImmutableArray<Finding> rest)
    {
        if (rest.IsEmpty)
            return "";
        var text = new StringBuilder();
        var kinds = rest.CountBy(f => f.Rule.Id).OrderBy(k => k.Key, StringComparer.Ordinal).Select(k => $"{k.Value} of {k.Key}");
        Wrap(
            text,
            "\n",
            $"Apparat did not examine {Writing.Count(rest.Length, "more finding")}: {string.Join(", ", kinds)}. To examine one, add for example --finding {rest[0].Fingerprint} ({rest[0].Message}). For all of them: --json"
        );
        return text.ToString();
    }

    private string ToText(AmendAnswer answer, bool isNamed)
    {
        var text = new StringBuilder();
        Wrap(text, "", Opening(answer));
        Wrap(text, "  ", $"{(answer.Finding.Measured.Length > 0 ? $"Now: {answer.Finding.Measured}. " : "")}{Search(answer)}");
        for (var i = 0; i < Math.Min(Told, answer.Remedies.Length); i++)
            Append(text, answer, i);
        if (answer.Remedies.Length > Told)
            Wrap(
                text,
                "\n  ",
                $"There are {answer.Remedies.Length - Told} more of the same size that are not simpler. For all of them: --json"
            );
        if (answer.IsCutShort)
        {
            var longer = isNamed ? "" : $" To search longer, add --finding {answer.Finding.Fingerprint}";
            var tooMany = answer.Tried == 0 ? "changes" : $"combinations of {answer.Tried + 1} changes";
            Wrap(text, "\n  ", $"The search was cut short, because there are too many {tooMany} to try them all.{longer}");
        }
        if (!answer.Remedies.IsEmpty)
        {
            Wrap(text, "\n  ", $"Can it pass? {Passing(answer.Remedies[0].Passage)}");
            var passport = PassportOf(answer, answer.Remedies[0]);
            Wrap(
                text,
                "\n  ",
                $"{passport.Minimal} Apparat compared what the rules make possible before and after, not how often it happens. To see the effect on an outcome: apparat compare --with."
            );
        }
        return text.ToString();
    }

    private static string Opening(AmendAnswer answer)
    {
        var aim = answer.Goal is { Below: null, Cost: null }
            ? "fix this weak point"
            : $"reduce this weak point so that {answer.Goal.Text(answer.Finding)}";
        var found = answer.Remedies.IsEmpty
            ? "Apparat found no way to"
            : $"{Writing.Capital(Number(answer.Remedies[0].Changes.Length))} to the rules can";
        return $"{found} {aim}: {answer.Finding.Message} ({answer.Finding.Rule.Id}).";
    }

    private static string Search(AmendAnswer answer) =>
        answer.Remedies.Length switch
        {
            0 when answer.IsCutShort => "None of the changes that Apparat tried is enough.",
            0 =>
                $"Apparat tried {Writing.Count(answer.Candidates.Length, "change")}{(answer.Tried == 1 ? "" : $", up to {answer.Tried} together")}, and none is enough. To combine more changes, use a larger --most.",
            1 => "This amendment is enough:",
            var count => $"Any one of these {count} amendments is enough:",
        };

    private void Append(StringBuilder text, AmendAnswer answer, int i)
    {
        var remedy = answer.Remedies[i];
        text.Append('\n');
        Wrap(text, $"  {i + 1}. ", string.Join("; ", remedy.Changes));
        Wrap(text, "     ", $"Who loses power: {(remedy.Price.Lost.IsEmpty ? "nobody" : string.Join("; ", remedy.Price.Lost))}.");
        if (remedy.Instead.Concat(remedy.Price.Gained).ToList() is { Count: > 0 } instead)
            Wrap(text, "     ", $"What applies then: {string.Join("; ", instead)}.");
        var effects = new List<string>
        {
            remedy.Left.IsEmpty
                ? $"{answer.Finding.Rule.Id} is fixed"
                : $"what remains of {answer.Finding.Rule.Id}: {string.Join("; ", remedy.Left.Select(f => f.Measured))}",
        };
        foreach (var name in new[] { "capture_cost", "loop_gain" })
        {
            var (a, b) = (remedy.Before[name], remedy.After[name]);
            if (Shown(a) != Shown(b))
                effects.Add($"{(name == "capture_cost" ? "seats needed for control" : "loop strength")} from {Shown(a)} to {Shown(b)}");
        }
        // A finding that only names other organs than before is neither gone nor new.
        foreach (var (word, some, others) in new[] { ("also fixed", remedy.Gone, remedy.New), ("new findings", remedy.New, remedy.Gone) })
        {
            var ids = some.Where(f => f.Rule != answer.Finding.Rule)
                .Select(f => f.Rule)
                .Except(others.Select(f => f.Rule))
                .Select(r => $"{r.Title} ({r.Id})")
                .ToList();
            if (ids.Count > 0)
                effects.Add($"{word}: {string.Join(", ", ids)}");
        }
        Wrap(text, "     ", $"Effect: {string.Join("; ", effects)}.");
        if (i > 0 && Passing(remedy.Passage) != Passing(answer.Remedies[0].Passage))
            Wrap(text, "     ", $"Can it pass? {Passing(remedy.Passage)}");
    }

    private static string Passing(AmendmentPassage passage) =>
        string.Join(
            ' ',
            [
                passage.Passes switch
                {
                    true => "Yes:",
                    false => "Not if only the usual number of people come:",
                    _ => "Unknown:",
                },
                $"{string.Join("; ", passage.Route)}.",
                .. passage.Blockers.IsEmpty ? Array.Empty<string>() : [$"Who can block it: {string.Join("; ", passage.Blockers)}."],
            ]
        );

    private static string Number(int changes) => changes == 1 ? "a single change" : $"{changes} changes";

    private static string Shown(double value) =>
        double.IsPositiveInfinity(value) ? "impossible" : value.ToString("0.##", CultureInfo.InvariantCulture);

    private void Wrap(StringBuilder text, string first, string words)
    {
        var indent = new string(' ', first.Length == 0 ? 2 : first.TrimStart('\n').Length);
        foreach (var (line, i) in Writing.Lines(words, Width - first.Length).Select((line, i) => (line, i)))
            text.Append(i == 0 ? first : indent).Append(line).Append('\n');
    }

    private static JsonObject ToJson(Scenario scenario, AmendReport report) =>
        new()
        {
            ["schema"] = Schema,
            ["scenario"] = scenario.Name,
            ["scenario_digest"] = scenario.Digest,
            ["findings"] = JsonArrays.Of(report.Answers, ToJson),
            ["not_looked_into"] = new JsonArray([
                .. report.Rest.Select(f => new JsonObject
                {
                    ["rule"] = f.Rule.Id,
                    ["message"] = f.Message,
                    ["fingerprint"] = f.Fingerprint,
                }),
            ]),
            ["motions"] = null,
        };

    private static JsonObject ToJson(AmendAnswer answer) =>
        new()
        {
            ["rule"] = answer.Finding.Rule.Id,
            ["message"] = answer.Finding.Message,
            ["fingerprint"] = answer.Finding.Fingerprint,
            ["goal"] = answer.Goal.Text(answer.Finding),
            ["candidates"] = answer.Candidates.Length,
            ["every_combination_up_to"] = answer.Tried,
            ["is_cut_short"] = answer.IsCutShort,
            ["amendments"] = JsonArrays.Of(answer.Remedies, r => ToJson(answer, r)),
        };

    private static Passport PassportOf(AmendAnswer answer, Remedy remedy) =>
        Passport.OfAmendment(
            $"{answer.Finding.Rule.Id} {answer.Finding.Message}",
            answer.Goal.Text(answer.Finding),
            [.. remedy.Changes],
            [.. remedy.Instead],
            [.. remedy.Price.Losers.Order(StringComparer.Ordinal)],
            answer.Candidates.Length,
            answer.Tried
        );

    private static JsonObject ToJson(AmendAnswer answer, Remedy remedy) =>
        new()
        {
            ["changes"] = JsonArrays.Of(remedy.Changes),
            ["lost"] = JsonArrays.Of(remedy.Price.Lost),
            ["gained"] = JsonArrays.Of(remedy.Price.Gained),
            ["instead"] = JsonArrays.Of(remedy.Instead),
            ["losers"] = JsonArrays.Of(remedy.Price.Losers.Order(StringComparer.Ordinal)),
            ["price"] = Math.Round(remedy.Price.Weight, 12),
            ["before"] = JsonFindings.Measures(remedy.Before),
            ["after"] = JsonFindings.Measures(remedy.After),
            ["left"] = JsonArrays.Of(remedy.Left.Select(f => f.Measured.Length > 0 ? f.Measured : f.Message)),
            ["new"] = JsonArrays.Of(remedy.New.Select(f => $"{f.Rule.Id} {f.Message}")),
            ["gone"] = JsonArrays.Of(remedy.Gone.Select(f => $"{f.Rule.Id} {f.Message}")),
            ["passes"] = remedy.Passage.Passes,
            ["route"] = JsonArrays.Of(remedy.Passage.Route),
            ["blockers"] = JsonArrays.Of(remedy.Passage.Blockers),
            ["passport"] = Passports.ToJson(PassportOf(answer, remedy)),
        };
}
