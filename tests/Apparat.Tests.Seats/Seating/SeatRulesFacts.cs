using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

/// <summary>A list together with its by-laws.</summary>
public sealed class SeatRulesFacts
{
    private const string Trustees =
        "Name,Appointed by,Since|Ada,Grey,2022-07-01|Bo,Holt,2023-07-01|Cy,Elected,2024-07-01|Di,Elected,2024-07-01";

    private static readonly Row[] Rows =
    [
        new SeatRow(
            BodyIds.Board,
            [
                new(new(BodyIds.Members, "Members"), SeatCountQualifier.Exactly, 2),
                new(new(BodyIds.Outside, "Mayor"), SeatCountQualifier.Exactly, 3),
            ]
        ),
        new TermRow(BodyIds.Board, 36),
    ];

    [Fact]
    public void The_rules_give_the_term_the_office_and_the_empty_seat() =>
        Assert.Equal(
            [
                "If Holt is the appointer now and stays in office until then, Holt can have a majority from 1 July 2025, with the seat of Ada.",
                "The rules give Board 5 seats, but the list has 4. The others count as empty.",
            ],
            Count(Trustees, Under(Certainty.Confirmed)).Verdict.Skip(1)
        );

    [Fact]
    public void A_stated_size_comes_before_the_sum_of_the_groups()
    {
        Row[] rows = [Rows[0] with { Certainty = Certainty.Sure }, new SizeRow(BodyIds.Board, 6, 6) { Certainty = Certainty.Sure }];

        Assert.Equal(6, CountOnly(Trustees, Usual with { Rules = new(new([.. rows], [])) }).Bodies[0].Seats);
    }

    [Fact]
    public void A_guess_about_terms_or_appointers_changes_nothing() =>
        Assert.Equal(Count(Trustees).Verdict, Count(Trustees, Under(Certainty.PleaseCheck)).Verdict);

    [Theory]
    [InlineData(7, 7, true, "If Holt is", "The rules give Board 7 seats (clause 1), but")]
    [InlineData(7, 9, true, "If the body has 7 seats, and", "The rules give Board at least 7 seats")]
    [InlineData(7, 7, false, "If the body has 7 seats, and", "The rules say: \"There are seven.\"")]
    public void The_number_of_seats_is_used_and_is_a_condition_unless_it_is_sure(
        int least,
        int most,
        bool isSure,
        string opening,
        string said
    )
    {
        var size = new SizeRow(BodyIds.Board, least, most)
        {
            Certainty = isSure ? Certainty.Sure : Certainty.PleaseCheck,
            Sources = [new("1", "clause 1", "There are seven.")],
        };

        var answer = CountOnly("Name,Appointed by,Term ends|Ada,Holt,2030", Usual with { Rules = new(new([size], [])) });

        Assert.Equal(7, answer.Bodies[0].Seats);
        Assert.StartsWith(opening, answer.Verdict[1]);
        Assert.Contains("a majority at once", answer.Verdict[1]);
        Assert.Contains(said, answer.Verdict[^1]);
    }

    [Fact]
    public void Each_disagreement_is_said() =>
        Assert.Equal(
            [
                "The rules give Members 2 seats to fill in Board, but the list has 3.",
                "The list has appointees of Senate, but the rules name only Members and Mayor.",
                "The rules set a term of 3 years, which does not fit the dates of Bo. The list's dates count.",
            ],
            Count(
                "Name,Appointed by,Term ends|Ada,Senate,2026|Bo,Mayor Holt,2031|Cy,Members,2026|Di,Members,2027|Ed,Members,2027",
                Under(Certainty.ReadByModel)
            ).List.Disagreements
        );

    [Fact]
    public void The_search_for_control_gets_each_seats_group_and_day()
    {
        var options = Under(Certainty.Confirmed);
        var terms = options.Rules!.Terms(
            AppointmentReader.Read(Pasted(Trustees), options, TestContext.Current.CancellationToken),
            options.Day
        );

        Assert.Equal(
            [(1, "Ada", 167), (1, "Bo", 532), (1, "", 0), (0, "Cy", 897), (0, "Di", 897)],
            terms.Seats.Select(seat => (seat.Group, seat.Name, seat.FreeInDays))
        );
    }

    private static SeatOptions Under(Certainty certainty) =>
        Usual with
        {
            Rules = new(new([.. Rows.Select(row => row with { Certainty = certainty })], [])),
        };
}
