namespace Apparat.Reviewing;

/// <summary>Finds the old sentence that a new one was made from. Without one, the first is shown as removed and the second as added.</summary>
internal static class Rewordings
{
    // Each new sentence is held against so many old ones at its place, and as many that share its rarest words.
    private const int MostTried = 25;

    // The least likeness. These are set, not learned, and only decide how a change is drawn.
    private const double WhenAlone = 0.3;
    private const double AtItsPlace = 0.5;
    private const double Elsewhere = 0.7;

    // A sentence that has doubled in length is still like its old self, if that had a few words.
    private const double WeightOfKeptWords = 0.7;
    private const int FewWords = 4;

    /// <summary>The likely pairs among the loose units, the likeliest first. A unit may stand in several.</summary>
    /// <param name="sofar">The matches that are known.</param>
    /// <param name="skipsCopies">Whether to leave out the units of which the other version still has a loose copy.</param>
    public static IEnumerable<UnitMatch> Among(Alignment sofar, bool skipsCopies, CancellationToken cancel)
    {
        var (old, now, gaps) = (sofar.LooseOld, sofar.LooseNew, sofar.Gaps());
        if (skipsCopies)
        {
            var copies = old.Select(at => sofar.Old[at].Letters).Intersect(now.Select(at => sofar.New[at].Letters)).ToHashSet();
            old.RemoveAll(at => copies.Contains(sofar.Old[at].Letters));
            now.RemoveAll(at => copies.Contains(sofar.New[at].Letters));
        }
        var byWord = old.SelectMany(at => sofar.Old[at].Words, (at, word) => (at, word)).ToLookup(use => use.word, use => use.at);
        var byGap = old.GroupBy(gaps.Old).ToDictionary(gap => gap.Key, gap => gap.ToList());
        var pairs = new List<(UnitMatch Match, double Likeness)>();
        foreach (var gap in now.GroupBy(gaps.New))
        {
            var (gone, come) = (byGap.GetValueOrDefault(gap.Key, []), gap.ToList());
            foreach (var (place, at) in come.Index())
            {
                cancel.ThrowIfCancellationRequested();
                var unit = sofar.New[at];
                var near = gone.Skip((int)((long)place * gone.Count / come.Count) - (MostTried / 2)).Take(MostTried);
                var alike = unit.Words.Select(word => byWord[word]).OrderBy(uses => uses.Count()).SelectMany(uses => uses).Take(MostTried);
                foreach (var other in near.Union(alike).Where(other => sofar.Old[other].IsHeading == unit.IsHeading))
                {
                    var least =
                        gaps.Old(other) != gap.Key ? Elsewhere
                        : gone.Count + come.Count > 2 ? AtItsPlace
                        : unit.IsHeading ? 0
                        : WhenAlone;
                    if (Likeness(sofar.Old[other].Words, unit.Words) is var likeness && likeness >= least)
                        pairs.Add((new(other, at), likeness - least));
                }
            }
        }
        return pairs.OrderByDescending(pair => pair.Likeness).Select(pair => pair.Match);
    }

    // Dice's coefficient, or else the share of the shorter sentence that is kept.
    private static double Likeness(HashSet<string> one, HashSet<string> other)
    {
        var (shared, shorter) = ((double)one.Count(other.Contains), Math.Min(one.Count, other.Count));
        return Math.Max(2 * shared / Math.Max(1, one.Count + other.Count), shorter < FewWords ? 0 : WeightOfKeptWords * shared / shorter);
    }
}
