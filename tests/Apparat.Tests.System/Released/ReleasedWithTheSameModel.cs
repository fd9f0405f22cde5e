using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>
/// What version 0.4.0 stored and printed. It had today's results version, so its results still count. <see cref="ReleasedStoredFiles"/>
/// has its file of answers, and <c>released.visit.mjs</c> its game link.
/// </summary>
public sealed class ReleasedWithTheSameModel() : OnOneRelease("0.4.0", "rowing.txt")
{
    [Fact]
    public async Task Saved_results_are_used()
    {
        var said = await Run("explain", Then("council"), "--json");

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains(PrecomputedResults.Origin, said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Saved_beliefs_are_used_and_new_runs_give_the_same_table()
    {
        var saved = Beliefs.About(Then("council"));
        var again = Beliefs.About(Then("council"), new() { Runs = 200 });

        Assert.Null(saved.Notice);
        Assert.Equal(File.ReadAllText(Then("council/scenario.beliefs.json")), saved.ToJson(indented: false));
        Assert.Equal($"{JsonNode.Parse(saved.ToJson())!["table"]}", $"{JsonNode.Parse(again.ToJson())!["table"]}");
    }

    [Fact]
    public async Task Votes_with_a_written_list_of_members_give_the_same_recount_and_matrix()
    {
        var said = await Run("recount", Then("votes/council.csv"), "--by", "Ann", "--write-matrix", Path("matrix.csv"), "--json");

        KeepsFieldsAndValues("recount", said.Json, "totals", "following", "appointers", "votes", "shown");
        Assert.Equal(await File.ReadAllTextAsync(Then("matrix.csv")), await File.ReadAllTextAsync(Path("matrix.csv")));
    }

    [Theory]
    [InlineData("council-recount.html")]
    [InlineData("sheet.html")]
    public void A_page_is_known_as_Apparats_own(string page) => Assert.True(OwnOutputDetector.IsPage(Then(page)));

    [Theory]
    [InlineData("members-list.csv")]
    [InlineData("members-list.xlsx")]
    public async Task A_list_of_members_gives_the_same_count_at_the_door(string list)
    {
        var now = await Meeting("--on", "2027-03-15", "--list", Then(list));

        KeepsFieldsAndValues("meeting-door", now, "attendance", "door.verdict", "door.needed");
    }

    [Theory]
    [InlineData("meeting-count", "--decision amend --for 18 --against 6 --abstain 6")]
    [InlineData("meeting-election", "--candidate Ada=16 --candidate Bo=14 --confirm elect")]
    public async Task A_vote_is_counted_as_then(string printed, string votes)
    {
        var now = await Meeting(["--members", "60", "--present", "30", .. votes.Split(' ')]);

        KeepsFieldsAndValues(printed, now, "count.verdict", "count.needed", "count.elected", "count.arithmetic");
    }

    [Fact]
    public async Task The_notice_is_the_same_and_the_calendar_replaces_the_events_that_it_had()
    {
        await Meeting("--on", "2027-03-15", "--notice", Path("notice.txt"), "--calendar", Path("meeting.ics"));

        var (then, now) = (await File.ReadAllLinesAsync(Then("notice.txt")), await File.ReadAllLinesAsync(Path("notice.txt")));
        // 0.4.0 headed it with the title of the by-laws.
        Assert.Equal(["Alder Creek Rowing Club", .. then[1..]], now);
        Assert.Equal(Events(Then("meeting.ics")), Events(Path("meeting.ics")));
    }

    [Fact]
    public async Task The_rules_keep_their_fields_and_answers()
    {
        var now = (await Run("rules", ByLaws, "--json")).Json;

        KeepsFieldsAndValues("rules", now, "names");
        // 0.4.0 misread clause V.1, by which only the committee names candidates.
        var answers = Each(now["facts"], "id", "answer").Union(Each(now["facts"], "id", "guess")).ToHashSet();
        Assert.Equal(["nominated_by members+committee"], Each(Printed("rules")["facts"], "id", "answer").Except(answers));
        Assert.Contains("nominated_by committee", answers);
    }

    [Fact]
    public async Task A_review_keeps_its_fields_and_findings()
    {
        var now = (await Run("lint", ByLaws, "--json")).Json;

        // A guess no longer asks all that it asked then.
        var then = Printed("lint");
        then["charters"]![0]!["review"]!["questions"]!.AsArray().RemoveAll(question => !Gate.MayAsk($"{question!["rule"]}"));
        KeepsFieldsAndValues(then, now);
        Assert.Equal(Findings(then), Findings(now));

        static HashSet<string> Findings(JsonNode lint) => Each(lint["charters"]![0]!["findings"], "rule", "fingerprint");
    }

    [Fact]
    public async Task An_answer_keeps_its_fields_and_clauses()
    {
        var said = await Run("ask", ByLaws, "How do we amend?", "--members", "80", "--meeting", "2027-03-15", "--json");

        KeepsFieldsAndValues("ask", said.Json, "answer", "clauses");
        // The wording of a step is for people, and may change.
        Assert.Equal(Steps(Printed("ask")), Steps(said.Json));

        static IEnumerable<string> Steps(JsonNode ask) =>
            ask["steps"]!
                .AsArray()
                .Select(step => $"{string.Concat($"{step!["text"]}".Where(char.IsDigit))} {step["clauses"]} {step["quotes"]}");
    }
}
