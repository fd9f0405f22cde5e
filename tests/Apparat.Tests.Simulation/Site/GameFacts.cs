using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>The game "Who will be left?", without a browser.</summary>
public sealed class GameFacts
{
    private const string Union = "governance/trade-union";
    private const string Flagship = "history/bolshevik-party";

    private static readonly PageCallDispatcher Calls = new(() => CallJson.Default);

    public static TheoryData<string> Shelf => [.. ShelfCall.Items().Select(item => item.Scenario)];

    [Theory]
    [MemberData(nameof(Shelf))]
    public void Every_scenario_on_the_shelf_can_be_played_to_its_end(string scenario)
    {
        var (link, view) = PlayThrough(game => new GameCall(scenario, game), [1, 0]);

        Assert.Equal(Ask(new LobbyCall(scenario)).Lobby!.Rounds.Length, link.Moves.Length);
        Assert.Equal([1, 0], view.Ending!.Whys.Select(why => why.Person));
    }

    [Theory]
    [InlineData("rowing-club.md")]
    [InlineData("museum.md")]
    [InlineData("housing-co-op.md")]
    [Trait("Speed", "Slow")]
    public void By_laws_are_played_with_invented_contenders(string name)
    {
        var bytes = File.ReadAllBytes(Path.Combine(Golden.Root, "scenarios", "by-laws", name));
        Call OnDraft(GameLink game) =>
            new DraftedScenarioCall(
                new(name, name, game.Moves.Length == 0 ? bytes : null),
                new([], [], []),
                new(2027, 1, 1),
                new GameCall("", game)
            );

        Assert.Equal([true, true, true], Ask(OnDraft(Link([1], ""))).Game!.Moments[0].People.Select(p => p.IsLeft));
        Assert.All(PlayThrough(OnDraft, [1]).View.Ending!.Careers, career => Assert.Null(career.Recorded));
    }

    [Fact]
    public void A_link_gives_the_game_that_was_played_round_by_round()
    {
        var (link, _) = PlayThrough(game => new GameCall(Union, game), [2]);
        var back = new GameCall(Union, link with { Moves = link.Moves[..3] });

        Assert.Equal(Json(new(() => CallJson.Default), new GameCall(Union, link)), Json(Calls, new GameCall(Union, link)));
        Assert.Equal(Json(new(() => CallJson.Default), back), Json(Calls, back));
    }

    [Theory]
    [InlineData(Union, false)]
    [InlineData(Flagship, true)]
    public void A_game_is_the_run_of_the_command_that_it_prints(string name, bool fromRecord)
    {
        var (link, view) = PlayThrough(game => new GameCall(name, game with { FromRecord = fromRecord }), [1]);
        var scenario = ScenarioFile.Amended(ScenarioFile.Load(view.Ending!.Command.Split(' ')[2]), [view.Ending.Command.Split('"')[1]], []);
        var run = new SteeredRun(scenario);
        run.Start(GameSetup.Seed, link.Luck);
        run.AdvanceThrough(scenario.Calendar.Until);
        var setup = new GameSetup(LoadedScenario.Shipped(name), fromRecord);
        var end = GameSnapshot.Of(setup, run, run.Today, []);

        Assert.Equal(setup.Board.Select(body => end[body]), view.Moments[^1].Piles);
    }

    [Fact]
    public void A_replay_with_the_luck_of_the_game_ends_as_the_game_did()
    {
        foreach (var luck in Enumerable.Range(0, 6))
        {
            var (link, view) = PlayThrough(game => new GameCall(Union, game with { Luck = luck }), [1]);
            var replays = Ask(new ReplaysCall(Union, link with { Luck = luck }, 6)).Replays!;

            Assert.Equal(view.Ending!.Whys[0].Aims.Select(aim => aim.IsMet!.Value), replays.Tallies.Select(tally => tally.Runs[luck]));
        }
    }

    [Fact]
    public void A_player_who_always_passes_does_as_well_as_doing_nothing()
    {
        var replays = Ask(new ReplaysCall(Union, Link([1], string.Join('-', Enumerable.Repeat("pass", 8))), int.MaxValue)).Replays!;

        Assert.Equal(replays.Of, replays.Done);
        Assert.All(replays.Tallies, t => Assert.EndsWith($": {t.Runs.Count(met => met)} of 100", t.Comparison, StringComparison.Ordinal));
    }

    [Fact]
    public void The_usual_start_has_the_recorded_seats_at_the_death_of_Lenin()
    {
        var lobby = Ask(new LobbyCall(Flagship)).Lobby!;
        var view = Ask(new GameCall(Flagship, Link([0], "") with { FromRecord = true })).Game!;

        Assert.Equal([("January 1924", 3, true), ("April 1922", 0, false)], lobby.Starts.Select(s => (s.When, s.Round, s.FromRecord)));
        Assert.Equal([true, true, true, true, false, false], view.Moments[0].People.Select(p => p.IsLeft));
        Assert.Equal(40, view.Moments[0].Piles[1].Sum());
        Assert.Equal([false, true, false], view.Shown);
        Assert.Equal(["preempt", "read", "shield", "silent", "pact"], view.Next!.Turns[0].Dilemma.Options.Select(o => o.Code));
    }

    [Fact]
    public void A_link_of_the_last_release_lists_every_move()
    {
        var saved = File.ReadAllText(
            Path.Combine(Golden.Root, "tests", "Apparat.Tests.System", "Released", "files", "0.2.0", "game-link.json")
        );
        var old = JsonNode.Parse(saved)!;
        var moves = ((string)old["link"]!).Split("moves=")[1].Split('&')[0];
        var view = Ask(new GameCall(Flagship, Link([0], moves) with { Luck = 6403 })).Game!;
        var listed = old["ending"]!.AsArray().Select(line => (string)line!).Where(line => line.Contains(" You ", StringComparison.Ordinal));

        Assert.Equal(listed.Select(line => $"You {line.Split(" You ")[1]}"), view.Moves.Select(move => move.Split(" That was")[0]));
        Assert.NotNull(view.Ending);
    }

    [Fact]
    public void An_unfinished_link_of_the_last_release_goes_on_with_dilemmas()
    {
        // Its next round has no live choice, so the page skips it.
        Assert.Empty(Ask(new GameCall(Flagship, Link([0], "a2_1-a3_1"))).Game!.Next!.Turns);
        var next = Ask(new GameCall(Flagship, Link([0], "a2_1-a3_1-u"))).Game!.Next!.Turns[0].Dilemma.Options[0];

        Assert.Equal(
            [
                "You offered Zinoviev an alliance against Stalin.",
                "You offered Kamenev an alliance against Stalin.",
                "You kept quiet, and put supporters forward.",
                $"You chose \"{next.Label}\".",
            ],
            Ask(new GameCall(Flagship, Link([0], $"a2_1-a3_1-u-{next.Code}"))).Game!.Moves
        );
    }

    [Theory]
    [InlineData(6969, 1, "hush-strike-left-unite-blame-force-finish")]
    [InlineData(5497, 0, "preempt-conform-nep-unite-accuse-pass-pass")]
    public void A_link_of_edition_4_lists_every_move_and_stops_at_the_first_that_does_not_fit(int luck, int chair, string moves)
    {
        var link = Link([chair], moves) with { Luck = luck, FromRecord = true, IsOld = true };
        var view = Ask(new GameCall(Flagship, link)).Game!;

        Assert.StartsWith("You chose", Assert.Single(view.Moves), StringComparison.Ordinal);
        Assert.Equal(6, view.Unplayed.Length);
        Assert.Equal("September 1924", view.Moments[^1].When);
        Assert.DoesNotContain(Assert.Single(view.Next!.Turns).Dilemma.Options, option => option.Code == link.Moves[1][0]);
    }

    [Fact]
    public void A_replay_chooses_where_the_game_skipped_a_round()
    {
        var files = WithDilemmas(
            "dilemmas: {d: {ask: Now?, options: {no: {OPTION}, serve: {OPTION, deeds: [supports Amara, places supporters]}}}}"
        );
        IEnumerable<bool[]> Met(string code) =>
            Ask(new ReplaysCall("skipped", Link([1], code), 20) { Files = files }).Replays!.Tallies.Select(t => t.Runs);

        Assert.Equal(Met("serve"), Met(PlayerChoice.Unasked));
        Assert.NotEqual(Met("no"), Met(PlayerChoice.Unasked));
    }

    [Fact]
    public void An_option_that_a_run_does_not_offer_is_listed_and_not_played()
    {
        var view = Ask(new GameCall(Flagship, Link([0], "recant-pass"))).Game!;

        Assert.Empty(view.Moves);
        Assert.Equal(["You chose \"Recant\".", "You did nothing."], view.Unplayed);
    }

    [Fact]
    public void The_flagship_starts_in_1922_and_is_compared_as_the_record_says()
    {
        var start = Ask(new GameCall(Flagship, Link([0], ""))).Game!.Moments[0];
        var ending = Ask(new GameCall(Flagship, Link([0], "n-n-n-n-n-n-n-n-n-n"))).Game!.Ending!;

        Assert.Equal([7, 27], start.Piles[..2].Select(piles => piles.Sum()));
        Assert.Equal([false, true, false, false, false, false], start.People.Select(p => p.HasOffice));
        Assert.Equal(
            ["until Oct 1926", "to the end", "until Jul 1926", "until Jan 1926", "until Nov 1929", "never"],
            ending.Careers.Select(c => c.Recorded!.Text)
        );
        Assert.Equal(
            ["Secretariat", "Provincial Secretaries", "Party Congress", "Central Committee"],
            ending.Whys[0].Stations.Select(s => s.Body)
        );
    }

    [Theory]
    [InlineData("accept", "Carys said yes")]
    [InlineData("pass", "Carys said no to an alliance, and stayed free to vote either way.")]
    public void A_player_answers_another_players_offer(string code, string answer)
    {
        var files = WithDilemmas(
            "dilemmas: {d: {ask: Now?, options: {ask: {OPTION, deeds: offers Carys an alliance against Amara}, no: {OPTION}}}}"
        );
        GameView View(string moves) => Ask(new GameCall("offer", Link([1, 2], moves)) { Files = files }).Game!;

        Assert.Equal(2, View("").Next!.Turns[0].Dilemma.Options[0].Invites.Single().Person);
        Assert.StartsWith(answer, View($"ask.{code}").Results[0].Lines[0], StringComparison.Ordinal);
    }

    [Fact]
    public void A_choice_is_compared_with_the_game_in_which_the_player_takes_another()
    {
        var files = WithDilemmas("dilemmas: {d: {ask: Now?, options: {staff: {OPTION, deeds: places supporters}, no: {OPTION}}}}");
        int Organisers(string code) => Ask(new GameCall("other", Link([0], code)) { Files = files }).Game!.Moments[^1].Piles[1][0];

        Assert.Contains(
            $"{Organisers("no")} seats among the Branch Organisers instead of {Organisers("staff")}",
            Ask(new OtherwiseCall("other", Link([0], "staff")) { Files = files }).Otherwise,
            StringComparison.Ordinal
        );
        Assert.True(Organisers("staff") > Organisers("no"));
    }

    [Fact]
    public void A_rehearsal_leaves_the_game_as_it_is()
    {
        var files = WithDilemmas("dilemmas: {d: {ask: Now?, options: {staff: {OPTION, deeds: places supporters}, no: {OPTION}}}}");
        int[][] Piles() => Ask(new GameCall("other", Link([0], "staff")) { Files = files }).Game!.Moments[^1].Piles;
        var before = Piles();

        Assert.Single(Ask(new WarmUpRoundCall("other", Link([0], "")) { Files = files }).Rehearsal!.Moves);
        Assert.Equal(before, Piles());
    }

    [Theory]
    [InlineData("if: <player> has the office", 0, true)]
    [InlineData("if: <player> has the office", 1, false)]
    [InlineData("unless: Amara has the office", 1, false)]
    [InlineData("if: <player> has offended", 1, false)]
    [InlineData("unless: Amara was backed by <player>", 1, true)]
    [InlineData("for: Bruno", 1, true)]
    [InlineData("for: Bruno", 2, false)]
    [InlineData("round: 2020-01-01", 1, true)]
    public void A_dilemma_comes_up_only_where_it_fits(string condition, int chair, bool comesUp)
    {
        var files = WithDilemmas($"dilemmas: {{d: {{{condition}, ask: Ours, options: {{aye: {{OPTION}}, no: {{OPTION}}}}}}}}");

        Assert.Equal(
            comesUp,
            Ask(new GameCall(condition, Link([chair], "")) { Files = files }).Game!.Next!.Turns[0].Dilemma.Question == "Ours"
        );
    }

    [Theory]
    [InlineData("dilemmas: {d: {ask: A, options: {one: {OPTION}}}}", "A dilemma needs two options")]
    [InlineData("dilemmas: {d: {options: {one: {OPTION}, two: {OPTION}}}}", "Add \"ask:\"")]
    [InlineData("dilemmas: {d: {if: Amara sings, ask: A, options: {one: {OPTION}, two: {OPTION}}}}", "Write a contender or a role")]
    [InlineData(
        "dilemmas: {d: {round: 2020-01-02, ask: A, options: {one: {OPTION}, two: {OPTION}}}}",
        "Write one of these here: 2020-01-01"
    )]
    [InlineData("dilemmas: {d: {ask: A, options: {pass: {OPTION}, two: {OPTION}}}}", "An option's name goes into links")]
    [InlineData("dilemmas: {d: {ask: A, options: {one: {OPTION, deeds: sings}, two: {OPTION}}}}", "This is no deed")]
    [InlineData("dilemmas: {d: {ask: A, options: {one: {OPTION, also: opposes Amra}, two: {OPTION}}}}", "No person is called \"Amra\"")]
    [InlineData("script: [{for: Eve, deeds: opposes Amara}]", "Write one of these here")]
    [InlineData("script: [{for: Bruno, deeds: sings}]", "This is no deed")]
    [InlineData("script: [{for: Bruno, if: Dev opposes Eve, deeds: opposes Amara}]", "Write a contender or a role")]
    [InlineData("chairs: {Amara: {plan: sing}}", "Write one of these here")]
    [InlineData("chairs: {Amara: {plan: staff, least chance: 2}}", "Write a number from 0 to 1")]
    public void A_mistake_in_a_dilemma_is_told_with_its_line(string dilemmas, string message) =>
        Assert.StartsWith(
            $"dilemmas.yaml, line 1: {message}",
            Reply(new LobbyCall(dilemmas) { Files = WithDilemmas(dilemmas) }).Problem,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("", 4)]
    [InlineData("", 1, 1)]
    [InlineData("p", 0, 1)]
    [InlineData("q", 0)]
    [InlineData("sing", 0)]
    [InlineData("o0", 0)]
    [InlineData("o", 1)]
    [InlineData("a1_1", 0)]
    [InlineData("v1_99", 0)]
    [InlineData("n-n-n-n-n-n-n-n-n", 0)]
    public void A_damaged_link_is_refused(string moves, params int[] chairs) =>
        Assert.Equal(GameLink.Damaged().Message, Reply(new GameCall(Union, Link(chairs, moves))).Problem);

    [Fact]
    public void A_link_cannot_name_a_path() =>
        Assert.Contains("does not come with", Reply(new LobbyCall($"../scenarios/{Union}")).Problem, StringComparison.Ordinal);

    [Theory]
    [InlineData("edition: {name: ../ours, says: A}", "An edition's name goes into links")]
    [InlineData("titel: Ours", "Write one of these here")]
    [InlineData("names: {the Will: the Testament}", "Write one of these here")]
    [InlineData("people: {Eve: {role: Clerk}}", "Write one of these here")]
    [InlineData("people: {Dev: {fate: Retired}}", "A fact needs a source")]
    [InlineData("people: {Dev: {fate: Retired, source: minutes}}", "The scenario has no source")]
    [InlineData("recorded start: {day: 2021-01-01}", "A recorded start needs a record")]
    [InlineData("rounds: {2021-01-01: {title: Late}}", "Start the first round on 2020-01-01")]
    [InlineData("rounds: {2020-01-01: {title: A}, 2020-01-09: {title: B}}", "Start each round at least one month")]
    public void A_mistake_in_a_story_is_told_with_its_line(string story, string message)
    {
        var scenario = File.ReadAllBytes(ScenarioFile.Find(Union));
        var call = new LobbyCall(story)
        {
            Files = new() { ["scenario.yaml"] = scenario, [GameStoryFile.FileName] = Encoding.UTF8.GetBytes(story) },
        };

        Assert.StartsWith($"story.yaml, line 1: {message}", Reply(call).Problem, StringComparison.Ordinal);
    }

    // Takes each place among the options in turn.
    private static (GameLink Link, GameView View) PlayThrough(Func<GameLink, Call> call, int[] chairs)
    {
        var link = Link(chairs, "");
        var view = Ask(call(link)).Game!;
        while (view.Next is { } next)
        {
            var codes = chairs.Select(c =>
                Array.Find(next.Turns, t => t.Person == c)?.Dilemma.Options is { } options
                    ? options[(link.Moves.Length + c) % options.Length].Code
                    : PlayerChoice.Unasked
            );
            link = link with { Moves = [.. link.Moves, [.. codes]] };
            view = Ask(call(link)).Game!;
        }
        return (link, view);
    }

    // OPTION stands for the keys that every option needs.
    private static Dictionary<string, byte[]> WithDilemmas(string dilemmas) =>
        new()
        {
            ["scenario.yaml"] = File.ReadAllBytes(ScenarioFile.Find(Union)),
            [DilemmaFile.FileName] = Encoding.UTF8.GetBytes(
                dilemmas.Replace("OPTION", "kind: wait, do: A, gain: B, price: C", StringComparison.Ordinal)
            ),
        };

    private static GameLink Link(int[] chairs, string moves) =>
        new(1234, chairs, [.. moves.Split('-', StringSplitOptions.RemoveEmptyEntries).Select(round => round.Split('.'))]);

    private static string Json(PageCallDispatcher calls, Call call) =>
        calls.Answer(JsonSerializer.Serialize(call, CallJson.Default.Call), _ => { }, CancellationToken.None);

    private static Reply Reply(Call call) => JsonSerializer.Deserialize(Json(Calls, call), CallJson.Default.Reply)!;

    private static Reply Ask(Call call)
    {
        var reply = Reply(call);
        Assert.True(reply.Problem is null, reply.Problem);
        return reply;
    }
}
