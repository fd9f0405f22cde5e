using System.CommandLine.Parsing;

namespace Apparat.Cli;

/// <summary><c>apparat play</c>: play a case's chapters, or steer one or more contenders through a run.</summary>
internal sealed class PlayCommand(Terminal terminal)
{
    private readonly Argument<string> _file = SharedOptions.Scenario();
    private readonly Option<bool> _json = SharedOptions.Json();
    private readonly Option<ulong> _seed = SharedOptions.Seed();
    private readonly Option<string[]> _with = SharedOptions.With();
    private readonly Option<string[]> _as = new("--as")
    {
        Description = "The contender you play. Repeat it for several players.",
        HelpName = "NAME",
    };
    private readonly Option<string[]> _moves = new("--move")
    {
        Description =
            "The next move. In chapters: \"appoint NAME to PLACE\", \"deal NAME\", vote, or real for what really happened. "
            + "In the long game: such as \"oppose Anna\", pass or end. Repeat it, or give a file with one move a line.",
        HelpName = "MOVE",
    };
    private readonly Option<int> _run = SharedOptions.Number(
        "--run",
        0,
        0,
        "The number of the run. Another number gives other random draws."
    );
    private readonly Option<int> _months = SharedOptions.Number("--months", 1, 6, "The length of a round, in months.");
    private readonly Option<int> _replays = SharedOptions.Number(
        "--replays",
        0,
        100,
        "How often to replay your moves at the end, with other random draws."
    );

    private readonly Option<bool> _dilemmas = new("--dilemmas")
    {
        Description = "Play the site's game \"Who will be left?\": one dilemma a round, answered by its number.",
    };
    private readonly Option<bool> _firstDay = new("--first-day")
    {
        Description = "Start the dilemmas on the scenario's first day, even if its story has a recorded start.",
    };
    private readonly Option<bool> _plans = new("--plans")
    {
        Description = "Test the dilemmas: compare each player's scripted plan with idle, random and one-sided play, in --replays runs.",
    };

    private readonly Option<string?> _edition = SharedOptions.Text(
        "--edition",
        "NAME",
        $"The edition of the dilemmas: the one that the story names, or {Edition.Plain} for the scenario as it stands."
    );
    private readonly Option<string?> _why = SharedOptions.Text(
        "--why",
        "NAME",
        "Explain this person's votes after the last dilemma that --move answers."
    );

    public static Command Make(Terminal terminal)
    {
        var play = new PlayCommand(terminal);
        var command = new Command(
            "play",
            "Play a case's chapters: hold the office, appoint people and count the votes. Any option but --move and --json gives the long game, in which you play contenders through a simulated run."
        )
        {
            play._file,
            play._as,
            play._dilemmas,
            play._firstDay,
            play._plans,
            play._edition,
            play._why,
            play._moves,
            play._months,
            play._run,
            play._seed,
            play._replays,
            play._with,
            play._json,
        };
        command.SetAction(play.Run);
        return command;
    }

    public static bool AsksForTheLongGame(ParseResult parse) =>
        parse
            .CommandResult.Children.OfType<OptionResult>()
            .Any(given => given is { Implicit: false, Option.Name: not ("--move" or "--json") });

    private async Task<int> Run(ParseResult parse, CancellationToken cancel)
    {
        if (NamedChapters.Find(parse.GetValue(_file)!) is { } chapters)
        {
            if (!AsksForTheLongGame(parse))
                return await RunChapters(parse, chapters.Usable, cancel).ConfigureAwait(false);
            if (!NamedChapters.HasScenario(parse.GetValue(_file)!))
                throw new UsageException(
                    "Chapters take only --move and --json. The other options are for the long game, which needs a scenario."
                );
        }
        try
        {
            var hasDilemmas =
                new[] { _dilemmas, _firstDay, _plans }.Any(parse.GetValue)
                || (parse.GetValue(_edition) ?? parse.GetValue(_why)) is not null;
            return await (hasDilemmas ? RunDilemmas(parse, cancel) : RunDeeds(parse, cancel)).ConfigureAwait(false);
        }
        catch (RefusedCallException e)
        {
            throw new UsageException(e.Message);
        }
    }

    private async Task<int> RunChapters(ParseResult parse, HallGame game, CancellationToken cancel)
    {
        const int Width = 88;
        var hall = new TerminalHall(game, cancel);
        var script = ScenarioFile.Changes(parse.GetValue(_moves) ?? []);
        hall.Follow(script);
        if (parse.GetValue(_json))
        {
            terminal.Write(hall.ToJson());
            return ExitCode.Done;
        }
        var input = script.IsEmpty || terminal.HasKeyboard ? terminal.Input : TextReader.Null;
        do terminal.Data(hall.Read(terminal.Fit(Width)));
        while (!hall.IsOver && await Ask(terminal, hall.Player, Move, hall.Help, input, cancel).ConfigureAwait(false));
        var name = parse.GetValue(_file)!;
        if (!hall.IsOver)
            terminal.DataLine($"\nTo go on from here: apparat play {ImportSummary.Typed(name)}{Each("--move", hall.Moves)}");
        else if (NamedChapters.HasScenario(name))
            terminal.DataLine($"For the whole answer, with its evidence: apparat explain {ImportSummary.Typed(name)}");
        return ExitCode.Done;

        bool Move(string line)
        {
            hall.Answer(line);
            return true;
        }
    }

    private async Task<int> RunDilemmas(ParseResult parse, CancellationToken cancel)
    {
        var open = Open(parse);
        if (parse.GetValue(_plans))
            return TestPlans(parse, SetUp(parse, open, EditionOf(parse, open)), cancel);
        var script = ScenarioFile.Changes(parse.GetValue(_moves) ?? []);
        var game = Resume(parse, open, script, cancel);
        game.Remarks.ForEach(remark => terminal.Say(remark));
        var why = parse.GetValue(_why) is { } voter ? game.Why(voter) : [];
        if (parse.GetValue(_json))
        {
            terminal.Write(VoteExplanationOutput.AddTo(game.ToJson(parse.GetValue(_seed)), why));
            return ExitCode.Done;
        }
        if (why.Length > 0)
        {
            terminal.Prose(VoteExplanationOutput.Text(why));
            return ExitCode.Done;
        }
        var input = script.IsEmpty || terminal.HasKeyboard ? terminal.Input : TextReader.Null;
        if (game.Setup.Edition is null)
            SayWhichFile(parse);
        do terminal.Prose(game.Read());
        while (
            !game.IsOver
            && await Ask(terminal, game.Player, line => AnswerOrExplain(game, line), DilemmaGame.Help, input, cancel).ConfigureAwait(false)
        );
        var edition = Edition.Of(open) is null ? "" : $" --edition {game.Setup.Edition?.Name ?? Edition.Plain}";
        var options =
            $"--dilemmas{edition}{(parse.GetValue(_firstDay) ? " --first-day" : "")}{Each("--as", Chairs(parse, game.Setup).Select(game.Setup.Name))}";
        var again = $"{Again(parse, "play", parse.GetValue(_file)!)} {options}{Each("--move", game.Answers)}";
        if (!game.IsOver)
            terminal.DataLine($"\nTo go on from here: {again}");
        else if (parse.GetValue(_replays) > 0)
            terminal.Prose(string.Join('\n', game.Replays(parse.GetValue(_replays))) + "\n");
        if (game is { IsOver: true, HasVotes: true })
            terminal.DataLine($"\nTo see why somebody voted as they did at the end: {again} --why NAME");
        return ExitCode.Done;
    }

    private LoadedScenario Open(ParseResult parse) =>
        LoadedScenario.Named(parse.GetValue(_file)!, ScenarioFile.Changes(parse.GetValue(_with) ?? []));

    private void SayWhichFile(ParseResult parse)
    {
        if (parse.GetValue(_file) is { } name && ScenarioFile.WithoutRecordedStart(name) != name)
            terminal.Prose($"This game plays {ScenarioFile.MainFile}, which is not the simulation that the answer counts.\n\n");
    }

    // True if the line was a move.
    private bool AnswerOrExplain(DilemmaGame game, string line)
    {
        if (
            line.Trim().TrimEnd('?').Split(' ', 2, StringSplitOptions.TrimEntries) is [var word, .. var name]
            && word.Equals("why", StringComparison.OrdinalIgnoreCase)
        )
        {
            terminal.Prose(VoteExplanationOutput.Text(game.Why(string.Concat(name))));
            return false;
        }
        game.Answer(line);
        return true;
    }

    // An edition is written for the scenario as it stands, so a changed one is played without it unless it is asked for.
    private string? EditionOf(ParseResult parse, LoadedScenario open) =>
        parse.GetValue(_edition) switch
        {
            Edition.Plain => null,
            null => parse.GetValue(_with) is [_, ..] ? null : Edition.Of(open)?.Name,
            var named => named,
        };

    private GameSetup SetUp(ParseResult parse, LoadedScenario open, string? edition)
    {
        var story = new GameStoryFile(GameScenarioBuilder.WithContenders(open.ForTheGame), open.FileBeside(GameStoryFile.FileName));
        return new(open, fromRecord: !parse.GetValue(_firstDay) && story.Starts[0].RecordUntil is not null, edition);
    }

    private int[] Chairs(ParseResult parse, GameSetup setup) =>
        [.. Players(setup.Scenario, parse.GetValue(_as) ?? []).Select(player => setup.PlaceOf(player)!.Value)];

    // Games that were saved before there were editions name none, and give their moves in words. Such moves are first tried without one.
    private DilemmaGame Resume(ParseResult parse, LoadedScenario open, ImmutableArray<string> script, CancellationToken cancel)
    {
        var edition = EditionOf(parse, open);
        var mayBeSaved = edition is not null && parse.GetValue(_edition) is null && script is [_, ..] && !script.Any(IsNumber);
        var plain = mayBeSaved ? Follow(null) : default;
        if (plain is ({ } saved, null))
        {
            terminal.Say($"These moves name no edition, so they are played with --edition {Edition.Plain}.");
            return saved;
        }
        var (game, refusal) = Follow(edition);
        // The mistake is where the edition that fits longer stops.
        return refusal is null ? game : throw new UsageException(plain.Game?.Answers.Count > game.Answers.Count ? plain.Refusal! : refusal);

        (DilemmaGame Game, string? Refusal) Follow(string? name)
        {
            var rules = SetUp(parse, open, name);
            var played = new DilemmaGame(rules, Chairs(parse, rules), parse.GetValue(_seed), parse.GetValue(_run), cancel);
            var refusals = script.TakeWhile(_ => !played.IsOver).Select(line => Refusal(played.AnswerFromScript, line));
            return (played, refusals.FirstOrDefault(said => said is not null));
        }

        static bool IsNumber(string move) => move.Trim().All(char.IsAsciiDigit);
    }

    private int TestPlans(ParseResult parse, GameSetup setup, CancellationToken cancel)
    {
        if (parse.GetValue(_why) is not null)
            throw new UsageException("--why explains the votes of one game. Use it without --plans.");
        if (parse.GetValue(_replays) is not (> 1 and var runs))
            throw new UsageException("A test of plans needs several runs. Give --replays 2 or more.");
        var trials = Chairs(parse, setup).Select(chair => GameBalanceOutput.Of(setup, chair, parse.GetValue(_seed), runs, cancel));
        if (parse.GetValue(_json))
            terminal.Write(GameBalanceOutput.ToJson(setup, parse.GetValue(_seed), runs, trials));
        else
            terminal.Data(string.Join('\n', trials.SelectMany(trial => trial.Lines())));
        return ExitCode.Done;
    }

    private async Task<int> RunDeeds(ParseResult parse, CancellationToken cancel)
    {
        var scenario = Open(parse).ForTheGame;
        var players = Players(scenario, parse.GetValue(_as) ?? []);
        var run = new SteeredRun(scenario);
        run.Start(parse.GetValue(_seed), parse.GetValue(_run));
        var match = new TerminalGame(run, players, parse.GetValue(_months));
        var view = new TerminalGameView(match);
        var script = ScenarioFile.Changes(parse.GetValue(_moves) ?? []);
        Follow(terminal, match, view, script);
        if (parse.GetValue(_json))
        {
            terminal.Write(view.ToJson(await Replays(parse, match, players[0], cancel).ConfigureAwait(false)));
            return ExitCode.Done;
        }
        SayWhichFile(parse);
        try
        {
            await Converse(terminal, match, view, script.IsEmpty || terminal.HasKeyboard ? terminal.Input : TextReader.Null, cancel)
                .ConfigureAwait(false);
        }
        finally
        {
            if (!run.IsOver)
                terminal.DataLine(
                    $"\nTo go on from here: {Again(parse, "play", parse.GetValue(_file)!)} --months {parse.GetValue(_months)}{Each("--as", players.Select(p => scenario[p].Name))}{Each("--move", match.Answers)}"
                );
        }
        if (run.IsOver)
        {
            var replays = await Replays(parse, match, players[0], cancel).ConfigureAwait(false);
            terminal.Show(view.Ending(replays));
            terminal.DataLine(
                $"To read it again: {Again(parse, "tell", ScenarioFile.WithoutRecordedStart(parse.GetValue(_file)!))}{Each("--with", match.Deeds.Select(d => d.Describe(scenario)))}"
            );
        }
        return ExitCode.Done;
    }

    private static void Follow(Terminal terminal, TerminalGame match, TerminalGameView view, ImmutableArray<string> script)
    {
        foreach (var (i, line) in script.Index())
        {
            if (match.Run.IsOver)
            {
                terminal.Say($"The game ended before move {i + 1}, \"{line}\". It and any later moves were not played.");
                return;
            }
            if (Refusal(match.Answer, line) is { } refusal)
                throw new UsageException($"Move {i + 1}: {refusal} Possible moves:\n  {string.Join("\n  ", view.Moves())}");
        }
    }

    private static async Task Converse(
        Terminal terminal,
        TerminalGame match,
        TerminalGameView view,
        TextReader input,
        CancellationToken cancel
    )
    {
        for (var told = 0; ; )
        {
            for (; told < match.News.Count; told++)
                terminal.Prose(match.News[told] + "\n");
            terminal.DataLine();
            if (match.Run.IsOver)
                return;
            terminal.Show(view.Round());
            if (!await Ask(terminal, match.Scenario[match.Player].Name, Move, TerminalGameView.Help, input, cancel).ConfigureAwait(false))
                return;
            terminal.DataLine();
        }

        bool Move(string line)
        {
            match.Answer(line);
            return true;
        }
    }

    // Asks until a line is taken as a move. False if the player has left.
    private static async Task<bool> Ask(
        Terminal terminal,
        string player,
        Func<string, bool> answer,
        string help,
        TextReader input,
        CancellationToken cancel
    )
    {
        var hasMoved = false;
        while (!hasMoved)
        {
            terminal.Data($"{player}> ");
            // Reading from a console cannot be cancelled, so it is left behind.
            var line = await Task.Run(input.ReadLine, cancel).WaitAsync(cancel).ConfigureAwait(false);
            var word = line?.Trim().ToLowerInvariant();
            if (line is null || word is "quit" or "exit" or "q")
                return false;
            if (word is "help" or "?")
                terminal.Prose(help + "\n");
            else if (Refusal(typed => hasMoved = answer(typed), line) is { } refusal)
                terminal.Prose($"{refusal} Type one of the moves above, help or quit.\n");
        }
        return true;
    }

    private static string? Refusal(Action<string> answer, string line)
    {
        try
        {
            answer(line);
            return null;
        }
        catch (UsageException e)
        {
            return e.Message;
        }
    }

    private async Task<Difference?> Replays(ParseResult parse, TerminalGame match, PersonId player, CancellationToken cancel)
    {
        var (scenario, runs) = (match.Scenario, parse.GetValue(_replays));
        if (!match.Run.IsOver || runs == 0 || match.Deeds.Count == 0 || scenario.Outcomes.IsEmpty)
            return null;
        var said = scenario.Question is null
            ? Statement.Of(scenario.Outcomes[0], scenario[player], scenario)
            : Counterfactual.About(scenario, null);
        using var progress = RunProgressDisplay.Of(terminal, null);
        var answer = await Counterfactual
            .Run(scenario, null, new Together([.. match.Deeds]), said, parse.GetValue(_seed), runs, new LocalRunner(), progress, cancel)
            .ConfigureAwait(false);
        cancel.ThrowIfCancellationRequested();
        return answer.Difference;
    }

    private static ImmutableArray<PersonId> Players(Scenario scenario, string[] names)
    {
        var contenders = scenario.Cast.Contenders.Select(c => scenario[c]).ToList();
        if (contenders.Count == 0)
            throw new UsageException($"This scenario has no contenders, so there is nobody to play. {OwnRules.NeedPeople(scenario)}");
        var choice = $"Give --as one of these names: {string.Join(", ", contenders.Select(p => p.Name))}.";
        return names.Length == 0 ? throw new UsageException($"Whom do you play? {choice}") : [.. names.Select(Contender).Distinct()];

        PersonId Contender(string name) =>
            contenders.Find(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase))?.Id
            ?? throw new UsageException($"No contender is called \"{name}\". {choice}");
    }

    private string Again(ParseResult parse, string verb, string name) =>
        $"apparat {verb} {ImportSummary.Typed(name)} --seed {parse.GetValue(_seed)} --run {parse.GetValue(_run)}{Each("--with", parse.GetValue(_with) ?? [])}";

    private static string Each(string option, IEnumerable<string> values) =>
        string.Concat(values.Select(v => $" {option} {ImportSummary.Typed(v)}"));
}
