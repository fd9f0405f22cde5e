using System.Collections.Concurrent;
using System.Text;

namespace Apparat.Tests;

/// <summary>One item of a meeting to which 30 of 60 members come: what is typed, what the minutes say, and what Apparat objects.</summary>
public sealed class DeclarationFacts
{
    private const string Election = "Elect a Treasurer: Ada Lee, Bo";
    private const string Motion = "That we buy a mower";
    private const string MostVotes = "The candidate with the most votes is elected.";
    private const string Ranked = "Officers shall be elected by single transferable vote.";
    private const string AllRules = "quorum|ordinary|amend|elect|dissolve";

    private static readonly ConcurrentDictionary<(string, string), PreparedMeeting> Prepared = [];

    [Theory]
    [InlineData(Election, "Ada 9, Bo 8, none of these 13", "Nobody was elected. The place stays open.")]
    [InlineData("Elect a Chair", "Ada 10, Re-open nominations 20", "Nobody was elected.")]
    [InlineData("Elect a Chair: Ada", "Ada 10, against 20", "Nobody was elected.")]
    [InlineData("Elect a Chair", "Ada 10, Ron 20", "Ron was elected.")]
    [InlineData("Elect a Chair: Ada", "8-1", "Ada was elected, with 8 for and 1 against.")]
    [InlineData("Elect a Chair: Ada", "1-8", "Ada was not elected, with 1 for and 8 against.")]
    [InlineData("Elect Stewards (3): Al, Bo, Cy, Di", "8 6 4 2", "Al, Bo and Cy were elected.")]
    [InlineData(Election, "15-15, Bo by casting vote", "on a casting vote. Bo was elected.")]
    [InlineData(Election, "14 13, abstain 1, spoilt 2", "with 1 abstaining and 2 blank or spoilt")]
    [InlineData(Motion, "24 in favour, none against", "was carried, with 24 for and 0 against")]
    [InlineData(Motion, "14-14, no casting vote", "was lost")]
    [InlineData(Motion, "12-1, present 9, postal 4, postal=yes, decision ordinary", "was carried")]
    [InlineData(Motion, "25-2, by show of hands", "with 25 for and 2 against. The vote was taken by show of hands.")]
    [InlineData("That we buy a new mower for the junior section", "17-13, decision ordinary", "was carried")]
    [InlineData("Add a new section 4", "13-17", "was lost")]
    public void Figures_alone_get_a_result(string item, string result, string expected) =>
        Assert.Contains(expected, Unmarked(Hold(item, result)));

    [Theory]
    [InlineData(Motion, "carried, 2 against", "The motion was carried, with 2 against.")]
    [InlineData(Motion, "Carried as amended", "The motion was carried as amended.")]
    [InlineData(Motion, "lost unanimously", "The motion was lost unanimously.")]
    [InlineData(Motion, "carried by 17 votes to 13", "The motion was carried, with 17 for and 13 against.")]
    [InlineData(Motion, "motion carried (20-3-1)", "The motion was carried, with 20 for, 3 against and 1 abstaining.")]
    [InlineData(Motion, "14-14, carried on the chair's casting vote", "carried on the chair's casting vote, with 14 for")]
    [InlineData(Motion, "14-14, lost", "The motion was lost, with 14 for and 14 against.")]
    [InlineData(Motion, "referred to the committee, then to the council", "The motion was referred to the committee, then to the council.")]
    [InlineData(Motion, "withdrawn", "The motion was withdrawn.")]
    [InlineData(Motion, "not seconded", "Not seconded.")]
    [InlineData(Motion, "the room would not have it, 5-20", "The room would not have it. The votes were 5 for and 20 against.")]
    [InlineData("Dissolve the Society", "agreed, all votes 56, votes present 40, postal 2", "Agreed.")]
    [InlineData(Motion, "passed, 20 Yea, 3 Nay", "The motion was passed, with 20 for and 3 against.")]
    [InlineData(Motion, "Ada Lee moved, Bo seconded, carried", "Moved by Ada Lee, seconded by Bo.")]
    [InlineData(Motion, "a motion to table was moved", "mower\nA motion to table was moved.")]
    [InlineData(Motion, "result: Tabled, moved by Ada, seconded by Bo", "mower\nThe motion was tabled, moved by Ada, seconded by Bo.")]
    [InlineData("Resignations", "note: Ada has resigned", "1. Resignations\nAda has resigned.\n\n")]
    [InlineData("Chair's report (given by Ada)", "", "(given by Ada)\n\n")]
    [InlineData("Elect a Chair: Ada, RON", "Ada elected, 15-0-2", "Ada was elected, with 15 for, 0 against and 2 abstaining.")]
    [InlineData("Elect a Chair: Ada", "Ada 23, Bo 1, candidates Ada and Bo", "Ada 23 and Bo 1. Ada was elected.")]
    [InlineData(Motion, "Passes", "mower\nThe motion passes.")]
    [InlineData("Elect a Chair: Ada & Bo", "unopposed", "Ada & Bo were elected unopposed.")]
    [InlineData("Tech Fair Chair Elections: Ada, Bo", "Bo", "Election of Tech Fair Chair\nThe candidates were Ada and Bo. Bo was elected.")]
    [InlineData("Tellers", "Ada Lee and Bo appointed as tellers", "Ada Lee and Bo were appointed as tellers.")]
    [InlineData("Announcements", "note: Sign up at https://example.org/a1", "example.org/a1\n")]
    [InlineData("Elect a Chair", "Not elected", "Chair\nNot elected.")]
    [InlineData("Auditors", "Auditors appointed", "\nAuditors appointed.")]
    [InlineData(Motion, "5 voted in favour, lost", "5 voted in favour, lost.")]
    [InlineData("Postpone the board election", "agreed", "1. Postpone the board election\nAgreed.")]
    [InlineData("Amendment to budget: add £500", "13-10, carried", "with 13 for")]
    [InlineData("Budget", "approved for 2027-28", "Approved for 2027-28.")]
    [InlineData("Report", "noted, note: All is well", "1. Report\nAll is well.\n\n")]
    [InlineData("Treasurer's report", "note: All is well", "1. Treasurer's report\nAll is well.\n\n")]
    [InlineData("Elect a Treasurer", "no candidate", "No candidate.")]
    [InlineData("Elect a Treasurer", "vacant", "Vacant.")]
    [InlineData("Elect a Chair: Ada", "by acclamation", "Ada was elected by acclamation.")]
    [InlineData("Elect a Chair", "Ada elected", "Ada was elected.")]
    [InlineData("Elect a Chair", "Ada Lee re-elected unopposed", "Ada Lee was re-elected unopposed.")]
    [InlineData("Elect a Chair: Flat 3=", "unopposed", "Flat 3 was elected")]
    [InlineData("Elect 3 trustees: Ada, Bo", "unopposed", "Ada and Bo were elected unopposed. One place stays open.")]
    [InlineData(
        "Elect the Committee: Al, Bo, Cy",
        "elected en bloc, 18-1",
        "Al, Bo and Cy were elected en bloc, with 18 for and 1 against."
    )]
    [InlineData(Election, "Bo withdrew, Ada elected unopposed", "Bo withdrew. Ada Lee was elected unopposed.")]
    [InlineData(Election, "Bo voted in by acclamation", "Bo was voted in by acclamation.")]
    [InlineData("Old Business", "", "1. Old Business\n\n")]
    [InlineData(Election, "Ada (12 votes), Bo (7 votes), Ada declared elected", "Bo 7. Ada Lee was elected.")]
    [InlineData(Election, "Bo", "Bo was elected.")]
    [InlineData(
        "Elect a Treasurer: Ada",
        "agreed to leave the post vacant",
        "Treasurer\nThe only candidate was Ada. Agreed to leave the post vacant."
    )]
    [InlineData("Elect a Chair", "Ada stood down, Bo elected", "Chair\nAda stood down. Bo was elected.")]
    [InlineData("Elect 2 trustees: Ada, Bo", "carried 18-1", "Ada and Bo were elected, with 18 for and 1 against.")]
    [InlineData(Motion, "motion tabled", "mower\nThe motion was tabled.")]
    [InlineData(Motion, "rejected by 12 votes to 5", "The motion was rejected by 12 votes to 5.")]
    [InlineData(Motion, "nobody against, carried 20-0", "Nobody against, carried, with 20 for")]
    [InlineData(Motion, "adopted 2027-28", "was adopted 2027-28.")]
    [InlineData(Motion, "result: carried by 17 votes to 13", "The motion was carried by 17 votes to 13.\n")]
    [InlineData("Elect a President: Jo", "Jo was elected President for two years", "Jo was elected President for two years.")]
    [InlineData(Motion, "CARRIED (For: 18, Against: 1, Abstain: 1)", "was CARRIED, with 18 for, 1 against and 1 abstaining.")]
    [InlineData(Motion, "For 12, Against 3, Abstentions 2. Carried", "was carried, with 12 for, 3 against and 2 abstaining.")]
    [InlineData(Motion, "moved by Ann, seconded by Bo and carried", "seconded by Bo.\nThe motion was carried.")]
    [InlineData(Election, "12 14, none of these 3, Ada elected, counted by ranked ballot", "Ada Lee was elected")]
    [InlineData("Elect 3 auditors: Di, Ed, Flo, Gus", "Di, Ed and Flo elected, nominated by Bo", "Di, Ed and Flo were elected")]
    [InlineData(Election, "Ada elected, counted by STV, ballots 25", "The 25 ballots were counted by STV")]
    public void A_declaration_is_minuted_in_its_own_words(string item, string result, string expected)
    {
        var meeting = Hold(item, result);

        Assert.Contains(expected, Unmarked(meeting));
        Assert.Empty(meeting.OpenObjections);
    }

    [Theory]
    [InlineData(
        "Amend rule 2",
        "11-8, carried",
        "You recorded “carried”. As a change of the rules it needed 20 votes, and had 11 (clause 5)."
    )]
    [InlineData("That the quorum be reduced to five", "carried, 11 against", "it needed 20 votes, and had at most 19")]
    [InlineData("Amendment: Make it harder to dissolve", "passed, 13-10", "As a change of the rules")]
    [InlineData("Dissolve the Society", "agreed", "it needed 45 votes, and had at most 30")]
    [InlineData(
        "Dissolve the Society",
        "agreed, all votes 56, votes present 40, postal 2, abstain 1",
        "it needed 42 votes, and had at most 41"
    )]
    [InlineData(Motion, "20-10, lost", "As an ordinary motion it needed 16 votes, and had 20")]
    [InlineData(Motion, "5-25, carried, counted by the tellers", "it needed 16 votes, and had 5")]
    [InlineData(Motion, "noted and approved, 5-20", "and had 5")]
    [InlineData(Motion, "referred to the committee, 5-20", "But 20 voted against")]
    [InlineData(Motion, "20-3, result: carried unanimously", "But 3 voted against.")]
    [InlineData(Motion, "acknowledged and approved, 5-20", "and had 5")]
    [InlineData(Motion, "20-2, unanimous", "But 2 voted against.")]
    [InlineData(Motion, "14-14, carried", "no casting vote is recorded")]
    [InlineData(Motion, "agreed, present 9", "There was no quorum. The quorum is 10 members, and there were 9 of 60 members (clause 2).")]
    [InlineData(Motion, "25-9, carried", "only 30 took part")]
    [InlineData(Election, "unopposed", "2 candidates cannot all be elected")]
    [InlineData(Election, "Adda elected", "Adda is not among the candidates")]
    [InlineData(Election, "16 14, Bo elected", "Ada Lee had 16 votes, and Bo 14")]
    [InlineData(Election, "5 20, Ada elected, counted by the tellers", "Bo had 20 votes, and Ada Lee 5")]
    [InlineData(Election, "16 14, Bo elected, to applause", "Ada Lee had 16 votes")]
    [InlineData(Election, "16 14, vacant", "The count gives: Ada Lee is elected")]
    public void A_declaration_that_the_rules_contradict_stays_and_gets_an_objection(string item, string result, string expected)
    {
        var meeting = Hold(item, result);

        Assert.Contains(expected, Assert.Single(meeting.OpenObjections).Text);
        Assert.Null(meeting[1].Vote.Recorded!.Proposed);
    }

    [Theory]
    [InlineData(Election, "16 for, 14 against", "2 candidates cannot all be elected")]
    [InlineData("Elect 2 auditors: Al, Bo, Cy", "20 12 11, then Bo 8, Cy 12", "How many places")]
    [InlineData(Election, "Ada 16", "Give the votes for Bo")]
    [InlineData(Motion, "12-1, present 9, postal 4", "Do postal votes count towards the quorum?")]
    [InlineData(Motion, "25-9", "only 30 took part")]
    [InlineData(Motion, "1.200-3", "Is 1.200 a part of a vote?")]
    [InlineData("Election of the Auditors: Di, Ed, Flo", "12 9 7", "How many places")]
    [InlineData("Elect a Steward: Di, Ed, Flo", "22 19 7", "How many places were to be filled? There are more votes than voters.")]
    public void Figures_that_leave_something_open_get_a_question(string item, string result, string expected) =>
        Assert.Contains(expected, ObstacleIn(Hold(item, result), Rules()));

    [Theory]
    [InlineData(Motion, "20-2, seconded by Bo present 25", "Put a comma before \"present 25\"")]
    [InlineData(Election, "Ada 16, Lee 3, Bo 10", "a second total")]
    public void Figures_that_could_be_misread_are_refused(string item, string result, string expected) =>
        Assert.Contains(expected, Assert.Throws<ByLawException>(() => Hold(item, result)).Message);

    [Theory]
    [InlineData(
        Election,
        "8-8|6-6|postponed",
        "First ballot. The votes were: Ada Lee 8 and Bo 8.\nSecond ballot. The votes were: Ada Lee 6 and Bo 6.\nThe candidates were Ada Lee and Bo. The election was postponed."
    )]
    [InlineData(Election, "8-8, then 7-5", "Bo 8.\nSecond ballot. The votes were: Ada Lee 7 and Bo 5. Ada Lee was elected.")]
    [InlineData("Elect a Chair: Al, Bo, Cy", "9 9 3|Bo 12, Al 9", "Cy 3.\nSecond ballot. The votes were: Bo 12 and Al 9. Bo was elected.")]
    [InlineData(
        "Elect 2 auditors: Al, Bo, Cy",
        "20 9 9|Bo 8, Cy 12",
        "Al was elected. Bo and Cy were tied. A candidate needed the most votes.\nSecond ballot. The votes were: Cy 12 and Bo 8. Cy was elected."
    )]
    [InlineData(
        "Amend rule 2",
        "amendment to say nine: 16-14, moved by Ed|carried as amended",
        "Amendment to say nine. Moved by Ed.\nThe amendment was carried, with 16 for"
    )]
    [InlineData(
        Motion,
        "amendment lost 5-12, motion carried 15-2",
        "The amendment was lost, with 5 for and 12 against.\nThe motion was carried, with 15 for"
    )]
    [InlineData("Elect 2 auditors: Al, Bo, Cy", "Al elected, then Bo 8, Cy 12", "Bo 8. Cy was elected.")]
    [InlineData(Motion, "amendment lost, then amendment lost, then carried", "The amendment was lost.\nThe amendment was lost.\n")]
    public void An_item_keeps_each_of_its_votes(string item, string results, string expected) =>
        Assert.Contains(expected, Unmarked(Hold(item, results)));

    [Theory]
    [InlineData(
        "That the wording of the rules be tidied",
        "17-13",
        "[Not settled: the kind of motion. As a change of the rules it may have been lost.]"
    )]
    [InlineData("That a working group review the by-laws and propose changes", "17-13", "was carried")]
    [InlineData("Adopt a new rule on dogs", "17-13", "[Not settled: the kind of motion. As an ordinary motion it may have been carried.]")]
    public void A_guessed_kind_that_turns_the_result_marks_it_until_it_is_declared_or_answered(string item, string result, string expected)
    {
        Assert.Contains(expected, MinutesWriter.Write(Hold(item, result)).Text);
        Assert.Contains("[Not settled", MinutesWriter.Write(Hold(item, result)).Text);
        Unmarked(Hold(item, $"{result}, decision ordinary"));
        Unmarked(Hold(item, $"{result}, carried"));
    }

    [Theory]
    [InlineData("28-2, present 31")]
    [InlineData("28-2")]
    [InlineData("20-11, present 31, decision ordinary")]
    public void A_rule_that_nobody_confirmed_marks_any_result(string result) =>
        Assert.Equal(
            "[Not confirmed: the majority and the quorum.]",
            Hold(Motion, result, Rules(confirmed: "")).Votes.Single().Recorded!.Marks
        );

    [Theory]
    [InlineData("elect=the most votes", "another way to count")]
    [InlineData("elect=single transferable vote", "counted elsewhere. Name its winners.")]
    public void First_choices_elect_nobody_under_a_ranked_ballot(string confirmed, string question)
    {
        const string Item = "Elect a Chair: Ann, Bob, Cat";
        var rules = Rules(Ranked, $"quorum|{confirmed}");

        Assert.Contains(question, ObstacleIn(Hold(Item, "12 10 8", rules), rules));
        Assert.Contains("Ann was elected", Unmarked(Hold(Item, "16 10 4", rules)));
        Assert.Empty(Hold(Item, "12 10 8, Bob elected", rules).OpenObjections);
    }

    [Fact]
    public void Ron_is_no_person_where_the_rules_speak_of_reopening_nominations()
    {
        var rules = Rules($"{MostVotes} Every ballot paper lists Ron (re-open nominations).");

        Assert.Contains("Nobody was elected", Unmarked(Hold("Elect a Chair", "Ada 10, Ron 20", rules)));
    }

    [Theory]
    [InlineData("Rules of the Weir Rowers", "Weir Rowers")]
    [InlineData("Rules of the Institute for Corporate Governance", "Institute for Corporate Governance")]
    [InlineData("Name of Association", null)]
    [InlineData("Community Interest Company Limited by Guarantee", null)]
    [InlineData("This document details the operation of the Lab.", null)]
    public void Only_a_name_is_taken_from_the_title_of_the_rules(string title, string? name) =>
        Assert.Equal(name, OrganisationName.In(title));

    [Fact]
    public void Guests_who_are_counted_late_were_there_from_the_start()
    {
        var late = new MeetingEdit(MeetingAction.Set, Fields: new() { ["guests"] = "4", ["title"] = "general meeting" });

        var minutes = Unmarked(new MeetingClerk(_ => Rules()).Apply(Hold(Motion, "carried"), late));

        Assert.Matches("(?s)^Minutes of the general meeting.*Present: 26 of 60 members, 4 guests", minutes);
        Assert.DoesNotContain("Now present", minutes);
    }

    [Theory]
    [InlineData("Expel Bo")]
    [InlineData("New business: motion to buy a mower")]
    public void A_note_is_no_result_of_a_motion(string item) =>
        Assert.Contains("[No result is recorded.]", MinutesWriter.Write(Hold(item, "note: Bo spoke")).Text);

    [Fact]
    public void Figures_take_the_place_of_those_that_were_not_understood()
    {
        var meeting = Changed(Hold("Elect 2 auditors: Al, Bo", "Al 20-1, Bo 19-2"), new(MeetingAction.Change, 1, Text: "Al 20, Bo 19"));

        Assert.Contains("auditors\nThe votes were: Al 20 and Bo 19. Al and Bo were elected.", Unmarked(meeting));
    }

    [Fact]
    public void Words_that_name_another_winner_correct_the_one_who_was_picked()
    {
        var meeting = Changed(Hold(Election, "Bo"), new(MeetingAction.Change, 1, new() { ["result"] = "Ada Lee elected" }));

        Assert.Contains("Treasurer\nThe candidates were Ada Lee and Bo. Ada Lee was elected.\n", Unmarked(meeting));
    }

    [Fact]
    public void A_quorum_that_must_exceed_half_is_not_met_by_half()
    {
        var rules = ByLawDocument.Of(
            Rowers.Read(
                "The minimum number of members required to exceed 50% of the total membership shall be a quorum at a general meeting."
            ),
            Rowers.NoChoices
        );

        Assert.Contains("a majority", rules.Book.Meeting(BodyIds.Members).Quorum.Words, StringComparison.Ordinal);
    }

    private static PreparedMeeting Rules(string onElections = MostVotes, string confirmed = AllRules) =>
        Prepared.GetOrAdd((onElections, confirmed), _ =>
        {
            var text = AgendaFacts.Case("rules.md").Replace(MostVotes, onElections, StringComparison.Ordinal);
            var read = ByLawDocument.Of(Import.Read(Encoding.UTF8.GetBytes(text), "rules.md"), Rowers.NoChoices);
            var ids = confirmed.Split('|', StringSplitOptions.RemoveEmptyEntries);
            return ids.Aggregate(read, (byLaws, rule) => byLaws.Confirm(rule)).PrepareMeeting(MeetingKind.Annual);
        });

    // Each result is a command of its own.
    private static MeetingRecord Hold(string item, string results, PreparedMeeting? rules = null)
    {
        var clerk = new MeetingClerk(_ => rules ?? Rules());
        var room = new MeetingEdit(MeetingAction.Set, Fields: new() { ["members"] = "60", ["present"] = "30" });
        return results
            .Split('|')
            .Aggregate(clerk.Apply(new(), room, new(MeetingAction.Add, Text: item)), (meeting, result) =>
                clerk.Apply(meeting, new(MeetingAction.Set, 1, Text: result), new(MeetingAction.RecordAll))
            );
    }

    private static MeetingRecord Changed(MeetingRecord meeting, MeetingEdit edit) =>
        new MeetingClerk(_ => Rules()).Apply(meeting, edit, new(MeetingAction.RecordAll));

    private static string? ObstacleIn(MeetingRecord meeting, PreparedMeeting rules) =>
        new VoteCheck(rules, meeting, meeting[1], 0).Obstacle;

    private static string Unmarked(MeetingRecord meeting)
    {
        var minutes = MinutesWriter.Write(meeting).Text;
        Assert.DoesNotContain("[", minutes);
        return minutes;
    }
}
