using static Apparat.Tests.HallGames;

namespace Apparat.Tests;

/// <summary>A sitting follows from its moves, and never leaves a player stuck.</summary>
public sealed class HallSittingFacts
{
    // Two friends of Bukharin get regions, and only one card is left to replace them.
    private const string Hopeless = "real; real; real; appoint Schmidt to Leningrad; vote; next";

    [Theory]
    [InlineData("Appoint Kaganovich boss of Ukraine")]
    [InlineData("appoint  kaganovich to the UKRAINE.")]
    [InlineData("appoint Kaganovich Ukraine")]
    public void A_move_is_read_as_people_type_it(string move) =>
        Assert.Equal("appoint Kaganovich to Ukraine", After(Stalin, $"real; {move}").Moves().Last());

    [Theory]
    [InlineData("appoint Kirov to Ukraine", "The cards here are: Smirnov, Mikoyan, Lashevich.")]
    [InlineData("appoint Mikoyan to Ukraine", "The open posts here are: North Caucasus.")]
    [InlineData("deal Trotsky", "There are no deals here.")]
    [InlineData("appoint Mikoyan to Caucasus; appoint Smirnov to Caucasus", "This chapter has only 1 move.")]
    [InlineData("vote; next", "You lost this vote. Try again, or play the real moves.")]
    [InlineData("real; real; appoint Uglanov to Leningrad", "A deal has put Leningrad out of reach.")]
    [InlineData("real; real; appoint Uglanov to Moscow; appoint Uglanov to Urals", "Uglanov has been given a post already.")]
    [InlineData(
        "real; real; appoint Uglanov to Moscow; deal Trotsky",
        "An appointment has broken that deal already. Price: hands off Ukraine and Moscow."
    )]
    [InlineData("real; real; real; real; real; next; try 5", "Give a number from 1 to 4.")]
    public void A_refusal_says_why(string moves, string reason) =>
        Assert.Equal(reason, Assert.Throws<HallMoveException>(() => After(Stalin, moves)).Message);

    [Fact]
    public void An_appointee_looks_loyal_until_the_vote()
    {
        var plan = Screen<PlanScreen>(Stalin, "appoint Smirnov to North Caucasus");
        var count = Screen<CountScreen>(Stalin, "appoint Smirnov to North Caucasus; vote");

        Assert.Equal((HallSide.For, HallSide.Against), (SideOfSmirnov(plan), SideOfSmirnov(count)));
        Assert.Equal(["Smirnov, to whom you gave North Caucasus, deserts you for Trotsky."], count.News);
        Assert.Null(count.Really);

        static HallSide SideOfSmirnov(HallScreen screen) => screen.Rooms[0].Seats.Single(seat => seat.Holder == "Smirnov").Side;
    }

    [Fact]
    public void A_hopeless_chapter_names_the_one_that_lost_it_and_leads_back_there()
    {
        Assert.EndsWith("You lost this fight in 1926-27.", Screen<PlanScreen>(Stalin, Hopeless).Hopeless, StringComparison.Ordinal);
        Assert.Equal("1926-27", Screen<PlanScreen>(Stalin, $"{Hopeless}; back").When);
        Assert.Null(Screen<PlanScreen>(Stalin, $"{Hopeless}; real position").Hopeless);
    }

    [Fact]
    public void A_chapter_whose_real_moves_the_player_found_is_not_called_copied()
    {
        var own = "appoint Mikoyan to North Caucasus; vote; real; real; appoint Schmidt to Leningrad; vote; next; real position";

        Assert.Equal([false, true, true, true], After(Stalin, own).Past.Select(turn => turn.IsCopied));
    }

    [Fact]
    public void The_real_moves_keep_earlier_chapters_where_they_can_and_say_so_where_they_cannot()
    {
        var kept = Screen<CountScreen>(Stalin, "appoint Lashevich to North Caucasus; vote; real");
        var replaced = Screen<CountScreen>(Stalin, $"{Hopeless}; real");

        Assert.Equal(("appoint Lashevich to North Caucasus", null), (kept.Moves[0], kept.Notice));
        Assert.Equal((true, "Stalin's real moves have replaced yours in the earlier chapters."), (replaced.IsWon, replaced.Notice));
    }

    [Theory]
    [InlineData(OfStalin)]
    [InlineData(OfKhrushchev)]
    public void Every_option_can_be_played_and_the_shortest_moves_give_the_same_screen(string scenario)
    {
        var stages = new HashSet<Type>();
        for (var seed = 0; seed < 6; seed++)
        {
            var (random, screen) = (new Random(seed), new HallCall(scenario, []).Answer(Cancel));
            while (screen is not LastScreen)
            {
                // Half of the taps go to the buttons, or hardly any game would end.
                HallOption[] options = random.Next(2) == 0 ? screen.Actions : [.. HallScreens.OptionsOn(screen)];
                screen = new HallCall(scenario, [.. screen.Moves, options[random.Next(options.Length)].Move]).Answer(Cancel);
                Assert.DoesNotContain("cannot be played", screen.Notice ?? "", StringComparison.Ordinal);
                Assert.Equal(Json(screen with { Notice = null }), Json(new HallCall(scenario, screen.Moves).Answer(Cancel)));
                stages.Add(screen.GetType());
            }
        }
        Assert.Equal(6, stages.Count);
    }

    [Fact]
    public void An_address_stops_before_a_move_that_no_longer_fits()
    {
        var screen = new HallCall(OfStalin, ["real", "next", "appoint Frunze to Moscow", "vote"]).Answer(Cancel);

        Assert.Equal(["real", "next"], screen.Moves);
        Assert.NotNull(screen.Notice);
    }

    [Fact]
    public void The_prepared_screens_are_the_engines_and_reach_the_third_chapter_on_every_way()
    {
        var prepared = new ChaptersCall(OfStalin).Answer(Cancel);

        Assert.All(prepared.Replies, reply =>
            Assert.Equal(
                Json(new HallCall(OfStalin, reply.Key.Split(';', StringSplitOptions.RemoveEmptyEntries)).Answer(Cancel)),
                Json(prepared.Screens[reply.Value])
            )
        );
        var early = prepared.Screens.Where(screen => screen is PlanScreen { Chapter: < 3 } or CountScreen { Chapter: < 3 });
        Assert.All(early.SelectMany(HallScreens.OptionsOn, (screen, option) => string.Join(';', screen.Moves.Append(option.Move))), moves =>
            Assert.Contains(moves, prepared.Replies.Keys)
        );
    }

    private static string Json(HallScreen screen) =>
        System.Text.Json.JsonSerializer.Serialize(new Reply { Hall = screen }, CallJson.Default.Reply);
}
