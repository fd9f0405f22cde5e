namespace Apparat.Tests;

/// <summary>Eligibility is asked again whenever a term ends, however the seat is filled.</summary>
public sealed class EligibilityFacts
{
    [Theory]
    [InlineData("Board elects Chair by majority", "Chair must hold Board")]
    [InlineData("Board elects Chair by majority, from Board", "")]
    [InlineData("Dean appoints Chair", "Chair must hold Board")]
    [InlineData("Dean appoints Chair, from Board", "")]
    [InlineData("Board elects Chair by majority, from the slate of Dean", "Chair must hold Board")]
    [InlineData("Board elects Chair by approval", "Chair must hold Board")]
    public void Whoever_has_left_the_board_is_not_kept_as_its_chair(string filling, string limit)
    {
        var w = Stage.FirstDay(
            Stage.Read(
                $$"""
                scenario: A chair who left the board
                from: 2000-01-01
                until: 2003-12-31
                organs:
                  Board: {seats: 3, rank: 1, source: declared}
                  Chair: {seats: 1, rank: 2, term: 1 year, source: declared}
                  Dean:  {seats: 1, rank: 3, source: declared}
                people:
                  Carl: {holds: [Board, Chair], source: declared}
                  Dan:  {holds: [Dean], source: declared}
                contenders: {people: [Carl], source: declared}
                cadres: {number: 20, called: an outsider, source: declared}
                clauses:
                  1: {means: "{{filling}}", source: declared}
                  {{(limit.Length > 0 ? $"2: {limit} [declared]" : "")}}
                """
            )
        );
        var (board, chair, carl) = (0, 1, w.Compiled.Scenario.Cast.People.Single(p => p.Name == "Carl").Id.Index);
        w.Editor.Vacate(w.Compiled.AsSeat(w.Seats.SeatOf(carl, board)));
        Assert.True(w.Seats.Sits(carl, chair));

        w.Renewals.Renew(chair, w.Rulebook.RenewalRule(chair)!);

        Assert.False(w.Seats.Sits(carl, chair));
    }

    [Fact]
    public void Where_nobody_is_unnamed_the_named_who_hold_no_seat_may_be_chosen()
    {
        var w = Stage.FirstDay(
            Stage.Read(
                """
                scenario: A small club
                from: 2000-01-01
                until: 2000-12-31
                organs:
                  Board: {seats: 2, rank: 1, source: declared}
                people:
                  Anna: {holds: [Board], source: declared}
                  Bert: {source: declared}
                contenders: {people: [Anna], source: declared}
                clauses:
                  1: Board elects Board by majority [declared]
                """
            )
        );

        w.SeatFiller.FillEmpty(0, w.Rulebook.RenewalRule(0)!);

        Assert.True(w.Seats.Sits(w.Compiled.Scenario.Cast.People.Single(p => p.Name == "Bert").Id.Index, 0));
    }
}
