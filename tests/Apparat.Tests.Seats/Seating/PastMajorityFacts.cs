using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>AppointerHistoryRecorder: who had a majority when, and the lines of the chart.</summary>
public sealed class PastMajorityFacts
{
    private const string Handover = "Ada,Grey,2000,2010|Bo,Grey,2001,|Cy,Holt,2002,|Di,Holt,2010,";

    [Theory]
    [InlineData(Handover, "Grey 2/3 2002..2010", "Holt 2/3 2010.. Di")]
    [InlineData(Handover + "|Ed,Imrie,2012,2015", "Grey 2/3 2002..2010", "Holt 2/3 2010..2012 Di", "Holt 2/3 2015..")]
    [InlineData("Ada,Grey,2000,2010|Bo,Holt,2010,|Cy,Holt,2010,", "Grey 1/1 2000..2010", "Holt 2/2 2010.. Cy")]
    [InlineData("Ada,Grey,2000,2010|Bo,Grey,2000,|Cy,Grey,2000,|Di,Holt,2010,", "Grey 3/3 2000..")]
    [InlineData("Ada,Elected,2000,2010|Bo,Elected,2000,|Holt,Elected,2000,|Di,Holt,2010,", "Holt 2/3 2010.. Di")]
    public void A_majority_comes_and_goes_with_the_appointers_seats_and_the_size_of_the_body(string rows, params string[] spells) =>
        Assert.Equal(spells, Spells(Body(rows)));

    [Fact]
    public void Empty_seats_raise_the_majority_if_their_number_is_given() =>
        Assert.Equal(["Holt 3/5 2012.. Ed"], Spells(Body(Handover + "|Ed,Holt,2012,", Usual with { Seats = 5 })));

    [Fact]
    public void An_earlier_day_of_counting_still_shows_the_history_up_to_today() =>
        Assert.Equal(["Grey 2/3 2002..2010", "Holt 2/3 2010.. Di"], Spells(Body(Handover, Usual with { On = new(2005, 1, 1) })));

    [Theory]
    [InlineData(15, "Grey")]
    [InlineData(16, "Holt")]
    public void A_coming_change_enters_the_history_on_its_day(int day, string last) =>
        Assert.Equal(
            last,
            Body("Ada,Grey,2000-01-01,2025-01-15|Bo,Grey,2000-01-01,|Cy,Holt,2001-01-01,|Di,Holt,2025-01-16,", On(day))
                .Majorities![^1]
                .AppointedBy
        );

    [Theory]
    [InlineData("Bo,Grey,2000,2012|Cy,Holt,2010,2012|Di,Holt,2010,2020|Ed,Holt,2010,2021", "Grey Holt")]
    [InlineData("Bo,Grey,2000,2012|Cy,Imrie,2010,2012|Di,Holt,2010,2020|Ed,Holt,2010,2021", "Grey")]
    [InlineData("Bo,Grey,2000,2012|Cy,Imrie,2010,2012|Di,Holt,2010,2020|Ed,Holt,2010,", "Grey Holt")]
    [InlineData("Bo,Grey,2000,2012|Cy,Imrie,2010,2012|Di,Holt,2010,2020|Ed,Holt,2012,2021", "Grey Holt")]
    public void A_list_that_runs_out_shows_no_new_majority_below_two_thirds_of_its_size(string rows, string holders) =>
        Assert.Equal(holders.Split(' '), Body($"Ada,Grey,2000,2010|{rows}").Majorities!.Select(spell => spell.AppointedBy));

    [Fact]
    public void The_history_begins_once_the_body_is_as_large_as_on_the_eve_of_the_first_departure() =>
        Assert.Equal("2009-12-31", Body("Ada,Grey,2000,2010|Bo,Grey,2009-12-31,|Cy,Holt,2012,").Past!.Begins.Iso);

    [Fact]
    public void Changes_that_fall_together_take_the_vaguer_date() =>
        Assert.Equal("2010", Body("Ada,Grey,2000,2009-12-31|Bo,Holt,2010,").Majorities![^1].From.Iso);

    [Fact]
    public void The_chart_has_a_line_from_each_appointers_first_seat_and_one_for_the_majority()
    {
        var past = Body("Ada,Grey,2000,2010|Bo,Holt,2002,|Cy,Imrie,2012,|Di,Holt,2014,").Past!;

        Assert.Equal(
            ["Grey 2002:1 2010:0", "Holt 2002:1 2014:2", "Imrie 2012:1"],
            past.Lines.Select(line => $"{line.Key} {Points(line.Value)}")
        );
        Assert.Equal("2002:2 2010:1 2012:2 2014:2", Points(past.Needed));
        Assert.Equal([2002, 2012, 2014], past.DaysWithSeveral.Select(day => day.Year));
    }

    [Theory]
    [InlineData("Ada,Grey,2000,|Bo,Holt,2010,")]
    [InlineData("Ada,Grey,2000,2012|Bo,Holt,2010,")]
    [InlineData("Ada,Grey,2000,2010|Bo,Holt,2010,|Cy,Holt,,")]
    public void A_history_needs_a_departure_a_successor_and_every_start(string rows) => Assert.Null(Body(rows).Majorities);

    private static SeatOptions On(int day) => Usual with { On = new(2025, 1, day) };

    private static BodySeats Body(string rows, SeatOptions? options = null) =>
        CountOnly($"Name,Appointed by,From,Until|{rows}", options).Bodies[0];

    private static IEnumerable<string> Spells(BodySeats body) =>
        body.Majorities!.Select(one => $"{one.AppointedBy} {one.Seats}/{one.Of} {one.From}..{one.Lost} {one.TippedBy}".TrimEnd());

    private static string Points(List<DatedCount> line) => string.Join(' ', line.Select(point => $"{point.On}:{point.Count}"));
}
