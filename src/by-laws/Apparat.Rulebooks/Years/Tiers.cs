namespace Apparat.Rulebooks;

/// <summary>The bodies of some rules as the count of years takes them. Each is worked out once.</summary>
internal sealed class Tiers(Organisation rules)
{
    private readonly Dictionary<string, Tier?> _known = [];

    /// <summary>The rows as they were read, each with its own certainty.</summary>
    public Rulebook Read => rules.Book;

    /// <summary>The rows if every guess is right.</summary>
    public Rulebook Book => rules.Chain.Likely.Book;

    public Tier this[string id] => Find(id)!;

    /// <summary>Whether the user has given the size of a body beside the rules.</summary>
    public bool IsSizeGiven(string id) => rules.Facts.Seats.ContainsKey(id);

    /// <summary>A body and all that have a hand in its seats, as far back as a holder, in the order of the arrows.</summary>
    public List<Tier> Behind(string body, string holder)
    {
        var (order, seen) = (new List<Tier>(), new HashSet<string> { holder });
        Visit(body);
        return order;

        void Visit(string id)
        {
            if (seen.Count > ChooserGraph.MostBodies || Book.IsElectorate(id) || !seen.Add(id))
                return;
            foreach (var source in this[id].Sources)
                Visit(source);
            order.Add(this[id]);
        }
    }

    // Null while a body is being worked out, so that two sizes cannot wait for each other.
    private Tier? Find(string id) => _known.TryAdd(id, null) ? _known[id] = new(id, rules, StatedSizeOf) : _known[id];

    private int? StatedSizeOf(string id) => !Book.IsElectorate(id) && Find(id) is { IsSizeAssumed: false } tier ? tier.Body.Size : null;
}
