namespace Apparat.Tests.Recounting;

/// <summary>The recounts of real votes, and the answer that is made from them.</summary>
public sealed class RecordedVoteFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";
    private static readonly string Here = $"{Golden.Root}/tests/Apparat.Tests.Seats/Recounting";

    [Fact]
    public async Task An_independent_script_and_the_product_give_the_same_table_of_nine_showdowns()
    {
        // Old and new members for:against, how many must switch, and the worst case.
        string[] table =
        [
            "20:3 15:1 16 20/14",
            "19:2 31:1 24 19/14",
            "15:5 25:7 14 15/13",
            "15:5 40:3 24 15/13",
            "14:5 40:3 23 14/13",
            "14:5 40:3 23 14/13",
            "14:4 40:3 14 14/16",
            "12:3 50:5 27 12/13",
            "12:3 49:5 27 12/13",
        ];
        var copy = CopyOf(Flagship);
        var sides = (await File.ReadAllLinesAsync($"{Here}/sides.csv")).Skip(1).Select(line => line.Split(',')).ToList();
        Write(
            "copy/recount/votes.csv",
            $"vote,date,majority,body,presumed\n{string.Concat(sides.Select(s => $"{s[1]},{s[0]},{s[2]},Central Committee,for\n"))}"
        );
        Write(
            "copy/recount/ballots.csv",
            $"vote,name,side\n{string.Concat(sides.SelectMany(s => s[3].Split(';'), (s, name) => $"{s[1]},{name},against\n"))}"
        );

        var votes = Votes(copy);
        OtherPrograms.Require("awk");
        var script = await OtherPrograms.Run(
            new("awk", ["-f", $"{Here}/recount.awk", $"{copy}/recount/unable.csv", $"{copy}/record.csv", $"{Here}/sides.csv"])
        );

        Assert.Equal(table, script.Out.TrimEnd().Split('\n'));
        Assert.Equal(
            table,
            votes.Select(v => $"{Score(v)} {v.All.BreakEven?.Least} {v.WorstCase.Best.For}/{v.WorstCase.Best.Needed(v.Vote.Rule)}")
        );
        Assert.Equal([0, 77.4, 56, 60, 57.5, 57.5, 35, 54, 55.1], votes.Select(v => Math.Round(100 * (v.BreakEvenShare ?? 0), 1)));
        Assert.Equal((9, 6), (votes.Count(v => v.OldWereEnough), votes.Count(v => v.Verdict == RecountVerdict.NotNeeded)));
    }

    [Theory]
    [InlineData("votes/legal-tender", "Knox v. Lee", null, "3:4 2:0", "new members made the majority")]
    [InlineData("history/cpsu-1953", "The Presidium tries to remove Khrushchev", null, "7:2 0:2", "new members were not needed")]
    [InlineData(Flagship, "The Politburo on Bukharin", 1925, "1:3 5:0", "new members made the majority")]
    public void Known_votes_come_out_as_known(string name, string vote, int? after, string score, string verdict)
    {
        var counted = Votes(name, after).Single(v => v.Vote.Title == vote);

        Assert.Equal((score, verdict), (Score(counted), RecountWording.Of(counted.Verdict)));
    }

    [Fact]
    public void Without_the_presumption_only_recorded_totals_settle_a_vote_of_the_committee()
    {
        var votes = Votes(Flagship).Select(v => v.WithoutPresumptions()).ToList();

        Assert.Equal((1, 2), (votes[0].WithoutNew.Best.Against, votes[0].WithoutNew.Worst.Against));
        Assert.True(votes[0].OldWereEnough);
        Assert.Equal(RecountVerdict.DependsOnUnknownSides, votes[^1].Verdict);
    }

    [Theory]
    [InlineData("lost_seat", "11/23 12/213 42 (23 to 62)")]
    [InlineData("lost_seat_with_doubtful", "19/34 12/213 50 (33 to 66)")]
    [InlineData("lost_seat_without_expelled", "4/16 12/213 19 (4 to 44)")]
    [InlineData("lost_seat_before", "4/8 1/11 41 (1 to 70)")]
    [InlineData("ever_opposed", "2/17 7/66 1 (-12 to 24)")]
    [InlineData("ever_opposed_with_leaders", "8/23 7/66 24 (5 to 45)")]
    [Trait("Speed", "Slow")]
    public async Task Opponents_are_counted_as_an_independent_script_counted_them(string id, string expected)
    {
        var row = (await Run("recount", Flagship, "--json")).Json["contrasts"]!.AsArray().Single(c => (string)c!["id"]! == id)!;
        var (first, second) = (row["first"]!, row["second"]!);
        double Points(string key) => Math.Round(100 * (double)row["difference"]![key]!);

        Assert.Equal(
            expected,
            FormattableString.Invariant(
                $"{first[0]}/{first[1]} {second[0]}/{second[1]} {Points("value")} ({Points("low")} to {Points("high")})"
            )
        );
    }

    // The intervals are recalled from Newcombe (1998), method 10.
    [Theory]
    [InlineData(56, 70, 48, 80, 0.0524, 0.3339)]
    [InlineData(0, 10, 0, 20, -0.1611, 0.2775)]
    public void A_difference_has_Newcombes_interval(int a, int m, int b, int n, double low, double high)
    {
        var difference = Frequency.Difference(new Frequency(a, m).Share, new Frequency(b, n).Share);

        Assert.Equal((low, high), (Math.Round(difference.Low, 4), Math.Round(difference.High, 4)));
    }

    [Fact]
    public async Task He_needed_his_allies_in_three_line_ups_of_the_Politburo() =>
        Assert.Equal(
            ["1925-01-17 Politburo", "1925-12-23 Politburo", "1926-07-23 Politburo"],
            (await Run("recount", Flagship, "--json")).Json["needed_allies"]!.AsArray().Select(v => $"{v!["date"]} {v["body"]}")
        );

    [Theory]
    [InlineData(Flagship, "Only in 1 of 14 votes. ", "It took new members in \"The Politburo on Bukharin\" (April 1929).")]
    [InlineData("history/cpsu-1953", "No, they never gave Khrushchev the majority. ", "2 to 7 among old members, 2 to 0 among new")]
    [InlineData(
        "votes/legal-tender",
        "Yes: members added after 7 February 1870 decided 1 of 1 vote in which they sat. ",
        "made the majority in 1 vote"
    )]
    [Trait("Speed", "Slow")]
    public void A_recount_begins_with_its_answer(string name, string verdict, string says)
    {
        Assert.StartsWith(verdict, Answer(name), StringComparison.Ordinal);
        Assert.Contains(says, Answer(name), StringComparison.Ordinal);
        Assert.InRange(Answer(name).Split(' ').Length, 10, 150);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task The_High_Court_is_counted_as_two_independent_calculations_counted_it()
    {
        var json = (await Run("recount", "votes/high-court-of-australia", "--by", "Howard", "--json")).Json;

        // They have 167 for Howard, with the one vote in which there is nobody to compare with.
        Assert.Equal(
            "Abbott 274 4, Fraser 141 12, Gillard 393 13, Hawke 563 38, Howard 1233 166, Keating 936 43, Morrison 0 0, Rudd 556 26, Turnbull 150 7",
            string.Join(", ", json["appointers"]!.AsArray().Select(a => $"{a!["appointed_by"]} {a["votes"]} {a["made_the_majority"]}"))
        );
        Assert.Equal(
            "1412 1409 166 1 1",
            string.Join(' ', "votes carried made blocked nobody_to_compare".Split(' ').Select(key => json["totals"]![key]))
        );
    }

    [Fact]
    public void The_answer_changes_when_the_roster_does()
    {
        var copy = CopyOf(Flagship);

        Write(
            "copy/record.csv",
            File.ReadAllText($"{copy}/record.csv").Replace(",Politburo,1926-01-01", ",Politburo,1922-04-03", StringComparison.Ordinal)
        );

        Assert.StartsWith("No, they never gave Stalin the majority.", Answer(copy), StringComparison.Ordinal);
    }

    private static string Answer(string name) => string.Join(' ', Recount.Load(name).Report().Lead);

    private static string Score(RecountedVote v) => $"{RecountWording.Of(v.Old)} {RecountWording.Of(v.New)}";

    private static List<RecountedVote> Votes(string name, int? after = null)
    {
        var recount = Recount.Load(name);
        return
        [
            .. new RecountResults(
                recount.Record,
                after is { } year ? new CameAfterCriterion(new(year, 12, 31)) : recount.UsualNewcomers
            ).Votes,
        ];
    }
}
