using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>A chief falls when those below have both cause and numbers.</summary>
[Trait("Speed", "Slow")]
public sealed class ChiefFacts
{
    private const int Runs = 200;

    // Ada has no rival. She appoints the officers, and the branches' delegates are drawn by lot.
    private const string Union = """
        scenario: A union
        from: 2000-01-01
        until: 2005-12-31
        step: month
        bodies:
          Officers:  {seats: OFFICERS, rank: 0.5, turnover: 0.005}
          Delegates: {seats: DELEGATES, rank: 0.5, turnover: 0.005}
          Council:   {of: [Officers, Delegates], meets: monthly, rank: 0.5}
          President: {seats: 1, rank: 1}
        people:
          Ada: {holds: [President]}
        contenders: [Ada]
        other eligible people: 100
        traits:
          faction leaders:       {prestige: {base: 0.2..0.6}}
          other eligible people: {prestige: {base: 0.02..0.15}}
        clauses:
          U1: President appoints Officers
          U2: Delegates are drawn by lot
          U3: Council dismisses President by majority
        events:
          2002-01-01: President puts one half of AT_RISK at risk
        outcomes:
          out(X): X does not sit in President
        question: {text: Does she stay?, office: President, holder: Ada, decisive body: Council, prize: President, headline: out}
        """;

    [Theory]
    [InlineData(16, 5, "Officers")]
    [InlineData(5, 16, "Delegates")]
    [InlineData(60, 15, "Officers")]
    public async Task A_chief_without_rivals_falls_to_an_aggrieved_majority_only(int officers, int delegates, string majority)
    {
        var aggrieved = Read(officers, delegates, majority);

        var withBoth = await Falls(aggrieved, "out_ada");
        var withoutCause = await Falls(aggrieved.Set("loss_aversion", 0), "out_ada");
        var withoutNumbers = await Falls(Read(officers, delegates, majority == "Officers" ? "Delegates" : "Officers"), "out_ada");

        Assert.True(withBoth > 0.2 && withoutCause < 0.05 && withoutNumbers < 0.05, $"{withBoth}, {withoutCause}, {withoutNumbers}");
    }

    [Fact]
    public async Task Khrushchev_can_fall_after_he_has_put_posts_at_risk()
    {
        var world = ScenarioFile.Amended(ScenarioFile.Load("history/cpsu-1953/to-1964"), ["the record holds until 1961-10-31"], []) with
        {
            Measures = [],
        };

        var withCause = 1 - await Falls(world, "heads_khrushchev");
        var withoutCause = 1 - await Falls(world.Set("loss_aversion", 0), "heads_khrushchev");

        Assert.True(withCause > withoutCause + 0.2, $"{withCause}, {withoutCause}");
    }

    private static Scenario Read(int officers, int delegates, string atRisk)
    {
        var text = Union
            .Replace("OFFICERS", $"{officers}", StringComparison.Ordinal)
            .Replace("DELEGATES", $"{delegates}", StringComparison.Ordinal)
            .Replace("AT_RISK", atRisk, StringComparison.Ordinal);
        var read = new ScenarioReader(StandardLexicon.Instance).ReadText(text);
        Assert.True(read.IsUsable, string.Join("\n", read.Diagnostics.Select(d => d.Message)));
        return read.Scenario!;
    }

    private static async Task<double> Falls(Scenario world, string column) =>
        (await new LocalRunner().Run(EnsemblePlan.Of(world, null, 1922, Runs)))[column].ToArray().Average();
}
