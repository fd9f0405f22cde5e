namespace Apparat.Tests;

/// <summary>The sentences that a succession may add, each in a small club where its effect has a closed form.</summary>
public sealed class SuccessionKnownAnswers
{
    private const ulong Seed = 1922;
    private const int Runs = 3000;

    [Fact]
    public void Those_whom_a_client_may_remove_grow_loyal_to_the_patron()
    {
        // After twelve months the tie is 1 - (1 - 0.03 x 0.6 x share)^12. It reaches 0.15 from a share of 0.7473 on, in 0.5..1.
        const string club = """
            bodies:
              Board:     {seats: 1, rank: 1, turnover: 0}
              Registrar: {seats: 1, rank: 0.5, turnover: 0}
              Council:   {seats: 2, rank: 0.5, turnover: 0}
            people: {Ada: {holds: [Board]}, Reg: {holds: [Registrar]}, Cy: {holds: [Council]} }
            contenders: [Ada]
            loyalties: [{from: Reg, to: Ada, strength: 0.6}]
            clauses: {1: Registrar dismisses Council}
            priors: {tenure: 0.03, kappa: 0, nu: 0}
            """;
        var served = Club(club, "also: [those kept in place grow loyal, the office of a client serves the patron], without: [ties fade]");
        var unserved = Club(club, "also: [those kept in place grow loyal], without: [ties fade]");

        AtTheEnd(served, run => run.Scene.Patron(Person(served, "Cy")) == Person(served, "Ada")).HasProbability(0.5053, "Cy follows Ada");
        Assert.Equal(0, AtTheEnd(unserved, run => !run.Scene.Patron(Person(unserved, "Cy")).IsNone).Mean);
    }

    [Theory]
    // From 80 to 81 the hazard is 0.05 x 10 / ln 2 x (2^2.1 - 2^2) = 0.2071.
    [InlineData("", 0.1871)]
    [InlineData("record: {deaths given: yes}", 0)]
    public void Somebody_of_eighty_dies_within_a_year_as_Gompertz_says(string record, double chance)
    {
        var club = Club(
            $$"""
            bodies: {Board: {seats: 2, rank: 1, turnover: 0} }
            people: {Ada: {holds: [Board], born: 1920-01-01}, Ben: {holds: [Board]} }
            priors: {mortality: 0.05, mortality_doubling: 10}
            {{record}}
            """,
            "also: [people die of age]"
        );

        AtTheEnd(club, run => !run.Scene.IsAlive(Person(club, "Ada"))).HasProbability(chance, "Ada dies");
        Assert.Equal(0, AtTheEnd(club, run => !run.Scene.IsAlive(Person(club, "Ben"))).Mean);
    }

    [Theory]
    // With a monthly chance p in 0.02..0.1, the mean of 1 - (1 - p)^12 is 1 - (0.98^13 - 0.9^13) / (13 x 0.08).
    [InlineData("1920-01-01", "votes for", 0.5050)]
    [InlineData("1940-01-01", "votes for", 0)]
    [InlineData("1920-01-01", "votes against", 0)]
    public void An_old_member_is_pensioned_off_if_a_majority_agrees(string born, string stand, double chance)
    {
        var club = Club(
            $$"""
            bodies:
              Council: {seats: 3, rank: 0.5, turnover: 0}
              Board:   {seats: 2, rank: 1, turnover: 0}
            people:
              Ada: {holds: [Council, Board]}
              Ben: {holds: [Council]}
              Cy:  {holds: [Council]}
              Old: {holds: [Board], born: {{born}}}
            contenders: [Ada]
            clauses: {1: Council dismisses Board by majority}
            deeds: [Ben {{stand}} Ada, Cy {{stand}} Ada]
            priors: {nu: 0}
            """,
            "also: [the old are pensioned off]"
        );

        AtTheEnd(club, run => run.Seats.Of(Person(club, "Old").Index).IsEmpty).HasProbability(chance, "the elder retires");
    }

    [Fact]
    public void The_police_exile_an_expelled_leader_month_by_month()
    {
        // Expelled in January, the rebel stays for five more months with the mean of (1 - p)^5, p in 0.07..0.5: (0.93^6 - 0.5^6) / (6 x 0.43).
        var club = Club(
            """
            bodies: {Council: {seats: 5, rank: 1, turnover: 0} }
            people: {Ada: {holds: [Council]}, Rebel: {holds: [Council]}, Ben: {holds: [Council]}, Cy: {holds: [Council]} }
            contenders: [Ada, Rebel]
            clauses: {1: Council expels Council by majority, 2: Council commands the police}
            deeds: [Ada moves to expel Rebel in 2000-01, Ben supports Ada, Cy supports Ada]
            priors: {nu: 0}
            """,
            "also: [there are no alliances]",
            until: "2000-06-30"
        );

        AtTheEnd(club, run => StandingOfRebel(run) == Standing.Expelled).HasProbability(0.2447, "the rebel is not yet exiled");
        AtTheEnd(club, run => StandingOfRebel(run) == Standing.Exiled).HasProbability(0.7553, "the rebel is exiled");

        Standing StandingOfRebel(SimulationState run) => run.Scene.StandingOf(Person(club, "Rebel"));
    }

    [Theory]
    // They lose in March, so the police act in nine months: 0.3 x 0.9^9.
    [InlineData(", 3: Council forbids factions", 0.116226)]
    [InlineData("", 0.3)]
    public void The_police_cost_a_faction_its_members_only_once_it_is_condemned(string ban, double leaning)
    {
        var club = Club(
            $$"""
            bodies: {Council: {seats: 7, rank: 1, turnover: 0} }
            people:
              {Ada: {holds: [Council]}, Rebel: {holds: [Council]}, Ally: {holds: [Council]},
               Ben: {holds: [Council]}, Cy: {holds: [Council]}, Dee: {holds: [Council]}, Eve: {holds: [Council]} }
            contenders: [Ada, Rebel, Ally]
            branches: {number: 1, members: 100, leanings: {Rebel: 0.3, Ada: 0.2} }
            loyalties:
              [{from: Ben, to: Ada, strength: 1}, {from: Cy, to: Ada, strength: 1}, {from: Dee, to: Ada, strength: 1}, {from: Eve, to: Ada, strength: 1}]
            clauses: {1: Council dismisses Council by majority, 2: Council commands the police{{ban}} }
            deeds:
              - Rebel allies with Ally against Ada
              - Rebel moves to remove Ada from Council in 2000-03
              - Ben supports Ada
              - Cy supports Ada
              - Dee supports Ada
              - Eve supports Ada
            priors: {nu: 0, sig: 0, silencing: 0.1}
            """,
            "also: []"
        );
        var leanings = new List<(double Rebel, double Ada)>();

        var run = new Stage(club, now => leanings.Add((Leaning(now, "Rebel"), Leaning(now, "Ada")))).Play(Seed, 0);

        Assert.Equal(0.3, leanings[2].Rebel, 1e-9);
        Assert.Equal(leaning, leanings[^1].Rebel, 1e-6);
        Assert.Equal(0.2, leanings[^1].Ada, 1e-9);
        Assert.Equal(ban.Length > 0 ? [3, 3] : [], run.Where(e => e.Kind == TraceKind.Policed).Select(e => e.Turn.Index));

        double Leaning(SimulationState now, string leader) => now.Scene.LeaningTo(Person(club, leader));
    }

    [Theory]
    [InlineData(", 2: nobody raises Dues before 2000-07-17", 6)]
    [InlineData("", 0)]
    public void An_issue_is_first_voted_on_in_the_month_in_which_it_opens(string opening, int month)
    {
        var club = Club(
            $$"""
            bodies: {Council: {seats: 3, rank: 1, turnover: 0} }
            people: {Ada: {holds: [Council]}, Ben: {holds: [Council]} }
            contenders: [Ada, Ben]
            issues: {Dues: 0}
            traits: {heads: {prestige: 0.5, Dues: 0.9} }
            clauses: {1: Council decides policy{{opening}} }
            priors: {nu: 30}
            """,
            "also: [there are no alliances]"
        );
        var stage = new Stage(club);

        for (var run = 0; run < 20; run++)
            Assert.Equal(month, stage.Play(Seed, run).First(e => e.Kind == TraceKind.Voted).Turn.Index);
    }

    [Theory]
    // A lot among three gives the title to each with a third. The chief passes it on as often as the clause is followed.
    [InlineData("Ada", 0.25 / 3)]
    [InlineData("Client", 1.75 / 3)]
    [InlineData("Other", 1.0 / 3)]
    public void A_chief_passes_a_title_to_a_client(string holder, double chance)
    {
        var club = Club(
            """
            bodies:
              Board:     {seats: 3, rank: 1, turnover: 0}
              Secretary: {office of: Board}
              Speaker:   {seats: 1, rank: 0.5, turnover: 0, pool: [Board], closed: yes}
            people: {Ada: {holds: [Board, Secretary]}, Client: {holds: [Board]}, Other: {holds: [Board]} }
            contenders: [Ada]
            loyalties: [{from: Client, to: Ada, strength: 0.9}]
            clauses:
              1: Speaker is drawn by lot
              2: {means: Secretary leaves Speaker to a client, followed: 0.75}
            """,
            "also: []"
        );
        var speaker = club.Charter.Organs.Single(organ => organ.Name == "Speaker").Id;

        AtTheEnd(club, run => run.Scene.Sits(Person(club, holder), speaker)).HasProbability(chance, holder);
    }

    private static Scenario Club(string rest, string behaviour, string until = "2000-12-31") =>
        Stage.Read($"scenario: A club\nfrom: 2000-01-01\nuntil: {until}\nbehaviour: {{{behaviour}}}\n{rest}");

    private static PersonId Person(Scenario club, string name) => club.Cast.People.Single(person => person.Name == name).Id;

    private static Sample AtTheEnd(Scenario club, Func<SimulationState, bool> holds)
    {
        var (sample, last) = (new Sample(), club.Calendar.Turns - 1);
        var stage = new Stage(club, run =>
        {
            if (run.Clock.Turn == last)
                sample.Add(holds(run) ? 1 : 0);
        });
        for (var run = 0; run < Runs; run++)
            stage.Play(Seed, run);
        return sample;
    }
}
