namespace Apparat.Linting;

/// <summary>The box with some number, in its place.</summary>
internal sealed record PlacedBox(int Number, Lettering Words, Area Area);

/// <summary>An arrow on its track, with the place of its words.</summary>
internal sealed record PlacedArrow(RingArrow Arrow, Track Track, Lettering Words, Area Label);

/// <summary>The boxes and arrows that have a place so far. It takes another only if that touches nothing and keeps within the width.</summary>
internal sealed record Sketch(int MostWidth)
{
    private const int HeadRoom = 10;

    public ImmutableArray<PlacedBox> Boxes { get; private init; } = [];

    public ImmutableArray<PlacedArrow> Arrows { get; private init; } = [];

    public Area Bounds { get; private init; } = new(0, 0, 0, 0);

    /// <summary>Whether each side of the origin has only half of the width, which keeps a ring even.</summary>
    public bool IsCentred { get; init; }

    /// <summary>The room that it takes in a picture.</summary>
    public Area Frame => FrameOf(Bounds);

    public Area? AreaOf(int box) => Boxes.FirstOrDefault(placed => placed.Number == box)?.Area;

    public Sketch? With(int box, Lettering words, CanvasPoint middle)
    {
        var area = Area.Around(middle, words.Width, words.Height);
        return Fits(area) && IsFree(area.Grown(HeadRoom))
            ? this with
            {
                Boxes = Boxes.Add(new(box, words, area)),
                Bounds = Bounds.Joined(area),
            }
            : null;
    }

    /// <summary>Adds an arrow between two boxes that have their places. Its track runs from the middle of one to that of the other.</summary>
    public Sketch? With(RingArrow arrow, Lettering words, Track whole)
    {
        if (whole.Outside(AreaOf(arrow.From)!, AreaOf(arrow.To)!) is not { } track || IsBlocked(arrow, track))
            return null;
        var line = track.Bounds.Grown(HeadRoom);
        return LabelPlaces(track, words).FirstOrDefault(HasRoom) is { } label
            ? this with
            {
                Arrows = Arrows.Add(new(arrow, track, words, label)),
                Bounds = Bounds.Joined(line).Joined(label),
            }
            : null;

        bool HasRoom(Area place) => Fits(place.Joined(line)) && IsFree(place.Grown(3)) && !track.Enters(place.Grown(3));
    }

    // Beside the head: first on its left, which is the outside of a ring.
    private static IEnumerable<Area> LabelPlaces(Track track, Lettering words) =>
        from turn in (double[])[-Math.PI / 2, Math.PI / 2]
        let angle = track.Heading + turn
        let depth = (Math.Abs(Math.Cos(angle)) * words.Width) + (Math.Abs(Math.Sin(angle)) * words.Height)
        select Area.Around(track.Middle.Moved(angle, HeadRoom + (depth / 2)), words.Width, words.Height);

    private Area FrameOf(Area area) => IsCentred ? area.Joined(area with { Left = -area.Right, Right = -area.Left }) : area;

    private bool Fits(Area area) => FrameOf(Bounds.Joined(area)).Width <= MostWidth;

    private bool IsFree(Area area) =>
        !Boxes.Any(box => box.Area.Overlaps(area)) && !Arrows.Any(arrow => arrow.Label.Overlaps(area) || arrow.Track.Enters(area));

    private bool IsBlocked(RingArrow arrow, Track track) =>
        Boxes.Any(box => track.Enters(box.Number == arrow.From || box.Number == arrow.To ? box.Area : box.Area.Grown(HeadRoom)))
        || Arrows.Any(other => track.Enters(other.Label.Grown(3)) || track.Touches(other.Track));
}
