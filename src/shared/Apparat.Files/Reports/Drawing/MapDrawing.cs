namespace Apparat.Files;

/// <summary>
/// Who fills whose seats. Elections go up, tier by tier. What the office does with its powers bends back down at the right, so that a
/// selection loop looks like one.
/// </summary>
internal sealed class MapDrawing(CharterMap map, SvgCanvas picture)
{
    private readonly Dictionary<string, Box> _boxes = [];
    private readonly Arrow[] _powers = [.. map.Arrows.Where(a => a.OfOffice && a.From != a.To)];
    private readonly TextStyle _name = new(picture.IsNarrow ? 11 : 13, Bold: true, Anchor.Middle);
    private readonly TextStyle _note = new(picture.IsNarrow ? 9 : 11, Anchor: Anchor.Middle);
    private int _footnotes;

    private sealed record Box(MapOrgan Body, List<string> Name, List<string> Note, double Wide, double Tall, double X = 0, double Y = 0)
    {
        public double Right => X + Wide;

        public CanvasPoint Middle => new(X + (Wide / 2), Y + (Tall / 2));

        /// <summary>Where an arrow meets its upper or lower edge: a little toward the other box.</summary>
        public double Facing(Box other) => Middle.X + Math.Clamp((other.Middle.X - Middle.X) * 0.18, -Wide * 0.32, Wide * 0.32);
    }

    public void Draw()
    {
        var tiers = MapTiers.Of(map);
        var highest = (tiers.LastOrDefault() ?? []).Select(o => o.Name).ToHashSet();
        var arches = _powers.Count(a => highest.Contains(a.From) && highest.Contains(a.To));
        var top = arches > 0 ? 40.0 + (9 * arches) : 14;
        foreach (var tier in Enumerable.Reverse(tiers))
        {
            picture.Height = top + Place(tier, top) + 14;
            top = picture.Height + (picture.IsNarrow ? 44 : 50);
        }
        foreach (var arrow in map.Arrows.Except(_powers).Where(a => a.From != a.To).OrderBy(a => a.InCircle))
            Draw(arrow);
        foreach (var ofOneBody in map.Arrows.Where(a => a.From == a.To).GroupBy(a => a.From))
            DrawLoop([.. ofOneBody]);
        if (_powers.Length > 0)
            DrawPowers(_boxes[_powers[0].From]);
        foreach (var body in map.Organs)
            Draw(_boxes[body.Name]);
    }

    // Boxes are as wide as their words, which are wrapped where the tier would not fit. Gives the height of the tier.
    private double Place(MapOrgan[] tier, double top)
    {
        var (lanes, leastGap, mostGap) = picture.IsNarrow ? (44, 8, 14) : (176, 22, 44);
        var width = picture.Width - 4.0 - (map.Arrows.Any(a => a.OfOffice) ? lanes : 20);
        var room = (width - (leastGap * (tier.Length - 1))) / tier.Length;
        var boxes = (
            from body in tier
            let name = _name.Wrap(body.Name, Math.Max(54, room - 18))
            let note = _note.Wrap(body.Note, Math.Max(54, room - 12))
            select new Box(
                body,
                name,
                note,
                18 + Math.Max(_name.Widest(name), _note.Widest(note)),
                14 + (name.Count * _name.LineHeight) + (note.Count * _note.LineHeight)
            )
        ).ToList();
        var (spare, tall) = (width - boxes.Sum(b => b.Wide), boxes.Max(b => b.Tall));
        var gap = Math.Clamp(spare / Math.Max(1, tier.Length - 1), 4, mostGap);
        var x = 2 + Math.Max(0, (spare - (gap * (tier.Length - 1))) / 2);
        foreach (var box in boxes)
        {
            _boxes[box.Body.Name] = box with { X = x, Y = top, Tall = tall };
            x += box.Wide + gap;
        }
        return tall;
    }

    private void Draw(Box box)
    {
        var (paint, ink) = box.Body switch
        {
            { IsOffice: true } => (new Paint(Colours.Vermilion, 2.5, Colours.Vermilion), Colours.White),
            { InCircle: true } => (new Paint(Colours.Blue, 2.5, Colours.Paper), Colours.Ink),
            _ => (new Paint(Colours.Ink, 1, Colours.Paper), Colours.Ink),
        };
        picture.Rectangle(box.X, box.Y, box.Wide, box.Tall, paint, corner: 5);
        picture.Text(box.Middle.X, box.Middle.Y - (box.Note.Count * _note.LineHeight / 2.0), box.Name, _name with { Colour = ink });
        picture.Text(box.Middle.X, box.Middle.Y + (box.Name.Count * _name.LineHeight / 2.0), box.Note, _note with { Colour = ink });
    }

    private static (string Colour, Paint Paint) StyleOf(params Arrow[] arrows)
    {
        var isInCircle = arrows.Any(a => a.InCircle);
        var colour =
            arrows.Any(a => a.OfOffice) ? Colours.Vermilion
            : isInCircle ? Colours.Blue
            : Colours.Ink;
        return (colour, isInCircle ? new Paint(colour, 3) : new Paint(colour, 1.2, Opacity: 0.4));
    }

    // A box has room for one loop, so what a body and its head do to that body share it.
    private void DrawLoop(Arrow[] arrows)
    {
        var (colour, paint) = StyleOf(arrows);
        var box = _boxes[arrows[0].From];
        var (x, y) = (box.Right, box.Middle.Y);
        Curve(new(x, y - 8), new(x + 46, y - 34), new(x + 46, y + 34), new(x + 2, y + 8), paint);
        Label(x + 40, y, OrLetter(Text(arrows)), colour);
    }

    private void Draw(Arrow arrow)
    {
        var (from, to) = (_boxes[arrow.From], _boxes[arrow.To]);
        var (colour, paint) = StyleOf(arrow);
        var start = new CanvasPoint(from.Facing(to), to.Y < from.Y ? from.Y : from.Y + from.Tall);
        var end = new CanvasPoint(to.Facing(from), to.Y < from.Y ? to.Y + to.Tall + 3 : to.Y - 3);
        var halfway = (start.Y + end.Y) / 2;
        Curve(start, new(start.X, halfway), new(end.X, halfway), end, paint);
        if (arrow.InCircle)
            Label(((start.X + end.X) / 2) + 9, halfway + (end.X > start.X + 20 ? 9 : 0), picture.IsNarrow ? arrow.By : Text(arrow), colour);
    }

    // Powers over bodies next to the office arch over them. The others leave at its right, in one lane for each tier.
    private void DrawPowers(Box office)
    {
        var byTier = _powers.ToLookup(a => _boxes[a.To].Y);
        foreach (var (k, arrow) in byTier[office.Y].Index())
        {
            var (from, to, y) = (office.Middle.X - (8 * k), _boxes[arrow.To].Middle.X, office.Y - 15 - (9 * k));
            Route(arrow, [new(from, office.Y), new(from, y), new(to, y), new(to, office.Y - 3)]);
            Label((from + to) / 2, y - 9, Text(arrow), Colours.Vermilion, Anchor.Middle);
        }
        var others = byTier.Where(t => t.Key != office.Y).OrderBy(t => Math.Abs(t.Key - office.Y)).ToList();
        var step = picture.IsNarrow ? 7 : 14;
        var firstLane = _powers.Max(a => Math.Max(_boxes[a.From].Right, _boxes[a.To].Right)) + (1.5 * step);
        foreach (var (k, arrows) in others.Index())
        {
            var (lane, y) = (firstLane + (step * k), office.Y + (office.Tall * (1 - ((k + 1.0) / (others.Count + 1)))));
            var nearest = arrows.Select(a => _boxes[a.To]).MaxBy(b => b.X)!;
            foreach (var arrow in arrows.OrderBy(a => a.InCircle))
            {
                var to = _boxes[arrow.To];
                var x = to.X + (to.Wide * 0.8);
                CanvasPoint[] arrival =
                    to == nearest
                        ? [new(lane, to.Middle.Y), new(to.Right + 3, to.Middle.Y)]
                        : [new(lane, to.Y - 13), new(x, to.Y - 13), new(x, to.Y - 3)];
                Route(arrow, [new(office.Right, y), new(lane, y), .. arrival]);
            }
            Label(firstLane + (step * (others.Count - 0.25)), nearest.Middle.Y, OrLetter(Text([.. arrows])), Colours.Vermilion);
        }
    }

    // Each verb and clause once; by length first, so that C2 comes before C10.
    private static string Text(params Arrow[] arrows)
    {
        var verbs = arrows.SelectMany(a => a.Does.Split(", ")).Distinct();
        var clauses = arrows
            .SelectMany(a => a.By.Split(", "))
            .Distinct()
            .OrderBy(c => c.Split('/')[0].Length)
            .ThenBy(c => c, StringComparer.Ordinal);
        return $"{string.Join(", ", verbs)} ({string.Join(", ", clauses)})";
    }

    // On a phone there is no room next to an arrow: a letter stands there, and the words below.
    private string OrLetter(string text)
    {
        if (!picture.IsNarrow)
            return text;
        var letter = Letter(_footnotes++);
        picture.Footnote($"{letter} {text}", new(11, Bold: true, Colour: Colours.Vermilion));
        return letter;

        static string Letter(int i) => (i < 26 ? "" : Letter((i / 26) - 1)) + (char)('A' + (i % 26));
    }

    private void Label(double x, double y, string text, string colour, Anchor anchor = Anchor.Start)
    {
        var type = new TextStyle(picture.IsNarrow ? 10 : 12, Bold: true, anchor, colour, Colours.Paper);
        var room = anchor == Anchor.Start ? picture.Width - x - 2 : 15 * type.Size;
        if (room < 52 && text.Length > 2)
            picture.Text(picture.Width - 2, y, type.Wrap(text, 60), type with { Anchor = Anchor.End });
        else
            picture.Text(x, y, type.Wrap(text, room), type);
    }

    private void Route(Arrow arrow, CanvasPoint[] corners)
    {
        var paint = arrow.InCircle ? new Paint(Colours.Vermilion, 3) : new Paint(Colours.Vermilion, 1.6, Dash: "5 4");
        picture.Arrow(corners, paint);
    }

    private void Curve(CanvasPoint start, CanvasPoint leaving, CanvasPoint arriving, CanvasPoint end, Paint paint)
    {
        picture.Path($"M{start}C{leaving} {arriving} {end}", paint);
        picture.Arrowhead(arriving, end, paint);
    }
}
