using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>The run that is shown first has the real scenes that its case lists, or says which it lacks.</summary>
public sealed class PickedRunFacts : AtTheConsole
{
    private const string Stalin = "history/bolshevik-party";
    private const string Khrushchev = "history/cpsu-1953";

    [Theory]
    [InlineData(Stalin)]
    [InlineData(Khrushchev)]
    public async Task It_lacks_just_the_scenes_that_it_names(string name)
    {
        var (scenario, saved) = (ScenarioFile.Load(name), PrecomputedResults.Read(name)!);
        var list = ScenesFile.Beside(name, scenario)!;

        var watcher = new SceneWatcher(new(scenario.With(scenario.RealSeats)), [.. list.Scenes, .. list.Details], () => int.MaxValue);

        var departures = watcher.DeparturesIn(saved.Seed, saved.ClosestRun!.Value);

        Assert.Equal(saved.Search!.Departures, departures);
        var had = list.Scenes.Count(scene => !departures.Any(one => one.Scene == scene.Name));
        Assert.Equal((list.Runs, list.Scenes.Length, had), (saved.Search.Runs, saved.Search.Scenes, saved.Search.Has));
        var (told, whole) = (await Say("tell", name), await Say("tell", name, "--all"));
        foreach (var first in departures.DistinctBy(one => one.Scene))
        {
            var line = $@"{DateText.MonthOf(first.Day)}\. In reality, [^.]*{Regex.Escape(first.Scene)}";
            Assert.Matches(line, told);
            Assert.Matches(line, whole);
        }
        Assert.Matches($"of {Figures.Count(list.Runs)} runs ha(s|ve) that many", told);
        Assert.Contains(RunPick.Caution, told, StringComparison.Ordinal);
        Assert.Equal(saved.ClosestRun >= list.Runs, told.Contains("from a longer search", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("--run", "1")]
    [InlineData("--with", "strike C41")]
    public async Task Another_run_is_not_held_against_the_record(string option, string value) =>
        Assert.DoesNotContain("In reality", await Say("tell", Stalin, option, value), StringComparison.Ordinal);

    [Fact]
    public async Task A_saved_picture_names_each_departure_in_its_month_and_counts_the_runs_of_the_answer()
    {
        var (saved, page) = (PrecomputedResults.Read(Khrushchev)!, Path("run.html"));

        await Run("tell", Khrushchev, "--html", page);

        var script = (await File.ReadAllTextAsync(page, TestContext.Current.CancellationToken)).Split("id=\"watch-view\"")[1];
        var view = JsonNode.Parse(script[(script.IndexOf('>', StringComparison.Ordinal) + 1)..].Split("</script>")[0])!;
        var corrections = view["corrections"]!
            .AsArray()
            .ToDictionary(one => (string)view["stage"]!["months"]![(int)one!["month"]!]!["id"]!, one => (string)one!["text"]!);
        Assert.NotEmpty(saved.Search!.Departures);
        foreach (var (day, scene) in saved.Search.Departures)
        {
            Assert.Contains(scene, corrections[Figures.Month(day)], StringComparison.Ordinal);
            Assert.Contains(scene, (string)view["lacks"]!, StringComparison.Ordinal);
        }
        Assert.Equal(RunPick.Caution, (string)view["scope"]!);
        Assert.Equal([saved.Runs, saved.Runs], view["fates"]!.AsObject().Select(side => (int)side.Value!["runs"]!));
    }

    // The months are those of "tell stalin --run 567960121" and "tell khrushchev --run 10234127".
    [Theory]
    [InlineData(Stalin, "{from: 1926-01, until: 1926-12, happens: Kirov takes over Leningrad}", "1926-12 1929-06")]
    [InlineData(Stalin, "{from: 1925-01, until: 1925-12, happens: Kaganovich takes over Ukraine}", "1924-06")]
    [InlineData(Stalin, "{in: 1927-10, happens: Trotsky is expelled}", "")]
    [InlineData(Stalin, "{never: [Bukharin is expelled, Bukharin is exiled]}", "1929-04 1929-05")]
    [InlineData(Stalin, "{until: 1928-12, happens: Zinoviev is readmitted}", "1928-12")]
    [InlineData(Stalin, "{from: 1925-12, never: Kaganovich follows Bukharin}", "1925-12")]
    [InlineData(Stalin, "{from: 1925-02, never: Trotsky allies with Zinoviev}", "1926-11")]
    [InlineData(Stalin, "{from: 1925-12, never: [Kamenev deserts Stalin, Molotov deserts Stalin]}", "1925-12")]
    [InlineData(Khrushchev, "{from: 1957-01, never: Malenkov votes to remove Khrushchev}", "1957-05")]
    [InlineData(Khrushchev, "{in: 1957-05, happens: Bulganin votes to remove Khrushchev}", "1957-05")]
    [InlineData(Khrushchev, "{from: 1957-01, never: a newcomer to Presidium votes to remove Khrushchev}", "1957-05")]
    [InlineData(Stalin, "{never: neither Zinoviev nor Kirov leads Leningrad}", "1926-05")]
    [InlineData(Stalin, "{in: 1925-12, never: Trotsky votes on Kamenev}", "1925-12")]
    [InlineData(Stalin, "{from: 1929-01, never: Stalin lacks a majority of Politburo}", "")]
    [InlineData(Khrushchev, "{from: 1957-01, never: Khrushchev lacks a majority of Presidium}", "1957-01")]
    [InlineData(Khrushchev, "{from: 1957-01, never: [Bulganin votes to keep Khrushchev]}", "1957-05")]
    [InlineData(Khrushchev, "{from: 1957-01, never: [Molotov votes to keep Khrushchev]}", "")]
    [InlineData(Khrushchev, "{never: a newcomer sits in Presidium}", "1953-06")]
    [InlineData(Khrushchev, "{from: 1958-06, happens: Kozlov loses Leningrad}", "1958-04")]
    [InlineData(Khrushchev, "{in: 1958-03, happens: Khrushchev enters Premier}", "1958-03 1958-04")]
    [InlineData(Khrushchev, "{in: 1957-02, happens: policy turns to power for the regions}", "1957-02 1958-03")]
    [InlineData(Khrushchev, "{in: 1957-10, happens: something that is not simulated}", "1957-10")]
    public void A_run_departs_when_something_comes_too_early_too_late_or_wrongly(string name, string scene, string months)
    {
        var scenario = ScenarioFile.Load(name);
        var list = ScenesFile.Read("my.scenes.yaml", Encoding.UTF8.GetBytes($"search: 1\nscenes:\n  a scene: {scene}\n"), scenario);
        var watcher = new SceneWatcher(new(scenario.With(scenario.RealSeats)), list.Scenes, () => int.MaxValue);

        var departures = watcher.DeparturesIn(1922, name == Stalin ? 567960121 : 10234127);

        Assert.Equal(months, string.Join(' ', departures.Select(one => Figures.Month(one.Day))));
    }

    [Fact]
    public void A_search_keeps_the_runs_that_lack_the_fewest_scenes_however_early_it_stops_the_others()
    {
        var scenario = ScenarioFile.Load(Stalin);
        var (world, scenes) = (scenario.With(scenario.RealSeats), ScenesFile.Beside(Stalin, scenario)!.Scenes);
        var whole = new SceneWatcher(new(world), scenes, () => scenes.Length);
        int[] lacking = [.. Enumerable.Range(0, 30).Select(run => whole.LackingIn(7, run).Length)];

        var found = SceneSearch.Fullest(world, 7, scenes, [.. Enumerable.Range(0, 30)], null, default);

        Assert.Equal(Enumerable.Range(0, 30).Where(run => lacking[run] == lacking.Min()), found.Keys);
        Assert.NotEqual(lacking.Min(), lacking.Max());
    }

    // It reads the picture, and not what the search saw.
    [Fact]
    public void Stalins_picture_shows_the_scenes_on_which_the_answer_rests()
    {
        var saved = PrecomputedResults.Read(Stalin)!;
        var (stage, run) = Picture(Stalin, saved.ClosestRun!.Value);
        var departures = saved.Search!.Departures;

        Assert.Contains("The Party Congress will not hear it", run.Months[At("1924-05")].Event!.Text, StringComparison.Ordinal);
        Assert.Equal(("Kaganovich", "Stalin"), Boss("Ukraine", "1925-12"));
        Assert.Equal(("Zinoviev", "Zinoviev"), Boss("Leningrad", "1925-12"));
        Assert.Contains("At the congress, Leningrad backs Zinoviev.", run.Months[At("1925-12")].Event!.Text, StringComparison.Ordinal);
        Assert.Contains(run.Months[At("1926-01")..], month => month.Event?.Text.Contains("Kirov becomes boss of Leningrad") == true);
        Assert.Equal(("Kirov", "Stalin"), Boss("Leningrad", "1929-06"));
        Assert.Empty(Out("1925-11"));
        Assert.Equal(["Kamenev", "Trotsky", "Zinoviev"], Out("1927-12").Order());
        Assert.Contains(run.Months, month =>
            month.Event?.Vote is { Motion: var motion } vote && motion.Contains("expel") && motion.Contains("Trotsky") && vote.Yes > vote.No
        );
        Assert.Equal((false, true), (Out("1928-01").Contains("Bukharin"), Out("1929-12").Contains("Bukharin")));
        Assert.StartsWith("Stalin wins", run.Ending, StringComparison.Ordinal);
        Assert.Equal("Kaganovich", stage.People[run.Followed!.Person]);
        var dots = run.Seats.Where(dot =>
            dot.Person == run.Followed.Person && dot.From <= run.Followed.Voted && run.Followed.Voted <= dot.Until
        );
        Assert.Equal(["Stalin", "Bukharin"], dots.OrderBy(dot => dot.Body).Select(dot => Leader(dot.Follows)));
        Assert.Contains(new Departure(new(1925, 12, 1), "Kaganovich stayed Stalin's man"), departures);
        Assert.Contains(new Departure(new(1926, 12, 1), "Kirov got Leningrad in 1926"), departures);

        int At(string month) => Array.FindIndex(stage.Months, one => one.Id == month);

        string Leader(int leader) => stage.People[stage.Leaders[leader].Person];

        HashSet<string> Out(string month) => [.. run.Months[At(month)].Fallen.Select(Leader)];

        (string Name, string Follows) Boss(string region, string month)
        {
            var branch = stage.Regions.Single(one => one.Name == region).Branches[0];
            var dot = run.Seats.Single(one => (one.Body, one.Seat) == (0, branch) && one.From <= At(month) && At(month) <= one.Until);
            return (stage.People[dot.Person], Leader(dot.Follows));
        }
    }

    [Fact]
    public void In_Khrushchevs_picture_the_committee_saves_him_from_the_Presidium()
    {
        var (stage, run) = Picture(Khrushchev, PrecomputedResults.Read(Khrushchev)!.ClosestRun!.Value);

        var captions = run.Months.Where((_, at) => stage.Months[at].Id.StartsWith("1957", StringComparison.Ordinal));

        Assert.Matches(
            "gets the Presidium to remove Khrushchev as First Secretary, .{1,10} The Central Committee overturns that",
            string.Join(' ', captions.Select(month => month.Event?.Text))
        );
    }

    [Fact]
    public async Task A_dated_proposal_is_told_with_its_defeat() =>
        Assert.Contains(
            "to the regions. February 1957. Khrushchev asks the Presidium to endorse power for the regions, but only 5 of 11 vote for it.",
            await Say("tell", Khrushchev, "--run", "10234127"),
            StringComparison.Ordinal
        );

    [Fact]
    public void Beria_is_out_from_his_arrest_on()
    {
        var (stage, run) = Picture(Khrushchev, 0);

        var beria = Array.FindIndex(stage.Leaders, leader => stage.People[leader.Person] == "Beria");

        Assert.Equal("1953-06", stage.Months[Array.FindIndex(run.Months, month => month.Fallen.Contains(beria))].Id);
    }

    [Fact]
    public void A_death_before_the_arrest_is_a_death()
    {
        var scenario = ScenarioFile.Load(Khrushchev);
        var beria = scenario.Cast.People.Single(person => person.Name == "Beria").Id;

        var dead = scenario.With(ScenarioFile.Change(scenario, ScenarioFile.Changes(["Beria dies on 1953-05-01"]), []));

        Assert.Equal((true, false), (scenario.EndsInArrest(beria), dead.EndsInArrest(beria)));
    }

    [Fact]
    public void The_boards_picture_tells_its_seats_and_ends_with_who_has_them()
    {
        var (_, run) = Picture(Board, 0);

        var changes = run
            .Months.Zip(run.Months[1..])
            .Where(two => two.First.Counts[0].Supporters != two.Second.Counts[0].Supporters)
            .ToList();

        Assert.NotEmpty(changes);
        Assert.All(changes, two => Assert.Matches("side (grows|shrinks)", two.Second.Event!.Text));
        Assert.Matches(@"wins this run|in control.* \d of \d seats", run.Ending);
    }

    [Theory]
    [InlineData("{happens: Stalin leaves Politbureau}", "A scene cannot say")]
    [InlineData("{in: 1925, happens: Stalin leaves Politburo}", "Write a month")]
    [InlineData("{in: 1935-01, happens: Stalin leaves Politburo}", "no month in the scenario")]
    [InlineData("{when: 1925-01}", "There is no key \"when\"")]
    [InlineData("{in: 1925-01}", "says nothing")]
    public void A_mistake_in_a_scene_is_named_with_its_line(string scene, string message)
    {
        var file = Encoding.UTF8.GetBytes($"search: 10\nscenes:\n  a scene: {scene}\n");

        var error = Assert.Throws<RefusedCallException>(() => ScenesFile.Read("my.scenes.yaml", file, ScenarioFile.Load(Stalin)));

        Assert.Matches($"my.scenes.yaml.*3.*{message}", error.Message);
    }

    private static (Apparat.Runs.Stage Stage, RunRecord Run) Picture(string name, int run)
    {
        var watcher = WatchCall.WatcherOf(LoadedScenario.Shipped(name));
        return (watcher.Machine.Stage, watcher.Record(new ChangeMenu(watcher.Machine, 1922).WithoutPowers().Before, run));
    }
}
