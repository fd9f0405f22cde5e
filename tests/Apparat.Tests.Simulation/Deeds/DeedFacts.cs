using System.Text;

namespace Apparat.Tests.Deeds;

/// <summary>What each deed does, in a club where nobody moves anything unless a deed says so.</summary>
public sealed class DeedFacts
{
    internal const string Text = """
        scenario: A club
        from: 2020-01-01
        until: 2021-12-31
        bodies:
          Board: {seats: 5, meets: monthly, rank: 2, turnover: 0}
          Chair: {office of: Board}
          Agents: {seats: 12, rank: 1, turnover: 0}
        cadres: {number: 60, called: a member}
        people:
          Ada: {holds: [Board, Chair]}
          Basil: {holds: [Board]}
          Celia: {holds: [Board]}
          Dan: {holds: [Board]}
          Eve: {holds: [Board]}
          Finn: {holds: []}
        contenders: [Ada, Basil, Celia]
        clauses:
          C1: Board dismisses Board by majority
          C2: Chair appoints Agents
          C3: Chair dismisses Agents
        priors: {kappa: 0, sig: 0, nu: 0, stake: 1, b_loy: 12}
        outcomes:
          out(X): X does not sit in Board
        question: {text: Who leaves?, office: Chair, holder: Ada, decisive body: Board, prize: Board, headline: out}

        """;

    private const string Challenge = "Basil moves against Ada in 2020-03; Ada votes no";

    private static readonly Scenario Club = new ScenarioReader(Words.Lexicon)
        .Read("club.yaml", Encoding.UTF8.GetBytes(Text), _ => null)
        .Scenario!;

    [Theory]
    [InlineData("Basil votes against Ada on 2020-01-17", "Basil votes against Ada on 2020-01-17")]
    [InlineData("basil votes with ada in the board in May 2020.", "Basil votes for Ada in Board in 2020-05")]
    [InlineData("Celia stays out of the alliance from October 2020 on", "Celia stays out of alliances from 2020-10")]
    [InlineData("the Chair places Finn in Agents on 3 May 2020", "Chair appoints Finn to Agents on 2020-05-03")]
    [InlineData("Basil and Celia unite against Ada before 2021", "Basil allies with Celia against Ada from 2020-01 until 2020-12")]
    [InlineData(
        "Basil tries to dismiss Ada from the Board from 2020-02 to 2020-04-10",
        "Basil moves to remove Ada from Board from 2020-02 until 2020-04-10"
    )]
    [InlineData("Ada places her people", "Ada places supporters from 2020-01")]
    public void Variants_have_one_sentence_that_reads_back(string typed, string sentence)
    {
        Assert.Equal(sentence, Read(typed).Describe(Club));
        Assert.Equal(Read(typed), Read(sentence));
    }

    [Theory]
    [InlineData("Chair appoints Finn to Board", "do not let Chair appoint to Board", "Chair appoints <person> to Agents")]
    [InlineData("Basil moves to expel Ada", "no motion to expel", "moves to remove")]
    [InlineData("Basil moves to remove Ada from Agents", "applies to Agents", "Board")]
    [InlineData("Dan stays out of alliances", "not a contender", "Ada, Basil, Celia")]
    [InlineData("Ada opposes Ada", "twice", "Basil")]
    [InlineData("Ada opposes Basel", "No person", "Basil")]
    [InlineData("Ada opposes Basil in 2030", "outside", "2021-12-31")]
    [InlineData("Ada opposes Basil on 03/04/2020", "cannot read the time", "2025-01-17")]
    [InlineData("Ada offers Basil an alliance", "against whom", "against <person>")]
    public void A_deed_that_is_not_offered_is_refused_with_what_is_possible(string deed, string cause, string possible)
    {
        var refusal = Assert.Single(Assert.Throws<ScenarioException>(() => Read(deed)).Result.Diagnostics);

        Assert.Contains(cause, refusal.Message, StringComparison.Ordinal);
        Assert.Contains(possible, refusal.Expected, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Celia votes against Ada", 3)]
    [InlineData("Celia supports Basil", 3)]
    [InlineData("Celia opposes Ada", 3)]
    [InlineData("Celia allies with Ada", 2)]
    [InlineData("Celia opposes Ada; Celia votes for Ada in 2020-03", 2)]
    public void One_vote_decides(string deed, int yes) => Assert.All(Runs($"{Challenge}; Dan votes yes; Eve votes no; {deed}"), run =>
        {
            var vote = Assert.Single(run.Entries, e => e.Kind == TraceKind.Voted);
            Assert.Equal((2, yes, yes > 2), (vote.Turn.Index, vote.Yes, vote.Value > 0));
        });

    [Fact]
    public void Others_weigh_the_side_that_a_leader_takes()
    {
        Assert.True(VotesOfOthers("opposes") > VotesOfOthers("supports"));

        static int VotesOfOthers(string stance) =>
            Runs($"b_pres is 8; {Challenge}; Celia {stance} Ada")
                .SelectMany(r => r.Entries)
                .SelectMany(e => e.Roll?.Lines ?? [])
                .Where(l => !Club.Cast.Contenders.Contains(l.Voter))
                .Sum(l => l.Yes);
    }

    [Theory]
    [InlineData("Basil votes against Ada", Obstacle.NoOccasion)]
    [InlineData("Basil dies on 2020-02-01; Basil moves against Ada in 2021", Obstacle.CannotAct)]
    [InlineData("Finn moves against Ada", Obstacle.NotOffered)]
    [InlineData("Basil appoints Finn to Agents", Obstacle.NotOffered)]
    [InlineData("insert C4: Chair sets the agenda of Board; Basil moves against Ada", Obstacle.KeptOffAgenda)]
    [InlineData("there are no alliances; Basil offers Celia an alliance against Ada", Obstacle.Declined)]
    [InlineData("Finn dies on 2020-02-01; Chair appoints Finn to Agents in 2021", Obstacle.NotEligible)]
    [InlineData("strike C3; Chair appoints Finn to Agents in 2021", Obstacle.NoVacancy)]
    public void A_deed_without_an_occasion_says_why_and_changes_nothing(string change, Obstacle obstacle)
    {
        var run = Runs(change).First();

        Assert.Equal((0, obstacle), (run.Deeds[0].Occasions, run.Deeds[0].Obstacle));
        Assert.Equal(Histories.Tell(run.Scenario with { Deeds = [] }, run.Seed, run.Number).Fingerprint, run.Fingerprint);
    }

    [Fact]
    public void Staying_out_keeps_a_contender_from_every_alliance()
    {
        Assert.Contains(Runs("Basil stays out of alliances").SelectMany(r => r.Entries), Joins);
        Assert.DoesNotContain(Runs("Celia stays out of alliances").SelectMany(r => r.Entries), Joins);

        static bool Joins(TraceEntry e) => e.Kind == TraceKind.Allied && e.By == Id("Celia");
    }

    [Fact]
    public void An_offer_is_answered_by_the_model_or_by_a_deed()
    {
        const string offer = "Basil offers Celia an alliance against Ada";

        Assert.InRange(Accepted(offer), 1, 19);
        Assert.Equal((20, 0), (Accepted($"{offer}; Celia supports Basil"), Accepted($"{offer}; Celia stays neutral")));

        static int Accepted(string change) => Runs(change).Count(r => r.Deeds[0].Occasions > 0);
    }

    [Theory]
    [InlineData("Chair appoints Finn to Agents in 2020-05", 1)]
    [InlineData("Ada places supporters from 2020-05 until 2020-07", 3)]
    public void Those_who_are_placed_owe_their_seat_to_the_person_who_placed_them(string deed, int seats)
    {
        var run = Runs(deed).First();
        var placed = run.Entries.Where(e => e.Kind == TraceKind.Placed).ToList();

        Assert.Equal(Enumerable.Range(4, seats).Select(turn => (turn, Id("Ada"))), placed.Select(e => (e.Turn.Index, e.By)));
        Assert.Equal(seats == 1, placed[0].Person == Id("Finn"));
    }

    [Fact]
    public void A_deed_with_another_in_reserve_is_half_responsible()
    {
        var world = Read(
                "Basil moves against Ada in 2020-03; Basil moves against Ada in 2020-03-02; Celia votes yes; Dan votes yes; Finn votes no"
            )
            .Apply(Club);
        var run = new DeedResponsibility(world, Counterfactual.About(world, null), 1, 0);
        var shares = run.OfDeeds(TestContext.Current.CancellationToken);

        Assert.True(run.Holds);
        // The second motion was only a reserve: it was never moved.
        Assert.Equal((0.5, 0, 0), (shares[0].Degree, shares[1].Degree, shares[4].Degree));
    }

    [Fact]
    public void A_run_is_played_again_with_the_other_vote()
    {
        var world = Read($"{Challenge}; Dan votes yes; Eve votes no; Celia votes yes").Apply(Club);
        var other = Assert.Single(new DeedResponsibility(world, Counterfactual.About(world, null), 1, 0).OfVote(1));

        Assert.Equal((Id("Celia"), 2, false), (other.Deed.Person, other.Vote!.Value.Yes, other.Holds));
    }

    private static PersonId Id(string name) => Club.Cast.People.Single(p => p.Name == name).Id;

    private static Amendment Read(string change) => ScenarioFile.Change(Club, [change], [])!;

    private static IEnumerable<Trace> Runs(string change) =>
        Histories.Tell(Read(change).Apply(Club), 1, [.. Enumerable.Range(0, 20)], threads: 1);
}
