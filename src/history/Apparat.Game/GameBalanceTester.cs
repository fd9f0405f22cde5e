namespace Apparat.Game;

/// <summary>The mean of paired differences, and half the width of its 95% interval.</summary>
internal sealed record MeanWithMargin(double Mean, double Error)
{
    public static MeanWithMargin Of(IEnumerable<int> differences)
    {
        var all = differences.ToList();
        var mean = all.Average();
        return new(mean, 1.96 * Math.Sqrt(all.Sum(d => (d - mean) * (d - mean)) / Math.Max(1, all.Count - 1) / all.Count));
    }
}

/// <summary>One way to play a chair: how often it met each aim, its mean votes at the end, and by how many aims a run the scripted plan did better.</summary>
internal sealed record StrategyResult(string Way, int[] Met, double Votes, double FirmVotes, MeanWithMargin PlanLeads);

/// <summary>Two options of a dilemma, each taken in the same games.</summary>
/// <param name="Dilemma">The dilemma's name.</param>
/// <param name="First">One option.</param>
/// <param name="Second">The other.</param>
/// <param name="Games">How often both were offered.</param>
/// <param name="Differ">In how many of those the board differed after that round.</param>
/// <param name="Votes">The player's votes at the end, first option minus second.</param>
/// <param name="Aims">The aims met, likewise.</param>
internal sealed record OptionComparison(
    string Dilemma,
    string First,
    string Second,
    int Games,
    int Differ,
    MeanWithMargin Votes,
    MeanWithMargin Aims
);

/// <summary>Tests a game: whether thought pays in a chair, and whether its options matter. All ways of playing meet the same random draws.</summary>
internal sealed class GameBalanceTester(GameSetup setup, int chair, ulong seed, int runs, CancellationToken cancel)
{
    private readonly GameReplayer _replays = new(setup, seed);

    private delegate OpenOption? Way(GameProgress game, OpenDilemma dilemma);

    /// <summary>The scripted plan first, then doing nothing, random play, and each kind of option whenever it is offered.</summary>
    public StrategyResult[] Ways(ScriptedStrategy plan)
    {
        (string Name, Way Pick)[] ways =
        [
            ("the plan", (_, dilemma) => plan.Pick(dilemma)),
            ("nothing", (_, _) => null),
            ("at random", AtRandom),
            .. Enum.GetValues<OptionKind>().Select(kind => ($"always {kind.ToString().ToLowerInvariant()}", Always(kind))),
        ];
        var games = ways.Select(way => Enumerable.Range(0, runs).Select(luck => Play(luck, way.Pick, onlyLive: true)).ToList()).ToList();
        return
        [
            .. ways.Zip(games, (way, own) =>
                new StrategyResult(
                    way.Name,
                    [.. PlayerAim.Of(setup, chair).Select(aim => own.Count(game => aim.IsMet(game) == true))],
                    own.Average(Votes),
                    own.Average(game => game.Now.Firm(setup.Decisive)[chair]),
                    MeanWithMargin.Of(games[0].Zip(own, (planned, game) => AimsMet(planned) - AimsMet(game)))
                )
            ),
        ];
    }

    /// <summary>Takes each option of each dilemma that random play meets, live or not, and plays on at random.</summary>
    public OptionComparison[] Options() =>
        [
            .. from fork in Enumerable.Range(0, runs).SelectMany(Forks)
            from first in fork.Branches
            from second in fork.Branches.SkipWhile(branch => branch != first).Skip(1)
            group (first, second) by (fork.Dilemma, First: first.Option, Second: second.Option) into pairs
            select new OptionComparison(
                pairs.Key.Dilemma,
                pairs.Key.First,
                pairs.Key.Second,
                pairs.Count(),
                pairs.Count(pair => !AreAlike(pair.first.After, pair.second.After)),
                MeanWithMargin.Of(pairs.Select(pair => pair.first.Votes - pair.second.Votes)),
                MeanWithMargin.Of(pairs.Select(pair => pair.first.Aims - pair.second.Aims))
            ),
        ];

    private IEnumerable<(string Dilemma, OptionOutcome[] Branches)> Forks(int luck)
    {
        var random = Play(luck, AtRandom);
        foreach (var (round, choice) in random.ChoicesOf(chair).Index())
        {
            if (choice.Dilemma is { } faced)
                yield return (faced.Key, [.. faced.Options.Select(option => Taking(option, round, choice))]);
        }

        OptionOutcome Taking(OpenOption option, int round, PlayerChoice choice)
        {
            var game =
                option == choice.Option ? random : Play(luck, (g, dilemma) => g.Rounds.Count == round ? option : AtRandom(g, dilemma));
            return new(option.Key, game.Rounds[round].End, Votes(game), AimsMet(game));
        }
    }

    private bool AreAlike(GameSnapshot one, GameSnapshot other) =>
        one.People.Select(p => p.Status).SequenceEqual(other.People.Select(p => p.Status))
        && setup.Board.All(body => one[body].SequenceEqual(other[body]));

    private static Way Always(OptionKind kind) => (_, dilemma) => Array.Find(dilemma.Options, o => o.Kind == kind) ?? dilemma.Cautious;

    private OpenOption AtRandom(GameProgress game, OpenDilemma dilemma) =>
        dilemma.Options[Key.Mix(Key.Mix(seed, (ulong)game.Luck), Key.Of($"round {game.Rounds.Count}")) % (ulong)dilemma.Options.Length];

    private int AimsMet(GameProgress game) => PlayerAim.Of(setup, chair).Count(aim => aim.IsMet(game) == true);

    private int Votes(GameProgress game) => game.Now[setup.Decisive][chair];

    private GameProgress Play(int luck, Way way, bool onlyLive = false)
    {
        return _replays.Play(luck, [chair], setup.Rounds.Length, Choose, cancel);

        PlayerChoice[] Choose(GameProgress game) =>
            [
                game.DilemmaOf(chair) is { } dilemma && way(game, dilemma) is { } option
                    ? (onlyLive ? PlayerChoice.IfLive(game, chair, _ => option) : PlayerChoice.Of(game, chair, dilemma, option))
                    : PlayerChoice.Of(game, chair, null, null),
            ];
    }

    private sealed record OptionOutcome(string Option, GameSnapshot After, int Votes, int Aims);
}
