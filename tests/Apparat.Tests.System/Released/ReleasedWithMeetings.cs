using System.IO.Compression;

namespace Apparat.Tests;

/// <summary>
/// What version 0.6.0 stored and printed: a meeting, a saved copy, baselines and routes to control. Its votes and beliefs had the bytes
/// of those of 0.4.0, and its game link was that of 0.5.0.
/// </summary>
public sealed class ReleasedWithMeetings() : OnOneRelease("0.6.0", "allotment.txt")
{
    private const string MeetingFile = "annual-2027-03-15.meeting.yaml";

    // Advice and assumptions may be reworded, and a weak point may gain a motion.
    private static readonly string[] Prose = ["opening", "assumed", "changes", "advice", "motion"];

    [Theory]
    [InlineData("rules", "rules allotment.txt")]
    [InlineData("control", "control allotment.txt --members 80")]
    [InlineData("meeting-door", "meeting allotment.txt --on 2027-03-15 --members 80 --present 20")]
    [InlineData(
        "meeting-count",
        "meeting allotment.txt --members 80 --present 20 --decision amend --for 16 --against 4 --exception amend-a=yes"
    )]
    [InlineData("meeting-election", "meeting allotment.txt --members 80 --present 30 --candidate Ada=16 --candidate Bo=14")]
    [InlineData("meeting-file", $"meeting {MeetingFile}")]
    [InlineData("ask-record", "ask stalin When-did-Lenin-die?")]
    [InlineData("seats", "seats board.csv --on 2027-01-04")]
    [InlineData("essay", "claims history/bolshevik-party --essay essay.txt", ExitCode.Findings)]
    public async Task A_command_keeps_its_exit_code_and_its_values(string printed, string command, int code = ExitCode.Done)
    {
        var said = await Run([.. command.Split(' ').Select(word => File.Exists(Then(word)) ? Then(word) : word), "--json"]);

        Assert.Equal(code, said.Code);
        KeepsFieldsAndValues(printed, said.Json);
        // Paths depend on the folder.
        KeepsEveryValue(Printed(printed), said.Json, [.. Prose, "file", "document"]);
    }

    [Theory]
    [InlineData("board.ods")]
    [InlineData("board.json")]
    [InlineData("board.html")]
    public async Task A_list_gives_the_same_seats_in_each_format(string list) =>
        KeepsEveryValue(
            Printed("seats-other-formats")["bodies"],
            (await Run("seats", Then(list), "--on", "2027-01-04", "--json")).Json["bodies"]
        );

    [Fact]
    public async Task An_answer_keeps_its_values_and_its_deciding_clauses()
    {
        var said = await Run("ask", ByLaws, "How-do-we-amend?", "--members", "80", "--meeting", "2027-03-15", "--json");

        Assert.Equal(ExitCode.Done, said.Code);
        KeepsEveryValue(WithDecidingClauses(Printed("ask")), WithDecidingClauses(said.Json), "file", "document");
    }

    [Fact]
    public Task A_baseline_still_passes_the_check() => StillAccepts("rowing");

    // 0.6.0 lost the power to expel, which 0.5.0 had found in the same rules. It also did not count the Chair's route as an error.
    [Fact]
    public async Task A_review_keeps_its_findings_and_what_was_accepted_but_for_two_corrections()
    {
        var said = await Run("lint", ByLaws, "--json", "--exit-zero");
        var withBaseline = await Run("lint", ByLaws, "--json", "--baseline", Then("allotment-baseline.json"));

        var (then, now) = (Printed("lint")["charters"]![0]!, said.Json["charters"]![0]!);
        KeepsFieldsAndValues("lint", said.Json);
        Assert.Equal(
            Each(then["findings"], "rule", "severity")
                .Except(["CAP001 warning"])
                .Concat(["CAP001 error", "CAP003 error"])
                .Order(StringComparer.Ordinal),
            Each(now["findings"], "rule", "severity").Order(StringComparer.Ordinal)
        );
        Assert.Superset(
            Each(then["review"]!["weak_points"], "key", "fingerprints"),
            Each(now["review"]!["weak_points"], "key", "fingerprints")
        );
        Assert.All(["seats", "control", "could_judge"], name => KeepsEveryValue(then["review"]![name], now["review"]![name], Prose));
        Assert.Equal(Each(then["review"]!["questions"], "key", "fingerprint"), Each(now["review"]!["questions"], "key", "fingerprint"));
        var open = withBaseline.Json["charters"]![0]!["findings"]!.AsArray().Where(finding => finding!["accepted"] is null);
        Assert.Equal("CAP003", (string?)Assert.Single(open)!["rule"]);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Each_form_of_confirming_is_taken()
    {
        File.Delete(Then("allotment.answers.yaml"));
        await Run("rules", ByLaws, "--reply", Then("allotment-reply.txt"));

        foreach (var parts in File.ReadLines(Then("confirm.tsv")).Select(line => line.Split('\t')))
            Assert.Equal((parts[1], ExitCode.Done), (parts[1], (await Run(parts[0], ByLaws, "--confirm", parts[1])).Code));
    }

    [Fact]
    public async Task A_saved_copy_gives_the_same_minutes()
    {
        await ZipFile.ExtractToDirectoryAsync(Then("saved-copy.zip"), Path("copy"));

        var said = await Run("meeting", Path($"copy/{MeetingFile}"), "--minutes", Path("minutes.txt"));

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Equal(await File.ReadAllLinesAsync(Then("minutes.txt")), await File.ReadAllLinesAsync(Path("minutes.txt")));
    }
}
