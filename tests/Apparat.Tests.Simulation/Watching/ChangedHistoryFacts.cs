using System.Text.Json;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>Changing history from a month, on the site and with <c>apparat tell</c>.</summary>
public sealed class ChangedHistoryFacts : AtTheConsole
{
    private const string Stalin = "history/bolshevik-party";
    private const ulong Seed = 1922;

    private static readonly LoadedScenario Open = LoadedScenario.Shipped(Stalin);

    [Theory]
    [InlineData(ChangeMenu.Unite)]
    [InlineData(ChangeMenu.LosePowers)]
    [InlineData("The power to appoint")]
    public async Task A_change_from_a_month_keeps_the_past_and_is_the_run_that_tell_gives(string offer) =>
        Assert.NotEqual(93, await SameMonths(Open, offer, month: 30));

    [Theory]
    [Trait("Speed", "Slow")]
    [InlineData(Stalin)]
    [InlineData("history/cpsu-1953")]
    [InlineData(Board)]
    public async Task So_does_every_offer_from_every_month(string name)
    {
        var open = LoadedScenario.Shipped(name);
        var watcher = WatchCall.WatcherOf(open);
        var menu = new ChangeMenu(watcher.Machine, Seed);
        foreach (var offer in menu.Offers)
        {
            await SameMonths(open, offer.Id, menu.FirstFreeMonth);
            for (var month = menu.FirstFreeMonth + 1; month < watcher.Machine.Months; month++)
                Assert.InRange(Pair(open, new(Offer: offer.Id, From: month)).SameMonths, month, watcher.Machine.Months);
        }
    }

    [Fact]
    public void An_address_of_version_0_10_plays_the_run_that_it_showed()
    {
        var call = new PairCall(Stalin, Seed, new(), Run: 966) { IsEarlier = true };

        var pair = call.Answer(Open, _ => { }, CancellationToken.None).Pair!;

        Assert.Equal("cb6507de3dc14a0c19b8c7e8cf54b26c", pair.Left!.Fingerprint);
        Assert.DoesNotContain("Syrtsov", pair.People!);
    }

    [Theory]
    [InlineData("What if Stalin could not appoint officials?", false)]
    [InlineData("What if party elections had been fair?", true)]
    public void The_arrow_shows_the_power_to_appoint_and_no_other(string question, bool isShown) =>
        Assert.All(Pair(Open, new(question)).Right!.Months, month => Assert.Equal(isShown, month.HasPowers));

    [Theory]
    [InlineData(ChangeMenu.Unite, 21, "only from February 1924 to December 1929")]
    [InlineData(ChangeMenu.Unite, 93, "only from February 1924 to December 1929")]
    [InlineData("Policy and doctrine", 47, "does not offer")]
    public void A_change_that_cannot_keep_the_past_is_not_offered(string offer, int month, string reason) =>
        Assert.Contains(
            reason,
            Assert.Throws<RefusedCallException>(() => Pair(Open, new(Offer: offer, From: month))).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task A_date_that_only_part_of_a_cause_can_honour_is_refused()
    {
        var said = await Run("tell", Stalin, "--with", "without Policy and doctrine from 1926-03-01");

        Assert.NotEqual(ExitCode.Done, said.Code);
        Assert.Matches(@"alter\s+the\s+time\s+before\s+it", said.Error);
    }

    [Fact]
    public async Task So_is_a_date_in_the_middle_of_a_recorded_episode()
    {
        var said = await Run("tell", Stalin, "--with", "without The enlarged Central Committee from 1924-02-01");

        Assert.NotEqual(ExitCode.Done, said.Code);
        Assert.Matches(@"undo\s+an\s+earlier\s+event", said.Error);
    }

    [Theory]
    [InlineData("What if votes had been secret from 1926?", false)]
    [InlineData("What if there had been no alliances after 1926?", false)]
    [InlineData("What if the Testament had been read out in 1927?", false)]
    [InlineData("What if the Testament had been read out in 1924?", true)]
    [InlineData("What if votes had been secret?", true)]
    [InlineData("What if there had been no ban on factions from 1926?", true)]
    public void A_what_if_never_drops_its_date(string question, bool isPlayed)
    {
        var reading = WhatIf.Read(Open.Scenario, question);

        Assert.Equal(isPlayed, reading.Change is not null);
        Assert.Equal(!isPlayed, reading.Says.Contains("Ask without the date", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("board")]
    [InlineData("association")]
    [InlineData("party")]
    [InlineData("succession")]
    public async Task A_new_scenario_is_saved_as_one_file_in_which_its_names_stay_text(string kind)
    {
        Assert.Equal(ExitCode.Done, (await Run("new", Path("mine"), "--kind", kind)).Code);
        var file = Path("mine/scenario.yaml");
        File.WriteAllText(file, File.ReadAllText(file).Replace("Basil", "Basil</script><img>", StringComparison.Ordinal));

        var said = await Run("tell", Path("mine"), "--run", "2", "--html", Path("run.html"));

        Assert.Equal((ExitCode.Done, ""), (said.Code, said.Out));
        var page = File.ReadAllText(Path("run.html"));
        Assert.DoesNotMatch("<img|<link|<script src", page);
        var view = ViewIn(page);
        Assert.Contains("Basil</script><img>", view.Stage.People);
        Assert.Equal([100, 100], view.Fates.Values.Select(tally => tally.Runs));
        Assert.Equal((2, 2), (view.Pair.Left!.Run, view.Pair.Right!.Run));
    }

    [Fact]
    public async Task With_chooses_the_change_of_the_saved_pair()
    {
        await Run("tell", Board, "--with", "strike B4 from 2024-01-01", "--html", Path("run.html"));

        var pair = ViewIn(File.ReadAllText(Path("run.html"))).Pair;

        Assert.StartsWith("Without B4", pair.Change.Title, StringComparison.Ordinal);
        Assert.InRange(pair.SameMonths, 48, 120);
    }

    [Fact]
    public async Task A_scenario_without_such_an_office_has_no_picture()
    {
        var said = await Run("tell", "known-answers/condorcet-jury", "--html", Path("run.html"));

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains("an office that fills seats", said.Error.Replace('\n', ' '), StringComparison.Ordinal);
        Assert.False(File.Exists(Path("run.html")));
    }

    private static WatchView ViewIn(string page) =>
        JsonSerializer.Deserialize(page.Split("id=\"watch-view\">")[1].Split("</script>")[0], CallJson.Default.WatchView)!;

    private static RunPair Pair(LoadedScenario open, ChangeChoice choice) =>
        new PairCall(open.ShippedAs!, Seed, choice, Run: 5).Answer(open, _ => { }, CancellationToken.None).Pair!;

    private async Task<int> SameMonths(LoadedScenario open, string offer, int month)
    {
        var pair = Pair(open, new(Offer: offer, From: month));
        var told = (await Run("tell", open.ShippedAs!, "--run", "5", "--with", pair.Change.Words, "--json")).Json["picture"]!["run"]!;

        Assert.InRange(pair.SameMonths, month, pair.Left!.Months.Length);
        Assert.Equal(Past(pair.Left), Past(pair.Right!));
        var shown = JsonSerializer.SerializeToNode(pair.Right, PictureJson.Default.RunRecord)!;
        Assert.All(["seats", "assemblies", "ending"], part =>
            Assert.True(JsonNode.DeepEquals(told[part], shown[part]), $"{offer}: {part}")
        );
        return pair.SameMonths;

        IEnumerable<SeatSpell> Past(RunRecord run) =>
            run.Seats.Where(seat => seat.From < month).Select(seat => seat with { Until = Math.Min(seat.Until, month - 1) });
    }
}
