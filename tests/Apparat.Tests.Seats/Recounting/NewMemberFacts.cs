using static Apparat.Tests.Recounting.TypedVotes;

namespace Apparat.Tests.Recounting;

/// <summary>Whom a <see cref="NewMemberCriterion"/> counts as new, and as having left.</summary>
public sealed class NewMemberFacts
{
    private readonly Vote _vote = VoteOf(
        new("", [Seat("Ann") with { Group = "Green" }, Seat("Bob", 2001, by: "Mayor"), Seat("Cy", 2001, by: "Ray, Jo")]),
        "yyy",
        2
    );

    // Ann has sat since 2000. The votes are in 2002 and 2004.
    [Theory]
    [InlineData(2003, "Mayor", "after 2002-01-01, assumed")]
    [InlineData(2000, "Mayor", "after 2002-01-01, assumed")]
    [InlineData(2002, "Mayor", "by Mayor")]
    [InlineData(2001, "", "after 2000-12-31")]
    public void By_default_the_latest_arrival_decides_who_is_new(int year, string appointer, string criterion)
    {
        var roster = new Roster("", [Seat("Ann"), Seat("Bob", year, by: appointer)]);

        Assert.Equal(criterion, Said(NewMemberCriterion.ByDefault(RecordOf(VoteOf(roster, "y-", 2), VoteOf(roster, "yy", 4)))));
    }

    [Theory]
    [InlineData("2000-01-01", "after 2000-01-01")]
    [InlineData("2000-02", "after 2000-02-29")]
    [InlineData("2000", "after 2000-12-31")]
    public void A_cut_off_is_the_last_day_of_the_time_given(string since, string criterion) =>
        Assert.Equal(criterion, Said(NewMemberCriterion.Since(RecordOf(_vote, VoteOf(new("Board", [Seat("Dee", 2002)]), "y", 2)), since)));

    [Theory]
    [InlineData("soon", "such as 2019-12-31 or 2019, not \"soon\".")]
    [InlineData("1999", "The list of members starts on 1 January 2000.")]
    public void A_cut_off_must_be_a_date_within_the_list(string since, string message) =>
        Refuses(message, () => NewMemberCriterion.Since(RecordOf(_vote), since));

    [Fact]
    public void Votes_without_dates_have_no_cut_off() =>
        Refuses("These votes have no dates.", () => NewMemberCriterion.Since(RecordOf(_vote with { Date = Vote.Undated }), "2001"));

    [Theory]
    [InlineData("mayor, green, Mayor", "by Mayor + group Green")]
    [InlineData("Ray, Jo", "by Ray, Jo")]
    [InlineData("Ray, Jo; Mayor", "by Ray, Jo + by Mayor")]
    public void A_text_is_split_into_appointers_and_groups_unless_it_is_one_name(string by, string criterion) =>
        Assert.Equal(criterion, Said(NewMemberCriterion.By(RecordOf(_vote), [by])));

    [Theory]
    [InlineData("Ann", "\"Ann\" names a member who is neither.")]
    [InlineData("Mayor, Ann", "\"Mayor, Ann\" names a member who is neither.")]
    [InlineData("Major", "Nobody was appointed by \"Major\", and no group has that name. Did you mean Mayor")]
    public void A_name_that_is_no_appointer_or_group_is_refused(string by, string message) =>
        Refuses(message, () => NewMemberCriterion.By(RecordOf(_vote), [by]));

    [Fact]
    public void A_list_without_appointers_is_refused_for_lacking_them() =>
        Refuses("does not say who appointed them", () => NewMemberCriterion.By(RecordOf(VoteOf("yy")), ["Mayor"]));

    // Ann is away in 2001, and Bob leaves with her and dies as 2002 begins.
    [Theory]
    [InlineData(-1, "---", "", "")]
    [InlineData(1, "--y", "Cy", "Ann Bob")]
    [InlineData(2, "--yy", "Cy", "")]
    public void A_member_who_returns_is_old_and_the_dead_are_not_missed(int year, string sides, string added, string left)
    {
        var (ann, bob) = (Seat("Ann", to: 2000), Seat("Bob", to: 2000));
        bob.Member.UnableFrom = Start.AddYears(2);
        var vote = VoteOf(new("", [ann, bob, Seat("Cy", 2001), new(ann.Member, Start.AddYears(2), DateOnly.MaxValue)]), sides, year);
        var since = new CameAfterCriterion(Start);

        Assert.Equal(added, Names(vote.Stances.Where(one => since.Include(one.Seat, vote)).Select(one => one.Seat.Member)));
        Assert.Equal(left, Names(since.HadLeft(vote)));
    }

    [Fact]
    public void An_appointee_replaces_the_last_member_in_that_seat_who_was_no_appointee()
    {
        Membership[] earlier = [Seat("Ann", to: 2000), Seat("Bob", 2001, 2001), Seat("Cy", 2002, 2002, "Mayor")];
        var roster = new Roster("", [.. earlier, Seat("Dee", 2003, by: "Mayor"), Seat("Eve", 2004, by: "Mayor")]);

        Assert.Equal("Bob", Names(OfTheMayor.HadLeft(VoteOf(roster, "---yy", 4))));
    }

    private static void Refuses(string message, Func<NewMemberCriterion> choose) =>
        Assert.Contains(message, Assert.Throws<VoteChoiceException>(choose).Message, StringComparison.Ordinal);

    private static string Names(IEnumerable<Member> members) => string.Join(' ', members.Select(member => member.Name));

    private static string Said(NewMemberCriterion criterion)
    {
        if (criterion is CameAfterCriterion since)
            return $"after {since.Day:O}{(since.IsAssumed ? ", assumed" : "")}";
        var named = (AppointedByCriterion)criterion;
        return string.Join(" + ", named.Appointers.Select(name => $"by {name}").Concat(named.Groups.Select(name => $"group {name}")));
    }
}
