namespace Apparat.Rulebooks;

/// <summary>The governing body, every body that has a link to it, and so on.</summary>
internal sealed class ChooserGraph
{
    /// <summary>The search starts once from each body, so its cost grows with the cube of their number.</summary>
    public const int MostBodies = 60;

    private readonly OrderedDictionary<string, ChosenBody> _bodies = [];
    private readonly ILookup<string, ChosenBody> _linkedFrom;

    public ChooserGraph(Rulebook book)
    {
        _bodies[BodyIds.Board] = new(BodyIds.Board, book);
        for (var at = 0; at < _bodies.Count; at++)
        {
            foreach (var link in _bodies.GetAt(at).Value.Links.TakeWhile(_ => !IsTooLarge))
            {
                if (!link.IsFromUnknown && link.From != BodyIds.Automatic && !_bodies.ContainsKey(link.From))
                    _bodies[link.From] = new(link.From, book);
            }
        }

        _linkedFrom = Bodies
            .SelectMany(body => body.Links.DistinctBy(link => link.From))
            .ToLookup(link => link.From, link => this[link.To]);
    }

    /// <summary>The nearest to the governing body first.</summary>
    public IEnumerable<ChosenBody> Bodies => _bodies.Values;

    /// <summary>If so, it is not complete.</summary>
    public bool IsTooLarge => _bodies.Count > MostBodies;

    public ChosenBody this[string id] => _bodies[id];

    /// <summary>Adds to some bodies all that they hold, until nothing changes.</summary>
    public HeldBodies ReachOf(string[] start, bool mustBeSure)
    {
        var (side, held, waiting) = (start.ToHashSet(), new Dictionary<string, BodyHold>(), new Queue<string>(start));
        while (waiting.TryDequeue(out var next))
        {
            foreach (var body in _linkedFrom[next])
            {
                if (held.ContainsKey(body.Id) || body.HeldBy(side, mustBeSure) is not { } holding)
                    continue;
                held[body.Id] = holding;
                if (side.Add(body.Id))
                    waiting.Enqueue(body.Id);
            }
        }

        return new(start, held);
    }
}
