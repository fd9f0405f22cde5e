using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Some keys have a plain name and an older one: a file may use either.</summary>
public sealed class KeysWithTwoNames
{
    private const string Older = """
        scenario: A club
        from:     2020-01-01
        until:    2021-12-31
        organs:
          Board: {seats: 5, meets: monthly, rank: 1, heads leave: yes, source: declared}
          Chair: {office of: Board, source: declared}
        issues: {Fees: "0 [declared]"}
        people:
          Anna: {holds: [Board, Chair], source: declared}
          Bert: {holds: Board, source: declared}
        contenders: {people: [Anna, Bert], source: declared}
        cadres:     {number: 40, source: declared}
        ties:       [{from: Bert, to: Anna, strength: 0.5, source: declared}]
        traits: {heads: {prestige: "0.7 [declared]"}, cadres: {prestige: "0.2 [declared]"}}
        clauses:
          1: {means: "Board coopts Board by majority, from the slate of Chair", slate share: 0.3..0.9, share: 0.5, source: declared}
          2: Board elects Chair by majority, from Board [declared]
        outcomes:
          rules(X): X sits in Board and no other living contender does [declared]
        question: {text: Who rules?, office: Chair, holder: Anna, decisive body: Board, prize: Board, headline: rules}
        record: {covers: [Board], seats: [{person: Anna, organ: Board, from: 2020-01-01, source: declared}], source: declared}
        """;

    private static readonly (string Older, string Plain)[] Names =
    [
        ("organs:", "bodies:"),
        ("organ:", "body:"),
        ("heads leave:", "faction leaders leave:"),
        ("heads:", "faction leaders:"),
        ("cadres:", "other eligible people:"),
        ("ties:", "loyalties:"),
        ("share:", "followed:"),
        ("headline:", "main outcome:"),
    ];

    private static readonly string Plain = Names.Aggregate(Older, (text, n) => text.Replace(n.Older, n.Plain, StringComparison.Ordinal));

    [Fact]
    public void Either_name_means_the_same()
    {
        var (older, plain) = (Reading.Text(Older), Reading.Text(Plain));

        older.ShouldRead();
        plain.ShouldRead();
        Assert.Equal(older.Diagnostics.Select(d => d.Code), plain.Diagnostics.Select(d => d.Code));
        Assert.Equal(40, plain.Scenario!.Cast.Cadres);
        Assert.Single(plain.Scenario.Cast.Ties);
        Assert.True(plain.Scenario.Charter.Organs[0].HeadsLeave);
        Assert.Equal("rules", plain.Scenario.Question!.Headline);
        Assert.Equal(
            older.Scenario!.Parameters.Select(p => (p.Name, p.Prior.Notation)),
            plain.Scenario.Parameters.Select(p => (p.Name, p.Prior.Notation))
        );
    }

    [Fact]
    public void Both_names_in_one_file_are_refused()
    {
        var said = Reading.Text(Older + "\nbodies: {Committee: {seats: 3}}\n").ShouldSay("APP146");

        Assert.Contains("\"organs\" in line 4", said.Message);
    }

    [Theory]
    [InlineData("organs")]
    [InlineData("bodies")]
    public void A_scenario_may_use_one_and_the_scenario_it_is_based_on_the_other(string key)
    {
        foreach (var parent in (string[])[Older, Plain])
        {
            var child = Reading.With(
                $"scenario: A larger board\nbased on: club.yaml\n{key}: {{Board: {{seats: 9}}}}\n",
                ("club.yaml", parent)
            );

            child.ShouldRead();
            Assert.Equal([9, 1], child.Scenario!.Charter.Organs.Select(o => o.Seats));
        }
    }

    [Fact]
    public void Formatting_keeps_the_names_of_the_file()
    {
        var formatter = new ScenarioFormatter(StandardLexicon.Instance);

        Assert.Contains("organs:", formatter.Format(Older).Text);
        Assert.Contains("bodies:", formatter.Format(Plain).Text);
    }
}
