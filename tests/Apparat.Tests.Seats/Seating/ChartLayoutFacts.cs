using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>Where the charts of seats put years, lanes and names.</summary>
public sealed class ChartLayoutFacts
{
    private static readonly TimeAxis Century = new(new(1900, 1, 1), new(2000, 1, 1));

    [Theory]
    [InlineData(2018, 2019, 2020, 2021, 2022, 2023, 2024)]
    [InlineData(2017, 2018, 2020, 2022, 2024)]
    [InlineData(2005, 2010, 2015, 2020)]
    [InlineData(1985, 1990, 2000, 2010, 2020)]
    [InlineData(1950, 1960, 1980, 2000, 2020)]
    [InlineData(1869, 1900, 1950, 2000)]
    [InlineData(1690, 1700, 1800, 1900, 2000)]
    [InlineData(1350, 1400, 1600, 1800, 2000)]
    [InlineData(600, 1000, 1500, 2000)]
    public void An_axis_has_at_most_six_round_years(int first, params int[] years) =>
        Assert.Equal(years, new TimeAxis(new(first, 1, 2), new(2024, 6, 1)).Years().Select(mark => mark.Year));

    [Fact]
    public void A_year_stands_at_its_first_day() =>
        Assert.Equal([(2021, 0), (2022, 50), (2023, 100)], new TimeAxis(new(2021, 1, 1), new(2023, 1, 1)).Years());

    [Theory]
    [InlineData(36, 36, true, 10, 43, 1002)]
    [InlineData(42, 42, false, 7.5, 28.5, 450)]
    [InlineData(210, 210, false, 1.5, 26.5, 450)]
    [InlineData(420, 210, false, 1.5, 26.5, 450)]
    public void A_large_body_loses_its_names_and_then_some_lanes(
        int members,
        int lanes,
        bool hasNames,
        double thickness,
        double top,
        double height
    )
    {
        var answer = CountOnly(
            "Name,Appointed by,Since" + string.Concat(Enumerable.Range(1, members).Select(at => $"|Member {at},Holt,2020"))
        );

        var chart = TermChart.OfSitting(answer, answer.Bodies[0], null)!;

        Assert.Equal(
            (lanes, hasNames, thickness, top, height),
            (chart.Lanes.Count, chart.HasNames, chart.Thickness, chart.BarTop(0), chart.Height)
        );
    }

    [Fact]
    public void A_name_stands_above_its_peak_and_inside_the_plot_unless_another_is_there()
    {
        var chart = new LeaderChart(
            [
                Line("Ames", 1900, 1902, 50),
                Line("Bell", 1902, 1910, 54),
                Line("Cole", 1910, 1912, 55),
                Line("Dunn", 1912, 1914, 50),
                new("Eyre", [Step(1940, 0), Step(1950, 80), Step(1970, 40)], new(1998, 1, 1)),
                Line("Ford", 1998, 2000, 80),
            ],
            Century
        );

        Assert.Equal(
            [("Ames", 4.5, 47), ("Cole", 11, 42), ("Eyre", 60, 17), ("Ford", 96.3, 17)],
            chart.Names(400, 300, new()).Select(name => (name.Text, Math.Round(name.At.X, 1), name.At.Y))
        );
    }

    [Theory]
    [InlineData(8, "Nora Holt", "Nora Holt")]
    [InlineData(9, "Nora Holt", "Holt")]
    [InlineData(9, "Holt, Nora", "Holt, Nora")]
    [InlineData(9, "John F. Kennedy Jr.", "John F. Kennedy Jr.")]
    [InlineData(9, "Pius XII", "Pius XII")]
    [InlineData(9, "County Council", "County Council")]
    [InlineData(9, "Martin Van Buren", "Van Buren")]
    [InlineData(9, "Charles de Gaulle", "de Gaulle")]
    [InlineData(9, "James K. Polk", "Polk")]
    [InlineData(9, "John Quincy Adams", "J.Q. Adams")]
    [InlineData(2, "Maria Theresa Walburga Amalia Christina", "Maria Theresa Walburga Amalia …")]
    public void Among_many_lines_a_person_has_a_short_name(int lines, string name, string shown)
    {
        var chart = new LeaderChart(
            [Line(name, 1900, 1950, 50), .. Enumerable.Repeat(Line("John Adams", 1950, 2000, 10), lines - 1)],
            Century
        );

        Assert.Equal(shown, chart.Names(400, 300, new()).First().Text);
    }

    [Fact]
    public void Changes_within_a_thousandth_of_the_width_are_one_step()
    {
        var line = new SteppedLine("Ames", [Step(1900, 0), Step(1950, 20), new(ListedDate.Of(new(1950, 1, 20)), 40)], Century.Last);

        Assert.Equal(
            [(0, 100), (50.05, 100), (50.05, 60), (100, 60)],
            new LeaderChart([line], Century).Corners(line).Select(corner => (Math.Round(corner.X, 2), corner.Y))
        );
    }

    private static SteppedLine Line(string name, int from, int until, int share) => new(name, [Step(from, share)], new(until, 1, 1));

    private static DatedCount Step(int year, int share) => new(ListedDate.OfYear(year), share);
}
