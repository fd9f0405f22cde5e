namespace Apparat.Tests;

/// <summary>What holds in the game after Lenin, whatever a player chooses.</summary>
[Trait("Speed", "Slow")]
public sealed class RandomGames
{
    private const int Stalin = 1;

    private static readonly GameSetup Setup = new(LoadedScenario.Shipped("history/bolshevik-party"), fromRecord: true);

    private readonly GameReplayer _trials = new(Setup, GameSetup.Seed);

    public static TheoryData<int> Chairs => [.. Setup.People];

    [Theory]
    [MemberData(nameof(Chairs))]
    public void A_chair_has_live_rounds_and_meets_no_contradiction(int chair)
    {
        var (live, comparisons) = (new List<int>(), new List<string>());
        foreach (var game in AfterEachRound(chair))
        {
            CheckMotions(game, chair);
            CheckChangesAreTold(game);
            CheckVotesAreNews(game);
            CheckWords(game, chair);
            if (game.Rounds is [_, .., { IsSkipped: false }])
                comparisons.Add(_trials.WithOtherChoice(game, default));
            Assert.Empty(FlagshipConsistency.PostsWithoutSeat(game.Run));
            Assert.DoesNotContain(RoundNewsWriter.Moments(game, []).SelectMany(month => month.News), news =>
                news.Text.EndsWith("can act again.", StringComparison.Ordinal)
                || news.Text.Contains("to exile", StringComparison.Ordinal)
                    != news.Text.Contains("has not recanted", StringComparison.Ordinal)
            );
            if (!game.Run.IsOver)
                continue;
            Assert.Empty(FlagshipConsistency.PostsAfterFall(game.Run));
            Assert.Empty(FlagshipConsistency.ExpelledFromTheTop(game.Run));
            Assert.Empty(FlagshipConsistency.ViewsReversed(game.Run, Setup.Id(chair)));
            live.Add(game.Rounds.Count(round => !round.IsSkipped));
        }

        Assert.InRange(live.Order().ElementAt(live.Count / 2), 4, Setup.Rounds.Length);
        // A round is still put if its options end alike but skipping it would not.
        Assert.InRange(comparisons.Count(text => text.StartsWith("No other", StringComparison.Ordinal)), 0, comparisons.Count / 40);
    }

    [Theory]
    [InlineData(0, 4102, "pact-u", "How do you use the congress?")]
    [InlineData(Stalin, 4101, "hush-demote-nep-vote-oust-seize", "Do you share power?")]
    [InlineData(4, 4104, "court-conform-court-u", null)]
    [InlineData(4, 4104, "court-conform-court-u-u", "Do you speak for the peasants?")]
    public void A_player_is_asked_where_something_is_at_stake(int chair, int luck, string moves, string? question)
    {
        var link = new GameLink(luck, [chair], [.. moves.Split('-').Select(code => new[] { code })], FromRecord: true);

        Assert.Equal(
            question,
            new GameLinkRunner(Setup).View(link, TestContext.Current.CancellationToken).Next!.Turns.SingleOrDefault()?.Dilemma.Question
        );
    }

    [Fact]
    public void A_fall_heads_its_round_and_the_ending_names_its_mover()
    {
        var movers = new HashSet<string>(StringComparer.Ordinal);
        foreach (var game in AfterEachRound(chair: 0).Where(game => game.Latest[0].People[0].IsLeft && !game.Now.People[0].IsLeft))
        {
            if (ContenderDownfall.In(game, game.Latest, 0).First().Vote is not { By.IsNone: false } vote)
                continue;
            var mover = RoundNewsWriter.Phrases(game).Name(vote.By);
            movers.Add(mover);
            Assert.Matches("votes .*(Trotsky|as General Secretary)", LeadStoryFinder.Of(game, RoundNewsWriter.Moments(game, []))!.Headline);
            Assert.StartsWith($"It was {mover} who", new OutcomeExplainer(game, 0).View().Reasons[1], StringComparison.Ordinal);
        }

        Assert.Contains("Tomsky", movers);
    }

    [Fact]
    public void The_fall_of_a_lesser_leader_names_the_quarrel()
    {
        var falls = AfterEachRound(chair: 2)
            .SelectMany(game => RoundNewsWriter.Moments(game, []).SelectMany(month => month.News))
            .Where(news => news.Text.Contains("calls a vote to remove Rykov from the Politburo", StringComparison.Ordinal))
            .ToList();

        Assert.NotEmpty(falls);
        Assert.All(falls, news => Assert.Matches("Rykov (resisted|backed) a", news.Text));
    }

    [Fact]
    public void A_leader_with_a_majority_can_win_his_office_back()
    {
        string[] loss = ["Stalin leaves General Secretary on 1926-01-05", "Molotov becomes General Secretary on 1926-01-06"];
        var setup = new GameSetup(LoadedScenario.Named("history/bolshevik-party", loss), fromRecord: true);
        var (run, tries) = (new SteeredRun(setup.Scenario), new List<bool>());
        foreach (var luck in Enumerable.Range(0, 20))
        {
            var game = new GameProgress(setup, run, GameSetup.Seed, luck, [Stalin], isWatched: true);
            while (game.Rounds.Count < 4)
                game.Play(
                    [PlayerChoice.IfLive(game, Stalin, d => d.Options.MaxBy(o => (o.Key == "retake", o.Kind == OptionKind.Appoint)))],
                    default
                );
            CheckMotions(game, Stalin);
            var isBlocked = run.Results.Any(result => result.Obstacle == Obstacle.KeptOffAgenda);
            if (game.Latest[0] is { OfficeHolder: null } start && start.MajorityIn(setup.Decisive) == Stalin && !isBlocked)
                tries.Add(game.Now.OfficeHolder == Stalin);
        }

        Assert.InRange(tries.Count, 10, 20);
        Assert.DoesNotContain(false, tries);
    }

    [Fact]
    public void An_office_holder_outside_the_top_stands_for_a_seat()
    {
        const int Bukharin = 4;
        string[] change = ["Stalin leaves General Secretary on 1924-09-05", "Bukharin becomes General Secretary on 1924-09-06"];
        var setup = new GameSetup(LoadedScenario.Named("history/bolshevik-party", change), fromRecord: true);
        var (run, options) = (new SteeredRun(setup.Scenario), new List<OpenOption>());
        foreach (var luck in Enumerable.Range(0, 10))
        {
            var game = new GameProgress(setup, run, GameSetup.Seed, luck, [Bukharin], isWatched: false);
            game.Play([PlayerChoice.ByModel], default);
            if (game.Now.People[Bukharin] is { HasOffice: true, IsLeft: false })
                options.AddRange(game.DilemmaOf(Bukharin)!.Options);
        }

        Assert.NotEmpty(options);
        Assert.All(options, o => Assert.Contains(o.Prospects, p => p.Deed.Kind == InterventionKind.VotesToElect));
    }

    private IEnumerable<GameProgress> AfterEachRound(int chair)
    {
        var run = new SteeredRun(Setup.Scenario);
        foreach (var luck in Enumerable.Range(100 * chair, 35))
        {
            var game = new GameProgress(Setup, run, GameSetup.Seed, luck, [chair], isWatched: true);
            while (!run.IsOver)
            {
                var turns = NextRoundBuilder.Of(game, _trials, asksAlways: false, default).Turns;
                Assert.All(turns, turn => CheckTurn(game, chair, turn));
                foreach (var hopeful in turns.Select(turn => Array.FindAll(turn.Dilemma.Options, o => !(o.Odds?.Chance < 0.05))))
                {
                    Assert.True(hopeful.Length > 1);
                    Assert.Contains(hopeful, o => o.Kind is not (OptionKind.Follow or OptionKind.Wait) || o.Odds is not null);
                }
                var lot = Key.Mix((ulong)luck, Key.Of($"round {game.Rounds.Count}"));
                var choice = PlayerChoice.IfLive(game, chair, d => d.Options[lot % (ulong)d.Options.Length]);
                game.Play([turns is [] ? PlayerChoice.Routine(game, chair) : choice], default);
                yield return game;
            }
        }
    }

    private static void CheckChangesAreTold(GameProgress game)
    {
        var months = RoundNewsWriter.Moments(game, []);
        foreach (var person in Setup.People)
        {
            var name = Setup.Name(person);
            foreach (var (before, after) in months.Zip(months.Skip(1)))
            {
                var (was, now) = (before.People[person], after.People[person]);
                var told = string.Join(
                    ' ',
                    after.News.Where(n => n.IsMajor && !n.Text.StartsWith("Since", StringComparison.Ordinal)).Select(n => n.Text)
                );
                if ((was.Status, was.IsLeft) != (now.Status, now.IsLeft))
                    Assert.Matches(
                        $"(to (remove|expel|exile|readmit|re-elect) [^.]*{name}|{name} (enters|becomes|is no|leaves|offers))",
                        told
                    );
                if (was.HasOffice != now.HasOffice)
                    Assert.Contains("General Secretary", told, StringComparison.Ordinal);
            }
            var words = string.Join(' ', months.SelectMany(month => month.News).Select(n => $"{n.Text} {n.Vote?.Result}"));
            var offences = words
                .Split($"{name} ")
                .Skip(1)
                .Select(rest => string.Concat(rest.TakeWhile(char.IsAsciiDigit)))
                .Sum(digits => int.TryParse(digits, out var count) ? count : 0);
            if (months.All(month => month.People[person].HasSeat))
                Assert.Equal(months[^1].People[person].Offences - months[0].People[person].Offences, offences);
            else if (!months.Any(month => month.People[person].HasSeat))
                Assert.Equal(0, offences);
        }
    }

    private static void CheckVotesAreNews(GameProgress game)
    {
        var onPolicy = RoundNewsWriter
            .Moments(game, [])
            .SelectMany(month => month.News)
            .Where(n => n.Vote is not null)
            .ToLookup(n => n.Text.Contains("a vote to endorse", StringComparison.Ordinal));
        var attacks = Enumerable
            .Range(0, game.Now.Entries)
            .Skip(game.Latest[0].Entries)
            .Where(i => ContenderDownfall.IsAttack(game.Run.Entries[i], Setup.Id(game.Chairs[0])))
            .ToList();
        // Every attack on the player is news. Any other must have been serious.
        Assert.Empty(attacks.Except(onPolicy[false].Select(news => news.Vote!.Number)));
        Assert.All(onPolicy[false].ExceptBy(attacks, news => news.Vote!.Number), news =>
            Assert.True(5 * news.Vote!.Yes >= news.Vote.No, news.Text)
        );
        Assert.All(onPolicy[true], news => Assert.NotEqual(0, news.Vote!.No));
        Assert.Distinct(onPolicy[true].Select(news => (news.Text.Split("to endorse")[1], news.Vote!.Result.Split(',')[0])));
    }

    private static void CheckWords(GameProgress game, int chair)
    {
        var result = string.Join(' ', MoveResultWriter.Of(game).SelectMany(r => r.Lines));
        if (ContenderDownfall.Is(game.Rounds[^1].Positions[0].People[chair], game.Now.People[chair]))
            Assert.DoesNotMatch("gained|strongest leader|few leaders", result);
        foreach (var (month, day) in RoundNewsWriter.Moments(game, []).Zip(game.Latest.Select(position => position.Day)))
        {
            foreach (var news in month.News)
            {
                if (news.Vote is not null && (day < new DateOnly(1924, 10, 1) || day.Year > 1927))
                    Assert.DoesNotContain("vote to endorse building socialism", news.Text, StringComparison.Ordinal);
                // Each reason ends with its offenders in brackets.
                if (news.Text.Contains("gone on record", StringComparison.Ordinal))
                    Assert.All(news.Text.Split(')').SkipLast(1), reason => Assert.Matches(" for .+ motion (not )?to ", reason));
                foreach (var absent in Setup.People.Where(person => !month.People[person].HasSeat))
                    Assert.DoesNotContain($"{Setup.Name(absent)}'s side has won", news.Text, StringComparison.Ordinal);
            }
        }
    }

    private static void CheckTurn(GameProgress game, int chair, PlayerTurn turn)
    {
        var (now, dilemma) = (game.Now, game.DilemmaOf(chair)!);
        var shown = dilemma.Options.IntersectBy(turn.Dilemma.Options.Select(o => o.Code), o => o.Key).ToList();
        if (now.OfficeHolder is { } holder && holder != chair)
            Assert.Equal(holder, new DilemmaRoleResolver(game, chair)["<rival>"]);
        if (now.Leads(chair, Setup.Decisive))
            Assert.DoesNotContain(shown, o => o.Label.Contains("united opposition", StringComparison.Ordinal));
        var votes = now[Setup.Decisive][..^1];
        var isCrushed = 5 * (votes.Sum() - votes[Stalin]) < votes[Stalin] && dilemma.Key is "China" or "sign or speak";
        if (isCrushed || (dilemma.Key is "yesterday's enemy" or "the last stand" && !now.People[chair].IsLeft))
            Assert.Contains(shown, o => o.Crux is { Deed.Kind: InterventionKind.Moves, IsHopeless: false });
        foreach (var target in shown.Where(o => o.IsHopeless).Select(o => Setup.PlaceOf(o.Crux!.Deed.Other)!.Value))
            Assert.True(now.OfficeHolder == target || now.Leads(target, Setup.Decisive));
    }

    // A player puts only the motions that the option named, and votes for them. If most supporters desert, the reason comes first.
    private static void CheckMotions(GameProgress game, int chair)
    {
        var (round, player) = (game.Rounds[^1], Setup.Id(chair));
        var votes = game.Between(round.Positions[0], round.End).Where(e => e is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal });
        foreach (var vote in votes.Where(vote => vote.By == player))
        {
            var asked = RoundNewsWriter.Phrases(game).Asks(vote);
            Assert.Contains(round.Deeds, d =>
                d.Kind == InterventionKind.Moves
                && (
                    d.Other.IsNone
                        ? d.Body?.Index == vote.Move.Object
                        : NextRoundBuilder.Motion(Setup, d) == asked.Replace("the views of ", "", StringComparison.Ordinal)
                )
            );
            Assert.DoesNotContain(vote.Roll!.Lines, line => line.Voter == player && line.No > 0);
            if (vote.Yes == 1 && round.Positions.All(month => month.Firm(Setup.Decisive)[chair] > 1))
                Assert.Matches("feared being next|looked lost|counted for less", LostVoteWording.In(game, vote, chair, side: 1));
        }
    }
}
