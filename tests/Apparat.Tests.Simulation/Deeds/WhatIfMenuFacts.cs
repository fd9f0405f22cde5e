namespace Apparat.Tests.Deeds;

public sealed class WhatIfMenuFacts : AtTheConsole
{
    private const string Party = "history/bolshevik-party";

    [Theory]
    [InlineData(Party, "What if Lenin had lived?")]
    [InlineData("history/cpsu-1953")]
    [InlineData(Board)]
    public void Every_entry_can_be_played_unless_a_founder_lives_on(string name, params string[] refused)
    {
        var scenario = ScenarioFile.Load(name);

        Assert.NotEmpty(WhatIf.Menu(scenario));
        Assert.Equal(
            refused,
            WhatIf.Menu(scenario).Select(entry => entry.Question).Where(asked => WhatIf.Read(scenario, asked).Change is null)
        );
    }

    [Theory]
    [InlineData("1")]
    [InlineData("What if Lenin had survived?")]
    [InlineData("Lenin had lived until 1935")]
    [InlineData("Lenin dies does not happen")]
    public async Task A_refusal_carries_no_figure(string asked)
    {
        var (text, json) = (await Run("what-if", Party, asked), await Run("what-if", Party, asked, "--json"));

        Assert.Equal((ExitCode.BadInput, ExitCode.BadInput), (text.Code, json.Code));
        Assert.StartsWith("The simulation cannot answer this.", text.Out, StringComparison.Ordinal);
        Assert.DoesNotContain('%', text.Out + json.Out);
        Assert.Equal(["schema", "refusal", "entries"], json.Json.Select(field => field.Key));
        Assert.Equal("What if Lenin had died later?", (string)json.Json["entries"]![0]!["question"]!);
        Assert.DoesNotContain("Lenin had lived?", text.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("if the job never had any powers", "What if the job had never had any powers?")]
    [InlineData("Stalin had had no power", "What if the job had never had any powers?")]
    [InlineData("if the job lost its powers in 1924", "What if the job had lost its powers in January 1924?")]
    [InlineData("Stalin had resigned in January 1924", "What if the job had lost its powers in January 1924?")]
    [InlineData("if he joined no alliance", "What if Stalin had stayed out of all alliances?")]
    [InlineData("if nobody could form an alliance", "Without \"Alliances and tactics\"")]
    [InlineData("seven unite in May 1924", "What if all seven other leaders had united against Stalin in May 1924?")]
    public void The_words_of_a_bar_are_its_entry(string words, string entry)
    {
        var scenario = ScenarioFile.Load(Party);

        Assert.Contains(entry, WhatIf.Menu(scenario).Select(one => one.Question));
        Assert.Equal(Version(entry), Version(words));

        string Version(string asked) => PeriodChange.Of(scenario, asked, WhatIf.Read(scenario, asked)).Change.Describe(scenario);
    }

    [Theory]
    [InlineData("strike C8, C9", "This takes away less than the job: 2 of the ")]
    [InlineData("strike C8, C1", "This is not the same as taking away the job: it removes 1 of the ")]
    [InlineData("POWERS; there are no alliances", "This takes away more than the job")]
    [InlineData("POWERS", "")]
    [InlineData("POWERS from 1926-01-01", "")]
    [InlineData("strike C1", "")]
    public void A_change_to_some_powers_is_told_apart_from_the_job(string change, string said)
    {
        var scenario = ScenarioFile.Load(Party);
        var words = change.Replace("POWERS", $"strike {string.Join(", ", OfficePowers.Of(scenario))}", StringComparison.Ordinal);

        var difference = JobComparison.Of(scenario, scenario.RealSeats, ScenarioFile.Change(scenario, [words], []))?.Difference ?? "";

        Assert.Equal(said, said.Length == 0 ? difference : difference[..Math.Min(said.Length, difference.Length)]);
    }

    [Fact]
    public async Task A_number_runs_its_entry_and_the_named_comparison_has_the_same_wins()
    {
        var entry = (await Run("what-if", Board, "--json")).Json["entries"]!
            .AsArray()
            .First(one => ((string)one!["question"]!).EndsWith("Chair?", StringComparison.Ordinal))!;

        var result = (await Run("what-if", Board, $"{entry["number"]}", "--runs", "20", "--json")).Json;

        var winner = result["wins"]![0]!;
        Assert.Equal($"{winner["name"]} holds Chair", (string)result["change"]!);
        var counts = (
            await Run("compare", Board, "--with", $"{result["change"]}", "--on", $"rules({winner["name"]})", "--runs", "20", "--json")
        ).Json["counts"]!;
        Assert.Equal((int)counts["both"]! + (int)counts["only_second"]!, (int)winner["runs"]!);
    }

    [Fact]
    public async Task Other_words_run_nothing_and_get_the_entries_that_fit()
    {
        var said = await Run("what-if", Party, "Bukharin is put in charge", "--json");

        Assert.Equal((ExitCode.BadInput, 1), (said.Code, said.Json["entries"]!.AsArray().Count));
        Assert.Equal("What if Bukharin had been General Secretary?", (string)said.Json["entries"]![0]!["question"]!);
        Assert.Equal(ExitCode.WrongUse, (await Run("what-if", Board, "0")).Code);
    }

    [Fact]
    public async Task Words_that_fit_no_entry_get_the_whole_menu() =>
        Assert.Equal(
            $"{(await Run("what-if", Party, "--json")).Json["entries"]}",
            $"{(await Run("what-if", Party, "Zinoviev had learnt to fly", "--json")).Json["entries"]}"
        );

    [Fact]
    public async Task An_offer_outside_the_menu_is_chosen_by_its_words_and_the_suggested_command_plays_the_first()
    {
        var said = await Run("what-if", Party, "What if Frunze had been cured by his doctors?");

        Assert.Contains("      \"Without the event Frunze dies\"\n", said.Out, StringComparison.Ordinal);
        Assert.Equal("Frunze dies does not happen", WhatIf.Read(ScenarioFile.Load(Party), said.Error.Split('"')[1]).Change);
    }

    [Theory]
    [InlineData("Trotsky is General Secretary", "Trotsky becomes General Secretary on 1 February 1924")]
    [InlineData("there is no ban on factions", "Opponents may organise")]
    [InlineData("Lenin had died later", "Lenin dies a year later")]
    [InlineData("Stalin dies in 1925", "of the rivals, ")]
    public async Task Compare_takes_plain_words_and_says_how(string words, string said) =>
        Assert.Contains(said, (await Run("compare", Party, "--with", words, "--runs", "3")).Out.Replace('\n', ' '));

    [Theory]
    [InlineData("OWOOOO WOOOOO WOOOOO OOWOOO SSOOOO", "Of the rivals, Trotsky wins most often (40%). In 20% of runs nobody wins.")]
    [InlineData("WWOOOO SSOOOO", "No rival wins instead. In 50% of runs nobody wins.")]
    public void A_result_says_who_wins_instead(string fates, string said) =>
        Assert.Equal(said, new RunOutcomes(fates.Split(' '), [], []).WhoWinsInstead(ScenarioFile.Load(Party)));
}
