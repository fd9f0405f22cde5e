namespace Apparat.Studies;

/// <summary>
/// Whether persons can come to hold seats under the rules: the reachability problem of administrative role-based access control (Sasturkar,
/// Yang, Stoller and Ramakrishnan 2006; Jha, Li, Tripunitara, Wang and Winsborough 2008) read for charters. One person's own offices are
/// looked at first; the joint search decides only where an organ that must act can come to stand empty. The general problem is PSPACE-hard,
/// so a search that grows beyond its bound says that it is not settled.
/// </summary>
internal sealed class Reachability
{
    private const int MostCut = 4;
    private const int MostTried = 400;
    private const int FewNewcomers = 3;
    private readonly LintContext _context;
    private readonly Cast _cast;
    private readonly CancellationToken _cancel;
    private long _states;

    private Reachability(LintContext context, Cast cast, CancellationToken cancel) => (_context, _cast, _cancel) = (context, cast, cancel);

    /// <summary>The answer with its witness or proof, choke points and smallest cuts.</summary>
    /// <param name="context">The charter.</param>
    /// <param name="cast">Who holds what on the first day.</param>
    /// <param name="question">What is asked.</param>
    /// <param name="withCuts">False for the answer alone.</param>
    /// <exception cref="ArgumentException">The organ is not one of persons, has fewer seats, or there are fewer persons.</exception>
    public static ReachAnswer Of(
        LintContext context,
        Cast cast,
        ReachQuestion question,
        bool withCuts = true,
        CancellationToken cancel = default
    )
    {
        Refuse(context.Charter, question);
        var search = new Reachability(context, cast, cancel);
        var found = search.Find(question);
        var answer = search.Tell(question, found);
        return withCuts && found is { Verdict: ReachVerdict.Yes, Deeds.IsEmpty: false }
            ? search.WithCuts(answer, found)
            : answer with
            {
                States = search._states,
            };
    }

    /// <summary>How near everybody is, one by one: the named, and a newcomer.</summary>
    public static ImmutableArray<ReachDistance> Distances(
        LintContext context,
        Cast cast,
        ReachQuestion question,
        CancellationToken cancel = default
    )
    {
        return
        [
            .. Everyone(cast)
                .Select(p =>
                {
                    var answer = Of(context, cast, question with { Who = [p], Seats = 1 }, withCuts: false, cancel);
                    return new ReachDistance(
                        answer.Who[0],
                        answer.Verdict,
                        answer.Verdict == ReachVerdict.Yes ? answer.Steps.Length : null
                    );
                })
                .OrderBy(d => d.Acts ?? int.MaxValue)
                .ThenBy(d => d.Verdict)
                .ThenBy(d => d.Person, StringComparer.Ordinal),
        ];
    }

    /// <summary>Everybody who can be asked about: the named, and a newcomer.</summary>
    public static ImmutableArray<PersonId> Everyone(Cast cast) => [.. cast.People.Select(p => p.Id), PersonId.None];

    private static void Refuse(Charter charter, ReachQuestion question)
    {
        var organ = charter[question.Organ];
        if (!organ.Joins.IsEmpty)
            throw new ArgumentException(
                $"{organ.Name} is {(charter.HasParts(organ.Id) ? "made up" : "a joint meeting")} of {string.Join(" and ", organ.Joins.Select(j => charter[j].Name))}: ask about one of these.",
                nameof(question)
            );
        if (organ.Counted || organ.Count is not null)
            throw new ArgumentException(
                $"The members of {organ.Name} have no names in this scenario. Ask about an office or about a body with named members.",
                nameof(question)
            );
        if (question.Seats < 1 || question.Seats > organ.Seats)
            throw new ArgumentException(
                $"{organ.Name} has {organ.Seats} seats; ask about 1 to {organ.Seats}, not {question.Seats}.",
                nameof(question)
            );
        if (question.Seats > question.Who.Length)
            throw new ArgumentException(
                $"{question.Who.Length} people cannot hold {question.Seats} seats. Name more people, or ask about fewer seats.",
                nameof(question)
            );
    }

    // One search: the rules as struck, the verdict, and what was found on the way.
    private SearchOutcome Find(ReachQuestion question)
    {
        var rules = new OfficeRules(_context, question.Organ, question.Struck, question.Willing is null);
        if (rules.IsTooLarge)
            return new(rules, null!, ReachVerdict.NotSettled, [], false, true, []);
        var (most, asked) = (WantedNewcomers(rules, question), question.Who.Any(p => p.IsNone) ? 1 : 0);
        // A few newcomers are nearly always enough to fill what stands empty; more are called in only if nothing was found with them.
        for (var newcomers = Math.Max(asked, Math.Min(FewNewcomers, most)); ; newcomers = Math.Min(2 * newcomers, most))
        {
            var found = Find(question, rules, newcomers, newcomers >= most);
            if (found.Verdict != ReachVerdict.NotSettled || found.EndedAtBound || newcomers >= most)
                return found;
        }
    }

    private SearchOutcome Find(ReachQuestion question, OfficeRules rules, int newcomers, bool isEverybody)
    {
        _cancel.ThrowIfCancellationRequested();
        var people = new ReachParticipants(rules, _cast, question, newcomers);
        var acting = new ActAvailabilityChecker(rules, people, question);
        var open = EverOpen(rules, people, question);
        var eligibility = new ReachEligibility(rules, people, question.By);
        var own = new OnePersonRouteSearch(rules, people, eligibility, open, question.MostStates);
        var joint = new JointRouteSearch(rules, people, question, open, own);
        if (joint.IsReached(people.First))
            return new(rules, people, ReachVerdict.Yes, [], true, true, open);

        var ways = new List<(int Person, ImmutableArray<OfficeEntryRule> Way)>();
        var (certain, hopeless) = (true, 0);
        foreach (var t in Targets(people))
        {
            var (way, sure) = own.WayOf(t, _cancel);
            certain &= sure;
            if (way is { } found)
                ways.Add((t, found));
            else if (sure)
                hopeless++;
        }
        _states += own.States;
        var targets = Targets(people).Count();
        if (targets - hopeless < question.Seats)
            return new(rules, people, ReachVerdict.No, [], false, true, open);
        if (ways.Count >= question.Seats)
        {
            var nearest = ways.OrderBy(w => w.Way.Length).ThenBy(w => people.InOrder.IndexOf(w.Person)).Take(question.Seats).ToList();
            if (joint.Walk(nearest) is { } walked)
                return new(rules, people, ReachVerdict.Yes, walked, certain, true, open);
        }
        var (deeds, exhausted) = joint.Search(_cancel);
        _states += joint.States;
        return new(
            rules,
            people,
            deeds is not null ? ReachVerdict.Yes
                : exhausted && isEverybody && (people.Everybody || Enlarging(rules, question).IsEmpty) ? ReachVerdict.No
                : ReachVerdict.NotSettled,
            deeds ?? [],
            deeds is not null && isEverybody,
            false,
            open
        )
        {
            EndedAtBound = !exhausted,
        };
    }

    private static IEnumerable<int> Targets(ReachParticipants people) => Enumerable.Range(0, people.Count).Where(p => people.IsTarget[p]);

    // Where not everybody is willing no newcomer is; of a charter without people nobody is missing.
    private int WantedNewcomers(OfficeRules rules, ReachQuestion question) =>
        _cast.People.IsEmpty || question.Willing is not null ? 0 : Math.Min(_cast.Cadres, rules.SeatsToFill);

    // Clauses that add seats where the unwilling sit are not played here.
    private ImmutableArray<Evidence> Enlarging(OfficeRules rules, ReachQuestion question) =>
        [
            .. _context
                .Graph.Provisions.Where(p =>
                    p.Provision is Power { Resizes: { } target } && rules.PostOf(target) >= 0 && !question.Struck.Contains(p.Name)
                )
                .Select(p => _context.Said(p.Name)),
        ];

    // Entries whose organs can ever act: more and more of them, as more seats can ever be held by the willing and lost by the others.
    private static ImmutableArray<OfficeEntryRule> EverOpen(OfficeRules rules, ReachParticipants people, ReachQuestion question)
    {
        var acting = new ActAvailabilityChecker(rules, people, question, atBest: true);
        ImmutableArray<OfficeEntryRule> open = [];
        var (emptied, expelled) = (0UL, 0UL);
        while (true)
        {
            var best = AtBest(rules, people, open, emptied, expelled);
            ImmutableArray<OfficeEntryRule> more = [.. rules.Entries.Where(e => acting.IsOpen(best, e))];
            var exits = rules.Exits.Where(e => acting.IsOpen(best, e)).ToList();
            var lost = more.Where(e => e.Renews)
                .Select(e => e.Post)
                .Concat(exits.Select(e => e.Post))
                .Aggregate(0UL, (m, p) => m | (1UL << p));
            var gone = exits.Where(e => e.Expels).Aggregate(0UL, (m, e) => m | (1UL << e.Post));
            if (more.Length == open.Length && lost == emptied && gone == expelled)
                return open;
            (open, emptied, expelled) = (more, lost, gone);
        }
    }

    private static Occupancy AtBest(
        OfficeRules rules,
        ReachParticipants people,
        ImmutableArray<OfficeEntryRule> open,
        ulong emptied,
        ulong expelled
    )
    {
        var best = people.First.Copy();
        var known = new Dictionary<(int, ulong, ulong), ulong>();
        for (var p = 0; p < people.Count; p++)
        {
            if (!people.IsWilling(p))
            {
                best.Held[p] = (best.Held[p] & expelled) != 0 ? 0 : best.Held[p] & ~emptied;
                continue;
            }
            var key = (people.Class[p], people.First.Held[p], people.First.Marks[p]);
            if (!known.TryGetValue(key, out var ever))
                known[key] = ever = OnePersonRouteSearch.Ever(rules, people, open, p);
            best.Held[p] = ever;
        }
        for (var post = 0; post < best.Unnamed.Length && !people.Everybody; post++)
        {
            if (((emptied >> post) & 1) != 0)
                best.Unnamed[post] = 0;
        }
        return best;
    }

    private ReachAnswer Tell(ReachQuestion question, SearchOutcome found)
    {
        var answer = new ReachAnswer
        {
            Question = question,
            Who = [.. question.Who.Select(p => p.IsNone ? NewcomerName : _cast.People[p.Index].Name)],
            Organ = _context.Name(question.Organ),
            IsOffice = _context.Charter[question.Organ].Seats == 1,
            Verdict = found.Verdict,
            IsShortest = found.IsShortest,
            BySinglePerson = found.BySinglePerson,
            States = _states,
        };
        if (found.People is null)
            return answer;
        return answer with
        {
            Steps = StepsOf(found, question.By),
            EndedAtBound = found.EndedAtBound,
            Proof =
                found.Verdict == ReachVerdict.No
                    ? NoRouteExplainer.Of(_context, found.Rules, found.People, found.Open, found.BySinglePerson)
                    : [],
            NotRead = found.People.Everybody ? [] : Enlarging(found.Rules, question),
        };
    }

    private string NewcomerName => _cast.Cadres > 0 ? _cast.CadreName : "a newcomer";

    private ImmutableArray<ReachStep> StepsOf(SearchOutcome found, DateOnly? by)
    {
        var (rules, people) = (found.Rules, found.People);
        var eligibility = new ReachEligibility(rules, people, by);
        var steps = ImmutableArray.CreateBuilder<ReachStep>();
        var now = people.First;
        foreach (var deed in found.Deeds)
        {
            steps.Add(deed.Entry is { } entry ? Taken(rules, people, eligibility, now, deed, entry) : Lost(rules, people, deed));
            now = now.After(rules, deed);
        }
        return steps.ToImmutable();
    }

    private ReachStep Taken(
        OfficeRules rules,
        ReachParticipants people,
        ReachEligibility eligibility,
        Occupancy now,
        SeatChange deed,
        OfficeEntryRule entry
    )
    {
        var (held, marks) = (now.Held[deed.Person], now.Marks[deed.Person]);
        var when = eligibility.HeldWhenChosen(deed.Person, entry, held, marks) ?? held;
        rules.Take(entry.Post, ref held, ref marks);
        return new(
            entry.Act,
            entry.Actor is { } actor ? _context.Name(actor) : null,
            people.Name(deed.Person),
            rules.Name(entry.Post),
            rules.Seats[entry.Post] == 1,
            _context.Said(entry.Provision),
            deed.Room,
            deed.Instead switch
            {
                -2 => null,
                -1 => "the present holder",
                var q => people.Name(q),
            },
            [.. entry.Agreed.Distinct().Select(_context.Name)],
            [
                .. entry
                    .Conditions.Where(c => c.Kind != EntryRequirementKind.NotTooOften)
                    .Select(c => (Need: Need(rules, c, when), c.Provision))
                    .DistinctBy(n => n.Need),
            ],
            [.. Names(rules, now.Held[deed.Person] & ~held)],
            people.NotBefore(deed.Person, entry.Post)
        )
        {
            WaitsForAge = people.OfAge(deed.Person, entry.Post) >= people.NotBefore(deed.Person, entry.Post),
            LeavesFirst = [.. Names(rules, now.Held[deed.Person] & ~when)],
        };
    }

    private ReachStep Lost(OfficeRules rules, ReachParticipants people, SeatChange deed) =>
        new(
            deed.Exit!.Expels ? ReachAct.Expels : ReachAct.Removes,
            _context.Name(deed.Exit.Actor),
            deed.Person < 0 ? "the present holder" : people.Name(deed.Person),
            rules.Name(deed.Exit.Post),
            rules.Seats[deed.Exit.Post] == 1,
            _context.Said(deed.Exit.Provision),
            MadeRoom.Empty,
            null,
            [],
            [],
            [],
            null
        );

    private static string Need(OfficeRules rules, EntryRequirement condition, ulong held)
    {
        if (condition.Kind == EntryRequirementKind.HasSat)
            return $"has sat in {rules.Name(rules.Marked(System.Numerics.BitOperations.TrailingZeroCount(condition.Mask)).Post)}";
        var by = condition.Mask & held;
        return $"sits in {rules.Name(System.Numerics.BitOperations.TrailingZeroCount(by == 0 ? condition.Mask : by))}";
    }

    private static IEnumerable<string> Names(OfficeRules rules, ulong posts) =>
        Enumerable.Range(0, rules.Posts.Length).Where(p => ((posts >> p) & 1) != 0).Select(rules.Name);

    private ReachAnswer WithCuts(ReachAnswer answer, SearchOutcome found)
    {
        var question = answer.Question;
        var clauses = ProvisionsOf(found);
        var single = clauses.Where(c => Without(question, [c]).Verdict == ReachVerdict.No).ToList();
        var seats = question.Seats > 1 ? [] : SeatsOnEveryWay(question, found);
        var (cuts, exact) =
            single.Count > 0 ? ([.. single.Select(s => ImmutableHashSet.Create(s))], true) : SmallestCuts(question, clauses);
        return answer with
        {
            ChokeClauses = _context.Said(single),
            ChokeSeats = seats,
            Cuts =
            [
                .. cuts.Select(c => new ReachCut(
                        _context.Said(c.OrderBy(Place)),
                        ClosesToAll(question with { Struck = question.Struck.Union(c) })
                    ))
                    .OrderBy(c => c.ClosesToAll),
            ],
            CutsAreExact = exact,
            States = _states,
        };
    }

    private SearchOutcome Without(ReachQuestion question, IEnumerable<string> clauses) =>
        Find(question with { Struck = question.Struck.Union(clauses) });

    private int Place(string provision)
    {
        var all = _context.Graph.Provisions;
        for (var i = 0; i < all.Length; i++)
        {
            if (all[i].Name == provision)
                return i;
        }
        return all.Length;
    }

    private static List<string> ProvisionsOf(SearchOutcome found) =>
        [.. found.Deeds.Select(d => d.Entry?.Provision ?? d.Exit!.Provision).Distinct()];

    private ImmutableArray<string> SeatsOnEveryWay(ReachQuestion question, SearchOutcome found) =>
        [
            .. found
                .Deeds.Where(d => d.Entry is { } e && found.People.IsTarget[d.Person] && e.Post != found.Rules.Goal)
                .Select(d => found.Rules.Posts[d.Entry!.Post])
                .Distinct()
                .Where(o => Find(question with { Barred = question.Barred.Add(o) }).Verdict == ReachVerdict.No)
                .Select(_context.Name),
        ];

    // Every smallest set that meets every way: each way found must be met by one of its own clauses (bounded search tree).
    private (List<ImmutableHashSet<string>> Cuts, bool Exact) SmallestCuts(ReachQuestion question, List<string> first)
    {
        var tried = new HashSet<string>();
        var exact = true;
        for (var size = 2; size <= MostCut; size++)
        {
            var cuts = new List<ImmutableHashSet<string>>();
            tried.Clear();
            foreach (var clause in first)
                Branch([clause], size - 1, cuts);
            if (cuts.Count > 0 || !exact)
                return (cuts, exact);
        }
        return ([], false);

        void Branch(ImmutableHashSet<string> struck, int left, List<ImmutableHashSet<string>> cuts)
        {
            if (!tried.Add(string.Join('|', struck.Order(StringComparer.Ordinal))))
                return;
            if (tried.Count > MostTried)
            {
                exact = false;
                return;
            }
            var found = Without(question, struck);
            if (found.Verdict == ReachVerdict.No)
                cuts.Add(struck);
            else if (found.Verdict == ReachVerdict.NotSettled)
                exact = false;
            else if (left > 0)
            {
                foreach (var clause in ProvisionsOf(found))
                    Branch(struck.Add(clause), left - 1, cuts);
            }
        }
    }

    private bool ClosesToAll(ReachQuestion question)
    {
        var sitting = _cast.People.Where(p => p.Holds.Contains(question.Organ)).Select(p => p.Id).ToHashSet();
        var others = Everyone(_cast).Where(p => !sitting.Contains(p)).ToImmutableArray();
        return Find(question with { Who = others, Seats = 1 }).Verdict == ReachVerdict.No;
    }

    private sealed record SearchOutcome(
        OfficeRules Rules,
        ReachParticipants People,
        ReachVerdict Verdict,
        ImmutableArray<SeatChange> Deeds,
        bool IsShortest,
        bool BySinglePerson,
        ImmutableArray<OfficeEntryRule> Open
    )
    {
        public bool EndedAtBound { get; init; }
    }
}
