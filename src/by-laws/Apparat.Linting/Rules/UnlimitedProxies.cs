namespace Apparat.Linting;

/// <summary>Votes of those who stay away gather in one hand, usually the chair's.</summary>
internal sealed class UnlimitedProxies : LintRule
{
    public override string Id => "BAL004";

    public override string Title => "one person may hold any number of proxies";

    public override LintCategory Category => LintCategory.Ballots;

    public override string Source => "UK Companies Act 2006, s. 324, proxies";

    internal override IEnumerable<Finding> Check(LintContext charter) =>
        from proxies in charter.Norms<ProxyNorm>()
        where proxies.Norm is { AtMost: null, Directed: false }
        select Found(
                $"One person can vote for any number of absent {charter.Name(proxies.Norm.Body)}",
                [charter.Name(proxies.Norm.Body)],
                [charter.Said(proxies.Name)]
            )
            .By(charter, () => ProxyHolderStory.Of(charter, proxies.Name, proxies.Norm.Body));
}
