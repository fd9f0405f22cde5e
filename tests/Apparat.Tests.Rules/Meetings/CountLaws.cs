using static Apparat.Rulebooks.MeetingNumber;
using Quantity = Apparat.Model.Quantity;

namespace Apparat.Tests;

/// <summary>The count equals a roll call of each member, in whole hundredths of a vote and without any division.</summary>
public sealed class CountLaws
{
    private static readonly int Meetings = SampleCount.Of(4000, few: 600);

    private static readonly Quantity[] Amounts =
    [
        Quantity.Majority,
        Quantity.Majority,
        new(1, 2),
        new(2, 3),
        new(2, 3, MoreThan: true),
        new(1, 10),
        new(55, 100),
        new(1, 1),
        new(4),
        new(3, MoreThan: true),
    ];

    [Fact]
    public void Motions_equal_a_roll_call()
    {
        var seen = new HashSet<CountVerdict>();
        for (var seed = 0; seed < Meetings; seed++)
        {
            var (room, rule) = Draw(new(seed), candidates: 0);
            var result = MeetingCount.Of(rule, room.Tally);
            var isLevel = room.Total(Yes) > 0 && room.Total(Yes) == room.Total(No);
            var expected =
                !rule.Quorum.All(room.Holds) ? CountVerdict.NoQuorum
                : rule.Majority.All(room.Holds) ? CountVerdict.Carried
                : isLevel && rule.Majority.All((room with { CastingVote = room.Step }).Holds) ? CountVerdict.Tied
                : CountVerdict.Lost;
            Assert.Equal((seed, expected), (seed, result.Verdict));
            foreach (var counted in result.Quorum.Concat(result.Majority))
                Assert.Equal((seed, room.Limit(counted.Test) / 100m), (seed, counted.Needed!.Value));
            seen.Add(expected);
        }
        Assert.Equal(4, seen.Count);
    }

    [Fact]
    public void Elections_equal_a_roll_call()
    {
        var seen = new HashSet<CountVerdict>();
        for (var seed = 0; seed < Meetings; seed++)
        {
            var (room, rule) = Draw(new(seed), candidates: 1 + (seed % 4));
            rule = new() { Majority = seed % 3 == 0 ? [] : [rule.Majority[0]] };
            var enough = Enumerable
                .Range(0, room.Candidates)
                .Where(c => room.For(c) > 0 && rule.Majority.All((room with { Standing = c }).Holds))
                .ToList();
            var elected = enough.FindAll(c => enough.Count(other => room.For(other) >= room.For(c)) <= room.Places);
            var tied = enough.Except(elected).Where(c => enough.Count(other => room.For(other) > room.For(c)) < room.Places);

            var result = MeetingCount.Of(rule, room.Tally);

            Assert.Equal(elected.Select(c => $"{c}"), result.Elected.Order());
            Assert.Equal(tied.Select(c => $"{c}"), result.Tied.Order());
            seen.Add(result.Verdict);
        }
        Assert.Equal([CountVerdict.Tied, CountVerdict.Elected, CountVerdict.NobodyElected], seen.Order());
    }

    [Fact]
    public void A_test_that_is_decided_without_a_number_is_the_same_with_it()
    {
        for (var seed = 0; seed < Meetings; seed++)
        {
            var random = new Random(seed);
            var (room, rule) = Draw(random, candidates: 0);
            var all = room.Tally;
            var some = all with
            {
                Members = random.Next(2) == 0 ? null : all.Members,
                Present = random.Next(2) == 0 ? null : all.Present,
                No = random.Next(2) == 0 ? null : all.No,
                Abstain = random.Next(2) == 0 ? null : all.Abstain,
            };
            var result = MeetingCount.Of(rule, some);
            Assert.Null(result.Contradiction);
            foreach (var counted in result.Quorum.Concat(result.Majority))
                Assert.True(
                    counted.Holds is null ? counted.Missing is not null : counted.Holds == room.Holds(counted.Test),
                    $"seed {seed}"
                );
        }
    }

    [Theory]
    [InlineData(40, 25, 0, 24, "NoQuorum", "Two thirds of 40 members, rounded up, is 27. Two thirds of 25 present, rounded up, is 17.")]
    [InlineData(80, 66, 6, 41, "Carried", "Two thirds of 80 members, rounded up, is 54. Two thirds of 60 present is 40.")]
    [InlineData(80, 66, 6, 61, "Open", "61 voted or abstained, but only 60 took part")]
    public void It_shows_its_sums(int members, int present, int guests, int yes, string verdict, string sums)
    {
        var rule = new CountRule { Quorum = [new(Present, new(2, 3))], Majority = [new(Yes, new(2, 3), Present)] };
        var result = MeetingCount.Of(
            rule,
            new()
            {
                Members = members,
                Present = present,
                Guests = guests,
                Yes = yes,
            }
        );
        var shown = result.Contradiction ?? string.Join(' ', result.Quorum.Concat(result.Majority).Select(r => r.Sum));
        Assert.Equal((verdict, sums), ($"{result.Verdict}", shown));
    }

    [Fact]
    public void Deadlines_equal_the_days_ticked_off_on_a_calendar()
    {
        var random = new Random(1);
        for (var trial = 0; trial < SampleCount.Of(1000); trial++)
        {
            var (meeting, length) = (new DateOnly(2027, 1, 1).AddDays(random.Next(800)), random.Next(1, 45));
            DateOnly[] holidays = [.. Enumerable.Range(0, 4).Select(_ => meeting.AddDays(-random.Next(40)))];
            // 1 January of the year 1 was a Monday.
            bool IsWorked(int day) => day % 7 < 5 && !holidays.Contains(DateOnly.FromDayNumber(day));
            DateOnly Last(int skipped, Func<int, bool> counts) =>
                DateOnly.FromDayNumber(
                    Enumerable
                        .Range(meeting.DayNumber - 90, 90)
                        .Last(sent =>
                            counts(sent) && Enumerable.Range(sent, meeting.DayNumber - sent).Skip(skipped).Count(counts) >= length
                        )
                );

            Assert.Equal(Last(0, _ => true), DayCount.Before(meeting, length, DayKind.Plain, holidays));
            Assert.Equal(Last(1, _ => true), DayCount.Before(meeting, length, DayKind.Clear, holidays));
            Assert.Equal(Last(0, IsWorked), DayCount.Before(meeting, length, DayKind.Working, holidays));
            Assert.Equal(Last(1, _ => true), DayCount.SafelyBefore(meeting, length, DayKind.Plain, holidays));
            Assert.Equal(Last(1, IsWorked), DayCount.SafelyBefore(meeting, length, DayKind.Working, holidays));
        }
    }

    private static (Room, CountRule) Draw(Random random, int candidates)
    {
        T Any<T>(params T[] all) => all[random.Next(all.Length)];
        var (weights, places) = (Any<long[]>([100], [100], [100, 200, 700], [25, 130, 333]), candidates > 1 ? random.Next(1, 3) : 1);
        Member Draw() =>
            new(
                Any(weights),
                Any("away", "there", "there", "proxy"),
                [.. Enumerable.Range(0, Any(0, 1, 1, 1, places)).Select(_ => random.Next(Math.Max(2, candidates))).Distinct()]
            );
        CountTest Test(MeetingNumber counted, params MeetingNumber[] bases) =>
            new(counted, Any(Amounts), Any(bases))
            {
                Plus = Any(0, 0, 0, 1, -2),
                RoundsDown = random.Next(8) == 0,
                OrNumber = Any<int?>(null, null, null, 5),
                TakesFewer = Any(true, false),
                AtMost = counted == No,
                CountsHeads = counted is InPerson or Present && Any(true, false),
            };
        var room = new Room(
            [.. Enumerable.Range(0, random.Next(1, 25)).Select(_ => Draw())],
            weights.Length > 1,
            Any(0, 0, 2),
            Any(0, 3),
            candidates,
            places
        );
        var majority = Test(Yes, Cast, Cast, Present, InPerson, Members, Seats);
        return (
            room,
            new()
            {
                Quorum = [Test(Any(Present, InPerson), Members, Seats)],
                Majority = Any(true, true, false) ? [majority] : [majority, Test(No, Members, Cast)],
            }
        );
    }

    // On a motion, choice 0 is yes and 1 is no. No choice is an abstention.
    private sealed record Member(long Weight, string Place, int[] Choices);

    private sealed record Room(Member[] Roll, bool IsWeighted, int Vacancies, int Guests, int Candidates, int Places)
    {
        public int Standing { get; init; }

        public long CastingVote { get; init; }

        public long Step => (long)(100 * Tally.Step);

        public MeetingTally Tally =>
            field ??= new()
            {
                Members = Roll.Length,
                Vacancies = Vacancies,
                Present = Roll.Count(m => m.Place == "there") + Guests,
                Guests = Guests,
                Proxies = Roll.Count(m => m.Place == "proxy"),
                Weights = IsWeighted ? new(Total(Members) / 100m, Total(InPerson) / 100m, (Total(Present) - Total(InPerson)) / 100m) : null,
                Yes = Candidates == 0 ? For(0) / 100m : null,
                No = Candidates < 2 ? For(1) / 100m : null,
                Abstain = (Total(Present) - Total(Cast)) / 100m,
                Cast = Places > 1 ? Total(Cast) / 100m : null,
                Candidates = [.. Enumerable.Range(0, Candidates).Select(c => new CandidateVotes($"{c}", For(c) / 100m))],
                Places = Places,
            };

        public long For(int choice) => Roll.Where(m => m.Place != "away" && m.Choices.Contains(choice)).Sum(m => m.Weight);

        public long Total(MeetingNumber what, bool heads = false) =>
            what switch
            {
                Yes => For(Standing) + CastingVote,
                No => For(1),
                Seats => Total(Members, heads) + (IsWeighted && !heads ? 0 : 100 * Vacancies),
                Cast => Roll.Where(m => m.Place != "away" && m.Choices.Length > 0).Sum(m => m.Weight) + CastingVote,
                _ => Roll.Where(m => what == Members || m.Place == "there" || (what == Present && m.Place == "proxy"))
                    .Sum(m => heads ? 100 : m.Weight),
            };

        public bool Holds(CountTest test) => Passes(test, Total(test.Counted, test.CountsHeads));

        public long Limit(CountTest test)
        {
            var (step, had) = (test.CountsHeads ? 100 : Step, 0L);
            while (Passes(test, had) == test.AtMost)
                had += step;
            return test.AtMost ? had - step : had;
        }

        private bool Passes(CountTest test, long had)
        {
            var (target, times) = test.Amount.IsShare
                ? (test.Amount.Number * Total(test.Of, test.CountsHeads), test.Amount.OutOf)
                : (100L * test.Amount.Number, 1);
            target -= test.RoundsDown ? target % (100 * times) : 0;
            var margin = ((had - (100 * test.Plus)) * times) - target;
            var byShare = test.AtMost
                ? margin <= 0 || had == 0
                : had > 0 && (test.Amount.MoreThan && !test.RoundsDown ? margin > 0 : margin >= 0);
            var byNumber = test.AtMost ? had <= 100 * test.OrNumber : had >= 100 * test.OrNumber;
            return test.OrNumber is null ? byShare
                : test.TakesFewer == test.AtMost ? byShare && byNumber
                : byShare || byNumber;
        }
    }
}
