namespace Apparat.Tests;

/// <summary>Rows that are neither a head count nor a period.</summary>
public sealed class SettingFacts
{
    private static readonly ByLawDocument Kites = KiteClub.Unread.Confirm("ordinary=a majority of the votes cast@7").Confirm("quorum=12@4");

    [Theory]
    [InlineData("lost", "the motion is lost")]
    [InlineData("casting vote", "a casting vote decides")]
    [InlineData("lot", "a lot decides")]
    public void Each_outcome_is_saved_and_read_back_with_its_clause(string typed, string words)
    {
        var reopened = KiteClub.Open(KiteClub.Text, Kites.Confirm($"tie={typed}@11").Answers);
        var shown = Assert.Single(reopened.Meeting(new(MeetingKind.Annual, new(), [])).Settings);

        Assert.Equal(("tie", words, true), (shown.Id, shown.Words, shown.IsConfirmed));
        Assert.Equal("clause 11", Assert.Single(shown.Clauses).Citation);
    }

    [Theory]
    [InlineData("tie=perhaps@11", "\"lost\" or \"casting vote\"")]
    [InlineData("tie=lost@99", "Give its number")]
    public void A_refusal_says_what_to_type(string typed, string repair) =>
        Assert.Contains(repair, Assert.Throws<ByLawException>(() => Kites.Confirm(typed)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("tie=lost@7", null, CountVerdict.Lost)]
    [InlineData("tie=lost@7", true, CountVerdict.Open)]
    [InlineData("tie=motion fails@7", false, CountVerdict.Open)]
    [InlineData("tie=the chair has no casting vote@7", null, CountVerdict.Lost)]
    [InlineData("tie=chair has a second or casting vote@11", true, CountVerdict.Carried)]
    [InlineData("tie=casting vote@11", null, CountVerdict.Tied)]
    [InlineData("tie=casting vote@11", true, CountVerdict.Carried)]
    [InlineData("special tie=lost@7", null, CountVerdict.Tied)]
    [InlineData("board tie=lost@7", null, CountVerdict.Tied)]
    public void A_confirmed_rule_on_ties_decides_a_level_vote(string rule, bool? castingVote, CountVerdict verdict)
    {
        MeetingTally level = new()
        {
            Members = 80,
            Present = 20,
            Yes = 10,
            No = 10,
        };

        var count = Kites.Confirm(rule).Meeting(new(MeetingKind.Annual, level, [], Decision: "ordinary", CastingVote: castingVote)).Count!;

        Assert.Equal(verdict, count.Verdict);
    }

    [Fact]
    public void A_majority_that_a_tie_meets_gives_no_verdict_against_the_rule_on_ties() =>
        Assert.Equal(
            CountVerdict.Open,
            Kites
                .Confirm("tie=lost@7")
                .Confirm("ordinary=at least half of the votes cast@7")
                .Count(MeetingKind.Annual, "ordinary", 20, 10, 10)
                .Verdict
        );

    [Theory]
    [InlineData("The Club promotes racial equality.", false)]
    [InlineData("On an equality of votes the Chair decides.", true)]
    public void Only_an_equality_of_votes_is_a_tie(string sentence, bool isQuoted)
    {
        var byLaws = KiteClub.Open(Rowers.Text(sentence));

        Assert.Equal(isQuoted, byLaws.Meeting(new(MeetingKind.Annual, new(), [])).OnTies.Contains(sentence, StringComparison.Ordinal));
    }

    [Fact]
    public void None_takes_away_a_sentence_that_was_misread_as_the_rule_on_ties()
    {
        MeetingForm blank = new(MeetingKind.Annual, new(), []);

        Assert.Contains("casting vote, but not", Kites.Meeting(blank).OnTies, StringComparison.Ordinal);
        Assert.DoesNotContain("casting vote, but not", Kites.Confirm("tie=none").Meeting(blank).OnTies, StringComparison.Ordinal);
    }

    [Fact]
    public void A_decision_that_a_user_has_called_tie_stays_a_decision()
    {
        var byLaws = KiteClub.Open(
            KiteClub.Text,
            Kites
                .Confirm("new members knot=two thirds of those present@8")
                .Answers.Replace("members knot", "members tie", StringComparison.Ordinal)
        );

        Assert.Equal(14, byLaws.Count(MeetingKind.Annual, "tie", present: 21, yes: 15, no: 6).Needed);
    }
}
