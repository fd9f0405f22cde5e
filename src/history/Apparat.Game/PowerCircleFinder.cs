namespace Apparat.Game;

/// <summary>A body, and what it does to the next one. The end of an open chain does nothing.</summary>
internal sealed record CircleStep(OrganId Body, Hold? Does);

/// <summary>Finds the way by which an office helps to choose its own electors.</summary>
internal static class PowerCircleFinder
{
    /// <summary>
    /// The shortest circle through the office or its body; filling seats comes before proposing names. If there is none, the chain from
    /// the electors of the prize to the office.
    /// </summary>
    public static CircleStep[] Of(Charter charter, OrganId? office, OrganId prize)
    {
        var powers = (
            from rule in charter.Clauses.SelectMany(c => c.Rules)
            where rule is not SelectionRule { OnlyVacancies: true }
            from power in rule.AllInfluences
            where power.Hold is Hold.Fill or Hold.List
            select power with
            {
                To = charter[power.To].PartOf ?? power.To,
            }
        )
            .Where(p => p.From != p.To)
            .ToList();
        OrganId[] starts = office is { } post ? [post, charter[post].OfficeOf ?? post] : [prize];
        var circles =
            from usable in new[] { powers.FindAll(p => p.Hold == Hold.Fill), powers }
            from start in starts
            select Shortest(usable, start);
        if (circles.FirstOrDefault(circle => circle is not null) is { } found)
            return found;
        var electors = powers.Where(p => p.To == prize).Take(1).Select(p => new CircleStep(p.From, p.Hold));
        return powers.Exists(p => p.From == prize && p.To == office)
            ? [.. electors, new(prize, Hold.Fill), new(office!.Value, null)]
            : [.. electors, new(prize, null)];
    }

    private static CircleStep[]? Shortest(List<Influence> powers, OrganId start)
    {
        var (from, seen) = (powers.ToLookup(p => p.From), new HashSet<OrganId>());
        var ways = new Queue<(OrganId End, CircleStep[] Steps)>([(start, [])]);
        while (ways.TryDequeue(out var way))
        {
            if (way.End == start && way.Steps.Length > 0)
                return way.Steps;
            foreach (var power in from[way.End].Where(p => seen.Add(p.To)))
                ways.Enqueue((power.To, [.. way.Steps, new(way.End, power.Hold)]));
        }
        return null;
    }
}
