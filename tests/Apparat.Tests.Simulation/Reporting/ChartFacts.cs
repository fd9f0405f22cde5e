using System.Xml.Linq;
using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Every kind of chart, drawn.</summary>
public sealed class ChartFacts
{
    private static IEnumerable<Chart> Charts =>
        SmallReport.Charts.Append(
            new ForecastBands([Kept(2001, 0.8), Kept(2002, 0.1)]) { Title = "Bands", Alt = "The second dot is below the band." }
        );

    public static TheoryData<string> Kinds => [.. Charts.Select(c => c.GetType().Name)];

    [Fact]
    public void There_is_a_sample_of_every_kind() =>
        Assert.Equal(
            new[] { typeof(Chart), typeof(ForecastBands) }
                .SelectMany(t => t.Assembly.GetTypes())
                .Where(t => t.IsSubclassOf(typeof(Chart)))
                .Select(t => t.Name)
                .Order(StringComparer.Ordinal),
            Charts.Select(c => c.GetType().Name).Order(StringComparer.Ordinal)
        );

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Each_is_a_picture_with_marks_title_and_description(string kind)
    {
        foreach (var width in new[] { ChartPress.Wide, ChartPress.Narrow })
        {
            var chart = Sample(kind);
            var svg = XElement.Parse(ChartPress.Draw(chart, width, "c1"));

            Assert.Equal("svg", svg.Name.LocalName);
            Assert.StartsWith($"0 0 {width} ", svg.Attribute("viewBox")!.Value, StringComparison.Ordinal);
            Assert.Equal(chart.Alt, svg.Attribute("aria-label")!.Value);
            Assert.Equal(chart.Title, svg.Elements().First().Value);
            Assert.True(svg.Descendants().Count(e => e.Name.LocalName is "path" or "rect" or "circle" or "polygon" or "polyline") > 3);
            Assert.DoesNotContain("NaN", svg.ToString(), StringComparison.Ordinal);
            Assert.DoesNotContain("undefined", svg.ToString(), StringComparison.Ordinal);
            Assert.All(svg.DescendantsAndSelf().Attributes("id"), id => Assert.StartsWith("c1-", id.Value, StringComparison.Ordinal));
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Each_carries_its_numbers_as_a_table(string kind)
    {
        var data = Sample(kind).Data;

        Assert.NotEmpty(data.Rows);
        Assert.All(data.Rows, r => Assert.Equal(data.Columns.Length, r.Length));
    }

    [Fact]
    public void A_chart_has_the_same_bytes_whatever_was_drawn_before_it()
    {
        var inOrder = Charts.Select(c => ChartPress.Draw(c, ChartPress.Wide, "x")).ToArray();
        var backwards = Charts.Reverse().Select(c => ChartPress.Draw(c, ChartPress.Wide, "x")).Reverse().ToArray();

        Assert.Equal(inOrder, backwards);
    }

    [Fact]
    public void A_picture_changes_when_a_number_does()
    {
        var chart = (IntervalDots)Sample(nameof(IntervalDots));
        var other = chart with { Rows = chart.Rows.SetItem(0, chart.Rows[1]) };

        Assert.NotEqual(ChartPress.Draw(chart, ChartPress.Wide, "x"), ChartPress.Draw(other, ChartPress.Wide, "x"));
    }

    [Fact]
    public void A_figure_stands_alone_in_a_file()
    {
        var svg = XDocument.Parse(ChartPress.Figure(Sample(nameof(Matrix)), "m"));

        Assert.Equal("720", svg.Root!.Attribute("width")!.Value);
        Assert.StartsWith("#", svg.Root.Attribute("color")!.Value, StringComparison.Ordinal);
    }

    [Fact]
    public void A_dot_stands_at_its_value_on_the_scale_and_what_is_not_defined_has_none()
    {
        var chart = (IntervalDots)Sample(nameof(IntervalDots));
        var shapes = XElement.Parse(ChartPress.Draw(chart, ChartPress.Wide, "x")).Descendants().ToLookup(e => e.Name.LocalName);

        Assert.Equal(shapes["text"].Single(t => t.Value == "60").Attribute("x")!.Value, shapes["circle"].First().Attribute("cx")!.Value);
        Assert.Equal(chart.Rows.Length - 1, shapes["circle"].Count());
    }

    private static Prediction Kept(int year, double observed)
    {
        var (start, day) = (new DateOnly(2000, 1, 1), new DateOnly(year, 1, 1));
        return new(
            new("kept", day, new ShareKept(new(0), start, day), "kept") { Observed = observed },
            [0.5, 0.7, 0.8, 0.9],
            start,
            1,
            null
        );
    }

    private static Chart Sample(string kind) => Charts.First(c => c.GetType().Name == kind);
}
