using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>The entries of a baseline follow their document, pass to no other, and are never lost in silence.</summary>
public sealed class BaselineFacts : AtTheConsole
{
    private const string Kites = "Rules of the Kite Club";
    private const string Chess = "Rules of the Chess Club";
    private const string Reason = "Agreed at the annual meeting";

    private const string Circle = """
        1. The Club is run by a Board of five directors.
        2. The President appoints the directors for three years.
        3. The Board elects the President every year.
        4. The kites are red.

        """;

    private string Baseline => Path("baseline.json");

    private JsonArray Entries => JsonNode.Parse(File.ReadAllText(Baseline))!["accepted"]!.AsArray();

    [Theory]
    [InlineData($"{Kites} (as amended in 2027)", "red", "bylaws.md", true)]
    [InlineData($"{Kites} (as amended in 2027)", "red", "bylaws.md", false)]
    [InlineData("Rules for all Flyers", "green", "bylaws.md", true)]
    [InlineData("Rules for all Flyers", "green", "bylaws.md", false)]
    [InlineData("Rules for all Flyers", "green", "bylaws-2027.md", true)]
    public async Task Findings_stay_accepted_under_a_new_title(string title, string colour, string file, bool namesFiles)
    {
        await Accept(namesFiles, Document("bylaws.md", Kites));
        File.Delete(Path("bylaws.md"));

        var said = await Run(
            "lint",
            Document(file, title, Circle.Replace("red", colour, StringComparison.Ordinal)),
            "--baseline",
            Baseline,
            "--fail-on",
            "note"
        );
        await Run("lint", Path(file), "--write-baseline", Baseline, "--force");

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.All(Entries, entry => Assert.Equal((title, Reason), ($"{entry!["charter"]}", $"{entry["reason"]}")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_copy_under_another_title_does_not_inherit_the_entries(bool namesFiles)
    {
        await Accept(namesFiles, Document("bylaws.md", Kites));
        var copy = Document("chess-bylaws.md", Chess);

        Assert.Equal(ExitCode.Findings, (await Run("lint", namesFiles ? copy : Path("."), "--baseline", Baseline)).Code);
    }

    [Fact]
    public async Task A_copy_under_the_same_title_does_not_inherit_the_entries()
    {
        await Accept(namesFiles: true, Document("bylaws.md", Kites));

        Assert.Equal(ExitCode.Findings, (await Run("lint", Document("other-bylaws.md", Kites), "--baseline", Baseline)).Code);
    }

    [Fact]
    public async Task Entries_that_pass_to_a_new_title_are_named()
    {
        await Accept(namesFiles: false, Document("bylaws.md", Kites));

        var said = await Run("lint", Document("copy.md", Chess), "--write-baseline", Baseline, "--force");

        Assert.Contains($"The entries for \"{Kites}\" now belong to", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_entry_with_a_reason_outranks_a_blank_one()
    {
        await Accept(namesFiles: false, Document("bylaws.md", Kites));
        await Run("lint", Path("bylaws.md"), "--write-baseline", Path("new.json"));

        await Run("lint", Path("bylaws.md"), "--baseline", Baseline, "--write-baseline", Path("new.json"), "--force");

        Assert.Contains(Reason, await File.ReadAllTextAsync(Path("new.json")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_document_that_cannot_be_recognised_is_told_the_likely_cause()
    {
        await Accept(namesFiles: false, Document("bylaws.md", Kites));
        var reworded = Document("bylaws.md", Chess, Circle.Replace("three years", "four years", StringComparison.Ordinal));

        var said = await Run("lint", reworded, "--baseline", Baseline);

        Assert.Equal(ExitCode.Findings, said.Code);
        Assert.Contains($"If that was called \"{Kites}\" before", said.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Chess, true)]
    [InlineData(Chess, false)]
    [InlineData(Kites, true)]
    public async Task Writing_it_again_keeps_the_entries_of_a_document_that_was_not_checked(string otherTitle, bool namesFiles)
    {
        await Accept(namesFiles, Document("bylaws.md", Kites), Document("other-bylaws.md", otherTitle));
        var count = Entries.Count;

        var said = await Run("lint", Path("bylaws.md"), "--baseline", Baseline, "--write-baseline", Baseline, "--force");

        Assert.Equal(Enumerable.Repeat(Reason, count), Entries.Select(entry => $"{entry!["reason"]}"));
        Assert.Contains($"for \"{otherTitle}\", which this run did not check", said.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, (await Run("lint", Path("."), "--baseline", Baseline)).Code);
    }

    [Fact]
    public async Task Writing_it_again_keeps_the_entries_of_a_lint_rule_that_is_off()
    {
        await Accept(namesFiles: true, Document("bylaws.md", Kites));
        Write("apparat.yaml", "rules: {CAP001: off}\n");

        await Run("lint", Path("bylaws.md"), "--write-baseline", Baseline, "--force");

        Assert.Contains(Entries, entry => $"{entry!["rule"]} {entry["reason"]}" == $"CAP001 {Reason}");
    }

    [Fact]
    public async Task An_entry_whose_finding_is_gone_is_named_with_its_reason_when_it_is_removed()
    {
        await Accept(namesFiles: true, Document("bylaws.md", Kites));
        Document("bylaws.md", Kites, Circle.Replace("The President appoints", "The members elect", StringComparison.Ordinal));

        var said = await Run("lint", Path("bylaws.md"), "--write-baseline", Baseline, "--force");

        Assert.DoesNotContain(Entries, entry => $"{entry!["rule"]}" == "CAP001");
        Assert.Contains($"[CAP001] Reason: {Reason} (Ada)", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_old_baseline_can_be_upgraded_one_document_at_a_time()
    {
        var (kites, chess) = (Document("bylaws.md", Kites), Document("chess-bylaws.md", Chess));
        Write(
            "baseline.json",
            $$"""
            {"schema": "apparat/baseline/1", "accepted": [{"fingerprint": "0", "charter": "{{Chess}}", "reason": "Old", "owner": "Ada"}]}
            """
        );

        await Run("lint", kites, "--baseline", Baseline, "--write-baseline", Baseline, "--force");
        var halfway = await Run("lint", chess, "--baseline", Baseline);
        var added = await Run("lint", Document("go-bylaws.md", "Rules of the Go Club"), "--baseline", Baseline);
        await Run("lint", chess, "--baseline", Baseline, "--write-baseline", Baseline, "--force");

        Assert.Contains("the upgrade is the cause", halfway.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("the upgrade is the cause", added.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, (await Run("lint", kites, chess, "--baseline", Baseline)).Code);
        Assert.NotNull(JsonNode.Parse(await File.ReadAllTextAsync(Baseline))!["release"]);
    }

    [Fact]
    public async Task A_baseline_with_a_slip_in_its_JSON_is_not_written_over()
    {
        await Accept(namesFiles: true, Document("bylaws.md", Kites));
        var broken = (await File.ReadAllTextAsync(Baseline))[..^1];
        Write("baseline.json", broken);

        Assert.Equal(ExitCode.BadInput, (await Run("lint", Path("bylaws.md"), "--write-baseline", Baseline, "--force")).Code);
        Assert.Equal(broken, await File.ReadAllTextAsync(Baseline));
    }

    [Theory]
    [InlineData("--out", "github=DIR/out")]
    [InlineData("--out", "sarif=DIR/out")]
    [InlineData("--out", "junit=DIR/out")]
    [InlineData("--out", "markdown=DIR/out")]
    [InlineData("--write-baseline", "DIR/out")]
    public async Task A_baseline_and_every_report_use_the_sentence_and_the_fix_of_the_review(string option, string value)
    {
        await Run("lint", Document("bylaws.md", Kites), option, value.Replace("DIR", Path("."), StringComparison.Ordinal));

        var written = await File.ReadAllTextAsync(Path("out"));
        Assert.Matches(
            @"The President chooses the people who choose the President\. (Fix:|\|) Let an independent body elect the Board\.",
            written
        );
        Assert.DoesNotMatch("Board can choose who sits in Board|loop strength 1|Smallest fix: remove clause 2", written);
    }

    private string Document(string file, string title, string clauses = Circle) => Write(file, $"# {title}\n\n{clauses}");

    // Baselines name files from version 0.9.0 on.
    private async Task Accept(bool namesFiles, params string[] documents)
    {
        await Run(["lint", .. documents, "--write-baseline", Baseline]);
        var root = JsonNode.Parse(await File.ReadAllTextAsync(Baseline))!;
        foreach (var entry in root["accepted"]!.AsArray())
            (entry!["reason"], entry["owner"]) = (Reason, "Ada");
        if (!namesFiles)
            foreach (var record in root["accepted"]!.AsArray().Concat(root["documents"]!.AsArray()))
                record!.AsObject().Remove("file");
        Write("baseline.json", root.ToJsonString());
    }
}
