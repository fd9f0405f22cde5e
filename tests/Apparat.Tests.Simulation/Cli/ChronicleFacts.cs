namespace Apparat.Tests;

/// <summary>What a chronicle says happened is what happened.</summary>
public sealed class ChronicleFacts
{
    private static readonly Lazy<List<Chronicle>> Party = new(() =>
    {
        var scenario = SmallParty.With(
            """
            P1: Bureau censures Bureau
            P2: Bureau condemns deviations
            P3: Bureau exiles the expelled
            P4: Bureau readmits those who recant
            P5: Secretary may offer to resign to Committee
            P6: Bureau suspends Bureau, for at most 3 months
            """,
            set: [("nu", 3), ("resigning", 0.3), ("recanting", 0.3)]
        );
        return [.. Enumerable.Range(0, 60).Select(run => Chronicle.Of(Histories.Tell(scenario, 4, run), everything: true))];
    });

    [Theory]
    [InlineData("P1", @"The Bureau (passes|rejects) a motion by .+ to censure \w: ")]
    [InlineData("P2", @"The Bureau (passes|rejects) a motion by .+ to condemn the views of \w: ")]
    [InlineData("P3", @"The Bureau (passes|rejects) a motion by .+ to exile \w: ")]
    [InlineData("P4", @"The Bureau (passes|rejects) a motion by .+ to readmit \w: ")]
    [InlineData(
        "P5",
        @".+ by offering to resign\. The Committee (passes|rejects) the motion to accept the resignation of .+ as Secretary: "
    )]
    [InlineData("P6", @"The Bureau (passes|rejects) a motion by .+ to suspend \w( and \w|, \w and \w)?: ")]
    [InlineData("S8", @"The Committee (passes|rejects) a motion by .+ to remove \w( and \w|, \w and \w)? from the Bureau: ")]
    [InlineData("S9", @"The Committee (passes|rejects) a motion by .+ to expel \w( and \w|, \w and \w)?: ")]
    public void A_motion_is_told_by_what_it_asks(string clause, string told)
    {
        var motions = Party.Value.SelectMany(c => c.Entries).Where(l => l.Kind == "voted" && l.Clause == clause).ToList();

        Assert.NotEmpty(motions);
        Assert.All(motions, l => Assert.Matches($@"^{told}\d+ to \d+", l.Text));
    }

    [Theory]
    [InlineData(Standing.Expelled, "is expelled")]
    [InlineData(Standing.Exiled, "is exiled")]
    [InlineData(Standing.Suspended, "is suspended")]
    [InlineData(Standing.Incapacitated, "can no longer act")]
    [InlineData(Standing.Member, "is readmitted", "is no longer suspended", "can act again")]
    public void A_change_of_standing_is_told_as_what_it_is(Standing now, params string[] told)
    {
        var changes = Party
            .Value.SelectMany(c => c.Entries)
            .Where(l => l.Act is { Kind: TraceKind.Stood } act && (Standing)(int)act.Value == now)
            .Select(l => l.Text[(l.Text.IndexOf(' ', StringComparison.Ordinal) + 1)..].TrimEnd('.'))
            .Distinct();

        Assert.Equal(told.Order(StringComparer.Ordinal), changes.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Whoever_was_voted_unseatingof_his_seat_and_is_chosen_for_it_again_in_the_same_month_is_told_to_return()
    {
        var party = ScenarioFile.Load("history/bolshevik-party/scenario.yaml");
        var (someone, organ, clause) = (party.Cast.Contenders[0], party.Question!.Prize, new ClauseId("C1"));
        var unseating = new Move(clause, 0, PersonId.None, someone, organ.Index, 0, new Decision(organ, Majority.Simple, Open: true));
        var vote = Of(TraceKind.Voted) with { Value = 1, Yes = 5, No = 2, Move = unseating, Asks = $"to remove {someone}" };

        var told = Chronicle.Of(Histories.Tell(party, 1922, 0) with { Entries = [vote, Of(TraceKind.Left), Of(TraceKind.Placed)] });

        Assert.Contains(told.Entries, l => l.Text == $"{party[someone].Name} returns to the Politburo.");

        TraceEntry Of(TraceKind kind) => new(new Turn(3), kind, someone, PersonId.None, organ, clause);
    }

    [Theory]
    [InlineData(58, "The Party Congress hears the Letter.")]
    [InlineData(58, "refuses to remove Stalin as General Secretary")]
    [InlineData(104, "to expel Bukharin")]
    [InlineData(104, "40 to 0. The Party Congress will not hear it. All the leaders agree. Why: it criticises them all.")]
    public void One_page_keeps_the_turning_points(int run, string told) =>
        Assert.Contains(Flagship(run).OnOnePage([]).Entries, line => line.WithReason.Contains(told, StringComparison.Ordinal));

    [Fact]
    public void A_congress_that_does_not_meet_hears_nothing() =>
        Assert.Equal(
            "The Letter leaks and becomes widely known.",
            Flagship(104).Entries.Single(line => line is { Kind: "heard", Organ: "Party Congress" }).Text
        );

    [Fact]
    public void One_page_names_no_client_whom_only_the_lot_has_made_one()
    {
        Assert.Contains(Flagship(3).Entries, line => line is { Person: "Sapronov", By: "Stalin", Organ: "Politburo" });
        Assert.DoesNotContain(Flagship(3).OnOnePage([]).Entries, line => line.Text.Contains("Sapronov", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("history/bolshevik-party")]
    [InlineData("history/cpsu-1953")]
    public void Every_break_removal_and_swing_has_a_reason_and_the_page_stays_short(string name)
    {
        var scenario = ScenarioFile.Load(name);
        for (var run = 0; run < 5; run++)
        {
            var whole = Chronicle.Of(Histories.TellWithReasons(scenario, 31337, run));
            var page = whole.OnOnePage([]);
            var lines = whole.Entries.Concat(page.Entries);

            Assert.All(lines.Where(NeedsReason), line => Assert.False(string.IsNullOrEmpty(line.Reason), line.Text));
            Assert.InRange(OnePage.Words(ChronicleText.Render(page)), 500, 999);
            Assert.DoesNotMatch(@"[Aa] new member|cadre|(Province|Region) \d", ChronicleText.Render(page));
        }

        static bool NeedsReason(ChronicleLine line) =>
            line.IsNewFront || line.Kind is "parted" or "swung" or "left" or "policed" || line.Act?.Move.Kind == MoveKind.Removal;
    }

    [Fact]
    public void A_joint_meeting_is_explained_where_it_first_acts_and_only_there()
    {
        var acts = Flagship(3).OnOnePage([]).Entries.Where(line => line.Text.Contains("Joint Plenum", StringComparison.Ordinal)).ToList();

        Assert.Contains("Joint Plenum (the Central Committee and the Control Commission together)", acts[0].Text, StringComparison.Ordinal);
        Assert.DoesNotContain("together", acts[1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_given_event_that_has_already_happened_is_left_out()
    {
        var party = ScenarioFile.Load("history/bolshevik-party");
        var joins = party.Events.Single(e => e.Name.StartsWith("Bukharin joins", StringComparison.Ordinal));
        var twice = party with { Events = party.Events.Add(joins with { Name = "again", Date = joins.Date.AddMonths(1) }) };

        var told = Chronicle.Of(Histories.Tell(twice, 1922, 0)).Entries;

        Assert.Single(told, line => line.Text == "Bukharin joins the Politburo.");
    }

    [Fact]
    public void A_leaders_vote_is_explained_by_the_reason_for_their_side()
    {
        var party = ScenarioFile.Load("history/bolshevik-party");
        var run = Histories.TellWithMotives(party, 1922, 0);

        var why = string.Join('\n', party.Cast.Contenders.SelectMany(leader => VoteExplanation.Of(run, leader)).Select(vote => vote.Text));

        Assert.All(["self-defence", "their own view of the policy"], reason => Assert.Contains(reason, why, StringComparison.Ordinal));
        Assert.DoesNotMatch("taken in public|that was given", why);
    }

    private static Chronicle Flagship(int run) =>
        Chronicle.Of(Histories.TellWithReasons(ScenarioFile.Load("history/bolshevik-party/scenario.yaml"), 1922, run), everything: true);
}
