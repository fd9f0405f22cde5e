using System.Text;

namespace Apparat.Tests.Recounting;

/// <summary>The two estimates of following, on invented councils whose truth is known.</summary>
public sealed class FollowingFacts : OnFilesOfVotes
{
    private const int Size = 20;

    private enum Appointees
    {
        LikeTheRest,

        /// <summary>They were chosen for leaning towards the mayor's office, and do so under the next mayor too.</summary>
        LikeMinded,

        /// <summary>They lean that way only while the mayor who appointed them is in office.</summary>
        Obedient,
    }

    [Fact]
    public void Both_councils_differ_from_their_colleagues_but_only_the_obedient_from_themselves()
    {
        var (likeMinded, obedient) = (Council(Appointees.LikeMinded, 400, 1), Council(Appointees.Obedient, 400, 1));

        Assert.True(likeMinded.AgainstColleagues!.Low > 0 && obedient.AgainstColleagues!.Low > 0);
        Assert.InRange(0, likeMinded.AgainstThemselves!.Low, likeMinded.AgainstThemselves.High);
        Assert.True(obedient.AgainstThemselves!.Low > 0);
        Assert.InRange(0.25, obedient.AgainstThemselves.Low, obedient.AgainstThemselves.High);
        Assert.True(likeMinded.WinsThatNeedTheEffect < obedient.WinsThatNeedTheEffect);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public void Without_an_effect_nine_intervals_in_ten_hold_zero()
    {
        var councils = Enumerable.Range(0, 200).Select(seed => Council(Appointees.LikeTheRest, 60, seed)).ToList();

        Assert.InRange(councils.Count(c => c.AgainstColleagues is { Low: < 0, High: > 0 }), 180, 198);
        Assert.InRange(councils.Count(c => c.AgainstThemselves is { Low: < 0, High: > 0 }), 180, 198);
    }

    [Fact]
    public async Task A_small_council_gets_counts_from_the_ballots_of_its_mayor_and_no_presumed_side()
    {
        Table("members.csv", Five.Replace("Mayor", "Ann", StringComparison.Ordinal));
        var grid = Table(
            "grid.csv",
            "vote,date,Ann,Bob,Cy,Dee,Eve / Sell,2023-06-01,y,n,n,y,y / Audit,2023-07-01,n,y,n,n, / Dues,2023-08-01,absent,y,y,y,y"
        );
        var following = (await Count(grid, "--presume", "for"))["following"]!;

        Assert.Null(following["against_colleagues"]);
        Assert.Equal(
            "[3,3] [1,4]",
            $"{following["appointees"]!["theirs"]!.ToJsonString()} {following["appointees"]!["others"]!.ToJsonString()}"
        );
    }

    [Fact]
    public async Task The_page_shows_who_follows_and_who_kept_a_seat()
    {
        var votes = Votes(Appointees.Obedient, 200, 1);
        var grid = new StringBuilder($"vote,date,holder,holder_side,{string.Join(',', votes[0].Stances.Select(s => s.Seat.Member.Name))}");
        foreach (var v in votes)
            grid.Append(
                FormattableString.Invariant(
                    $"\n{v.Title},{v.Date:O},{v.Holder},{v.HolderSide},{string.Join(',', v.Stances.Select(s => s.Side))}"
                )
            );
        // Somebody who never voted is no opponent.
        Table(
            "members.csv",
            $"name,from,to,appointed_by / Zoe,2000,,{string.Concat(votes[0].Stances.Select(s => $" / {s.Seat.Member.Name},2000,{(s.Seat.AppointedBy.Length > 0 ? "" : "2004")},{s.Seat.AppointedBy}"))}"
        );
        Table("renewals.csv", "date,checked / 2005-01-01,yes");
        var json = await Count(Write("grid.csv", grid.ToString()), "--by", "Ada", "--html", Path("page.html"));

        Assert.EndsWith("Appointees appear to follow their appointer.", (string)json["answer"]![0]!, StringComparison.Ordinal);
        Assert.InRange((double)json["following"]!["against_themselves"]!["value"]!, 15, 35);
        Assert.Equal("[10,20]", json["contrasts"]![0]!["first"]!.ToJsonString());
        Assert.Matches(
            "(?s)part-contested.*part-seats.*part-following.*Against themselves.*part-method",
            (await File.ReadAllTextAsync(Path("page.html"))).Split("<article")[1]
        );
    }

    private static AppointeeLoyalty Council(Appointees kind, int votes, int seed) =>
        AppointeeLoyalty.Of(Votes(kind, votes, seed).Select(v => new RecountedVote(v, new AppointedByCriterion(["Ada"], []))))!;

    // Ada appointed half the council, and is mayor for half the votes. Members differ, and each gets on differently with each mayor.
    private static List<Vote> Votes(Appointees kind, int count, int seed)
    {
        var (random, start) = (new Random(seed), new DateOnly(2000, 1, 1));
        var roster = new Roster(
            "",
            Enumerable
                .Range(0, Size)
                .Select(i => new Membership(new($"Member {(char)('A' + i)}"), start, DateOnly.MaxValue, i % 2 == 0 ? "Ada" : ""))
        );
        var leanings = roster.Memberships.ToDictionary(m => m, _ => (Own: Around(0.1), WithAda: Around(0.05)));
        return [.. Enumerable.Range(0, count).Select(NextVote)];

        double Around(double reach) => reach * ((2 * random.NextDouble()) - 1);

        Vote NextVote(int number)
        {
            var (isAda, side, appeal) = (2 * number < count, random.Next(2) == 0 ? Side.For : Side.Against, 0.45 + Around(0.15));
            var extra = kind == Appointees.LikeMinded || (kind == Appointees.Obedient && isAda) ? 0.25 : 0;
            double Chance(Membership m) =>
                appeal + leanings[m].Own + (isAda ? leanings[m].WithAda : 0) + (m.AppointedBy == "Ada" ? extra : 0);
            return new($"Motion {number}", start.AddDays(number), roster, MajorityRule.Simple)
            {
                Holder = isAda ? "Ada" : "Ben",
                HolderSide = side,
                Stances =
                [
                    .. roster.Memberships.Select(m => new MemberStance(
                        m,
                        random.NextDouble() < Chance(m) ? side : side.Opposite(),
                        SideEvidenceKind.Ballot
                    )),
                ],
            };
        }
    }
}
