using static Apparat.Tests.KiteClub;

namespace Apparat.Tests;

/// <summary>A confirmed figure is not enough for "carried", "holds" or "yes".</summary>
public sealed class ReservationFacts : AtTheConsole
{
    private const string Quorum = "The quorum at a general meeting is 10 members.";
    private const string Ordinary = "Members decide by a majority of the votes cast.";
    private const string OnSubscription = "A change to the subscription needs three quarters of the members present.";
    private const string Amend = "amend=two thirds of the votes cast@7";

    [Theory]
    [InlineData("at a regular meeting", MeetingKind.Special, CountVerdict.Open)]
    [InlineData("at a regular meeting", MeetingKind.Annual, CountVerdict.Carried)]
    [InlineData("at the annual general meeting", MeetingKind.Regular, CountVerdict.Open)]
    [InlineData("at a special general meeting", MeetingKind.Annual, CountVerdict.Open)]
    [InlineData("at a special general meeting", MeetingKind.Special, CountVerdict.Carried)]
    [InlineData("at any regular or special meeting", MeetingKind.Special, CountVerdict.Carried)]
    [InlineData("at a general meeting", MeetingKind.Special, CountVerdict.Carried)]
    public void Nothing_is_carried_at_a_kind_of_meeting_that_the_clause_does_not_name(
        string where,
        MeetingKind kind,
        CountVerdict verdict
    ) => Assert.Equal(verdict, Amending(where).Count(kind, "amend", 30, 25, 5).Verdict);

    [Fact]
    public void A_person_settles_the_kind_of_meeting_for_one_vote_or_for_all()
    {
        var rules = Amending("at a regular meeting");

        Assert.Contains("only at a regular meeting", At(rules).Text);
        Assert.Equal(CountVerdict.Carried, At(rules, new ExceptionAnswer("amend-meeting", false)).Verdict);
        Assert.Equal(CountVerdict.Open, At(rules, new ExceptionAnswer("amend-meeting", true)).Verdict);
        Assert.Equal(CountVerdict.Carried, At(rules.Confirm("amend-at=any")).Verdict);
        Assert.Equal(CountVerdict.Lost, At(rules.Confirm("amend-at=regular")).Verdict);

        static CountView At(ByLawDocument rules, params ExceptionAnswer[] answers) =>
            rules.Count(MeetingKind.Special, "amend", 30, 25, 5, answers);
    }

    [Theory]
    [InlineData("at each of two general meetings in a row")]
    [InlineData("at two consecutive meetings")]
    [InlineData("after three readings")]
    [InlineData("at a general meeting. The vote must be repeated at a second meeting")]
    public void One_vote_of_several_carries_nothing_yet(string when)
    {
        var rules = Amending(when).Confirm("amend-also=no");

        Assert.Equal(CountVerdict.Open, rules.Count(MeetingKind.Annual, "amend", 30, 25, 5).Verdict);
        Assert.Equal(CountVerdict.Lost, rules.Count(MeetingKind.Annual, "amend", 30, 15, 15).Verdict);
        Assert.Equal(
            CountVerdict.Carried,
            rules.Count(MeetingKind.Annual, "amend", 30, 25, 5, new ExceptionAnswer("amend-again", false)).Verdict
        );
    }

    [Fact]
    public void A_number_of_meetings_is_no_number_of_votes()
    {
        var rules = With("The members may dissolve the club by three quarters of the votes cast at each of two general meetings in a row.");

        Assert.Equal(CountVerdict.Lost, rules.WithGuessesConfirmed().Count(MeetingKind.Annual, "dissolve", 20, 12, 8).Verdict);
    }

    [Theory]
    [InlineData(OnSubscription, CountVerdict.Open)]
    [InlineData("The boathouse shall not be let unless two thirds of the members agree.", CountVerdict.Open)]
    [InlineData("A loan needs a unanimous vote of the members.", CountVerdict.Open)]
    [InlineData("The Board may borrow money by two thirds of the directors present.", CountVerdict.Carried)]
    [InlineData("Three quarters of the income goes to the junior crews.", CountVerdict.Carried)]
    [InlineData("The members may dissolve the club by three quarters of the votes cast.", CountVerdict.Carried)]
    public void Another_majority_of_the_same_body_is_asked_about_if_it_could_turn_the_vote(string other, CountVerdict verdict)
    {
        Assert.Equal(verdict, With(other).Count(MeetingKind.Annual, "ordinary", 20, 11, 9).Verdict);
        Assert.Equal(CountVerdict.Carried, With(other).Count(MeetingKind.Annual, "ordinary", 80, 80, 0).Verdict);
    }

    [Theory]
    [InlineData(
        "That the subscription be raised",
        "ordinary",
        "Not checked. That depends on a question. Does this vote fall under “A change"
    )]
    [InlineData("That the boat be painted", "ordinary", "Not checked. That depends on a question.")]
    [InlineData("That the subscription be raised", "fees=three quarters of those present@7", "Not checked. Which kind of motion is it?")]
    [InlineData("That the boat be painted", "fees=three quarters of those present@7", "Holds")]
    [InlineData("That the boat be painted", "fees=none@7", "Holds")]
    public async Task A_mark_waits_until_that_clause_is_assigned_or_dismissed(string motion, string answer, string mark) =>
        Assert.Contains($"Carried 11-9 {mark}", await Hold(OnSubscription, motion, "1=carried 11-9", answer));

    [Theory]
    [InlineData("Rule 2 may be changed only if no member votes against.", "amend", CountVerdict.Open)]
    [InlineData("Every amendment must be confirmed by a vote at the next general meeting.", "amend", CountVerdict.Open)]
    [InlineData("No amendment takes effect without the consent of the Bishop.", "amend", CountVerdict.Open)]
    [InlineData("The club is not dissolved so long as seven members vote to keep it.", "amend", CountVerdict.Carried)]
    [InlineData("Any expenditure above £500 needs the assent of fifteen members.", "ordinary", CountVerdict.Open)]
    [InlineData("Each member has one vote.", "ordinary", CountVerdict.Carried)]
    [InlineData("Ten members may call a special meeting.", "ordinary", CountVerdict.Carried)]
    public void A_limit_that_is_no_majority_is_asked_about(string limit, string decision, CountVerdict verdict)
    {
        var rules = With($"These rules may be amended by two thirds of the votes cast.\n\n8. {limit}").Confirm(Amend);

        Assert.Equal(verdict, rules.Count(MeetingKind.Annual, decision, 14, 13, 1).Verdict);
        Assert.Equal(
            CountVerdict.Carried,
            rules.Count(MeetingKind.Annual, decision, 14, 13, 1, new ExceptionAnswer($"{decision}-other", false)).Verdict
        );
    }

    [Theory]
    [InlineData("That we buy a trailer for £900", "Not checked. That depends on a question.")]
    [InlineData("Motion 3", "Not checked.")]
    [InlineData("That the boat be painted", "Holds")]
    public async Task Such_a_limit_waits_only_on_a_motion_whose_words_may_fall_under_it(string motion, string mark) =>
        Assert.Contains(
            $"Carried 11-9 {mark}",
            await Hold("Any expenditure above £500 needs the assent of fifteen members.", motion, "1=carried 11-9", "ordinary")
        );

    [Theory]
    [InlineData("No resolution binds the club without the support of a score of members.", "That the boat be painted")]
    [InlineData("The fixing of subscriptions is reserved to a special meeting.", "That the yearly fee be raised")]
    [InlineData("The boathouse shall not be let to strangers.", "That the boathouse be let to the scouts")]
    public async Task A_condition_on_all_business_or_on_the_words_of_the_motion_is_asked_about(string limit, string motion) =>
        Assert.Contains("Carried 11-9 Not checked. That depends on a question.", await Hold(limit, motion, "1=carried 11-9", "ordinary"));

    [Theory]
    [InlineData("That the budget be ratified", "Not checked. It seems to fail.")]
    [InlineData("That the boat be painted", "Fails.")]
    public async Task Another_clause_may_also_ask_for_less(string motion, string mark) =>
        Assert.Contains(
            $"Carried 9-11 {mark}",
            await Hold("The budget stands unless all the members object.", motion, "1=carried 9-11", "ordinary")
        );

    [Theory]
    [InlineData("Abstentions count as votes against.", "carried, 9 for, 6 against, 5 abstained", "Not checked. That depends")]
    [InlineData("Abstentions count as votes against.", "carried, 16 for, 2 against, 2 abstained", "Holds")]
    [InlineData("The chair shall have no second or casting vote.", "carried, 10-10, casting vote for", "Not checked. That depends")]
    [InlineData("The chair shall have a casting vote.", "carried, 10-10, casting vote for", "Holds")]
    [InlineData("If the votes are equally divided, the motion is carried.", "carried, 10-10", "Not checked. It seems to fail")]
    [InlineData("The chair shall have a casting vote.", "carried, 10-10", "Fails")]
    public async Task A_clause_on_what_this_vote_has_besides_its_figures_is_asked_about(string clause, string result, string mark) =>
        Assert.Contains(mark, await Hold(clause, "That the boat be painted", $"1={result}", "ordinary"));

    [Theory]
    [InlineData("Voting by proxy is not permitted.", "--present 20 --proxies 4", "Not checked. That depends")]
    [InlineData("Voting by proxy is not permitted.", "--present 20", "Holds")]
    [InlineData("The quorum at a special general meeting is 25 members.", "--present 20 --kind special", "Not checked. That depends")]
    [InlineData("At an adjourned meeting the members present shall be a quorum.", "--present 8 --kind adjourned", "Not checked. It seems")]
    public async Task So_is_one_on_its_proxies_or_on_the_quorum_of_its_kind_of_meeting(string clause, string room, string mark)
    {
        string[] vote = ["--confirm", "ordinary", "--add", "That the boat be painted", "--vote", "1=carried 6-2"];

        Assert.Contains(mark, await Say(["meeting", Rules(clause), .. $"--members 50 {room} --confirm quorum=10@5".Split(' '), .. vote]));
    }

    [Fact]
    public async Task A_clause_that_is_added_later_reopens_no_vote()
    {
        await Hold("Oars are blue.", "That the boat be painted", "1=carried 11-9", "ordinary");

        Assert.Contains("Carried 11-9 Holds", await Say("meeting", Rules(OnSubscription), "--record"));
    }

    [Theory]
    [InlineData("No meeting may be held unless the Treasurer is there.", "Twelve members came, but not the Treasurer. Were we quorate?")]
    [InlineData("The Warden must be present at every meeting.", "Twelve members came, and the Warden was in Spain. Were we quorate?")]
    [InlineData(
        "No decision takes effect without the consent of the Bishop.",
        "A motion got 18 votes for and 2 against at the general meeting, and the Bishop objects. Did it pass?"
    )]
    public void A_fact_about_somebody_whom_a_condition_names_gets_no_yes(string condition, string question)
    {
        var answer = With(condition)
            .Confirm("quorum-also=no")
            .Confirm("ordinary-also=no")
            .Ask(question, cancel: TestContext.Current.CancellationToken);

        Assert.Equal((null, false), (answer.Verdict, answer.MeetsRule));
        Assert.Contains(condition.TrimEnd('.'), answer.Text);
    }

    [Fact]
    public void A_share_of_the_first_quorum_is_no_share_of_the_members()
    {
        var rules = With(
            "If a quorum is lacking, another meeting shall be held, and its quorum is half of that required at the meeting before."
        );

        var meeting = rules.Meeting(
            new(MeetingKind.Adjourned, new() { Members = 100, Present = 6 }, []),
            TestContext.Current.CancellationToken
        );

        Assert.Equal(
            ("5 members", CountVerdict.Quorate),
            (rules.Book.Meeting(BodyIds.Members, MeetingKind.Adjourned).Quorum.Words, meeting.Door!.ByFigures)
        );
    }

    private static ByLawDocument With(string clause) =>
        Open(Rowers.Text(Quorum, Ordinary, clause)).Confirm("quorum=10@5").Confirm("ordinary=a majority of the votes cast@6");

    private static ByLawDocument Amending(string when) =>
        With($"The members may amend these by-laws by two thirds of the votes cast {when}.").Confirm(Amend);

    private string Rules(string clause) => Write("rules.md", Rowers.Text(Quorum, Ordinary, clause));

    private Task<string> Hold(string clause, string motion, string result, string answer) =>
        Say([
            "meeting",
            Rules(clause),
            .. "--members 50 --present 20 --confirm quorum --confirm ordinary".Split(' '),
            .. new[] { "--confirm", answer, "--add", motion, "--vote", result },
        ]);
}
