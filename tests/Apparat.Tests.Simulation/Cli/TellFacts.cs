using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary><c>apparat tell</c>: one history as a chronicle.</summary>
public sealed class TellFacts : AtTheConsole
{
    [Fact]
    public async Task A_history_is_told_in_dated_sentences()
    {
        var said = await Run("tell", Board, "--run", "3");

        Assert.Equal(ExitCode.Done, said.Code);
        Golden.Holds(said.Out, "tests", "Cases", "cli", "tell.txt");
    }

    [Fact]
    public async Task The_party_of_1922_is_told_with_its_congresses_motions_and_deaths()
    {
        var said = await Run("tell", "history/bolshevik-party", "--run", "17");
        var all = (await Run("tell", "history/bolshevik-party", "--run", "17", "--json")).Json["entries"]!.AsArray();

        Assert.Contains(all, e =>
            $"{e!["when"]}. {e["text"]}".StartsWith(
                "17 April 1923. The Party Congress meets: 408 delegates, of whom ",
                StringComparison.Ordinal
            )
        );
        Assert.Contains("21 January 1924 (real). Lenin dies.", said.Out, StringComparison.Ordinal);
        Assert.Matches(@"\w+ 192\d\. \w+ gets the [\w ]+ to remove \w+ .*, \d+ to \d+\..* Why: ", said.Out);
        Assert.Matches(
            @"During 1923\. \d+ new members join the Provincial Secretaries, \d+ of them thanks to",
            string.Join('\n', all.Select(e => $"{e!["when"]}. {e["text"]}"))
        );
        Assert.DoesNotContain('\r', said.Out);
    }

    [Fact]
    public async Task A_chronicle_has_its_outcome_after_the_supporters_and_the_names_of_the_story()
    {
        var told = (await Run("tell", "history/bolshevik-party", "--run", "1")).Out;

        Assert.StartsWith("How it ends", told.Split("\n\n")[3], StringComparison.Ordinal);
        Assert.All(["the Testament", "the triumvirate"], name => Assert.Contains(name, told, StringComparison.Ordinal));
        Assert.DoesNotMatch("Letter|cadre|follow nobody|Lint", told);
    }

    [Fact]
    public async Task Without_a_number_it_tells_the_saved_run_closest_to_the_record_and_says_how_often_the_holder_wins()
    {
        const string Recorded = "history/bolshevik-party/recorded.yaml";
        var (scenario, closest) = (ScenarioFile.Load(Recorded), PrecomputedResults.Read(Recorded)!.ClosestRun!.Value);

        var told = (await Run("tell", "history/bolshevik-party")).Out.Replace('\n', ' ');

        Assert.Matches(
            $"run {closest} .*recorded start.*picked because it has all 11 main scenes.* of [\\d,]+ runs.*Stalin wins \\d+% of runs",
            told
        );
        Assert.Equal(closest, ClosestRun.Among(new(scenario, scenario.RealSeats, 1922, [0, 1, 2, closest]), default));
    }

    [Fact]
    public async Task A_change_that_the_real_seats_would_undo_is_told_from_the_first_day()
    {
        var told = (await Run("tell", "history/bolshevik-party", "--with", "Trotsky holds General Secretary")).Out.Replace('\n', ' ');

        Assert.Matches("would undo this change.*no longer takes as given: the triumvirate.*General Secretary: Trotsky", told);
    }

    [Fact]
    public async Task Run_also_names_the_recorded_episodes_that_give_way_to_a_change()
    {
        string[] once = ["--runs", "1", "--no-files"];

        var ran = await Run(["run", "history/bolshevik-party/recorded.yaml", "--with", "there are no alliances", .. once]);

        Assert.Contains("no longer takes as given: the triumvirate", ran.Error.Replace('\n', ' '), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void One_page_tells_the_fall_of_every_leader()
    {
        var scenario = ScenarioFile.Load("history/bolshevik-party");
        foreach (var trace in Histories.Tell(scenario, 7, [.. Enumerable.Range(0, 20)]))
        {
            var page = Chronicle.Of(trace).OnOnePage([]);
            var falls = page.Entries.Where(e => e.Kind == "happened" || (e.Kind != "placed" && e.Seats.Contains(scenario.Question!.Prize)));

            Assert.InRange(OnePage.Words(ChronicleText.Render(page)), 300, 999);
            Assert.All(Fallen(scenario, trace), name => Assert.Contains(falls, e => e.Text.Contains(name, StringComparison.Ordinal)));
        }
    }

    [Fact]
    public async Task The_dead_do_not_fall_ill_or_return()
    {
        var said = await Run("tell", "history/bolshevik-party", "--with", "Lenin dies on 1922-04-10");

        Assert.Contains("Lenin dies", said.Out, StringComparison.Ordinal);
        Assert.DoesNotMatch("Lenin (falls ill|returns)", said.Out);
    }

    [Fact]
    public async Task The_told_history_is_the_one_in_the_table()
    {
        await Run("run", Board, "--runs", "4", "--out", Path("a"));
        var told = (await Run("tell", Board, "--run", "2", "--json")).Json;

        Assert.Contains((string)told["fingerprint"]!, File.ReadAllLines(Path("a/runs.csv"))[3], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Everything_is_told_on_request_and_the_acts_table_is_the_same()
    {
        await Run("run", Board, "--runs", "1", "--acts", "1", "--out", Path("a"));
        var all = (await Run("tell", Board, "--run", "0", "--all", "--json")).Json["entries"]!.AsArray();
        var some = (await Run("tell", Board, "--run", "0", "--json")).Json["entries"]!.AsArray();

        Assert.Equal("apparat/chronicle/1", (string)(await Run("tell", Board, "--run", "0", "--json")).Json["schema"]!);
        Assert.True(all.Count > some.Count);
        Assert.Equal(
            all.Count(e => Enum.TryParse<TraceKind>((string)e!["kind"]!, ignoreCase: true, out _)),
            File.ReadAllLines(Path("a/acts.csv")).Length - 1
        );
        Assert.All(all.Where(e => (string)e!["kind"]! == "voted"), e =>
            Assert.Equal((bool)e!["carried"]!, (int)e["yes"]! >= (int)e["needed"]!)
        );
        Assert.All(some, e => Assert.Matches("^[A-Z0-9].*[.]$", (string)e!["text"]!));
    }

    [Fact]
    public void Every_kind_of_trace_entry_has_a_sentence() =>
        Assert.Equal(Enum.GetValues<TraceKind>().Order(), TraceEntryWording.OfKind.Keys.Order());

    [Fact]
    public void A_digest_leaves_out_no_motion_and_no_fall_of_a_head()
    {
        var scenario = ScenarioFile.Load("history/bolshevik-party");
        foreach (var trace in Histories.Tell(scenario, 7, [0, 1, 2, 3]))
        {
            var told = Chronicle.Of(trace).Entries;
            var text = string.Join('\n', told.Select(e => e.Text));
            Assert.Equal(trace.Entries.Count(e => e.Kind == TraceKind.Voted), told.Count(e => e.Kind == "voted"));
            foreach (var fallen in Fallen(scenario, trace))
            {
                Assert.True(
                    told.Any(e =>
                        e.Text.Contains(fallen, StringComparison.Ordinal)
                        && (
                            e.Text.Contains("leaves", StringComparison.Ordinal)
                            || e.Text.Contains("passes a motion", StringComparison.Ordinal)
                            || e.Text.Contains("dies", StringComparison.Ordinal)
                            || e.Text.Contains("expelled", StringComparison.Ordinal)
                        )
                    ),
                    $"Run {trace.Number} does not tell how {fallen} left the prize:\n{text}"
                );
            }
        }
    }

    [Fact]
    public async Task No_sentence_names_a_case_where_there_is_none()
    {
        var told = (await Run("tell", Board, "--run", "5", "--all")).Out;

        Assert.DoesNotContain("Stalin", told, StringComparison.Ordinal);
        Assert.DoesNotContain("Politburo", told, StringComparison.Ordinal);
    }

    // Heads who hold the prize on the first day and not on the last.
    private static IEnumerable<string> Fallen(Scenario scenario, Trace trace)
    {
        var prize = scenario.Question!.Prize;
        foreach (var head in scenario.Cast.Heads.Where(h => trace.FirstSeats.Contains((prize, h))))
        {
            var last = trace.Entries.LastOrDefault(e =>
                e.Person == head && e.Organ == prize && e.Kind is TraceKind.Left or TraceKind.Placed && e.Person == head && e.Organ == prize
            );
            if (last.Kind == TraceKind.Left)
                yield return scenario[head].Name;
        }
    }
}
