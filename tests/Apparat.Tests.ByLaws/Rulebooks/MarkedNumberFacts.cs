namespace Apparat.Tests;

/// <summary>The words beside a marked number, where they change its sum, its date or its place in a form.</summary>
public sealed class MarkedNumberFacts
{
    private static readonly DateOnly Day = new(2027, 4, 20);

    [Theory]
    [InlineData("at least 14 days' notice (21 for the annual meeting)", "21 days before 20 April 2027 is 30 March 2027.")]
    [InlineData("72 hours' notice (24 if sent by email)", "The clause also has 24.")]
    [InlineData("two weeks' notice (10 for a special meeting)", "The clause also has 10.")]
    [InlineData("7 days' notice, under rules 4 and 5 in this document,", "The clause also has 4 and 5.")]
    public void A_bare_number_is_a_period_only_beside_one_in_days(string notice, string sum) =>
        Assert.Contains(sum, OnNotice(notice).Sums.Select(one => one.Text));

    [Fact]
    public void A_longest_period_gives_no_day_for_a_calendar() =>
        Assert.Equal(new DateOnly(2027, 4, 9), OnNotice("not less than 10 days' nor more than 60 days' notice").EarliestDay);

    [Fact]
    public void People_are_counted_whole_where_votes_have_weights()
    {
        var tally = new MeetingTally
        {
            Members = 30,
            Present = 20,
            Weights = new(100.25m, 60.5m),
        };

        var quorum = Open("The quorum at a general meeting is a majority of the members.")
            .Meeting(new(MeetingKind.Annual, tally, []))
            .Quorum;

        Assert.StartsWith("A majority of 30 members is 16.", quorum.Topic!.Clauses[0].Sums[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_form_keeps_more_than()
    {
        var amend = Open(
                "The members may amend these by-laws by two thirds of the votes cast, or by more than three quarters if the Board objects."
            )
            .PrepareMeeting(MeetingKind.Annual)
            .Rules.Find(RuleIds.Amend)!;

        Assert.Contains(
            "amend=more than three quarters of the votes cast",
            amend.Form!.Commands("amend").Select(one => one.Rule.Split('@')[0])
        );
    }

    private static ByLawDocument Open(string clause) => KiteClub.Open(Rowers.Text(clause));

    private static MarkedClause OnNotice(string notice) =>
        new MarkedSums(MeetingRuleKind.Deadline, new(MeetingKind.Annual, new(), [], Day))
            .Topic("", [NumberMarker.Mark(new("5", "clause 5", $"Members shall have {notice} of a general meeting."))])
            .Clauses[0];

    [Fact]
    public void A_figure_in_an_empty_box_is_marked_but_gets_no_sum()
    {
        var numbers = NumberMarker.Mark(new("1", "clause 1", "Notice is ☐ 8 days ☒ 14 days.")).Numbers;

        Assert.Equal([null, 14], numbers.Select(number => number.Period?.Count));
    }
}
