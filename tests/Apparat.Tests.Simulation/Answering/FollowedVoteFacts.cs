namespace Apparat.Tests.Answering;

/// <summary>"One vote, followed back" says only what its run has on record.</summary>
public sealed class FollowedVoteFacts : AtTheConsole
{
    private const string Choir = """
        scenario: A choir
        from: 2020-01-01
        until: 2020-12-31
        bodies:
          Council:   {seats: 3, meets: monthly, rank: 1, turnover: 0}
          Conductor: {seats: 1, rank: 2, turnover: 0}
        people:
          Ines: {holds: [Conductor, Council]}
          Otto: {holds: [Council]}
          Uma:  {}
        contenders: [Ines, Otto]
        clauses:
          1: Conductor appoints Council
          2: Council dismisses Council by majority
        priors: {nu: 0}
        deeds: [Ines appoints Uma to Council in 2020-01, Uma supports Ines]
        """;

    [Theory]
    [InlineData("bolshevik-party", "Provincial Secretaries", "C8")]
    [InlineData("cpsu-1953", "Regional Secretaries", "36")]
    public void Every_figure_is_recounted_from_the_run(string name, string bosses, string appointing)
    {
        var filed = ScenarioFile.Load($"history/{name}/recorded.yaml");
        var posts = filed.Charter.Organs.Single(body => body.Name == bosses).Id;
        var runs = Histories.Tell(filed.With(filed.RealSeats), 31, [.. Enumerable.Range(0, Math.Max(4, SampleCount.Of(40)))], threads: 1);
        var followed = runs.Select(run => (Run: run, Wording: FollowedVoteWording.Of(run)!))
            .Where(one => one.Wording.Found?.Congress is not null)
            .ToList();

        Assert.NotEmpty(followed);
        foreach (var (run, wording) in followed)
            Recount(run, wording, posts, appointing);
    }

    [Fact]
    public async Task An_appointment_to_the_body_that_votes_has_two_steps()
    {
        var said = await Run("tell", Write("choir.yaml", Choir), "--with", "Ines moves to remove Otto from Council in 2020-06");

        Assert.Contains(
            """
            One vote, followed back
              January 2020  Ines appoints Uma to the Council.
              June 2020     Uma votes in the Council to remove Otto from the Council. That passes by 2 to 1.
              Of those 2 votes, 1 came from people whom Ines had appointed to their seats, or backed for
              election.
            """,
            said.Out,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_boss_whom_the_office_appointed_to_something_else_is_not_its_boss()
    {
        const string Union = """
            scenario: A union
            from: 2020-01-01
            until: 2021-12-31
            bodies:
              Organisers: {seats: 2, leads branches: yes, rank: 0.25, turnover: 0}
              Conference: {counted: yes, seats: 20, meets: {dates: [2020-06-01]}}
              Auditor:    {seats: 1, rank: 0.3, turnover: 0}
              Council:    {seats: 3, meets: monthly, rank: 1, turnover: 0}
              President:  {seats: 1, rank: 2, turnover: 0}
            people:
              Ines: {holds: [President, Council]}
              Otto: {holds: [Council]}
              Uma:  {holds: [Organisers]}
              Vic:  {holds: [Organisers, Council]}
            contenders: [Ines, Otto]
            branches: {number: 2, called: Branch, members: 100, leanings: {Ines: 0.3, Otto: 0.3}}
            clauses:
              1: President appoints Auditor
              2: Council dismisses Council by majority
              3: Organisers choose Conference by delegation
              4: Conference elects Council by majority
            priors: {nu: 0}
            events: {2020-08-01: Vic dies, 2020-09-01: Uma takes a seat in Council}
            deeds: [Ines appoints Uma to Auditor in 2020-01, Uma supports Ines, Ines moves to remove Otto from Council in 2020-12]
            """;

        var said = await Say("tell", Write("union.yaml", Union));

        Assert.Contains("Ines appoints Uma as Auditor.", said, StringComparison.Ordinal);
        Assert.DoesNotContain("boss", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_boss_who_picks_no_delegates_brings_none() =>
        Assert.DoesNotContain("brings", await Say("tell", "stalin", "--run", "4", "--with", "strike C1"), StringComparison.Ordinal);

    [Fact]
    public async Task The_chronicle_tells_of_an_overturn_that_follows_an_overruled_veto()
    {
        CopyOf("known-answers/overturned-revolt");
        var file = Write(
            "copy/veto.yaml",
            "based on: scenario.yaml\nclauses:\n  6: Chair vetoes decisions of Board\n  7: Board overrides Chair by majority\n"
        );

        Assert.Contains("The Council overturns that", await Say("tell", file, "--run", "1"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_without_such_a_vote_says_so()
    {
        const string None = "In this run, nobody whom the Conductor appointed votes for a removal that passes.";
        var file = Write("choir.yaml", Choir);

        Assert.Contains(None, await Say("tell", file), StringComparison.Ordinal);
        var json = (await Run("tell", file, "--json")).Json["followed_vote"]!;
        Assert.Equal((None, 0), ((string)json["summary"]!, json["steps"]!.AsArray().Count));
    }

    [Fact]
    public async Task Without_an_office_that_appoints_there_is_no_such_section()
    {
        var file = Write(
            "choir.yaml",
            Choir.Replace("Conductor appoints Council", "Council is drawn by lot", StringComparison.Ordinal).Split("deeds:")[0]
        );

        Assert.DoesNotContain("followed back", await Say("tell", file), StringComparison.Ordinal);
        Assert.Null((await Run("tell", file, "--json")).Json["followed_vote"]);
    }

    // Each count looks backwards from its moment, where the product replays the run forwards.
    private static void Recount(Trace run, FollowedVoteWording wording, OrganId posts, string appointing)
    {
        var (found, entries, holder) = (wording.Found!, run.Entries, wording.Found!.Appointer);
        var own = found.Congress!.Own;
        var voteAt = entries.IndexOf(found.Vote);
        var metAt = entries.Index().Single(e => e.Item.Kind == TraceKind.Met && e.Item.Turn == own.Turn).Index;
        OrganId[] voting = [found.Vote.Organ, .. run.Scenario.Charter[found.Vote.Organ].Joins];
        var backers = found.Vote.Roll!.Lines.Where(line => line.Yes > 0).Select(line => line.Voter).ToList();
        var congress = run.Delegations.Where(one => one.Turn == own.Turn).ToList();
        var loyal = congress.FindAll(one => one.Patron == holder);

        Assert.Contains(found.Voter, backers);
        Assert.Equal(found.Appointment, LastMove(found.Voter, metAt, posts));
        Assert.True(IsAppointment(found.Appointment));
        // A real appointee may have had the seat before that congress.
        var seated = LastMove(found.Voter, voteAt, voting)!.Value;
        Assert.Equal(seated.Turn >= own.Turn ? seated : null, found.Promotion);
        Assert.Contains(entries.Skip(voteAt), e =>
            e.Kind == TraceKind.Left && e.Turn == found.Vote.Turn && found.Vote.Move.Struck.Contains(e.Person)
        );
        var sent = congress.Single(one => one.Leader == found.Voter);
        var groups = entries.Where(e => e.Kind == TraceKind.Sent && e.Turn == own.Turn).ToList();
        var (all, following) = (groups.Sum(e => e.Yes + e.No), groups.Where(e => e.Person == holder).Sum(e => e.Yes + e.No));
        Assert.Equal(groups.Sum(e => e.Yes), congress.Sum(one => one.Delegates));
        var indebted = backers.Count(voter => LastMove(voter, voteAt, voting) is { Kind: TraceKind.Placed } seat && seat.By == holder);
        var appointed = loyal.Count(one => LastMove(one.Leader, metAt, posts) is { } seat && IsAppointment(seat));
        var text = string.Join(' ', wording.ToText(width: 500).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
        string[] figures =
        [
            run.Scenario.Cast.Branches[sent.Branch] is { IsNumbered: false } named ? $"boss of {named.Name}." : "boss of a ",
            $"brings {sent.Delegates} delegate",
            FormattableString.Invariant($"Of all {all:N0}, {following:N0} follow"),
            $"passes by {backers.Count} to {found.Vote.Roll.Lines.Count(line => line.No > 0)}.",
            $"Of those {backers.Count} votes, {indebted} came",
            $"{loyal.Count} local bosses followed",
            $"had appointed {appointed} of them.",
        ];
        Assert.All(figures, figure => Assert.Contains(figure, text, StringComparison.Ordinal));
        var json = wording.ToJson();
        Assert.Equal(
            [backers.Count, found.Vote.No, indebted],
            new[] { "yes", "no", "yes_thanks_to_appointer" }.Select(key => (int)json[key]!)
        );
        Assert.Equal(
            [sent.Delegates, all, following, loyal.Count, appointed],
            json["congress"]!.AsObject().Skip(1).Select(field => (int)field.Value!)
        );

        // A client who succeeds to the office still earns credit for the patron, whose office it no longer is.
        bool IsAppointment(TraceEntry e) =>
            e.Kind == TraceKind.Placed
            && e.By == holder
            && e.Clause.Text == appointing
            && LastMove(holder, entries.IndexOf(e), run.Scenario.Question!.Office)?.Kind != TraceKind.Left;

        TraceEntry? LastMove(PersonId person, int before, params OrganId[] bodies) =>
            entries
                .Take(before)
                .Where(e => e.Kind is TraceKind.Placed or TraceKind.Left && e.Person == person && bodies.Contains(e.Organ))
                .Cast<TraceEntry?>()
                .LastOrDefault();
    }
}
