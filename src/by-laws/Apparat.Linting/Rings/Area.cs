namespace Apparat.Linting;

/// <summary>An upright rectangle in a picture.</summary>
internal sealed record Area(double Left, double Top, double Right, double Bottom)
{
    public double Width => Right - Left;

    public double Height => Bottom - Top;

    public CanvasPoint Middle => new((Left + Right) / 2, (Top + Bottom) / 2);

    public static Area Around(CanvasPoint middle, double width, double height) =>
        new(middle.X - (width / 2), middle.Y - (height / 2), middle.X + (width / 2), middle.Y + (height / 2));

    public static Area Around(CanvasPoint[] points) =>
        new(points.Min(p => p.X), points.Min(p => p.Y), points.Max(p => p.X), points.Max(p => p.Y));

    public Area Grown(double by) => new(Left - by, Top - by, Right + by, Bottom + by);

    public Area Joined(Area other) =>
        new(Math.Min(Left, other.Left), Math.Min(Top, other.Top), Math.Max(Right, other.Right), Math.Max(Bottom, other.Bottom));

    public bool Contains(CanvasPoint point) => Left < point.X && point.X < Right && Top < point.Y && point.Y < Bottom;

    public bool Overlaps(Area other) => Left < other.Right && other.Left < Right && Top < other.Bottom && other.Top < Bottom;
}
