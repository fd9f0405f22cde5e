using System.CommandLine;

namespace Apparat.Cli;

/// <summary><c>apparat tell</c>: one run as a dated chronicle.</summary>
internal sealed class TellCommand(Terminal terminal)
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
            SharedOptions.Value<int>(
                "--run",
                "K",
                "The number of the run, counted from 0. The same seed and number always give the same run. With a recorded start, the default is the saved run closest to the record."
            )
        );
        var all = SharedOptions.Flag("--all", "Print everything that happened, routine events included.");
        var why = SharedOptions.Text("--why", "NAME", "Explain each vote of this person by the motives that weighed most.");
        var html = SharedOptions.Text(
            "--html",
            "FILE",
            "Save the run as a moving picture, beside the same run with the change of --with. Without one, the office never has its powers."
        );
        var force = SharedOptions.Force();
        var command = new Command(
            "tell",
            "Tell the story of one simulated run on one page: how it ends, its main events by date, and one vote followed back to an appointment."
        )
        {
            file,
            run,
            seed,
            all,
            why,
            set,
            with,
            html,
            force,
            json,
        };
        command.SetAction(
            async (parse, cancel) =>
            {
                var scenario = ScenarioFile.Load(parse.GetValue(file)!);
                var change = ScenarioFile.Change(scenario, ScenarioFile.Changes(parse.GetValue(with) ?? []), parse.GetValue(set) ?? []);
                var start = await ChronicleStart.Of(
                    parse.GetValue(file)!,
                    scenario,
                    change,
                    parse.GetValue(seed),
                    parse.GetResult(run) is null or { Implicit: true } ? null : parse.GetValue(run),
                    cancel
                );
                var story = SavedPicture.ReadStory(terminal, scenario, parse.GetValue(file)!);
                var picture = SavedPicture.Of(parse.GetValue(file)!, scenario, story);
                if (parse.GetValue(html) is { } page)
                {
                    return parse.GetValue(json) || parse.GetValue(all) || parse.GetValue(why) is not null
                        ? throw new UsageException("--html saves a picture and prints nothing. Leave out --json, --all and --why.")
                        : await Save(page, parse.GetValue(force), picture, change, start, cancel);
                }
                var (plan, voter) = (start.Plan, parse.GetValue(why));
                var trace = voter is null
                    ? Histories.TellWithReasons(plan.World, plan.Seed, start.Run)
                    : Histories.TellWithMotives(plan.World, plan.Seed, start.Run);
                if (parse.GetValue(json))
                {
                    terminal.SayAll(start.Notes);
                    var reasoned = voter is null ? trace : Histories.TellWithReasons(plan.World, plan.Seed, start.Run);
                    var output = ChronicleText.ToJson(Chronicle.Of(reasoned, plan.WorldName, parse.GetValue(all)));
                    output["supporters"] = (await MachineInOneRun.Of(trace, cancel))?.Table.ToJson("percent") ?? [];
                    output["picture"] = picture?.ToJson(plan, start.Run);
                    output["followed_vote"] = FollowedVoteWording.Of(trace)?.ToJson();
                    terminal.Write(VoteExplanationOutput.AddTo(output, voter is null ? [] : VotesOf(voter, trace)));
                    return ExitCode.Done;
                }
                var width = terminal.Fit(TextRenderer.Usual);
                var notes = start.Notes.IsEmpty ? "" : $"{TextRenderer.Render([new Paragraph(string.Join(' ', start.Notes))], width)}\n";
                if (voter is not null)
                {
                    terminal.Prose(
                        ChronicleText.Heading(trace, plan.VersionName)
                            + notes
                            + VoteExplanationOutput.Text(VotesOf(voter, story.Rename(trace)))
                    );
                    return ExitCode.Done;
                }
                var chronicle = Chronicle.Of(story.Rename(trace), plan.VersionName, parse.GetValue(all)) with
                {
                    RealEvents = Chronicle.RealEventsOf(scenario),
                    Opening = notes + (await MachineInOneRun.Of(trace, cancel))?.ToText(width),
                    Closing = FollowedVoteWording.Of(story.Rename(trace))?.ToText(width, isBrief: !parse.GetValue(all)) ?? "",
                };
                terminal.Prose(ChronicleText.Render(parse.GetValue(all) ? chronicle : chronicle.OnOnePage(story.Alliances, story.Words)));
                return ExitCode.Done;
            }
        );
        return command;
    }

    private static ImmutableArray<VoteExplanation> VotesOf(string name, Trace trace)
    {
        var voters = trace
            .Entries.SelectMany(entry => entry.Roll?.Motives ?? [])
            .Select(vote => vote.Voter)
            .Distinct()
            .Select(id => trace.Scenario[id])
            .ToList();
        if (voters.Find(person => person.Name.Equals(name.Trim(), StringComparison.OrdinalIgnoreCase)) is { } voter)
            return VoteExplanation.Of(trace, voter.Id);
        var names = Writing.List(voters.Select(person => person.Name).Order(StringComparer.Ordinal), "or");
        throw new UsageException(
            voters.Count == 0
                ? "No named person votes on a motion in this run. Try another with --run."
                : $"\"{name}\" votes on no motion in this run. You can ask about {names}."
        );
    }

    private async Task<int> Save(
        string page,
        bool force,
        SavedPicture? picture,
        Amendment? change,
        ChronicleStart start,
        CancellationToken cancel
    )
    {
        if (picture is null)
            throw new UsageException(
                "--html shows an office that fills seats, and no leader of this scenario holds one. Without --html, the run is told in words."
            );
        terminal.Files.EnsureWritable(page, force);
        var scenario = picture.Machine.Scenario;
        var pair = change is null
            ? new ChangeMenu(picture.Machine, start.Plan.Seed).WithoutPowers()
            : new(Writing.Capital(change.InWords(scenario)), string.Join(' ', start.Notes), "", start.Unchanged, start.Plan);
        var markup = await picture.Of(pair, start.Run, start.IsPicked, cancel);
        var saved = terminal.Files.Write(page, MovingPicture.Document(scenario.Question?.Text ?? scenario.Name, markup), force);
        terminal.Say($"Saved the moving picture: {saved}");
        return ExitCode.Done;
    }
}
