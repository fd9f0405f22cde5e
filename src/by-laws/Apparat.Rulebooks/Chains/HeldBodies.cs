namespace Apparat.Rulebooks;

/// <summary>The bodies that a side holds, directly or through others.</summary>
/// <param name="start">The ids of the bodies that it began with.</param>
/// <param name="held">Each is held through bodies that the side had before.</param>
internal sealed class HeldBodies(string[] start, Dictionary<string, BodyHold> held)
{
    public IReadOnlyList<string> Start => start;

    public bool HoldsBoard => held.ContainsKey(BodyIds.Board);

    public bool HoldsItself => held.ContainsKey(start[0]);

    /// <summary>The links that lead from the start to a body, each time by the largest group of seats.</summary>
    public List<Link> LineTo(string body)
    {
        List<Link> line = [held[body].Grips[0].Links[0]];
        while (!start.Contains(line[0].From))
            line.Insert(0, held[line[0].From].Grips[0].Links[0]);
        return line;
    }

    /// <summary>All that it takes to hold some bodies, those first.</summary>
    public List<BodyHold> Behind(params string[] bodies)
    {
        var needed = bodies.Distinct().Where(held.ContainsKey).ToList();
        for (var at = 0; at < needed.Count; at++)
            needed.AddRange([
                .. held[needed[at]].Grips.SelectMany(grip => grip.Links, (_, link) => link.From).Except([.. needed, .. start]),
            ]);
        return needed.ConvertAll(body => held[body]);
    }
}
