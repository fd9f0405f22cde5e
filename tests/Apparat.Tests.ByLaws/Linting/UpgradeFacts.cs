using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>A baseline of an earlier release, which found nothing where this one finds a weak point.</summary>
public sealed class UpgradeFacts : AtTheConsole
{
    private string Document => field ??= Write("club.md", Rowers.Text(Rowers.MayExpel));

    private string Baseline => Path("baseline.json");

    [Fact]
    public async Task On_an_unchanged_document_a_finding_of_a_later_release_is_shown_and_fails_no_check()
    {
        await WriteBaseline("0.7.5", knewThem: false);

        var said = await Run("lint", Document, "--baseline", Baseline);

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains("New since Apparat 0.7.5, in a document that has not changed.", said.Error);
        Assert.DoesNotContain("that you accepted", said.Out);
    }

    [Theory]
    [InlineData("0.7.5", false, "\nThe boats are blue.\n")]
    [InlineData("0.7.5", true, "")]
    [InlineData("99.0.0", false, "")]
    public async Task It_fails_if_the_document_has_changed_or_the_upgrade_is_not_the_cause(string release, bool knewThem, string added)
    {
        await WriteBaseline(release, knewThem);
        await File.AppendAllTextAsync(Document, added, TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.Findings, (await Run("lint", Document, "--baseline", Baseline)).Code);
    }

    [Fact]
    public async Task With_a_baseline_that_names_no_release_the_failure_names_one_step_that_ends_it()
    {
        Write("baseline.json", """{"schema": "apparat/baseline/1", "accepted": []}""");

        var failed = await Run("lint", Document, "--baseline", Baseline);
        await Run("lint", Document, "--baseline", Baseline, "--write-baseline", Baseline, "--force");

        Assert.Equal(ExitCode.Findings, failed.Code);
        Assert.Matches("the upgrade is the cause.*--write-baseline .*baseline.json.? --force", failed.Error);
        Assert.Equal(ExitCode.Done, (await Run("lint", Document, "--baseline", Baseline)).Code);
    }

    [Fact]
    public async Task It_fails_if_an_answer_was_saved_since()
    {
        await WriteBaseline("0.7.5", knewThem: false);
        await Run("rules", Document, "--confirm", "expelled_by=board@5");

        Assert.Equal(ExitCode.Findings, (await Run("lint", Document, "--baseline", Baseline)).Code);
    }

    [Fact]
    public async Task It_fails_if_a_power_was_denied_and_is_now_confirmed()
    {
        await Run("rules", Document, "--confirm", "expelled_by=board@5");
        await Run("rules", Document, "--confirm", "board_amends=silent");
        await WriteBaseline("0.7.5", knewThem: false);
        await Run("rules", Document, "--confirm", "board_amends=majority@5");

        Assert.Equal(ExitCode.Findings, (await Run("lint", Document, "--baseline", Baseline)).Code);
    }

    [Fact]
    public async Task Writing_it_again_keeps_the_reasons_of_entries_that_have_expired()
    {
        await Run("lint", Document, "--write-baseline", Baseline);
        var root = JsonNode.Parse(await File.ReadAllTextAsync(Baseline, TestContext.Current.CancellationToken))!;
        foreach (var entry in root["accepted"]!.AsArray())
            (entry!["reason"], entry["owner"], entry["expires"]) = ("We are few.", "Ada", "2001-01-01");
        Write("baseline.json", root.ToJsonString());

        await Run("lint", Document, "--baseline", Baseline, "--write-baseline", Baseline, "--force");

        Assert.Contains("We are few.", await File.ReadAllTextAsync(Baseline, TestContext.Current.CancellationToken));
    }

    private async Task WriteBaseline(string release, bool knewThem)
    {
        await Run("lint", Document, "--write-baseline", Baseline);
        var root = JsonNode.Parse(await File.ReadAllTextAsync(Baseline, TestContext.Current.CancellationToken))!;
        (root["release"], root["accepted"]) = (release, new JsonArray());
        if (!knewThem)
            root["documents"]![0]!["findings"] = new JsonArray();
        Write("baseline.json", root.ToJsonString());
    }
}
