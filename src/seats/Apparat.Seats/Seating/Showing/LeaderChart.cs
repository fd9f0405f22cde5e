namespace Apparat.Seats;

/// <summary>A share in percent that changes on some days and ends on another.</summary>
internal sealed record SteppedLine(string Name, List<DatedCount> Points, DateOnly Until);

/// <summary>For each leader, the share of colleagues who joined under them, over time. Places are in percent.</summary>
internal sealed record LeaderChart(List<SteppedLine> Lines, TimeAxis Axis)
{
    public const int Half = 50;

    public static IEnumerable<int> Shares => [0, Half, 100];

    /// <summary>Null without leaders, or without those who left.</summary>
    public static LeaderChart? Of(BodySeats body, DateOnly day)
    {
        if (body.Leaders.Count == 0 || body.Past is null)
            return null;
        var lines = body
            .Leaders.Select(leader => new SteppedLine(
                leader.Leader,
                [.. leader.Steps.Select(step => new DatedCount(step.On, 100 * step.Joined / Math.Max(1, step.Colleagues)))],
                leader.Until?.First ?? day
            ))
            .ToList();
        return new(lines, new(lines[0].Points[0].On.First, lines.Max(line => line.Until)));
    }

    public static double Y(int share) => 100 - share;

    /// <summary>Changes closer than a thousandth of the width look like one.</summary>
    public List<CanvasPoint> Corners(SteppedLine line)
    {
        List<CanvasPoint> corners = [new(Axis.X(line.Points[0].On.First), Y(line.Points[0].Count))];
        foreach (
            var point in line.Points.GroupBy(
                point => (int)(10 * Axis.X(point.On.First)),
                (_, near) => new CanvasPoint(Axis.X(near.Last().On.First), Y(near.Last().Count))
            )
        )
        {
            if (point.Y != corners[^1].Y)
                corners.AddRange([corners[^1] with { X = point.X }, point]);
        }
        return [.. corners, corners[^1] with { X = Axis.X(line.Until) }];
    }

    /// <summary>The middle of each name above the peak of its line, for as many as have room in a plot of that size.</summary>
    public IEnumerable<(string Text, CanvasPoint At)> Names(int width, int height, TextStyle type)
    {
        var (placed, tall) = (new List<(CanvasPoint At, double Half)>(), 100.0 * type.LineHeight / height);
        foreach (var line in Lines)
        {
            var text = type.Cut(ShortName(line.Name), width / 2);
            var half = 50 * (type.WidthOf(text) + 4) / width;
            var corners = Corners(line);
            var peak = corners.IndexOf(corners.MinBy(corner => corner.Y));
            var at = new CanvasPoint(
                Math.Clamp((corners[peak].X + corners[peak + 1].X) / 2, half, 100 - half),
                corners[peak].Y - (0.6 * tall)
            );
            if (placed.Exists(other => Math.Abs(other.At.X - at.X) < other.Half + half && Math.Abs(other.At.Y - at.Y) < tall))
                continue;
            placed.Add((at, half));
            yield return (text, at);
        }
    }

    // Among many lines a person has only the surname, with initials if another shares it.
    private string ShortName(string name)
    {
        const int FewLines = 8;
        var words = name.Split(' ');
        if (Lines.Count <= FewLines || name.Contains(',') || !AppointerNameClassifier.IsPerson(name) || !char.IsLower(name[^1]))
            return name;
        if (words is [_, .., { Length: 2 or 3 } particle, _] && char.IsLower(particle[^1]))
            return $"{particle} {words[^1]}";
        var isShared = Lines.Exists(other => other.Name != name && other.Name.EndsWith(words[^1], StringComparison.Ordinal));
        return isShared
            ? $"{string.Concat(string.Concat(words[..^1]).Where(char.IsUpper).Select(letter => $"{letter}."))} {words[^1]}"
            : words[^1];
    }
}
