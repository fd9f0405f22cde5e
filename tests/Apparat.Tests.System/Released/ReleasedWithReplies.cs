using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>
/// What version 0.5.0 stored and printed: answers of format 2, and a language model's readings. Its lists, votes and beliefs had the
/// bytes of those of 0.4.0. <c>released.visit.mjs</c> has its game link and the work that it kept in a browser.
/// </summary>
public sealed class ReleasedWithReplies() : OnOneRelease("0.5.0", "allotment.txt")
{
    private static readonly (string Command, string Rule)[] Confirmations =
    [
        ("meeting", "quorum"),
        ("meeting", "amend"),
        ("meeting", "notice"),
        ("meeting", "tie=lost@14"),
        ("meeting", "accounts=14 days@12"),
        ("meeting", "dissolve=three quarters of the votes cast, provided the Chair is present"),
        ("meeting", "special ordinary=60% of those present"),
        ("rules", "expelled_by"),
        ("rules", "seats=5 by the chair; 4 by the members"),
        ("rules", "title=Fenwick Allotments"),
        ("rules", "board=Committee"),
        ("rules", "board quorum=4"),
        ("rules", "MTG002:handful=no"),
    ];

    private string AnswersPath => Then("allotment.answers.yaml");

    [Fact]
    public async Task The_rules_keep_their_fields_answers_and_confirmations()
    {
        var (then, now) = (Printed("rules"), (await Run("rules", ByLaws, "--json")).Json);
        // Rival answers came from the built-in reader, which a reply now replaces. The test of 0.4.0 has their fields.
        foreach (var fact in then["facts"]!.AsArray())
            fact!["others"]!.AsArray().Clear();

        KeepsFieldsAndValues(then, now, "title", "names", "notices", "seats");
        Assert.Equal(Each(then["facts"], "id", "answer"), Each(now["facts"], "id", "answer"));
        Assert.Equal(Confirmed(then), Confirmed(now));

        static IEnumerable<string> Confirmed(JsonNode rules) =>
            rules["facts"]!.AsArray().Where(fact => $"{fact!["status"]}" == "confirmed").Select(fact => $"{fact!["id"]}");
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task The_reply_and_each_form_of_confirming_save_the_answers_that_they_saved_then()
    {
        var then = Saved();
        File.Delete(AnswersPath);

        Assert.Equal(ExitCode.Done, (await Run("rules", ByLaws, "--reply", Then("allotment-reply.txt"))).Code);
        foreach (var (command, rule) in Confirmations)
            Assert.Equal((rule, ExitCode.Done), (rule, (await Run(command, ByLaws, "--confirm", rule)).Code));

        Assert.Empty(then.Except(Saved()));
        Assert.False(ByLawDocument.Open([ByLaws]).Draft.Page.Verdicts["MTG002:handful"]);

        // Comments and notes were added by hand. The name of a version only ties the answers to its marks.
        List<string> Saved()
        {
            var lines = File.ReadLines(AnswersPath)
                .Select(line => line.Split('#')[0].Trim())
                .Where(line => line.Split(':')[0] != "note")
                .ToList();
            var version = lines[lines.IndexOf("versions:") + 1].Split(':')[0];
            return lines.ConvertAll(line => line.Replace(version, "VERSION", StringComparison.Ordinal));
        }
    }

    [Theory]
    [InlineData("allotment")]
    [InlineData("rowing")]
    public void A_further_answer_keeps_every_line_of_the_file(string name)
    {
        var then = File.ReadAllLines(Then($"{name}.answers.yaml"));

        var saved = ByLawDocument.Open([Then($"{name}.txt")]).Confirm("board ordinary=a majority of those present").Save();

        var now = File.ReadAllLines(Then($"{name}.answers.yaml"));
        Assert.Empty(saved.Notices);
        Assert.Contains("  board ordinary:", now);
        Assert.Empty(then.Except(now));
    }

    [Fact]
    public async Task A_review_keeps_its_fields_the_seats_and_the_points_of_the_model()
    {
        var (then, now) = (Printed("lint")["charters"]![0]!, (await Run("lint", ByLaws, "--json")).Json["charters"]![0]!);

        KeepsFieldsAndValues(then["review"]!, now["review"]!, "title", "seats", "read_by_model", "model_points");
        KeepsFieldsAndValues(then["findings"]!, now["findings"]!);
        Assert.DoesNotContain("MTG002:handful", $"{now}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_door_has_the_same_deadlines_quorum_and_majorities()
    {
        var now = await Meeting("--on", "2027-03-15", "--members", "80", "--present", "20");

        KeepsFieldsAndValues("meeting-door", now, "deadlines", "attendance", "quorum", "settings", "door.verdict", "door.needed");
        Assert.All(["readings", "clauses", "confirmed"], field =>
            Assert.Equal(Each(Printed("meeting-door")["decisions"], "id", field), Each(now["decisions"], "id", field))
        );
    }

    [Theory]
    [InlineData("meeting-count", "--present 20 --decision amend --for 16 --against 4 --exception amend-a=yes")]
    [InlineData("meeting-election", "--present 30 --candidate Ada=16 --candidate Bo=14")]
    public async Task A_vote_is_counted_as_then(string printed, string votes)
    {
        var now = await Meeting(["--members", "80", .. votes.Split(' ')]);

        KeepsFieldsAndValues(printed, now, "count.verdict", "count.needed", "count.elected", "count.arithmetic");
    }

    [Fact]
    public async Task Answers_that_it_took_over_from_format_1_decide_a_vote()
    {
        var votes = "--members 60 --present 30 --decision amend --for 18 --against 6 --abstain 6 --json".Split(' ');

        var now = (await Run(["meeting", Then("rowing.txt"), .. votes])).Json;

        Assert.Equal((12m, 16m), ((decimal)now["door"]!["needed"]!, (decimal)now["count"]!["needed"]!));
        Assert.Equal("carried", $"{now["count"]!["verdict"]}");
        Assert.Subset(Each(now["decisions"], "id", "confirmed"), new HashSet<string> { "amend true", "remove true" });
    }

    [Fact]
    public async Task The_papers_of_a_meeting_are_the_same_and_may_be_replaced()
    {
        await Meeting("--on", "2027-03-15", "--time", "19:30", "--notice", Path("notice.txt"), "--calendar", Path("meeting.ics"));

        Assert.Equal(await File.ReadAllLinesAsync(Then("notice.txt")), await File.ReadAllLinesAsync(Path("notice.txt")));
        Assert.Equal(Events(Then("meeting.ics")), Events(Path("meeting.ics")));
        Assert.True(OwnOutputDetector.IsPage(Then("sheet.html")));
    }

    [Fact]
    public async Task The_steps_keep_their_fields_clauses_and_figures()
    {
        var now = (await Run("ask", ByLaws, "How do we amend?", "--members", "80", "--meeting", "2027-03-15", "--json")).Json;

        KeepsFieldsAndValues(WithDecidingClauses(Printed("ask")), WithDecidingClauses(now), "verdict", "clauses", "confirmed");
        Assert.All(["21 February 2027", "10 if only the quorum of 15 vote, 54 if all 80 vote", "unless the Committee agrees"], words =>
            Assert.Contains(words, $"{now["steps"]}", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_list_of_a_board_gives_the_same_seats_and_calendar()
    {
        var said = await Run("seats", Then("board.csv"), "--on", "2027-01-04", "--calendar", Path("terms.ics"), "--json");

        KeepsFieldsAndValues("seats", said.Json, "on", "answer");
        KeepsEveryValue(Printed("seats")["bodies"], said.Json["bodies"]);
        // The last event, on the majority, had the same id for every board.csv.
        var (then, now) = (Events(Then("terms.ics")).ToList(), Events(Path("terms.ics")).ToList());
        Assert.Equal(then.Count, now.Count);
        Assert.Equal([then.FindLast(line => line.StartsWith("UID", StringComparison.Ordinal))], then.Where((line, at) => line != now[at]));
    }

    [Fact]
    public async Task A_saved_reply_gives_an_essay_the_same_marks()
    {
        var said = await Run("claims", "history/bolshevik-party", "--essay", Then("essay.txt"), "--json");

        KeepsFieldsAndValues("essay", said.Json, "read_by", "notices", "next_steps");
        KeepsEveryValue(Printed("essay")["sentences"], said.Json["sentences"]);
    }

    [Fact]
    public async Task Votes_give_the_same_recount()
    {
        var said = await Run("recount", Path("0.4.0/votes/council.csv"), "--by", "Ann", "--json");

        KeepsFieldsAndValues("recount", said.Json, "totals", "following", "appointers", "groups", "votes", "shown");
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_game_in_the_classroom_takes_the_same_course()
    {
        var said = await Run(
            "play history/bolshevik-party --as Trotsky --dilemmas --edition classroom --run 3681 --move 2 --replays 2 --json".Split(' ')
        );

        KeepsFieldsAndValues("game", said.Json, "edition", "moves", "results", "news", "contenders", "turn");
    }

    [Fact]
    public Task A_baseline_still_passes_the_check() => StillAccepts("allotment");

    [Theory]
    [InlineData("budget=passes unless a majority of all members vote against")]
    [InlineData("loans=75% of those present")]
    public async Task A_new_name_adds_a_decision(string rule)
    {
        var said = await Run("meeting", ByLaws, "--confirm", rule);

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains($"Added a new rule: {rule.Split('=')[0]}.", said.Error, StringComparison.Ordinal);
    }
}
