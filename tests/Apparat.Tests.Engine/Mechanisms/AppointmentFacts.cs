using Apparat.Vocabulary;

namespace Apparat.Tests.Mechanisms;

/// <summary>What courts, banks and colleges need: changing appointers, terms of each member's own, thresholds, full and growing bodies.</summary>
public sealed class AppointmentFacts
{
    [Fact]
    public void After_an_event_the_new_holder_of_an_office_appoints()
    {
        var runs = Play(Court("2011-12-31", "each Judge leaves after 6 years", "events: {2006-01-01: Bea becomes President}"), 20);

        Assert.All(runs["appointees_in_court_bea"].ToArray(), n => Assert.Equal(7, n));
        Assert.All(runs["appointees_in_court_ada"].ToArray(), n => Assert.Equal(0, n));
    }

    // After half a term each of the first members has left with probability 1/2, so four of seven have in half of the runs.
    [Fact]
    public void Single_terms_begin_evenly_spread_and_a_threshold_counts_the_appointees()
    {
        var runs = Play(Court("2003-01-31", "each Judge leaves after 6 years"), 600);

        Assert.Equal(3.5, runs["appointees_in_court_ada"].ToArray().Average(), 0.2);
        Assert.Equal(0.5, runs["packs_ada"].ToArray().Average(), 0.07);
        Assert.Equal(runs["appointees_in_court_ada"].ToArray().Select(n => n >= 4 ? 1.0 : 0), runs["packs_ada"].ToArray());
    }

    // People stay 4 to 16 years, 10 on average. In a steady state a tenth of them leaves every year.
    [Theory]
    [InlineData("age at entry: 54..66")]
    [InlineData("years served: 4..16")]
    public void Members_without_names_leave_at_the_end_of_their_careers(string stay)
    {
        var runs = Play(Court("2004-01-31", "each Judge retires at the age of 70", stay: stay), 600);

        Assert.Equal(0.4 * 7, runs["appointees_in_court_ada"].ToArray().Average(), 0.2);
    }

    [Fact]
    public void A_named_newcomer_to_a_full_body_replaces_somebody_without_a_name_and_can_leave_again()
    {
        const string Events = "events: {2000-02-01: Ada joins Court, 2000-03-01: Bea joins Court, 2000-04-01: Ada leaves Court}";
        var seen = new List<(bool Ada, bool Bea)>();
        var scenario = Court("2000-04-30", "Court meets monthly", Events);
        new Stage(scenario, s => seen.Add((s.Seats.Sits(0, 1), s.Seats.Sits(1, 1)))).Play(1, 0);

        Assert.Equal([(false, false), (true, false), (true, true), (false, true)], seen);
    }

    [Fact]
    public void Closed_bodies_that_start_full_take_unnamed_members_of_their_pools()
    {
        var day = Stage.FirstDay(Stage.Read(Party(6))).Scene;
        var (bureau, committee) = (day.Holders(new OrganId(0)).ToArray(), day.Holders(new OrganId(1)).ToArray());

        Assert.DoesNotContain(PersonId.None, bureau.Concat(committee));
        Assert.Subset(committee.ToHashSet(), bureau.ToHashSet());
        Assert.All(committee, p => Assert.True(day.Sits(p, new OrganId(2))));
        Assert.DoesNotContain(new PersonId(0), committee);
    }

    [Fact]
    public void A_newcomer_to_a_closed_body_also_gets_a_seat_in_its_pool()
    {
        var day = Stage.FirstDay(Stage.Read(Party(6)));
        day.Editor.Install(new PersonId(0), new OrganId(0));

        Assert.Equal(3, day.Seats.Of(0).Length);
    }

    [Fact]
    public void A_branch_is_founded_when_the_body_that_leads_branches_has_a_seat_for_it()
    {
        var members = new List<double>();
        new Stage(Stage.Read(Party(6)), s => members.Add(s.Membership.Size)).Play(1, 0);

        Assert.Equal(1.5 * members[0], members[^1], 1e-9);
        Assert.Contains(new ScenarioReader(StandardLexicon.Instance).ReadText(Party(4)).Diagnostics, d => d.Code == "APP632");
    }

    private static string Party(int branches) =>
        $$"""
            scenario: A growing party
            from: 2000-01-01
            until: 2000-06-30
            bodies:
              Bureau: {seats: 2, pool: [Committee], closed: yes, starts full: yes}
              Committee: {seats: 3, pool: [Secretaries], closed: yes, starts full: yes}
              Secretaries: {seats: {2000-01-01: 4, 2000-04-01: 6}, leads branches: yes}
            people:
              Ada: {holds: [Secretaries]}
            contenders: [Ada]
            other eligible people: 30
            branches: {number: {{branches}}, members: 100}
            clauses:
              1: each branch elects Secretaries
            """;

    private static Scenario Court(string until, string clause, string more = "", string stay = "") =>
        Stage.Read(
            $$"""
            scenario: A court
            from: 2000-01-01
            until: {{until}}
            bodies:
              President: {seats: 1}
              Court: {seats: 7, each: Judge, turnover: 0, {{stay}} }
            people:
              Ada: {holds: [President]}
              Bea: {}
            contenders: [Ada, Bea]
            other eligible people: 50
            clauses:
              1: President appoints Court
              2: {{clause}}
            outcomes:
              packs(X): X has appointed at least four of seven Judges
            measures: [members of Court appointed by each contender]
            {{more}}
            """
        );

    private static Ensemble Play(Scenario scenario, int runs) =>
        new LocalRunner(1).Run(EnsemblePlan.Of(scenario, null, 7, runs)).GetAwaiter().GetResult();
}
