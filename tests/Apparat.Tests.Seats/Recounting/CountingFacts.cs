using Apparat.Recounting.Counting;
using Apparat.Recounting.Evidence;

namespace Apparat.Tests.Recounting;

/// <summary>
/// The figures of a recount, worked out by hand. A vote has one letter for each member: y, n, a for an abstention, or u for an unknown
/// side. The Mayor's appointees have capitals.
/// </summary>
public sealed class CountingFacts
{
    private static readonly DateOnly Start = new(2000, 1, 1);
    private static readonly AppointedByCriterion OfTheMayor = new(["Mayor"], []);

    [Theory]
    [InlineData("yyyYY", "votes")]
    [InlineData("ynY", "contested votes ties made")]
    [InlineData("ynnYY", "contested votes reversals made")]
    [InlineData("yynNN", "contested blocked")]
    [InlineData("yyyYN", "contested votes")]
    [InlineData("yynA", "contested")]
    [InlineData("nnY", "contested")]
    [InlineData("aaYY", "votes ties alone")]
    [InlineData("yuYY", "votes doubt open")]
    [InlineData("ynU", "contested doubt open")]
    [InlineData("yuA", "")]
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

    // The residuals are 1/3, 1/3, -2/3 and their opposites, so the variance is 8/45 by person and by ballot.
    [Fact]
    public void A_slope_has_the_error_of_its_residuals()
    {
        RegressionBallot[] ballots =
        [
            .. Enumerable.Range(0, 6).Select(person => new RegressionBallot(0, person, person < 3, person is 0 or 1 or 3)),
        ];

        var slope = new FixedEffectsRegression(ballots, perVote: false, perPerson: false).Slope()!;

        Assert.Equal(1 / 3.0, (slope.Low + slope.High) / 2, 9);
        Assert.Equal(Math.Sqrt(8 / 45.0), slope.StandardError, 9);
        Assert.Equal(1, slope.Factor!.Value, 9);
        Assert.Null(new FixedEffectsRegression(ballots[..3], perVote: false, perPerson: false).Slope());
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

    [Fact]
    public void An_ally_is_one_who_votes_with_the_holder_and_is_beaten_later()
    {
        string[] names = ["Ada", "Beria", "Khrushchev", "Molotov", "Zoe"];
        var roster = new Roster("", names.Select(name => new Membership(new(name), Start, DateOnly.MaxValue)));
        var record = new VotingRecord([VoteOf(roster, "ynyya"), VoteOf(roster, "nanya", 1), VoteOf(roster, "nayan", 2)], [roster], []);

        var contest = OfficeHolderVotes.Of(new(record, OfTheMayor), ScenarioFile.Load("history/cpsu-1953"))!;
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

    private static Roster RosterOf(string sides) =>
        new(
            "",
            sides.Select(
                (side, at) => new Membership(new($"Member {(char)('A' + at)}"), Start, DateOnly.MaxValue, char.IsUpper(side) ? "Mayor" : "")
            )
        );

    private static RecountedVote Recounted(string sides) => new(VoteOf(RosterOf(sides), sides), OfTheMayor);

    private static Vote VoteOf(Roster roster, string sides, int year = 0) =>
        new("Motion", Start.AddYears(year), roster, MajorityRule.Simple)
        {
            Holder = "Mayor",
            HolderSide = Side.For,
            Stances = [.. roster.Memberships.Zip(sides, (seat, side) => new MemberStance(seat, SideOf(side), SideEvidenceKind.Ballot))],
        };

    private static Side SideOf(char letter) =>
        char.ToLowerInvariant(letter) switch
        {
            'y' => Side.For,
            'n' => Side.Against,
            'a' => Side.Abstain,
            _ => Side.Unknown,
        };
}
