namespace Apparat.Reviewing;

/// <summary>The chain of choosers in a scenario.</summary>
internal static class ScenarioChain
{
    /// <summary>Null if no clause says who chooses a governing body, or if bodies hold votes in one another, which no chain weighs.</summary>
    public static ChainAnswer? Of(Scenario scenario, LintContext charter)
    {
        var hasHeldVotes = charter.Norms<HoldingNorm>().Any();
        if (hasHeldVotes || GoverningBody(scenario, charter) is not { } board)
            return null;
        var rules = new Organisation(new ScenarioRows(scenario, charter, board.Id).Read(), new(), charter.Cancel);
        var answer = new FixSearch(rules).AddTo(new ChainWriter(rules.Chain).Write());
        if (answer.Links.IsEmpty)
            return null;
        // A scenario has no saved answers, so what is open is for its writer to add.
        return answer with
        {
            Question = null,
            Headline = answer.Question is null
                ? answer.Headline
                : $"These clauses do not settle who has the last word on {board.NameInText}.",
            Notes = [.. answer.Notes, .. answer.IsWarning ? OnLists(rules) : []],
            Basis = scenario.Checks is null
                ? $"This takes {board.NameInText} as the governing body, and these clauses as always followed."
                : "This rests on the draft, which may lack links that its document has.",
        };
    }

    // A draft names it. Otherwise it is the board, or the chosen body of the highest rank. Among equals, a circle must not be missed.
    private static Organ? GoverningBody(Scenario scenario, LintContext charter)
    {
        if (scenario.Checks is { } draft)
            return charter.Graph.Organs.FirstOrDefault(organ => organ.Name == draft.Board);
        var chosen = charter.Ordinary.Where(edge => edge.Hold == Hold.Fill).Select(edge => edge.Held).ToHashSet();
        var inCircles = charter.Groups().Where(nodes => nodes.Count > 1).SelectMany(nodes => nodes).ToHashSet();
        inCircles.UnionWith(
            from edge in charter.Ordinary
            where edge.Hold == Hold.Fill && edge.Holder == edge.Held
            select charter.Graph[edge.Held].Index
        );
        var bodies =
            from organ in charter.Graph.Organs
            where organ is { Count: null, PartOf: null } && (chosen.Contains(organ.Id) || organ.Joins.Any(chosen.Contains))
            orderby organ.Name != "Board", charter.SizeOf(organ.Id) == 1, organ.Rank descending, !inCircles.Contains(
                charter.Graph[organ.Id].Index
            )
            select organ;
        var first = bodies.FirstOrDefault();
        return first is null or { Name: "Board" } || inCircles.Contains(charter.Graph[first.Id].Index)
            ? first
            // Some seats of a council do not govern by themselves.
            : bodies.FirstOrDefault(whole => whole.Joins.Contains(first.Id) && whole.Rank == first.Rank) ?? first;
    }

    // The linter counts a list that is not always followed, so it may find a circle that outlasts the fix.
    private static IEnumerable<string> OnLists(Organisation rules) =>
        from link in rules.Chain.MainLine
        from list in rules.Book.Powers(RuleIds.On(RuleIds.Nominate, link.To))
        where rules.Book.LimitsOf(list).IsLimited
        select $"The list of candidates for {rules.The(link.To)} comes from {rules.The(list.Key.Body)}{Citations.Of(list.Sources)}.";
}
