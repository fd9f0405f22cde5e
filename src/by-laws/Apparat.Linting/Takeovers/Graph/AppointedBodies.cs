namespace Apparat.Linting;

/// <summary>
/// Organs of which one organ chooses more than half, by itself or through others that it has chosen: its appointees, theirs, and every joint
/// meeting where they are the majority.
/// </summary>
internal sealed class AppointedBodies
{
    private readonly LintContext _charter;
    private readonly Dictionary<OrganId, (ImmutableArray<string> Provisions, ImmutableArray<OrganId> Through)> _reached = [];

    /// <summary>Everybody whom an organ chooses directly or indirectly, the nearest first.</summary>
    public AppointedBodies(LintContext charter, OrganId by)
    {
        _charter = charter;
        By = by;
        _reached[by] = ([], []);
        for (List<OrganId> last = [by]; last.Count > 0; )
        {
            // Breadth first, so that the shortest route is reported.
            var next = last.SelectMany(charter.DependentOn)
                .Distinct()
                .Where(o => !_reached.ContainsKey(o))
                .OrderBy(charter.Graph.PlaceOf)
                .Select(o => (Organ: o, Way: WayTo(charter.Charter[o])))
                .Where(x => x.Way is not null)
                .ToList();
            foreach (var (organ, way) in next)
                _reached[organ] = way!.Value;
            last = [.. next.Select(x => x.Organ)];
        }
    }

    /// <summary>Who chooses them.</summary>
    public OrganId By { get; }

    /// <summary>True if an organ is the one that chooses, or is chosen by it.</summary>
    public bool Include(OrganId organ) => _reached.ContainsKey(organ);

    /// <summary>The provisions by which an organ comes to be chosen, in the order in which they work; empty for the one that chooses.</summary>
    public ImmutableArray<string> ProvisionsTo(OrganId organ) => _reached[organ].Provisions;

    /// <summary>Those between, in order; empty if an organ is chosen directly.</summary>
    public ImmutableArray<OrganId> Between(OrganId organ) => _reached[organ].Through;

    private (ImmutableArray<string>, ImmutableArray<OrganId>)? WayTo(Organ organ)
    {
        if (!organ.Joins.IsEmpty)
        {
            var ours = organ.Joins.Where(_reached.ContainsKey).ToList();
            return 2 * ours.Sum(_charter.SizeOf) > _charter.SizeOf(organ.Id) ? Through(ours, []) : null;
        }
        // An office that no clause fills goes with the seats of its body.
        var rules = _charter.Graph.Selection[organ.Id.Index].Rules;
        if (rules.IsEmpty)
            return organ.OfficeOf is { } body && _reached.ContainsKey(body) ? Through([body], []) : null;
        var by = rules.Select(r => (r.Name, From: Choosers(r))).Where(r => r.From.Count > 0).ToList();
        return 2 * by.Count > rules.Length ? Through([.. by.SelectMany(r => r.From)], [.. by.Select(r => r.Name)]) : null;
    }

    // The body that fills the seats, and the one that draws up the only slate.
    private List<OrganId> Choosers(SelectionBreakdown rule)
    {
        var lists = rule.Lists.Where(l => l.List.Decides).Select(l => l.List.From).Where(_reached.ContainsKey).ToList();
        if (lists.Count > 0)
            return lists;
        var fills = rule.Fills.Select(f => f.From).ToList();
        var ours = fills.Where(_reached.ContainsKey).ToList();
        return 2 * ours.Count > fills.Count ? ours : [];
    }

    private (ImmutableArray<string>, ImmutableArray<OrganId>) Through(List<OrganId> from, ImmutableArray<string> last) =>
        (
            [.. from.SelectMany(o => _reached[o].Provisions).Concat(last).Distinct()],
            [
                .. from.SelectMany(o => o == By || !_charter.Charter[o].Joins.IsEmpty ? _reached[o].Through : _reached[o].Through.Add(o))
                    .Distinct(),
            ]
        );
}
