namespace Apparat.Tests;

/// <summary>A typed rule is taken whole, or refused.</summary>
public sealed class TypedRuleFacts
{
    [Theory]
    [InlineData("amend=two thirds of the votes cast in person@8", "in person")]
    [InlineData("amend=two thirds of those present at consecutive meetings@8", "consecutive")]
    [InlineData("amend=two thirds of those present in each class@8", "each")]
    [InlineData("amend=two thirds of those present with the consent of the Committee@8", "consent")]
    [InlineData("members_amend=two thirds of those present in each class@8", "each")]
    [InlineData("amend=two thirds of the votes cast, with at least 20 members present", "with at least 20")]
    [InlineData("amend=two thirds of the votes cast and at least 20 members present", "and at least 20")]
    [InlineData("amend=two thirds of the votes cast with no more than 5 abstentions", "with no more")]
    [InlineData("quorum=half of those present", "present")]
    [InlineData("quorum=10% of members plus 2 officers", "plus 2")]
    [InlineData("quorum=10 members or 25% of all votes, whichever is fewer", "or 25%")]
    [InlineData("request=3 branches", "branches")]
    [InlineData("seats=9 elected by secret ballot", "ballot")]
    [InlineData("elections=3 years", "3 years")]
    [InlineData("quorum=12 members and the President@4", "President")]
    [InlineData("quorum=12 members throughout the meeting@4", "throughout")]
    [InlineData("notice=14 days by registered post@6", "by registered post")]
    [InlineData("elect=the most votes and a majority of the votes cast@2", "majority")]
    [InlineData("elect=the most votes, with at least 10 votes@2", "10")]
    [InlineData("notice=no more than 30 days before the meeting@6", "no more than")]
    [InlineData("notice=within 30 days@6", "within")]
    [InlineData("amend=two thirds of the members present and a majority of the Committee@8", "Committee")]
    [InlineData("quorum=15 members and the Committee@4", "Committee")]
    [InlineData("amend=two thirds of the votes cast, excluding proxies@8", "excluding proxies")]
    public void Words_that_no_count_would_heed_are_refused(string typed, string word) =>
        Assert.Matches(
            $"^Apparat cannot (count by|use) \"[^\"]*{word}",
            Assert.Throws<ByLawException>(() => KiteClub.Unread.Confirm(typed)).Message
        );

    [Theory]
    [InlineData("amend=a two-thirds vote of the members present and voting@8", "two thirds of the votes cast")]
    [InlineData("amend=two thirds of the parishioners present@8", "two thirds of those present")]
    [InlineData("notice=21 days before the AGM@6", "at least 21 days")]
    [InlineData("notice=no later than 21 days before the date of the meeting@6", "at least 21 days")]
    [InlineData("notice=not less than 10 nor more than 60 days@6", "at least 10 days and at most 60 days")]
    [InlineData("quorum=15 paid-up members constitute a quorum@4", "15 members")]
    [InlineData("quorum=10 per cent of the current membership@4", "of the members")]
    [InlineData("quorum=15 members personally present@4", "15 members, in person")]
    [InlineData("quorum=half of the members plus one@4", "half of the members plus 1")]
    [InlineData("request=written request of 20 members@4", "20 members")]
    [InlineData("amend=two thirds of those present and voting at the AGM@8", "two thirds of the votes cast")]
    [InlineData("amend=at least 75% of all members in good standing@8", "of all members")]
    [InlineData("amend=two thirds of those present in person@8", "two thirds of those present in person")]
    [InlineData("amend=two thirds of those present in person or by proxy@8", "two thirds of those present")]
    [InlineData("amend=two thirds of the votes cast, provided the ballot is secret@8", "provided the ballot is secret")]
    [InlineData("amend=two thirds of the votes cast by secret ballot@8", "provided the vote is by secret ballot")]
    [InlineData("members_amend=two thirds of the votes cast on a show of hands@8", "provided the vote is by show of hands")]
    [InlineData("board quorum=a majority of the Committee members in office@12", "a majority of those in office")]
    [InlineData("quorum=not less than twelve (12) members entitled to vote@4", "12 members")]
    [InlineData("notice=at least 14 clear days' written notice before the meeting@6", "at least 14 clear days")]
    public void Everyday_words_for_the_same_figure_are_taken(string typed, string saved) =>
        Assert.Contains(saved, KiteClub.Unread.Confirm(typed).Answers, StringComparison.Ordinal);

    [Theory]
    [InlineData("amendment=75% of those present", "members amend: three quarters of those present")]
    [InlineData("bylaws=2/3 of those voting", "members amend: two thirds of the votes cast")]
    [InlineData("amendments=3 weeks", "annual amendments: at least 21 days")]
    [InlineData("committee quorum=5", "board quorum: 5 members")]
    [InlineData("election=first past the post", "members elect: the most votes")]
    [InlineData("quorum=everyone who turns up", "members quorum: those who are present")]
    [InlineData("amend=two thirds of the votes cast by members", "members amend: two thirds of the votes cast")]
    [InlineData("limit=no more than 2 terms", "board limit: 2 terms")]
    [InlineData("new bequest=9 votes", "members bequest: 9 votes")]
    [InlineData("loans=9 votes", "members loans: 9 votes")]
    [InlineData("quorom=9", "members quorum: 9 members")]
    [InlineData("comittee amend=two thrids of those voting", "board amend: two thirds of the votes cast")]
    [InlineData("seats=we elect 8 and the Parish appoints 1", "board seats: 8 by the Members; 1 by the Parish")]
    [InlineData("term=3 years", "board term: 3 years")]
    [InlineData("quorum=20% of the members of the Club", "members quorum: 20% of the members")]
    [InlineData("quorum=a third, rounded to the nearest whole number", "members quorum: one third of the members, rounded to the nearest")]
    [InlineData("ordinary=majority of the votes cast, counting abstentions", "members ordinary: a majority of those present")]
    [InlineData("board notice=36 hours", "board notice: at least 36 hours")]
    [InlineData("remove the chair=2/3 of present", "members remove-chair: two thirds of those present")]
    [InlineData("seats=2 by virtue of office, the members elect 7", "board seats: 2 ex officio; 7 by the Members")]
    public void A_row_is_saved_under_the_name_that_was_meant(string typed, string saved) => Assert.Equal(saved, Saved(typed));

    [Theory]
    [InlineData("amend=two thirds majority", 2, "members amend: two thirds of all members")]
    [InlineData("amend=two thirds of all members at the meeting", 1, "members amend: two thirds of those present")]
    [InlineData("amend=two thirds of the votes of the members", 2, "members amend: two thirds of all members")]
    [InlineData("quorum=for committee meetings it is three", 0, "board quorum: 3 members")]
    [InlineData("elect=the President is elected every year", 0, "chair term: 1 year")]
    [InlineData("quorum=20 at the AGM, 5 at committee", 1, "board quorum: 5 members; members quorum: 20 members")]
    [InlineData("dissolve=same as for changing the rules", 0, "members dissolve: two thirds of the votes cast")]
    [InlineData("committee meetings=4 must be there", 0, "board quorum: 4 members")]
    [InlineData("notice=30", 0, "annual notice: at least 30 days")]
    [InlineData("tie=things stay as they are", 0, "members tie: the motion is lost")]
    [InlineData("elect=the committee picks the chair", 0, "chair seats: 1 by the Committee")]
    [InlineData(
        "notice=28 days for the AGM but only 14 for an EGM",
        1,
        "annual notice: at least 28 days; special notice: at least 14 days"
    )]
    [InlineData(
        "seats=nine - 7 elected by members, 1 from the Parish and we co-opt the rest",
        0,
        "board seats: 7 by the Members; 1 by the Parish; the rest by the Committee"
    )]
    [InlineData("remove=6 votes to unseat the chairman", 1, "members remove-chair: 6 votes")]
    [InlineData("quorum=10% or 20", 1, "members quorum: 10% of the members or 20, whichever is more")]
    [InlineData("quorum=5, including two officers", 0, "members quorum: 5 members, provided they include two officers")]
    [InlineData("quorum=10% of those who vote", 0, "members quorum: 10% of the members")]
    [InlineData("ammendd=3/4 of cast@8", 0, "members amend: three quarters of the votes cast")]
    public void What_is_left_open_is_settled_by_one_choice(string typed, int choice, string saved) =>
        Assert.Equal(saved, Saved(Assert.Throws<ByLawException>(() => Saved(typed)).Choices[choice].Rule));

    [Theory]
    [InlineData("members amend: two thirds of those present and the consent of the Committee", "“and the consent of the Committee”")]
    [InlineData("members qourum: 20 members", "Did you mean “members quorum”?")]
    [InlineData("guild quorum: 20 members", "Begin its name with")]
    public void An_edited_row_that_cannot_be_used_whole_is_named(string entry, string notice)
    {
        var byLaws = KiteClub.Open(KiteClub.Text, $"rules:\n  {entry}");

        Assert.Contains(notice, Assert.Single(byLaws.Notices));
        Assert.DoesNotContain(byLaws.Index(default).Book.Meetings.SelectMany(meeting => meeting.Rows), row => row.IsConfirmed);
    }

    [Fact]
    public void Curly_quotation_marks_in_the_file_change_nothing()
    {
        var plain = KiteClub.Read.Confirm("quorum=20").Answers;
        var curly = string.Concat(plain.Split('"').Select((part, at) => at % 2 == 0 ? part : $"“{part}”"));

        var byLaws = KiteClub.Open(KiteClub.Text, curly);

        Assert.Empty(byLaws.Notices);
        Assert.Equal(KiteClub.Lines.Split('\n'), byLaws.Draft.Choices.Answers.Reading!.Lines);
        Assert.Equal("confirmed", byLaws.Line("members_quorum").Certainty);
    }

    [Fact]
    public void Every_kind_of_row_can_be_confirmed_with_or_without_a_reply()
    {
        var rows = RowKind
            .OfBodies.Where(kind => kind.Name != RuleIds.Name)
            .Select(kind => (Key: $"board {kind.Name}", kind.Examples))
            .Concat(RowKind.OfDecisions.Select(kind => (Key: $"members expel-{kind.Name}", kind.Examples)))
            .ToList();
        foreach (var start in new[] { KiteClub.Unread, KiteClub.Read })
        {
            var entries = rows.SelectMany(row =>
                new ConfirmedAnswerArgument(row.Key, row.Examples[0], "10").AddTo(start, null, default).Rules
            );
            var saved = start.Draft.Choices.Answers;
            var byLaws = KiteClub.Open(KiteClub.Text, AnswersFile.Write(saved with { Rules = saved.Rules.AddRange(entries) }));
            var confirmed = byLaws
                .Index(default)
                .Book.Rows.Where(row => row.IsConfirmed)
                .Select(row => row is PowerRow ? $"{row.Key}-by" : $"{row.Key}");

            Assert.Empty(rows.Select(row => row.Key).Except(confirmed));
            Assert.NotEmpty(byLaws.Review().Title);
        }
    }

    private static string Saved(string typed)
    {
        var rules = ConfirmedAnswerArgument.Parse(typed).AddTo(KiteClub.Unread, null, default).Rules;
        return string.Join("; ", rules.Select(rule => $"{rule.Key}: {rule.Value.Answer}"));
    }
}
