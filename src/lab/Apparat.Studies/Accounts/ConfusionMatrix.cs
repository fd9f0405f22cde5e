namespace Apparat.Studies;

/// <summary>
/// How often simulated runs are attributed to the interpretation that produced them. The runs that are scored are not those that the
/// scores were learned from.
/// </summary>
/// <param name="Accounts">The accounts by their short names.</param>
/// <param name="Counts">A row an account that made the runs, a column an account that was chosen.</param>
internal sealed record ConfusionMatrix(ImmutableArray<string> Accounts, ImmutableArray<ImmutableArray<long>> Counts)
{
    /// <summary>If fewer runs than this fraction are attributed correctly, the data cannot separate the interpretations.</summary>
    public const double Enough = 0.8;

    /// <summary>How often runs of an account are attributed to another, or to itself.</summary>
    public Estimate Chosen(int made, int chosen) => Proportion.Wilson(Counts[made][chosen], Counts[made].Sum());

    /// <summary>How often the account that made a run is chosen, all accounts counted alike.</summary>
    public Estimate Recovered
    {
        get
        {
            var all = Counts.Sum(r => r.Sum());
            return Proportion.Wilson(Counts.Select((r, i) => r[i]).Sum(), all);
        }
    }

    /// <summary>If an account is chosen, how often each account made the history, before anything else is known of which.</summary>
    /// <returns>A part an account; not a number if it was never chosen.</returns>
    public ImmutableArray<double> MadeBy(int chosen)
    {
        var shares = Counts.Select(r => r.Sum() == 0 ? 0 : (double)r[chosen] / r.Sum()).ToArray();
        var sum = shares.Sum();
        return [.. shares.Select(s => sum == 0 ? double.NaN : s / sum)];
    }
}
