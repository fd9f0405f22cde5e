namespace Apparat.Linting;

/// <summary>Seats that are alike: the ordinary seats of a body, an office, the members of an association.</summary>
/// <param name="Name">What they are seats of.</param>
/// <param name="Seats">How many there are.</param>
/// <param name="Organ">The organ they belong to; null if made by hand.</param>
/// <param name="Obtainable">False if a captor cannot start from them.</param>
/// <param name="Holder">Who casts them, if they are votes that an organ holds in another; null for seats.</param>
public sealed record SeatClass(string Name, int Seats, OrganId? Organ = null, bool Obtainable = true, OrganId? Holder = null)
{
    /// <summary>The further seats of the same body that go with an office, and so are classes of their own.</summary>
    internal int ByOffice { get; init; }

    /// <summary>The size of the body as its rules give it.</summary>
    internal int BodySize => Seats + ByOffice;
}

/// <summary>Seats that count together: a body with the offices that head it, a joint meeting.</summary>
/// <param name="Name">The name of the organ.</param>
/// <param name="Classes">The classes of seats counted, by index.</param>
internal sealed record Bloc(string Name, ImmutableArray<int> Classes);

/// <summary>The number of seats in a bloc that is enough to act in its name.</summary>
internal readonly record struct Hurdle(int Bloc, int Quota);

/// <summary>Seats that a captor gains once all conditions (keys) hold. A key holds when any one of its hurdles is met.</summary>
/// <param name="Class">The class handed over.</param>
/// <param name="Seats">How many of its seats.</param>
/// <param name="Keys">All are needed; any hurdle of a key is enough for it.</param>
/// <param name="Provision">By what.</param>
internal sealed record Grant(int Class, int Seats, ImmutableArray<ImmutableArray<Hurdle>> Keys, string Provision);

/// <summary>Seats of a class chosen part by part by the single members of a bloc: each held seat there brings its part here, rounded down.</summary>
internal sealed record Delegation(int Class, int By, int Seats, string Provision);

/// <summary>
/// A charter as a captor sees it: which seats give control of which other seats. It asks whether a power decides, never how often it is
/// used. A body acts by its majority. Where it appoints without a vote, anyone who may act for it is enough. An office that heads a body
/// has no more than its own clauses give it. Votes that an organ holds in a body are cast there by those who can make that organ act;
/// only the dispersed ones can be started from.
/// </summary>
internal sealed class CaptureGame
{
    private const int DeepestReference = 4;

    /// <summary>A game made by hand; a single-class bloc is added for each class, in order, after the given ones.</summary>
    public CaptureGame(
        ImmutableArray<SeatClass> classes,
        ImmutableArray<Bloc> blocs,
        ImmutableArray<Grant> grants,
        ImmutableArray<Delegation> delegations
    )
    {
        Classes = classes;
        _firstOwn = blocs.Length;
        Blocs = [.. blocs, .. classes.Select((c, i) => new Bloc(c.Name, [i]))];
        Grants = grants;
        Delegations = delegations;
        _places = new(() => Classes.Select((c, i) => (c, i)).DistinctBy(x => x.c).ToDictionary(x => x.c, x => x.i));
        _named = new(() => Blocs.Select((b, i) => (b.Name, i)).DistinctBy(x => x.Name).ToDictionary(x => x.Name, x => x.i));
        _grantsOf = new(() => Enumerable.Range(0, Grants.Length).ToLookup(g => Grants[g].Class));
        _blocsOf = new(() =>
            Enumerable.Range(0, Blocs.Length).SelectMany(b => Blocs[b].Classes.Select(c => (c, b))).ToLookup(x => x.c, x => x.b)
        );
        _waiting = new(() =>
            Grants.SelectMany((g, i) => g.Keys.SelectMany(k => k).Select(h => (h.Bloc, i)).Distinct()).ToLookup(x => x.Bloc, x => x.i)
        );
        _seatsOf = new(() => Enumerable.Range(0, Classes.Length).ToLookup(c => Classes[c].Organ));
        _grantable = new int[classes.Length];
        foreach (var same in grants.GroupBy(g => (g.Class, g.Provision)))
            _grantable[same.Key.Class] += same.Max(g => g.Seats);
        foreach (var d in delegations)
            _grantable[d.Class] += d.Seats;
    }

    private readonly int _firstOwn;
    private readonly int[] _grantable;
    private readonly Lazy<Dictionary<SeatClass, int>> _places;
    private readonly Lazy<Dictionary<string, int>> _named;
    private readonly Lazy<ILookup<int, int>> _grantsOf;
    private readonly Lazy<ILookup<int, int>> _blocsOf;
    private readonly Lazy<ILookup<int, int>> _waiting;
    private readonly Lazy<ILookup<OrganId?, int>> _seatsOf;

    /// <summary>All classes of seats.</summary>
    public ImmutableArray<SeatClass> Classes { get; }

    /// <summary>All blocs; the last ones are the classes taken singly.</summary>
    public ImmutableArray<Bloc> Blocs { get; }

    /// <summary>What is handed over whole.</summary>
    public ImmutableArray<Grant> Grants { get; }

    /// <summary>What is handed over part by part.</summary>
    public ImmutableArray<Delegation> Delegations { get; }

    /// <summary>Seats of all classes together.</summary>
    public int Seats => Classes.Sum(c => c.Seats);

    /// <summary>The first class like this one.</summary>
    internal int PlaceOf(SeatClass seats) => _places.Value[seats];

    internal int BlocNamed(string name) => _named.Value[name];

    /// <summary>The grants of a class, by index.</summary>
    internal IEnumerable<int> GrantsOf(int @class) => _grantsOf.Value[@class];

    /// <summary>The grants for which seats of a class count.</summary>
    internal IEnumerable<int> GrantsNeeding(int @class) => _blocsOf.Value[@class].SelectMany(b => _waiting.Value[b]);

    /// <summary>The blocs in which seats of a class count; those of the organs come first, in the order of the charter.</summary>
    internal IEnumerable<int> BlocsOf(int @class) => _blocsOf.Value[@class];

    /// <summary>The classes of an organ's seats and votes.</summary>
    internal IEnumerable<int> SeatsOf(OrganId organ) => _seatsOf.Value[organ];

    /// <summary>The bloc of one class alone.</summary>
    public int Own(int @class) => _firstOwn + @class;

    /// <summary>Seats of a bloc.</summary>
    public int Size(int bloc) => Blocs[bloc].Classes.Sum(c => Classes[c].Seats);

    /// <summary>How many seats of a class somebody inside can hand over at most; 0 for the seats of a root.</summary>
    public int Grantable(int @class) => Math.Min(Classes[@class].Seats, _grantable[@class]);

    /// <summary>Being able to fill every seat that somebody inside can fill, or only those of some organs.</summary>
    public ImmutableArray<Hurdle> FillAll(Func<SeatClass, bool>? of = null) =>
        [
            .. Enumerable
                .Range(0, Classes.Length)
                .Where(c => Classes[c].Holder is null && (of is null || of(Classes[c])) && Grantable(c) > 0)
                .Select(c => new Hurdle(Own(c), Grantable(c))),
        ];

    /// <summary>Reads the game of a charter, with some of its provisions struck: their references decide instead.</summary>
    /// <param name="graph">The charter's influences.</param>
    /// <param name="struck">Names of provisions struck.</param>
    /// <param name="mean">Values of the numbers of members and turnouts; null for the means of their priors.</param>
    public static CaptureGame Of(
        InfluenceGraph graph,
        IReadOnlySet<string>? struck = null,
        Func<Parameter, double>? mean = null,
        IReadOnlySet<int>? about = null
    ) => new GameBuilder(graph, struck ?? ImmutableHashSet<string>.Empty, mean ?? (p => p.Prior.Mean), about).Game();

    private sealed class GameBuilder
    {
        private readonly InfluenceGraph _graph;
        private readonly IReadOnlySet<string> _struck;
        private readonly Func<Parameter, double> _mean;
        private readonly List<SeatClass> _classes = [];
        private readonly List<Bloc> _blocs = [];
        private readonly List<Grant> _grants = [];
        private readonly List<Delegation> _delegations = [];
        private readonly List<(int Class, OrganId Holder, string Provision)> _holdings = [];
        private readonly Organ[] _organs;
        private readonly Dictionary<OrganId, int> _classOf = [];
        private readonly Dictionary<OrganId, int> _blocOf = [];

        public GameBuilder(InfluenceGraph graph, IReadOnlySet<string> struck, Func<Parameter, double> mean, IReadOnlySet<int>? about)
        {
            _graph = graph;
            _struck = struck;
            _mean = mean;
            _organs = about is null
                ? [.. graph.Organs]
                : [.. Bearing(about).Select(o => graph.Charter.Organs[o]).OrderBy(o => graph.PlaceOf(o.Id))];
            foreach (var organ in _organs.Where(o => o.Joins.IsEmpty))
            {
                _classOf[organ.Id] = _classes.Count;
                var byOffice = Brought(organ.Id).Sum(o => Size(graph.Charter[o]));
                _classes.Add(new SeatClass(organ.Name, Size(organ) - byOffice, organ.Id) { ByOffice = byOffice });
            }
            var held = _organs.Where(o => o.Joins.IsEmpty).SelectMany(Held).OrderBy(h => h.Place).ToList();
            foreach (var (votes, _, _) in held)
            {
                var body = _classOf[votes.Organ!.Value];
                _classes[body] = _classes[body] with { Seats = _classes[body].Seats - votes.Seats };
            }
            for (var c = 0; c < _classes.Count; c++)
                _classes[c] = _classes[c] with { Seats = Math.Max(0, _classes[c].Seats) };
            // Votes held in a body come after all seats, in the order of the clauses.
            var heldIn = Enumerable.Range(0, held.Count).ToLookup(i => held[i].Votes.Organ, i => _classes.Count + i);
            foreach (var organ in _organs)
            {
                _blocOf[organ.Id] = _blocs.Count;
                _blocs.Add(new Bloc(organ.Name, [.. Members(organ.Id).Concat(heldIn[graph.WhoMeets(organ.Id)]).Distinct().Order()]));
            }
            foreach (var (votes, provision, _) in held)
            {
                _holdings.Add((_classes.Count, votes.Holder!.Value, provision));
                _classes.Add(votes);
            }

            IEnumerable<int> Members(OrganId id) =>
                graph.Charter[id].Joins is { IsEmpty: false } parts
                    ? parts.SelectMany(Members)
                    : Brought(id).Where(o => graph.Charter[o].Joins.IsEmpty).Select(o => _classOf[o]).Prepend(_classOf[id]);
        }

        public CaptureGame Game()
        {
            foreach (var organ in _organs.Where(o => o.Joins.IsEmpty))
            {
                Fill(organ);
                Replace(organ);
            }
            foreach (var (votes, holder, provision) in _holdings)
                _grants.Add(new Grant(votes, _classes[votes].Seats, [Naming(holder)], provision));
            return new CaptureGame([.. _classes], [.. _blocs], [.. _grants], [.. _delegations]);
        }

        // The organs of some nodes with all who have a say in who sits there, and in who sits with those.
        private HashSet<int> Bearing(IReadOnlySet<int> nodes)
        {
            var found = new HashSet<int>();
            var open = new Stack<OrganId>(nodes.SelectMany(n => _graph.Nodes[n].Organs));
            while (open.TryPop(out var organ))
            {
                if (!found.Add(organ.Index))
                    continue;
                foreach (var other in SayIn(organ).Concat(_graph[organ].Organs).Concat(_graph.Charter[organ].Joins))
                    open.Push(other);
            }
            return found;
        }

        private IEnumerable<OrganId> SayIn(OrganId organ) =>
            _graph
                .Index.Filling(organ)
                .Select(r => r.Head)
                .SelectMany(WithReferences)
                .SelectMany(r => _graph.Index.HoldsOn(organ, r).Concat(r.Tails.SelectMany(t => _graph.Index.HoldsOn(organ, r, t))))
                .Concat(_graph.Index.Confirming(organ).Select(c => c.Influence))
                .SelectMany(i => ActingFor(i.From).Prepend(i.From))
                .Concat(_graph.Index.Sitting(organ, _struck))
                .Concat(Referendums(organ).Select(r => r.Decider!.Value))
                .Concat(_graph.Index.NormsAbout(_graph.WhoMeets(organ)).Select(n => n.Norm).OfType<HoldingNorm>().Select(h => h.Holder));

        private static IEnumerable<Rule> WithReferences(Rule rule)
        {
            var at = rule;
            for (var depth = 0; depth <= DeepestReference && at is not null; depth++)
            {
                yield return at;
                at = at.Alternatives.FirstOrDefault()?.Rule;
            }
        }

        // People who sit in a body because of another post: its chair and its ex officio members.
        private IEnumerable<OrganId> Brought(OrganId body) => Offices(body).Concat(_graph.Index.Sitting(body, _struck));

        private IEnumerable<OrganId> Offices(OrganId body) => _graph.Index.Offices(body);

        // Parts that are no whole number of votes are rounded down: a body has as many votes as seats or members.
        private IEnumerable<(SeatClass Votes, string Provision, int Place)> Held(Organ of)
        {
            foreach (var (name, norm, place) in _graph.Index.NormsAbout(of.Id))
            {
                if (norm is not HoldingNorm holding || _struck.Contains(name))
                    continue;
                var n = holding.Of(Size(of));
                if (n > 0)
                    yield return (
                        new SeatClass(
                            $"votes of {_graph.Charter[holding.Holder].Name} in {of.Name}",
                            n,
                            of.Id,
                            Obtainable: false,
                            holding.Holder
                        ),
                        name,
                        place
                    );
            }
        }

        private int Size(Organ organ) => organ.Count is { } count ? Math.Max(1, (int)Math.Round(_mean(count))) : organ.Seats;

        private void Fill(Organ organ)
        {
            var rules = RulesFor(organ.Id).ToList();
            if (rules.Count == 0)
                return;
            // The seat of an office that no rule fills is filled with those of its body.
            var filled = Offices(organ.Id).Where(o => !RulesFor(o).Any()).Select(o => _classOf[o]).Prepend(_classOf[organ.Id]).ToList();
            foreach (var c in filled)
            {
                var seats = _classes[c].Seats;
                for (var i = 0; i < rules.Count; i++)
                    Add(rules[i].Name, rules[i].Rule, organ.Id, c, ((i + 1) * seats / rules.Count) - (i * seats / rules.Count));
            }
        }

        // Who may remove and also fills the seats that fall empty need not wait for an election.
        private void Replace(Organ organ)
        {
            foreach (var (name, casual) in _graph.Index.Replacing(organ.Id))
            {
                if (_struck.Contains(name))
                    continue;
                foreach (var fill in _graph.Index.HoldsOn(organ.Id, casual).Where(i => i.Hold == Hold.Fill))
                {
                    foreach (var (removing, removal) in _graph.Index.Removing(fill.From, organ.Id))
                    {
                        if (_struck.Contains(removing))
                            continue;
                        ImmutableArray<ImmutableArray<Hurdle>> keys =
                        [
                            Voting(casual, fill.From),
                            Voting(removal, fill.From, Recused(removal, fill.From, organ)),
                            .. Referendums(fill.From).Select(Surviving),
                        ];
                        _grants.Add(new Grant(_classOf[organ.Id], _classes[_classOf[organ.Id]].Seats, keys, name));
                    }
                }
            }
        }

        private IEnumerable<(string Name, Rule Rule)> RulesFor(OrganId organ) =>
            _graph
                .Index.Filling(organ)
                .Where(r => r.Head is not SelectionRule { OnlyVacancies: true })
                .Select(r => InForce(r.Name, r.Head, 0));

        // What a struck provision is replaced by; a reference without a rule hands nothing over.
        private (string Name, Rule Rule) InForce(string name, Rule rule, int depth) =>
            _struck.Contains(name) && depth < DeepestReference && rule.Alternatives.FirstOrDefault()?.Rule is { } reference
                ? InForce(name + "/otherwise", reference, depth + 1)
                : (name, rule);

        private void Add(string name, Rule rule, OrganId organ, int @class, int seats)
        {
            if (seats == 0 || _struck.Contains(name))
                return;
            var tails = rule.Tails.Where(t => !_struck.Contains($"{name}/{Charter.TailName(t)}")).ToList();
            var confirming = Confirming(rule, tails, organ).ToList();
            if (rule is SelectionRule { EachFillsAPart: true })
            {
                foreach (var fill in _graph.Index.HoldsOn(organ, rule).Where(i => i.Hold == Hold.Fill))
                    _delegations.Add(new Delegation(@class, _blocOf[fill.From], seats, name));
                return;
            }
            foreach (var list in tails.SelectMany(t => _graph.Index.HoldsOn(organ, rule, t)).Where(i => i.Hold == Hold.List && i.Decides))
                _grants.Add(new Grant(@class, seats, [Naming(list.From), .. confirming], name));
            foreach (var fill in _graph.Index.HoldsOn(organ, rule).Where(i => i.Hold == Hold.Fill))
            {
                if (!fill.Decides && !rule.Tails.Any(t => t.InfluencesOn(rule).Any(i => i.Hold == Hold.Confirm)))
                    continue;
                var key = rule is SelectionRule s && s.Electors != fill.From ? Naming(fill.From) : Voting(rule, fill.From);
                _grants.Add(new Grant(@class, seats, [key, .. confirming], name));
            }
        }

        private IEnumerable<ImmutableArray<Hurdle>> Confirming(Rule rule, List<Tail> tails, OrganId organ)
        {
            foreach (var consent in tails.SelectMany(t => _graph.Index.HoldsOn(organ, rule, t)).Where(i => i.Hold == Hold.Confirm))
                yield return [new Hurdle(_blocOf[consent.From], Quota(consent.From, Majority.Simple))];
            foreach (var (name, head, influence) in _graph.Index.Confirming(organ))
            {
                if (!_struck.Contains(name))
                    yield return Voting(head, influence.From);
            }
        }

        private ImmutableArray<Hurdle> Naming(OrganId by) =>
            [.. ActingFor(by).Prepend(by).Select(o => new Hurdle(_blocOf[o], Quota(o, Majority.Simple)))];

        // What must be confirmed afterwards is not done in another's place for good.
        private IEnumerable<OrganId> ActingFor(OrganId principal) =>
            NormsOn(principal).Select(n => n.Norm).OfType<ActingNorm>().Where(a => a.For == principal && a.Until is null).Select(a => a.By);

        private ImmutableArray<Hurdle> Voting(Rule rule, OrganId by, int recused = 0) =>
            [new Hurdle(_blocOf[by], Quota(by, rule.By(by).Majority, rule, recused))];

        // People are removed one by one, so one vote is missing each time.
        private int Recused(Rule removal, OrganId by, Organ from) =>
            _blocs[_blocOf[by]].Classes.Contains(_classOf[from.Id]) && RecusalNorm.Binds(removal, NormsOn(by).Select(n => n.Norm)) ? 1 : 0;

        private IEnumerable<Rule> Referendums(OrganId over) =>
            NormsOn(over).Where(n => n.Norm is ReferendumNorm).Select(n => _graph.Index[n.Name].Head);

        private ImmutableArray<Hurdle> Surviving(Rule referendum)
        {
            var voters = referendum.Decider!.Value;
            return [new Hurdle(_blocOf[voters], Quota(voters, referendum.By(voters).Majority.Blocking()))];
        }

        private IEnumerable<(string Name, Norm Norm, int Place)> NormsOn(OrganId organ) =>
            _graph.Index.NormsAbout(_graph.WhoMeets(organ)).Where(n => !_struck.Contains(n.Name));

        // Of a body of members only those count who turn up; others vote by the seats of the bloc.
        private int Quota(OrganId by, Majority majority, Rule? rule = null, int recused = 0) =>
            _graph.Charter[_graph.WhoMeets(by)].Count is null
                ? majority.Needed(Math.Max(1, _blocs[_blocOf[by]].Classes.Sum(c => _classes[c].Seats) - recused))
                : MemberMeeting.Of(_graph, by, majority, _mean, _struck).Under(rule).Insiders ?? int.MaxValue;
    }
}
