namespace Apparat.Linting;

/// <summary>Nobody can qualify for a seat: a requirement leads back to the seat itself, or two requirements exclude each other.</summary>
internal sealed class UnreachableOffice : LintRule
{
    public override string Id => "BAL005";

    public override string Title => "nobody can qualify for an office";

    public override LintCategory Category => LintCategory.Ballots;

    public override string Source => "Fuller 1964, laws that cannot be complied with";

    internal override IEnumerable<Finding> Check(LintContext charter)
    {
        var asked = charter.Norms<EligibilityNorm>().ToList();
        // Ways into a seat, each from a pool; an organ that can also be filled from anywhere has none here.
        var pools = charter
            .FilledOrgans.Select(o => (Organ: o.Id, Ways: charter.Graph.Index.Filling(o.Id).Where(r => r.Head is SelectionRule).ToList()))
            .Where(x => x.Ways.TrueForAll(w => PoolOf(w.Head) is { } pool && pool != x.Organ))
            .SelectMany(x => x.Ways.Select(w => (w.Name, x.Organ, Other: PoolOf(w.Head)!.Value)))
            .ToLookup(p => p.Organ);
        // What must be held on taking the seat, and what must be had before.
        var needs = asked.Where(n => n.Norm.Kind != Eligibility.MayNotHold).ToLookup(n => n.Norm.Organ, n => (n.Name, n.Norm.Other));
        var opened = needs
            .SelectMany(of => of.Select(n => (n.Other, Organ: of.Key)))
            .Concat(pools.SelectMany(of => of.Select(p => (p.Other, Organ: of.Key))))
            .ToLookup(x => x.Other, x => x.Organ);
        var reached = new HashSet<OrganId>();
        var open = new Queue<OrganId>(charter.Graph.Organs.Select(o => o.Id));
        while (open.TryDequeue(out var organ))
        {
            if (
                !reached.Contains(organ)
                && needs[organ].All(n => reached.Contains(n.Other))
                && (!pools.Contains(organ) || pools[organ].Any(p => reached.Contains(p.Other)))
            )
            {
                reached.Add(organ);
                foreach (var next in opened[organ])
                    open.Enqueue(next);
            }
        }
        foreach (var organ in charter.Graph.Organs.Where(o => !reached.Contains(o.Id)))
        {
            yield return Found(
                $"Nobody new can qualify for {organ.Name}",
                [organ.Name],
                charter.Said(needs[organ.Id].Select(n => n.Name).Concat(pools[organ.Id].Select(p => p.Name))),
                "Each requirement leads back to the post itself."
            );
        }
        var must = asked.Where(n => n.Norm.Kind == Eligibility.MustHold).ToLookup(n => n.Norm.Organ, n => n.Norm.Other);
        var barred = asked
            .Select((n, place) => (n.Name, n.Norm, place))
            .Where(n => n.Norm.Kind == Eligibility.MayNotHold)
            .ToLookup(n => n.Norm.Organ);
        foreach (var organ in charter.Graph.Organs.Where(o => reached.Contains(o.Id)))
        {
            var held = Held(must, organ.Id);
            var clash = held.SelectMany(o => barred[o]).Where(n => held.Contains(n.Norm.Other)).OrderBy(n => n.place).FirstOrDefault();
            if (clash.Norm is not null)
                yield return Found(
                    $"Nobody can hold {organ.Name}: it requires two posts that may not be held together",
                    [organ.Name],
                    charter.Said(
                        asked
                            .Where(n => n.Norm.Kind == Eligibility.MustHold && held.Contains(n.Norm.Organ))
                            .Select(n => n.Name)
                            .Append(clash.Name)
                    )
                );
        }
    }

    // The seat with all that must be held at the same time.
    private static HashSet<OrganId> Held(ILookup<OrganId, OrganId> must, OrganId organ)
    {
        var held = new HashSet<OrganId> { organ };
        var open = new Stack<OrganId>(held);
        while (open.TryPop(out var at))
        {
            foreach (var other in must[at].Where(held.Add))
                open.Push(other);
        }
        return held;
    }

    private static OrganId? PoolOf(Rule rule) => rule.Tails.Select(t => t.OnlyFrom).FirstOrDefault(o => o is not null);
}
