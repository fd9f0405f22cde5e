using static Apparat.Tests.Recounting.TypedVotes;

namespace Apparat.Tests.Recounting;

/// <summary><see cref="OfficeHolderVotes"/> and <see cref="LineUp"/> on invented votes, in which Khrushchev holds the office.</summary>
public sealed class OfficeHolderVoteFacts
{
    private static readonly Scenario Party = ScenarioFile.Load("history/cpsu-1953");

    private readonly Roster _committee = new(
        "Central Committee",
        [Seat("Ada"), Seat("Beria"), Seat("Khrushchev"), Seat("Mikoyan"), Seat("Zoe", by: "Mayor")]
    );

    [Fact]
    public void An_ally_is_one_who_votes_with_the_holder_and_is_beaten_later()
    {
        string[] names = ["Ada", "Beria", "Khrushchev", "Molotov", "Zoe"];
        var roster = new Roster("", names.Select(name => new Membership(new(name), Start, DateOnly.MaxValue)));
        var record = new VotingRecord([VoteOf(roster, "ynyya"), VoteOf(roster, "nanya", 1), VoteOf(roster, "nayan", 2)], [roster], []);

        var contest = OfficeHolderVotes.Of(new(record, OfTheMayor), Party)!;
        var (first, second, before) = (
            LineUp.In(contest.Votes[0], contest),
            LineUp.In(contest.Votes[1], contest),
            LineUp.On(Start, roster, contest)!
        );

        Assert.Equal(
            [(true, false), (true, false), (false, true)],
            contest.Votes.Select(vote => (contest.IsWon(vote), contest.IsLost(vote)))
        );
        Assert.Equal(
            ["Khrushchev With", "Beria Against", "Molotov Ally", "Ada With", "Zoe Neither"],
            first.Seats.Select(seat => $"{seat.Name} {seat.Position}")
        );
        Assert.Equal(first.Seats.Select(seat => seat.Name), before.Seats.Select(seat => seat.Name));
        Assert.Equal(
            [("1-0", true), ("3-1", true), ("2-2", false), ("2-1", true)],
            new[] { before, first, first.Switched, second }.Select(table => (table.Count.InShort, table.Count.Leads))
        );
        Assert.Equal((true, false, false), (first.IsWon, first.LeadsOnlyByPresumption, second.HasAllies));
        Assert.Equal("1 of 1", $"{contest.AlliesNeeded(contest.Votes)}");
    }

    [Theory]
    [InlineData("yyyny", true, true, false)]
    [InlineData("nyyny", true, false, true)]
    [InlineData("yynyy", false, false, false)]
    [InlineData("yynny", false, false, false)]
    [InlineData("nyynu", null, false, false)]
    public void Only_a_win_is_credited_to_the_old_or_the_new_members(string sides, bool? isWon, bool byOld, bool byNew)
    {
        var contest = Contest(VoteOf(_committee, sides))!;
        var vote = contest.Votes[0];

        Assert.Equal((isWon, byOld, byNew), (LineUp.In(vote, contest).IsWon, contest.OldWon(vote), contest.NewWon(vote)));
    }

    // Beria is beaten a year later, and in the first case also a year before.
    [Theory]
    [InlineData("1 of 1", "ynyyy", "nyyny")]
    [InlineData("1 of 1", "ynnyn")]
    [InlineData("0 of 1", "nyyyy")]
    [InlineData("0 of 1", "nyyyu")]
    [InlineData("0 of 0", "nyynn")]
    public void An_ally_was_needed_if_their_change_of_side_surely_loses_the_vote(string needed, params string[] votes)
    {
        var contest = Contest([.. votes.Append("anyya").Select((sides, year) => VoteOf(_committee, sides, year))])!;

        Assert.Equal(needed, $"{contest.AlliesNeeded(contest.Votes.TakeLast(2))}");
    }

    [Fact]
    public void A_presumed_backer_can_give_the_lead_but_is_not_shown_as_an_ally()
    {
        var contest = Contest(VoteOf(_committee, "npyaa"), VoteOf(_committee, "ynyyy", 1))!;

        var table = LineUp.In(contest.Votes[0], contest);

        Assert.Equal(("2 to 1", "1 to 1", true), ($"{table.Count}", $"{table.Named.Count}", table.LeadsOnlyByPresumption));
        Assert.Equal(["Khrushchev", "Beria"], table.NamesAt(LineUpPosition.With));
        Assert.Equal(LineUpPosition.Against, table.PositionOf("Ada"));
        Assert.Null(table.PositionOf("Lenin"));
    }

    [Fact]
    public void A_line_up_shows_parts_of_a_vote()
    {
        var contest = Contest(VoteOf(_committee, "nyyny") with { Scale = 10 })!;

        Assert.Equal("0.3-0.2", LineUp.In(contest.Votes[0], contest).Count.InShort);
    }

    [Theory]
    [InlineData(true, "2 of 3")]
    [InlineData(false, "1 of 2")]
    public void Dissent_counts_each_member_of_the_deciding_body_once(bool withLeaders, string ofTheOld)
    {
        var elsewhere = VoteOf(new("Presidium", _committee.Memberships), "nnynn");

        var (old, added) = Contest(elsewhere, VoteOf(_committee, "nnyyy"), VoteOf(_committee, "nyyyy"))!.Dissent(withLeaders);

        Assert.Equal((ofTheOld, "0 of 1", true), ($"{old}", $"{added}", old.IsChecked));
    }

    [Theory]
    [InlineData("Central Committee", true)]
    [InlineData("", true)]
    [InlineData("Presidium", false)]
    public void A_body_without_a_name_is_taken_for_the_deciding_one(string body, bool decides) =>
        Assert.Equal(decides, Contest(VoteOf(new(body, _committee.Memberships), "yyyyy"))!.HasDecidingBody);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Figures_are_as_well_checked_as_the_elections_of_their_body(bool isChecked)
    {
        var before = RecordOf(VoteOf(_committee, "nyyyy")) with { Renewals = [new(Start.AddYears(1), _committee, [], "", isChecked)] };
        var record = before with { Votes = [VoteOf(_committee, "nnyyy")], Before = before };

        var contest = OfficeHolderVotes.Of(new(record, OfTheMayor), Party)!;

        Assert.Equal(isChecked, contest.Dissent(withLeaders: true).Old.IsChecked);
        Assert.Equal(new Frequency(0, 2) { IsChecked = isChecked }, contest.Seats!.Opponents);
        Assert.Equal(new Frequency(0, 1) { IsChecked = isChecked }, contest.SeatsBefore!.Opponents);
    }

    [Fact]
    public void A_holder_who_never_took_a_side_has_no_contest() => Assert.Null(Contest(VoteOf(_committee, "ynayy")));

    private static OfficeHolderVotes? Contest(params Vote[] votes) => OfficeHolderVotes.Of(new(RecordOf(votes), OfTheMayor), Party);
}
