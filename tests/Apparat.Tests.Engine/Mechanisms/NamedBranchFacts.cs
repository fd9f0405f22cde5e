using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Branches with names, sizes, leanings and bosses of their own.</summary>
public sealed class NamedBranchFacts
{
    private const string Union = """
        scenario: A union
        from: 2000-01-01
        until: 2001-12-31
        bodies:
          Bosses:   {seats: 12, leads branches: yes, rank: 0.25, turnover: 0.3}
          Staff:    {seats: 3, rank: 0.5, turnover: 0.5, pool: [Bosses], closed: yes}
          Congress: {counted: yes, seats: 100, meets: [2000-01-20]}
        contenders: [Ada, Ben]
        other eligible people: 60
        branches:
          named:
            Hills: {members: 50}
            Port:  {members: 900, leanings: {Ben: 0.7} }
          number: 10
          members: 5
          leanings: {Ada: 0.1, Ben: 0.2}
        clauses:
          1: Bosses choose Congress by delegation
          2: Bosses are drawn by lot
          3: Staff is drawn by lot
          4: Staff may not be held together with Bosses

        """;

    [Fact]
    public void A_named_branch_keeps_the_usual_leanings_but_for_its_own()
    {
        var branches = Stage.Read(Union + "people: {Ada: {}, Ben: {} }").Cast.Branches;

        Assert.Equal(["Hills", "Port", "Branch 1"], branches.Take(3).Select(branch => branch.Name));
        Assert.Equal([false, false, true], branches.Take(3).Select(branch => branch.IsNumbered));
        Assert.Equal([0.1, 0.7], branches[1].Leanings.Select(leaning => leaning.Share.Mean));
        Assert.Equal([0.1, 0.2], branches[0].Leanings.Select(leaning => leaning.Share.Mean));
    }

    [Fact]
    public void The_boss_of_a_large_branch_brings_its_delegates()
    {
        var union = Stage.Read(Union + "people: {Ada: {leads branch: Port}, Ben: {} }");

        var sent = new Stage(union).Play(5, 0).Single(e => e.Kind == TraceKind.Sent && e.Person == union.Cast.Contenders[0]);

        Assert.Equal(90, sent.Yes);
    }

    [Fact]
    public void Recorded_bosses_lead_their_branches_for_as_long_as_the_record_holds()
    {
        var union = Stage.Read(
            Union
                + """
                people: {Ada: {}, Ben: {}, Cy: {leads branch: Port}, Dee: {} }
                record:
                  seats:
                    - {person: Cy, body: Bosses, branch: Port, from: 2000-01-01, until: 2000-06-10}
                    - {person: Cy, body: Bosses, branch: Hills, from: 2000-06-10}
                    - {person: Dee, body: Bosses, branch: Port, from: 2000-06-10}
                """
        );
        var port = new List<string>();
        var hills = new List<string>();
        var stage = new Stage(union.With(new Replay(new(2000, 12, 31))), now =>
        {
            var bosses = now.Scene.Holders(new OrganId(0));
            hills.Add(Name(bosses[0]));
            port.Add(Name(bosses[1]));
        });

        stage.Play(5, 0);

        Assert.Equal([.. Enumerable.Repeat("Cy", 5), .. Enumerable.Repeat("Dee", 7)], port[..12]);
        Assert.Equal(Enumerable.Repeat("Cy", 7), hills[5..12]);
        Assert.NotEqual("Dee", port[^1]);

        string Name(PersonId boss) => union.Cast.People.FirstOrDefault(person => person.Id == boss)?.Name ?? "";
    }

    [Theory]
    [InlineData("Ada: {holds: [Bosses], branch: 1}, Ben: {}", "APP672", "Add \"leads branch: Port\" to Ada.")]
    [InlineData("Ada: {leads branch: Harbour}, Ben: {}", "APP670", "Use the name of a branch, or add it under \"branches\".")]
    [InlineData("Ada: {leads branch: Port}, Ben: {leads branch: Port}", "APP671", "Keep \"leads branch\" for one of them.")]
    public void A_boss_whose_branch_is_unclear_is_named(string people, string code, string repair)
    {
        var read = new ScenarioReader(StandardLexicon.Instance).ReadText($"{Union}people: {{{people} }}");

        Assert.Equal(repair, read.Diagnostics.Single(d => d.Code == code).Repair);
    }

    [Fact]
    public void A_shipped_behaviour_is_changed_by_the_scenario_that_names_it()
    {
        var union = Stage.Read(
            Union
                + """
                people: {Ada: {}, Ben: {} }
                behaviour: {as in: ruling-party, also: [the beaten submit], without: [people die of age]}
                priors: {learning: 0.5}
                """
        );

        Assert.Equal(2, union.Defeats.Length);
        Assert.IsType<Pensioning>(Assert.Single(union.Ageing));
        Assert.Equal(0.5, union.Settings["learning"].Prior.Mean);
        Assert.Equal(1, union.Settings["nu"].Prior.Quantile(0.5), 1e-9);
    }
}
