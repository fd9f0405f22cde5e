using static Apparat.Rulebooks.MeetingNumber;
using static Apparat.Tests.SmallMeeting;

namespace Apparat.Tests;

/// <summary>What <see cref="MeetingCount"/> makes of a whole or a partial <see cref="MeetingTally"/>.</summary>
public sealed class MeetingCountFacts
{
    [Theory]
    [InlineData(20, null, CountVerdict.Quorate)]
    [InlineData(20, 10, CountVerdict.Carried)]
    [InlineData(19, 10, CountVerdict.NoQuorum)]
    [InlineData(null, 10, CountVerdict.Open)]
    [InlineData(null, 9, CountVerdict.Lost)]
    public void Only_a_defeat_stands_while_the_quorum_is_unknown(int? present, int? yes, CountVerdict verdict)
    {
        var rule = new CountRule { Quorum = [new(Present, new(20))], Majority = [new(Yes, new(10))] };

        Assert.Equal(verdict, MeetingCount.Of(rule, Room with { Present = present, Yes = yes }).Verdict);
    }

    [Fact]
    public void A_count_with_only_the_votes_in_favour_is_still_open()
    {
        var rule = new CountRule { Quorum = [new(Present, new(20))], Majority = [new(Yes, new(10)), new(No, new(5)) { AtMost = true }] };

        Assert.Equal(CountVerdict.Open, MeetingCount.Of(rule, Room with { Yes = 10 }).Verdict);
    }

    [Theory]
    [InlineData("Ron", CountVerdict.Elected)]
    [InlineData("R.O.N.", CountVerdict.NobodyElected)]
    [InlineData("No one", CountVerdict.NobodyElected)]
    [InlineData("None of the above", CountVerdict.NobodyElected)]
    [InlineData("Re-open nominations", CountVerdict.NobodyElected)]
    public void The_choice_to_leave_a_place_open_is_never_elected(string name, CountVerdict verdict) =>
        Assert.Equal(verdict, MeetingCount.Of(new(), Room with { Candidates = [new("Ada", 5), new(name, 9)] }).Verdict);

    [Theory]
    [InlineData(-1, 0)]
    [InlineData(2, 1)]
    public void An_amount_below_nothing_or_above_the_whole_is_refused(int number, int outOf) =>
        Assert.Throws<ArgumentException>(() => Test(new(Yes, new(number, outOf)), Room));

    [Theory]
    [InlineData(Seats, false, "Half of 54 seats is 27.")]
    [InlineData(InPerson, false, "Half of 18 present in person is 9.")]
    [InlineData(Present, false, "Half of 24 present is 12.")]
    [InlineData(Cast, false, "Half of 22 votes cast is 11. That is if all of them vote.")]
    [InlineData(Seats, true, "Half of 90 votes in all is 45.")]
    [InlineData(InPerson, true, "Half of 40.5 votes present in person, rounded up, is 20.3.")]
    [InlineData(Present, true, "Half of 50 votes present is 25.")]
    public void Each_base_has_its_size_and_its_name(MeetingNumber of, bool isWeighted, string sum)
    {
        var tally = Room with { Vacancies = 4, Guests = 2, Proxies = 6, Abstain = 2, Weights = isWeighted ? new(90, 40.5m, 9.5m) : null };

        Assert.Equal(sum, Test(new(Yes, new(1, 2), of), tally).Sum);
    }

    [Fact]
    public void A_number_that_was_not_counted_is_bounded_by_the_others()
    {
        var club = new MeetingTally { Members = 50, Proxies = 3 };
        (MeetingTally Tally, MeetingNumber What, int Least, int Most)[] bounds =
        [
            (club, Present, 3, 50),
            (club, InPerson, 0, 47),
            (club, Cast, 0, 50),
            (club with { Yes = 9, Abstain = 2 }, InPerson, 8, 47),
            (club with { Yes = 9, No = 4, Abstain = 2 }, InPerson, 12, 12),
            (club with { Cast = 9, No = 4 }, Yes, 5, 5),
            (club with { Cast = 9, Yes = 4 }, No, 5, 5),
            (club with { Places = 2, Candidates = [new("Ada", 5), new("Bo", 5), new("Cy", 5)] }, Cast, 8, 50),
            (club with { Places = 2, Candidates = [new("Ada", 9), new("Bo", 1)] }, Cast, 9, 50),
        ];

        Assert.All(bounds, one => Assert.Equal((one.Least, one.Most), one.Tally.Range(one.What, heads: false)));
    }

    [Theory]
    [InlineData(Yes)]
    [InlineData(No)]
    [InlineData(Abstain)]
    [InlineData(Signed)]
    [InlineData(MeetingsPassed)]
    public void Not_even_one_is_assumed_of_a_missing_number(MeetingNumber what) =>
        Assert.Equal(what, Test(new(what, new(1)), Room).Missing);

    [Theory]
    [InlineData(2, "Carried. It takes 10 votes, and it has 10.")]
    [InlineData(3, "Lost. At most 2 may be against.")]
    public void A_ceiling_on_objections_may_be_reached_but_not_passed(int no, string text) =>
        Assert.Equal(text, Count("10 votes and at most 2 against", Vote(10, no)).Text);

    [Fact]
    public void A_MeetingTally_may_reach_each_limit_but_not_pass_it()
    {
        Func<int, MeetingTally>[] beyond =
        [
            by => Room with { Guests = 20 + by },
            by => Room with { Proxies = 30 + by },
            by => Room with { Signed = 50 + by },
            by => Room with { Places = 1 - by },
            by => Room with { No = -by },
            by => Room with { Yes = 10, No = 5, Abstain = 5 + by },
            by => Room with { Yes = 10, No = 5 + by, Cast = 15 },
            by => Room with { Present = 50 + by, Weights = new(100, 40) },
            by => Room with { Weights = new(100, 90, 10 + by) },
            by => Room with { Yes = 0.00000001m / (1 + by) },
            by => new() { Members = 1 - by },
            by => new() { Yes = 1_000_000_000_000m + by },
        ];

        Assert.All(beyond, tally => Assert.Null(tally(0).FindContradiction()));
        Assert.All(beyond, tally => Assert.NotNull(tally(1).FindContradiction()));
    }

    [Fact]
    public void A_share_of_the_others_leaves_one_member_out() =>
        Assert.Equal("Half of 49 others, rounded up, is 25.", Test(new(Yes, new(1, 2)) { LeavesOut = 1 }, Room).Sum);

    private static CountedTest Test(CountTest test, MeetingTally tally) => MeetingCount.Of(new() { Majority = [test] }, tally).Majority[0];
}
