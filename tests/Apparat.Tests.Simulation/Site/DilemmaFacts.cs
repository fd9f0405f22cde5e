namespace Apparat.Tests;

/// <summary>The dilemmas after Lenin, played many times.</summary>
[Trait("Speed", "Slow")]
public sealed class DilemmaFacts
{
    private const int Trotsky = 0;
    private const int Stalin = 1;
    private const int Zinoviev = 2;
    private const int Bukharin = 4;
    private const int Pyatakov = 5;

    private static readonly LoadedScenario Flagship = LoadedScenario.Shipped("history/bolshevik-party");
    private static readonly GameSetup Setup = new(Flagship, fromRecord: true);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void Every_deed_of_the_shipped_dilemmas_can_be_read()
    {
        var file = new DilemmaFile(Setup.Scenario, Setup.Story, Flagship.FileBeside(DilemmaFile.FileName), checksDeeds: true);

        Assert.Equal([true, true, true, false, true, false], file.Plans.Select(plan => plan is not null));
    }

    [Theory]
    [InlineData(Trotsky)]
    [InlineData(Stalin)]
    public void Nothing_is_moved_or_appointed_in_the_name_of_a_player_who_passes(int chair)
    {
        var player = Setup.Id(chair);
        foreach (var luck in Enumerable.Range(0, 12))
        {
            var game = Played(chair, luck, _ => null);
            var entries = game.Between(game.First, game.Now);

            Assert.DoesNotContain(entries, e => e.Kind == TraceKind.Voted && e.By == player);
            Assert.DoesNotContain(entries, e => e.Kind == TraceKind.Voted && e.Person == player && TraceEntryWording.IsResignation(e));
            Assert.DoesNotContain(game.Between(game.First, game.Positions.Last(p => p.OfficeHolder == Stalin)), e =>
                e.Kind == TraceKind.Placed && e.By == player && e.Clause.Text == "C55"
            );
        }
    }

    [Fact]
    public void An_offer_to_resign_comes_to_a_vote()
    {
        var game = Played(Stalin, luck: 0, dilemma => dilemma.Options.FirstOrDefault(option => option.Key == "resign"));

        Assert.Single(game.Between(game.First, game.Rounds[0].End), TraceEntryWording.IsResignation);
    }

    [Fact]
    public void A_position_that_is_taken_moves_the_player_on_that_issue()
    {
        var deed = Setup.Deed("Trotsky takes position 0.6 on Market or plan")!;
        var run = new SteeredRun(Setup.Scenario);
        run.Start(GameSetup.Seed, 0, [deed]);
        run.Advance();

        Assert.Equal(0.6, run.View.Position(deed.Person, issue: 2), tolerance: 0.1);
        Assert.Equal(deed, Setup.Deed(deed.Describe(Setup.Scenario)));
        Assert.Null(Setup.Deed("Trotsky takes position 2 on Market or plan"));
    }

    [Fact]
    public void Only_a_player_who_recants_is_ever_readmitted()
    {
        string[] expulsion =
        [
            "Trotsky takes no initiative",
            "Trotsky opposes Stalin",
            "Stalin moves to expel Trotsky from 1925-01",
            "Stalin moves to expel Trotsky from 1926-01",
            .. Setup.People.Where(p => p > Stalin).Select(p => $"{Setup.Name(p)} supports Stalin"),
        ];

        Assert.Equal([Standing.Expelled, Standing.Exiled], Standings(expulsion).Order());
        Assert.Contains(Standing.Member, Standings([.. expulsion, "Trotsky recants"]));

        static HashSet<Standing> Standings(string[] deeds)
        {
            var (run, met) = (new SteeredRun(Setup.Scenario), new HashSet<Standing>());
            foreach (var luck in Enumerable.Range(0, 150))
            {
                run.Start(GameSetup.Seed, luck, deeds.Select(deed => Setup.Deed(deed)!));
                run.AdvanceThrough(Setup.Scenario.Calendar.Until);
                met.UnionWith(
                    run.Entries.Where(e => e.Kind == TraceKind.Stood && e.Person == Setup.Id(Trotsky)).Select(e => (Standing)(int)e.Value)
                );
            }
            return met;
        }
    }

    [Theory]
    [InlineData(Stalin, 60)]
    [InlineData(Zinoviev, 150)]
    public void The_plan_beats_idle_and_random_play(int chair, int runs)
    {
        var ways = new GameBalanceTester(Setup, chair, seed: 3, runs, Cancel).Ways(Setup.Dilemmas.Plans[chair]!);

        Assert.All(ways.Where(way => way.Way is "nothing" or "at random"), way =>
            Assert.True(way.PlanLeads.Mean > way.PlanLeads.Error, way.Way)
        );
        Assert.All(ways.Skip(1), way => Assert.True(way.PlanLeads.Mean > 0, way.Way));
    }

    [Fact]
    public void An_office_holder_who_appoints_ends_with_far_more_votes()
    {
        var votes = new GameBalanceTester(Setup, Stalin, seed: 3, runs: 15, Cancel)
            .Ways(Setup.Dilemmas.Plans[Stalin]!)
            .ToDictionary(w => w.Way, w => w.Votes);

        Assert.True(votes["always appoint"] > votes["nothing"] + 10);
    }

    [Theory]
    [InlineData(Trotsky)]
    [InlineData(Stalin)]
    public void Any_two_options_lead_to_different_boards(int chair)
    {
        var gaps = new GameBalanceTester(Setup, chair, seed: 3, runs: 15, Cancel).Options().Where(gap => gap.Games >= 8).ToList();

        Assert.True(gaps.DistinctBy(gap => gap.Dilemma).Count() >= 5);
        Assert.All(gaps, gap => Assert.True(gap.Differ > 0, $"{gap}"));
    }

    [Fact]
    public void A_player_votes_on_policy_only_after_taking_a_side()
    {
        Assert.Equal(0, VotesCast(_ => null));
        Assert.NotEqual(0, VotesCast(dilemma => Array.Find(dilemma.Options, o => o.Kind == OptionKind.Follow)));

        static int VotesCast(Func<OpenDilemma, OpenOption?> pick) =>
            (
                from luck in Enumerable.Range(0, 8)
                let game = Played(Trotsky, luck, pick)
                from vote in game.Between(game.First, game.Now)
                where vote is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Policy }
                from line in vote.Roll?.Lines ?? []
                where line.Voter == Setup.Id(Trotsky)
                select line.Yes + line.No
            ).Sum();
    }

    [Fact]
    public void Seats_won_and_lost_add_up_to_the_board()
    {
        var game = Played(Stalin, luck: 8164, dilemma => Array.Find(dilemma.Options, o => o.Kind == OptionKind.Appoint));
        var (body, told) = (Setup.Board[^1], new AppointmentWording(game).Told(Stalin).Split(". "));

        Assert.Equal(game.Now[body][Stalin] - game.Rounds[^1].Positions[0][body][Stalin], Seats("Your people got") - Seats("You lost"));

        int Seats(string start)
        {
            var sentence = told.Single(s => s.StartsWith(start, StringComparison.Ordinal));
            var before = sentence[..sentence.IndexOf($" seats {GameSetup.Among(body)}", StringComparison.Ordinal)];
            return int.Parse(before.Split(' ')[^1], System.Globalization.CultureInfo.InvariantCulture);
        }
    }

    [Fact]
    public void Allies_raise_the_chance_of_a_motion_and_asking_changes_nothing()
    {
        var game = new GameProgress(Setup, new(Setup.Scenario), GameSetup.Seed, luck: 3961, [Zinoviev], isWatched: true);
        var motion = game.DilemmaOf(Zinoviev)!.Options[0].Prospects.Single(p => p.Deed.Kind == InterventionKind.Moves);
        var all = Setup.People.Except([Stalin, Zinoviev]).Select(Setup.Id);
        var alone = game.Run.ChanceWith(motion.Deed, []);

        Assert.True(game.Run.ChanceWith(motion.Deed, all) > motion.Chance);
        Assert.True(motion.Chance > alone);
        Assert.Equal(alone, game.Run.ChanceWith(motion.Deed, []));
    }

    [Fact]
    public void A_congress_hears_nothing_in_a_month_in_which_it_does_not_meet()
    {
        var news = Views(Stalin, games: 6).SelectMany(view => view.Moments).SelectMany(moment => moment.News).ToList();

        Assert.Contains(news, item => item.Text.StartsWith("The Testament leaks", StringComparison.Ordinal));
        Assert.All(news.Where(item => item.Text.StartsWith("The Party Congress hears", StringComparison.Ordinal)), item =>
            Assert.True(item.When is "May" or "Dec")
        );
    }

    [Fact]
    public void No_alliance_between_players_overrules_an_abstention_on_policy()
    {
        var game = new GameProgress(Setup, new(Setup.Scenario), GameSetup.Seed, luck: 1, [Trotsky, Zinoviev], isWatched: true);

        var kinds = PlayerChoice.DeedsOf(PlayerChoice.Read(game, ["preempt", PlayerChoice.Accept])).Select(deed => $"{deed.Kind}").ToList();

        Assert.InRange(kinds.LastIndexOf("OffersAlliance"), 0, kinds.IndexOf("Abstains"));
    }

    [Fact]
    public void The_ending_names_who_took_over_the_office()
    {
        var games = Enumerable.Range(0, 20).Select(luck => Played(Zinoviev, luck, dilemma => dilemma.Options[0]));
        var unseated = games.First(game => game.Now.OfficeHolder is null);

        Assert.Contains("held by Stalin, then ", EndingViewBuilder.Of(unseated).Whys[0].Reasons[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void The_news_and_the_result_say_who_heard_the_Testament()
    {
        var view = new GameLinkRunner(Setup, seed: 1922).View(
            new(
                11,
                [Stalin],
                [
                    ["hush"],
                ],
                true
            ),
            Cancel
        );

        Assert.Contains(
            "A majority voted to keep the Testament back. The Central Committee heard it, but the Party Congress did not.",
            view.Results[0].Lines
        );
        Assert.Contains(
            "The Central Committee hears the Testament. The Party Congress does not hear it.",
            view.Moments.SelectMany(moment => moment.News).Select(item => item.Text)
        );
    }

    [Fact]
    public void A_chair_without_a_chance_says_so()
    {
        var reached = Enumerable
            .Range(0, 30)
            .Count(luck => Played(Pyatakov, luck, dilemma => dilemma.Options[luck % 2]).Now.People[Pyatakov].IsLeft);

        Assert.InRange(reached, 0, 3);
        Assert.Contains("almost no chance", Setup.Lobby().Chairs[Pyatakov].Outlook, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_offence_of_a_player_is_told_with_its_vote()
    {
        var rounds = Views(Trotsky, games: 8).Select(view => (View: view, Count: Offences(view, ^1) - Offences(view, 0))).ToList();

        Assert.Contains(rounds, round => round.Count > 1);
        Assert.All(rounds, round =>
            Assert.Equal(round.Count, Told(round.View, "as an offence") + (2 * Told(round.View, "as two offences")))
        );
        Assert.All(
            rounds
                .Select(round => round.View)
                .Where(view => view is { Next.Turns: [_], Moments: [.., { People: [{ IsLeft: true, Offences: > 0 }, ..] }] }),
            view =>
                Assert.Contains(
                    "a vote to remove you from the Politburo would seem fair",
                    view.Next!.Turns[0].Situation,
                    StringComparison.Ordinal
                )
        );

        static int Offences(GameView view, Index moment) => view.Moments[moment].People[Trotsky].Offences;

        static int Told(GameView view, string words) =>
            view.Results.SelectMany(result => result.Lines).Count(line => line.Contains(words, StringComparison.Ordinal));
    }

    [Fact]
    public void A_player_who_is_expelled_reads_the_vote_at_once_and_in_the_ending()
    {
        var views = Views(Bukharin, games: 12).ToList();
        var expelled = views.FindAll(view => view.Moments[0].People[Bukharin].Standing == Standing.Member && IsOut(view));
        var endings = views.FindAll(view => view.Ending?.Careers[Bukharin].Played.Text == "never" && IsOut(view));

        Assert.NotEmpty(expelled);
        Assert.NotEmpty(endings);
        Assert.All(expelled, view =>
            Assert.Matches(@"a vote to expel [^.]*Bukharin[^.]*\. It passed .* on record", string.Join(' ', view.Results[0].Lines))
        );
        Assert.All(endings, view => Assert.Matches("to expel [^.]*Bukharin", view.Ending!.Whys[0].Reasons[0]));

        static bool IsOut(GameView view) => view.Moments[^1].People[Bukharin].Standing is Standing.Expelled or Standing.Exiled;
    }

    [Fact]
    public void A_vote_on_policy_that_earns_an_offence_makes_a_headline() =>
        Assert.Contains(Views(Stalin, games: 3).SelectMany(view => view.Moments).SelectMany(moment => moment.News), item =>
            item.IsMajor
            && item.Text.Contains("to endorse", StringComparison.Ordinal)
            && item.Vote!.Result.Contains("New offences for backing the losing side", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("preempt", "after the defeat")]
    [InlineData("silent", "Lessons of October")]
    public void The_second_dilemma_depends_on_the_first_choice(string first, string usual)
    {
        var games = Enumerable.Range(0, 10).Select(luck => Played(Trotsky, luck, d => d.Options.FirstOrDefault(o => o.Key == first)));

        Assert.Equal(usual, games.CountBy(game => game.Rounds[1].Choices[0].Dilemma!.Key).MaxBy(faced => faced.Value).Key);
    }

    [Fact]
    public void A_player_who_still_has_a_vote_has_a_decision() =>
        Assert.All(Views(Trotsky, games: 8).Where(view => view.Next is not null && view.Moments[^1].People[Trotsky].HasSeat), view =>
            Assert.Single(view.Next!.Turns)
        );

    // What a player sees after each round, who always takes the boldest option.
    private static IEnumerable<GameView> Views(int chair, int games)
    {
        var live = new GameLinkRunner(Setup) { AsksAlways = true };
        foreach (var luck in Enumerable.Range(0, games))
        {
            var link = new GameLink(luck, [chair], [], FromRecord: true);
            for (var view = live.View(link, Cancel); view.Next is { } next; )
            {
                link = link with { Moves = [.. link.Moves, [next.Turns is [var turn] ? turn.Dilemma.Options[0].Code : PlayerChoice.Pass]] };
                yield return view = live.View(link, Cancel);
            }
        }
    }

    private static GameProgress Played(int chair, int luck, Func<OpenDilemma, OpenOption?> pick)
    {
        var game = new GameProgress(Setup, new(Setup.Scenario), GameSetup.Seed, luck, [chair], isWatched: true);
        while (!game.Run.IsOver)
            game.Play([PlayerChoice.Of(game, chair, game.DilemmaOf(chair), game.DilemmaOf(chair) is { } open ? pick(open) : null)], Cancel);
        return game;
    }
}
