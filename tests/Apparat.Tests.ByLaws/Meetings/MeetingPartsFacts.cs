using System.Text;
using static Apparat.Tests.SmallMeeting;

namespace Apparat.Tests;

/// <summary>How typed lines are cut, how files are known and brought up to date, and which rules a person is asked for.</summary>
public sealed class MeetingPartsFacts
{
    [Theory]
    [InlineData("20-3", "20-3")]
    [InlineData("8-8, then 7-5", "8-8", "further: 7-5")]
    [InlineData("then 7", "further: 7")]
    [InlineData("amendment lost, motion carried", "amendment: amendment lost", "motion carried")]
    [InlineData("referred to the board, then to us", "referred to the board, then to us")]
    [InlineData("carried, note: then we had tea", "carried", "note: then we had tea")]
    public void A_line_is_cut_into_its_votes(string line, params string[] votes) =>
        Assert.Equal(
            votes,
            ResultLine
                .Split(line)
                .Select(vote => $"{(vote.IsFurther ? "further: " : "")}{(vote.IsAmendment ? "amendment: " : "")}{vote.Text}")
        );

    [Theory]
    [InlineData("For 12. Carried", "For 12", "Carried")]
    [InlineData("seconded by Bo and carried", "seconded by Bo", "carried")]
    [InlineData("carried,, 8", "carried", "8")]
    public void A_vote_is_cut_into_its_parts(string vote, params string[] parts) => Assert.Equal(parts, ResultLine.PartsOf(vote));

    [Theory]
    [InlineData("voted in", true)]
    [InlineData("carried 18 to 1", true)]
    [InlineData("agreed to leave the post vacant", false)]
    [InlineData("agreed for flat 3b", false)]
    [InlineData("five voted in favour", false)]
    public void Only_words_that_say_nothing_else_elect_all_who_stand(string words, bool electsAll) =>
        Assert.Equal(electsAll, DeclaredWords.Of(words).ElectsAll);

    [Fact]
    public void Votes_after_the_sixth_are_named_by_their_number()
    {
        var item = new AgendaItem { Earlier = [.. Enumerable.Repeat(new ItemVote { For = 9, Against = 9 }, 6)] };

        Assert.Equal(("Sixth vote", "Vote 7"), (VoteWording.Label(item, 6), VoteWording.Label(item, 7)));
    }

    [Theory]
    [InlineData("agm.meeting.yaml", "", true)]
    [InlineData("agm.yaml", "format: 2\nagenda:\n", true)]
    [InlineData("agm.yaml", "rules: club.md\nagenda:\n", true)]
    [InlineData("agm.txt", "agenda:\n  - motion: That we buy a mower\n", true)]
    [InlineData("rules.txt", "agenda: The Secretary draws it up.\n", false)]
    [InlineData("answers.yaml", "format: 2\nrules:\n", false)]
    [InlineData("rules.pdf", "%PDF-1.7\nformat: 2\nagenda:\n", false)]
    public void A_meeting_is_known_by_its_ending_or_its_keys(string name, string text, bool isMeeting) =>
        Assert.Equal(isMeeting, MeetingFile.IsOne(name, Encoding.UTF8.GetBytes(text)));

    [Theory]
    [InlineData("members.csv", true)]
    [InlineData("members.xlsx", true)]
    [InlineData("members.html", true)]
    [InlineData("rules.md", false)]
    public void A_list_of_members_is_a_table_or_a_page(string name, bool mayBeList) => Assert.Equal(mayBeList, FileKinds.MayBeList(name));

    [Fact]
    public void A_file_keeps_what_could_be_taken_for_figures_or_comments()
    {
        var item = new AgendaItem
        {
            Title = "Steward of berth #4",
            Kind = ItemKind.Election,
            Note = "*Hall* closes at nine",
            Earlier = [new(), new() { Exceptions = [new("postal", true), new("amend-a", false)] }],
            Vote = new() { Candidates = [new("Flat 10"), new("Flat 9"), new("Ada"), new("Bo", 3)] },
        };

        var text = MeetingFile.Write(new() { Items = [item] }, "Annual meeting");

        Golden.Holds(text[text.IndexOf("agenda:", StringComparison.Ordinal)..], "tests", "Cases", "meeting", "quoted-agenda.txt");
    }

    [Theory]
    [InlineData(
        "ordinary",
        "two thirds; quorum 10 members",
        "",
        "ordinary: two thirds, clause 6, True",
        "quorum: 10 members, clause 3, True"
    )]
    [InlineData(
        "amend",
        "half; quorum 20 members",
        "[Not confirmed: the quorum.]",
        "amend: half, clause 6, True",
        "amend-quorum: 20 members, clause 3, False"
    )]
    [InlineData("elect", "quorum 10 members", "", "quorum: 10 members, clause 3, True")]
    public void Format_1_gets_the_rules_of_its_day_from_its_votes(string decision, string rule, string marks, params string[] kept)
    {
        var recorded = new RecordedResult
        {
            Rule = rule,
            Clauses = "clause 6 and clause 3",
            Marks = marks,
        };

        var rules = Upgraded(new() { Decision = decision, Recorded = recorded }).RulesOfTheDay.Rules;

        Assert.Equal(kept, rules.Reverse().Select(one => $"{one.Id}: {one.Words}, {one.Clauses}, {one.IsConfirmed}"));
        Assert.All(rules, one => Assert.True(one.IsUsed));
    }

    [Fact]
    public void In_format_1_a_tied_motion_was_one_without_a_casting_vote()
    {
        var recorded = new RecordedResult { Result = "Lost 14-14", Sentences = "The motion was lost. A quorum was present (clause 2)." };

        var vote = Upgraded(
            new()
            {
                Declared = "tied",
                For = 14,
                Against = 14,
                Recorded = recorded,
            }
        )[1].Vote;

        Assert.Equal((null, ItemVote.NoCastingVote), (vote.Declared, vote.CastingVote));
        Assert.Equal(recorded with { Sentences = "The motion was lost.", HadQuorum = true, Proposed = CountVerdict.Lost }, vote.Recorded);
    }

    [Theory]
    [InlineData(null, false, false, "", "")]
    [InlineData(null, true, false, "", "notice")]
    [InlineData(null, false, true, "", "notice quorum")]
    [InlineData(11, false, false, "", "ordinary quorum")]
    [InlineData(11, false, false, "quorum", "ordinary")]
    public void Only_the_rules_in_use_are_asked_for(int? yes, bool isSent, bool writesDates, string skipped, string ids)
    {
        var confirmed = Rules("quorum=20|ordinary=a majority of cast|notice=14 days");
        var read = confirmed with { Rows = [.. confirmed.Rows.Select(row => row with { Certainty = Certainty.PleaseCheck })] };
        var form = (yes is null ? Form(new()) : Vote(yes, 9)) with { Day = new(2027, 4, 20), Sent = isSent ? new(2027, 4, 1) : null };

        Assert.Equal(ids, Asked(read));
        Assert.Matches(@"^(\w+-also ?)*$", Asked(confirmed));
        Assert.Equal("", Asked(confirmed.WithEach(row => row with { NeedsNothingElse = true })));

        string Asked(ResolvedMeetingRules rules) =>
            string.Join(
                ' ',
                RulesInUse
                    .Ask(new("rules.md", [], false, null, rules), form, writesDates, new HashSet<string> { skipped })
                    .Select(one => one.Id)
            );
    }

    private static MeetingRecord Upgraded(ItemVote vote) => FirstMeetingFormat.Upgrade(new() { Items = [new() { Vote = vote }] });
}
