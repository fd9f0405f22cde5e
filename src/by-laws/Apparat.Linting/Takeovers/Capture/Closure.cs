namespace Apparat.Linting;

/// <summary>
/// The seats that a captor ends up with: each controlled body adds the seats it fills, until nothing changes. Starting with more never
/// gives less. An instance serves one search and is not thread-safe.
/// </summary>
internal sealed class Closure
{
    private readonly CaptureGame _game;
    private readonly (int By, int Class, int Seats, int Size)[] _delegations;
    private readonly int[] _granted;
    private readonly int[] _again;
    private readonly bool[] _given;
    private readonly int[][] _blocsOf;
    private readonly (int Quota, int Grant)[][] _waiting;
    private readonly int[] _strength;
    private readonly int[] _turned;
    private readonly int[] _free;
    private readonly SortedSet<int> _now = [];
    private readonly SortedSet<int> _next = [];

    /// <summary>Prepares a game.</summary>
    public Closure(CaptureGame game)
    {
        _game = game;
        _delegations = [.. game.Delegations.Select(d => (d.By, d.Class, d.Seats, Math.Max(1, game.Size(d.By))))];
        _granted = new int[game.Classes.Length];
        Made = new bool[game.Grants.Length];
        // Several ways to the same seats of one provision hand them over once.
        var alike = new Dictionary<(int, string), int>();
        _again =
        [
            .. game.Grants.Select(g => alike.TryAdd((g.Class, g.Provision), alike.Count) ? alike.Count - 1 : alike[(g.Class, g.Provision)]),
        ];
        _given = new bool[alike.Count];
        var blocs = Enumerable
            .Range(0, game.Blocs.Length)
            .SelectMany(b => game.Blocs[b].Classes.Select(c => (c, b)))
            .ToLookup(x => x.c, x => x.b);
        _blocsOf = [.. Enumerable.Range(0, game.Classes.Length).Select(c => blocs[c].ToArray())];
        var waiting = game
            .Grants.SelectMany((g, i) => g.Keys.SelectMany(k => k).Select(h => (h.Bloc, h.Quota, Grant: i)))
            .ToLookup(x => x.Bloc, x => (x.Quota, x.Grant));
        _waiting = [.. Enumerable.Range(0, game.Blocs.Length).Select(b => waiting[b].Order().ToArray())];
        _strength = new int[game.Blocs.Length];
        _turned = new int[game.Blocs.Length];
        _free = [.. Enumerable.Range(0, game.Grants.Length).Where(g => Turns(game.Grants[g]))];
    }

    /// <summary>Which grants are made in a state; filled by the last call.</summary>
    public bool[] Made { get; }

    /// <summary>The seats finally held, by class.</summary>
    /// <param name="bought">Seats started with, of each class.</param>
    public int[] Of(ReadOnlySpan<int> bought)
    {
        var held = new int[_game.Classes.Length];
        Of(bought, held);
        return held;
    }

    /// <summary>True if a hurdle is met by the seats held.</summary>
    public bool Meets(ReadOnlySpan<int> held, Hurdle hurdle) => Strength(held, hurdle.Bloc) >= hurdle.Quota;

    /// <summary>Seats of a bloc held after buying some more, by delegation alone and before anything new is handed over.</summary>
    internal int Strength(int bloc, ReadOnlySpan<int> buy, ReadOnlySpan<int> held)
    {
        if (_delegations.Length == 0)
        {
            var sum = 0;
            foreach (var c in _game.Blocs[bloc].Classes)
                sum += Math.Min(_game.Classes[c].Seats, held[c] + buy[c]);
            return sum;
        }
        var now = new int[held.Length];
        for (var c = 0; c < now.Length; c++)
            now[c] = Math.Min(_game.Classes[c].Seats, held[c] + buy[c]);
        for (var grown = true; grown; )
        {
            grown = false;
            foreach (var d in _delegations)
            {
                var sum = held[d.Class] + buy[d.Class];
                foreach (var (by, to, seats, size) in _delegations)
                {
                    if (to == d.Class)
                        sum += (int)((long)Strength(now, by) * seats / size) - (int)((long)Strength(held, by) * seats / size);
                }
                sum = Math.Min(sum, _game.Classes[d.Class].Seats);
                grown |= sum > now[d.Class];
                now[d.Class] = Math.Max(now[d.Class], sum);
            }
        }
        return Strength(now, bloc);
    }

    internal void Of(ReadOnlySpan<int> bought, int[] held)
    {
        Array.Clear(Made);
        Array.Clear(_granted);
        Array.Clear(_given);
        Array.Clear(_strength);
        Array.Clear(_turned);
        _now.Clear();
        _next.Clear();
        foreach (var g in _free)
            _now.Add(g);
        for (var c = 0; c < held.Length; c++)
        {
            held[c] = Math.Min(bought[c], _game.Classes[c].Seats);
            if (held[c] > 0)
                Strengthen(c, held[c], -1);
        }
        // Grants are gone through in the order of the clauses, again and again, but only those of which some key may have turned.
        for (var grown = true; grown || _now.Count > 0; )
        {
            grown = false;
            while (_now.Count > 0)
            {
                var g = _now.Min;
                _now.Remove(g);
                grown |= Hand(g, bought, held);
            }
            grown |= Delegate(bought, held);
            foreach (var g in _next)
                _now.Add(g);
            _next.Clear();
        }
    }

    private bool Hand(int g, ReadOnlySpan<int> bought, int[] held)
    {
        var grant = _game.Grants[g];
        if (Made[g] || !Turns(grant))
            return false;
        Made[g] = true;
        if (!_given[_again[g]])
            _granted[grant.Class] += grant.Seats;
        _given[_again[g]] = true;
        Raise(g, bought, held, grant.Class);
        return true;
    }

    private bool Turns(Grant grant)
    {
        foreach (var key in grant.Keys)
        {
            var turned = false;
            foreach (var hurdle in key)
                turned = turned || _strength[hurdle.Bloc] >= hurdle.Quota;
            if (!turned)
                return false;
        }
        return true;
    }

    private bool Delegate(ReadOnlySpan<int> bought, int[] held)
    {
        var grown = false;
        foreach (var (_, @class, _, _) in _delegations)
        {
            var before = held[@class];
            Raise(Made.Length, bought, held, @class);
            grown |= held[@class] > before;
        }
        return grown;
    }

    private void Raise(int at, ReadOnlySpan<int> bought, int[] held, int @class)
    {
        var sum = bought[@class] + _granted[@class];
        foreach (var (by, to, seats, size) in _delegations)
        {
            if (to == @class)
                sum += (int)((long)_strength[by] * seats / size);
        }
        var more = Math.Min(_game.Classes[@class].Seats, sum) - held[@class];
        if (more <= 0)
            return;
        held[@class] += more;
        Strengthen(@class, more, at);
    }

    // Grants that waited for this number of seats are checked again, in this round if their turn is still to come.
    private void Strengthen(int @class, int more, int at)
    {
        foreach (var bloc in _blocsOf[@class])
        {
            _strength[bloc] += more;
            while (_turned[bloc] < _waiting[bloc].Length && _waiting[bloc][_turned[bloc]].Quota <= _strength[bloc])
            {
                var g = _waiting[bloc][_turned[bloc]++].Grant;
                if (!Made[g])
                    (g > at ? _now : _next).Add(g);
            }
        }
    }

    private int Strength(ReadOnlySpan<int> held, int bloc)
    {
        var sum = 0;
        foreach (var c in _game.Blocs[bloc].Classes)
            sum += held[c];
        return sum;
    }
}
