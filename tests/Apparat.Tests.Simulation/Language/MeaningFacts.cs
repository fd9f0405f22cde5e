namespace Apparat.Tests;

/// <summary>Sentences mean what they say: no power is taken for another, nobody else's people are counted, and what has no effect in play is told.</summary>
public sealed class MeaningFacts
{
    private const string Club = """
        scenario: A rowing club
        from: 2020-01-01
        until: 2023-12-31
        organs:
          Members:        {each: Member, count: 150, turnout: 0.4, meets: yearly, source: declared}
          Annual Meeting: {of: [Members], meets: yearly, source: declared}
          Committee:      {seats: 8, each: Committee Member, term: 2 years, meets: quarterly, source: declared}
          Captain:        {office of: Committee, source: declared}
        clauses:
        """;

    [Theory]
    [InlineData("The Committee may call special meetings of the Members", "Committee calls special meetings of Members")]
    [InlineData("Extraordinary meetings of the Members may be convened by the Captain", "Captain calls special meetings of Members")]
    [InlineData("The Captain shall call the meetings of the Committee", "Captain convenes Committee")]
    [InlineData("A majority of members constitutes a quorum of the Committee", "Committee needs a majority of Committee")]
    [InlineData("The quorum of the Committee is five Members", "Committee needs 5 Committee Members")]
    [InlineData("The quorum of the Annual Meeting is 30 members", "Annual Meeting needs 30 Members")]
    [InlineData("A majority of the Committee Members is a quorum for the Committee", "Committee needs a majority of Committee")]
    [InlineData("Members may remove any member of the Committee", "Members dismiss any Committee Member")]
    [InlineData("The committee members elect the Captain from among themselves", "Committee elects Captain from Committee")]
    [InlineData("Committee Members must be Members", "each Committee Member must hold Members")]
    [InlineData("The Committee may admit members by two thirds", "Committee admits Members by two thirds")]
    public void A_sentence_is_read_as_what_it_says(string sentence, string canonical)
    {
        var read = Read(sentence);

        read.ShouldRead();
        Assert.Equal(canonical, Assert.Single(read.Sentences).Canonical);
    }

    [Theory]
    [InlineData("The Captain shall keep the records of the Committee")]
    [InlineData("The Captain shall keep the minutes of meetings of the Committee")]
    [InlineData("Each member shall have one vote")]
    public void What_gives_nobody_power_is_set_aside(string sentence)
    {
        var read = Read(sentence);

        read.ShouldRead();
        Assert.Empty(read.Scenario!.Charter.Clauses[0].Rules);
    }

    [Fact]
    public void Ordinary_members_in_a_joint_meeting_are_told_as_not_simulated() =>
        Assert.Contains(
            "the votes of Members in Assembly",
            Reading
                .Text(
                    Reading
                        .Club.Replace("people:\n", "  Assembly: {of: [Members, Board], source: declared}\npeople:\n")
                        .Replace("Members elect", "Assembly elects")
                )
                .ShouldSay("APP612")
                .Message
        );

    [Fact]
    public void Extra_meetings_leave_the_regular_ones_as_they_are()
    {
        var extra = Entries(Association.With("4: Board calls special meetings of Members\n5: Members dismiss any Director by majority"));
        var usual = Entries(Association.With("4: Board convenes Members\n5: Members dismiss any Director by majority"));

        Assert.Contains(usual, e => e.Kind == TraceKind.PutOff);
        Assert.DoesNotContain(extra, e => e.Kind == TraceKind.PutOff);
        Assert.Contains(extra, e => e.Kind == TraceKind.Petitioned && e.Yes >= e.Value);
    }

    [Fact]
    public void Everybody_who_may_be_chosen_is_an_ordinary_member()
    {
        var bound = Association.With("4: Directors must hold Members");

        Assert.Equal(Prints(bound.Struck("4")), Prints(bound));
    }

    [Fact]
    public void A_special_resolution_is_told_as_an_assumption()
    {
        var said = Read("The Members may remove any Committee Member by special resolution").ShouldSay("APP331");

        Assert.Equal(Severity.Note, said.Severity);
        Assert.Contains("three quarters", said.Message);
        Assert.Contains("by two thirds", said.Repair);
        Assert.DoesNotContain(Read("Members may remove any Committee Member by three quarters").Diagnostics, d => d.Code == "APP331");
    }

    [Fact]
    public void Branches_that_do_not_exist_are_an_error() => Read("each branch elects Committee").ShouldSay("APP619");

    [Fact]
    public void A_quorum_of_people_without_a_seat_is_told()
    {
        const string stewards = "  Stewards: {seats: 4, each: Steward, source: declared}\n";
        var text = Club.Replace("clauses:", stewards + "clauses:", StringComparison.Ordinal);

        Reading.Text(text + "\n  1: Three Stewards constitute a quorum of the Committee [declared]").ShouldSay("APP621");
        Reading.Text(text + "\n  1: Committee needs 3 Stewards [declared]\n  2: Committee must hold Stewards [declared]").ShouldRead();
    }

    [Fact]
    public void Another_body_may_have_to_agree_to_an_amendment()
    {
        var read = Read("These by-laws may be amended by the Committee with the approval of the Members");

        read.ShouldRead();
        var norm = read.Scenario!.Charter.Clauses[0].Rules[0].Norms.OfType<AmendmentNorm>().Single();
        Assert.Equal("Members", read.Scenario.Charter[norm.ConfirmedBy!.Value].Name);
    }

    [Fact]
    public void A_body_may_be_elected_every_year_in_part()
    {
        const string yearly = "The Members shall elect the Committee annually";

        var said = Read(yearly).ShouldSay("APP330");
        Assert.Contains("half of Committee retires at each Members", said.Repair);
        Read($"{yearly} [declared]\n  2: Half of the Committee shall retire at each Annual Meeting").ShouldRead();
    }

    [Theory]
    [InlineData("Members override Committee by majority", "Committee has no veto")]
    [InlineData("Captain vetoes decisions of Annual Meeting", "Annual Meeting votes on nothing but who is elected")]
    [InlineData("a Committee Member absent from 3 meetings in a row leaves Committee", "no \"turnout\"")]
    [InlineData("Committee exiles the expelled", "no clause lets anybody be expelled")]
    [InlineData("Committee decides policy", "no \"issues\"")]
    [InlineData("Committee dismisses Members", "without seats")]
    [InlineData("Members of at least 90 days vote", "nobody joins Members")]
    [InlineData("Captain enrols members", "no \"branches\"")]
    [InlineData("Captain chooses Committee by delegation", "no \"branches\"")]
    [InlineData("Committee enlarges Committee", "no room for more seats than its 8")]
    [InlineData("Committee elects Captain with 10 days notice", "only motions need notice")]
    [InlineData("Captain keeps the roll of Members", "missing from a list")]
    public void What_has_no_effect_in_play_is_told_with_its_reason_wherever_a_scenario_is_looked_at(string sentence, string why)
    {
        var read = Read(sentence);
        read.ShouldRead();
        var said = Assert.Single(NotPlayed.In(read.Scenario!)).Text;

        Assert.Contains(why, said);
        Assert.Contains(said, read.ShouldSay("APP612").Message);
        var linted = Lint.Of(read, "club.yaml");
        Assert.Equal(said, Assert.Single(linted.NotPlayed).Text);
        Assert.Contains("\"not_played\"", JsonFindings.Render([linted]));
    }

    [Theory]
    [InlineData(
        "Captain vetoes decisions of Committee [declared]\n  2: Committee dismisses any Committee Member\n  3: Members override Captain"
    )]
    [InlineData("Committee expels any Member [declared]\n  2: Committee exiles the expelled")]
    [InlineData("Committee admits Members [declared]\n  2: Members of at least 90 days vote")]
    public void What_has_all_it_needs_is_played(string clauses) => Assert.Empty(NotPlayed.In(Read(clauses).Scenario!));

    [Theory]
    [InlineData("", true)]
    [InlineData("by two thirds", false)]
    [InlineData("by two thirds, with the consent of Members", false)]
    public void A_leader_removes_people_alone_only_where_the_clause_names_no_vote(string condition, bool alone)
    {
        Scenario At(string rate) =>
            Read(
                $"Committee dismisses any Committee Member {condition} [declared]\n  2: Members elect Committee [declared]\n  3: Committee elects Captain [declared]\npriors:\n  kappa: {rate}"
            ).Scenario!;
        var (never, often) = (At("0"), At("0.5"));

        Assert.Empty(NotPlayed.In(often));
        Assert.Equal(alone, Entries(never).Count != Entries(often).Count);
    }

    private static ReadResult Read(string sentence) => Reading.Text($"{Club}\n  1: {sentence} [declared]\n");

    private static List<TraceEntry> Entries(Scenario scenario)
    {
        var stage = new Stage(scenario);
        return [.. Enumerable.Range(0, 12).SelectMany(run => stage.Play(1, run))];
    }

    private static string[] Prints(Scenario scenario) =>
        [.. Enumerable.Range(0, 4).Select(r => Histories.Tell(scenario, 1, r).Fingerprint.ToString())];
}
