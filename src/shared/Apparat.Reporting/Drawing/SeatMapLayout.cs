using Apparat.Takeovers;

namespace Apparat.Reporting.Drawing;

/// <summary>Where an arrow runs: between two neighbours, or in a lane beside the boxes.</summary>
internal enum ArrowSide
{
    Left = -1,
    Between = 0,
    Right = 1,
}

/// <summary>An arrow with the places of its bodies, counted from the top. Lane 0 is nearest to them.</summary>
internal sealed record PlacedArrow(SeatMapArrow Arrow, int From, int To, ArrowSide Side = ArrowSide.Between, int Lane = 0)
{
    public int Upper => Math.Min(From, To);

    public int Lower => Math.Max(From, To);
}

/// <summary>Puts the bodies of a map in one column, which fits a phone, and gives each arrow a way that crosses no box and no label.</summary>
internal sealed class SeatMapLayout
{
    public SeatMapLayout(SeatMap map)
    {
        var seen = new HashSet<string>();
        var order = map.Bodies.SelectMany(body => map.Reached(body.Id, seen)).ToList();
        Bodies = order.ConvertAll(id => map.Bodies.First(body => body.Id == id));
        var arrows = map.Arrows.Select(arrow => new PlacedArrow(arrow, order.IndexOf(arrow.From), order.IndexOf(arrow.To)));
        foreach (var arrow in arrows.OrderBy(arrow => arrow.Lower - arrow.Upper).ThenBy(arrow => arrow.From))
            Arrows.Add(Place(arrow));
    }

    public List<SeatMapBody> Bodies { get; }

    public List<PlacedArrow> Arrows { get; } = [];

    /// <summary>The arrow between a body and the one below it, if there is one.</summary>
    public PlacedArrow? Below(int body) => Arrows.Find(arrow => arrow.Side == ArrowSide.Between && arrow.Upper == body);

    public int Lanes(ArrowSide side) => Arrows.Where(arrow => arrow.Side == side).Select(arrow => arrow.Lane + 1).DefaultIfEmpty().Max();

    /// <summary>The ends of arrows at one side of a body, from the top, in the order that avoids crossings.</summary>
    public IEnumerable<(PlacedArrow Arrow, bool IsHead)> Ends(int body, ArrowSide side) =>
        from arrow in Arrows
        from isHead in (bool[])[true, false]
        where arrow.Side == side && (isHead ? arrow.To : arrow.From) == body
        let direction = Math.Sign((isHead ? arrow.From : arrow.To) - body)
        orderby direction, -direction * arrow.Lane
        select (arrow, isHead);

    // What closes a circle runs back up at the right, so that the circle looks like one.
    private PlacedArrow Place(PlacedArrow arrow)
    {
        if (arrow.Lower == arrow.Upper + 1 && Below(arrow.Upper) is null)
            return arrow;
        var side = arrow.From == arrow.To || (arrow.Arrow.IsOnCircle && arrow.To < arrow.From) ? ArrowSide.Right : ArrowSide.Left;
        var taken = Arrows.Where(other => other.Side == side && other.Upper <= arrow.Lower && arrow.Upper <= other.Lower);
        return arrow with { Side = side, Lane = Enumerable.Range(0, Arrows.Count + 1).Except(taken.Select(other => other.Lane)).First() };
    }
}
