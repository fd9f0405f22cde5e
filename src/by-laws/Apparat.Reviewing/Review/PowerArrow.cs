using Apparat.Vocabulary;

namespace Apparat.Reviewing;

/// <summary>What one body can do to the seats of another, in the verbs of its rules.</summary>
public sealed record PowerArrow(string From, string To, string[] Does)
{
    /// <summary>The arrows for the rules that a review looks at.</summary>
    public static PowerArrow[] AllOf(Scenario scenario, ReviewSource source, CancellationToken cancel)
    {
        var rules = new ReviewContext(scenario, source, cancel);
        var graph = rules.Charter.Graph;
        return
        [
            .. from edge in graph.Edges
            let verb = Verb(edge.Hold, rules.Rule(edge.Provision))
            // An expulsion also costs every seat, which needs no arrows of its own.
            where verb is not null && (edge.Hold != Hold.Expel || rules.AreMembers(edge.Held))
            group verb by (From: graph.WhoMeets(edge.Holder), To: graph.WhoMeets(edge.Held)) into verbs
            select new PowerArrow(rules[verbs.Key.From].Name, rules[verbs.Key.To].Name, [.. verbs.Distinct()]),
        ];
    }

    // The other kinds of power each cover rules too different for one verb, so they are not drawn.
    private static string? Verb(Hold hold, Rule rule) =>
        (hold, rule) switch
        {
            (Hold.Fill, Coopts) => "can co-opt",
            (Hold.Fill, SelectionRule { OnlyVacancies: true }) => "can fill vacancies",
            (Hold.Fill, Elects or GroupElects) => "can elect",
            (Hold.Fill, Appoints) => "can appoint",
            (Hold.List, _) => "can nominate",
            (Hold.Remove, Suspends) => "can suspend",
            (Hold.Remove, _) => "can remove",
            (Hold.Expel, _) => "can expel",
            _ => null,
        };
}
