using System.Text.Json.Nodes;

namespace Apparat.Model;

/// <summary>Something a charter says that is read and linted and has no effect in play: told in the same words wherever a scenario is looked at.</summary>
/// <param name="Provisions">The names of the provisions that say it, such as <c>7</c> or <c>7/cause</c>.</param>
/// <param name="Why">What play has nothing of, or what the scenario lacks, in one clause.</param>
/// <param name="PlayedAs">What is played in its place; null if nothing is.</param>
internal sealed record NotPlayed(ImmutableArray<string> Provisions, string Why, string? PlayedAs)
{
    /// <summary>What a list of these is headed by.</summary>
    public const string Heading = "Lint checks these rules, but the simulation leaves them out:";

    /// <summary>It in a line.</summary>
    public string Text => $"{string.Join(", ", Provisions)}: {Why}{(PlayedAs is null ? "" : $"; instead it uses {PlayedAs}")}";

    /// <summary>The same for machines, wherever it is written: a list of these.</summary>
    public static JsonArray ToJson(IEnumerable<NotPlayed> all) =>
        [
            .. all.Select(n =>
                (JsonNode)
                    new JsonObject
                    {
                        ["provisions"] = new JsonArray([.. n.Provisions]),
                        ["why"] = n.Why,
                        ["played_as"] = n.PlayedAs,
                    }
            ),
        ];

    /// <summary>Everything of the kind in the charter of a scenario, in its order.</summary>
    public static ImmutableArray<NotPlayed> In(Scenario scenario)
    {
        var found = new List<(string Name, string Why, string? PlayedAs)>();
        var now = new Circumstances(scenario);
        Rule? head = null;
        var isPlayed = true;
        foreach (var (name, _, provision) in scenario.InForce.Provisions)
        {
            if (provision is Rule rule)
                (head, isPlayed) = (rule, true);
            // The tails of a sentence that is not played need no mention of their own.
            if (!isPlayed || (provision.Unplayed(now, head!) ?? now.CountedAmongSeated((provision as Rule)?.Decider)) is not { } why)
                continue;
            isPlayed = provision is Tail;
            found.Add((name, why, provision.PlayedAs));
        }
        return [.. found.GroupBy(f => (f.Why, f.PlayedAs), f => f.Name).Select(g => new NotPlayed([.. g], g.Key.Why, g.Key.PlayedAs))];
    }
}
