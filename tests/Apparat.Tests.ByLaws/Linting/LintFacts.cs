using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary><c>apparat lint</c> as continuous integration uses it.</summary>
public sealed class LintFacts : AtTheConsole
{
    private const string Head = "scenario: a club\nfrom: 2026-01-01\nuntil: 2026-12-31\n";
    private const string Closed = Head + "organs:\n  Board: {seats: 9, term: 3 years}\nclauses:\n  B1: Board coopts Board by majority\n";
    private const string Quiet = Head + "organs:\n  Board: {seats: 9, term: 3 years}\nclauses:\n  B1: Board decides policy by majority\n";

    [Theory]
    [InlineData("note", ExitCode.Findings)]
    [InlineData("warning", ExitCode.Findings)]
    [InlineData("error", ExitCode.Findings)]
    [InlineData("never", ExitCode.Done)]
    public async Task The_exit_code_says_whether_a_finding_is_at_the_threshold_whatever_the_form(string threshold, int code)
    {
        var file = Write("club.yaml", Closed);

        foreach (var form in new[] { "text", "json", "sarif", "junit", "github", "markdown", "badge" })
            Assert.Equal(code, (await Run("lint", file, "--fail-on", threshold, "--out", form)).Code);
        Assert.Equal(ExitCode.Done, (await Run("lint", file, "--fail-on", threshold, "--exit-zero")).Code);
    }

    [Fact]
    public async Task Below_the_threshold_nothing_fails()
    {
        var file = Write(
            "club.yaml",
            Head
                + "organs:\n  Members: {count: 400, turnout: 0.25}\n  Board: {seats: 9, term: 3 years}\nclauses:\n  M1: Members elect Board by majority\n"
        );

        Assert.Equal(ExitCode.Findings, (await Run("lint", file)).Code);
        Assert.Equal(ExitCode.Done, (await Run("lint", file, "--fail-on", "error")).Code);
    }

    [Fact]
    public async Task Several_forms_are_written_in_one_run_and_before_it_fails()
    {
        var file = Write("club.yaml", Closed);
        var said = await Run(
            "lint",
            file,
            "--out",
            "text=-",
            "--out",
            $"sarif={Path("a.sarif")}",
            "--out",
            $"junit={Path("b.xml")}",
            "--out",
            $"markdown={Path("c.md")}",
            "--out",
            $"json={Path("d.json")}"
        );

        Assert.Equal(ExitCode.Findings, said.Code);
        Assert.Contains("CAP001", said.Out, StringComparison.Ordinal);
        Assert.All(new[] { "a.sarif", "b.xml", "c.md", "d.json" }, f =>
            Assert.Contains("CAP001", File.ReadAllText(Path(f)), StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("0 [declared]")]
    [InlineData("0.00001 [declared]")]
    public async Task Seats_that_hardly_ever_come_free_are_had_by_nobody_who_waits_for_them(string turnover)
    {
        var file = Write(
            "club.yaml",
            Closed.Replace("term: 3 years", $"term: for life, turnover: \"{turnover}\"", StringComparison.Ordinal)
        );
        var said = await Run("lint", file);

        Assert.Equal(ExitCode.Findings, said.Code);
        Assert.Contains("more than 100 years if they fall vacant one by one", said.Out.ReplaceLineEndings(" "), StringComparison.Ordinal);
        Assert.DoesNotContain(Lint.Run(new LintRequest(file)).Result.Findings, finding => finding.Story is { Checks.IsEmpty: true });
    }

    [Fact]
    public async Task The_same_charter_gives_the_same_bytes()
    {
        var file = Write("club.yaml", Closed);

        foreach (var form in new[] { "text", "json", "sarif", "junit", "github", "markdown", "badge" })
            Assert.Equal((await Run("lint", file, "--out", form)).Out, (await Run("lint", file, "--out", form)).Out);
    }

    [Fact]
    public async Task A_baseline_is_refused_until_somebody_says_why_and_holds_until_it_expires()
    {
        var (file, baseline) = (Write("club.yaml", Closed), Path("baseline.json"));
        await Run("lint", file, "--write-baseline", baseline);
        Assert.Equal(ExitCode.BadInput, (await Run("lint", file, "--baseline", baseline)).Code);

        var entries = JsonNode.Parse(File.ReadAllText(baseline))!;
        foreach (var entry in entries["accepted"]!.AsArray())
            (entry!["reason"], entry["owner"], entry["expires"]) = ("until the members meet", "the secretary", "2026-06-30");
        File.WriteAllText(baseline, entries.ToJsonString());

        var inTime = await Run("lint", file, "--baseline", baseline, "--as-of", "2026-06-30");
        Assert.Equal(ExitCode.Done, inTime.Code);
        Assert.Contains(
            "accepted: Board can choose who sits in Board. until the members meet (the secretary, until 2026-06-30)",
            inTime.Out,
            StringComparison.Ordinal
        );
        var late = await Run("lint", file, "--baseline", baseline, "--as-of", "2026-07-01");
        Assert.Equal(ExitCode.Findings, late.Code);
        Assert.Contains("until 2026-06-30. That date has passed, so it counts again", late.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_is_accepted_in_one_charter_still_counts_in_another()
    {
        var (club, baseline) = (Write("club.yaml", Closed), Path("baseline.json"));
        var other = Write("other.yaml", Closed.Replace("scenario: ", "scenario: another ", StringComparison.Ordinal));
        await Run("lint", club, "--write-baseline", baseline);
        var entries = JsonNode.Parse(File.ReadAllText(baseline))!;
        foreach (var entry in entries["accepted"]!.AsArray())
            (entry!["reason"], entry["owner"]) = ("until the members meet", "the secretary");
        File.WriteAllText(baseline, entries.ToJsonString());

        Assert.Equal(ExitCode.Done, (await Run("lint", club, "--baseline", baseline)).Code);
        Assert.Equal(ExitCode.Findings, (await Run("lint", other, "--baseline", baseline)).Code);
    }

    [Theory]
    [InlineData("json", "\"unread\"")]
    [InlineData("sarif", "\"level\": \"error\"")]
    [InlineData("junit", "<error ")]
    [InlineData("github", "::error file=")]
    [InlineData("markdown", "Not read")]
    [InlineData("badge", "\"color\":\"red\"")]
    public async Task A_file_that_cannot_be_read_is_an_error_in_every_form(string form, string says)
    {
        var (bad, good) = (Write("bad.yaml", Quiet + "  B2: Bord elects Board by majority\n"), Write("good.yaml", Quiet));

        foreach (var files in new string[][] { [bad], [good, bad] })
        {
            var said = await Run(["lint", .. files, "--out", form]);

            Assert.Equal(ExitCode.BadInput, said.Code);
            Assert.Contains(says, said.Out, StringComparison.Ordinal);
            if (form != "badge")
                Assert.Contains("bad.yaml", said.Out, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Each_mistake_names_the_charter_it_stands_in()
    {
        foreach (var name in new[] { "one", "two" })
        {
            Directory.CreateDirectory(Path(name));
            Write($"{name}/scenario.yaml", Quiet + "  B2: Bord elects Board by majority\n");
        }

        var said = await Run("lint", Path("one"), Path("two"));
        Assert.Contains("/one/scenario.yaml:8:", said.Error, StringComparison.Ordinal);
        Assert.Contains("/two/scenario.yaml:8:", said.Error, StringComparison.Ordinal);

        var checkedOne = await Run("check", Path("one"), "--json");
        Assert.EndsWith("/one/scenario.yaml", (string)checkedOne.Json["diagnostics"]![0]!["file"]!, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_that_could_not_read_a_file_was_no_success()
    {
        var said = await Run("lint", Write("bad.yaml", "organs: ["), "--out", "sarif");

        Assert.False((bool)said.Json["runs"]![0]!["invocations"]![0]!["executionSuccessful"]!);
    }

    [Theory]
    [InlineData("", ExitCode.Done)]
    [InlineData("\nThe colours of the Club are blue and white.\n", ExitCode.Findings)]
    public async Task A_finding_that_cites_other_clauses_stays_accepted_while_its_document_is_the_same(string added, int code)
    {
        var (file, baseline) = (Write("club.md", Rowers.Text(Rowers.MayExpel)), Path("baseline.json"));
        await Run("lint", file, "--write-baseline", baseline);
        var entries = JsonNode.Parse(await File.ReadAllTextAsync(baseline))!;
        foreach (var entry in entries["accepted"]!.AsArray())
        {
            (entry!["fingerprint"], entry["wording"]) = ($"old {entry["fingerprint"]}", $"old {entry["wording"]}");
            (entry["reason"], entry["owner"]) = ("Later", "Ada");
        }
        await File.WriteAllTextAsync(baseline, entries.ToJsonString());
        await File.AppendAllTextAsync(file, added);

        Assert.Equal(code, (await Run("lint", file, "--baseline", baseline)).Code);
    }

    [Fact]
    public async Task A_file_that_cannot_be_read_leaves_no_empty_baseline()
    {
        var (bad, baseline) = (Write("bad.yaml", "organs: ["), Path("none.json"));

        Assert.Equal(ExitCode.BadInput, (await Run("lint", bad, "--write-baseline", baseline)).Code);
        Assert.False(File.Exists(baseline));
    }

    [Fact]
    public async Task A_gate_fails_when_its_number_is_missed()
    {
        var file = Write("club.yaml", Closed);

        Assert.Equal(ExitCode.Done, (await Run("lint", file, "--fail-on", "never", "--assert", "capture_cost >= 5")).Code);
        Assert.Equal(ExitCode.Findings, (await Run("lint", file, "--fail-on", "never", "--assert", "capture_cost >= 6")).Code);
        Assert.Equal(ExitCode.WrongUse, (await Run("lint", file, "--assert", "no_such_number >= 6")).Code);
    }

    [Fact]
    public async Task Only_what_has_changed_since_a_commit_is_looked_at()
    {
        var (one, two) = (Write("one.yaml", Closed), Write("two.yaml", Quiet));
        Git("init", "-q");
        Git("add", ".");
        Git("-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "-q", "-m", "two charters");
        Assert.Equal("", (await Run("lint", one, two, "--changed-since", "HEAD")).Out);

        File.AppendAllText(one, "  B2: Board decides policy by majority\n");
        var three = Write("three.yaml", Closed);
        var said = await Run("lint", one, two, three, "--changed-since", "HEAD", "--json");

        Assert.Equal(
            ["a", "b"],
            said.Json["charters"]!.AsArray().Select(c => ((string)c!["file"]!).EndsWith("one.yaml", StringComparison.Ordinal) ? "a" : "b")
        );
        Assert.Equal(2, said.Json["charters"]!.AsArray().Count);
        Assert.Equal(ExitCode.WrongUse, (await Run("lint", one, "--changed-since", "no-such-branch")).Code);
        Assert.Equal(ExitCode.WrongUse, (await Run("lint", one, "--changed-since", "--output=x")).Code);
    }

    [Fact]
    public async Task A_charter_is_looked_at_as_an_amendment_would_have_it()
    {
        var file = Write("club.yaml", Closed);

        Assert.DoesNotContain("CAP001", (await Run("lint", file, "--with", "strike B1")).Out, StringComparison.Ordinal);
        Assert.Equal(ExitCode.BadInput, (await Run("lint", file, "--with", "strike B9")).Code);
    }

    [Fact]
    public async Task A_rule_is_explained_with_an_example_and_a_source()
    {
        var said = await Run("help", "cap002");

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.All(new[] { "CAP002: bodies that choose one another", "Before", "After", "How to fix", "Daniels 1960" }, w =>
            Assert.Contains(w, said.Out, StringComparison.Ordinal)
        );
        Assert.Equal(ExitCode.WrongUse, (await Run("help", "CAP999")).Code);
    }

    private void Git(params string[] arguments)
    {
        OtherPrograms.Require("git");
        Assert.Equal(0, Process.Run("git", ["-C", Path("."), .. arguments]).ExitCode);
    }
}
