using static Apparat.Tests.Recounting.TypedVotes;

namespace Apparat.Tests.Recounting;

/// <summary>The verdict of a <see cref="RecountedVote"/> and its <see cref="VoteCountBounds"/>, on <see cref="TypedVotes"/>.</summary>
public sealed class RecountedVoteFacts
{
    [Theory]
    [InlineData("yynY", RecountVerdict.NotNeeded, true)]
    [InlineData("nnY", RecountVerdict.NotNeeded, true)]
    [InlineData("ynY", RecountVerdict.MadeTheMajority, false)]
    [InlineData("yN", RecountVerdict.Blocked, false)]
    [InlineData("yU", RecountVerdict.DependsOnUnknownSides, false)]
    [InlineData("uYY", RecountVerdict.DependsOnUnknownSides, false)]
    [InlineData("yyn", RecountVerdict.NoNewMembers, true)]
    [InlineData("yX", RecountVerdict.NotNeeded, true)]
    [InlineData("ax", RecountVerdict.NoNewMembers, false)]
    [InlineData("axN", RecountVerdict.NobodyToCompare, false)]
    public void The_verdict_compares_the_result_with_that_of_the_old_members(string sides, RecountVerdict verdict, bool wereEnough) =>
        Assert.Equal((verdict, wereEnough), (Recounted(sides).Verdict, Recounted(sides).OldWereEnough));

    [Theory]
    [InlineData("yY", true, null, RecountVerdict.NotNeeded, true)]
    [InlineData("yY", false, null, RecountVerdict.RuleInDoubt, null)]
    [InlineData("aY", null, "vetoed", RecountVerdict.RuleInDoubt, null)]
    public void The_count_must_explain_the_record(string sides, bool? recorded, string? unclear, RecountVerdict verdict, bool? carries)
    {
        var counted = new RecountedVote(VoteOf(sides) with { RecordedAsCarried = recorded, UnclearResult = unclear }, OfTheMayor);

        Assert.Equal((verdict, carries), (counted.Verdict, counted.Carries));
    }

    [Theory]
    [InlineData("-yyy", 1, RecountVerdict.NotNeeded)]
    [InlineData("-yyy", 2, RecountVerdict.DependsOnThoseWhoLeft)]
    [InlineData("-ya-", 1, RecountVerdict.DependsOnThoseWhoLeft)]
    [InlineData("-nan", 1, RecountVerdict.NotNeeded)]
    [InlineData("-ynn", 1, RecountVerdict.DependsOnThoseWhoLeft)]
    public void A_member_who_left_is_set_against_the_winner_with_all_their_votes(string sides, int weight, RecountVerdict verdict)
    {
        var roster = new Roster("", [Seat("Ann", to: 2000) with { Weight = weight }, Seat("Bob"), Seat("Cy"), Seat("Dee", 2001)]);

        Assert.Equal(verdict, new RecountedVote(VoteOf(roster, sides, 1), new CameAfterCriterion(Start)).Verdict);
    }

    [Theory]
    [InlineData("yyyyyuu", "half", "Carried to Carried, 2 to 4")]
    [InlineData("nnnnnuu", "half", "Lost to Lost, 2 to 4")]
    [InlineData("yynu", "half", "Tied to Carried, open")]
    [InlineData("yn", "two thirds", "Lost to Lost, 1 to 1")]
    [InlineData("yynax", "half of those present", "Tied to Tied, 1 to 1")]
    [InlineData("yyynax", "half of all members", "Tied to Tied, 1 to 1")]
    [InlineData("yyyyyu", "half and 5 votes", "Carried to Carried, 1 to 2")]
    [InlineData("yyyyu", "half and 5 votes", "Lost to Carried, open")]
    public void Unknown_sides_bound_the_result_and_how_many_could_turn_it(string sides, string rule, string bounds)
    {
        var all = new RecountedVote(VoteOf(sides) with { Rule = MajorityRule.Read(rule)! }, OfTheMayor).All;

        Assert.Equal(bounds, $"{all.AtWorst} to {all.AtBest}, {(all.BreakEven is var (least, most) ? $"{least} to {most}" : "open")}");
    }

    // Three of the four unknown are old. A count reads for, against, abstaining, absent.
    [Theory]
    [InlineData(null, null, null, "", "1 4 1 1", "4 1 1 1")]
    [InlineData(3, null, null, "", "2 3 1 1", "3 1 1 2")]
    [InlineData(4, null, null, "", "3 2 1 1", "4 1 1 1")]
    [InlineData(4, null, null, "guests", "1 4 1 1", "4 1 1 1")]
    [InlineData(2, 2, 2, "", "1 2 2 2", "2 1 2 2")]
    public void Recorded_totals_limit_the_unknown_sides(int? yes, int? no, int? abstaining, string joinedBy, string worst, string best)
    {
        var old = new RecountedVote(VoteOf("ynaxuuuUX") with { Totals = new(yes, no, abstaining, joinedBy) }, OfTheMayor).WithoutNew;

        Assert.Equal((worst, best), (Said(old.Worst), Said(old.Best)));

        static string Said(SideCount count) => $"{count.For} {count.Against} {count.Abstain} {count.Absent}";
    }

    // The first member is in the chair.
    [Theory]
    [InlineData("ynYN", "half", true, true)]
    [InlineData("YNyn", "half", true, false)]
    [InlineData("NYyn", "at least half", false, true)]
    [InlineData("ayn", "at least half", true, true)]
    [InlineData("un", "half", null, null)]
    [InlineData("uy", "at least half", null, null)]
    [InlineData("yn", "two thirds", false, false)]
    public void The_chair_breaks_a_tie_in_each_count_that_includes_them(string sides, string rule, bool? withAll, bool? withoutNew)
    {
        var vote = VoteOf(sides) with { Rule = MajorityRule.Read(rule)! };

        var counted = new RecountedVote(vote with { Chair = vote.Stances[0].Seat.Member }, OfTheMayor);

        Assert.Equal((withAll, withoutNew), (counted.All.Carries, counted.WithoutNew.Carries));
    }

    // Zoe, an owner, has taken the seat of Ann. The three others vote for the motion.
    [Theory]
    [InlineData("", 'y', RecountVerdict.NotNeeded, 0)]
    [InlineData("", 'n', RecountVerdict.Blocked, 1)]
    [InlineData("owners", 'y', RecountVerdict.DependsOnThoseWhoLeft, 0)]
    public void A_second_condition_holds_only_while_its_group_has_members(string groupOfAnn, char side, RecountVerdict verdict, int decided)
    {
        var ann = Seat("Ann", to: 2000) with { Group = groupOfAnn };
        var zoe = Seat("Zoe", 2001, by: "Mayor") with { Group = "owners" };
        var vote = VoteOf(new("", [ann, Seat("Bob"), Seat("Cy"), Seat("Dee"), zoe]), $"-yyy{side}", 1);

        var results = new RecountResults(RecordOf(vote with { Rule = MajorityRule.Read("half and half of the owners")! }), OfTheMayor);

        Assert.Equal((verdict, decided), (results.Votes[0].Verdict, results.Appointers[0].Decided));
    }

    [Theory]
    [InlineData(1, "half", 10, 0)]
    [InlineData(3, "half", 30, 0)]
    [InlineData(1, "half and 5 votes", 10, 10)]
    public void The_votes_of_a_member_are_on_the_scale_of_the_count(int weight, string rule, int all, int second)
    {
        var ann = Seat("Ann") with { Weight = weight };
        var vote = VoteOf(new("", [ann]), "-") with { Scale = 10, Rule = MajorityRule.Read(rule)! };

        Assert.Equal((all, second), new RecountedVote(vote, OfTheMayor).VotesOf([ann.Member]));
    }

    [Fact]
    public void The_old_members_must_meet_a_second_condition_by_themselves()
    {
        var vote = VoteOf("yyY") with { Rule = MajorityRule.Read("half and 3 votes")! };

        Assert.Equal(RecountVerdict.MadeTheMajority, new RecountedVote(vote, OfTheMayor).Verdict);
    }

    [Fact]
    public void Without_presumptions_a_presumed_side_is_unknown() =>
        Assert.Equal(new SideCount(1, 1, Unknown: 1), Recounted("ynpYA").WithoutPresumptions().Old);
}
