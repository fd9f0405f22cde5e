namespace Apparat.Linting;

/// <summary>
/// How likely a random walk comes back to where it set out, for every state of a group at once. States are taken out one by one, those with
/// the fewest neighbours first, so that the work follows the steps there are and not the square of the states (Grassmann, Taksar and Heyman
/// 1985; the diagonal of the inverse by Takahashi 1973). Prepared once for a pattern of steps, it serves any shares.
/// </summary>
internal sealed class ReturnProbabilitySolver
{
    // Above this number of neighbours, and this fraction of the remaining states, the rest is treated as a dense matrix.
    private const int Dense = 24;
    private const int DensePart = 3;

    private readonly int[] _place;
    private readonly int[][] _later;

    /// <summary>Prepares a group.</summary>
    /// <param name="next">For each state the states it may step to, itself left out or not.</param>
    public ReturnProbabilitySolver(IReadOnlyList<IReadOnlyList<int>> next)
    {
        var n = next.Count;
        var near = new HashSet<int>[n];
        for (var i = 0; i < n; i++)
            near[i] = [];
        for (var i = 0; i < n; i++)
        {
            foreach (var j in next[i].Where(j => j != i))
            {
                near[i].Add(j);
                near[j].Add(i);
            }
        }
        var order = new List<int>(n);
        var after = new int[n][];
        var taken = new bool[n];
        var open = new PriorityQueue<int, (int, int)>(Enumerable.Range(0, n).Select(i => (i, (near[i].Count, i))));
        while (open.TryDequeue(out var k, out var priority))
        {
            if (taken[k] || priority.Item1 != near[k].Count)
                continue;
            if (near[k].Count >= Dense && near[k].Count * DensePart >= n - order.Count)
                break;
            taken[k] = true;
            order.Add(k);
            after[k] = [.. near[k]];
            foreach (var i in after[k])
            {
                near[i].Remove(k);
                foreach (var j in after[k])
                {
                    if (j != i)
                        near[i].Add(j);
                }
                open.Enqueue(i, (near[i].Count, i));
            }
        }
        var rest = Enumerable.Range(0, n).Where(i => !taken[i]).ToArray();
        for (var i = 0; i < rest.Length; i++)
            after[rest[i]] = rest[(i + 1)..];
        order.AddRange(rest);
        _place = new int[n];
        for (var i = 0; i < n; i++)
            _place[order[i]] = i;
        _later = [.. order.Select(k => after[k].Select(j => _place[j]).Order().ToArray())];
        Work = _later.Sum(l => (long)l.Length * l.Length);
    }

    /// <summary>About how many steps of arithmetic one answer takes.</summary>
    public long Work { get; }

    /// <summary>The probability of coming back to each state, in [0,1]; null where some states cannot be left and others can.</summary>
    /// <param name="steps">Probabilities of steps within the group, for each state; those to itself do not count as steps of a way.</param>
    /// <param name="leaves">For each state the probability of a step out of the group.</param>
    public double[]? Of(IReadOnlyList<IReadOnlyList<(int To, double Share)>> steps, IReadOnlyList<double> leaves)
    {
        var (to, from) = Laid(steps);
        var n = _later.Length;
        var (exit, pivot) = (new double[n], new double[n]);
        for (var i = 0; i < n; i++)
            exit[_place[i]] = leaves[i];
        for (var k = 0; k < n; k++)
        {
            var away = exit[k];
            foreach (var share in to[k])
                away += share;
            pivot[k] = away;
            if (away <= 0)
                return k == n - 1 ? [.. Enumerable.Repeat(1.0, n)] : null;
            TakeOut(k, to, from, away);
            for (var x = 0; x < _later[k].Length; x++)
                exit[_later[k][x]] += from[k][x] / away * exit[k];
        }
        return Back(to, from, pivot);
    }

    /// <summary>Where a walk from each state ends, in shares; what stays in the group for ever is missing.</summary>
    /// <param name="steps">As for <see cref="Of"/>.</param>
    /// <param name="leaves">For each state where steps out of the group end; it is written over.</param>
    public SortedList<int, double>[] Ends(IReadOnlyList<IReadOnlyList<(int To, double Share)>> steps, SortedList<int, double>[] leaves)
    {
        var (to, from) = Laid(steps);
        var n = _later.Length;
        var ends = new SortedList<int, double>[n];
        var pivot = new double[n];
        for (var i = 0; i < n; i++)
            ends[_place[i]] = leaves[i];
        for (var k = 0; k < n; k++)
        {
            pivot[k] = to[k].Sum() + ends[k].Values.Sum();
            if (pivot[k] <= 0)
                continue;
            TakeOut(k, to, from, pivot[k]);
            for (var x = 0; x < _later[k].Length; x++)
                Add(ends[_later[k][x]], ends[k], from[k][x] / pivot[k]);
        }
        for (var k = n - 1; k >= 0; k--)
        {
            for (var x = 0; x < _later[k].Length; x++)
                Add(ends[k], ends[_later[k][x]], to[k][x]);
            for (var i = 0; i < ends[k].Count && pivot[k] > 0; i++)
                ends[k].SetValueAtIndex(i, ends[k].GetValueAtIndex(i) / pivot[k]);
        }
        return [.. _place.Select(a => ends[a])];
    }

    /// <summary>Adds shares, each weighted.</summary>
    public static void Add(SortedList<int, double> to, SortedList<int, double> from, double weight)
    {
        if (weight == 0)
            return;
        foreach (var (key, share) in from)
        {
            var at = to.IndexOfKey(key);
            if (at < 0)
                to.Add(key, weight * share);
            else
                to.SetValueAtIndex(at, to.GetValueAtIndex(at) + (weight * share));
        }
    }

    // Steps to states taken out later, and from them.
    private (double[][] To, double[][] From) Laid(IReadOnlyList<IReadOnlyList<(int To, double Share)>> steps)
    {
        var to = _later.Select(l => new double[l.Length]).ToArray();
        var from = _later.Select(l => new double[l.Length]).ToArray();
        for (var i = 0; i < steps.Count; i++)
        {
            var a = _place[i];
            foreach (var (j, share) in steps[i])
            {
                var b = _place[j];
                if (a < b)
                    to[a][Array.BinarySearch(_later[a], b)] = share;
                else if (b < a)
                    from[b][Array.BinarySearch(_later[b], a)] = share;
            }
        }
        return (to, from);
    }

    // A step to this state now goes straight to where it would have led.
    private void TakeOut(int k, double[][] to, double[][] from, double pivot)
    {
        var later = _later[k];
        for (var x = 0; x < later.Length; x++)
        {
            var i = later[x];
            var (there, back) = (from[k][x] / pivot, to[k][x] / pivot);
            var at = 0;
            for (var y = x + 1; y < later.Length; y++)
            {
                while (_later[i][at] != later[y])
                    at++;
                to[i][at] += there * to[k][y];
                from[i][at] += back * from[k][y];
            }
        }
    }

    // The inverse where there are steps, from the last state to the first.
    private double[] Back(double[][] to, double[][] from, double[] pivot)
    {
        var n = _later.Length;
        var (right, left) = (new double[n][], new double[n][]);
        var self = new double[n];
        for (var k = n - 1; k >= 0; k--)
        {
            var later = _later[k];
            var (r, l) = (right[k] = new double[later.Length], left[k] = new double[later.Length]);
            for (var x = 0; x < later.Length; x++)
            {
                var i = later[x];
                var (tox, fromx) = (to[k][x] / pivot[k], from[k][x] / pivot[k]);
                r[x] += tox * self[i];
                l[x] += fromx * self[i];
                var at = 0;
                for (var y = x + 1; y < later.Length; y++)
                {
                    while (_later[i][at] != later[y])
                        at++;
                    var (toy, fromy) = (to[k][y] / pivot[k], from[k][y] / pivot[k]);
                    r[y] += tox * right[i][at];
                    r[x] += toy * left[i][at];
                    l[y] += fromx * left[i][at];
                    l[x] += fromy * right[i][at];
                }
            }
            self[k] = 1 / pivot[k];
            for (var x = 0; x < later.Length; x++)
                self[k] += to[k][x] / pivot[k] * l[x];
        }
        var back = new double[n];
        for (var i = 0; i < n; i++)
            back[i] = Math.Clamp(1 - (1 / self[_place[i]]), 0, 1);
        return back;
    }
}
