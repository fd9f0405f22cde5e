using System.IO.Compression;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>Result folders, saved results, fits and beliefs are still used, or marked as made by an earlier simulation.</summary>
public sealed class StoredResults : OnReleasedFiles
{
    [Theory]
    [InlineData("0.4.0")]
    [InlineData("0.5.0")]
    [InlineData("0.6.0")]
    public async Task A_result_folder_verifies_and_its_plan_gives_the_same_tables(string release)
    {
        var folder = $"{release}/result";
        Assert.Equal(ExitCode.Done, (await Run("verify", Path(folder))).Code);

        var plan = JsonIn($"{folder}/plan.json");
        string[] asThen = ["--runs", $"{plan["runs"]}", "--with", "the record does not hold"];
        await Run(["run", Path($"{folder}/{plan["scenario"]!["file"]}"), .. asThen, "--out", Path("now")]);

        Assert.All(["runs.csv", "turns.csv", "people.csv"], table =>
            Assert.Equal(WithoutRetiredColumns(File.ReadAllText(Path($"{folder}/{table}"))), File.ReadAllText(Path($"now/{table}")))
        );

        static string WithoutRetiredColumns(string csv)
        {
            var rows = csv.Split('\n').Select(line => line.Split(',')).ToList();
            var retired = RetiredColumns.Select(name => Array.IndexOf(rows[0], name)).ToHashSet();
            return string.Join('\n', rows.Select(cells => string.Join(',', cells.Where((_, column) => !retired.Contains(column)))));
        }
    }

    [Theory]
    [InlineData("0.8.0", "result")]
    [InlineData("0.8.0", "result-1953")]
    [InlineData("0.9.0", "result")]
    [InlineData("0.10.0", "result")]
    public async Task The_runs_of_a_succession_verify(string release, string folder)
    {
        await ZipFile.ExtractToDirectoryAsync(Path($"{release}/results.zip"), Path(release), TestContext.Current.CancellationToken);

        var verified = await JsonOf("verify", Path($"{release}/{folder}"));

        Assert.True((bool)verified["holds"]!);
        Assert.Equal($"{JsonIn($"{release}/{folder}/plan.json")["runs"]}", $"{verified["runs"]}");
    }

    [Fact]
    public async Task A_folder_of_another_program_with_our_results_verifies_until_a_sentence_in_it_is_changed()
    {
        await Run("run", Path("monthly/scenario"), "--runs", "2", "--acts", "1", "--out", Path("other"));
        await Replace("other/provenance.json", $"\"{ProgramVersion.Program}\"", "\"0.1.0\"");
        Assert.Equal(ExitCode.Done, (await Run("verify", Path("other"))).Code);

        await Replace("other/acts.csv", " the ", " a ");

        Assert.Equal(ExitCode.Findings, (await Run("verify", Path("other"))).Code);
    }

    [Fact]
    public async Task A_name_that_looks_like_a_formula_verifies_without_its_apostrophe()
    {
        await Replace("monthly/scenario/scenario.yaml", "Celia", "=Celia");
        await Replace("monthly/scenario/people.csv", "Celia", "=Celia");
        await Replace("monthly/scenario/record.csv", "Celia", "=Celia");
        await Run("run", Path("monthly/scenario"), "--runs", "2", "--out", Path("other"));
        Assert.Contains("'=Celia", await File.ReadAllTextAsync(Path("other/people.csv")), StringComparison.Ordinal);

        await Replace("other/people.csv", "'=Celia", "=Celia");

        Assert.Equal(ExitCode.Done, (await Run("verify", Path("other"))).Code);
    }

    [Theory]
    [InlineData("whole", "Apparat 0.1.0, results version 1")]
    [InlineData("monthly", "Apparat 0.1.0, results version 1")]
    [InlineData("0.2.0/results", "Apparat 0.2.0, results version 3")]
    public async Task Runs_from_before_a_correction_of_the_model_are_not_taken_for_damage(string folder, string madeBy)
    {
        var said = await Run("verify", Path(folder));

        Assert.Equal(ExitCode.Findings, said.Code);
        Assert.Contains(madeBy, said.Out.Split('\n')[0], StringComparison.Ordinal);
        Assert.Contains("do not mean that the folder is damaged", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Slices_merge_into_the_folder_that_the_release_wrote_in_one_piece()
    {
        await Run("merge", Path("part1"), Path("part2"), "--out", Path("merged"));

        Same(Path("whole"), Path("merged"));
    }

    [Fact]
    public async Task Saved_results_are_used()
    {
        var said = await Run("explain", Path("0.4.0/council"), "--json");

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains(SimulationResults.WereSaved, said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Saved_results_with_a_checksum_are_used_with_their_cards_and_their_fit()
    {
        await ZipFile.ExtractToDirectoryAsync(Path("0.10.0/results.zip"), Path("0.10.0"), TestContext.Current.CancellationToken);

        var explained = await Run("explain", Path("0.10.0/union"), "--json");
        var cards = await Run("cards", Path("0.10.0/union"), "--runs", "100", "--json");

        Assert.Equal((ExitCode.Done, ExitCode.Done), (explained.Code, cards.Code));
        Assert.All([explained, cards], said => Assert.Contains(SimulationResults.WereSaved, said.Error, StringComparison.Ordinal));
        Assert.Contains("fitted to the record", explained.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_fit_is_still_used()
    {
        var said = await Run("explain", Path("0.9.0/senate.yaml"), "--runs", "4", "--html", Path("senate.html"));

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains(
            "use inputs fitted to the record up to 31 December 2020",
            said.Out.ReplaceLineEndings(" "),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("senate.fit.json", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_saved_fit_is_used_and_marked_as_made_by_an_earlier_model()
    {
        var council = Path("0.2.0/council.yaml");

        var (fit, problem) = FitFile.Find(council, ScenarioFile.LoadSource(council).Scenario);
        var said = await Run("explain", council, "--runs", "10", "--json");

        Assert.NotNull(fit);
        Assert.Contains("an earlier model made it (results version 3)", problem, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains("council.fit.json", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Saved_beliefs_are_used_and_new_runs_give_the_same_table()
    {
        var saved = Beliefs.About(Path("0.4.0/council"));
        var again = Beliefs.About(Path("0.4.0/council"), new() { Runs = 200 });

        Assert.Null(saved.Notice);
        Assert.Equal(File.ReadAllText(Path("0.4.0/council/scenario.beliefs.json")), saved.ToJson(indented: false));
        Assert.Equal($"{JsonNode.Parse(saved.ToJson())!["table"]}", $"{JsonNode.Parse(again.ToJson())!["table"]}");
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Saved_beliefs_are_read_and_marked_as_made_by_an_earlier_model()
    {
        var town = Path("0.3.0/town");

        var (saved, notice) = BeliefFile.Find(town, Beliefs.Of(Recount.Load(town)));

        Assert.NotNull(saved);
        Assert.Contains($"an earlier model made it (results version {saved.ResultsVersion})", notice);
    }

    private async Task Replace(string file, string text, string by) =>
        Write(file, (await File.ReadAllTextAsync(Path(file))).Replace(text, by, StringComparison.Ordinal));
}
