using static Apparat.Tests.Recounting.TypedVotes;

namespace Apparat.Tests.Recounting;

/// <summary>The figures of <see cref="RecountResults"/>, worked out by hand on <see cref="TypedVotes"/>.</summary>
public sealed class CountingFacts
{
    [Theory]
    [InlineData("yyyYY", "votes")]
    [InlineData("ynY", "contested votes ties made")]
    [InlineData("ynnYY", "contested votes reversals made")]
    [InlineData("yynNN", "contested blocked")]
    [InlineData("yyyYN", "contested votes")]
    [InlineData("yynA", "contested")]
    [InlineData("nnY", "contested")]
    [InlineData("aaYY", "votes alone")]
    [InlineData("yuYY", "votes doubt open")]
    [InlineData("ynU", "contested doubt open")]
    [InlineData("yuA", "")]
    [InlineData("nnN", "")]
    [InlineData("yU", "open")]
    [InlineData("yyyuY", "votes")]
    public void A_vote_adds_one_to_each_total_that_it_belongs_to(string sides, string totals)
    {
        var count = DecisiveVotesByAppointer.Of([Recounted(sides)], ["Mayor"], seat => seat.AppointedBy)[0];
        (string Name, int Number)[] all =
        [
            ("contested", count.Contested),
            ("votes", count.Votes),
            ("ties", count.Ties),
            ("reversals", count.Reversals),
            ("made", count.Made),
            ("blocked", count.Blocked),
            ("alone", count.NobodyToCompare),
            ("doubt", count.InDoubt),
            ("open", count.Open),
        ];

        Assert.Equal(totals, string.Join(' ', all.SelectMany(total => Enumerable.Repeat(total.Name, total.Number))));
    }

    [Theory]
    [InlineData("yyyYY", null)]
    [InlineData("yynYY", 1.0)]
    [InlineData("ynnYY", 0.5)]
    [InlineData("yynNN", 0.5)]
    public void The_share_of_the_new_winners_who_could_turn_a_vote(string sides, double? share) =>
        Assert.Equal(share, Recounted(sides).BreakEvenShare);

    [Theory]
    [InlineData("yyyyynnn", 1, 2)]
    [InlineData("nnnnnyyy", 1, 2)]
    [InlineData("nyyyyynn", 1, 1)]
    [InlineData("yyyynnnn", 1, 1)]
    public void A_chair_who_changes_sides_takes_the_casting_vote_along(string sides, int least, int most)
    {
        var vote = VoteOf(sides);

        Assert.Equal((least, most), new RecountedVote(vote with { Chair = vote.Stances[0].Seat.Member }, OfTheMayor).All.BreakEven);
    }

    [Fact]
    public void Only_clear_wins_in_which_an_appointee_voted_can_need_them()
    {
        string[] votes = ["ynnYY", "ynYA", "yynYN", "aaYY", "yynAA", "nnnYY"];

        var loyalty = AppointeeLoyalty.Of(votes.Select(Recounted))!;

        Assert.Equal(("2 of 4", 1), ($"{loyalty.WinsThatNeedAppointees}", loyalty.Appointers));
        Assert.Equal(("8 of 9", "6 of 14"), ($"{loyalty.Appointees.Theirs}", $"{loyalty.Appointees.Others}"));
        Assert.Equal((6, 5), (loyalty.Appointees.Votes, loyalty.NewMembers.Votes));
        Assert.Null(loyalty.Plain);
    }

    // Eight appointees back the Mayor and two back the next one, while the others stay as they are. So the effect is 0.6, and sways three
    // backers in four. The win by 13 to 7 falls if three of the eight change sides: 1 - (1 + 24 + 252) / 4^8.
    [Fact]
    public void Ten_appointees_are_enough_to_estimate_the_wins_that_need_their_loyalty()
    {
        var roster = RosterOf("yyyyynnnnnYYYYYYYYYY");
        Vote[] votes = [VoteOf(roster, "yyyyynnnnnYYYYYYYYNN"), VoteOf(roster, "yyyyynnnnnYYNNNNNNNN") with { Holder = "Next" }];

        var loyalty = AppointeeLoyalty.Of(votes.Select(vote => new RecountedVote(vote, OfTheMayor)))!;

        Assert.Equal(0.4, loyalty.Plain!.Value, 9);
        Assert.Equal(0.3, loyalty.AgainstColleagues!.Value, 9);
        Assert.Equal(0.6, loyalty.WithinPerson!.Value, 9);
        Assert.Equal(0.6, loyalty.AgainstThemselves!.Value, 9);
        Assert.Equal(1 - (277 / 65536.0), loyalty.WinsThatNeedTheEffect!.Value, 9);
        Assert.Equal(Math.Sqrt(2.4 / 81 * 19 / 20), loyalty.Appointees.JackknifeError!.Value, 9);
        Assert.Null(loyalty.Appointees.GapBeyondTheGroup);
    }

    // Support falls by 1 among the five appointees in the Mayor's group, by 0.6 among the other five, and by 0.1 among the old members.
    [Fact]
    public void Loyalty_is_told_from_being_in_the_group_of_the_holder()
    {
        var seats = RosterOf("yyyyynnnnnYYYYYYYYYY").Memberships;
        var roster = new Roster("", seats.Select((seat, at) => at < 15 ? seat : seat with { Group = "D" }));
        var first = VoteOf(roster, "yyyyynnnnnYYYYYYYYYY") with { HolderGroup = "d" };
        var second = VoteOf(roster, "yyyynnnnnnYYNNNNNNNN") with { Holder = "" };

        var loyalty = AppointeeLoyalty.Of([new(first, OfTheMayor), new(second, OfTheMayor)])!;

        Assert.Equal(0.7, loyalty.AgainstThemselves!.Value, 9);
        Assert.Equal(0.5, loyalty.Appointees.GapBeyondTheGroup!.Value, 9);
        Assert.Equal(10, loyalty.Appointees.SeenBothWays);
        Assert.Equal(0.15, loyalty.NewAgainstOld!.Value, 9);
    }

    [Fact]
    public void Presumed_sides_and_the_ballot_of_the_holder_show_no_loyalty()
    {
        var vote = VoteOf("YYNPyn");
        var sitting = new RecountedVote(vote with { SittingHolder = vote.Stances[0].Seat.Member }, OfTheMayor);

        var loyalty = AppointeeLoyalty.Of([sitting, Recounted("pP"), Recounted("yn"), Recounted("nY")])!;

        Assert.Equal(("2 of 3", "2 of 5"), ($"{loyalty.Appointees.Theirs}", $"{loyalty.Appointees.Others}"));
        Assert.Equal((3, 2, "0 of 1"), (loyalty.Appointees.Votes, loyalty.NewMembers.Votes, $"{loyalty.WinsThatNeedAppointees}"));
    }

    // Newcombe 1998, table II, method 10.
    [Fact]
    public void The_difference_of_two_shares_has_the_published_interval()
    {
        var gap = Frequency.Difference(new Frequency(56, 70).Share, new Frequency(48, 80).Share);

        Assert.Equal((0.2, 0.0524, 0.3339), (Math.Round(gap.Value, 4), Math.Round(gap.Low, 4), Math.Round(gap.High, 4)));
    }

    [Theory]
    [InlineData(2, 2, "all 2")]
    [InlineData(0, 2, "none of 2")]
    [InlineData(1, 1, "1 of 1")]
    [InlineData(0, 1, "0 of 1")]
    public void All_and_none_take_at_least_two(int count, int of, string words) => Assert.Equal(words, $"{new Frequency(count, of)}");

    [Fact]
    public void Of_over_thirty_votes_the_closest_twelve_are_shown_with_seven_other_cut_offs()
    {
        var roster = RosterOf("yyyYY");
        var votes = Enumerable
            .Repeat("yyyYY", 28)
            .Concat(["yynYY", "yynYN", "ynnYY"])
            .Select((sides, year) => VoteOf(roster, sides, year))
            .ToList();

        var results = new RecountResults(new([.. votes], [roster], []), OfTheMayor);

        Assert.Equal([2030, 2029, 2028, .. Enumerable.Range(2000, 9)], results.Shown.Select(one => one.Vote.Date.Year));
        Assert.Equal([30, 26, 22, 18, 13, 9, 5], results.OtherCutOffs.Select(cut => cut.Votes.Length));
        Assert.Equal(30, new RecountResults(new([.. votes[1..]], [roster], []), OfTheMayor).Shown.Length);
    }

    // The first three lose their seats in 2002, the very first by expulsion. A vote of the new body does not count.
    [Fact]
    public void One_vote_against_the_holder_before_an_election_makes_an_opponent()
    {
        var day = Start.AddYears(2);
        var roster = new Roster(
            "",
            RosterOf("yyyyyyy").Memberships.Select((seat, at) => at < 3 ? seat with { To = day.AddDays(-1) } : seat)
        );
        var record = new VotingRecord([VoteOf(roster, "nyynayy"), VoteOf(roster, "ynyayyy", 1), VoteOf(roster, "aaannnn", 2)], [roster], [])
        {
            Renewals = [new(day, roster, [roster.Memberships[0].Member], "", IsChecked: true)],
        };

        var lost = SeatLossRates.Of(record, vote => vote.HolderSide)!;

        Assert.Equal(("2 of 3", "1 of 3", "1 of 2", "2002"), ($"{lost.Opponents}", $"{lost.Others}", $"{lost.Expelled}", lost.Years));
        Assert.Equal("1 of 2", $"{lost.LostInElections(StanceTowardsHolder.Opponents)}");
    }

    // A opposes before the first election only, and loses the second. D dies on the day of the first.
    [Fact]
    public void Each_election_counts_the_living_by_their_sides_since_the_one_before()
    {
        var roster = new Roster("", [Seat("A", to: 2003), Seat("B", to: 2003), Seat("C"), Seat("D", to: 2001), Seat("E", 2002)]);
        roster.Memberships[3].Member.UnableFrom = Start.AddYears(2);
        var record = RecordOf(VoteOf(roster, "nyyn"), VoteOf(roster, "yny-y", 2), VoteOf(roster, "yya-y", 3)) with
        {
            Renewals = [new(Start.AddYears(2), roster, [], "", IsChecked: true), new(Start.AddYears(4), roster, [], "", IsChecked: false)],
        };

        var lost = SeatLossRates.Of(record, "C")!;

        Assert.Equal(("1 of 2", "1 of 5", "2002 to 2004"), ($"{lost.Opponents}", $"{lost.Others}", lost.Years));
        Assert.Equal(0.3, lost.Difference.Value, 9);
        Assert.False(lost.Opponents.IsChecked);
    }

    [Theory]
    [InlineData("yn", true)]
    [InlineData("yu", false)]
    [InlineData("un", false)]
    public void Lost_seats_are_compared_only_with_both_opponents_and_others(string sides, bool areCompared)
    {
        var vote = VoteOf(sides);
        var record = RecordOf(vote) with { Renewals = [new(Start.AddYears(1), vote.Roster, [], "", IsChecked: true)] };

        var results = new RecountResults(record with { Before = record }, OfTheMayor);

        Assert.Equal((areCompared, areCompared), (results.Seats is not null, results.SeatsBefore is not null));
    }

    [Fact]
    public void Appointers_and_groups_are_counted_where_they_sat_and_a_result_in_doubt_stays_open()
    {
        var roster = new Roster("", [Seat("Ann") with { Group = "Green" }, Seat("Bob"), Seat("Cy", by: "Mayor")]);
        var (won, without) = (VoteOf(roster, "yny"), VoteOf(roster, "yy"));

        var results = new RecountResults(RecordOf(won, without, VoteOf(roster, "yan"), won with { RecordedAsCarried = false }), OfTheMayor);

        Assert.Equal(
            [("Mayor", 3, 2, 1), ("Green", 4, 1, 1)],
            results.Appointers.Concat(results.Groups).Select(count => (count.Appointer, count.Sat, count.Decided, count.Open))
        );
        Assert.Equal((3, "2 of 3"), (results.WithNew.Length, $"{results.Following!.Appointees.Theirs}"));
    }

    [Fact]
    public void Another_cut_off_recounts_only_the_bodies_that_voted_after_it()
    {
        var board = new Roster("Board", [Seat("Ann"), Seat("Bob"), Seat("Cy", 2001)]);
        var record = RecordOf(VoteOf("yy") with { RosterOn = new(2000, 12, 31) }, VoteOf(board, "yny", 2));

        Assert.Equal(
            ["Board 2000-12-31 MadeTheMajority", "Board 2001-12-31 NoNewMembers"],
            new RecountResults(record, OfTheMayor).OtherCutOffs.Select(cut => $"{cut.Body} {cut.Day:O} {cut.Votes.Single()}")
        );
    }

    [Theory]
    [InlineData("yY", true)]
    [InlineData("yy", false)]
    [InlineData("YY", false)]
    [InlineData("ynU", false)]
    public void A_close_vote_is_shown_only_with_old_and_new_members_and_a_known_result(string sides, bool isShown)
    {
        var close = VoteOf(sides);

        var results = new RecountResults(RecordOf([.. Enumerable.Repeat(VoteOf("yyyYY"), 30), close]), OfTheMayor);

        Assert.Equal(isShown, results.Shown.Any(one => one.Vote == close));
    }

    [Fact]
    public void A_member_has_the_votes_of_their_latest_seat_or_else_of_their_first()
    {
        var ada = new Member("Ada");
        var roster = new Roster(
            "",
            [new(ada, Start, Start.AddDays(9)) { Weight = 2 }, new(ada, Start.AddYears(1), DateOnly.MaxValue) { Weight = 5 }]
        );

        Assert.Equal(
            [2, 2, 5],
            Enumerable.Range(-1, 3).Select(year => new RecountedVote(VoteOf(roster, "", year), OfTheMayor).VotesOf([ada]).All)
        );
    }
}
