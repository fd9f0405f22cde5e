namespace Apparat.Vocabulary;

/// <summary>
/// An alternative to <see cref="BalanceOfThreat"/>: the target is the rival whom most contenders fear most, not the one who looks most threatening
/// on average. The average decides only between equals.
/// </summary>
[Sentence("alliances balance against whoever is most feared", Example = "alliances balance against whoever is most feared")]
internal sealed record MostFeared : Balancing
{
    private const int Most = 16;

    /// <summary>The most feared of those who may be a target, -1 if there are fewer than two active or no target.</summary>
    /// <param name="threat">Threat of each contender (column) to each (row).</param>
    /// <param name="active">Who is active: a bit per contender.</param>
    /// <param name="targets">Who of them may be a target: a bit per contender.</param>
    /// <param name="count">How many contenders there are, active or not; at most 16.</param>
    public static int Find(ReadOnlySpan<double> threat, uint active, uint targets, int count)
    {
        Span<int> fearing = stackalloc int[Most];
        Span<double> sum = stackalloc double[Most];
        fearing.Clear();
        sum.Clear();
        for (var by = 0; by < count; by++)
        {
            if ((active >> by & 1) == 0)
                continue;
            var worst = -1;
            for (var of = 0; of < count; of++)
            {
                if (of == by || (targets >> of & 1) == 0)
                    continue;
                sum[of] += threat[(by * count) + of];
                worst = worst < 0 || threat[(by * count) + of] > threat[(by * count) + worst] ? of : worst;
            }
            if (worst >= 0)
                fearing[worst]++;
        }
        var target = -1;
        for (var k = 0; k < count; k++)
        {
            var more = target < 0 || fearing[k] > fearing[target] || (fearing[k] == fearing[target] && sum[k] > sum[target]);
            if ((targets >> k & 1) != 0 && more)
                target = k;
        }
        return System.Numerics.BitOperations.PopCount(active) < 2 ? -1 : target;
    }

    protected override int Target(Rivalry now, out int active)
    {
        var n = Math.Min(now.Count, Most);
        Span<double> threat = stackalloc double[n * n];
        var (bits, holders) = (0u, 0u);
        for (var by = 0; by < n; by++)
        {
            bits |= now.Active(by) ? 1u << by : 0;
            holders |= now.HoldsPrize(by) ? 1u << by : 0;
            for (var of = 0; of < n; of++)
                threat[(by * n) + of] = now.Threat(by, of);
        }
        active = System.Numerics.BitOperations.PopCount(bits);
        return Find(threat, bits, holders, n);
    }
}
