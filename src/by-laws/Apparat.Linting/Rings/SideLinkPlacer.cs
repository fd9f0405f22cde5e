namespace Apparat.Linting;

/// <summary>Adds the links beside a main line to its sketch, each at the first place that has room.</summary>
internal sealed class SideLinkPlacer(RingLayout layout, List<RingArrow> links)
{
    // Right, left, down and up, and then the directions between them.
    private static readonly double[] Directions = [.. new[] { 0, 6, 3, 9, 2, 4, 10, 8, 1, 5, 11, 7 }.Select(hour => hour * Math.Tau / 12)];
    private static readonly double[] Distances = [110, 145, 180, 220, 270, 330];
    private static readonly double[] Bows = [0, 40, -40, 80, -80, 125, -125];
    private static readonly double[] LoopRadii = [34, 48, 64];

    /// <summary>Those that find no room are left out.</summary>
    public Sketch AddTo(Sketch sketch)
    {
        sketch = sketch with { IsCentred = sketch.IsCentred && links is [] };
        var waiting = links.ToList();
        while (waiting.MaxBy(PlacedEnds) is { } next && PlacedEnds(next) > 0)
        {
            waiting.Remove(next);
            sketch = (PlacedEnds(next) == 2 ? Joined(sketch, next) : WithNewBox(sketch, next)) ?? sketch;
        }
        return sketch;

        int PlacedEnds(RingArrow link) => new[] { link.From, link.To }.Count(box => sketch.AreaOf(box) is not null);
    }

    private Sketch? Joined(Sketch sketch, RingArrow link)
    {
        var (from, to) = (sketch.AreaOf(link.From)!.Middle, sketch.AreaOf(link.To)!.Middle);
        var tracks =
            link.From == link.To
                ? Places(sketch, from, LoopRadii).Select(centre => Track.Loop(from, centre))
                : Bows.Select(bow => Track.Between(from, to, bow));
        return tracks.Select(track => sketch.With(link, layout.WordsOf(link), track)).FirstOrDefault(fitted => fitted is not null);
    }

    private Sketch? WithNewBox(Sketch sketch, RingArrow link)
    {
        var (placed, box) = sketch.AreaOf(link.From) is null ? (link.To, link.From) : (link.From, link.To);
        var anchor = sketch.AreaOf(placed)!.Middle;
        var fitted =
            from place in Places(sketch, anchor, Distances)
            let grown = sketch.With(box, layout.WordsOf(box), place)?.With(link, layout.WordsOf(link), TrackWith(place))
            where grown is not null
            select grown;

        // It is best where its next link finds room too.
        var onward = links.Find(other => other != link && (Connects(other.From, other.To) || Connects(other.To, other.From)));
        return fitted.FirstOrDefault(grown => onward is null || Joined(grown, onward) is not null) ?? fitted.FirstOrDefault();

        Track TrackWith(CanvasPoint place) => box == link.From ? Track.Between(place, anchor) : Track.Between(anchor, place);
        bool Connects(int one, int other) => one == box && sketch.AreaOf(other) is not null;
    }

    // The inside of a ring stays empty if it can.
    private static IEnumerable<CanvasPoint> Places(Sketch sketch, CanvasPoint anchor, double[] distances) =>
        Directions.SelectMany(_ => distances, anchor.Moved).OrderBy(sketch.Bounds.Contains);
}
