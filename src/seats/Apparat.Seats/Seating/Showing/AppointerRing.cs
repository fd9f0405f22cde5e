namespace Apparat.Seats;

/// <summary>An appointer's circle as boxes and arrows. Any other person is drawn as part of the body in which they sit.</summary>
internal static class AppointerRing
{
    private const int Appointer = 0;

    public static Ring Of(SeatCircle circle)
    {
        var links = circle.Links.Take(CircleWording.MostLinks).ToList();
        var bodies = circle.Bodies.FindAll(body =>
            body == circle.Electors || links.Exists(link => link.To.Name == body.Name || (link.SitsIn ?? link.From) == body.Name)
        );
        var arrows = links.ConvertAll(link => new RingArrow(
            link.From == circle.By ? Appointer : PlaceOf(link.SitsIn ?? link.From),
            $"{(link.SitsIn is null ? "" : $"{link.From} ")}named {link.Named} of {link.To.Size} in",
            PlaceOf(link.To.Name)
        ));
        var entered = arrows.Where(arrow => arrow.From != arrow.To).Select(arrow => arrow.To).ToHashSet();
        foreach (var body in bodies.Where(body => body.Now.Held > 0 && !entered.Contains(PlaceOf(body.Name))))
            arrows.Add(new(Appointer, $"holds {body.Now.Held} of {body.Size} in", PlaceOf(body.Name)));
        if (circle.Electors is { } electors)
            arrows.Add(new(PlaceOf(electors.Name), "elects", Appointer));

        var line = WaysOn([], arrows).MaxBy(way => (IsClosed(way), way.Length))!;
        return new(
            [new(circle.By), .. bodies.Select(body => BoxOf(body, circle))],
            [.. line.Select(arrow => arrow with { IsOnMainLine = true }), .. arrows.Except(line)]
        )
        {
            IsWarning = IsClosed(line),
        };

        int PlaceOf(string name) => 1 + bodies.FindIndex(body => body.Name == name);
    }

    private static RingBox BoxOf(CircleBody body, SeatCircle circle) =>
        new(CircleWording.NameOf(body.Name))
        {
            Figure = $"{body.Now.People}{(circle.Unknown(body) is > 0 and var more ? $" to {body.Now.People + more}" : "")} of {body.Size}",
            Note = $"are {circle.By}'s people; it takes {body.Majority}",
            IsFilled = body.Now.People >= body.Majority,
        };

    private static bool IsClosed(RingArrow[] way) => way is [.., { To: Appointer }];

    // A way from the appointer, and all that continue it without entering a box twice.
    private static IEnumerable<RingArrow[]> WaysOn(RingArrow[] way, List<RingArrow> arrows)
    {
        if (IsClosed(way))
            return [way];
        var end = way.LastOrDefault()?.To ?? Appointer;
        var onward = arrows.Where(arrow => arrow.From == end && way.All(taken => taken.To != arrow.To));
        return onward.SelectMany(arrow => WaysOn([.. way, arrow], arrows)).Prepend(way);
    }
}
