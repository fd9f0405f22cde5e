namespace Apparat.Tests;

/// <summary>The classroom edition of the game agrees with its lesson.</summary>
[Trait("Speed", "Slow")]
public sealed class ClassroomFacts
{
    private const int Trotsky = 0;
    private const int Stalin = 1;
    private const int Zinoviev = 2;
    private const int Bukharin = 4;
    private const int Runs = 20;
    private const string AsItWas = "disarm banish grain remove pack";

    private static readonly LoadedScenario Flagship = LoadedScenario.Shipped("history/bolshevik-party");
    private static readonly GameSetup Setup = new(Flagship, fromRecord: true, "classroom");

    public static TheoryData<int> Chairs => [.. Setup.People];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void Its_deeds_can_be_read_and_its_options_are_few_and_its_own()
    {
        var file = new DilemmaFile(Setup.Scenario, Setup.Story, Flagship.FileBeside(Setup.Edition!.DilemmasFile), checksDeeds: true);

        Assert.All(file.All, dilemma => Assert.InRange(dilemma.Options.Length, 2, 3));
        Assert.Empty(file.OptionKeys.Intersect(new GameSetup(Flagship, fromRecord: true).Dilemmas.OptionKeys));
    }

    [Fact]
    public void Every_opening_board_has_the_triumvirate_and_Leningrad()
    {
        var game = new GameLinkRunner(Setup, seed: 1922);
        foreach (var luck in Enumerable.Range(200, Runs))
        {
            var board = game.View(new(luck, [luck % 6], []), Cancel).Moments.Single();

            Assert.Equal([null, Trotsky, Trotsky, Trotsky, null, null], board.People.Select(person => person.Against));
            Assert.StartsWith("The triumvirate", board.Alliance, StringComparison.Ordinal);
            Assert.InRange(board.Piles[1][Zinoviev], 5, board.Piles[1][Stalin]);
        }
    }

    [Theory]
    [InlineData(Stalin, AsItWas, 0, 0)]
    [InlineData(Stalin, "free grain remove", 4, 16)]
    [InlineData(Stalin, "alone disarm pack", 8, 19)]
    [InlineData(Zinoviev, "rebel resist", 2, 12)]
    [InlineData(Zinoviev, "loyal", 0, 0)]
    [InlineData(Bukharin, "league loyal", 4, 16)]
    public void Choices_decide_whether_Stalin_falls(int chair, string plan, int least, int most) =>
        Assert.InRange(Games(chair, plan).Count(game => game.IsCutShort), least, most);

    [Theory]
    [InlineData("resist repent", "You recanted, and were taken back in June 1928.")]
    [InlineData("resist endure", "You are exiled.")]
    public void The_ending_says_whether_the_player_recanted(string plan, string end) =>
        Assert.EndsWith(end, EndingViewBuilder.Of(Watched(Trotsky, $"rebel {plan}")).Whys[0].Reasons[0], StringComparison.Ordinal);

    [Fact]
    public void A_replay_that_ends_with_the_fall_of_Stalin_meets_no_later_aim()
    {
        var played = Watched(Trotsky, "rebel resist endure");

        var tallies = new GameReplayer(Setup, GameSetup.Seed).WithOtherLuck(played, 30, 30, Cancel).Tallies;

        var unseated = tallies[^1].Runs.Count(isMet => isMet);
        Assert.InRange(unseated, 1, 29);
        Assert.Equal($"With your choices: {unseated} of 30", tallies[^1].Text);
        Assert.All(tallies[1..^1], tally =>
            Assert.Equal($"With your choices: 0 of 30, and {unseated} ended too early to tell", tally.Text)
        );
    }

    [Fact]
    public void The_office_gives_a_majority_only_to_one_who_uses_it()
    {
        Assert.All(Games(Stalin, AsItWas), game => Assert.Equal([Stalin], game.Now.Left));
        Assert.All(Games(Stalin, AsItWas), game => Assert.True(game.Now.Firm(Setup.Decisive)[Stalin] > 35));
        Assert.InRange(Games(Stalin, "free market remove").Count(game => game.Now.MajorityIn(Setup.Decisive) == Stalin), 0, 2);
    }

    [Theory]
    [InlineData(Trotsky)]
    [InlineData(Zinoviev)]
    [InlineData(Bukharin)]
    public void Doing_nothing_saves_no_rival(int chair) => Assert.DoesNotContain(Games(chair, ""), game => game.Now.People[chair].IsLeft);

    [Theory]
    [MemberData(nameof(Chairs))]
    public void Whatever_is_chosen_patronage_holds_and_the_odds_are_those_of_the_day(int chair)
    {
        var (run, trials) = (new SteeredRun(Setup.Scenario), new GameReplayer(Setup, GameSetup.Seed));
        foreach (var luck in Enumerable.Range(100 * chair, Runs))
        {
            var game = new GameProgress(Setup, run, GameSetup.Seed, luck, [chair], isWatched: true);
            while (!game.IsOver)
            {
                var choice = PlayerChoice.IfLive(game, chair, d =>
                    d.Options[Key.Mix((ulong)luck, Key.Of(d.Key)) % (ulong)d.Options.Length]
                );
                var odds = choice.Option is { } option ? trials.HardestMotion(game, option, Cancel) : null;
                Assert.True(choice.Option is not null || !game.HasVote(chair));
                game.Play([choice], Cancel);
                var votes = RoundNewsWriter
                    .Moments(game, [])
                    .SelectMany(month => month.News)
                    .Select(news => news.Vote)
                    .OfType<VoteView>()
                    .ToList();

                Assert.All(votes.Where(vote => vote.For.Contains(Stalin)), vote =>
                    Assert.True(vote.YesPiles[Stalin] > 2 * vote.NoPiles[Stalin])
                );
                Assert.All(votes.Where(vote => vote.Against.Contains(Stalin)), vote =>
                    Assert.True(vote.NoPiles[Stalin] > 2 * vote.YesPiles[Stalin])
                );
                Assert.All(votes, vote => Assert.Equal((vote.Yes, vote.No), (vote.YesPiles.Sum(), vote.NoPiles.Sum())));
                Assert.All(game.Now.People, person => Assert.Equal(0, person.Offences));
                if (odds is { } shown)
                    Assert.Contains(shown, votes.Select(vote => run.Entries[vote.Number].Forecast));
            }
            var attacked = run.Entries.Where(entry => entry.Move.Kind == MoveKind.Removal && entry.Value > 0).Select(entry => entry.Person);
            Assert.Empty(attacked.Except(Setup.Scenario.Cast.Contenders));
        }
    }

    [Theory]
    [InlineData(true, Trotsky, Stalin, Bukharin)]
    [InlineData(false, Zinoviev)]
    [InlineData(false, 0, 1, 2, 3, 4, 5)]
    public void The_motives_and_the_command_are_those_of_the_game_that_was_played(bool fromRecord, params int[] chairs)
    {
        var (game, link) = (new GameLinkRunner(new(Flagship, fromRecord, "classroom")), new GameLink(7, chairs, []));
        var (view, votes) = (game.View(link, Cancel), new List<VoteView>());
        while (view.Next is { } next)
        {
            var codes = chairs.Select(chair =>
                Array.Find(next.Turns, turn => turn.Person == chair)?.Dilemma.Options[0].Code ?? PlayerChoice.Unasked
            );
            link = link with { Moves = [.. link.Moves, [.. codes]] };
            view = game.View(link, Cancel);
            votes.AddRange(view.Moments.SelectMany(month => month.News).Select(news => news.Vote).OfType<VoteView>());
        }
        var command = view.Ending!.Command;
        var told = Histories.Tell(
            ScenarioFile.Amended(ScenarioFile.Load(command.Split(' ')[2]), [command.Split('"')[1]], []),
            GameSetup.Seed,
            link.Luck
        );

        Assert.NotEmpty(votes);
        Assert.All(votes, vote => Assert.Equal((vote.Yes, vote.No), (told.Entries[vote.Number].Yes, told.Entries[vote.Number].No)));
        Assert.All(votes, vote =>
            Assert.Equal(told.Entries[vote.Number].Roll, game.Explain(link, [vote.Number], Cancel)[0].Motion.Act!.Value.Roll)
        );
        Assert.All(game.Explain(link, [.. votes.Select(vote => vote.Number)], Cancel), why =>
            Assert.DoesNotMatch(@"That followed from [^.]*\.$", why.Text)
        );
    }

    // Links of this edition replay only while these stay as they are.
    [Fact]
    public void Its_games_are_pinned()
    {
        var ends =
            from chair in Setup.People
            from plan in new[] { $"rebel resist repent {AsItWas}", "league loyal quiet free market" }
            from game in Games(chair, plan).Take(2)
            let moves = string.Join('-', game.ChoicesOf(chair).Select(choice => choice.Code))
            select $"{Setup.Name(chair)} {game.Luck} {moves}: {string.Join(' ', game.Now[Setup.Decisive])}\n";

        Golden.Holds(string.Concat(ends), "tests", "Apparat.Tests.Simulation", "Fingerprints", "classroom-games.txt");
    }

    // Takes the first option of a plan that is offered, and else does nothing.
    private static PlayerChoice[] ByPlan(GameProgress game, string plan) =>
        [
            PlayerChoice.IfLive(game, game.Chairs[0], dilemma =>
                plan.Split(' ').SelectMany(key => dilemma.Options.Where(o => o.Key == key)).FirstOrDefault()
            ),
        ];

    private static IEnumerable<GameProgress> Games(int chair, string plan)
    {
        var replays = new GameReplayer(Setup, GameSetup.Seed);
        return Enumerable
            .Range(0, Runs)
            .Select(luck => replays.Play(luck, [chair], Setup.Rounds.Length, game => ByPlan(game, plan), Cancel));
    }

    private static GameProgress Watched(int chair, string plan)
    {
        var game = new GameProgress(Setup, new SteeredRun(Setup.Scenario), GameSetup.Seed, luck: 1, [chair], isWatched: true);
        while (!game.IsOver)
            game.Play(ByPlan(game, plan), Cancel);
        return game;
    }
}
