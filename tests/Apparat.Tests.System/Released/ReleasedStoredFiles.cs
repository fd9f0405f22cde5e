using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>What users stored with a release opens whole. Each version wrote its own folder of files; never make them again with a later one.</summary>
public sealed class ReleasedStoredFiles : OnReleasedFiles
{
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
    public async Task A_file_of_deeds_gives_runs_with_all_the_columns_that_it_gave_then()
    {
        await Run("run", Path("board"), "--with", Path("0.2.0/deeds.txt"), "--runs", "3", "--out", Path("now"));

        Assert.Subset(Columns("now"), Columns("0.2.0/results"));

        HashSet<string> Columns(string folder) => [.. File.ReadLines(Path($"{folder}/runs.csv")).First().Split(',')];
    }

    [Fact]
    public async Task A_result_folder_is_marked_as_made_by_an_earlier_model()
    {
        var said = await Run("verify", Path("0.2.0/results"));

        Assert.Equal(ExitCode.Findings, said.Code);
        Assert.Contains("Apparat 0.2.0, results version 3", said.Out.Split('\n')[0], StringComparison.Ordinal);
        Assert.Contains("do not mean that the folder is damaged", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task An_import_folder_carries_numbers_law_choices_and_edits_into_the_next_version()
    {
        Assert.Equal(ExitCode.Done, (await Run("check", Path("0.2.0/choir"))).Code);
        var then = Stored("choir/import.json");

        var said = await Run("import", Path("choir-amended.md"), "--out", Path("0.2.0/choir"), "--no-questions");

        Assert.Equal(ExitCode.Done, said.Code);
        var now = Stored("choir/import.json");
        Assert.All(["sizes", "turnout", "law", "choices", "edits"], key => Assert.Equal($"{then[key]}", $"{now[key]}"));
        var draft = await File.ReadAllTextAsync(Path("0.2.0/choir/scenario.yaml"));
        Assert.All(["President dismisses any Director", "Ines:", "sung longest"], text =>
            Assert.Contains(text, draft, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("board", "board-baseline.json")]
    [InlineData("0.2.0/choir", "choir-baseline.json")]
    [Trait("Speed", "Slow")]
    public async Task A_baseline_accepts_the_findings_that_it_accepted_then(string scenario, string baseline)
    {
        var said = await Run("lint", Path(scenario), "--baseline", Path($"0.2.0/{baseline}"), "--json");

        Assert.Equal(
            Fingerprints(Stored(baseline)["accepted"]!.AsArray()),
            Fingerprints(said.Json["charters"]![0]!["findings"]!.AsArray().Where(f => f!["accepted"] is not null))
        );

        static IEnumerable<string> Fingerprints(IEnumerable<JsonNode?> findings) =>
            findings.Select(f => $"{f!["rule"]} {f["fingerprint"]}").Order(StringComparer.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_file_of_answers_keeps_every_confirmation()
    {
        var facts = (await Run("rules", Path("0.3.0/choir.md"), "--json")).Json["facts"]!.AsArray();

        Assert.Equal(
            ["board_size 5-9", "board_chosen_by members", "expelled_by board", "board_amends silent"],
            facts.Where(fact => $"{fact!["status"]}" == "confirmed").Select(fact => $"{fact!["id"]} {fact["answer"]}")
        );
    }

    [Theory]
    [InlineData("0.3.0/choir.md", 4, 0)]
    [InlineData("0.4.0/rowing.txt", 5, 4)]
    [Trait("Speed", "Slow")]
    public void A_file_of_answers_keeps_every_answer_and_comment_in_format_2(string name, int lines, int rules)
    {
        var file = System.IO.Path.ChangeExtension(Path(name), "answers.yaml");
        var remarked = File.ReadAllLines(file).Select((line, at) => line.EndsWith(':') ? $"{line} # Remark {at}." : line).ToList();
        File.WriteAllLines(file, remarked);
        var before = ByLawDocument.Open([Path(name)]);
        Assert.Equal(remarked, File.ReadAllLines(file));

        var after = before.Confirm("board ordinary=a majority of those present").Save();

        Assert.Equal(lines + rules, Confirmed(before).Count);
        Assert.Equal(Confirmed(before), Confirmed(after));
        Assert.Equal(before.Draft.Page.Verdicts, after.Draft.Page.Verdicts);
        // The answers of 0.3.0 cannot show that no clause was added.
        Assert.Equal(name.StartsWith("0.3.0", StringComparison.Ordinal), after.Change is not null);
        Assert.Empty(after.Confirm("changes").Notices);
        Assert.Contains("format: 2", File.ReadAllLines(file));
        Assert.All(remarked.Where(line => line.Contains('#')), line => Assert.Contains(line[line.IndexOf('#')..], File.ReadAllText(file)));

        static List<string> Confirmed(ByLawDocument byLaws)
        {
            var meeting = byLaws.Meeting(new(MeetingKind.Annual, new(), []));
            var used = meeting.Deadlines.Select(one => one.Rule).Concat(meeting.Decisions.Select(one => one.Rule)).Append(meeting.Quorum);
            return
            [
                .. byLaws
                    .Rules.Sections.SelectMany(section => section.Lines)
                    .Where(line => line.Certainty == "confirmed")
                    .Select(line => line.Text),
                .. used.Where(rule => rule.IsConfirmed).Select(rule => $"{rule.Id}: {rule.Words}"),
            ];
        }
    }

    [Fact]
    public async Task An_import_folder_with_confirmed_answers_gives_the_finding_that_it_gave_then()
    {
        var findings = (await Run("lint", Path("0.3.0/choir"), "--json")).Json["charters"]![0]!["findings"]!.AsArray();

        Assert.Equal(["CAP003 9cbbb5e9239512cd"], findings.Select(finding => $"{finding!["rule"]} {finding["fingerprint"]}"));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_recount_folder_gives_the_counts_that_it_gave_then()
    {
        var then = JsonNode.Parse(await File.ReadAllTextAsync(Path("0.3.0/town-recount.json")))!;

        Assert.Equal(Counts(then), Counts((await Run("recount", Path("0.3.0/town"), "--json")).Json));

        static IEnumerable<string> Counts(JsonNode recount) =>
            recount["votes"]!
                .AsArray()
                .Select(vote => $"{vote!["vote"]} {vote["verdict"]} {vote["old"]} {vote["new"]} {vote["without_new"]}");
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

    private JsonNode Stored(string name) => JsonNode.Parse(File.ReadAllText(Path($"0.2.0/{name}")))!;
}
