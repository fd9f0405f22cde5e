namespace Apparat.Linting;

/// <summary>
/// Splits a capture game into independent parts whose costs add up. A captor must end up with all of a target body, so the seats that it
/// fills come free of cost. The rest falls into parts that share no seat.
/// </summary>
internal sealed class CaptureGameSplitter
{
    private readonly CaptureGame _game;
    private readonly ILookup<int, int> _grantsOf;
    private readonly ILookup<int, Delegation> _delegationsOf;
    private readonly int[] _groupOf;
    private readonly bool[] _had;
    private readonly int[] _part;
    private readonly Dictionary<(int, FreeSeatScope), int> _free = [];

    // A bloc as its own group sees it, as those further down do, and with everything in it.
    private enum FreeSeatScope
    {
        Inside,
        Below,
        Whole,
    }

    private CaptureGameSplitter(CaptureGame game, IReadOnlyList<Hurdle> target)
    {
        _game = game;
        _grantsOf = Enumerable.Range(0, game.Grants.Length).ToLookup(g => game.Grants[g].Class);
        _delegationsOf = game.Delegations.ToLookup(d => d.Class);
        var (classes, blocs) = (game.Classes.Length, game.Blocs.Length);
        var next = new List<int>?[classes + blocs];
        var open = new Stack<int>(target.Select(h => classes + h.Bloc));
        while (open.TryPop(out var at))
        {
            if (next[at] is not null)
                continue;
            next[at] =
                at >= classes
                    ? [.. game.Blocs[at - classes].Classes]
                    :
                    [
                        .. _grantsOf[at]
                            .SelectMany(g => game.Grants[g].Keys.SelectMany(k => k).Select(h => h.Bloc))
                            .Concat(_delegationsOf[at].Select(d => d.By))
                            .Distinct()
                            .Select(b => classes + b),
                    ];
            foreach (var to in next[at]!)
                open.Push(to);
        }
        _groupOf = new int[classes + blocs];
        var groups = StronglyConnectedGroups.Of(classes + blocs, i => next[i] ?? []);
        for (var g = 0; g < groups.Count; g++)
        {
            foreach (var i in groups[g])
                _groupOf[i] = g;
        }
        // What a delegation brings is rounded down seat by seat, so its electors are never taken as had.
        _had = new bool[classes];
        foreach (var hurdle in target)
        {
            if (game.Blocs[hurdle.Bloc].Classes is [var only] && hurdle.Quota >= game.Classes[only].Seats)
                _had[only] = true;
        }
        foreach (var c in game.Delegations.SelectMany(d => game.Blocs[d.By].Classes))
            _had[c] = false;
        // Classes, and blocs in each of the two views in which something may be had already.
        _part = [.. Enumerable.Range(0, classes + (2 * blocs))];
        for (var b = 0; b < blocs; b++)
        {
            foreach (var view in new[] { FreeSeatScope.Inside, FreeSeatScope.Below })
            {
                foreach (var c in next[classes + b] is null ? [] : Left(b, view))
                    Join(Place(b, view), c);
            }
        }
        for (var c = 0; c < classes; c++)
        {
            if (next[c] is null)
                continue;
            foreach (
                var hurdle in _grantsOf[c].SelectMany(g => game.Grants[g].Keys).Where(k => !k.Any(h => IsMet(h, c))).SelectMany(k => k)
            )
                Join(c, Place(hurdle.Bloc, ViewOf(hurdle.Bloc, c)));
            foreach (var d in _delegationsOf[c])
            {
                foreach (var by in game.Blocs[d.By].Classes)
                    Join(c, by);
            }
        }
        foreach (var hurdle in target)
        {
            foreach (var c in game.Blocs[hurdle.Bloc].Classes)
                Join(game.Blocs[hurdle.Bloc].Classes[0], c);
        }
    }

    /// <summary>The parts, each as a game with its target.</summary>
    public static IEnumerable<(CaptureGame Game, ImmutableArray<Hurdle> Target)> Of(CaptureGame game, IReadOnlyList<Hurdle> target)
    {
        var parts = new CaptureGameSplitter(game, target);
        var classes = Enumerable.Range(0, game.Classes.Length).ToLookup(parts.PartOf);
        return target
            .Where(h => !game.Blocs[h.Bloc].Classes.IsEmpty)
            .GroupBy(h => parts.PartOf(game.Blocs[h.Bloc].Classes[0]))
            .Select(part => parts.Game([.. classes[part.Key]], [.. part]));
    }

    private (CaptureGame, ImmutableArray<Hurdle>) Game(int[] classes, Hurdle[] target)
    {
        var place = classes.Select((c, i) => (c, i)).ToDictionary(x => x.c, x => x.i);
        var grants = classes.SelectMany(c => _grantsOf[c]).Order().Select(g => _game.Grants[g]).ToList();
        var delegations = _game.Delegations.Where(d => place.ContainsKey(d.Class)).ToList();
        var used = grants
            .SelectMany(g =>
                g.Keys.Where(k => !k.Any(h => IsMet(h, g.Class))).SelectMany(k => k).Select(h => (h.Bloc, ViewOf(h.Bloc, g.Class)))
            )
            .Concat(delegations.Select(d => (Bloc: d.By, FreeSeatScope.Whole)))
            .Concat(target.Select(h => (h.Bloc, FreeSeatScope.Whole)))
            .Distinct()
            .Order()
            .ToList();
        var ownFrom = _game.Own(0);
        // The bloc of a class that is had anyway may be asked for more seats than there are; it then has none left.
        var given = used.Where(u => u.Item1 < ownFrom || IsFree(u.Item1, u.Item1 - ownFrom, u.Item2)).ToList();
        var blocs = given.Select((u, i) => (u, i)).ToDictionary(x => x.u, x => x.i);
        foreach (var own in used.Where(u => !blocs.ContainsKey(u)))
            blocs[own] = given.Count + place[own.Item1 - ownFrom];
        return (
            new CaptureGame(
                [.. classes.Select(c => _game.Classes[c])],
                [.. given.Select(u => new Bloc(_game.Blocs[u.Item1].Name, [.. Left(u.Item1, u.Item2).Select(c => place[c])]))],
                [
                    .. grants.Select(g =>
                        g with
                        {
                            Class = place[g.Class],
                            Keys =
                            [
                                .. g
                                    .Keys.Where(k => !k.Any(h => IsMet(h, g.Class)))
                                    .Select(k =>
                                        k.Select(h => new Hurdle(
                                                blocs[(h.Bloc, ViewOf(h.Bloc, g.Class))],
                                                h.Quota - Free(h.Bloc, ViewOf(h.Bloc, g.Class))
                                            ))
                                            .ToImmutableArray()
                                    ),
                            ],
                        }
                    ),
                ],
                [.. delegations.Select(d => d with { Class = place[d.Class], By = blocs[(d.By, FreeSeatScope.Whole)] })]
            ),
            [.. target.Select(h => new Hurdle(blocs[(h.Bloc, FreeSeatScope.Whole)], h.Quota))]
        );
    }

    // The classes of a bloc that are not had anyway when its decision is asked for.
    private IEnumerable<int> Left(int bloc, FreeSeatScope view) => _game.Blocs[bloc].Classes.Where(c => !IsFree(bloc, c, view));

    private int Free(int bloc, FreeSeatScope view)
    {
        if (!_free.TryGetValue((bloc, view), out var free))
            _free[(bloc, view)] = free = _game.Blocs[bloc].Classes.Where(c => IsFree(bloc, c, view)).Sum(c => _game.Classes[c].Seats);
        return free;
    }

    private bool IsFree(int bloc, int c, FreeSeatScope view) =>
        _had[c] && (view == FreeSeatScope.Below || (view == FreeSeatScope.Inside && _groupOf[c] != _groupOf[_game.Classes.Length + bloc]));

    private FreeSeatScope ViewOf(int bloc, int by) =>
        _groupOf[_game.Classes.Length + bloc] == _groupOf[by] ? FreeSeatScope.Inside : FreeSeatScope.Below;

    private bool IsMet(Hurdle hurdle, int by) => Free(hurdle.Bloc, ViewOf(hurdle.Bloc, by)) >= hurdle.Quota;

    private int Place(int bloc, FreeSeatScope view) => _game.Classes.Length + (2 * bloc) + (view == FreeSeatScope.Inside ? 0 : 1);

    private int PartOf(int place)
    {
        while (_part[place] != place)
            place = _part[place] = _part[_part[place]];
        return place;
    }

    private void Join(int one, int other) => _part[PartOf(other)] = PartOf(one);
}
