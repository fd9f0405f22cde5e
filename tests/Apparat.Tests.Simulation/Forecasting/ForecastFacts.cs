using System.Text.Json.Nodes;
using Apparat.Vocabulary;

namespace Apparat.Tests.Forecasting;

/// <summary><c>apparat forecast</c> and <c>apparat score</c> against answers that can be worked out by hand.</summary>
public sealed class ForecastFacts : AtTheConsole
{
    // The turnover is ln 2 / 24: by the end, each seat has been filled again with probability 1/2.
    internal const string Court = """
        scenario: A court
        from: 2000-01-01
        until: 2001-12-31
        bodies:
          President: {seats: 1}
          Court: {seats: 7, each: Judge, turnover: 0.028881}
        people:
          Ada: {holds: [President]}
          Bea: {}
        contenders: [Ada]
        other eligible people: 200
        clauses:
          1: President appoints Court
        measures: [members of Court appointed by each contender]
        """;

    private const string Share = "share of Court appointed by Ada";

    [Fact]
    public async Task Bands_and_scores_are_those_of_the_binomial_distribution()
    {
        var forecasts = await Forecasts(
            """
            date,measure,value,guess
            2000-12-31,members of Court appointed by Ada,2,
            2001-12-31,members of Court appointed by Ada,7,4
            2001-12-31,Ada has appointed at least four of seven Judges,yes,80%
            2001-12-31,share kept of Court,25%,
            2001-12-31,when Ada has appointed at least 1 Judge,2000-12-20,
            2001-12-31,sitting members of Court,,
            """,
            runs: "3000"
        );
        var (count, majority, kept, first, open) = (forecasts[1]!, forecasts[2]!, forecasts[3]!, forecasts[4]!, forecasts[5]!);

        Assert.Equal((1, 6, false), ((int)count["percentiles"]!["p5"]!, (int)count["percentiles"]!["p95"]!, (bool)count["in_band"]!));
        // The sum of the squared distribution function below 7.
        Assert.Equal(((int[])[1, 8, 29, 64, 99, 120, 127]).Sum(c => c * c) / 16384.0, Crps(count, "model"), 0.08);
        Assert.Equal((7, 5, 3), (Crps(count, "no_change"), Crps(count, "last_value"), Crps(count, "your_guess")));
        Assert.Equal(0.25, Crps(majority, "model"), 0.03);
        Assert.Equal(0.04, Crps(majority, "your_guess"), 1e-9);
        Assert.Equal(0.5, (double)kept["mean"]!, 0.02);
        Assert.Equal(0.75, Crps(kept, "no_change"));
        // Half of the runs have a vacancy within 24/7 months.
        Assert.Equal("2000-04-01", (string?)first["percentiles"]!["p50"]);
        Assert.Equal(13 / 12.0, Crps(first, "no_change"), 0.01);
        Assert.Null(open["crps"]!["model"]);

        static double Crps(JsonNode forecast, string of) => (double)forecast["crps"]![of]!;
    }

    [Theory]
    [InlineData($"\uFEFFWhat happened\r\n\r\nValue;Measure;Date;\r\n0,25;{Share};31.12.2000;\r\n")]
    [InlineData($"Year\t{Share}\tNotes\n2000\t25 %\tfrom the minutes\n")]
    [InlineData("date,measure,observed\n\"Dec 31, 2000\",SHARE OF COURT APPOINTED BY ADA,1 out of 4\n")]
    public async Task A_table_means_the_same_however_it_was_saved(string table) =>
        Assert.Equal((await Forecasts($"date,measure,value\n2000-12-31,{Share},0.25")).ToString(), (await Forecasts(table)).ToString());

    [Theory]
    [InlineData($"2000-12-31,{Share},25", "2:44: error APP655")]
    [InlineData($"2000-12-31,{Share},04-Jul", "4 of 13")]
    [InlineData($"2000-12-31,{Share},0,25", "4 cells")]
    [InlineData($"3/4/2000,{Share},0", "two different days")]
    [InlineData($"2002-01-01,{Share},0", "outside the scenario")]
    [InlineData($"2000,{Share},0\n2000-12,{Share},1", "Line 2 already")]
    [InlineData("2000,members of Court appointed by Ada,50%", "a number")]
    [InlineData("2000,share of Court appointed by Bea,0", "Add Bea")]
    [InlineData("2000,share of Court appointed by each contender,0", "a person's name")]
    [InlineData("2000,friends of Ada,0", Share)]
    [InlineData("", "nothing to forecast")]
    public async Task A_doubtful_row_is_refused_with_its_cause(string rows, string message)
    {
        var said = await Ask($"date,measure,value\n{rows}", "1");

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Contains(message, said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_warns_of_what_spoils_a_forecast_but_not_of_missing_sources()
    {
        var careless =
            Court.Replace(", turnover: 0.028881", "", StringComparison.Ordinal) + "\nevents: {2020-01-01: Bea becomes President}";
        var said = await Run(
            "forecast",
            Write("court.yaml", careless),
            "--observed",
            Write("seen.csv", $"year,{Share}\n2000,0"),
            "--runs",
            "2"
        );

        Assert.Contains("how long people stay in Court", said.Out, StringComparison.Ordinal);
        Assert.Contains("never happens", said.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("no source", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_warns_of_an_appointer_who_will_leave_and_of_values_that_may_be_slips()
    {
        var unheld = Write("court.yaml", Court.Replace("holds: [President]", "", StringComparison.Ordinal));
        var table = Write("seen.csv", $"year,{Share},sitting members of Court\n2000,1,40");
        var said = await Run("forecast", unheld, "--observed", table, "--runs", "2");

        Assert.Contains("No contender holds President", said.Out, StringComparison.Ordinal);
        Assert.Contains("is read as 100%", said.Error, StringComparison.Ordinal);
        Assert.Contains("counts 40 members", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_measure_can_be_forecast_without_changing_a_run()
    {
        var scenario = AnyWord.Lively();
        var measures = StandardLexicon.Instance.Of<Measure>().Select(e => e.Name).Distinct().Select(n => (Measure)AnyWord.Make(n)).ToList();
        var who = scenario.Cast.People[0];
        var atTheEnd = measures.ConvertAll<Observation>(m => new MeasureOnDay(m.Name, scenario.Calendar.Until, m, who.Id));
        var observe = new Observe([.. atTheEnd, .. atTheEnd.Select(o => new Unchanged(o))]);

        var plain = await new LocalRunner(1).Run(EnsemblePlan.Of(scenario with { Measures = [.. measures] }, null, 3, 8));
        var observed = await new LocalRunner(1).Run(EnsemblePlan.Of(scenario, observe, 3, 8));

        Assert.Equal(plain.Fingerprints, observed.Fingerprints);
        Assert.All(measures, (m, i) => Assert.Equal(plain[ColumnName.Of(m, who)].ToArray(), observed[Observe.Column(i)].ToArray()));
    }

    [Fact]
    public async Task Every_shipped_table_is_scored_and_every_value_has_a_source()
    {
        var folder = System.IO.Path.Combine(Golden.Root, "scenarios");
        var cases = (await Run("forecast", folder, "--runs", "2", "--json")).Json["cases"]!.AsArray();

        Assert.Equal(Directory.GetFiles(folder, "*observed.csv", SearchOption.AllDirectories).Length, cases.Count);
        Assert.All(cases.SelectMany(c => c!["forecasts"]!.AsArray()), f =>
            Assert.True($"{f!["source"]}" != "" && f["in_band"] is not null)
        );
    }

    // The test of all guides runs its commands.
    [Fact]
    public void The_guide_needs_fewer_than_sixty_lines_of_files()
    {
        var blocks = File.ReadAllText(System.IO.Path.Combine(Golden.Root, "docs", "guides", "forecast.md")).Split("```");

        Assert.InRange(blocks.Select(b => b.Trim().Split('\n')).Where(b => b[0] is "yaml" or "csv").Sum(b => b.Length - 1), 10, 59);
    }

    [Fact]
    public async Task Scores_of_probabilities_are_the_known_ones()
    {
        foreach (var row in PublishedTable.Read("scoring_rules.csv"))
        {
            var pairs = row["forecasts"].Split(' ').Zip(row["outcomes"].Split(' '), (p, y) => $"{p},{y}\n");
            var json = (await Run("score", Write("bets.csv", $"forecast,outcome\n{string.Concat(pairs)}"), "--json")).Json;

            foreach (var score in (string[])["brier", "reliability", "resolution", "uncertainty"])
                Assert.Equal(PublishedTable.Number(row[score]), (double)json[score]!, 1e-9);
            Assert.Equal(PublishedTable.Number($"0{row["log_score_nats"]}"), (double)json["log_score"]!, 1e-9);
        }
    }

    [Fact]
    public void The_score_of_even_odds_is_that_of_an_even_sample() =>
        Assert.Equal(
            ScoringRules.Crps([.. Enumerable.Range(0, 1000).Select(i => (i + 0.5) / 100)], 3),
            ScoringRules.CrpsOfUniform(10, 3),
            1e-4
        );

    private Task<Said> Ask(string table, string runs) =>
        Run("forecast", Write("court.yaml", Court), "--observed", Write("seen.csv", table), "--runs", runs, "--json");

    private async Task<JsonNode> Forecasts(string table, string runs = "10")
    {
        var said = await Ask(table, runs);
        Assert.True(said.Code == ExitCode.Done, said.Error);
        return said.Json["cases"]![0]!["forecasts"]!;
    }
}
