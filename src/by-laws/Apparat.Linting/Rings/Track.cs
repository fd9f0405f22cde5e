namespace Apparat.Linting;

/// <summary>The way that an arrow takes, as points a few pixels apart.</summary>
internal sealed class Track(CanvasPoint[] points)
{
    private const int Spacing = 5;

    public CanvasPoint[] Points => points;

    public Area Bounds => field ??= Area.Around(points);

    /// <summary>Where the head of the arrow stands.</summary>
    public CanvasPoint Middle => points[points.Length / 2];

    /// <summary>Its direction there, as an angle.</summary>
    public double Heading => Angle(points[(points.Length / 2) - 1], points[(points.Length / 2) + 1]);

    /// <param name="length">About how long it is.</param>
    /// <param name="at">Gives its points, from 0 to 1.</param>
    public static Track Along(double length, Func<double, CanvasPoint> at)
    {
        var steps = (int)(length / Spacing) + 1;
        return new([.. Enumerable.Range(0, steps + 1).Select(step => at((double)step / steps))]);
    }

    /// <summary>A straight line, or a bow whose middle lies some pixels to the left of it.</summary>
    public static Track Between(CanvasPoint from, CanvasPoint to, double bow = 0)
    {
        var (length, left) = (from.DistanceTo(to), Angle(from, to) - (Math.PI / 2));
        return Along(length + (2 * Math.Abs(bow)), part => from.Toward(to, part * length).Moved(left, 4 * part * (1 - part) * bow));
    }

    /// <summary>A whole circle, clockwise.</summary>
    public static Track Loop(CanvasPoint start, CanvasPoint centre)
    {
        var (radius, angle) = (centre.DistanceTo(start), Angle(centre, start));
        return Along(Math.Tau * radius, part => centre.Moved(angle + (part * Math.Tau), radius));
    }

    /// <summary>What shows of it between two boxes; null if that leaves no room for a head.</summary>
    public Track? Outside(Area from, Area to)
    {
        const int FewestPoints = 8;
        var (first, last) = (Array.FindIndex(points, p => !from.Contains(p)), Array.FindLastIndex(points, p => !to.Contains(p)));
        return last - first + 1 < FewestPoints ? null : new(points[first..(last + 1)]);
    }

    public bool Enters(Area area) => Bounds.Overlaps(area) && Array.Exists(points, area.Contains);

    public bool Touches(Track other) =>
        Bounds.Grown(Spacing).Overlaps(other.Bounds) && Array.Exists(points, p => other.Enters(Area.Around(p, 2 * Spacing, 2 * Spacing)));

    private static double Angle(CanvasPoint from, CanvasPoint to) => Math.Atan2(to.Y - from.Y, to.X - from.X);
}
