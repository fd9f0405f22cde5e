namespace Apparat.Site;

/// <summary>Draw the rings of the home page, which scenarios/site.json gives.</summary>
internal sealed record HomeCall(HomeRing[] Rings) : Call
{
    public string[] Answer() => [.. Rings.Select(Draw)];

    private static string Draw(HomeRing home)
    {
        var boxes = home.Names.Select((name, at) => new RingBox(name) { IsFilled = at == 0 });
        return new RingDrawing(Ring.Of([.. boxes.Zip(home.Deeds)]), home.Width).Figure.ToString();
    }
}

/// <summary>The names clockwise from the top, and what each does to the next.</summary>
internal sealed record HomeRing(string[] Names, string[] Deeds, int Width);
