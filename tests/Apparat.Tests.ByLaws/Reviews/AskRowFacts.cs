namespace Apparat.Tests;

/// <summary>A yes takes a row without a condition, and no rule is drawn from words that deny it.</summary>
public sealed class AskRowFacts
{
    private const string MayExpel = "Can the Board expel a member?";
    private const string MayRemove = "Can the Board remove a director?";
    private const string HasCastingVote = "Does the chair get a casting vote?";
    private const string MayUseProxy = "Can I vote by proxy?";
    private const string Expels = "DECISION expel = expel a member\nby: board [5]\n";
    private const string Removes = "DECISION remove = remove a director\nby: board [5]\nfree: yes [5]\n";
    private const string Confirmed = "filled: 9 by chair, confirmed by members [3]";
    private const string FirstPeriod = "filled: all by members [3]\nfilled (until the weir is built): all by chair [5]";

    [Theory]
    [InlineData(Expels + "free: yes [5]", MayExpel, "yes", "Yes, that fits clause 5. The Board can expel a member (clause 5).")]
    [InlineData(Expels + "free: no [5]", MayExpel, null, "cannot be used at will")]
    [InlineData(Expels + "free: no [5]\nnote: only for arrears [5]", "Can the Board expel a paid-up member?", null, "Only for arrears")]
    [InlineData(Expels + "free: yes [5]\nneeds: members [5]", MayExpel, null, "must agree")]
    [InlineData(Expels + "free: yes [5]", "Can a director expel a member?", null, "The Board can expel a member")]
    [InlineData(Expels + "free: yes [5]", "Can the Chair expel a member?", "no", "only to others. The Board can expel a member")]
    [InlineData(Removes, MayRemove, "yes", "The Board can remove one of its own")]
    [InlineData(Removes + "of: chair [5]", MayRemove, null, "Only for the seats filled by the Chair")]
    [InlineData(Removes + "on: chair [5]", MayRemove, null, "comes closest")]
    [InlineData(Removes + "at: annual [5]", MayRemove, null, "only at the annual meeting")]
    [InlineData(
        "DECISION vacancy = fill a vacancy\nby: board [5]\nfree: yes [5]",
        "Can the Board fill a vacancy on the Board?",
        "yes",
        "fill its own vacancies"
    )]
    [InlineData(
        "DECISION admit = admit\nby: board [5]\nfree: yes [5]",
        "Can the Board admit a member?",
        "yes",
        "admit or refuse new members"
    )]
    [InlineData(
        "DECISION amend = amend\nby: board [5]\nvote: majority of cast [5]\nfree: yes [5]",
        "Can the Board amend the rules?",
        "yes",
        "change the rules"
    )]
    [InlineData(Confirmed, "Who elects the Board?", null, "9 by the Chair, confirmed by the members")]
    [InlineData(Confirmed, "Can the Chair appoint the directors?", null, "confirmed by the members")]
    [InlineData(FirstPeriod, "Do the members elect the Board?", null, "until the weir is built: the Chair")]
    [InlineData("term: 3 years [3]", "How many years is a director's term?", "3", "3 years")]
    [InlineData("limit: 2 [5]", "Can a director stand for a third term?", null, "2 terms")]
    [InlineData("tie: fails [5]", HasCastingVote, "no", "the motion is lost")]
    [InlineData("tie: casting [4]\nunless (tie): Is this an election? [5]", HasCastingVote, null, "Is this an election?")]
    public void A_given_row_is_shown_with_its_conditions(string rows, string question, string? verdict, string words)
    {
        var unread = KiteClub.Open(Rowers.Text("Herons nest below the weir."));
        var reply = $"BODY members = Members [1]\nBODY chair = Chair [4]\nBODY board = Board [2]\nvote: majority of cast [2]\n{rows}";

        var answer = unread.WithReply(KiteClub.ReplyTo(unread.Request, reply)).Ask(question);

        Assert.Contains(words, answer.Text, StringComparison.Ordinal);
        Assert.Equal(verdict, answer.Verdict);
    }

    [Theory]
    [InlineData(
        MayExpel,
        null,
        "The Board may expel a member.",
        "Oars are kept dry.",
        "Nobody loses their place until a general meeting has agreed."
    )]
    [InlineData(HasCastingVote, null, "In a tie the Chair has a casting vote, but the Treasurer has no second vote.")]
    [InlineData(HasCastingVote, null, "In a tie the Chair has a casting vote, and if the Chair declines to use it the motion is lost.")]
    [InlineData(MayUseProxy, null, "Junior members may not vote by proxy.")]
    [InlineData("Can we amend the rules to allow proxies?", null, "Members may not vote by proxy.")]
    [InlineData(MayExpel, null, "The Board may expel a member whose dues are a year overdue.")]
    [InlineData(MayExpel, null, "The Board may expel a member. The members must ratify that.")]
    [InlineData(MayExpel, null, "The Board may expel a member.", "Oars are kept dry.", "Clause 5 is suspended until 2040.")]
    [InlineData(MayRemove, null, "The Board may remove a director appointed by the Board.")]
    [InlineData(HasCastingVote, "yes", "The Chair has a casting vote.")]
    [InlineData(HasCastingVote, "no", "The Chair shall not be entitled to a second or casting vote.")]
    [InlineData(HasCastingVote, null, "Under no circumstances may the Chair use a casting vote.")]
    [InlineData(HasCastingVote, null, "The Chair forgoes a casting vote.")]
    [InlineData(HasCastingVote, null, "The Chair has no vote but a casting vote.")]
    [InlineData(HasCastingVote, null, "The Treasurer has a casting vote.")]
    [InlineData(MayUseProxy, "yes", "A member may vote by proxy.")]
    [InlineData(MayUseProxy, "no", "Members may not vote by proxy.")]
    [InlineData(MayUseProxy, null, "A member living abroad may vote by proxy.")]
    public void Without_a_reply_only_a_sentence_that_says_nothing_else_gives_a_yes(
        string question,
        string? verdict,
        params string[] clauses
    )
    {
        var answer = Ask(question, clauses);

        Assert.Equal((verdict, clauses[0]), (answer.Counted, answer.Clauses[0].Quote));
    }

    [Fact]
    public void A_power_that_is_only_for_arrears_is_limited_for_every_command()
    {
        var draft = Rowers.Confirmed(
            KiteClub.Open(Rowers.Text("The Board may expel a member only for arrears.")).Draft,
            "expelled_by",
            "board",
            "5"
        );

        Assert.True(draft.Page.Rulebook.LimitsOf(draft.Page.Rulebook.Powers(RuleIds.Expel).Single()).IsLimited);
        Assert.NotEmpty(draft.Page["expelled_by"].Answer.Limits);
        Assert.DoesNotContain(Rowers.Linted(draft).Review!.Top, point => point.Rule == "CAP003");
    }

    [Fact]
    public void To_confirm_who_has_a_power_does_not_free_it()
    {
        var unread = KiteClub.Open(Rowers.Text("The Board may expel a member in their first year."));
        var draft = Rowers.Confirmed(unread.Draft, "expelled_by", "board", "5");

        Assert.Null(Answerers.For(draft).Answer(MemberQuestions.Read(draft.Reading, MayExpel)).Verdict);
    }

    [Fact]
    public void A_sentence_that_only_mentions_a_quorate_body_sets_no_quorum() =>
        Assert.Equal(
            "With 40 present, you reach the number in clause 5, which is 25.",
            Ask(
                "We have 700 members and 40 came to the EGM. Were we quorate?",
                "The quorum at a general meeting is 25 members.",
                "A quorate committee may decide, by simple majority, to call an EGM."
            ).Text
        );

    [Theory]
    [InlineData("A motion", "A resolution needs a majority of all the members, and a majority of those voting is not enough.")]
    [InlineData("A motion", "All members must be counted, and a majority of the votes cast shall not suffice.")]
    [InlineData("An amendment", "These by-laws may be amended by a majority of all members, not merely a majority of those voting.")]
    public void A_majority_that_is_denied_is_quoted_and_never_counted_by(string motion, string clause)
    {
        var byLaws = KiteClub.Open(Rowers.Text("Questions at a general meeting are decided by a majority of the votes cast.", clause));

        var answer = byLaws.Ask($"We have 90 members. {motion} got 40 for and 10 against. Did it pass?");

        Assert.Null(answer.Verdict);
        Assert.Contains(answer.Clauses, quoted => quoted.Quote == clause);
        Assert.DoesNotContain(
            byLaws.Draft.Page.Rulebook.Meetings.SelectMany(meeting => meeting.Rows).SelectMany(row => row.Rivals.Add(row)),
            row => row.HasFigure && row.Sources.Any(source => source.Quote == clause)
        );
    }

    private static RuleAnswer Ask(string question, params string[] clauses) => KiteClub.Open(Rowers.Text(clauses)).Ask(question);
}
