namespace Apparat.Linting;

/// <summary>A charter as rules see it: its graph, its sentences, and the analyses that several rules share, each worked out once when asked for.</summary>
internal sealed class LintContext
{
    // What each search of captures may take in any case.
    private const long LeastWork = 200_000;

    private readonly Func<string, string> _wording;
    private readonly Lazy<LoopGains> _gains;
    private readonly Lazy<ImmutableArray<InfluenceEdge>> _ordinary;
    private readonly Lazy<CaptureGame> _game;
    private readonly Lazy<ImmutableArray<(string Name, Clause Clause, Rule Rule)>> _rules;
    private readonly Lazy<ImmutableArray<(string Name, Rule Rule, Norm Norm)>> _norms;
    private readonly Lazy<ILookup<OrganId, (string Name, Clause Clause, Rule Rule)>> _acting;
    private readonly Lazy<ILookup<OrganId, (InfluenceEdge Edge, int Place)>> _removing;
    private readonly Lazy<ILookup<int, (InfluenceEdge Edge, int Place)>> _removingAt;
    private readonly Lazy<ILookup<OrganId, OrganId>> _removed;
    private readonly Lazy<ILookup<(int From, int To), InfluenceEdge>> _ordinaryBetween;
    private readonly Lazy<ILookup<int, InfluenceEdge>> _judging;
    private readonly Lazy<ILookup<OrganId, InfluenceEdge>> _judged;
    private readonly Lazy<ILookup<OrganId, OrganId>> _dependent;
    private readonly Lazy<ILookup<OrganId, (string Name, Majority Majority)>> _elections;
    private readonly Lazy<HashSet<OrganId>> _ending;
    private readonly Lazy<HashSet<OrganId>> _byShares;
    private readonly Dictionary<Type, object> _normsOf = [];
    private readonly Dictionary<OrganId, int> _sizes = [];
    private readonly Dictionary<(OrganId, Majority), MemberMeeting> _meetings = [];
    private readonly Dictionary<(int, int, double), double> _monthsToVacate = [];
    private readonly Dictionary<string, CaptureSets> _costs = [];
    private long _work = MinimalCaptureSet.MostWork;
    private readonly Dictionary<OrganId, AppointedBodies> _appointees = [];

    /// <summary>A charter to be looked at.</summary>
    /// <param name="wording">The sentence of a rule by its name, such as <c>C2</c>; null to show the clause's own words.</param>
    /// <param name="priorOf">The prior in force for a parameter; null for its own.</param>
    /// <param name="from">The day from which attackers set out; null to count months only.</param>
    public LintContext(
        Charter charter,
        Func<string, string>? wording = null,
        Func<Parameter, Distribution>? priorOf = null,
        DateOnly? from = null
    )
    {
        Charter = charter;
        Graph = InfluenceGraph.Of(charter);
        PriorOf = priorOf ?? (p => p.Prior);
        _wording = wording ?? (name => Graph.Index[name].Clause is var c ? c.Says ?? c.Gist ?? "" : "");
        _gains = new(() => new LoopGains(Graph, PriorOf, Cancel));
        From = from;
        _game = new(() => CaptureGame.Of(Graph, null, Mean));
        _ordinary = new(() => [.. Graph.OrdinarySelection()]);
        _rules = new(() => [.. Graph.Provisions.Where(p => p.Provision is Rule).Select(p => (p.Name, p.Clause, p.Head))]);
        _norms = new(() => [.. Rules.SelectMany(r => r.Rule.AllNorms.Select(n => (r.Name, r.Rule, n)))]);
        _acting = new(() => Rules.Where(r => r.Rule.Decider is not null).ToLookup(r => r.Rule.Decider!.Value));
        _removing = new(() =>
            Graph
                .Edges.Select((edge, place) => (edge, place))
                .Where(e => e.edge.Hold is Hold.Remove or Hold.Expel)
                .ToLookup(e => e.edge.Held)
        );
        _removingAt = new(() => _removing.Value.SelectMany(r => r).ToLookup(e => e.Edge.To));
        _removed = new(() => Graph.Edges.Where(e => e.Hold is Hold.Remove or Hold.Expel).ToLookup(e => e.Holder, e => e.Held));
        _ordinaryBetween = new(() => Ordinary.ToLookup(e => (e.From, e.To)));
        _judging = new(() => Judging().ToLookup(e => e.To));
        _judged = new(() => Judging().ToLookup(e => Graph.WhoMeets(e.Holder)));
        _dependent = new(() => Dependent().Distinct().ToLookup(d => d.By, d => d.Organ));
        _elections = new(() =>
            Rules
                .Where(r => r.Rule is SelectionRule { OnlyVacancies: false, Electors: not null })
                .ToLookup(r => Graph.WhoMeets(r.Rule.Decider!.Value), r => (r.Name, r.Rule.By(r.Rule.Decider!.Value).Majority))
        );
        _ending = new(() =>
            [
                .. Rules
                    .Select(r => r.Rule)
                    .OfType<SelectionRule>()
                    .Where(r => !r.OnlyVacancies && r.Tails.Any(t => t.Ends is not null))
                    .SelectMany(r => r.Fills),
                .. Norms<RotationNorm>().Select(r => r.Norm.Portion.Of),
            ]
        );
        _byShares = new(() =>
            [
                .. Norms<SharesNorm>().Select(n => Graph.WhoMeets(n.Norm.Body)),
                .. Norms<HoldingNorm>().Select(n => Graph.WhoMeets(n.Norm.Body)),
            ]
        );
    }

    public Charter Charter { get; }

    /// <summary>Who has which hold on whom.</summary>
    public InfluenceGraph Graph { get; }

    /// <summary>The prior in force for a parameter.</summary>
    public Func<Parameter, Distribution> PriorOf { get; }

    /// <summary>The day from which attackers set out; null if none is known.</summary>
    public DateOnly? From { get; }

    /// <summary>
    /// The only measures wanted of a finding, by name, where thousands of charters are looked at for one threshold: stories, notes and
    /// cuts are then left out. Null for everything.
    /// </summary>
    public IReadOnlySet<string>? Only { get; init; }

    /// <summary>The sentences that gave way to a binding law.</summary>
    public IReadOnlyList<LawConflict> Conflicts { get; init; } = [];

    /// <summary>What proofreading found in the document; empty if there is only a scenario.</summary>
    public IReadOnlyList<DraftingSlip> Slips { get; init; } = [];

    /// <summary>Cancels the analysis.</summary>
    public CancellationToken Cancel { get; init; }

    /// <summary>The charter as a captor sees it.</summary>
    public CaptureGame Game => _game.Value;

    /// <summary>Every rule with the name by which it is struck and its clause, in the order of the document.</summary>
    public IEnumerable<(string Name, Clause Clause, Rule Rule)> Rules => _rules.Value;

    /// <summary>What the charter lays down beside holds, of one kind, with the rule that does.</summary>
    public IEnumerable<(string Name, Rule Rule, TNorm Norm)> Norms<TNorm>()
        where TNorm : Norm
    {
        if (!_normsOf.TryGetValue(typeof(TNorm), out var known))
            _normsOf[typeof(TNorm)] = known = _norms
                .Value.Where(n => n.Norm is TNorm)
                .Select(n => (n.Name, n.Rule, (TNorm)n.Norm))
                .ToImmutableArray();
        return (ImmutableArray<(string, Rule, TNorm)>)known;
    }

    /// <summary>The same of one organ, or of a meeting of the same people.</summary>
    public IEnumerable<(string Name, TNorm Norm)> NormsOn<TNorm>(OrganId? organ)
        where TNorm : Norm =>
        organ is { } about
            ? Graph.Index.NormsAbout(Graph.WhoMeets(about)).Where(n => n.Norm is TNorm).Select(n => (n.Name, (TNorm)n.Norm))
            : [];

    /// <summary>Names of the rules that lay down something of a kind.</summary>
    public ImmutableHashSet<string> NamesOf<TNorm>()
        where TNorm : Norm => [.. Norms<TNorm>().Select(n => n.Name)];

    /// <summary>Holds on what an organ knows, rolls of voters and counts of votes excluded.</summary>
    public IEnumerable<InfluenceEdge> Files
    {
        get
        {
            var others = NamesOf<RollNorm>().Union(NamesOf<CountNorm>());
            return Graph.Edges.Where(e => e.Hold == Hold.Papers && !others.Contains(e.Provision));
        }
    }

    /// <summary>How many sit in an organ: members at the average of their prior, seats with those of a joint meeting.</summary>
    public int SizeOf(OrganId organ)
    {
        if (!_sizes.TryGetValue(organ, out var size))
            _sizes[organ] = size =
                Charter[organ].Joins is { IsEmpty: false } parts ? parts.Sum(SizeOf)
                : Charter[organ].Count is { } count ? Math.Max(1, (int)Math.Round(Mean(count)))
                : Charter[organ].Seats;
        return size;
    }

    /// <summary>An organ with as many seats as people sit in it, also where its members are counted.</summary>
    public Organ Seated(OrganId organ) => Charter[organ] is { Count: not null } body ? body with { Seats = SizeOf(organ) } : Charter[organ];

    /// <summary>How many usually turn up, on average; all where no turnout is given. Votes that an organ holds are always cast.</summary>
    public int UsuallyPresent(OrganId organ) =>
        Graph.WhoMeets(organ) is var members && Charter[members].Joins is { IsEmpty: false } parts ? parts.Sum(UsuallyPresent)
        : Charter[members].Turnout is null && !NormsOn<ArrearsNorm>(members).Any() ? SizeOf(members)
        : Meeting(members, Majority.Simple).Present;

    /// <summary>How many can count towards a quorum at a usual meeting: those who come, and the absent whose proxies they may hold.</summary>
    public int MostRepresented(OrganId organ) =>
        NormsOn<ProxyNorm>(organ)
            .Select(p => (int)Math.Min(SizeOf(organ), UsuallyPresent(organ) * (1L + (p.Norm.AtMost ?? int.MaxValue))))
            .DefaultIfEmpty(Charter[organ].Joins is { IsEmpty: false } parts ? parts.Sum(MostRepresented) : UsuallyPresent(organ))
            .Min();

    /// <summary>How many must be present for a decision under a rule: its own quorum or that of the body, whichever is higher.</summary>
    public int QuorumFor(Rule rule) =>
        NormsOn<QuorumNorm>(rule.Decider)
            .Where(q => !q.Norm.Adjourned)
            .Select(q => q.Norm.Least.In(SizeOf(q.Norm.Of)))
            .Append(rule.NormOf<MatterQuorumNorm>() is { } own ? own.Least.In(SizeOf(own.Body)) : 0)
            .Max();

    /// <summary>True if votes go by shares, so that one person may have many.</summary>
    public bool ByShares(OrganId body) => _byShares.Value.Contains(Graph.WhoMeets(body));

    /// <summary>True if seats are those of ordinary members, who count only when they turn up.</summary>
    public bool IsOfMembers(SeatClass seats) => seats.Organ is { } organ && Charter[organ].Count is not null;

    /// <summary>True if the same come to both: an annual meeting of the members alone is a meeting of the members.</summary>
    public bool SameMeet(OrganId? one, OrganId? other) => one is { } a && other is { } b && Graph.WhoMeets(a) == Graph.WhoMeets(b);

    /// <summary>A meeting of members at the means of their number and turnout.</summary>
    public MemberMeeting Meeting(OrganId members, Majority majority) =>
        _meetings.GetOrAdd((members, majority), _ => MemberMeeting.Of(Graph, members, majority, Mean));

    /// <summary><see cref="IndependentTurnover.Months"/>, which sums a long series that every story asks for again.</summary>
    public double MonthsToVacate(int seats, int needed, double turnover) =>
        _monthsToVacate.GetOrAdd((seats, needed, turnover), _ => IndependentTurnover.Months(seats, needed, turnover));

    /// <summary>The votes that carry a motion at a usual meeting, and the votes cast there. Nobody gathers proxies for it.</summary>
    public (int Needed, int Present) VotesFor(OrganId body, Majority majority, Rule? under = null) =>
        Charter[Graph.WhoMeets(body)].Count is null
            ? (majority.Needed(SizeOf(body)), SizeOf(body))
            : ((Meeting(body, majority).Under(under) with { Proxies = 0 }).Insiders ?? SizeOf(body) + 1, UsuallyPresent(body));

    /// <summary>Elections in which a body votes, also as a meeting of its own, by the name of their rule; that which takes the fewest votes first.</summary>
    public IEnumerable<(string Name, Majority Majority)> ElectionsBy(OrganId voters) =>
        _elections.Value[Graph.WhoMeets(voters)].OrderBy(e => e.Majority.Needed(SizeOf(voters)));

    /// <summary>As many seats of a body of members as carry its votes, had from a month on: where an attack by them starts.</summary>
    public (SeatClass Class, int Seats, int Month) Voting(OrganId members, Majority majority, int month) =>
        (Game.Classes.First(c => c.Organ == Graph.WhoMeets(members)), Meeting(members, majority).Insiders ?? SizeOf(members), month);

    /// <summary>Holds of those who choose an organ or can remove its members, from outside it.</summary>
    public IEnumerable<InfluenceEdge> JudgesOf(OrganId organ) => _judging.Value[Graph[organ].Index];

    /// <summary>The holds by which one node ordinarily fills another.</summary>
    public IEnumerable<InfluenceEdge> OrdinaryBetween(int from, int to) => _ordinaryBetween.Value[(from, to)];

    /// <summary>Holds of a meeting on those outside it whom it chooses or can remove.</summary>
    public IEnumerable<InfluenceEdge> JudgedBy(OrganId meeting) => _judged.Value[Graph.WhoMeets(meeting)];

    /// <summary>Everybody whom an organ chooses, by itself or through others.</summary>
    public AppointedBodies AppointeesOf(OrganId organ) =>
        _appointees.TryGetValue(organ, out var known) ? known : _appointees[organ] = new AppointedBodies(this, organ);

    /// <summary>Organs that an organ has a part in choosing, sits in, or heads.</summary>
    public IEnumerable<OrganId> DependentOn(OrganId organ) => _dependent.Value[organ];

    private IEnumerable<InfluenceEdge> Judging() =>
        Ordinary
            .Where(e => e.Hold == Hold.Fill)
            .Concat(Graph.Edges.Where(e => e.Hold is Hold.Remove or Hold.Expel))
            .Where(e => e.From != e.To);

    private IEnumerable<(OrganId By, OrganId Organ)> Dependent() =>
        Graph.Organs.SelectMany(o =>
            Graph
                .Selection[o.Id.Index]
                .Rules.SelectMany(r => r.Fills.Select(f => f.From).Concat(r.Lists.Select(l => l.List.From)))
                .Concat(o.Joins)
                .Concat(o.OfficeOf is { } body ? [body] : [])
                .Select(by => (by, o.Id))
        );

    /// <summary>True if somebody belongs to a body or heads it, or was chosen by it or by those it chose.</summary>
    public bool IsUnder(OrganId organ, OrganId master) => Graph[organ] == Graph[master] || AppointeesOf(master).Include(organ);

    /// <summary>Those through whom an organ chooses another, at the head of a sentence: "Through Board and Committee, "; empty if it chooses directly.</summary>
    public string Through(IEnumerable<OrganId> between) =>
        between.Select(Name).ToList() is { Count: > 0 } names ? $"Through {And(names)}, " : "";

    /// <summary>Names in a row: "Board, Committee and Panel".</summary>
    public static string And(IReadOnlyList<string> names) => Writing.List(names);

    /// <summary>True for a body of ordinary members that does not itself decide who belongs to it.</summary>
    public bool IsMembership(OrganId organ) => Charter[organ].Count is not null && Graph.Roots.Contains(Graph[organ]);

    /// <summary>The holds by which seats are ordinarily filled.</summary>
    public ImmutableArray<InfluenceEdge> Ordinary => _ordinary.Value;

    /// <summary>Rules that let somebody choose whom to put into vacancies of an organ that is ordinarily filled otherwise.</summary>
    public IEnumerable<(string Name, SelectionRule Rule, OrganId Target)> Casual
    {
        get
        {
            var elections = Rules.Select(r => r.Rule).OfType<SelectionRule>().Where(r => !r.OnlyVacancies).ToList();
            var ordinarily = elections.SelectMany(r => r.Fills).ToHashSet();
            // Electors who vote again for an empty seat only do early what they do anyway.
            var again = elections.SelectMany(r => r.Fills.Select(f => (r.Electors, (OrganId?)f))).ToHashSet();
            return Rules
                .Where(r => r.Rule is SelectionRule { OnlyVacancies: true })
                .SelectMany(r =>
                    r.Rule.Influences.Where(i => i.Hold == Hold.Fill && ordinarily.Contains(i.To) && !again.Contains((i.From, i.To)))
                        .Select(i => (r.Name, (SelectionRule)r.Rule, i.To))
                );
        }
    }

    /// <summary>Bodies of several persons that elect or decide by vote, joint meetings among them, in the order of the charter.</summary>
    public IEnumerable<Organ> VotingBodies
    {
        get
        {
            var deciding = _acting.Value;
            return Graph.Organs.Where(o => deciding.Contains(o.Id) && SizeOf(o.Id) > 1);
        }
    }

    /// <summary>The sentences by which an organ elects or decides.</summary>
    public IEnumerable<(string Name, Clause Clause, Rule Rule)> ActsOf(OrganId organ) => _acting.Value[organ];

    /// <summary>The majorities by which a body elects and decides.</summary>
    public IEnumerable<Majority> Decisions(OrganId body) => ActsOf(body).Select(r => r.Rule.By(body).Majority);

    /// <summary>Organs whose seats a clause fills, by choice, by lot or by admission.</summary>
    public IEnumerable<OrganId> Filled =>
        Rules
            .Select(r => r.Rule)
            .OfType<SelectionRule>()
            .SelectMany(r => r.Fills)
            .Concat(Graph.Edges.Where(e => e.Hold == Hold.Fill).Select(e => e.Held))
            .Distinct();

    /// <summary>Organs whose seats somebody, or the lot, fills with persons.</summary>
    public IEnumerable<Organ> FilledOrgans
    {
        get
        {
            var filled = Filled.ToHashSet();
            return Graph.Organs.Where(o => filled.Contains(o.Id) && o.Joins.IsEmpty && !o.Counted && !IsMembership(o.Id));
        }
    }

    /// <summary>
    /// True if something ends the tenure of an organ's seats by itself: a term, a turn to retire, or the end of the seat in the body that it
    /// heads.
    /// </summary>
    public bool HasTerm(Organ organ) =>
        organ.Term.Months is not null
        || NormsOn<SingleTermNorm>(organ.Id).Any()
        || organ.Term.Until is not null
        || _ending.Value.Contains(organ.Id)
        || (organ.OfficeOf is { } body && Charter.SeatsOf(body).All(p => HasTerm(Charter[p])));

    /// <summary>The most seats one use of a power can add to an organ, as its sentence or the organ caps it; null if nothing does.</summary>
    public int? MostAdded(Rule rule, OrganId organ)
    {
        var room = Charter[organ] is { IsCapped: true } capped ? Math.Max(0, capped.MostSeats - capped.Seats) : (int?)null;
        var atATime = rule.Tails.Select(t => t.Cap).FirstOrDefault(c => c is not null);
        return atATime is null || room < atATime ? room : atATime;
    }

    /// <summary>
    /// The most seats of an organ that people with something in common may take: under a cap on it, on a joint meeting that it sits in, or on
    /// each of its parts. All of them where nothing caps.
    /// </summary>
    public int MostSharing(OrganId organ)
    {
        var most = SizeOf(organ);
        if (!Norms<SharingNorm>().Any())
            return most;
        if (Charter[organ].Joins is { IsEmpty: false } parts)
            most = parts.Sum(MostSharing);
        return Norms<SharingNorm>()
            .Where(n => SitsIn(organ, n.Norm.Body))
            .Select(n => n.Norm.Most.AtMostIn(SizeOf(n.Norm.Body)))
            .Append(most)
            .Min();

        bool SitsIn(OrganId part, OrganId whole) => part == whole || Charter[whole].Joins.Any(j => SitsIn(part, j));
    }

    /// <summary>Who can end a tenure in an organ before its time: by removal or expulsion, from it or from the body it heads.</summary>
    public IEnumerable<InfluenceEdge> RemoversOf(Organ organ)
    {
        var of = organ.OfficeOf is { } body
            ? _removing.Value[organ.Id].Concat(Charter.SeatsOf(body).SelectMany(p => _removing.Value[p]))
            : _removing.Value[organ.Id];
        return of.OrderBy(e => e.Place).Select(e => e.Edge);
    }

    /// <summary>The holds by which others remove from an organ.</summary>
    public IEnumerable<InfluenceEdge> RemovalsFrom(OrganId organ) => _removing.Value[organ].Select(e => e.Edge);

    /// <summary>The holds by which others remove from any organ of some nodes, in the order of the document.</summary>
    public IEnumerable<InfluenceEdge> RemovalsFromAny(IEnumerable<int> nodes) =>
        nodes.SelectMany(n => _removingAt.Value[n]).OrderBy(e => e.Place).Select(e => e.Edge);

    /// <summary>The organs from which an organ can remove.</summary>
    public IEnumerable<OrganId> RemovedBy(OrganId organ) => _removed.Value[organ];

    /// <summary>Loop gains at the means of the priors, with their ranges.</summary>
    public LoopGains Gains => _gains.Value;

    /// <summary>Natural turnover of a seat held at pleasure, per month, where the organ gives none.</summary>
    public double UsualTurnover => Mean(new Pace().Turnover);

    /// <summary>Mean of the prior in force.</summary>
    public double Mean(Parameter parameter) => PriorOf(parameter).Mean;

    /// <summary>The name of an organ.</summary>
    public string Name(OrganId organ) => Charter[organ].Name;

    /// <summary>The provision of a name.</summary>
    /// <exception cref="KeyNotFoundException">There is none.</exception>
    public Provision ProvisionOf(string name) => Graph.Index[name].Provision;

    /// <summary>The same as it was written, even if a law overrides it.</summary>
    public Provision AsWritten(string name) => Conflicts.FirstOrDefault(c => c.Provision == name)?.Written ?? ProvisionOf(name);

    /// <summary>The provision of a name as evidence: its sentence and place.</summary>
    public Evidence Said(string provision)
    {
        var (_, clause, head, _) = Graph.Index[provision];
        return new Evidence(provision, clause.Id, _wording(Graph.Index.NameOf(head)), clause.Span);
    }

    /// <summary>Several provisions as evidence, each once.</summary>
    public ImmutableArray<Evidence> Said(IEnumerable<string> provisions) => [.. provisions.Distinct().Select(Said)];

    /// <summary>An organ as evidence of what is missing about it.</summary>
    public Evidence Missing(OrganId organ, string what) => new(Name(organ), null, what, Charter[organ].Span);

    /// <summary>The fewest seats from which every seat of some nodes that somebody inside can fill can be filled.</summary>
    /// <param name="nodes">The nodes; null for the whole charter.</param>
    /// <param name="struck">Provisions struck.</param>
    public CaptureSets CostOf(IReadOnlySet<int>? nodes = null, IReadOnlySet<string>? struck = null) =>
        CostOf(nodes, struck, decidingOnly: false);

    /// <summary>The fewest seats that lead to control of the whole charter. That takes only the votes that decide in each body.</summary>
    public CaptureSets CostOfControl(IReadOnlySet<string>? struck = null) => CostOf(nodes: null, struck, decidingOnly: true);

    private CaptureSets CostOf(IReadOnlySet<int>? nodes, IReadOnlySet<string>? struck, bool decidingOnly)
    {
        var key =
            (nodes is null ? $"all {decidingOnly}" : string.Join('|', nodes.Order()))
            + "!"
            + string.Join('|', struck?.Order(StringComparer.Ordinal).AsEnumerable() ?? []);
        if (_costs.TryGetValue(key, out var known))
            return known;
        var attacked = struck is null && nodes is null ? Game : CaptureGame.Of(Graph, struck, Mean, nodes);
        var target = attacked.FillAll(c => nodes is null || (c.Organ is { } o && nodes.Contains(Graph[o].Index)));
        if (decidingOnly)
            target = Deciding(attacked, target);
        // Where nobody inside fills anything there is nothing to capture.
        if (target.IsEmpty)
            return _costs[key] = new CaptureSets(null, [], IsExact: true, 0, 0);
        // All searches of a charter share what one may take, so that many hard ones take no longer than one.
        var cost = MinimalCaptureSet.Of(attacked, target, mostStates: 20_000, Math.Max(_work, LeastWork), out var work, Cancel);
        _work -= work;
        return _costs[key] = cost;
    }

    // Where the seats to be filled in a body are more than its decisions need, those are enough. Its offices count among them.
    private ImmutableArray<Hurdle> Deciding(CaptureGame game, ImmutableArray<Hurdle> filled) =>
        [
            .. from seats in filled
            let body = game.Classes[game.Blocs[seats.Bloc].Classes[0]].Organ!.Value
            let bloc = game.BlocNamed(Name(body))
            let needed = Decisions(body).DefaultIfEmpty(Majority.Simple).Min(majority => majority.Needed(game.Size(bloc)))
            select needed <= seats.Quota ? new Hurdle(bloc, needed) : seats,
        ];

    /// <summary>Strongly connected groups of nodes under ordinary selection: those that choose one another, the first in the charter first.</summary>
    public IEnumerable<ImmutableSortedSet<int>> Groups()
    {
        var chosen = Ordinary.ToLookup(e => e.From, e => e.To);
        return StronglyConnectedGroups
            .Of(Graph.Nodes.Length, n => [.. chosen[n]])
            .Where(g => g.Length > 1)
            .OrderBy(g => g[0])
            .Select(g => g.ToImmutableSortedSet());
    }
}
