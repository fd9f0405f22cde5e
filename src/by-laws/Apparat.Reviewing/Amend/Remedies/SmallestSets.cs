namespace Apparat.Reviewing;

/// <summary>The smallest sets of candidates that hold, as far as a budget of trials reaches. A candidate is its number.</summary>
/// <param name="Sets">Each in rising order, and all in the order of a dictionary.</param>
/// <param name="Tried">Up to which size every set was tried.</param>
internal sealed record SmallestSets(IReadOnlyList<int[]> Sets, int Tried, bool IsCutShort)
{
    private static readonly Comparer<int[]> AsInADictionary = Comparer<int[]>.Create((a, b) => a.SequenceCompareTo(b));

    /// <param name="ranked">The candidates in the order in which to try them in sets of a size, the most promising first.</param>
    /// <param name="clash">Whether two cannot be in one set.</param>
    public static SmallestSets Find(Func<int, int[]> ranked, Func<int, int, bool> clash, Func<int[], bool> holds, int most, int trials)
    {
        for (var size = 1; size <= most; size++)
        {
            var found = new List<int[]>();
            foreach (var set in SetsOf(ranked(size), size, clash))
            {
                if (--trials < 0)
                    break;
                Array.Sort(set);
                if (holds(set))
                    found.Add(set);
            }
            if (found.Count > 0 || trials < 0)
                return new([.. found.Order(AsInADictionary)], trials < 0 ? size - 1 : size, IsCutShort: trials < 0);
        }
        return new([], most, IsCutShort: false);
    }

    // Every set of the earlier candidates comes before any set with a later one.
    private static IEnumerable<int[]> SetsOf(ArraySegment<int> ranked, int size, Func<int, int, bool> clash) =>
        size == 0
            ?
            [
                [],
            ]
            : from last in Enumerable.Range(0, ranked.Count)
            from earlier in SetsOf(ranked[..last], size - 1, clash)
            where !earlier.Any(other => clash(other, ranked[last]))
            select (int[])[.. earlier, ranked[last]];
}
