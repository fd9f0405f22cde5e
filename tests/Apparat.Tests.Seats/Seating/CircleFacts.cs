using static Apparat.Tests.SeatLists;

namespace Apparat.Tests;

public sealed class CircleFacts
{
    private const string Society =
        "Body,Name,Appointed by,Since,Term ends|Presidency,Ada Holt,the Board,2020-06-01,2028-05-31"
        + "|Panel,Bo,President Ada Holt,2021-01-01,2028-12-31|Panel,Cy,President Ada Holt,2021-01-01,2028-12-31|Panel,Di,Members,2020-01-01,2027-12-31"
        + "|Board,Ed,Panel,2022-06-01,2029-05-31|Board,Flo,Panel,2023-06-01,2030-05-31|Board,Gus,Panel,2020-05-01,2027-05-31"
        + "|Board,Hal,Members,2022-06-01,2029-05-31|Board,Ivy,Members,2022-06-01,2029-05-31";

    [Fact]
    public void Each_link_has_a_line_and_the_last_closes_the_circle()
    {
        var answer = Count(Society, Usual with { By = "Holt" });

        Assert.Equal(
            [
                "In 1 of 3 bodies, Holt appointed a majority. With their own seat, they have it in 1 more.",
                "Holt named 2 of 3 in Panel.",
                "Panel named 3 of 5 in Board, 2 of them while Holt's people held it.",
                "Holt's people can have a majority in Board from 1 June 2027 (seat of Gus).",
                "Board elects Holt.",
                "Holt's people are 2 of the 5 who elect Holt; it takes 3.",
            ],
            answer.Verdict.Select(line => line.Replace("President Ada ", ""))
        );
        Assert.Equal(answer.Verdict.Skip(1), Count(Society).Verdict.Skip(1));
        Assert.Contains("Panel named 3 of 5 in Board.", answer.ToHtml());
    }

    [Fact]
    public void The_longest_serving_member_alone_did_not_hold_a_body() =>
        Assert.Equal(
            2,
            Count(
                Society.Replace("Bo,President Ada Holt,2021", "Bo,President Ada Holt,2018").Replace("Panel,2020", "Panel,2019")
            ).Circle!.Electors!.Now.Indirect
        );

    [Fact]
    public void A_seat_without_a_start_is_not_claimed() =>
        Assert.Contains(
            "Panel named 1 of 1 in Board, but the list does not say when, so they do not count for Holt.",
            Count("Body,Name,Appointed by|Panel,Bo,Holt|Board,Ed,Panel").Verdict
        );

    [Fact]
    public void One_board_can_be_a_circle_by_itself() =>
        Assert.Equal(
            "Holt's people are 3 of the 4 who elect Holt; it takes 3.",
            Count(
                "Name,Role,Appointed by,Since|Ada Holt,Chair,Board,2019|Bo Garth,,Holt,2020|Cy Lowe,,Holt,2020|Di Marsh,,Members,2021"
            ).Verdict[^1]
        );
}
