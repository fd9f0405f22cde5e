namespace Apparat.Tests;

/// <summary>A power over some of the seats wins no others.</summary>
public sealed class PartialPowerFacts
{
    private const string Club =
        "The board has twelve directors. The members elect the directors for three years. The board elects the Chair. ";

    [Theory]
    [InlineData("Only the Chair may nominate eight of the directors.", ChainEnd.Circle, 8)]
    [InlineData("Only the Chair may nominate candidates for seven of the seats.", ChainEnd.Circle, 7)]
    [InlineData("For seven seats, only the Chair may nominate candidates.", ChainEnd.Circle, 7)]
    [InlineData("Only the Chair may nominate two thirds of the directors.", ChainEnd.Circle, 8)]
    [InlineData("Only the Chair may nominate six of the directors.", ChainEnd.Members, 6)]
    [InlineData("Only the Chair may nominate a third of the directors.", ChainEnd.Members, 4)]
    [InlineData("Only the Chair may nominate the directors.", ChainEnd.Circle, 12)]
    [InlineData("Only the Chair may nominate two candidates for each seat.", ChainEnd.Circle, 12)]
    public void The_count_stops_at_the_seats_that_it_reaches(string power, ChainEnd ends, int most)
    {
        var chain = TypedRules.ChainOf(Club + power)!;

        Assert.Equal((ends, most), (chain.Ends, chain.Years!.Own[^1]));
    }

    [Fact]
    public void Those_seats_come_up_evenly() =>
        Assert.Equal(
            [0, 3, 6, 9],
            TypedRules.ChainOf(Club + "Four directors retire each year. Only the Chair may nominate nine of the directors.")!.Years!.Own
        );

    [Fact]
    public void They_add_to_the_seats_that_the_same_person_fills()
    {
        var chain = TypedRules.ChainOf(
            "The board has nine directors. The Chair appoints three directors. The members elect six directors. "
                + "Only the Chair may nominate two of the directors. The board elects the Chair."
        )!;

        Assert.Equal((ChainEnd.Circle, 5), (chain.Ends, chain.Years!.Own[^1]));
    }

    [Fact]
    public void An_appointer_who_may_replace_only_some_waits_for_the_others() =>
        Assert.Equal(
            [2, 2, 7],
            TypedRules
                .ChainOf("The Mayor appoints the seven trustees for two years. The Mayor may replace two of the trustees at will.")!
                .Years!.Own
        );

    [Fact]
    public void To_replace_two_is_not_to_replace_all()
    {
        var chain = TypedRules.ChainOf(Club + "The Founder may replace two of the directors at will.")!;

        Assert.Equal((ChainEnd.Members, 2), (chain.Likely, chain.Years!.Own[^1]));
    }
}
