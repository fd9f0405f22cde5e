namespace Apparat.Game;

/// <summary>Plays a game again, with other luck or with another choice. One thread at a time may use it.</summary>
internal sealed class GameReplayer(GameSetup setup, ulong seed)
{
    private readonly SteeredRun _run = new(setup.Scenario);

    // For each finished run, whether each aim of each player was met; null where the run was cut short before its day.
    private readonly RecentResultCache<List<bool?[]>> _finished = new(6);

    /// <summary>
    /// The choices in other runs, and then the same runs with nothing done. All games use the same ones, so players can compare their
    /// counts. Finished runs are kept, and the page asks for a few more at a time.
    /// </summary>
    public ReplaysView WithOtherLuck(GameProgress played, int runs, int count, CancellationToken cancel)
    {
        var aims = played.Chairs.SelectMany(chair => PlayerAim.Of(setup, chair).Select(aim => (Chair: chair, Aim: aim))).ToList();
        var codes = string.Join(
            ' ',
            played.Rounds.SelectMany(round => round.Choices).Select(choice => $"{choice.Code}/{choice.Option?.Kind}")
        );
        var with = First(count, codes, game => Alike(game, played));
        var idle = First(count - runs, "idle play", game => [.. game.Chairs.Select(chair => PlayerChoice.Of(game, chair, null, null))]);
        var tallies = aims.Select(
            (of, i) =>
                new ReplayTally(
                    of.Chair,
                    of.Aim.Text,
                    $"With your choices: {Share(with, i, runs)}",
                    [.. with.Select(met => met[i] == true)],
                    runs,
                    idle.Count == 0 ? "" : $"Doing nothing: {Share(idle, i, runs)}"
                )
        );
        var note =
            $"Apparat replays your choices {runs} times, each time with different luck. A gap of {Math.Sqrt(runs):0} or so may be chance.";
        if (played.IsCutShort)
            note += " Where a replay goes on longer than your game, the computer plays for you.";
        return new(with.Count + idle.Count, 2 * runs, [.. tallies], note);

        List<bool?[]> First(int wanted, string way, Func<GameProgress, PlayerChoice[]> choose)
        {
            var key = $"{string.Join('.', played.Chairs)} {way}";
            var finished = _finished.Find(key) ?? _finished.Add(key, []);
            while (finished.Count < Math.Min(wanted, runs))
            {
                var game = Play(finished.Count, played.Chairs, setup.Rounds.Length, choose, cancel);
                finished.Add([.. aims.Select(of => of.Aim.IsMet(game))]);
            }
            return [.. finished.Take(Math.Min(wanted, runs))];
        }
    }

    /// <summary>What the last round would have brought with the same random draws, had the only player taken another option.</summary>
    public string WithOtherChoice(GameProgress played, CancellationToken cancel)
    {
        if (played is not { Chairs: [var chair], Rounds: [.., { Choices: [{ Dilemma: { } dilemma } last] }] })
            return "";
        // The first option that makes a difference. Two ways to lie low seldom do.
        var others =
            from option in dilemma.Hopeful.Reverse()
            where option != last.Option
            orderby option.LiesLow && last.Option?.LiesLow == true, option != dilemma.Cautious
            let end = Try(played, played.Rounds.Count - 1, game => PlayerChoice.Of(game, chair, dilemma, option), cancel)
            let differences = Differences(chair, dilemma, played.Now, end).Take(2).ToList()
            where differences.Count > 0
            let luck = setup.IsScripted && option.Prospects.Any(offer => offer.Chance < 1) ? " then with the luck of this game" : ""
            select $"Had you chosen \"{option.Label}\",{luck} {string.Join(", and ", differences)}.";
        return others.FirstOrDefault()
            ?? (setup.IsScripted ? "" : "No other promising choice would have changed your seats in this round.");
    }

    /// <summary>Whether a player is asked in the next round. It is skipped if every promising option would end as skipping does.</summary>
    public bool IsWorthAsking(GameProgress played, int chair, CancellationToken cancel)
    {
        if (played.DilemmaOf(chair) is not { IsLive: true } dilemma)
            return false;
        // Trials are slow, and what an office-holder does nearly always shows.
        if (!dilemma.IsTriedFirst || played is not { Chairs: [_], Rounds.Count: > 0 } || played.Now.OfficeHolder == chair)
            return true;
        var choices = dilemma
            .Hopeful.Select(option => PlayerChoice.Of(played, chair, dilemma, option))
            .Append(PlayerChoice.Routine(played, chair));
        var ends = choices.Select(choice => Try(played, played.Rounds.Count, _ => choice, cancel));
        var first = ends.First();
        return ends.Skip(1).Any(end => Differences(chair, dilemma, first, end).Any());
    }

    /// <summary>The least chance that an option's motions against people will have on their days; null if it has none that comes to a vote.</summary>
    public double? HardestMotion(GameProgress played, OpenOption option, CancellationToken cancel)
    {
        if (option.Kind is not (OptionKind.Fight or OptionKind.Ally) || option.Crux?.Deed.Kind != InterventionKind.Moves)
            return null;
        var (game, chair) = (
            new GameProgress(setup, _run, seed, played.Luck, played.Chairs, isWatched: false, isTraced: true),
            played.Chairs[0]
        );
        foreach (var round in played.Rounds)
            game.Play(round.Choices, cancel);
        var start = game.Now;
        game.Play([PlayerChoice.Of(game, chair, null, option)], cancel);
        return game.Between(start, game.Now)
            .Where(e => e is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal } && e.By == setup.Id(chair))
            .Min(vote => (double?)vote.Forecast);
    }

    private GameSnapshot Try(GameProgress played, int round, Func<GameProgress, PlayerChoice> choose, CancellationToken cancel)
    {
        var game = Play(played.Luck, played.Chairs, round, again => played.Rounds[again.Rounds.Count].Choices, cancel);
        game.Play([choose(game)], cancel);
        return game.Now;
    }

    /// <summary>Plays some rounds of a game that nobody watches. Its positions last; its run is used again by the next.</summary>
    public GameProgress Play(int luck, int[] chairs, int rounds, Func<GameProgress, PlayerChoice[]> choose, CancellationToken cancel)
    {
        var game = new GameProgress(setup, _run, seed, luck, chairs, isWatched: false);
        while (game.Rounds.Count < rounds && !game.IsOver)
            game.Play(choose(game), cancel);
        return game;
    }

    // The same option where it is offered, else one of the same kind, else the most cautious. A skipped round shows no preference.
    private static PlayerChoice[] Alike(GameProgress game, GameProgress played)
    {
        if (game.Rounds.Count >= played.Rounds.Count)
            return [.. game.Chairs.Select(_ => PlayerChoice.ByModel)];
        return [.. game.Chairs.Zip(played.Rounds[game.Rounds.Count].Choices, Again)];

        PlayerChoice Again(int chair, PlayerChoice choice)
        {
            if (choice.Code == PlayerChoice.Unasked)
                return PlayerChoice.IfLive(game, chair, live => live.Cautious);
            if (choice.Option is not { } taken)
                return choice;
            var dilemma = game.DilemmaOf(chair);
            var option = dilemma?.Options.Reverse().MaxBy(o => (o.Key == taken.Key, o.Kind == taken.Kind));
            return option?.Key == taken.Key ? PlayerChoice.Of(game, chair, dilemma, option) : PlayerChoice.IfLive(game, chair, _ => option);
        }
    }

    // The gravest first. What happens to people whom no option concerns is mostly chance.
    private IEnumerable<string> Differences(int chair, OpenDilemma dilemma, GameSnapshot real, GameSnapshot other)
    {
        // A game that is cut short ends on another day, so nothing else can be compared.
        if (
            setup is { Dilemmas.ScriptEnds: not null, FirstHolder: { } holder }
            && (real.OfficeHolder, other.OfficeHolder) != (holder, holder)
        )
        {
            if (real.OfficeHolder != other.OfficeHolder)
                yield return $"{(holder == chair ? "you" : setup.Name(holder))} would {(other.OfficeHolder == holder ? "still" : "no longer")} be {setup.Office!.Name}";
            yield break;
        }
        var concerned = dilemma.Options.SelectMany(o => o.Prospects).SelectMany(p => new[] { p.Deed.Other, p.Deed.Against });
        foreach (var person in concerned.Select(setup.PlaceOf).OfType<int>().Prepend(chair).Distinct())
        {
            var (who, now, would) = (person == chair ? "you" : setup.Name(person), real.People[person], other.People[person]);
            if (now.IsLeft != would.IsLeft)
                yield return $"{who} would {(would.IsLeft ? "" : "not ")}be {setup.InPrize}";
            else if (now.Standing != would.Standing)
                yield return would.Standing == Standing.Member ? $"{who} would not be {now.Status}" : $"{who} would be {would.Status}";
            else if (now.HasOffice != would.HasOffice)
                yield return $"{who} would {(would.HasOffice ? "" : "not ")}be {setup.Office!.Name}";
            else if (now.HasSeat != would.HasSeat)
                yield return $"{who} would {(would.HasSeat ? "" : "not ")}be {GameSetup.Among(setup.Decisive)}";
        }
        if (other.People[chair].Offences - real.People[chair].Offences is not 0 and var more)
            yield return $"you would have {Writing.Count(Math.Abs(more), "offence")} {(more > 0 ? "more" : "fewer")}";
        // Under a script, a seat or two more or less is the luck of the elections.
        var least = setup.IsScripted ? 4 : 1;
        var isAlike = real.People[chair].IsLeft == other.People[chair].IsLeft && (!setup.IsScripted || real.OfficeHolder == chair);
        foreach (var body in setup.Board.Where(b => isAlike && Math.Abs(real[b][chair] - other[b][chair]) >= least))
            yield return $"your side would have {Writing.Count(other[body][chair], "seat")} {GameSetup.Among(body)} instead of {real[body][chair]}";
        if (setup.IsScripted)
            yield break;
        if (real.Against(chair).Except(other.Against(chair)).ToList() is [_, ..] made)
            yield return $"{setup.Names(made)} would not be against you";
        if (other.Against(chair).Except(real.Against(chair)).ToList() is [_, ..] avoided)
            yield return $"{setup.Names(avoided)} would be against you";
    }

    private static string Share(List<bool?[]> finished, int aim, int runs)
    {
        var count = $"{finished.Count(met => met[aim] == true)} of {finished.Count}{(finished.Count < runs ? " so far" : "")}";
        return finished.Count(met => met[aim] is null) is > 0 and var open ? $"{count}, and {open} ended too early to tell" : count;
    }
}
