using Apparat.English;
using Apparat.Reporting.Renderers;
using Apparat.Takeovers;

namespace Apparat.Reporting.Drawing;

/// <summary>Who fills whose seats, with a route's steps and any circle. It takes ink and paper from its page, and needs no style sheet.</summary>
internal sealed class SeatMapDrawing
{
    private const int BoxWidth = 144;
    private const int LabelWidth = 80;
    private const int LaneWidth = 9;
    private const int Padding = 9;
    private const int BadgeHeight = 20;
    private const int MostLines = 8;

    private static readonly TextStyle Name = new(13, Bold: true, Anchor.Middle);
    private static readonly TextStyle Large = new(18, Bold: true, Anchor.Middle);
    private static readonly TextStyle Small = new(12, Anchor: Anchor.Middle);

    private readonly SeatMapLayout _layout;
    private readonly SvgCanvas _picture;
    private readonly int _middle;
    private readonly Dictionary<(PlacedArrow Arrow, bool IsHead), double> _ends = [];

    private SeatMapDrawing(SeatMap map)
    {
        _layout = new(map);
        _middle = _layout.Lanes(ArrowSide.Left) is > 0 and var lanes ? LaneOffset(lanes) : (BoxWidth / 2) + Padding;
        _picture = new(_middle + LaneOffset(_layout.Lanes(ArrowSide.Right))) { Height = 2 };
    }

    /// <param name="map">What to draw.</param>
    /// <param name="heldMeans">What a filled box stands for, such as "the Mayor's people hold it".</param>
    public static Html Figure(SeatMap map, string heldMeans = "")
    {
        var picture = new SeatMapDrawing(map).Draw(Key(map, heldMeans));
        Html size = $"viewBox=\"0 0 {picture.Width} {picture.Height}\" width=\"100%\" height=\"{picture.Height}\"";
        return Html.In("figure.seat-map", $"<svg {size} role=\"img\" aria-label=\"{InWords(map)}\">{Html.Trusted($"{picture}")}</svg>");
    }

    private static IEnumerable<string> Key(SeatMap map, string heldMeans)
    {
        if (heldMeans.Length > 0 && map.Bodies.Any(body => body.IsHeld))
            yield return $"Filled box: {heldMeans.TrimEnd('.')}.";
        if (map.Arrows.Any(arrow => arrow.IsOnCircle))
            yield return "Thick arrows: a circle.";
        if (map.Arrows.Any(arrow => !arrow.Steps.IsEmpty))
            yield return "Numbers: the steps of the route.";
    }

    private static string InWords(SeatMap map)
    {
        var names = map.Bodies.ToDictionary(body => body.Id, body => body.Name);
        var arrows =
            from arrow in map.Arrows
            let steps = arrow.Steps.IsEmpty ? "" : $", step {Writing.List(arrow.Steps.Select(step => $"{step}"))}"
            select $"{names[arrow.From]} to {names[arrow.To]}: {arrow.Label}{steps}{(arrow.IsOnCircle ? ", in a circle" : "")}.";
        var figures =
            from body in map.Bodies
            let says = $"{body.Figure} {body.Note}".Trim()
            where says.Length > 0
            select $"{body.Name}: {says}.";
        return string.Join(' ', ["Who fills whose seats.", .. arrows, .. figures]);
    }

    private static int LaneOffset(int lane) => (BoxWidth / 2) + LabelWidth + (2 * Padding) + (lane * LaneWidth);

    private static List<string> Label(PlacedArrow placed) =>
        Small.Fit(placed.Arrow.Label, placed.Side == ArrowSide.Between ? BoxWidth : LabelWidth, MostLines);

    private static int LabelHeight(PlacedArrow placed) => Label(placed).Count * Small.LineHeight;

    // A label stands above the head of its arrow, and the numbers of the steps stand on it.
    private static int RoomAbove((PlacedArrow Placed, bool IsHead) end) =>
        Padding + (end.IsHead ? LabelHeight(end.Placed) + BadgeRoom(end.Placed) : 0);

    private static int BadgeRoom(PlacedArrow placed) => placed.Arrow.Steps.IsEmpty ? 0 : BadgeHeight / 2;

    private static Paint PaintOf(SeatMapArrow arrow) =>
        arrow.IsOnCircle ? new(Colours.Vermilion, 3) : new(Colours.Ink, 1.5, Opacity: arrow.Steps.IsEmpty ? 0.6 : 1);

    private SvgCanvas Draw(IEnumerable<string> key)
    {
        for (var body = 0; body < _layout.Bodies.Count; body++)
        {
            DrawBox(body);
            if (_layout.Below(body) is { } arrow)
                DrawBetween(arrow);
            else
                _picture.Height += 2 * Padding;
        }
        foreach (var arrow in _layout.Arrows.Where(arrow => arrow.Side != ArrowSide.Between))
            DrawBeside(arrow);
        _picture.Footnote(string.Join(' ', key), new(11));
        return _picture;
    }

    private void DrawBox(int place)
    {
        var (body, top) = (_layout.Bodies[place], _picture.Height);
        (string Text, TextStyle Type)[] parts = [(body.Name, Name), (body.Figure, Large), (body.Note, Small)];
        var lines = parts
            .SelectMany(part => part.Type.Fit(part.Text, BoxWidth - Padding, MostLines), (part, text) => (text, part.Type))
            .ToList();
        var textHeight = lines.Sum(line => line.Type.LineHeight);
        var height = Math.Max(textHeight + (2 * Padding), Math.Max(PlaceEnds(place, ArrowSide.Left), PlaceEnds(place, ArrowSide.Right)));
        _picture.Rectangle(
            _middle - (BoxWidth / 2),
            top,
            BoxWidth,
            height,
            new(Colours.Ink, Fill: body.IsHeld ? Colours.Ink : "none"),
            corner: 11
        );
        var y = top + ((height - textHeight) / 2.0);
        foreach (var (text, type) in lines)
        {
            _picture.Text(_middle, y + (type.LineHeight / 2.0), text, body.IsHeld ? type with { Colour = Colours.Paper } : type);
            y += type.LineHeight;
        }
        _picture.Height += height;
    }

    // Gives the height that they need.
    private int PlaceEnds(int body, ArrowSide side)
    {
        var height = Padding / 2;
        foreach (var end in _layout.Ends(body, side))
        {
            _ends[end] = _picture.Height + height + RoomAbove(end);
            height += RoomAbove(end) + Padding;
        }
        return height + Padding;
    }

    private void DrawBetween(PlacedArrow placed)
    {
        var top = _picture.Height;
        var bottom = _picture.Height += LabelHeight(placed) + (4 * Padding);
        var (from, to) = placed.From < placed.To ? (top, bottom - 3) : (bottom, top + 3);
        _picture.Arrow([new(_middle, from), new(_middle, to)], PaintOf(placed.Arrow));
        var (y, aside) = ((top + bottom) / 2, BadgeWidth(placed.Arrow) / 2);
        DrawSteps(placed.Arrow, _middle - aside + (BadgeHeight / 2), y);
        _picture.Text(_middle + Padding + (BadgeRoom(placed) / 2), y, Label(placed), Small with { Anchor = Anchor.Start });
    }

    private void DrawBeside(PlacedArrow placed)
    {
        var (from, to) = (_ends[(placed, false)], _ends[(placed, true)]);
        var (lane, label) = (Out(LaneOffset(placed.Lane)), Out(((BoxWidth + LabelWidth) / 2) + Padding));
        _picture.Arrow(
            [new(Out(BoxWidth / 2), from), new(lane, from), new(lane, to), new(Out((BoxWidth / 2) + 3), to)],
            PaintOf(placed.Arrow)
        );
        DrawSteps(placed.Arrow, label, to);
        _picture.Text(label, to - 5 - BadgeRoom(placed) - (LabelHeight(placed) / 2.0), Label(placed), Small);

        int Out(int pixels) => _middle + ((int)placed.Side * pixels);
    }

    private static string Steps(SeatMapArrow arrow) =>
        arrow.Steps is [var first, _, _, .., var last] ? $"{first} … {last}" : string.Join(", ", arrow.Steps);

    private static double BadgeWidth(SeatMapArrow arrow) => Math.Max(BadgeHeight, Name.WidthOf(Steps(arrow)) + Padding);

    private void DrawSteps(SeatMapArrow arrow, double x, double y)
    {
        if (arrow.Steps.IsEmpty)
            return;
        var width = BadgeWidth(arrow);
        _picture.Rectangle(x - (width / 2), y - (BadgeHeight / 2), width, BadgeHeight, new(Fill: Colours.Blue), corner: BadgeHeight / 2);
        _picture.Text(x, y, Steps(arrow), Name with { Colour = Colours.White });
    }
}
