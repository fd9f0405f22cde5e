namespace Apparat.Linting;

/// <summary>The fewest seats from which a captor can gain all of a target.</summary>
/// <param name="Size">How many seats; null if the target cannot be had from any seats.</param>
/// <param name="Sets">The sets of that size, by class and count; sets that differ in seats alike in use are given once, and 64 sets at most.</param>
/// <param name="IsExact">False if the search was given up: then <paramref name="Size"/> is what was found and <paramref name="AtLeast"/> what is proven.</param>
/// <param name="AtLeast">No fewer seats can do.</param>
/// <param name="States">How many states the search looked at.</param>
public sealed record CaptureSets(
    int? Size,
    ImmutableArray<ImmutableArray<(SeatClass Class, int Seats)>> Sets,
    bool IsExact,
    int AtLeast,
    int States
);

/// <summary>
/// Finds the fewest seats that lead to control: best-first branch and bound over closed states, for each of the
/// <see cref="CaptureGameSplitter"/>. Seats of a class are alike, so a state counts them; each step meets one more hurdle; states reached before
/// are not opened again; the bound is <see cref="CaptureLowerBound"/>.
/// </summary>
internal static class MinimalCaptureSet
{
    private const int MostSets = 64;
    private const int MostVisits = 20_000;

    /// <summary>So much is looked at, in hurdles, grants and classes of seats, before a search is given up: about a second.</summary>
    internal const long MostWork = 20_000_000;

    /// <summary>Finds it.</summary>
    /// <param name="game">The charter as a captor sees it.</param>
    /// <param name="target">What the captor wants; see <see cref="CaptureGame.FillAll"/>.</param>
    /// <param name="mostStates">States after which the search is given up.</param>
    public static CaptureSets Of(CaptureGame game, IReadOnlyList<Hurdle> target, int mostStates = 200_000) =>
        Of(game, target, mostStates, MostWork, out _, CancellationToken.None);

    /// <summary>The same, unless it is stopped, with so much work at the most; tells how much it took.</summary>
    internal static CaptureSets Of(
        CaptureGame game,
        IReadOnlyList<Hurdle> target,
        int mostStates,
        long mostWork,
        out long work,
        CancellationToken cancel
    )
    {
        work = 0;
        if (target.Any(h => h.Quota > game.Size(h.Bloc)))
            return new CaptureSets(null, [], IsExact: true, CaptureLowerBound.Never, 0);
        var parts = new List<CaptureSets>();
        foreach (var part in CaptureGameSplitter.Of(game, target))
        {
            var search = new Search(part.Game, part.Target, mostWork - work, cancel);
            parts.Add(search.Run(mostStates));
            work += search.Work;
        }
        return new CaptureSets(
            parts.TrueForAll(p => p.Size is not null) ? parts.Sum(p => p.Size) : null,
            parts.TrueForAll(p => p.Size is not null) ? Together(game, parts) : [],
            parts.TrueForAll(p => p.IsExact),
            parts.Exists(p => p.Size is null) ? CaptureLowerBound.Never : parts.Sum(p => p.AtLeast),
            parts.Sum(p => p.States)
        );
    }

    // Every choice of one set for each part, as long as there are not too many.
    private static ImmutableArray<ImmutableArray<(SeatClass, int)>> Together(CaptureGame game, List<CaptureSets> parts)
    {
        List<ImmutableArray<(SeatClass, int)>> sets =
        [
            [],
        ];
        var same = new List<(SeatClass, int)>();
        foreach (var part in parts)
        {
            if (part.Sets.Length == 1 || sets.Count >= MostSets)
                same.AddRange(part.Sets[0]);
            else
                sets = [.. sets.SelectMany(s => part.Sets, (s, more) => s.AddRange(more)).Take(MostSets)];
        }
        var place = game.Classes.Select((c, i) => (c, i)).DistinctBy(x => x.c).ToDictionary(x => x.c, x => x.i);
        return
        [
            .. sets.Select(s => s.AddRange(same).OrderBy(x => place[x.Item1]).ToImmutableArray())
                .OrderBy(s => s, Comparer<ImmutableArray<(SeatClass, int)>>.Create(FirstSeatsFirst)),
        ];

        // Sets with more seats of the first class come first, then those with more of the second.
        int FirstSeatsFirst(ImmutableArray<(SeatClass Class, int Seats)> a, ImmutableArray<(SeatClass Class, int Seats)> b)
        {
            for (var i = 0; i < Math.Min(a.Length, b.Length); i++)
            {
                if (a[i] != b[i])
                    return a[i].Class == b[i].Class ? b[i].Seats.CompareTo(a[i].Seats) : place[a[i].Class].CompareTo(place[b[i].Class]);
            }
            return b.Length.CompareTo(a.Length);
        }
    }

    private sealed class State(int[] bought, int[] held, bool[] made, int cost)
    {
        public int[] Bought { get; } = bought;

        public int[] Held { get; } = held;

        public bool[] Made { get; } = made;

        public int Cost { get; set; } = cost;

        public bool Opened { get; set; }

        public List<(State From, int[] Buy)> Ways { get; } = [];
    }

    private sealed class Search(CaptureGame game, IReadOnlyList<Hurdle> target, long mostWork, CancellationToken cancel)
    {
        private readonly Closure _closure = new(game);
        private readonly Dictionary<int[], State> _seen = new(new IntArrayComparer());
        private readonly PriorityQueue<State, (int Bound, int Depth)> _queue = new();
        private readonly List<State> _goals = [];
        private readonly List<int> _first = [];
        private readonly bool[] _partly = PartlyHanded(game);
        private readonly CaptureLowerBound _bound = new(game, target, cancel) { MostWork = mostWork };
        private long _closing;

        public long Work => _bound.Work + Moves.Work + _closing;

        private CaptureMoves Moves => field ??= new(game, _closure, _bound.Hurdles, () => IsSpent);

        private bool IsSpent => Work > mostWork;

        public CaptureSets Run(int mostStates)
        {
            Enter(new int[game.Classes.Length], 0, null, null);
            var best = int.MaxValue;
            var atLeast = 0;
            while (_queue.TryDequeue(out var state, out var priority))
            {
                if (priority.Bound > best)
                    break;
                cancel.ThrowIfCancellationRequested();
                if (state.Opened)
                    continue;
                state.Opened = true;
                atLeast = Math.Max(atLeast, priority.Bound);
                if (target.All(h => _closure.Meets(state.Held, h)))
                {
                    best = state.Cost;
                    _goals.Add(state);
                    continue;
                }
                if (_seen.Count <= mostStates && !IsSpent)
                    Open(state);
                // Some ways on from this state may be missing now, so the queue proves nothing any more. A size that was found stays exact.
                if (_seen.Count > mostStates || IsSpent)
                    return _goals is [] ? GivenUp(state, atLeast) : new(best, Sets(), IsExact: true, best, _seen.Count);
            }
            return best == int.MaxValue
                ? new CaptureSets(null, [], IsExact: true, CaptureLowerBound.Never, _seen.Count)
                : new CaptureSets(best, Sets(), IsExact: true, best, _seen.Count);
        }

        private void Open(State state)
        {
            _bound.Of(state.Held, state.Made, _first, firstOnly: true);
            foreach (var j in _first.SelectMany(j => Moves.Besides(_bound.Hurdles[j]).Append(j)).Distinct().ToList())
            {
                if (_closure.Meets(state.Held, _bound.Hurdles[j]))
                    continue;
                foreach (var buy in Moves.To(_bound.Hurdles[j], state.Held).TakeWhile(_ => !IsSpent))
                    Enter([.. state.Bought.Zip(buy, (a, b) => a + b)], state.Cost + buy.Sum(), state, buy);
            }
        }

        private void Enter(int[] bought, int cost, State? from, int[]? buy)
        {
            _closing += game.Classes.Length + game.Grants.Length;
            var held = new int[bought.Length];
            _closure.Of(bought, held);
            var key = new int[2 * bought.Length];
            for (var c = 0; c < bought.Length; c++)
            {
                key[c] = held[c];
                key[bought.Length + c] = _partly[c] && held[c] < game.Classes[c].Seats ? bought[c] : 0;
            }
            if (!_seen.TryGetValue(key, out var state))
                _seen.Add(key, state = new State(bought, held, [.. _closure.Made], int.MaxValue));
            if (cost > state.Cost)
                return;
            if (cost < state.Cost)
            {
                state.Cost = cost;
                state.Ways.Clear();
                state.Opened = false;
                var more = _bound.Of(held, state.Made, _first);
                if (more < CaptureLowerBound.Never)
                    _queue.Enqueue(state, (cost + more, -cost));
            }
            if (from is not null)
                state.Ways.Add((from, buy!));
        }

        // Goes on by one way to meet a hurdle after the other until the target is had: an upper bound.
        private CaptureSets GivenUp(State state, int atLeast)
        {
            var (bought, cost) = (state.Bought, state.Cost);
            while (true)
            {
                cancel.ThrowIfCancellationRequested();
                var held = _closure.Of(bought);
                if (target.All(h => _closure.Meets(held, h)))
                    break;
                _bound.Of(held, [.. _closure.Made], _first, firstOnly: true);
                var buy = _first.Select(j => Moves.One(_bound.Hurdles[j], held)).OfType<int[]>().MinBy(b => b.Sum())!;
                bought = [.. bought.Zip(buy, (a, b) => a + b)];
                cost += buy.Sum();
            }
            return new CaptureSets(cost, [Named(bought)], IsExact: false, atLeast, _seen.Count);
        }

        private static bool[] PartlyHanded(CaptureGame game)
        {
            var partly = new bool[game.Classes.Length];
            foreach (var d in game.Delegations)
                partly[d.Class] = true;
            foreach (var g in game.Grants)
                partly[g.Class] |= g.Seats < game.Classes[g.Class].Seats;
            return partly;
        }

        private ImmutableArray<ImmutableArray<(SeatClass, int)>> Sets()
        {
            var sets = new HashSet<int[]>(new IntArrayComparer());
            var visits = 0;
            foreach (var goal in _goals)
                Back(goal, new int[game.Classes.Length]);
            return [.. sets.OrderBy(s => s, Comparer<int[]>.Create((a, b) => b.AsSpan().SequenceCompareTo(a))).Select(Named)];

            void Back(State state, int[] sum)
            {
                if (sets.Count >= MostSets || ++visits > MostVisits)
                    return;
                if (state.Ways.Count == 0)
                    sets.Add(sum);
                foreach (var (from, buy) in state.Ways)
                    Back(from, [.. sum.Zip(buy, (a, b) => a + b)]);
            }
        }

        private ImmutableArray<(SeatClass, int)> Named(int[] seats) =>
            [.. seats.Select((n, c) => (Class: game.Classes[c], Seats: n)).Where(x => x.Seats > 0)];
    }

    private sealed class IntArrayComparer : IEqualityComparer<int[]>
    {
        public bool Equals(int[]? x, int[]? y) => x.AsSpan().SequenceEqual(y);

        public int GetHashCode(int[] obj)
        {
            var hash = new HashCode();
            foreach (var x in obj)
                hash.Add(x);
            return hash.ToHashCode();
        }
    }
}
