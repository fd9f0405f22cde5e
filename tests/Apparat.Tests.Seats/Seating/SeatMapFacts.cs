using System.Xml.Linq;
using Apparat.Reporting.Drawing;
using Apparat.Takeovers;

namespace Apparat.Tests;

public sealed class SeatMapFacts
{
    private static readonly SeatMap Club = new SeatMap(
        [
            new("chair", "<b>President") { IsHeld = true },
            new("members", "Members"),
            new("board", "Board")
            {
                Figure = "7 of 9",
                Note = "it takes 5",
                IsHeld = true,
            },
            new("panel", "Nominating Committee") { Note = "3 seats" },
        ],
        [
            new("chair", "panel", "fills 2 of 3") { Steps = [1] },
            new("panel", "board", "fills 3 of 9") { Steps = [2, 3] },
            new("board", "chair", "elects") { Steps = [4] },
            new("board", "board", "fills its vacancies"),
            new("members", "board", "fill 6 of 9"),
            new("members", "panel", "fill 1 of 3"),
        ]
    ).WithCirclesMarked();

    [Fact]
    public void Only_arrows_that_lead_back_are_on_a_circle() =>
        Assert.Equal([true, true, true, true, false, false], Club.Arrows.Select(arrow => arrow.IsOnCircle));

    [Fact]
    public void The_picture_fits_a_phone_keeps_names_as_text_and_is_told_in_words()
    {
        var svg = XElement.Parse($"{SeatMapDrawing.Figure(Club, "held")}").Element("svg")!;

        Assert.InRange(int.Parse(svg.Attribute("viewBox")!.Value.Split(' ')[2]), 200, 380);
        Assert.Equal("<b>President", svg.Descendants("text").First().Value);
        Assert.Contains("Nominating Committee to Board: fills 3 of 9, step 2 and 3, in a circle.", svg.Attribute("aria-label")!.Value);
    }

    [Fact]
    public void No_two_arrows_share_a_stretch_of_a_lane()
    {
        var ids = Club.Bodies.Select(body => body.Id).ToList();
        var all = Club with { Arrows = [.. ids.SelectMany(_ => ids, (from, to) => new SeatMapArrow(from, to, "fills"))] };

        Assert.Distinct(
            from arrow in new SeatMapLayout(all.WithCirclesMarked()).Arrows
            from gap in Enumerable.Range(arrow.Upper, arrow.Lower - arrow.Upper)
            select (arrow.Side, arrow.Lane, gap)
        );
    }
}
