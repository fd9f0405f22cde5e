namespace Apparat.Reviewing;

/// <summary>The chain of choosers in the rulebook of a document, at the sizes that its user has given.</summary>
internal static class DocumentChain
{
    /// <param name="tried">Changes that are made first.</param>
    /// <param name="control">Gives the routes on which its fix is tested too.</param>
    public static ChainAnswer Of(
        DocumentRules document,
        ImmutableArray<Safeguard> tried,
        Func<CancellationToken, ControlStudy?> control,
        CancellationToken cancel
    )
    {
        var rules = tried.Aggregate(RulesOf(document, cancel), (sofar, change) => change.AddTo(sofar));
        var answer = Write(document, rules);
        if (!answer.IsWarning || !rules.Chain.IsWarning)
            return answer;
        var routes = tried.IsEmpty ? control(cancel) : null;
        return (routes?.Fixes ?? new FixSearch(rules)).AddTo(answer);
    }

    public static ChainAnswer WithoutFix(DocumentRules document, CancellationToken cancel) => Write(document, RulesOf(document, cancel));

    public static Organisation RulesOf(DocumentRules document, CancellationToken cancel) =>
        new(document.Book, new() { Seats = DocumentControl.SizesOf(document) }, cancel);

    private static ChainAnswer Write(DocumentRules document, Organisation rules) =>
        new ChainWriter(rules.Chain, new ChainDocument(document, rules.Cancel), new(rules)).Write();
}
