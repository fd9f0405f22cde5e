namespace Apparat.Reviewing;

/// <summary>Units of the old version, and those of the new version that they have become. Both are mostly one.</summary>
internal sealed record UnitMatch(int Old, int New, int OldCount = 1, int NewCount = 1);

/// <summary>
/// Finds each sentence of one version in the other, at a cost that grows with their length. It follows Heckel (1978, "A technique for
/// isolating differences between files"): a sentence that stands once in each is the same, and so are its equal neighbours.
/// </summary>
internal sealed class Alignment
{
    // How many sentences may be joined or split at one place, and how many places are tried for each.
    private const int MostRegrouped = 40;
    private const int MostTried = 8;
    private const int OpeningLetters = 4;

    private readonly UnitMatch?[] _ofOld;
    private readonly UnitMatch?[] _ofNew;

    public Alignment(ImportedDocument before, ImportedDocument after, CancellationToken cancel)
    {
        (Old, New) = (TextUnit.In(before), TextUnit.In(after));
        (_ofOld, _ofNew) = (new UnitMatch?[Old.Length], new UnitMatch?[New.Length]);
        // The surest matches come first. A repeated sentence waits, since its neighbours tell which copy it is.
        Func<IEnumerable<UnitMatch>>[] passes =
        [
            Unique,
            Regrouped,
            () => Rewordings.Among(this, skipsCopies: true, cancel),
            Repeated,
            () => Rewordings.Among(this, skipsCopies: false, cancel),
        ];
        foreach (var pass in passes)
        {
            cancel.ThrowIfCancellationRequested();
            foreach (var match in pass())
                TryAdd(match);
            Spread();
        }
    }

    public TextUnit[] Old { get; }

    public TextUnit[] New { get; }

    /// <summary>In the order of the new version.</summary>
    public List<UnitMatch> Matches => [.. _ofNew.OfType<UnitMatch>().Distinct()];

    public List<int> LooseOld => Loose(_ofOld);

    public List<int> LooseNew => Loose(_ofNew);

    public UnitMatch? OfOld(int index) => _ofOld[index];

    public UnitMatch? OfNew(int index) => _ofNew[index];

    /// <summary>The matches that keep their order; the others have moved. An unchanged sentence never gives way to a reworded one.</summary>
    public List<UnitMatch> InOrder()
    {
        var byWords = Matches.ToLookup(match => Old[match.Old].Letters == New[match.New].Letters || match.OldCount + match.NewCount > 2);
        var anchors = LongestRising([.. byWords[true]]);
        var (oldGap, newGap) = GapsBetween(anchors);
        return LongestRising([.. anchors.Concat(byWords[false].Where(m => oldGap(m.Old) == newGap(m.New))).OrderBy(match => match.New)]);
    }

    /// <summary>For a loose unit of either version, how many of the matches <see cref="InOrder"/> stand before it.</summary>
    public (Func<int, int> Old, Func<int, int> New) Gaps() => GapsBetween(InOrder());

    private static (Func<int, int> Old, Func<int, int> New) GapsBetween(List<UnitMatch> anchors)
    {
        var (old, now) = (anchors.ConvertAll(match => match.Old), anchors.ConvertAll(match => match.New));
        return (index => ~old.BinarySearch(index), index => ~now.BinarySearch(index));
    }

    // The longest subsequence whose old places rise, by patience sorting.
    private static List<UnitMatch> LongestRising(List<UnitMatch> matches)
    {
        var (ends, endPlaces, previous) = (new List<int>(), new List<int>(), new int[matches.Count]);
        foreach (var (at, match) in matches.Index())
        {
            var length = ~endPlaces.BinarySearch(match.Old);
            previous[at] = length == 0 ? -1 : ends[length - 1];
            if (length == ends.Count)
            {
                ends.Add(at);
                endPlaces.Add(match.Old);
            }
            else
                (ends[length], endPlaces[length]) = (at, match.Old);
        }
        var kept = new List<UnitMatch>();
        for (var at = ends is [.., var last] ? last : -1; at >= 0; at = previous[at])
            kept.Add(matches[at]);
        kept.Reverse();
        return kept;
    }

    private static List<int> Loose(UnitMatch?[] matches) => [.. Enumerable.Range(0, matches.Length).Where(at => matches[at] is null)];

    private static bool AreLoose(UnitMatch?[] matches, int start, int count) =>
        start >= 0 && start + count <= matches.Length && Array.FindIndex(matches, start, count, match => match is not null) < 0;

    private bool TryAdd(UnitMatch match)
    {
        if (!AreLoose(_ofOld, match.Old, match.OldCount) || !AreLoose(_ofNew, match.New, match.NewCount))
            return false;
        Array.Fill(_ofOld, match, match.Old, match.OldCount);
        Array.Fill(_ofNew, match, match.New, match.NewCount);
        return true;
    }

    private IEnumerable<UnitMatch> Unique() =>
        from old in LooseOld.GroupBy(at => Old[at].Letters)
        join now in LooseNew.GroupBy(at => New[at].Letters) on old.Key equals now.Key
        where old.Count() == 1 && now.Count() == 1
        select new UnitMatch(old.First(), now.First());

    // Copies between the same neighbours first, and then any.
    private IEnumerable<UnitMatch> Repeated()
    {
        var gaps = Gaps();
        foreach (var match in InTurn(at => (Old[at].Letters, gaps.Old(at)), at => (New[at].Letters, gaps.New(at))))
            yield return match;
        foreach (var match in InTurn(at => (Old[at].Letters, 0), at => (New[at].Letters, 0)))
            yield return match;

        IEnumerable<UnitMatch> InTurn(Func<int, (string, int)> oldKey, Func<int, (string, int)> newKey) =>
            from old in LooseOld.GroupBy(oldKey)
            join now in LooseNew.GroupBy(newKey) on old.Key equals now.Key
            from pair in old.Zip(now)
            select new UnitMatch(pair.First, pair.Second);
    }

    // The same letters, cut into sentences at other places: a paragraph may have become a list.
    private IEnumerable<UnitMatch> Regrouped()
    {
        var gaps = Gaps();
        var starts = LooseOld
            .GroupBy(at => (gaps.Old(at), Opening(Old[at])))
            .ToDictionary(group => group.Key, group => new Queue<int>(group));
        foreach (var now in LooseNew)
        {
            if (!starts.TryGetValue((gaps.New(now), Opening(New[now])), out var places))
                continue;
            while (places.TryPeek(out var first) && _ofOld[first] is not null)
                places.Dequeue();
            if (places.Take(MostTried).Select(old => Regrouping(old, now)).FirstOrDefault(match => match is not null) is { } found)
                yield return found;
        }

        static string Opening(TextUnit unit) => unit.Letters[..Math.Min(OpeningLetters, unit.Letters.Length)];
    }

    private UnitMatch? Regrouping(int old, int now)
    {
        // Each holds the letters that the other version has not reached yet.
        var (i, j, oldRest, newRest) = (old + 1, now + 1, Old[old].Letters, New[now].Letters);
        while (i - old + j - now <= MostRegrouped && _ofOld[i - 1] is null && _ofNew[j - 1] is null)
        {
            if (oldRest == newRest)
                return i - old + j - now > 2 ? new(old, now, i - old, j - now) : null;
            if (j < New.Length && oldRest.StartsWith(newRest, StringComparison.Ordinal))
                (oldRest, newRest) = (oldRest[newRest.Length..], New[j++].Letters);
            else if (i < Old.Length && newRest.StartsWith(oldRest, StringComparison.Ordinal))
                (oldRest, newRest) = (Old[i++].Letters, newRest[oldRest.Length..]);
            else
                break;
        }
        return null;
    }

    // From each match, and from both ends of the documents.
    private void Spread()
    {
        var from = Matches.Prepend(new(-1, -1)).Append(new(Old.Length, New.Length)).ToList();
        foreach (var match in from)
            Follow(match.Old + match.OldCount, match.New + match.NewCount, step: 1);
        foreach (var match in from)
            Follow(match.Old - 1, match.New - 1, step: -1);

        void Follow(int old, int now, int step)
        {
            while (AreLoose(_ofOld, old, 1) && AreLoose(_ofNew, now, 1) && Old[old].Letters == New[now].Letters && TryAdd(new(old, now)))
                (old, now) = (old + step, now + step);
        }
    }
}
