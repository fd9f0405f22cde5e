namespace Apparat.Linting;

/// <summary>Who holds which part of whose votes.</summary>
internal sealed class VoteHoldings
{
    private readonly Dictionary<(OrganId Holder, OrganId Body), Fraction> _parts = [];
    private readonly ILookup<OrganId, (OrganId Body, Fraction Part)> _heldBy;
    private readonly ILookup<OrganId, (OrganId Holder, Fraction Part)> _holdersOf;

    private VoteHoldings(Charter charter)
    {
        Charter = charter;
        Order = new CharterTieBreakOrder(charter);
        foreach (var (_, norm) in charter.Norms)
        {
            if (norm is not HoldingNorm h)
                continue;
            var key = (h.Holder, h.Body);
            _parts[key] = _parts.GetValueOrDefault(key) + PartOf(h.Votes, charter[h.Body]);
        }
        Bodies = [.. _parts.Keys.Select(k => k.Body).Distinct().OrderBy(Order.PlaceOf)];
        Organs = [.. _parts.Keys.SelectMany(k => new[] { k.Holder, k.Body }).Distinct().OrderBy(Order.PlaceOf)];
        var held = _parts
            .Where(p => !p.Value.IsZero)
            .OrderBy(p => Order.PlaceOf(p.Key.Holder))
            .ThenBy(p => Order.PlaceOf(p.Key.Body))
            .ToList();
        _heldBy = held.ToLookup(p => p.Key.Holder, p => (p.Key.Body, p.Value));
        _holdersOf = held.ToLookup(p => p.Key.Body, p => (p.Key.Holder, p.Value));
    }

    /// <summary>The charter they are written in.</summary>
    public Charter Charter { get; }

    /// <summary>The order in which organs are looked at.</summary>
    internal CharterTieBreakOrder Order { get; }

    /// <summary>Bodies whose votes are held, in the order of the charter.</summary>
    public ImmutableArray<OrganId> Bodies { get; }

    /// <summary>Those bodies and all who hold votes.</summary>
    public ImmutableArray<OrganId> Organs { get; }

    /// <summary>The part of a body's votes that a holder casts by itself, in [0,1].</summary>
    public Fraction this[OrganId holder, OrganId body] => _parts.GetValueOrDefault((holder, body));

    /// <summary>The part of a body's votes that nobody named holds.</summary>
    public Fraction Dispersed(OrganId body) => Fraction.Of(1) - Given(body);

    /// <summary>Those who hold votes of a body, in the order of the charter, with the part of each.</summary>
    public IEnumerable<(OrganId Holder, Fraction Part)> HoldersOf(OrganId body) => _holdersOf[body];

    /// <summary>The bodies of which an organ holds votes, in the order of the charter, with the part it holds.</summary>
    public IEnumerable<(OrganId Body, Fraction Part)> HeldBy(OrganId holder) => _heldBy[holder];

    /// <summary>Reads the holdings of a charter.</summary>
    /// <exception cref="ArgumentException">More than all votes of a body are given away.</exception>
    public static VoteHoldings Of(Charter charter)
    {
        var holdings = new VoteHoldings(charter);
        return holdings.Exceeded is { } body
            ? throw new ArgumentException(
                $"{charter[body].Name}: the clauses give away {holdings.Given(body)} of its votes, more than there are. Numbers of votes are parts of its votes ({charter[body].Voters})."
            )
            : holdings;
    }

    /// <summary>The same; null where more than all votes of a body are given away.</summary>
    public static VoteHoldings? OrNull(Charter charter)
    {
        var holdings = new VoteHoldings(charter);
        return holdings.Exceeded is not null ? null : holdings;
    }

    /// <summary>Groups of bodies that hold votes of one another in a circle, a body that holds its own among them.</summary>
    public ImmutableArray<ImmutableArray<OrganId>> Circles()
    {
        var place = Organs.Select((o, i) => (o, i)).ToDictionary(x => x.o, x => x.i);
        return
        [
            .. StronglyConnectedGroups
                .Of(Organs.Length, i => [.. HeldBy(Organs[i]).Select(h => place[h.Body])])
                .Where(g => g.Length > 1 || HeldBy(Organs[g[0]]).Any(h => h.Body == Organs[g[0]]))
                .OrderBy(g => g[0])
                .Select(g => g.Select(i => Organs[i]).ToImmutableArray()),
        ];
    }

    private OrganId? Exceeded => Bodies.Where(b => Given(b) > Fraction.Of(1)).Select(b => (OrganId?)b).FirstOrDefault();

    private Fraction Given(OrganId body) => HoldersOf(body).Aggregate(default(Fraction), (sum, h) => sum + h.Part);

    // A number of votes is out of as many as the body has seats or members.
    private static Fraction PartOf(Quantity votes, Organ body) =>
        votes.IsShare ? new Fraction(votes.Number, votes.OutOf) : new Fraction(votes.Number, Math.Max(1, body.Voters));
}
