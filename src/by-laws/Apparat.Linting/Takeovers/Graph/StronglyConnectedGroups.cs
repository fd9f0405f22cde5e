namespace Apparat.Linting;

/// <summary>Strongly connected groups of a graph: places from each of which a way leads to every other (Tarjan 1972).</summary>
internal static class StronglyConnectedGroups
{
    /// <summary>All groups, single places among them, each in ascending order. A group comes after all those it leads to.</summary>
    /// <param name="size">How many places there are.</param>
    /// <param name="next">Where a place leads.</param>
    public static List<int[]> Of(int size, Func<int, IReadOnlyList<int>> next)
    {
        var groups = new List<int[]>();
        var (found, low) = (new int[size], new int[size]);
        var settled = new bool[size];
        var pending = new Stack<int>();
        // A stack of our own, since a chain may be as long as the charter.
        var path = new Stack<(int Place, IReadOnlyList<int> Next, int At)>();
        var count = 0;
        for (var start = 0; start < size; start++)
        {
            if (found[start] > 0)
                continue;
            Open(start);
            while (path.TryPop(out var top))
            {
                var (place, ways, at) = top;
                if (at > 0)
                    low[place] = Math.Min(low[place], low[ways[at - 1]]);
                while (at < ways.Count && found[ways[at]] > 0)
                {
                    if (!settled[ways[at]])
                        low[place] = Math.Min(low[place], found[ways[at]]);
                    at++;
                }
                if (at < ways.Count)
                {
                    path.Push((place, ways, at + 1));
                    Open(ways[at]);
                }
                else if (low[place] == found[place])
                {
                    groups.Add(Close(place));
                }
            }
        }
        return groups;

        void Open(int place)
        {
            found[place] = low[place] = ++count;
            pending.Push(place);
            path.Push((place, next(place), 0));
        }

        int[] Close(int first)
        {
            var group = new List<int>();
            int place;
            do
            {
                place = pending.Pop();
                settled[place] = true;
                // What leads here later leads to a group that is closed.
                low[place] = int.MaxValue;
                group.Add(place);
            } while (place != first);
            group.Sort();
            return [.. group];
        }
    }
}
