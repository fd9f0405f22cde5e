namespace Apparat.Tests;

/// <summary>The scenarios that come with the program read cleanly, and what really happened satisfies what they ask about.</summary>
public sealed class ShippedScenarios
{
    [Theory]
    [InlineData("history/bolshevik-party", "Trotsky, Zinoviev, Kamenev, Bukharin, Pyatakov")]
    [InlineData("history/bolshevik-party/complete", "Trotsky, Zinoviev, Kamenev, Bukharin, Pyatakov")]
    [InlineData("history/bolshevik-party/broad", "Trotsky, Zinoviev, Kamenev, Bukharin, Pyatakov, Rykov, Tomsky")]
    public void On_the_record_one_contender_defeats_the_others(string name, string fallen)
    {
        var check = Check.Run(name);

        Assert.DoesNotContain(check.Read.Diagnostics, d => d.Severity > Severity.Note);
        Assert.True(check.HeadlineHolds);
        Assert.Equal(["Stalin"], check.Verdicts.Where(v => v is { Outcome: "defeats", Holds: true }).Select(v => v.Person));
        Assert.Equal(fallen, string.Join(", ", check.Verdicts.Where(v => v is { Outcome: "out", Holds: true }).Select(v => v.Person)));
    }

    [Fact]
    public void What_a_scenario_says_of_people_and_of_the_record_is_added_to_its_tables()
    {
        var party = ScenarioFile.Load("history/bolshevik-party");
        var lenin = Lenin(party);

        Assert.Equal(["Politburo", "Central Committee", "Chairman of Sovnarkom", "People's Commissars"], Seats(party, lenin));
        Assert.Equal((new DateOnly(1870, 4, 22), 1), (lenin.Born, lenin.Attributes["votes_1921"]));
        Assert.Superset(
            new HashSet<string>(StringComparer.Ordinal) { "Politburo", "Chairman of Sovnarkom" },
            party.Record.Tenures.Select(t => party.Charter[t.Organ].Name).ToHashSet(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void The_premiership_is_a_title_without_a_power_over_seats()
    {
        var complete = ScenarioFile.Load("history/bolshevik-party/complete");
        var premier = complete.Charter.Organs.Single(o => o.Name == "Chairman of Sovnarkom").Id;

        var powers = Holds(complete).Where(i => i.From == premier).ToList();

        Assert.All(powers, i => Assert.Equal(Hold.Agenda, i.Hold));
        Assert.Equal("People's Commissars", complete.Charter[Assert.Single(powers).To].Name);
    }

    [Fact]
    public void While_the_chairman_of_the_government_cannot_act_his_deputy_does()
    {
        var complete = ScenarioFile.Load("history/bolshevik-party/complete");
        var w = Stage.FirstDay(complete);
        var premier = complete.Charter.Organs.Single(o => o.Name == "Chairman of Sovnarkom").Id;
        Assert.Equal("Lenin", Actor());

        w.Editor.Stand(Lenin(complete).Id, Standing.Incapacitated);

        Assert.Equal("Rykov", Actor());
        string Actor() => complete[new PersonId(w.Officers.ActorOf(premier.Index))].Name;
    }

    [Fact]
    public void No_power_of_the_Secretariat_reaches_the_Comintern()
    {
        var complete = ScenarioFile.Load("history/bolshevik-party/complete");
        var over = Holds(complete)
            .Where(i => complete.Charter[i.To].Name is "World Congress" or "Executive of the Comintern" or "Chairman of the Comintern")
            .Select(i => complete.Charter[i.From].Name)
            .Distinct()
            .ToList();

        Assert.Equal(["World Congress", "Central Committee"], over);
        Assert.Contains(Holds(complete), i => complete.Charter[i.From].Name == "Secretariat");
    }

    private static IEnumerable<Influence> Holds(Scenario scenario) => scenario.Charter.Influences.Select(i => i.Influence);

    private static Person Lenin(Scenario scenario) => scenario.Cast.People.Single(p => p.Name == "Lenin");

    private static IEnumerable<string> Seats(Scenario scenario, Person person) => person.Holds.Select(o => scenario.Charter[o].Name);
}
