namespace Apparat.Linting;

/// <summary>
/// The moves of the search: how many seats of which class a captor adds (buys) to meet a hurdle. Seats that can serve nothing else are
/// alike and are bought in one fixed order; a class whose seats could also meet a hurdle of their own is left to that hurdle's own move.
/// </summary>
internal sealed class CaptureMoves
{
    private readonly CaptureGame _game;
    private readonly Closure _closure;
    private readonly Dictionary<int, int[]> _leaders = [];
    private readonly Dictionary<int, int[]> _own = [];
    private readonly Dictionary<int, bool> _plain = [];
    private readonly HashSet<int> _single = [];
    private readonly ILookup<int, int> _singles;
    private readonly Func<bool> _mustStop;

    /// <param name="game">The charter as a captor sees it.</param>
    /// <param name="closure">Counts the seats in it.</param>
    /// <param name="hurdles">Those that matter.</param>
    /// <param name="mustStop">Ends a list of ways early: seats of many classes can be put together in more ways than anybody could go through.</param>
    public CaptureMoves(CaptureGame game, Closure closure, IReadOnlyList<Hurdle> hurdles, Func<bool> mustStop)
    {
        _mustStop = mustStop;
        _game = game;
        _closure = closure;
        var delegated = game.Delegations.Select(d => d.Class).ToHashSet();
        var live = hurdles.Select(h => h.Bloc).Distinct().ToList();
        foreach (var bloc in live.Where(b => game.Blocs[b].Classes.Length == 1 && !delegated.Contains(game.Blocs[b].Classes[0])))
            _single.Add(bloc);
        _singles = Enumerable
            .Range(0, hurdles.Count)
            .Where(j => _single.Contains(hurdles[j].Bloc))
            .ToLookup(j => game.Blocs[hurdles[j].Bloc].Classes[0]);
        foreach (var bloc in live.Except(_single))
        {
            _leaders[bloc] = [.. Leaders(bloc, []).Distinct().Order()];
            _own[bloc] = [.. game.Blocs[bloc].Classes.Concat(_leaders[bloc]).Distinct().SelectMany(c => _singles[c]).Order()];
        }
        var hurdlesOf = hurdles.CountBy(h => h.Bloc).ToDictionary();
        var parts = game.Grants.Where(g => g.Seats != game.Classes[g.Class].Seats).Select(g => g.Class).ToHashSet();
        var counting = _leaders.Keys.SelectMany(b => game.Blocs[b].Classes.Concat(_leaders[b]).Distinct()).CountBy(c => c).ToDictionary();
        foreach (var bloc in _leaders.Keys)
        {
            var alone = hurdlesOf[bloc] == 1;
            foreach (var c in game.Blocs[bloc].Classes)
            {
                _plain[c] =
                    _plain.GetValueOrDefault(c, true)
                    && alone
                    && !_leaders[bloc].Contains(c)
                    && counting[c] == 1
                    && !parts.Contains(c)
                    && !delegated.Contains(c);
            }
        }
        Hurdles = hurdles;
    }

    private IReadOnlyList<Hurdle> Hurdles { get; }

    /// <summary>How many classes of seats have been looked at since the start.</summary>
    public long Work { get; private set; }

    /// <summary>One way to meet a hurdle: the first seats there are; null if there are not enough.</summary>
    public int[]? One(Hurdle hurdle, int[] held)
    {
        var buy = new int[held.Length];
        foreach (var c in _game.Blocs[hurdle.Bloc].Classes.Where(c => _game.Classes[c].Obtainable))
        {
            var gap = hurdle.Quota - Strength(hurdle.Bloc, buy, held);
            if (gap <= 0)
                break;
            buy[c] = Math.Min(gap, _game.Classes[c].Seats - held[c]);
        }
        return Strength(hurdle.Bloc, buy, held) >= hurdle.Quota ? buy : null;
    }

    /// <summary>Hurdles of single classes that must be tried besides a given one, because its own moves leave them out.</summary>
    public IReadOnlyList<int> Besides(Hurdle hurdle) => _own.TryGetValue(hurdle.Bloc, out var besides) ? besides : [];

    /// <summary>Every way worth trying to meet a hurdle that is not met: seats of each class to buy.</summary>
    public IEnumerable<int[]> To(Hurdle hurdle, int[] held)
    {
        var strength = _game.Blocs[hurdle.Bloc].Classes.Sum(c => held[c]);
        if (_single.Contains(hurdle.Bloc))
        {
            var c = _game.Blocs[hurdle.Bloc].Classes[0];
            if (!_game.Classes[c].Obtainable || hurdle.Quota > _game.Classes[c].Seats)
                return [];
            var only = new int[held.Length];
            only[c] = hurdle.Quota - strength;
            return [only];
        }
        var direct = _game.Blocs[hurdle.Bloc].Classes;
        var chosen = _leaders[hurdle.Bloc]
            .Concat(direct.Where(c => !_plain[c]))
            .Distinct()
            .Where(c => _game.Classes[c].Obtainable)
            .ToArray();
        var filler = direct.Where(c => _plain[c] && _game.Classes[c].Obtainable).Select(c => (Class: c, Room: Room(c, held))).ToArray();
        return Choose(hurdle, chosen, filler, 0, new int[held.Length], held);
    }

    // A class of its own use is never filled up to the point where that use begins.
    private int Room(int c, int[] held)
    {
        var room = _game.Classes[c].Seats - held[c];
        foreach (var j in _singles[c])
        {
            if (held[c] < Hurdles[j].Quota)
                room = Math.Min(room, Hurdles[j].Quota - held[c] - 1);
        }
        return room;
    }

    private IEnumerable<int[]> Choose(Hurdle hurdle, int[] chosen, (int Class, int Room)[] filler, int i, int[] buy, int[] held)
    {
        if (_mustStop())
            yield break;
        var gap = hurdle.Quota - Strength(hurdle.Bloc, buy, held);
        if (gap <= 0)
        {
            if (IsTight(hurdle, buy, held))
                yield return (int[])buy.Clone();
            yield break;
        }
        if (i == chosen.Length)
        {
            var filled = (int[])buy.Clone();
            foreach (var (c, room) in filler)
            {
                filled[c] = Math.Min(gap, room);
                gap -= filled[c];
            }
            if (gap == 0 && IsTight(hurdle, filled, held))
                yield return filled;
            yield break;
        }
        var most = _game.Classes[chosen[i]].Seats - held[chosen[i]];
        for (var n = 0; n <= most; n++)
        {
            buy[chosen[i]] = n;
            foreach (var way in Choose(hurdle, chosen, filler, i + 1, buy, held))
                yield return way;
            if (Strength(hurdle.Bloc, buy, held) >= hurdle.Quota)
                break;
        }
        buy[chosen[i]] = 0;
    }

    // With one seat less of any class it would not be met: other ways are met in time by a move of their own.
    private bool IsTight(Hurdle hurdle, int[] buy, int[] held)
    {
        for (var c = 0; c < buy.Length; c++)
        {
            if (buy[c] == 0)
                continue;
            buy[c]--;
            var met = Strength(hurdle.Bloc, buy, held) >= hurdle.Quota;
            buy[c]++;
            if (met)
                return false;
        }
        return true;
    }

    private int Strength(int bloc, int[] buy, int[] held)
    {
        Work += _game.Blocs[bloc].Classes.Length + _game.Delegations.Length;
        return _closure.Strength(bloc, buy, held);
    }

    private IEnumerable<int> Leaders(int bloc, HashSet<int> seen) =>
        !seen.Add(bloc)
            ? []
            : _game
                .Blocs[bloc]
                .Classes.SelectMany(c => _game.Delegations.Where(d => d.Class == c))
                .SelectMany(d => _game.Blocs[d.By].Classes.Concat(Leaders(d.By, seen)));
}
