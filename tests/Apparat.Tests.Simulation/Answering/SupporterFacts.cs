using System.Text.Json.Nodes;
using Apparat.Vocabulary;

namespace Apparat.Tests.Answering;

/// <summary>The office holder's supporters by body and year.</summary>
public sealed class SupporterFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";

    private static readonly Scenario Party = ScenarioFile.Load(Flagship);

    [Fact]
    public async Task Counting_them_changes_no_run_and_no_other_column()
    {
        var plan = EnsemblePlan.Of(Party, null, 7, 2);

        var (plain, counted) = (await new LocalRunner().Run(plan), await new LocalRunner().Run(RunOutcomes.CountingSupporters(plan)));

        Assert.Equal(plain.Fingerprint, counted.Fingerprint);
        Assert.All(plain.Columns, column => Assert.Equal(plain[column.Name].ToArray(), counted[column.Name].ToArray()));
    }

    [Fact]
    public async Task Stored_runs_without_them_are_not_taken_for_runs_with_them()
    {
        var (plan, store) = (EnsemblePlan.Of(Party, null, 7, 1), Explain.Store(Path("store")));

        store.Keep(await new LocalRunner().Run(plan));

        Assert.NotNull(store.Find(plan with { Watched = Watched.Nothing }));
        Assert.Null(store.Find(plan with { Watched = Watched.Nothing.WithSupporters }));
    }

    [Fact]
    public void The_patronage_in_a_congress_is_that_of_its_last_delegates()
    {
        var trace = Histories.Tell(
            Party with
            {
                Measures = [new Patronage(Party.Charter.Organs.Single(body => body.Counted).Id)],
            },
            1922,
            0
        );
        var last = trace.Entries.Where(e => e.Kind == TraceKind.Sent).GroupBy(e => e.Turn).Last().ToList();

        Assert.All(Party.Cast.Contenders, who =>
            Assert.Equal(last.Find(e => e.Person == who).Value / last.Sum(e => e.Value), LastPatronage(trace, who))
        );
    }

    [Fact]
    public void The_patronage_among_ordinary_members_is_counted_and_changes_no_run()
    {
        var file = $"{CopyOf(Flagship)}/scenario.yaml";
        File.WriteAllText(file, File.ReadAllText(file).Replace("\nbodies:", "\nbodies:\n  Ranks: {count: 1000, source: declared}"));
        var party = ScenarioFile.Load(file);
        var members = party.Charter.Organs.First(body => body.Count is not null).Id;

        var trace = Histories.Tell(party with { Measures = [new Patronage(members)] }, 1, 0);

        Assert.InRange(party.Cast.Contenders.Sum(who => LastPatronage(trace, who)), 0.05, 1);
        Assert.Equal(Histories.Tell(party, 1, 0).Fingerprint, trace.Fingerprint);
    }

    [Fact]
    public async Task A_chronicle_opens_with_the_shares_and_the_falls_of_its_own_run()
    {
        var told = (await Run("tell", $"{Flagship}/scenario.yaml")).Out;

        var opening = told[..told.IndexOf("How it ends", StringComparison.Ordinal)];
        Assert.Contains("A simulation, not real events", opening);
        // Its congresses have 155 of 408, 433 of 748, 461 of 665 and 702 of 898 for Stalin.
        Assert.Matches("Delegates +- +38 +58 +69 +69 +78 +78 +78\n", opening);
        Assert.Contains("Out of the Politburo: Zinoviev in 1925; Trotsky in 1926; Kamenev in 1927;", opening);
    }

    [Fact]
    public void The_middle_half_leaves_out_runs_in_which_the_body_is_empty()
    {
        byte[] percents = [70, 10, 255, 30, 20, 60, 50, 40];

        var shares = new SupporterShares(percents.Select(percent => Convert.ToBase64String([percent, 255])));

        Assert.Equal(new(20, 40, 60), shares.At(0));
        Assert.Null(shares.At(1));
        Assert.Equal([40, 255], Convert.FromBase64String(shares.Medians));
    }

    [Theory]
    [InlineData(100, "1923 1924 1925 1927 1929")]
    [InlineData(50, "1923 1929")]
    [InlineData(10, "1929")]
    public void A_narrow_table_has_fewer_years_and_keeps_the_last(int width, string years)
    {
        var runs = PrecomputedResults.Read(Flagship)!.Versions["as it was"].Supporters;

        var heading = SupporterTable.Of(Party, ("a", runs), ("b", runs), ("c", runs))!.ToText(width).Split('\n')[0];

        Assert.Equal($"End of {years}", string.Join(' ', heading.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
    }

    [Fact]
    public void Names_stay_text_in_the_charts_and_the_table()
    {
        const string Name = "\"><script>";
        var table = new SupporterTable(Name, [new(2020, 1, 1), new(2020, 1, 1)], [new(Name, Name, [new(Name, [null, new(1, 2, 3)])])]);

        var markup = $"{new SupporterCharts(table).Figure(Name, Name)}";

        Assert.Contains("&lt;script&gt; 2%", markup);
        Assert.DoesNotMatch("<script|\"&gt;|NaN|style=", markup);
    }

    [Fact]
    public async Task The_shipped_curves_have_1000_runs_whose_last_ones_come_out_the_same_again()
    {
        var recorded = Flagship;
        var saved = PrecomputedResults.Read(recorded)!;
        var trials = (await saved.For(ScenarioFile.Load(recorded), null, hasSections: true, default))!.Trials;
        EnsemblePlan[] curves = [trials.Period.With, trials.Period.Without, trials.Main.Without];

        var again = await SimulationResults.Simulate(
            curves.Select(plan => plan with { Numbers = [998, 999] }),
            new(),
            new LocalRunner(),
            null,
            default
        );

        Assert.All(curves, plan => Assert.Equal(saved.Versions[plan.WorldName].Supporters![998..], again[plan.WorldName].Supporters));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Fresh_runs_draw_the_saved_curves_and_damaged_ones_are_not_drawn()
    {
        var copy = CopyOf(Flagship);
        await Run("explain", copy, "--runs", "4", "--save", "--force", "--html", Path("first.html"));

        var (saved, fresh) = (await Drawn("saved.html"), await Drawn("fresh.html", "--fresh"));

        Assert.Equal((true, false), (saved.IsSaved, fresh.IsSaved));
        Assert.Equal(saved.Charts, fresh.Charts);
        Assert.Equal(12, saved.Charts.Split("class=\"band").Length - 1);
        var file = JsonNode.Parse(await File.ReadAllTextAsync(PrecomputedResults.PathOf(copy)))!;
        file["versions"]!["as it was"]!["supporters"]![1] = "AAAA";
        await File.WriteAllTextAsync(PrecomputedResults.PathOf(copy), file.ToJsonString());
        Assert.Equal(fresh, await Drawn("damaged.html", "--runs", "4"));

        async Task<(bool IsSaved, string Charts)> Drawn(string page, params string[] options)
        {
            var said = await Run(["explain", copy, "--html", Path(page), .. options]);
            var charts = (await File.ReadAllTextAsync(Path(page))).Split("<figure class=\"supporters\">")[1].Split("</figure>")[0];
            return (said.Error.Contains(SimulationResults.WereSaved, StringComparison.Ordinal), charts);
        }
    }

    private static double LastPatronage(Trace trace, PersonId who) =>
        trace.Values.Last(v => v.Name == "patronage" && v.Subject == who).Value;
}
