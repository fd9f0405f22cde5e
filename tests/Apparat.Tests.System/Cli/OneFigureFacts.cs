using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;

namespace Apparat.Tests;

/// <summary>A case's name means one simulation, whoever asks.</summary>
public sealed class OneFigureFacts : AtTheConsole
{
    private const string Party = "history/bolshevik-party";
    private const string NoJob = "What if the job had never had any powers?";
    private const int Runs = 20;

    private static readonly string[] Few = ["--runs", $"{Runs}"];
    private static readonly Scenario Stalin = ScenarioFile.Load(Party);

    /// <summary>The site answers from the saved runs, whose first are those that every other door simulates.</summary>
    [Fact]
    [Trait("Speed", "Slow")]
    public async Task How_often_Stalin_wins_and_what_the_job_adds_is_the_same_through_every_door()
    {
        var saved = (await PrecomputedResults.Read(Party)!.For(Stalin, null, hasSections: true, default))!;
        var (wins, without) = (Percent(saved.Trials.Main.With, Runs), Percent(saved.Trials.Main.Without, Runs));
        var (allWins, allWithout) = (Percent(saved.Trials.Main.With, int.MaxValue), Percent(saved.Trials.Main.Without, int.MaxValue));
        string[] strike = ["--strike", string.Join(", ", OfficePowers.Of(Stalin))];
        Assert.True(wins > without, "These runs must show an effect.");

        var answers = new Dictionary<string, double[]>
        {
            ["run"] = [await Wins([]), await Wins(["--with", NoJob])],
            ["compare"] = await Compared(strike),
            ["compare, in words"] = await Compared(["--with", NoJob]),
            ["what-if"] = Numbers(await Text(["what-if", Party, NoJob, .. Few]), @"(?<b>[\d.]+)% of the runs instead of (?<a>\d+)%"),
            ["what-if on a part of the job"] = Numbers(
                await Text(["what-if", Party, "7", .. Few]),
                @"instead of (?<a>\d+)%.*never had any powers.*? win (?<b>\d+)%"
            ),
            ["explain"] = Numbers(
                await Text(["explain", Party, "--full", "--html", Path("page.html"), .. Few]),
                @"From 3 April 1922 with (?<a>\d+) .*? From 3 April 1922 without (?<b>\d+) "
            ),
            ["cards"] = Numbers(
                await Text(["cards", Party, "--html", Path("cards.html"), .. Few]),
                @"cards switched on, .*? in (?<a>\d+)% .*never had any powers.*? win (?<b>\d+)%"
            ),
            ["robustness"] = Numbers(
                await Text(["robustness", Party, "--channels", .. Few]),
                @"standard model, .*? in (?<a>\d+)% .*? is (?<b>\d+) percentage"
            )
                is [var first, var effect]
                ? [first, first - effect]
                : [],
            ["what_if for assistants"] = await OfTheAssistantsTool(),
        };
        foreach (var (call, figures) in await OfTheLibrary())
            answers[call] = figures;

        Assert.All(answers, answer => Assert.Equal($"{answer.Key}: {wins} {without}", $"{answer.Key}: {string.Join(' ', answer.Value)}"));
        Assert.Equal([wins], Numbers(await Text(["claims", Party, "--play", $"{Runs}"]), @"In the full model, .*? in (?<a>\d+)%"));
        Assert.Equal([allWins], Numbers(await Text(["tell", Party]), @"Stalin wins (?<a>\d+)%"));
        Assert.Equal(
            [allWins, allWithout],
            Numbers(await Text(["what-if", Party, NoJob]), @"(?<b>[\d.]+)% of the runs instead of (?<a>\d+)%")
        );
        var site = new ExplanationCall(Party).Answer(LoadedScenario.Shipped(Party), _ => { }, default).Explanation!.Watch;
        var shown = site.Saved.Single(one => one.Choice.Question == NoJob);
        Assert.Equal([allWins, allWithout], Numbers(shown.Finding!.Headline, @"(?<b>[\d.]+)% of the runs instead of (?<a>\d+)%"));
        Assert.Equal((site.View.Pair.Change.Before, site.View.Pair.Change.After), (shown.Change.Before, shown.Change.After));

        double Percent(EnsemblePlan plan, int runs) =>
            Rounded(
                saved
                    .EndingsOf(plan)
                    .Fates.Take(runs)
                    .Average(fates => fates[Stalin.Cast.Contenders.IndexOf(Stalin.Question!.Holder)] == RunOutcomes.Wins ? 1 : 0)
            );
    }

    [Fact]
    public async Task Run_and_compare_simulate_the_same_runs_and_save_where_they_start()
    {
        var ran = await Run("run", Party, "--runs", "2", "--turns", "0", "--out", Path("out"), "--json");
        var compared = await Run("compare", Party, "--strike", "C8", "--runs", "2", "--json");

        var expected = await new LocalRunner().Run(EnsemblePlan.Of(Stalin.WithoutRealSeats(), Stalin.RealSeats, 1922, 2));
        Assert.Equal(
            [$"{expected.Fingerprint}", $"{expected.Fingerprint}"],
            new[] { $"{ran.Json["fingerprint"]}", $"{compared.Json["first_fingerprint"]}" }
        );
        Assert.Equal("1924-01-20", $"{JsonNode.Parse(await File.ReadAllTextAsync(Path("out/plan.json")))!["real_seats_until"]}");
        Assert.Equal(ExitCode.Done, (await Run("verify", Path("out"))).Code);
    }

    [Fact]
    public async Task A_change_that_the_real_seats_would_undo_starts_both_versions_on_the_first_day()
    {
        var compared = await Run("compare", Party, "--with", "Lenin dies in 1923", "--runs", "2", "--json");
        var unchanged = await Run("run", Party, "--with", "the record does not hold", "--runs", "2", "--no-files", "--json");
        var changed = await Run("run", Party, "--with", "Lenin dies in 1923", "--runs", "2", "--no-files", "--json");

        Assert.Equal($"{unchanged.Json["fingerprint"]}", $"{compared.Json["first_fingerprint"]}");
        Assert.Equal($"{changed.Json["fingerprint"]}", $"{compared.Json["second_fingerprint"]}");
        Assert.All([compared, changed], said =>
            Assert.Contains("simulated from the first day", OnOneLine(said.Error), StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("This comparison starts in April 1922", "substitute", "--runs", "1")]
    [InlineData("Classroom edition: This game is scripted", "play", "--as", "Stalin", "--dilemmas")]
    [InlineData("This game plays scenario.yaml", "play", "--as", "Stalin", "--dilemmas", "--edition", "plain")]
    [InlineData("This game plays scenario.yaml", "play", "--as", "Stalin")]
    public async Task The_two_exceptions_say_so_first(string sentence, string command, params string[] options)
    {
        var said = (await Run([command, Party, .. options])).Out;

        Assert.StartsWith(sentence, OnOneLine(said.Split("=\n")[command == "play" ? 0 : 1]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run")]
    [InlineData("explain")]
    [InlineData("what-if")]
    [InlineData("robustness")]
    public async Task The_games_edition_is_refused(string command)
    {
        var said = await Run(command, $"{Party}/classroom");

        Assert.Equal((ExitCode.WrongUse, ""), (said.Code, said.Out));
        Assert.Contains("is an edition of the game", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_forecast_finds_what_was_observed_and_takes_no_credit_for_the_real_seats()
    {
        var said = await Run("forecast", Party, "--runs", "2", "--json");

        Assert.Contains("1924-12-31", said.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("1923-12-31", said.Out, StringComparison.Ordinal);
    }

    private static async Task<Dictionary<string, double[]>> OfTheLibrary()
    {
        var (wins, noJob) = (Counterfactual.About(Stalin, null), ScenarioFile.Change(Stalin, [NoJob], [])!);
        var compared = (await Counterfactual.Run(Stalin, null, noJob, wins, 1922, Runs, new LocalRunner())).Difference;
        var sizes = new ExplainSizes().For(1) with { Pair = Runs };
        var explained = (await Explain.Run(Stalin, 1922, sizes)).Windows[0].PowersStruck;
        var order = new RunOrder
        {
            Source = ScenarioFile.LoadSource(Party),
            Seed = 1922,
            Runs = Runs,
        };
        return new()
        {
            ["Counterfactual.Run"] = [Rounded(compared.First.Value), Rounded(compared.Second.Value)],
            ["Explain.Run"] = [Rounded(explained.First.Value), Rounded(explained.Second.Value)],
            ["Simulate.Run"] = [await Share(order), await Share(order with { With = [NoJob] })],
        };

        async Task<double> Share(RunOrder one) =>
            Rounded((await Simulate.Run(one, null)).Worlds[0].Shares.Single(share => share.Statement == wins.Text).Share.Value);
    }

    private static double Rounded(double share) => Math.Round(100 * share, MidpointRounding.AwayFromZero);

    private static string OnOneLine(string text) => string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static double[] Numbers(string text, string place)
    {
        var groups = Regex.Match(text, place, RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(10)).Groups;
        return
        [
            .. new[] { groups["a"], groups["b"] }
                .Where(one => one.Success)
                .Select(one => Math.Round(double.Parse(one.Value, CultureInfo.InvariantCulture), MidpointRounding.AwayFromZero)),
        ];
    }

    private async Task<double[]> OfTheAssistantsTool()
    {
        string[] arguments = [OtherPrograms.ApparatDll, "mcp", Path(".")];
        await using var client = await McpClient.CreateAsync(
            new StdioClientTransport(
                new()
                {
                    Command = "dotnet",
                    Arguments = arguments,
                    ShutdownTimeout = TimeSpan.Zero,
                }
            )
        );
        var reply = await client.CallToolAsync(
            "what_if",
            new Dictionary<string, object?>
            {
                ["case"] = Party,
                ["changes"] = new[] { NoJob },
                ["runs"] = Runs,
            }
        );
        var json = JsonNode.Parse(((TextContentBlock)reply.Content[0]).Text)!;
        return [(double)json["percent_as_it_was"]!["value"]!, (double)json["percent_with_the_change"]!["value"]!];
    }

    private async Task<string> Text(string[] command) => OnOneLine((await Run(command)).Out);

    private async Task<double> Wins(string[] options)
    {
        var shares = (await Run(["run", Party, "--no-files", "--json", .. Few, .. options])).Json["worlds"]![0]!["shares"]!.AsArray();
        return Rounded((double)shares.Single(one => $"{one!["statement"]}" == "defeats(Stalin)")!["share"]!["value"]!);
    }

    private async Task<double[]> Compared(string[] options)
    {
        var json = (await Run(["compare", Party, "--json", .. Few, .. options])).Json;
        return [Rounded((double)json["first"]!["value"]!), Rounded((double)json["second"]!["value"]!)];
    }
}
