using System.IO.Compression;
using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>
/// What version 0.8.0 stored and printed: a baseline with its version, a meeting with delegates, a comparison, the count of years, and
/// runs of both successions. <c>released.visit.mjs</c> opens its link to a sketch.
/// </summary>
public sealed class ReleasedWithSketches : OnOneRelease
{
    private const string MeetingFile = "annual-2027-05-10.meeting.yaml";

    // The dates of a review count from the day on which it is made.
    private const string AsOfPrinting = "--as-of 2027-01-04";

    public ReleasedWithSketches()
        : base("0.8.0", "guild.txt") => ZipFile.ExtractToDirectory(Then("results.zip"), Then("."));

    [Theory]
    [InlineData("lint", $"lint guild.txt --exit-zero {AsOfPrinting}")]
    [InlineData("baseline", $"lint guild.txt --baseline guild-baseline.json {AsOfPrinting}")]
    [InlineData("years", $"lint guild.txt --years --exit-zero {AsOfPrinting}")]
    [InlineData("control", "control guild.txt", ExitCode.BadInput)]
    [InlineData("rules", "rules guild.txt")]
    [InlineData("compare", "compare guild.txt guild-proposed.txt")]
    [InlineData("ask", "ask guild.txt What-is-the-quorum-of-the-Senate?")]
    [InlineData("meeting", $"meeting {MeetingFile}")]
    public async Task A_command_keeps_its_exit_code_and_its_values(string printed, string command, int code = ExitCode.Done) =>
        Keeps(WithoutGuessedQuestions(Printed(printed)), await JsonOf(command, code));

    [Fact]
    public async Task Explaining_by_laws_keeps_its_fields() =>
        KeepsFieldsAndValues("years", await JsonOf("explain guild.txt", ExitCode.Findings));

    [Fact]
    public async Task A_meeting_with_delegates_gives_the_same_minutes()
    {
        var said = await Run("meeting", Then(MeetingFile), "--minutes", Path("minutes.txt"));

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Equal(await File.ReadAllLinesAsync(Then("minutes.txt")), await File.ReadAllLinesAsync(Path("minutes.txt")));
    }

    [Fact]
    public async Task The_runs_of_1953_verify() => Assert.Equal(ExitCode.Done, (await Run("verify", Then("result-1953"))).Code);

    // That release asked three questions that a guess may no longer ask, and took a guessed majority and quorum on trust.
    private static JsonNode WithoutGuessedQuestions(JsonNode then)
    {
        then["check_first"]?.AsArray().RemoveAll(IsGone);
        if (then["door"] is { } door)
            door["verdict"] = "open";
        if (then["deadlines"] is JsonArray and [{ } unsure, { } notice])
            then["deadlines"] = new JsonArray(notice.DeepClone(), OnlyQuoted(unsure.DeepClone()));
        foreach (var charter in then["charters"]?.AsArray() ?? [])
        {
            charter!["review"]!["questions"]!.AsArray().RemoveAll(question => IsGone(question!["key"]));
            charter["measures"]!["findings"] = (int)charter["measures"]!["findings"]! - 3;
        }
        return JsonNode.Parse(
            $"{then}".Replace("confirmed the quorum.", "confirmed the majority and the quorum.", StringComparison.Ordinal)
        )!;

        static bool IsGone(JsonNode? key) => !Gate.MayAsk($"{key}".Split(':')[0]);
    }

    // It gave a date even where it could not tell whether the period runs back from the meeting.
    private static JsonNode OnlyQuoted(JsonNode deadline)
    {
        deadline["candidates"] = deadline["readings"]!.DeepClone();
        (deadline["readings"], deadline["safe_day"], deadline["last_day"]) = (new JsonArray(), null, null);
        return deadline;
    }

    private async Task<JsonNode> JsonOf(string command, int code)
    {
        var said = await Run([.. command.Split(' ').Select(word => File.Exists(Then(word)) ? Then(word) : word), "--json"]);
        Assert.Equal(code, said.Code);
        return said.Json;
    }
}
