using System.Text.Json.Nodes;

namespace Apparat.Tests.Answering;

/// <summary>Results that come with a scenario are those that it would give, or are not shown.</summary>
public sealed class KnownResultsFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";
    private const string Recorded = $"{Flagship}/recorded.yaml";
    private const string Stale = "The saved results are out of date";

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task The_shipped_results_are_up_to_date_in_every_version_and_have_todays_tables()
    {
        var scenario = ScenarioFile.Load(Recorded);

        var results = await UpToDate(Recorded);

        var small = ExplanationReport.OfTheRuns(
            await Explain.Run(scenario, 1, new ExplainSizes().For(4)),
            new("", "", Explain.Provisions(scenario))
        );
        Assert.Equal(small.Sections.Select(s => (s.Id, s.Heading)), results.Report.Sections.Select(s => (s.Id, s.Heading)));
    }

    [Fact]
    public Task The_second_case_comes_with_results_that_are_up_to_date_in_every_version() => UpToDate("history/cpsu-1953");

    [Fact]
    public async Task Only_a_file_without_a_checksum_is_checked_by_simulating()
    {
        var copy = await Saved();
        var file = JsonNode.Parse(await File.ReadAllTextAsync(PrecomputedResults.PathOf(copy)))!.AsObject();
        var checksum = (string)file["checksum"]!;
        file.Remove("checksum");
        var withoutChecksum = file.ToJsonString();
        file["first_runs"] = new JsonObject();
        var withoutFirstRuns = file.ToJsonString();
        file["checksum"] = checksum;

        Assert.True(await IsUsed(withoutChecksum));
        Assert.True(await IsUsed(JsonChecksum.AddTo(withoutFirstRuns)));
        Assert.False(await IsUsed(withoutFirstRuns));
        Assert.False(await IsUsed(file.ToJsonString()));

        async Task<bool> IsUsed(string json)
        {
            await File.WriteAllTextAsync(PrecomputedResults.PathOf(copy), json);
            return PrecomputedResults.Read(copy) is { } saved
                && await saved.For(ScenarioFile.Load(copy), null, hasSections: false, default) is not null;
        }
    }

    [Fact]
    public async Task Results_with_an_edit_after_the_first_run_are_not_used_by_any_command()
    {
        var copy = await Saved();
        var file = JsonNode.Parse(await File.ReadAllTextAsync(PrecomputedResults.PathOf(copy)))!;
        file["versions"]!["as it was"]!["fates"]![5] = "OOO";
        await File.WriteAllTextAsync(PrecomputedResults.PathOf(copy), file.ToJsonString());

        var (edited, fresh) = (await Explained(copy, "--runs", "12"), await Explained(copy, "--runs", "12", "--fresh"));

        Assert.Equal(fresh.Out, edited.Out);
        Assert.All([edited, await Run("what-if", copy, "1")], said =>
            Assert.StartsWith(
                "The saved results were changed after Apparat saved them, and are not used.",
                said.Error,
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Results_whose_causes_start_on_the_first_day_still_show_them()
    {
        const string file = "history/cpsu-1953/scenario.yaml";
        var scenario = ScenarioFile.Load(file);
        var saved = await PrecomputedResults.Make(file, scenario, null, 1, 2, new("", "", []), new LocalRunner(), null, default);
        var versions = saved.Versions.ToDictionary();
        foreach (var cause in new AnswerVariants(scenario, null, 1, new()).Causes)
            versions.Remove(cause.Plan.WorldName);
        var causes = new AnswerVariants(scenario, null, 1, new ExplainSizes().For(2), WhatIfTiming.WithoutRealSeats).Causes;
        foreach (
            var (name, runs) in await SimulationResults.Simulate(causes.Select(one => one.Plan), new(), new LocalRunner(), null, default)
        )
            versions[name] = runs;

        var results = (await (saved with { Versions = SavedOutcomes.Of(versions) }).For(scenario, null, hasSections: true, default))!;

        Assert.Null(results.Trials.Unchanged.Change);
        Assert.Equal(scenario.Factors.Length, results.Trials.Causes.Count(cause => results.Has(cause.Plan)));
    }

    [Fact]
    public async Task Saved_results_give_the_report_that_simulating_gives()
    {
        var copy = await Saved();

        var (known, fresh) = (await Explained(copy, "--json"), await Explained(copy, "--json", "--fresh"));

        Assert.StartsWith(SimulationResults.WereSaved, known.Error, StringComparison.Ordinal);
        Assert.Contains("; 0 of them were already stored.", fresh.Error, StringComparison.Ordinal);
        Assert.Equal(Figures(fresh), Figures(known));

        static string Figures(Said said) => $"{said.Json["lead"]}{said.Json["sections"]}{said.Json["colophon"]!.AsArray()[^2]}";
    }

    [Theory]
    [InlineData("results_version", "3")]
    [InlineData("digest", "\"0\"")]
    [InlineData("first_runs", "{}")]
    [InlineData("versions", "{}")]
    [InlineData("report", "[]")]
    [InlineData("runs", "null")]
    [Trait("Speed", "Slow")]
    public async Task Results_of_another_program_or_damaged_ones_are_not_shown(string field, string value)
    {
        var copy = await Saved();
        var file = JsonNode.Parse(await File.ReadAllTextAsync(PrecomputedResults.PathOf(copy)))!.AsObject();
        file.Remove("checksum");
        file[field] = JsonNode.Parse(value);
        await File.WriteAllTextAsync(PrecomputedResults.PathOf(copy), file.ToJsonString());

        var said = await Explained(copy, "--runs", "12");

        Assert.StartsWith(Stale, said.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(SimulationResults.WereSaved, said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Results_of_an_edited_scenario_are_not_shown()
    {
        var copy = await Saved();
        await File.AppendAllTextAsync($"{copy}/scenario.yaml", "\n# edited\n");

        Assert.StartsWith(Stale, (await Explained(copy, "--runs", "12")).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--runs", "10")]
    [InlineData("--runs", "12", "--seed", "5")]
    [InlineData("--runs", "12", "--with", "strike B1/slate")]
    [Trait("Speed", "Slow")]
    public async Task Another_question_is_simulated_without_a_word_on_the_saved_results(params string[] options) =>
        Assert.Matches("^[0-9]+ runs in ", (await Explained(await Saved(), options)).Error);

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Saving_replaces_nothing_unasked_and_keeps_no_changed_scenario()
    {
        var copy = await Saved();

        Assert.Equal(ExitCode.WrongUse, (await Explained(copy, "--save")).Code);
        Assert.Equal(ExitCode.WrongUse, (await Explained(copy, "--save", "--force", "--with", "strike B1/slate")).Code);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Someone_who_never_had_a_seat_is_not_counted_as_defeated()
    {
        var rivals = (await Run("explain", Flagship, "--json")).Json["sections"]!.AsArray().Single(s => (string)s!["id"]! == "rivals")!;

        Assert.DoesNotContain("1922-04", rivals.ToJsonString(), StringComparison.Ordinal);
    }

    private static async Task<SimulationResults> UpToDate(string name)
    {
        var (scenario, saved) = (ScenarioFile.Load(name), PrecomputedResults.Read(name)!);
        var results = await saved.For(scenario, null, hasSections: true, default);
        var isUpToDate = results is not null && await saved.Repeats(scenario, results.Trials.Saved, default);
        var isIntact = JsonChecksum.Matches(await File.ReadAllBytesAsync(PrecomputedResults.PathOf(name)));
        Assert.True(isUpToDate && isIntact, $"Renew them: ./apparat explain {name} --save --force");
        return results!;
    }

    private Task<Said> Explained(string scenario, params string[] options)
    {
        File.Delete(Path("page.html"));
        return Run(["explain", scenario, "--html", Path("page.html"), .. options]);
    }

    private async Task<string> Saved()
    {
        var copy = CopyOf(Board);
        Assert.Equal(ExitCode.Done, (await Explained(copy, "--save", "--runs", "12")).Code);
        return copy;
    }
}
