namespace Apparat.Tests.Recounting;

/// <summary>Bounds and break-evens against trying every way in which the unknown could have voted.</summary>
public sealed class BoundsFacts
{
    private static readonly DateOnly Start = new(2000, 1, 1);
    private static readonly Side[] Sides = [Side.For, Side.Against, Side.Abstain, Side.Absent];
    private static readonly Quantity[] Shares =
    [
        Quantity.Majority,
        Quantity.Majority,
        new(1, 2),
        new(2, 3),
        new(3, 5, true),
        new(1, 1),
        new(1, 3),
        new(4),
    ];

    [Fact]
    [Trait("Speed", "Slow")]
    public void On_a_thousand_random_bodies_they_equal_brute_force()
    {
        var verdicts = new HashSet<RecountVerdict>();
        foreach (var vote in Enumerable.Range(0, 1000).Select(RandomVote))
        {
            var counted = new RecountedVote(vote, new CameAfterCriterion(Start));
            var ways = Completions(vote);
            var left = vote.Roster.Memberships.Length - vote.Stances.Length;
            var against = ways.Any(w => Carries(w.All, vote.Rule)) ? Side.Against : Side.For;

            Agree([.. ways.Select(w => w.All)], counted.All);
            Agree([.. ways.Select(w => w.Old)], counted.WithoutNew);
            Agree([.. ways.Select(w => w.Old.Plus(against, left))], counted.WorstCase);
            verdicts.Add(counted.Verdict);
        }
        Assert.Equal(Enum.GetValues<RecountVerdict>(), verdicts.Order());
    }

    [Fact]
    public void Hiding_a_vote_never_narrows_a_bound()
    {
        foreach (var vote in Enumerable.Range(1000, 1000).Select(RandomVote))
        {
            var before = new RecountedVote(vote, new CameAfterCriterion(Start));
            foreach (var (i, stance) in vote.Stances.Index())
            {
                var after = new RecountedVote(
                    vote with
                    {
                        Stances = vote.Stances.SetItem(i, stance with { Side = Side.Unknown }),
                    },
                    before.Newcomers
                );
                Includes(after.All, before.All);
                Includes(after.WithoutNew, before.WithoutNew);
                if (after.Winner == before.Winner)
                    Includes(after.WorstCase, before.WorstCase);
            }
        }

        static void Includes(VoteCountBounds wide, VoteCountBounds narrow)
        {
            Assert.True(wide.AtWorst <= narrow.AtWorst && narrow.AtBest <= wide.AtBest);
            Assert.True(wide.Worst.For <= narrow.Worst.For && narrow.Best.For <= wide.Best.For);
            Assert.True(wide.Best.Against <= narrow.Best.Against && narrow.Worst.Against <= wide.Worst.Against);
            Assert.True(wide.BreakEven is not var (least, most) || (least <= narrow.BreakEven?.Least && narrow.BreakEven?.Most <= most));
        }
    }

    [Theory]
    [InlineData("half", 6)]
    [InlineData("50%", 6)]
    [InlineData("Simple majority", 6)]
    [InlineData("at least half", 5)]
    [InlineData("two-thirds majority", 7)]
    [InlineData("2/3 of those present", 8)]
    [InlineData("more than 2/3 of those present", 9)]
    [InlineData("60% of all members", 9)]
    [InlineData("unanimous", 10)]
    [InlineData("4 votes", 4)]
    [InlineData("two thirds of the founders", null)]
    [InlineData("0.66", null)]
    public void A_majority_is_read_whole_or_not_at_all(string text, int? needed) =>
        Assert.Equal(needed, MajorityRule.Read(text) is { } rule ? new SideCount(7, 3, Abstain: 2, Absent: 3).Needed(rule) : null);

    private static void Agree(SideCount[] ways, VoteCountBounds bounds)
    {
        Assert.Equal((ways.Min(w => w.For), ways.Max(w => w.For)), (bounds.Worst.For, bounds.Best.For));
        Assert.Equal((ways.Min(w => w.Against), ways.Max(w => w.Against)), (bounds.Best.Against, bounds.Worst.Against));
        Assert.Equal((ways.Min(w => w.Result(bounds.Rule)), ways.Max(w => w.Result(bounds.Rule))), (bounds.AtWorst, bounds.AtBest));
        var results = ways.Select(w => Carries(w, bounds.Rule)).Distinct().ToList();
        Assert.Equal(results is [var sure] ? sure : null, bounds.Carries);
        Assert.Equal(results.Count == 1 ? (ways.Min(Switches), ways.Max(Switches)) : null, bounds.BreakEven);

        int Switches(SideCount count)
        {
            var step = results[0] ? -1 : 1;
            return Enumerable
                .Range(1, 20)
                .First(n => Carries(count.Plus(Side.For, step * n).Plus(Side.Against, -step * n), bounds.Rule) != results[0]);
        }
    }

    private static bool Carries(SideCount c, MajorityRule rule)
    {
        var size = c.For + c.Against + (rule.Of >= MajorityBase.Present ? c.Abstain : 0) + (rule.Of >= MajorityBase.Members ? c.Absent : 0);
        var (number, outOf, moreThan) = rule.Least.Amount;
        return c.For > 0 && (outOf == 0 ? c.For >= number : c.For * outOf >= (number * size) + (moreThan ? 1 : 0));
    }

    private static HashSet<(SideCount All, SideCount Old)> Completions(Vote vote)
    {
        HashSet<(SideCount All, SideCount Old)> ways = [default];
        foreach (var stance in vote.Stances)
            ways =
            [
                .. from way in ways
                from side in Sides
                where stance.Side == side || stance.Side == Side.Unknown
                select (way.All.Plus(side), way.Old.Plus(side, stance.Seat.From == Start ? 1 : 0)),
            ];
        ways.RemoveWhere(w => Sides.Any(s => w.All[s] > vote.Totals[s] || (vote.Totals.AreExact && w.All[s] < vote.Totals[s])));
        return ways;
    }

    private static Vote RandomVote(int seed)
    {
        var random = new Random(seed);
        var (hidden, others) = (random.Next(4) / 4.0, random.Next(3) == 0 ? 3 : 0);
        var real = Enumerable
            .Range(0, random.Next(1, 13))
            .Select(i => new MemberStance(
                new(new($"M{i}"), Start.AddDays(random.Next(2)), DateOnly.MaxValue),
                Sides[random.Next(9) % 6 % 4],
                SideEvidenceKind.Ballot
            ))
            .ToList();
        var left = Enumerable.Range(0, random.Next(3)).Select(i => new Membership(new($"L{i}"), Start, Start));
        return new(
            "",
            Start.AddYears(1),
            new("", real.Select(s => s.Seat).Concat(left)),
            new(new(Shares[random.Next(Shares.Length)]), (MajorityBase)random.Next(3))
        )
        {
            Totals = new(Total(Side.For), Total(Side.Against), Total(Side.Abstain), others > 0 ? "guests" : ""),
            RecordedAsCarried = seed % 10 == 0 ? true : null,
            Stances = [.. real.Select(s => random.NextDouble() < hidden ? s with { Side = Side.Unknown } : s)],
        };

        int? Total(Side side) => random.Next(2) == 0 ? null : real.Count(s => s.Side == side) + random.Next(others);
    }
}
