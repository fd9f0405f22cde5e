namespace Apparat.Studies;

/// <summary>Another body that must agree to what a body decides under a rule.</summary>
/// <param name="By">Who must agree, and by what majority.</param>
/// <param name="AtOnce">True if nothing happens before it agrees; false if it may only object for a time, or confirms later.</param>
internal readonly record struct ConsentingBody(Decision By, bool AtOnce);

/// <summary>
/// Bodies whose agreement a decision needs: their seats play too, where they are other seats. An agreement that a game cannot tell is named as
/// left aside, so that nobody takes the game for the whole of the rule.
/// </summary>
internal static class ConsentingBodyFinder
{
    /// <summary>Who must agree to what a body decides under a rule, each once.</summary>
    public static ImmutableArray<ConsentingBody> Of(CharterTieBreakOrder order, Rule rule, OrganId body)
    {
        var tails = rule
            .Tails.Select(t => t.Assent is var (by, days) ? new ConsentingBody(by, days is null) : (ConsentingBody?)null)
            .Concat(rule.Tails.Select(t => t.Keeping is { } keeping ? new ConsentingBody(keeping, AtOnce: false) : (ConsentingBody?)null));
        var powers =
            from filled in rule is SelectionRule selection ? selection.Fills : []
            from power in order.Charter.Clauses.SelectMany(c => c.Rules).OfType<Power>()
            let confirming = power.Confirming(filled)
            where confirming is not null
            select (ConsentingBody?)new ConsentingBody(confirming.Value, AtOnce: true);
        return
        [
            .. tails
                .Concat(powers)
                .OfType<ConsentingBody>()
                .Where(k => k.By.Body != body)
                .Distinct()
                .OrderBy(k => order.PlaceOf(k.By.Body))
                .ThenBy(k => k.By.Majority.ToString(), StringComparer.Ordinal),
        ];
    }

    /// <summary>A body's game with those who must agree.</summary>
    /// <param name="game">The game among the body's own seats.</param>
    /// <param name="keys">Who must agree.</param>
    /// <param name="gameOf">The game of another body that decides by a majority.</param>
    public static VotingGame Add(
        VotingGame game,
        Charter charter,
        OrganId body,
        ImmutableArray<ConsentingBody> keys,
        Func<OrganId, Majority, VotingGame> gameOf
    )
    {
        foreach (var key in keys)
        {
            var other = key.By.Body;
            game =
                key.AtOnce && Voters(charter, other) <= BodyGames.MostVoters && !Share(charter, body, other)
                    ? Both(game, gameOf(other, key.By.Majority), charter[other].Name)
                    : game with
                    {
                        Rule = $"{game.Rule}, without the consent of {charter[other].Name}",
                    };
        }
        return game;
    }

    private static VotingGame Both(VotingGame first, VotingGame second, string name)
    {
        var taken = first.Players.Select(p => p.Name).ToHashSet();
        var (before, after) = (first.Players.Length, second.Players.Length);
        return first with
        {
            Players =
            [
                .. first.Players,
                .. second.Players.Select(p => taken.Contains(p.Name) ? p with { Name = $"{p.Name} of {name}" } : p),
            ],
            Rule = $"{first.Rule}, and {second.Rule} in {name}",
            Wins = SomeOf.All(Among(first.Wins, 0, after), Among(second.Wins, before, 0)),
            Factions = [.. first.Factions, .. second.Factions.Select(f => f with { Members = [.. f.Members.Select(m => m + before)] })],
        };
    }

    // The same condition among more players, who weigh nothing in it.
    private static Winning Among(Winning wins, int before, int after) =>
        wins switch
        {
            QuotaRule quota => quota with
            {
                Weights = [.. Enumerable.Repeat(0L, before), .. quota.Weights, .. Enumerable.Repeat(0L, after)],
            },
            SomeOf some => some with { Parts = [.. some.Parts.Select(p => Among(p, before, after))] },
        };

    // Whether somebody who votes in one body votes in the other by holding the same seat, or one drawn from it.
    private static bool Share(Charter charter, OrganId first, OrganId second)
    {
        var (one, two) = (Seats(charter, first), Seats(charter, second));
        return one.Overlaps(two) || Drawn(one, two) || Drawn(two, one);

        bool Drawn(HashSet<OrganId> from, HashSet<OrganId> seats) =>
            seats.Any(s => (charter[s].OfficeOf is { } led && from.Contains(led)) || charter[s].Pool.Any(from.Contains));
    }

    private static HashSet<OrganId> Seats(Charter charter, OrganId body) => charter[body].Joins.IsEmpty ? [body] : [.. charter[body].Joins];

    private static int Voters(Charter charter, OrganId body) => Seats(charter, body).Sum(s => charter[s].Voters);
}
