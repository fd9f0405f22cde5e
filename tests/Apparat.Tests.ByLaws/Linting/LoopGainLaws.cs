using System.Globalization;
using CsCheck;

namespace Apparat.Tests;

/// <summary>Laws of loop gain and capture cost over random charters of up to six seats.</summary>
public sealed class LoopGainLaws
{
    [Fact]
    public void A_clause_that_gives_no_hold_on_seats_changes_neither_cost_nor_gain() =>
        LawInForceLaws.AnyCharter.Sample(
            text =>
            {
                var scenario = PeopleFacts.Scenario(text);
                var more = ScenarioFile
                    .Change(scenario, ["insert Z1: Body A decides policy by majority", "insert Z2: joining Members costs 20"], [])!
                    .Apply(scenario);
                var (before, after) = (Lint.Context(scenario), Lint.Context(more));
                Assert.Equal(before.CostOf().Size, after.CostOf().Size);
                foreach (var node in before.Graph.Nodes)
                    Assert.Equal(before.Gains.AtMeans(node.Index), after.Gains.AtMeans(node.Index));
            },
            iter: SampleCount.Of(200)
        );

    [Fact]
    public void Strengthening_selection_from_outside_never_raises_a_loop_gain() =>
        Gen.Select(LawInForceLaws.AnyCharter, Gen.Double[0, 1], Gen.Double[0, 1], Gen.Int[0, 3])
            .Sample(
                (text, one, other, which) =>
                {
                    var (strong, weak) = (Gains(text, which, Math.Min(one, other)), Gains(text, which, Math.Max(one, other)));
                    return strong.Zip(weak).All(g => g.First <= g.Second + 1e-12);
                },
                iter: SampleCount.Of(500)
            );

    [Fact]
    public void A_head_who_lists_the_body_that_elects_him_closes_as_much_of_it_as_any_other_organ_would() =>
        Gen.OneOf(Gen.Double[0, 1], Gen.Const(0.0), Gen.Const(0.999), Gen.Const(0.99999), Gen.Const(1.0))
            .Sample(
                share =>
                {
                    Assert.Equal(share, OfListed("{office of: Council}", share), 1e-9);
                    Assert.Equal(share, OfListed("{seats: 1, term: 12 months}", share), 1e-9);
                },
                iter: SampleCount.Of(100)
            );

    [Fact]
    public void Heads_of_a_body_that_others_elect_close_nothing_whoever_of_them_names_the_next()
    {
        var charter = PeopleFacts.Context(
            """
            organs:
              Members:   {count: 40, turnout: 0.5}
              Council:   {seats: 9, term: 12 months}
              President: {office of: Council}
              Secretary: {office of: Council}
            clauses:
              C1: Members elect Council by majority
              C2: Council elects President by majority
              C3: President appoints Secretary

            """
        );

        Assert.Equal(0, charter.Gains.AtMeans(charter.Graph["Council"].Index));
    }

    private static double OfListed(string president, double share)
    {
        var charter = PeopleFacts.Context(
            $$"""
            organs:
              Members:   {count: 40, turnout: 0.5}
              Council:   {seats: 9, term: 12 months}
              President: {{president}}
            clauses:
              C1: {means: "Members elect Council by majority, from the slate of President", slate share: {{share.ToString(
                "0.############",
                CultureInfo.InvariantCulture
            )}}}
              C2: Council elects President by majority

            """
        );
        return charter.Gains.AtMeans(charter.Graph["Council"].Index);
    }

    // The clause that fills one body decides in a share of its uses; in the others members elect.
    private static double[] Gains(string text, int which, double share)
    {
        var lines = text.Split('\n');
        var clauses = Enumerable.Range(0, lines.Length).Where(i => lines[i].StartsWith("  C", StringComparison.Ordinal)).ToArray();
        var at = clauses[which % clauses.Length];
        var (name, means) = (lines[at].Split(": ", 2)[0], lines[at].Split(": ", 2)[1]);
        var body = (char)('A' + (which % clauses.Length));
        lines[at] =
            $"{name}: {{means: \"{means}\", share: {share.ToString("0.######", CultureInfo.InvariantCulture)}, otherwise: Members elect Body {body} by majority}}";
        var charter = Lint.Context(PeopleFacts.Scenario(string.Join('\n', lines)));
        return [.. charter.Graph.Nodes.Select(n => charter.Gains.AtMeans(n.Index))];
    }
}
