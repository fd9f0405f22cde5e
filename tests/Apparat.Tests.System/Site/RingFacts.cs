using System.Xml.Linq;

namespace Apparat.Tests;

/// <summary>A chain of choosers as the site, a saved review and an SVG file show it.</summary>
public sealed class RingFacts
{
    private const string Marked = "<b>A&B</b>";

    private static readonly XNamespace Svg = "http://www.w3.org/2000/svg";
    private static readonly ChainAnswer Circle = Line(ChainEnd.Circle, Marked, "Board", Marked);

    [Fact]
    public void The_file_has_the_verdict_as_its_title_and_needs_no_page()
    {
        var file = ChainView.Of(Circle, _ => []).RingFile!;

        Assert.Equal(Circle.Headline, XElement.Parse(file).Element(Svg + "title")!.Value);
        Assert.Equal(
            [Circle.Headline, "elects", "elects", Marked, "Board"],
            XElement.Parse(file).Descendants(Svg + "text").Select(text => text.Value)
        );
        Assert.DoesNotMatch(@"var\(|href|class=|button", file);
    }

    [Fact]
    public void A_saved_review_opens_with_the_verdict_above_the_ring_and_keeps_names_as_text()
    {
        var opening = XElement.Parse($"{ChainOpening.Of(Circle)}").Elements().ToList();

        Assert.Equal(("h1", Circle.Headline), (opening[0].Name.LocalName, opening[0].Value));
        Assert.Equal($"{Marked} elects Board. Board elects {Marked}.", opening[1].Element("svg")!.Attribute("aria-label")!.Value);
        Assert.Equal([$"{Marked} elects Board", $"Board elects {Marked}"], opening[2].Elements().Select(link => link.Value));
    }

    [Fact]
    public void An_open_chain_is_a_row_from_its_missing_link_and_a_column_on_a_phone()
    {
        string[] names = ["Who?", "Congress", "Council", "Board"];

        var pictures = Pictures(Line(ChainEnd.Unknown, names[1..]) with { LacksFirstLink = true });

        Assert.Equal(names, Boxes(pictures[0]).OrderBy(box => (double)box.Attribute("x")!).Select(box => box.Value));
        Assert.Single(Boxes(pictures[0]).DistinctBy(box => (double)box.Attribute("y")!));
        Assert.Single(Boxes(pictures[1]).DistinctBy(box => (double)box.Attribute("x")!));
        Assert.Equal([(0, "Congress elects Council"), (1, "Council elects Board")], Buttons(pictures[0]));
    }

    [Fact]
    public void A_shared_board_is_drawn_once_with_all_its_choosers()
    {
        string[] choosers = ["City", "County", "State"];
        var shared = Circle with
        {
            Ends = ChainEnd.Shared,
            Links = [.. choosers.Select(by => new ChainLink(by, "appoints three of", "Board", LinkKind.Chooses, []))],
        };

        Assert.All(Pictures(shared), picture =>
            Assert.Equal(["Board", .. choosers], Boxes(picture).Select(box => box.Value).Order(StringComparer.Ordinal))
        );
    }

    [Fact]
    public void The_longest_circle_that_is_followed_is_drawn_whole()
    {
        var longest = Line(ChainEnd.Circle, [.. Enumerable.Range(0, ChooserGraph.MostBodies).Append(0).Select(at => $"Council {at}")]);

        Assert.All(Pictures(longest), picture => Assert.Equal(ChooserGraph.MostBodies, Buttons(picture).Count()));
    }

    private static ChainAnswer Line(ChainEnd ends, params string[] names) =>
        new(
            ends,
            $"It starts at {names[0]}.",
            [.. names.Zip(names[1..], (from, to) => new ChainLink(from, "elects", to, LinkKind.Chooses, []) { IsOnMainLine = true })]
        )
        {
            Bodies = ["Board"],
        };

    private static List<XElement> Pictures(ChainAnswer chain) => [.. XElement.Parse(ChainView.Of(chain, _ => []).Ring!).Elements("svg")];

    private static IEnumerable<XElement> Boxes(XElement picture) =>
        picture.Descendants("text").Where(text => text.Attribute("font-style") is null);

    private static IEnumerable<(int, string)> Buttons(XElement picture) =>
        picture.Descendants().Attributes("data-arrow").Select(number => ((int)number, number.Parent!.Attribute("aria-label")!.Value));
}
