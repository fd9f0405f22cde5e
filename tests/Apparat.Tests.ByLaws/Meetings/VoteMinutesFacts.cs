using Apparat.Tallying;
using static Apparat.Tests.SmallMeeting;

namespace Apparat.Tests;

/// <summary>What <see cref="VoteMinutesWriter"/> records, and what <see cref="VoteCounter"/> notes next to it.</summary>
public sealed class VoteMinutesFacts
{
    [Theory]
    [InlineData(CountVerdict.Carried, true, " Fees ", "The motion “Fees” was agreed without dissent.")]
    [InlineData(CountVerdict.Lost, false, null, "The motion was declared lost.")]
    [InlineData(CountVerdict.Elected, true, null, "Ada was elected unopposed.")]
    [InlineData(CountVerdict.Elected, true, "Chair", "In the election “Chair”, Ada was elected unopposed.")]
    [InlineData(CountVerdict.Elected, false, "Chair", "In the election “Chair”, the candidates were Ada and Bo. Ada was elected.")]
    public void A_declared_result_is_recorded_without_figures(CountVerdict verdict, bool isUnopposed, string? motion, string minutes) =>
        Assert.Equal(
            $"{minutes} A quorum was present (clause 1).",
            Count("10 votes", Election(0, 0) with { Motion = motion, Declared = new(verdict, ["Ada"], isUnopposed) }).Minutes
        );

    [Theory]
    [InlineData(0, 1, "The candidate was Ada. Ada was elected. One place stays open. The votes were counted by rank.")]
    [InlineData(2, 2, "The votes were: Ada 2. Ada was elected. One place stays open. The 2 ballots were counted by rank.")]
    public void A_count_made_elsewhere_names_its_method(int votes, int cast, string text)
    {
        var form = Form(Room with { Places = 2, Cast = cast, Candidates = [new("Ada", votes)] });

        Assert.Equal(text, Count("most", form with { Declared = new(CountVerdict.Elected, ["Ada"], CountedBy: "rank") }).Text);
    }

    [Theory]
    [InlineData(1, 2, "The votes were: Ada 1 and Bo 0.")]
    [InlineData(2, 1, "The votes were: Ada 1 and Bo 0.")]
    [InlineData(2, 2, "The votes on 2 ballots were: Ada 1 and Bo 0.")]
    public void Ballots_are_named_where_each_holds_several_votes(int places, int cast, string minutes) =>
        Assert.StartsWith(minutes, Count("most", Form(Election(1, 0).Tally with { Places = places, Cast = cast })).Minutes);

    [Fact]
    public void Blank_and_postal_ballots_are_recorded_separately() =>
        Assert.StartsWith(
            "The motion was carried, with 10 for, 2 abstaining and 1 blank or spoilt. Of the votes, 1 came by post. It needed",
            Count("10 votes", Form(Room with { Yes = 10, Abstain = 3 }) with { Blank = 1, Postal = 1 }).Minutes
        );

    [Theory]
    [InlineData("2/3", " It needed two thirds.")]
    [InlineData("half", " It needed half.")]
    [InlineData("100%", "")]
    [InlineData("2/3 of cast; or 3/4 of cast", "")]
    [InlineData("passes unless 10 vote against", " It passes unless 10 votes are against.")]
    public void The_record_cites_no_clause_and_names_only_what_all_readings_share(string rule, string needed) =>
        Assert.Equal(
            $"The motion was carried, with 20 for and 0 against.{needed} A quorum was present.",
            Count(rule, Vote(20, 0) with { IsForRecord = true }).Minutes
        );

    [Theory]
    [InlineData("a quarter of present", 5, 4, "that is 5 (clause 2).")]
    [InlineData("a quarter of present", 6, 5, "that is 5 (clause 2). Of those who had enough, the most votes decided.")]
    [InlineData("a quarter of present", 5, 5, "that is 5 (clause 2).")]
    [InlineData("a majority of cast", 5, 5, "Ada and Bo was decided by lot. Bo was elected. The vote was taken under clause 2.")]
    public void An_election_is_recorded_with_what_decided_it(string rule, int ada, int bo, string minutes) =>
        Assert.EndsWith(
            $"{minutes} A quorum was present (clause 1).",
            Count(rule, Election(ada, bo) with { BrokenTie = new(["Bo"], "by lot") }).Minutes
        );

    [Fact]
    public void Without_a_quorum_no_result_and_no_majority_is_recorded()
    {
        var declared = Form(Room) with { Declared = new(CountVerdict.Carried, []) };

        Assert.Equal(
            [
                "The motion could not be decided, with 9 for and 1 against. No quorum was present (clause 1).",
                "The votes were: Ada 9 and Bo 1. Nobody was elected. The place stays open. No quorum was present (clause 1).",
                "Nothing could be decided. No quorum was present (clause 1).",
            ],
            new[] { Vote(9, 1), Election(9, 1), declared }.Select(form => Plan("quorum=21", form).Count!.Minutes)
        );
    }

    [Theory]
    [InlineData("a majority of cast", 8, 20)]
    [InlineData("a majority of cast|tie=lost", 8, 20)]
    [InlineData("15 votes", 9, 20)]
    [InlineData("a majority of cast", 9, 20, "Apparat found no clause on ties. Without a casting vote, a tied motion is lost.")]
    [InlineData("a majority of cast|tie=lost", 9, 20, "Clause 3, on ties: “tie=lost”")]
    [InlineData("9 votes", 8, null, "The quorum was not tested. The quorum is 20. Give the number present.")]
    public void A_tie_or_an_untested_quorum_gets_a_note(string rule, int no, int? present, params string[] notes) =>
        Assert.Equal(notes, Count(rule, Vote(9, no, present)).Notes);

    [Theory]
    [InlineData(8)]
    [InlineData(9, "Apparat found no clause on ties. The usual way is to vote again.")]
    public void Level_candidates_without_a_majority_get_a_note(int bo, params string[] notes) =>
        Assert.Equal(notes, Count("a majority of present", Election(9, bo)).Notes);

    [Theory]
    [InlineData("", CountVerdict.Carried, "Apparat found no clause on proxies. Check that your law allows them.")]
    [InlineData("proxies=yes", CountVerdict.Carried)]
    [InlineData("proxies=no", CountVerdict.Open, "Check the proxies against clause 3: “proxies=no”")]
    public void Proxies_are_checked_against_their_clause(string row, CountVerdict verdict, params string[] notes)
    {
        var count = Count($"10 votes|{row}", Form(Room with { Yes = 10, Weights = new(90, 40, 1) }));

        Assert.Equal(verdict, count.Verdict);
        Assert.Equal(notes, count.Notes);
    }

    [Theory]
    [InlineData("half of present", 10, "That holds if nobody else was present.")]
    [InlineData("half of present", 9)]
    [InlineData("half of cast", 10)]
    public void A_share_of_those_present_gets_a_note_if_more_may_have_come(string rule, int yes, params string[] notes) =>
        Assert.Equal(notes, Count(rule, Vote(yes, 5) with { Circumstances = [Circumstance.MoreMayHaveCome] }).Notes);

    [Theory]
    [InlineData(RuleIds.Ordinary, "")]
    [InlineData(RuleIds.Amend, " [Not confirmed: the majority.]")]
    public void A_declared_result_needs_a_confirmed_majority_unless_it_is_ordinary(string decision, string marks) =>
        Assert.Equal(
            marks,
            Plan("quorum=20", Form(Room) with { Decision = decision, Declared = new(CountVerdict.Carried, []) }).Count!.Marks
        );
}
