namespace Apparat.Simulation;

/// <summary>The order in which elections are held: those whose electors are renewed first come first.</summary>
internal static class ElectionOrderSorter
{
    /// <summary>All organs by number, each after those it waits for, and else in the order given.</summary>
    public static int[] Of(Organ[] organs, int[] byKey, IEnumerable<SuccessionNorm> successions)
    {
        var place = new int[organs.Length];
        for (var i = 0; i < place.Length; i++)
            place[byKey[i]] = i;
        var before = new int[organs.Length];
        var pairs = organs.SelectMany(o => Before(o).Where(b => b != o.Id.Index).Select(b => (Before: b, After: o.Id.Index)));
        // An heir moves up before the next heir is elected.
        var after = pairs
            .Concat(successions.Select(s => (Before: s.Office.Index, After: s.Heir.Index)))
            .Concat(organs.Where(o => o.PartOf is not null).Select(o => (Before: o.Id.Index, After: o.PartOf!.Value.Index)))
            .ToLookup(x => x.Before, x => x.After);
        foreach (var later in after.SelectMany(x => x))
            before[later]++;
        var waiting = new SortedSet<int>(place);
        var ready = new SortedSet<int>(place.Where((_, organ) => before[organ] == 0));
        var order = new List<int>();
        while (waiting.Count > 0)
        {
            // In a circle nobody is ready: then the first in order of key goes first.
            var next = ready.Count > 0 ? ready.Min : waiting.Min;
            waiting.Remove(next);
            ready.Remove(next);
            order.Add(byKey[next]);
            foreach (var later in after[byKey[next]])
            {
                if (--before[later] == 0 && waiting.Contains(place[later]))
                    ready.Add(place[later]);
            }
        }
        return [.. order];
    }

    // Those whose term ends with another organ's renewal come after it; offices come after their body.
    private static IEnumerable<int> Before(Organ organ)
    {
        if (organ.Term.Until is { } until)
            yield return until.Index;
        if (organ.OfficeOf is { } body)
            yield return body.Index;
    }
}
