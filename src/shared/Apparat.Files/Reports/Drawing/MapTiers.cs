namespace Apparat.Files;

/// <summary>Sorts the bodies of a map into tiers: each stands above those that fill its seats.</summary>
internal static class MapTiers
{
    /// <summary>The tiers from the lowest up, each from left to right.</summary>
    public static List<MapOrgan[]> Of(CharterMap map)
    {
        var upward = map.Arrows.Where(a => !a.OfOffice && a.From != a.To).ToList();
        var (fills, filledBy) = (upward.ToLookup(a => a.From, a => a.To), upward.ToLookup(a => a.To, a => a.From));
        var (seen, order) = (new HashSet<string>(), new Stack<string>());
        foreach (var body in map.Organs.OrderBy(o => filledBy.Contains(o.Name)))
            Visit(body.Name);
        // In this order only an arrow that closes a loop comes from a body without a tier, and so does not count.
        var tier = new Dictionary<string, int>();
        foreach (var body in order)
            tier[body] = filledBy[body].Select(from => tier.GetValueOrDefault(from, -1) + 1).DefaultIfEmpty().Max();

        var (rows, place) = (new List<MapOrgan[]>(), new Dictionary<string, double>());
        foreach (var bodies in map.Organs.GroupBy(o => tier[o.Name]).OrderBy(g => g.Key))
        {
            // The office at the right, next to it the bodies of its loop, the others near those that fill them.
            var row = bodies
                .OrderBy(o => (o.IsOffice, o.IsOffice || o.InCircle))
                .ThenBy(o => filledBy[o.Name].Select(from => place.GetValueOrDefault(from)).DefaultIfEmpty().Average())
                .ToArray();
            foreach (var (i, body) in row.Index())
                place[body.Name] = i / Math.Max(1.0, row.Length - 1);
            rows.Add(row);
        }
        return rows;

        void Visit(string body)
        {
            if (!seen.Add(body))
                return;
            foreach (var next in fills[body])
                Visit(next);
            order.Push(body);
        }
    }
}
