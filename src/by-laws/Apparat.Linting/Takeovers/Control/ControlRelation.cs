using System.Collections.Concurrent;

namespace Apparat.Linting;

/// <summary>How one organ controls another.</summary>
/// <param name="By">Who controls.</param>
/// <param name="Body">What is controlled.</param>
/// <param name="Direct">The part of its votes held by the controller itself.</param>
/// <param name="UpTo">Controls it at every threshold below this part of the votes: that much is cast as the controller wants.</param>
/// <param name="Through">The controlled bodies by which it does, in the order in which they come under control; empty if directly.</param>
internal sealed record Control(OrganId By, OrganId Body, Fraction Direct, Fraction UpTo, ImmutableArray<OrganId> Through)
{
    /// <summary>True if more than a part of the votes is cast as the controller wants.</summary>
    public bool At(Fraction threshold) => UpTo > threshold;
}

/// <summary>
/// Who controls whom: an organ controls a body if, with the bodies it already controls, it casts more than a threshold of its votes. The
/// relation is the least fixed point of that, so bodies that hold one another in a circle control nothing by the circle alone (mutual
/// control structures: Karos and Peters 2015; pyramids and cross-holdings: Crama and Leruth 2007).
/// </summary>
internal sealed class ControlRelation
{
    private readonly ConcurrentDictionary<
        Fraction,
        (HashSet<(OrganId By, OrganId Body)> Pairs, ILookup<OrganId, OrganId> On, HashSet<OrganId> Under)
    > _at = new();

    private ControlRelation(VoteHoldings holdings, ImmutableArray<Control> all) => (Holdings, All) = (holdings, all);

    /// <summary>The holdings it was found from.</summary>
    public VoteHoldings Holdings { get; }

    /// <summary>Every pair in which the first casts votes of the second, itself or through others, the firmest control of each organ first.</summary>
    public ImmutableArray<Control> All { get; }

    /// <summary>Finds it at every threshold at once.</summary>
    public static ControlRelation Of(VoteHoldings holdings) => new(holdings, [.. holdings.Organs.SelectMany(o => From(holdings, o))]);

    /// <summary>What an organ controls at a threshold.</summary>
    public IEnumerable<Control> By(OrganId organ, Fraction threshold) => All.Where(c => c.By == organ && c.At(threshold));

    /// <summary>Organs that control a body at a threshold and that nobody else among them controls.</summary>
    public ImmutableArray<OrganId> Ultimate(OrganId body, Fraction threshold)
    {
        // Control is transitive, so it is enough to know who is controlled by anybody. Bodies that control one another are all named.
        var (_, on, under) = Among(threshold);
        return [.. on[body].Where(o => !under.Contains(o))];
    }

    /// <summary>True if more than a threshold of a body's votes is cast by itself and bodies it controls: no outsider can outvote it.</summary>
    public bool IsItsOwnMaster(OrganId body, Fraction threshold) => Among(threshold).Pairs.Contains((body, body));

    // Who controls whom at a threshold, by the body controlled, and who is controlled by somebody they do not control.
    private (HashSet<(OrganId By, OrganId Body)> Pairs, ILookup<OrganId, OrganId> On, HashSet<OrganId> Under) Among(Fraction threshold) =>
        _at.GetOrAdd(threshold, part =>
        {
            var pairs = All.Where(c => c.At(part)).Select(c => (c.By, c.Body)).ToList();
            var known = pairs.ToHashSet();
            return (
                known,
                pairs.Where(p => p.By != p.Body).ToLookup(p => p.Body, p => p.By),
                [.. pairs.Where(p => !known.Contains((p.Body, p.By))).Select(p => p.Body)]
            );
        });

    // The body of which most votes are at hand comes next, as in a widest path: what a high threshold leaves open, a lower one may give.
    private static IEnumerable<Control> From(VoteHoldings holdings, OrganId by)
    {
        var at = new Dictionary<OrganId, Fraction>();
        var open = new SortedSet<(Fraction Votes, int Back)>();
        var under = new Dictionary<OrganId, int>();
        var level = Fraction.Of(1);
        // Its own votes may come back to it through those it controls.
        var (own, most) = (holdings[by, by], holdings[by, by]);
        var returning = 0;
        Add(by);
        while (open.Count > 0)
        {
            var (votes, back) = open.Max;
            open.Remove((votes, back));
            var next = holdings.Order.Organs[-back].Id;
            if (votes < level)
                level = votes;
            yield return new(by, next, holdings[by, next], level, Through(holdings, by, under, next, level));
            under.Add(next, under.Count);
            Add(next);
            own += holdings[next, by];
            var here = own < level ? own : level;
            if (here > most)
                (most, returning) = (here, under.Count);
        }
        if (!most.IsZero)
            yield return new(by, by, holdings[by, by], most, Helping(holdings, under, by, returning));

        // Of equal votes those in the first body of the charter come first.
        void Add(OrganId holder)
        {
            foreach (var (body, part) in holdings.HeldBy(holder).Where(h => h.Body != by && !under.ContainsKey(h.Body)))
            {
                var before = at.GetValueOrDefault(body);
                var back = -holdings.Order.PlaceOf(body);
                open.Remove((before, back));
                open.Add((at[body] = before + part, back));
            }
        }
    }

    // The bodies before it whose votes in it are needed to get that far.
    private static ImmutableArray<OrganId> Through(
        VoteHoldings holdings,
        OrganId by,
        Dictionary<OrganId, int> under,
        OrganId body,
        Fraction level
    ) => holdings[by, body] >= level ? [] : Helping(holdings, under, body, under.Count);

    // Among the first bodies that came under control, those that hold votes in this one, in that order.
    private static ImmutableArray<OrganId> Helping(VoteHoldings holdings, Dictionary<OrganId, int> under, OrganId body, int first) =>
        [
            .. holdings
                .HoldersOf(body)
                .Select(h => h.Holder)
                .Where(h => under.TryGetValue(h, out var place) && place < first)
                .OrderBy(h => under[h]),
        ];
}
