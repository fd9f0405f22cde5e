namespace Apparat.Tests;

/// <summary>The settings of the recorded cases, each with and without its sentence.</summary>
public sealed class MilderSanctionFacts
{
    private const string Council = """
        bodies: {Council: {seats: 7, rank: 1, turnover: 0, most: 9}, Staff: {seats: 1, rank: 0.5, turnover: 0} }
        people:
          {Ada: {holds: [Council]}, Rebel: {holds: [Council]}, Ally: {holds: [Council]}, Third: {holds: [Council]},
           Ben: {holds: [Council]}, Cy: {holds: [Council]}, Dee: {holds: [Council]} }
        loyalties: [{from: Ben, to: Ada, strength: 1}, {from: Cy, to: Ada, strength: 1}, {from: Dee, to: Ada, strength: 1}]

        """;

    [Theory]
    [InlineData("", SanctionStep.Expulsion)]
    [InlineData("expulsion needs all its offences", SanctionStep.LossOfPrize)]
    public void The_last_rival_can_lose_the_top_seat_without_an_offence_but_not_the_membership(string rule, object gravest)
    {
        var club = Club($"{Council}contenders: [Ada, Rebel]", $"as in: ruling-party, also: [{rule}]");

        Assert.Equal(gravest, Stage.FirstDay(club).Sanctions.Gravest(head: 1));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(", every lost seat brings a truce", true)]
    public void A_second_lost_seat_brings_a_second_truce(string rule, bool liesLow)
    {
        var club = Club(
            $"{Council}contenders: [Ada, Rebel, Ben, Cy]\npriors: {{nu: 0, submission: 3}}",
            $"also: [the beaten submit{rule}], without: [ties fade]"
        );
        var (rebel, lying) = (Person(club, "Rebel"), new List<bool>());
        var stage = new Stage(club, run =>
        {
            if (run.Clock.Turn is 0 or 6)
                run.Submissions.NoteFall(rebel);
            lying.Add(run.Submissions.LiesLow(rebel));
        });

        stage.Play(1922, 0);

        Assert.Equal((true, false, liesLow, false), (lying[1], lying[5], lying[7], lying[11]));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("a split alliance is no faction", false)]
    public void Allies_are_not_condemned_as_a_faction_by_their_own_ally(string rule, bool isCondemned)
    {
        var club = Club(
            $$"""
            {{Council}}contenders: [Ada, Rebel, Ally, Third]
            branches: {number: 1, members: 100, leanings: {Rebel: 0.3, Ada: 0.2} }
            clauses: {1: Council dismisses Council by majority, 2: Council commands the police, 3: Council forbids factions}
            deeds:
              - Rebel allies with Ally against Ada
              - Rebel allies with Third against Ada
              - Third votes for Ada
              - Rebel moves to remove Ada from Council in 2000-03
            priors: {nu: 0, sig: 0, silencing: 0.1}
            """,
            $"also: [{rule}]"
        );

        Assert.Equal(isCondemned, new Stage(club).Play(1922, 0).Exists(e => e.Kind == TraceKind.Policed));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("only sanctions answer a revolt", false)]
    public void A_failed_revolt_is_no_occasion_to_enlarge_a_body_by_nothing(string rule, bool isMoved)
    {
        var club = Club(
            $$"""
            {{Council}}contenders: [Ada, Rebel, Ally, Third]
            clauses: {1: Council dismisses Council by majority, 2: Council enlarges Council}
            priors: {nu: 20, enlargement: 0}
            """,
            $"as in: ruling-party, also: [{rule}]"
        );
        var stage = new Stage(club);

        var votes = Enumerable.Range(0, 100).SelectMany(run => stage.Play(1922, run).FindAll(e => e.Kind == TraceKind.Voted));

        Assert.Equal(isMoved, votes.Any(vote => vote.Clause.Text == "2"));
    }

    [Theory]
    [InlineData("Chief appoints Bosses", 20)]
    [InlineData("Bosses are drawn by lot", 0)]
    public void An_office_sends_the_next_boss_whom_a_branch_names(string clause, int runs)
    {
        var club = Club(
            $$"""
            bodies: {Chief: {seats: 1, rank: 1, turnover: 0}, Bosses: {seats: 2, leads branches: yes, rank: 0.25, turnover: 0} }
            people: {Ada: {holds: [Chief]}, Ben: {leads branch: Port}, Cy: {leads branch: Hills} }
            contenders: [Ada]
            other eligible people: 20
            branches: {named: {Hills: {members: 50}, Port: {members: 900, next bosses: [Cy]} } }
            clauses: {1: {{clause}} }
            events: {2000-03-01: Ben dies}
            """,
            "also: []"
        );
        var stage = new Stage(club);

        var arrivals = Enumerable.Range(0, 20).SelectMany(run => stage.Play(1922, run).FindAll(e => e.Kind == TraceKind.Placed)).ToList();

        Assert.Equal(runs, arrivals.Count(e => e.Person == Person(club, "Cy") && e.Value == 1 && e.Turn.Index >= 2));
    }

    [Fact]
    public void Berias_man_falls_with_him_and_never_returns()
    {
        var party = ScenarioFile.Load("history/cpsu-1953");
        var (bagirov, arrest) = (Person(party, "Bagirov"), party.Calendar.At(new(1953, 6, 26)));

        Assert.All(Histories.Tell(party.With(party.RealSeats), 1922, [0, 1, 2, 3, 4], threads: 1), run =>
        {
            var his = run.Entries.Where(e => e.Person == bagirov && e.Turn >= arrest).ToList();
            Assert.Contains(his, e => e is { Kind: TraceKind.Stood, Value: (int)Standing.Expelled } && e.Turn == arrest);
            Assert.DoesNotContain(his, e => e.Kind == TraceKind.Placed);
        });
    }

    private static Scenario Club(string rest, string behaviour) =>
        Stage.Read($"scenario: A club\nfrom: 2000-01-01\nuntil: 2000-12-31\nbehaviour: {{{behaviour}}}\n{rest}");

    private static PersonId Person(Scenario club, string name) => club.Cast.People.Single(person => person.Name == name).Id;
}
