namespace Apparat.Tests.Fitting;

/// <summary><c>apparat fit</c> on a scenario, and what <c>explain</c> makes of a saved fit.</summary>
public sealed class FitCommandFacts : AtTheConsole
{
    private string Scenario => Path("ten.yaml");

    [Fact]
    public async Task A_known_posterior_is_found_and_new_runs_draw_from_it()
    {
        var said = await Fit(TenSeats.Text, 4000, "--save");
        var scenario = ScenarioFile.Load(Scenario);
        var fit = FitFile.Find(Scenario, scenario).Fit!;

        Assert.True(said.Code == ExitCode.Done, said.Out);
        var found = Assert.Single(fit.Parameters).After;
        Assert.Equal(TenSeats.ExactTurnover(0.05), found.Low, 0.04);
        Assert.Equal(TenSeats.ExactTurnover(0.5), found.Median, 0.04);
        Assert.Equal(TenSeats.ExactTurnover(0.95), found.High, 0.06);

        // New runs have the fitted turnover, but draws of their own: they do not repeat the 3 departures.
        var plan = EnsemblePlan.Of(fit.ApplyTo(scenario), new Observe([scenario.Facts[0].Observation]), 5, 600);
        var runs = await new LocalRunner().Run(plan, cancel: TestContext.Current.CancellationToken);
        Assert.Equal(found.Low, runs["param_panel_turnover"].ToArray().Order().ElementAt(30), 0.04);
        Assert.InRange(runs[Observe.Column(0)].Count(3.0), 80, 160);

        Assert.Contains(
            "These results use inputs fitted to the record up to 31 January 2000",
            Lead(await Explain()),
            StringComparison.Ordinal
        );
        Assert.Contains("has not been fitted", Lead(await Explain("--prior")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(TenSeats.HeldOut, "departures from Panel from 2000-01-31 to 2000-02-29: 10", "held_out")]
    [InlineData(TenSeats.HeldOut, "", "held_out")]
    [InlineData(TenSeats.Fitted, "departures from Panel from 2000-01-01 to 2000-01-31: 11", "reach")]
    [InlineData(TenSeats.Fitted, TenSeats.Fitted, "sample_size")]
    [Trait("Speed", "Slow")]
    public async Task A_failed_check_takes_the_place_of_the_answer(string fact, string instead, string gate)
    {
        var said = await Fit(TenSeats.Text.Replace(fact, instead, StringComparison.Ordinal), 400, "--json", "--save");

        Assert.Equal(ExitCode.Findings, said.Code);
        Assert.False((bool)said.Json["fit"]!["gates"]!.AsArray().Single(g => (string)g!["kind"]! == gate)!["passed"]!);
        Assert.Null(said.Json["fit"]!["outcome"]!["after"]);
        var answer = await Explain();
        Assert.Contains("because the fit to the record failed its checks", Lead(answer), StringComparison.Ordinal);
        Assert.Contains("The historical record does not decide how likely Ada", answer.Out, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task An_interrupted_fit_goes_on_from_its_stored_runs_and_threads_change_nothing()
    {
        var (scenario, until) = (Stage.Read(TenSeats.Text), new DateOnly(2000, 1, 31));
        var store = Apparat.Explain.Store(Path("store"));
        var resumed = new StoringRunner(new LocalRunner(3), store);
        using var stop = new CancellationTokenSource();

        Assert.Null(
            await Apparat.Fit.Run(
                scenario,
                until,
                1,
                1200,
                new StoringRunner(new LocalRunner(1), store),
                new StopAt(1100, stop),
                stop.Token
            )
        );

        Assert.Equal(await Json(new LocalRunner(2)), await Json(resumed));
        Assert.Equal(1000, resumed.Stored);

        async Task<string> Json(IEnsembleRunner runner) =>
            FitFile
                .Of(scenario, (await Apparat.Fit.Run(scenario, until, 1, 1200, runner, cancel: TestContext.Current.CancellationToken))!, "")
                .ToJson();
    }

    [Theory]
    [InlineData("ten.yaml", "cadres: 400", "cadres: 400 # a comment", null)]
    [InlineData("ten.yaml", "cadres: 400", "cadres: 300", "has changed")]
    [InlineData("ten.yaml", "0..1}", "0..0.9999}", "has changed")]
    [InlineData("ten.yaml", "31: 3", "31: 8", "has changed")]
    [InlineData("ten.fit.json", "\"results_version\": ", "\"results_version\": 9", "another results version")]
    [InlineData("ten.fit.json", "\"weight\": ", "\"weight\": -", "damaged")]
    [InlineData("ten.fit.json", "\"gates\"", "\"doors\"", "damaged")]
    [Trait("Speed", "Slow")]
    public async Task A_saved_fit_that_no_longer_matches_is_not_used(string file, string text, string instead, string? reason)
    {
        await Fit(TenSeats.Text, 50, "--save");
        Write(
            file,
            (await File.ReadAllTextAsync(Path(file), TestContext.Current.CancellationToken)).Replace(
                text,
                instead,
                StringComparison.Ordinal
            )
        );

        var said = await Explain();

        Assert.Equal(reason is not null, said.Error.Contains(reason ?? "is not used", StringComparison.Ordinal));
        Assert.Equal(reason is not null, Lead(said).Contains("has not been fitted", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_saved_fit_is_replaced_only_with_force()
    {
        await Fit(TenSeats.Text, 50, "--save");

        Assert.Equal(ExitCode.WrongUse, (await Fit(TenSeats.Text, 20, "--save")).Code);
        Assert.Equal(ExitCode.Findings, (await Fit(TenSeats.Text, 20, "--save", "--force")).Code);
    }

    [Fact]
    public async Task A_fact_out_of_reach_does_not_spoil_what_the_others_say()
    {
        var alone = await Fit(TenSeats.Text, 200, "--json");
        var beside = await Fit(TenSeats.Text + "  departures from Panel from 2000-01-01 to 2000-01-30: 50", 200, "--json");

        Assert.Equal($"{alone.Json["fit"]!["sample"]!["draws"]}", $"{beside.Json["fit"]!["sample"]!["draws"]}");
    }

    private Task<Said> Fit(string text, int runs, params string[] more) =>
        Run(["fit", Write("ten.yaml", text), "--until", TenSeats.Until, "--runs", $"{runs}", .. more]);

    private Task<Said> Explain(params string[] more) => Run(["explain", Scenario, "--runs", "10", "--json", .. more]);

    private static string Lead(Said said) => string.Join(' ', said.Json["lead"]!.AsArray());

    private sealed class StopAt(long runs, CancellationTokenSource stop) : IProgress<EnsembleProgress>
    {
        public void Report(EnsembleProgress value)
        {
            if (value.Done >= runs)
                stop.Cancel();
        }
    }
}
