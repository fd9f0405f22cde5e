using Apparat.Tests;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(LongestFirst))]

namespace Apparat.Tests;

/// <summary>Starts the visits of the site first. They run one after another, and would otherwise go on when all else is done.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections)
        where T : ITestCollection =>
        [.. testCollections.OrderBy(one => !one.TestCollectionDisplayName.Contains(nameof(SiteInABrowser), StringComparison.Ordinal))];
}
