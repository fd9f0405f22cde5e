namespace Apparat.Cli;

/// <summary><c>apparat tell</c>: one run as a dated chronicle.</summary>
internal sealed class TellCommand(Terminal terminal)
{
    private readonly Argument<string> _scenario = SharedOptions.Scenario();
    private readonly Option<int> _run = SharedOptions.AtLeast(
        0,
        SharedOptions.Value<int>(
            "--run",
            "K",
            "The number of the run, counted from 0. The same seed and number always give the same run. With a recorded start, the default is the saved run closest to the record."
        )
    );
    private readonly Option<ulong> _seed = SharedOptions.Seed();
    private readonly Option<bool> _all = SharedOptions.Flag("--all", "Print everything that happened, routine events included.");
    private readonly Option<string?> _why = SharedOptions.Text(
        "--why",
        "NAME",
        "Explain each vote of this person by the motives that weighed most."
    );
    private readonly Option<string[]> _set = SharedOptions.Set();
    private readonly Option<string[]> _with = SharedOptions.With();
    private readonly Option<string?> _html = SharedOptions.Text(
        "--html",
        "FILE",
        "Save the run as a moving picture, beside the same run with the change of --with. Without one, the office never has its powers."
    );
    private readonly Option<bool> _force = SharedOptions.Force();
    private readonly Option<bool> _json = SharedOptions.Json();

    public Command Make()
    {
        var command = new Command(
            "tell",
            "Tell the story of one simulated run on one page: how it ends, its main events by date, and one vote followed back to an appointment."
        )
        {
            _scenario,
        };
        command.AddOptions(_run, _seed, _all, _why, _set, _with, _html, _force, _json);
        command.SetAction(Run);
        return command;
    }

    private async Task<int> Run(ParseResult parse, CancellationToken cancel)
    {
        var request = new TellRequest(parse.GetValue(_scenario)!)
        {
            Seed = parse.GetValue(_seed),
            Run = parse.GetResult(_run) is null or { Implicit: true } ? null : parse.GetValue(_run),
            With = parse.GetValue(_with) ?? [],
            Set = parse.GetValue(_set) ?? [],
        };
        var told = await Tell.Run(request, cancel);
        terminal.SayAll(told.Start.Notices);
        var story = SavedPicture.ReadStory(terminal, told.Scenario, request.Name);
        var picture = SavedPicture.Of(request.Name, told.Scenario, story);
        var (isWhole, voter, width) = (parse.GetValue(_all), parse.GetValue(_why), terminal.Fit(TextRenderer.Usual));
        if (parse.GetValue(_html) is { } page)
        {
            if (parse.GetValue(_json) || isWhole || voter is not null)
                throw new UsageException("--html saves a picture and prints nothing. Leave out --json, --all and --why.");
            await Save(page, parse.GetValue(_force), picture, told, cancel);
        }
        else if (parse.GetValue(_json))
        {
            terminal.SayAll(told.NotesInFull);
            var json = told.ToJson(isWhole, picture?.ToJson(told.Start.Plan, told.Start.Run));
            terminal.Write(VoteExplanationOutput.AddTo(json, voter is null ? [] : told.VotesOf(voter)));
        }
        else if (voter is not null)
            terminal.Prose(told.HeadingOfVotes(width) + VoteExplanationOutput.Text(told.VotesOf(voter, story.Rename)));
        else
            terminal.Prose(told.ToText(story.Rename, isWhole ? null : OnOnePage, width));
        return ExitCode.Done;

        Chronicle OnOnePage(Chronicle chronicle) => chronicle.OnOnePage(story.Alliances, story.Words);
    }

    private async Task Save(string page, bool force, SavedPicture? picture, ToldRun told, CancellationToken cancel)
    {
        if (picture is null)
            throw new UsageException(
                "--html shows an office that fills seats, and no leader of this scenario holds one. Without --html, the run is told in words."
            );
        terminal.Files.EnsureWritable(page, force);
        var (scenario, start) = (picture.Machine.Scenario, told.Start);
        var pair = told.Change is null
            ? new ChangeMenu(picture.Machine, start.Plan.Seed).WithoutPowers()
            : new(Writing.Capital(told.Change.InWords(scenario)), string.Join(' ', start.Notes), "", start.Unchanged, start.Plan);
        var markup = await picture.Of(pair, start.Run, start.Pick, cancel);
        var saved = terminal.Files.Write(page, MovingPicture.Document(scenario.Question?.Text ?? scenario.Name, markup), force);
        terminal.Say($"Saved the moving picture: {saved}");
    }
}
