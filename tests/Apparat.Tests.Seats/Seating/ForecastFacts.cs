using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>The three facts of a forecast, and what a reporter asks. Today is 15 January 2025.</summary>
public sealed class ForecastFacts
{
    private const string Dated = "Name,Appointed by,Since,Term ends|";
    private const string Rising = Dated + "Ada,Grey,2016-01-01,2026-06-30|Bo,Grey,2017-01-01,2028-06-30|Cy,Holt,2023-01-01,2035-06-30";
    private const string Gain = "Holt can have a majority from 1 July 2026, with the seat of Ada.";

    [Theory]
    [InlineData(null, null, null, "If the body has 3 seats, and Holt is the appointer now and stays in office until then, ")]
    [InlineData(3, null, null, "If Holt is the appointer now and stays in office until then, ")]
    [InlineData(3, "Holt", null, "If Holt stays in office until then, ")]
    [InlineData(null, "Holt", 2027, "If the body has 3 seats, ")]
    [InlineData(3, "Holt", 2027, "")]
    public void A_forecast_opens_with_what_is_assumed(int? seats, string? by, int? leaves, string opening) =>
        Assert.Contains(
            opening + Gain,
            CountOnly(Rising, Usual with { Seats = seats, By = by, Leaves = leaves is { } year ? new(year, 1, 1) : null }).Verdict
        );

    [Fact]
    public void Rows_for_empty_seats_and_a_table_of_leaders_leave_nothing_to_assume() =>
        Assert.Contains(
            Gain,
            CountOnly(Rising + "|Vacant,Holt,,", leaders: "Leader,From,Until|Grey,2010-01-01,2021-12-31|Holt,2022-01-01,2029-12-31").Verdict
        );

    [Fact]
    public void An_appointer_who_has_left_keeps_a_majority_until_terms_end_and_then_a_successor_can_have_one() =>
        Assert.Equal(
            [
                "Grey appointed 2 of 3 sitting members.",
                "That is a majority.",
                "The running terms keep that majority until 30 June 2026, when the term of Ada ends.",
                "Grey left office on 1 May 2021.",
                "Of Grey's appointees who sit now, 2 stay beyond that day, the last until 30 June 2028, about 7 years later.",
                "If Holt now fills the seats that Grey filled and stays in office until then, " + Gain,
            ],
            CountOnly(Rising, Usual with { By = "Grey", Leaves = new(2021, 5, 1), Seats = 3 }).Verdict
        );

    [Fact]
    public void With_the_length_of_a_term_it_says_how_long_later_appointees_outlast_the_appointer() =>
        Assert.Equal(
            [
                "Holt can have 3 of the 3 seats by their last day in office (1 January 2029).",
                "Of Holt's appointees by then, 3 can stay beyond that day, the last until 30 June 2038, about 9 years later.",
                "These appointees can keep a majority until 30 June 2036.",
            ],
            CountOnly(Rising, Usual with { By = "Holt", Leaves = new(2029, 1, 1), Seats = 3, Term = "10 years" }).Verdict.TakeLast(3)
        );

    [Fact]
    public void An_appointers_own_term_in_the_list_is_their_last_day() =>
        Assert.Contains(
            "In that case, Holt can have 3 of the 4 seats by the end of their own term (31 December 2027).",
            CountOnly(Rising + "|Holt,Members,2022-01-01,2027-12-31").Verdict
        );

    [Fact]
    public void The_steps_and_their_assumption_are_those_of_the_first_forecast()
    {
        var text = CountOnly("Name,Appointed by,Term ends|Ada,Holt,2040-01-31|Bo,Grey,2028-01-31|Cy,Imrie,2030-01-31").ToText(width: 1000);

        Assert.Contains("Holt now fills the seats that Grey and Imrie filled", text);
        Assert.Contains("Holt stays and fills the seats that Grey and Imrie filled", text);
    }

    [Theory]
    [InlineData(999)]
    [InlineData(9999)]
    public void A_last_day_beyond_the_years_of_any_list_is_refused(int year) =>
        Assert.Contains(
            "between the years 1000 and 2200",
            Assert
                .Throws<TableException>(() =>
                    CountOnly("Name,Appointed by,Term ends|Ada,Holt,2040", Usual with { Leaves = new(year, 12, 31) })
                )
                .Message
        );

    [Theory]
    [InlineData("Al,Holt,2010-01-01,2024-06-30", 1)]
    [InlineData("Al,Holt,2010-01-01,2022-12-31", 0)]
    [InlineData("Al,Holt,2010-01-01,2023-01-31", 0)]
    [InlineData("Al,Holt,2010-01-01,2024-06-30|Vacant,Holt,,", 1)]
    [InlineData("Al,Holt,2010-01-01,2023-03-31|Jo,Holt,2001-01-01,2009-12-31", 0)]
    public void A_seat_without_a_successor_is_empty_once(string rows, int empty) =>
        Assert.Equal(empty, CountOnly($"Name,Appointed by,From,Until|Ada,Holt,2001-01-01,|Bo,Holt,2023-01-01,|{rows}").Bodies[0].Vacant);

    [Theory]
    [InlineData("President's party", "Rep|Rep|Dem", "Rep appointers named 2 of the 3 members, and Dem appointers 1.")]
    [InlineData("Party", "Green|Blue|Blue", "By \"Party\", the 3 are: 2 Blue and 1 Green.")]
    [InlineData("President's party", "Rep|Rep|", "Rep appointers named 2 of the 3 members. The list gives no party for 1.")]
    public void Totals_are_by_the_party_of_the_appointer_or_else_of_the_member(string heading, string cells, string total)
    {
        var rows = cells.Split('|').Select((party, at) => $"|Person {at},{(at < 2 ? "Holt" : "Imrie")},{party}");

        Assert.Contains(total, CountOnly($"Name,Appointed by,{heading}{string.Concat(rows)}").Verdict);
    }

    [Fact]
    public void A_party_after_the_name_counts_too() =>
        Assert.Equal(
            [("Republican", 2), ("Democratic", 1)],
            CountOnly("Name,Appointed by|Al,Holt (R)|Bo,Grey (R)|Cy,Joss (D)").Bodies[0].Parties
        );
}
