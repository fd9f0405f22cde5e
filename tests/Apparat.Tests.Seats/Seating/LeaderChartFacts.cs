using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>Where LeaderChart and its TimeAxis put days and shares. Places are in percent.</summary>
public sealed class LeaderChartFacts
{
    private const string Members =
        "Name,From,Until|Ada,2000-01-01,|Bo,2000-01-01,2011-02-28|Cy,2010-01-01,|Di,2011-03-01,|Ed,2012-04-01,|Flo,2015-01-01,";

    private static LeaderChart Chart =>
        LeaderChart.Of(CountOnly(Members, leaders: "Leader,From|Ada,2010-01-01|Kay,2015-01-01").Bodies[0], new(2020, 1, 1))!;

    [Theory]
    [InlineData(1, 0)]
    [InlineData(11, 0)]
    [InlineData(16, 50)]
    [InlineData(21, 100)]
    [InlineData(31, 100)]
    public void A_day_has_its_share_of_the_width_and_none_lies_outside(int day, double place) =>
        Assert.Equal(place, new TimeAxis(new(2020, 1, 11), new(2020, 1, 21)).X(new(2020, 1, day)));

    [Fact]
    public void The_axis_runs_from_the_first_day_of_the_first_leader_to_the_day_of_the_count()
    {
        var axis = Chart.Axis;

        Assert.Equal(new TimeAxis(new(2010, 1, 1), new(2020, 1, 1)), axis);
        Assert.Equal([2010, 2012, 2014, 2016, 2018, 2020], axis.Years().Select(mark => mark.Year));
    }

    [Fact]
    public void A_line_rises_in_steps_and_ends_with_its_leader()
    {
        var chart = Chart;

        Assert.Equal(
            [(0, 100), (12, 100), (12, 50), (22, 50), (22, 34), (50, 34)],
            chart.Corners(chart.Lines[0]).Select(corner => (Math.Round(corner.X), corner.Y))
        );
    }
}
