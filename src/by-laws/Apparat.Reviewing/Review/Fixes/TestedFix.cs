namespace Apparat.Reviewing;

/// <summary>The fix that a review opens with. A point on the same power in the same clause gives this fix, and no other.</summary>
internal sealed class TestedFix(ReviewContext rules)
{
    /// <summary>Those against the chain, and then those against the routes.</summary>
    public List<TestedChange> Changes => field ??= [.. OfChain, .. rules.Control?.Fixes.OfRoutes.FirstOrDefault()?.BeyondChain ?? []];

    private ImmutableArray<TestedChange> OfChain => rules.Chain?.Changes ?? [];

    /// <summary>The change that answers a point; null if it is about something else.</summary>
    /// <param name="rule">The id of its lint rule; empty for the point of a language model, of which only the clauses are known.</param>
    /// <param name="clauses">Those that it quotes, the most telling first.</param>
    public TestedChange? For(string rule, IReadOnlyList<QuotedClause> clauses)
    {
        if (clauses is not [var main, ..])
            return null;
        var onSameClause = Changes.Find(change => Answers(change.Safeguard, rule, main));
        var retellsChain = rule.Length == 0 ? clauses.Count(IsOnChain) > 1 : rule is "CAP001" or "CAP002" or "TEN002" && IsOnChain(main);
        return onSameClause ?? (retellsChain ? OfChain.FirstOrDefault() : null);
    }

    /// <summary>The headline of the chain as the title of a point, without a capital or a full stop.</summary>
    public static string TitleOf(ChainAnswer chain)
    {
        var claim = chain.Headline.Replace("There is a circle: ", "", StringComparison.Ordinal).TrimEnd('.');
        return claim.StartsWith("The ", StringComparison.Ordinal) ? $"t{claim[1..]}" : claim;
    }

    public bool IsOnChain(QuotedClause clause) =>
        rules.Chain is { } chain && chain.Links.SelectMany(link => link.Clauses).Any(cited => cited.Id == clause.Id);

    /// <summary>Whether a change is against the chain, and so is made by a cure.</summary>
    public bool IsOfChain(TestedChange? change) => change is not null && OfChain.Contains(change);

    /// <summary>What the changes against the routes are for, without a full stop.</summary>
    public string WarningOfRoutes => rules.Control!.Fixes.OfRoutes[0].Before.TrimEnd('.');

    private static bool Answers(Safeguard safeguard, string rule, QuotedClause clause)
    {
        var isSameClause = safeguard.Clause?.Id == clause.Id;
        // The rules on one ballot often fill several sentences.
        var mayStandElsewhere = safeguard.Clause is null || safeguard.Kind == SafeguardKind.OpenNominations;
        return rule.Length == 0 ? isSameClause : RulesAgainst(safeguard.Kind).Contains(rule) && (isSameClause || mayStandElsewhere);
    }

    /// <summary>The lint rules whose findings a kind of change answers.</summary>
    public static string[] RulesAgainst(SafeguardKind kind) =>
        kind switch
        {
            SafeguardKind.Elect => ["CAP001", "CAP002", "CAP005", "CAP017"],
            SafeguardKind.ConsentToAdd => ["CAP001", "CAP005", "CAP010"],
            SafeguardKind.ConsentToAmend => ["CAP007"],
            SafeguardKind.OpenNominations or SafeguardKind.VetOnlyForCause => ["BAL001", "CAP002"],
            SafeguardKind.RemoveOnlyForCause => ["CAP003", "CAP006", "CAP016", "CAP017"],
            SafeguardKind.Appeal => ["CAP003", "TEN004"],
            SafeguardKind.WaitingPeriod => ["CAP009"],
            _ => [],
        };
}
