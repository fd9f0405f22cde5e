namespace Apparat.Seats;

/// <summary>Draws a seat plan: a named box for each member, the old on the left and the new on the right.</summary>
internal sealed record SeatChart(SeatPlan Plan) : Chart
{
    private const int RowHeight = 22;
    private const int Gutter = 20;
    private const int MostBoxes = 300;

    public override Table Data =>
        new(
            Title,
            [new("name"), new("member"), new("side"), new("basis"), new("evidence")],
            [.. Plan.Benches.SelectMany(b => b.Old.Select(s => Row(s, "old", b)).Concat(b.New.Select(s => Row(s, "new", b))))]
        );

    public static SeatChart Of(SeatPlan plan) => new(plan) { Title = plan.Title, Alt = plan.Says };

    internal override void Draw(SvgCanvas picture)
    {
        var half = (picture.Width - Gutter) / 2.0;
        var heading = new TextStyle(picture.IsNarrow ? 11 : 13, Bold: true);
        picture.Footnote(Plan.Says, new(14));
        var top = picture.Height + 10;
        List<string>[] headings = [heading.Wrap(Plan.OldHeading, half), heading.Wrap(Plan.NewHeading, half)];
        var y = top + (headings.Max(h => h.Count) * heading.LineHeight) + 4;
        foreach (var (column, lines) in headings.Index())
        {
            var x = column * (half + Gutter);
            picture.Text(x, (top + y) / 2, lines, heading);
            picture.Line(x, y, x + half, y, new(Colours.Ink));
        }
        foreach (var bench in Plan.Benches)
            y += Math.Max(
                Draw(picture, bench.Label, bench.Old, new(0, y), half),
                Draw(picture, bench.Label, bench.New, new(half + Gutter, y), half)
            );
        picture.Height = y + 8;
        picture.Footnote(Plan.Key, new(11));
    }

    private static ImmutableArray<Cell> Row(NamedSeat seat, string member, SeatPlanSide bench) =>
        [
            seat.Name,
            member,
            bench.Label.ToLowerInvariant(),
            seat.Basis,
            $"{seat.Note}{(seat.Source.Length > 0 ? $" ({seat.Source})" : "")}".Trim(),
        ];

    private static (Paint Box, string Text) Look(string side, NamedSeat seat) =>
        (side, seat.IsPresumed) switch
        {
            (nameof(Side.For), false) => (new(Fill: Colours.Blue), Colours.White),
            (nameof(Side.For), true) => (new(Fill: "#CFE5F2"), Colours.Black),
            (nameof(Side.Against), false) => (new(Fill: "#B04A00"), Colours.White),
            (nameof(Side.Against), true) => (new(Fill: "#F7DCC8"), Colours.Black),
            (nameof(Side.Unknown), _) => (new(Colours.Ink), Colours.Ink),
            (SeatPlan.HadLeft, _) => (new(Colours.Ink, Dash: "3 3"), Colours.Ink),
            (_, false) => (new(Fill: "#6B6B6B"), Colours.White),
            (_, true) => (new(Fill: "#E4E1DA"), Colours.Black),
        };

    private static string Shortened(string name, TextStyle type, double width)
    {
        if (type.WidthOf(name) <= width)
            return name;
        var used = type.WidthOf("…");
        return $"{string.Concat(name.EnumerateRunes().TakeWhile(sign => (used += type.WidthOf(sign.ToString())) <= width))}…";
    }

    // Gives the height that it took. All boxes have one size, so that areas compare as the numbers do.
    private double Draw(SvgCanvas picture, string side, NamedSeat[] seats, CanvasPoint corner, double width)
    {
        if (seats.Length == 0)
            return 0;
        var name = new TextStyle(11, Anchor: Anchor.Middle);
        var widest = name.Widest(Plan.Benches.SelectMany(b => b.Old.Concat(b.New)).Select(s => s.Name));
        var perRow = Math.Clamp((int)(width / (widest + 4)), picture.IsNarrow ? 2 : 3, picture.IsNarrow ? 2 : 4);
        var boxWidth = width / perRow;
        var drawn = Math.Min(seats.Length, MostBoxes);
        picture.Text(
            corner.X,
            corner.Y + 15,
            $"{side}: {seats.Length}{(drawn < seats.Length ? $" ({drawn} shown)" : "")}",
            new TextStyle(Bold: true)
        );
        foreach (var (i, seat) in seats.Take(drawn).Index())
        {
            var (row, column) = Math.DivRem(i, perRow);
            var (x, y) = (corner.X + (column * boxWidth), corner.Y + 25 + (row * RowHeight));
            var (box, text) = Look(side, seat);
            picture.Rectangle(x + 1, y, boxWidth - 3, RowHeight - 3, box, corner: 4);
            picture.Text(x + (boxWidth / 2), y + 10, Shortened(seat.Name, name, boxWidth - 4), name with { Colour = text });
        }
        return 25 + (Math.Ceiling((double)drawn / perRow) * RowHeight);
    }
}
