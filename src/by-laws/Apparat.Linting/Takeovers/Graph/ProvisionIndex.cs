using System.Collections.Concurrent;

namespace Apparat.Linting;

/// <summary>
/// What the provisions of a charter say of one organ. Each kind of question reads the charter once, when it is first asked, so that asking
/// about every organ takes no longer than the charter is long.
/// </summary>
internal sealed class ProvisionIndex
{
    private readonly InfluenceGraph _graph;
    private readonly Lazy<Dictionary<string, int>> _named;
    private readonly Lazy<Dictionary<Rule, string>> _names;
    private readonly Lazy<ILookup<OrganId, int>> _filling;
    private readonly Lazy<ILookup<OrganId, (string, Rule, Influence)>> _confirming;
    private readonly Lazy<ILookup<OrganId, int>> _replacing;
    private readonly Lazy<ILookup<(OrganId, OrganId), int>> _removing;
    private readonly Lazy<ILookup<OrganId, (string Name, Norm Norm, int Place)>> _norms;
    private readonly Lazy<ILookup<OrganId, (string Name, OrganId Office)>> _sitting;
    private readonly Lazy<ILookup<OrganId, string>> _sittingBy;
    private readonly Lazy<ILookup<OrganId, OrganId>> _offices;
    private readonly ConcurrentDictionary<(Provision, Provision), ILookup<OrganId, Influence>> _holds = new(new ProvisionPairComparer());

    public ProvisionIndex(InfluenceGraph graph)
    {
        _graph = graph;
        _named = new(() =>
        {
            var named = new Dictionary<string, int>();
            for (var i = 0; i < graph.Provisions.Length; i++)
                named.TryAdd(graph.Provisions[i].Name, i);
            return named;
        });
        _names = new(() =>
        {
            var names = new Dictionary<Rule, string>(ReferenceEqualityComparer.Instance);
            foreach (var (name, head) in Sentences())
                names.TryAdd(head, name);
            return names;
        });
        _filling = Rules(rule => rule is SelectionRule s ? s.Fills : graph.HoldsOf(rule).Where(i => i.Hold == Hold.Fill).Select(i => i.To));
        _confirming = new(() =>
            Sentences()
                .Where(p => p.Head is not SelectionRule)
                .SelectMany(p => p.Head.Influences.Where(i => i.Hold == Hold.Confirm).Select(i => (p.Name, p.Head, Influence: i)))
                .ToLookup(c => c.Influence.To, c => c)
        );
        _replacing = Rules(rule =>
            rule is SelectionRule { OnlyVacancies: true } ? rule.Influences.Where(i => i.Hold == Hold.Fill).Select(i => i.To) : []
        );
        _removing = Rules(rule => graph.HoldsOf(rule).Where(i => i.Hold is Hold.Remove or Hold.Expel).Select(i => (i.From, i.To)));
        _norms = new(() =>
            Sentences()
                .SelectMany(p => p.Head.AllNorms.Where(n => n.About is not null).Select(n => (p.Name, Norm: n)))
                .Select((n, place) => (n.Name, n.Norm, place))
                .ToLookup(n => graph.WhoMeets(n.Norm.About!.Value))
        );
        _sitting = new(() =>
            Sentences()
                .Where(p => p.Head is SelectionRule { ByVirtueOf: not null })
                .SelectMany(p =>
                    ((SelectionRule)p.Head).Fills.Select(body => (p.Name, Office: ((SelectionRule)p.Head).ByVirtueOf!.Value, body))
                )
                .ToLookup(x => x.body, x => (x.Name, x.Office))
        );
        _sittingBy = new(() =>
            Sentences()
                .Where(p => p.Head is SelectionRule { ByVirtueOf: not null })
                .ToLookup(p => ((SelectionRule)p.Head).ByVirtueOf!.Value, p => p.Name)
        );
        _offices = new(() => graph.Organs.Where(o => o.OfficeOf is not null).ToLookup(o => o.OfficeOf!.Value, o => o.Id));
    }

    /// <summary>The provision of a name; the first if several have it.</summary>
    /// <exception cref="KeyNotFoundException">There is none.</exception>
    public (string Name, Clause Clause, Rule Head, Provision Provision) this[string name] => _graph.Provisions[_named.Value[name]];

    public string NameOf(Rule rule) => _names.Value[rule];

    /// <summary>The rules that fill an organ, in the order of the document.</summary>
    public IEnumerable<(string Name, Rule Head)> Filling(OrganId organ) => At(_filling.Value[organ]);

    /// <summary>The powers to confirm who comes into an organ.</summary>
    public IEnumerable<(string Name, Rule Head, Influence Influence)> Confirming(OrganId organ) => _confirming.Value[organ];

    /// <summary>The rules by which somebody fills vacancies of an organ.</summary>
    public IEnumerable<(string Name, Rule Head)> Replacing(OrganId organ) => At(_replacing.Value[organ]);

    /// <summary>The rules by which one organ removes from another.</summary>
    public IEnumerable<(string Name, Rule Head)> Removing(OrganId by, OrganId from) => At(_removing.Value[(by, from)]);

    /// <summary>What is laid down about an organ or about a meeting of it alone, with the sentence that does.</summary>
    public IEnumerable<(string Name, Norm Norm, int Place)> NormsAbout(OrganId members) => _norms.Value[members];

    /// <summary>The offices whose holders sit in a body by virtue of them, while some provisions are struck.</summary>
    public IEnumerable<OrganId> Sitting(OrganId body, IReadOnlySet<string> struck) =>
        _sitting.Value[body].Select(s => s.Office).Where(o => _sittingBy.Value[o].Any(name => !struck.Contains(name)));

    /// <summary>The offices that head a body.</summary>
    public IEnumerable<OrganId> Offices(OrganId body) => _offices.Value[body];

    /// <summary>The holds that a rule gives on one organ, those of its tails excluded.</summary>
    public IEnumerable<Influence> HoldsOn(OrganId organ, Rule rule) => On(organ, rule, rule, () => _graph.HoldsOf(rule));

    /// <summary>The holds that a tail of a rule gives on one organ.</summary>
    public IEnumerable<Influence> HoldsOn(OrganId organ, Rule rule, Tail tail) => On(organ, rule, tail, () => tail.InfluencesOn(rule));

    // Only sentences of the charter are asked again and again: their references are made again each time.
    private IEnumerable<Influence> On(OrganId organ, Rule rule, Provision of, Func<IEnumerable<Influence>> all) =>
        _names.Value.ContainsKey(rule)
            ? _holds.GetOrAdd((rule, of), _ => all().ToLookup(i => i.To))[organ]
            : all().Where(i => i.To == organ);

    private IEnumerable<(string Name, Rule Head)> At(IEnumerable<int> places) =>
        places.Select(i => (_graph.Provisions[i].Name, _graph.Provisions[i].Head));

    private IEnumerable<(string Name, Rule Head)> Sentences() =>
        _graph.Provisions.Where(p => p.Provision is Rule).Select(p => (p.Name, p.Head));

    private Lazy<ILookup<TKey, int>> Rules<TKey>(Func<Rule, IEnumerable<TKey>> of) =>
        new(() =>
            Enumerable
                .Range(0, _graph.Provisions.Length)
                .Where(i => _graph.Provisions[i].Provision is Rule)
                .SelectMany(i => of(_graph.Provisions[i].Head).Distinct().Select(key => (key, i)))
                .ToLookup(x => x.key, x => x.i)
        );

    // Words are records: two that say the same are equal, but reading them to find out takes longer than looking again.
    private sealed class ProvisionPairComparer : IEqualityComparer<(Provision, Provision)>
    {
        public bool Equals((Provision, Provision) x, (Provision, Provision) y) =>
            ReferenceEquals(x.Item1, y.Item1) && ReferenceEquals(x.Item2, y.Item2);

        public int GetHashCode((Provision, Provision) obj) =>
            HashCode.Combine(
                System.Runtime.CompilerServices.RuntimeHelpers.GetHashCode(obj.Item1),
                System.Runtime.CompilerServices.RuntimeHelpers.GetHashCode(obj.Item2)
            );
    }
}
