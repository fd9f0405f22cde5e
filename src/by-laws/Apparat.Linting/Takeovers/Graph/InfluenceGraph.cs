namespace Apparat.Linting;

/// <summary>The graph of who has which power over whom under a charter. Lint rules read this, not the sentences.</summary>
internal sealed class InfluenceGraph
{
    private readonly int[] _nodeOf;
    private readonly CharterTieBreakOrder _order;
    private readonly ILookup<OrganId, SelectionRule> _filling;
    private readonly Lazy<
        ImmutableArray<(ImmutableArray<SelectionBreakdown> Rules, ImmutableArray<(string Name, Influence Confirm)> Confirmers)>
    > _selection;
    private readonly Lazy<ILookup<int, InfluenceEdge>> _ordinaryTo;
    private readonly Lazy<ILookup<int, InfluenceEdge>> _from;
    private readonly Lazy<ILookup<int, int>> _near;

    private InfluenceGraph(Charter charter)
    {
        Charter = charter;
        _order = new CharterTieBreakOrder(charter);
        Provisions = [.. ProvisionsWithHeads(_order.Charter)];
        // A body comes before its offices.
        var nodes = Organs.GroupBy(o => BodyOf(charter, o)).Select(n => n.OrderBy(o => o.Id != n.Key).Select(o => o.Id).ToImmutableArray());
        Nodes = [.. nodes.Select((organs, n) => new InfluenceNode(n, charter[organs[0]].Name, organs))];
        _nodeOf = new int[Organs.Length];
        foreach (var node in Nodes)
        {
            foreach (var organ in node.Organs)
                _nodeOf[organ.Index] = node.Index;
        }
        _filling = Provisions
            .Select(p => p.Provision)
            .OfType<SelectionRule>()
            .Where(r => !r.OnlyVacancies)
            .SelectMany(r => r.Fills, (rule, organ) => (rule, organ))
            .ToLookup(x => x.organ, x => x.rule);
        Index = new ProvisionIndex(this);
        Edges = [.. Provisions.SelectMany(EdgesOf)];
        var chosen = Edges.Where(e => IsSelection(e.Hold)).ToLookup(e => e.To);
        Roots = [.. Nodes.Where(n => IsRoot(n, [.. chosen[n.Index]]))];
        _selection = new(() => [.. charter.Organs.Select(o => SelectionFor(o.Id))]);
        _from = new(() => Edges.ToLookup(e => e.From));
        _near = new(() => Edges.SelectMany(e => new[] { (e.From, e.To), (From: e.To, To: e.From) }).ToLookup(e => e.From, e => e.To));
        _ordinaryTo = new(() => OrdinarySelection().ToLookup(e => e.To));
    }

    /// <summary>The charter it was read from.</summary>
    public Charter Charter { get; }

    /// <summary>All organs, in an order that depends neither on the order of lines in a file nor on their names.</summary>
    public ImmutableArray<Organ> Organs => _order.Organs;

    /// <summary>All nodes, in the order in which the clauses first speak of them.</summary>
    public ImmutableArray<InfluenceNode> Nodes { get; }

    /// <summary>All holds, in the order of the clauses' numbers.</summary>
    public ImmutableArray<InfluenceEdge> Edges { get; }

    /// <summary>The holds that a node has, in the order of the document.</summary>
    public IEnumerable<InfluenceEdge> EdgesFrom(int node) => _from.Value[node];

    /// <summary>The nodes that have a hold on a node, or on which it has one.</summary>
    public IEnumerable<int> Neighbours(int node) => _near.Value[node].Distinct();

    /// <summary>The holds by which seats of one organ are ordinarily filled.</summary>
    public IEnumerable<InfluenceEdge> OrdinarySelectionOf(OrganId organ) => OrdinaryTo[this[organ].Index].Where(e => e.Held == organ);

    /// <summary>Nodes that nobody inside fills, lists or confirms: members, branches, owners.</summary>
    public ImmutableArray<InfluenceNode> Roots { get; }

    /// <summary>Every provision under its name, with the rule it belongs to: itself, or the head of a tail.</summary>
    internal ImmutableArray<(string Name, Clause Clause, Rule Head, Provision Provision)> Provisions { get; }

    /// <summary>What the provisions say of one organ, found without reading them all.</summary>
    internal ProvisionIndex Index { get; }

    /// <summary>The holds of <see cref="OrdinarySelection"/> by the node they are on.</summary>
    internal ILookup<int, InfluenceEdge> OrdinaryTo => _ordinaryTo.Value;

    /// <summary>
    /// For each organ the rules that fill it, those for casual vacancies only where there is no other, and the powers that must confirm.
    /// </summary>
    internal ImmutableArray<(
        ImmutableArray<SelectionBreakdown> Rules,
        ImmutableArray<(string Name, Influence Confirm)> Confirmers
    )> Selection => _selection.Value;

    /// <summary>Reads the graph of a charter.</summary>
    public static InfluenceGraph Of(Charter charter) => new InfluenceGraph(charter);

    /// <summary>The node an organ belongs to.</summary>
    public InfluenceNode this[OrganId organ] => Nodes[_nodeOf[organ.Index]];

    /// <summary>The node an organ of that name belongs to.</summary>
    /// <exception cref="KeyNotFoundException">The charter has no such organ.</exception>
    public InfluenceNode this[string organ] =>
        Charter.Organs.FirstOrDefault(o => o.Name == organ) is { } found
            ? this[found.Id]
            : throw new KeyNotFoundException($"There is no organ \"{organ}\".");

    /// <summary>The place of an organ among <see cref="Organs"/>.</summary>
    public int PlaceOf(OrganId organ) => _order.PlaceOf(organ);

    /// <summary>
    /// The holds a rule gives, tails excluded: those of its sentence, and those that follow from what the charter says of the organs. Who admits
    /// to seats fills them, and so does a body of members that admits its own; who chooses holders that serve at pleasure may remove them.
    /// </summary>
    public IEnumerable<Influence> HoldsOf(Rule rule)
    {
        foreach (var influence in rule.Influences.Concat(ThroughHeirs(rule)))
        {
            yield return influence;
            if (influence.Hold == Hold.Fill && !IsCasual(rule) && Charter[influence.To].ServesAtPleasure)
                yield return new Influence(influence.From, influence.To, Hold.Remove, influence.Share, Decides: true);
        }
        // Where somebody else may refuse those admitted, a body does not decide alone who belongs to it.
        if (rule.Tails.Any(t => t.Assent is not null))
            yield break;
        foreach (var admission in rule.Norms.OfType<AdmissionNorm>())
        {
            var members = WhoMeets(admission.Members);
            var own = Actors(admission.By).Where(a => a.Node == _nodeOf[members.Index]).Sum(a => a.Part) > 0.5;
            if (own || Charter[members].Count is null)
                yield return new Influence(own ? members : admission.By, members, Hold.Fill, rule.Share, Decides: true);
        }
    }

    /// <summary>True for the holds that decide who sits: filling, listing, confirming.</summary>
    public static bool IsSelection(Hold hold) => hold is Hold.Fill or Hold.List or Hold.Confirm;

    /// <summary>
    /// The elementary circles of selection: by filling, listing and confirming. A hold of a body on its own head is a circle only if the
    /// head has one on it. Ordered by first node, then by the document. There can be exponentially many, so it stops at a thousand.
    /// </summary>
    public ImmutableArray<Circle> Circles() => CirclesOf(Edges.Where(e => IsSelection(e.Hold)), atMost: 1000);

    /// <summary>
    /// The holds by which seats are ordinarily filled: filling and listing. Rules for casual vacancies
    /// count only where no other rule fills the organ, as in <see cref="SelectionMatrix"/>; nominations beside others are no hold on the list.
    /// </summary>
    public IEnumerable<InfluenceEdge> OrdinarySelection()
    {
        var casual = Provisions.Where(p => IsCasual(p.Head)).Select(p => p.Name).ToHashSet();
        var nominating = Provisions.Where(p => p.Provision is Power).Select(p => p.Name).ToHashSet();
        var ordinary = Provisions
            .Where(p => p.Provision is SelectionRule && !IsCasual(p.Head))
            .SelectMany(p => ((SelectionRule)p.Provision).Fills)
            .ToHashSet();
        return Edges.Where(e =>
            e.Hold is Hold.Fill or Hold.List
            && !(e.Hold == Hold.List && nominating.Contains(e.Provision))
            && !(casual.Contains(e.Provision) && ordinary.Contains(e.Held))
        );
    }

    /// <summary>The elementary circles among some of the graph's edges; see <see cref="Circles"/>.</summary>
    public ImmutableArray<Circle> CirclesOf(IEnumerable<InfluenceEdge> edges, int atMost)
    {
        var selecting = edges.ToList();
        var steps = selecting.Where(e => !IsWithin(e.Holder, e.Held)).ToLookup(e => e.From);
        var inside = selecting.Where(e => IsWithin(e.Holder, e.Held)).ToLookup(e => e.From);
        var circles = ImmutableArray.CreateBuilder<Circle>();
        var path = new List<InfluenceEdge>();
        // Nodes from which no way led on stay out until one of those they waited for is free again (Johnson 1975).
        var (blocked, waiting) = (new HashSet<int>(), new Dictionary<int, HashSet<int>>());
        var starts = selecting.Select(e => e.From).Distinct().Order().ToArray();
        var useful = UsefulFrom(0);
        foreach (var start in starts)
        {
            if (circles.Count >= atMost)
                break;
            var back = inside[start].ToLookup(e => (e.Holder, e.Held));
            foreach (var there in inside[start])
            {
                foreach (var again in back[(there.Held, there.Holder)].Where(b => PlaceOf(there.Held) > PlaceOf(b.Held)))
                {
                    if (circles.Count < atMost)
                        circles.Add(new Circle([there, again]));
                }
            }
            // Only a start that still has a circle among the nodes from it on is worth the walk.
            if (!useful.TryGetValue(start, out var group))
                continue;
            blocked.Clear();
            waiting.Clear();
            Walk(start, start, group);
            useful = UsefulFrom(start + 1);
        }
        return circles.ToImmutable();

        // Nodes not before the first that lie on a circle among themselves, with their group.
        Dictionary<int, HashSet<int>> UsefulFrom(int first)
        {
            var at = starts.Where(n => n >= first).ToArray();
            var place = at.Select((node, i) => (node, i)).ToDictionary(x => x.node, x => x.i);
            return StronglyConnectedGroups
                .Of(at.Length, i => [.. steps[at[i]].Where(s => place.ContainsKey(s.To)).Select(s => place[s.To])])
                .Where(g => g.Length > 1 || steps[at[g[0]]].Any(s => s.To == at[g[0]]))
                .Select(g => g.Select(i => at[i]).ToHashSet())
                .SelectMany(g => g, (g, node) => (g, node))
                .ToDictionary(x => x.node, x => x.g);
        }

        bool Walk(int start, int node, HashSet<int> group)
        {
            var closed = false;
            blocked.Add(node);
            foreach (var step in steps[node])
            {
                if (circles.Count >= atMost)
                    break;
                path.Add(step);
                if (step.To == start)
                {
                    circles.Add(new Circle([.. path]));
                    closed = true;
                }
                else if (group.Contains(step.To) && !blocked.Contains(step.To))
                    closed |= Walk(start, step.To, group);
                path.RemoveAt(path.Count - 1);
            }
            if (closed)
                Free(node);
            else
            {
                foreach (var step in steps[node].Where(s => group.Contains(s.To)))
                    (waiting.TryGetValue(step.To, out var there) ? there : waiting[step.To] = []).Add(node);
            }
            return closed;
        }

        void Free(int node)
        {
            var free = new Stack<int>([node]);
            while (free.TryPop(out var next))
            {
                blocked.Remove(next);
                if (waiting.Remove(next, out var others))
                {
                    foreach (var other in others.Where(blocked.Contains))
                        free.Push(other);
                }
            }
        }
    }

    /// <summary>True if one of two organs is an office and the other the body it heads.</summary>
    public bool IsWithin(OrganId one, OrganId other) => one != other && (Charter[one].OfficeOf == other || Charter[other].OfficeOf == one);

    /// <summary>Who comes to a meeting that is made up of one organ alone, as an annual meeting is of the members; else the organ itself.</summary>
    public OrganId WhoMeets(OrganId organ)
    {
        while (Charter[organ].Joins is [var only])
            organ = only;
        return organ;
    }

    /// <summary>The nodes that have a say when an organ acts, with the part of each, summing to 1: by seats for a joint meeting.</summary>
    internal IEnumerable<(int Node, double Part)> Actors(OrganId organ)
    {
        if (!IsJoint(organ))
            return [(_nodeOf[organ.Index], 1.0)];
        var parts = Charter[organ].Joins;
        double seats = parts.Sum(SizeOf);
        return parts.SelectMany(p => Actors(p).Select(a => (a.Node, a.Part * SizeOf(p) / seats)));
    }

    // The body that chooses a chair-elect chooses the next chair, however many offices lie between.
    private IEnumerable<Influence> ThroughHeirs(Rule rule)
    {
        if (rule is not SelectionRule { OnlyVacancies: false } || rule.NormOf<SuccessionNorm>() is not { } succession)
            yield break;
        var seen = new HashSet<OrganId>();
        for (var step = succession; step is not null && seen.Add(step.Heir); )
        {
            var heir = step.Heir;
            foreach (var hold in _filling[heir].SelectMany(r => r.Influences).Where(i => i.Hold == Hold.Fill && i.To == heir))
                yield return hold with
                {
                    To = succession.Office,
                    Share = rule.Share,
                };
            step = _filling[heir].SelectMany(r => r.Norms).OfType<SuccessionNorm>().FirstOrDefault();
        }
    }

    private int SizeOf(OrganId organ) => IsJoint(organ) ? Charter[organ].Joins.Sum(SizeOf) : Charter[organ].Voters;

    internal bool IsJoint(OrganId organ) => !Charter[organ].Joins.IsEmpty;

    // A body whose head it chooses, but which nobody chooses, is a root; one that chooses its head and is chosen by that head is closed.
    private bool IsRoot(InfluenceNode node, List<InfluenceEdge> holds)
    {
        if (node.Organs.All(IsJoint) || node.Organs.Any(Charter.HasParts) || !holds.TrueForAll(e => IsWithin(e.Holder, e.Held)))
            return false;
        var held = holds.Select(e => e.Held).ToHashSet();
        return !node.Organs.All(held.Contains);
    }

    private static bool IsCasual(Rule rule) => rule is SelectionRule { OnlyVacancies: true };

    private static OrganId BodyOf(Charter charter, Organ organ)
    {
        for (var i = 0; organ.OfficeOf is { } body && i < charter.Organs.Length; i++)
            organ = charter[body];
        return organ.Id;
    }

    private static IEnumerable<(string, Clause, Rule, Provision)> ProvisionsWithHeads(Charter charter)
    {
        Rule? head = null;
        foreach (var (name, clause, provision) in charter.Provisions)
        {
            head = provision as Rule ?? head;
            yield return (name, clause, head!, provision);
        }
    }

    private (ImmutableArray<SelectionBreakdown>, ImmutableArray<(string, Influence)>) SelectionFor(OrganId organ)
    {
        var rules = Index.Filling(organ).ToList();
        if (rules.Exists(r => !IsCasual(r.Head)))
            rules.RemoveAll(r => IsCasual(r.Head));
        return (
            [.. rules.Select(r => SelectionBreakdown.Of(Index, r.Name, r.Head, organ))],
            [.. Index.Confirming(organ).Select(c => (c.Name, c.Influence))]
        );
    }

    private IEnumerable<InfluenceEdge> EdgesOf((string Name, Clause Clause, Rule Head, Provision Provision) item)
    {
        var influences = item.Provision is Tail tail ? tail.InfluencesOn(item.Head) : HoldsOf(item.Head);
        foreach (var i in influences)
        {
            foreach (var (from, part) in Actors(i.From))
            {
                foreach (var (to, _) in Actors(i.To))
                    yield return new InfluenceEdge(from, to, i.From, i.To, i.Hold, i.Share, i.Decides, item.Clause.Id, item.Name, part);
            }
        }
    }
}
