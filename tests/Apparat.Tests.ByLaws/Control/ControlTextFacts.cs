using static Apparat.Tests.ControlRows;

namespace Apparat.Tests;

/// <summary>What AnswerWriter, RouteWriter and Assumptions say. Of an assumed 100 members, 20 vote.</summary>
public sealed class ControlTextFacts
{
    private static readonly string Folder = Path.Combine(Golden.Root, "tests", "Cases", "control", "routes");

    public static TheoryData<string> Cases => [.. new DirectoryInfo(Folder).GetFiles("*.txt").Select(file => file.Name)];

    // The first line of a case gives its rows.
    [Theory]
    [MemberData(nameof(Cases))]
    public void Routes_are_told_step_by_step(string name) =>
        Golden.Holds(string.Join('\n', Told(File.ReadLines(Path.Combine(Folder, name)).First()["# ".Length..])), Folder, name);

    [Theory]
    [InlineData("", "Apparat needs some answers to say how control of the Board could change.")]
    [InlineData(
        $"{Elected}|amend-by=nobody|remove-by=nobody|nominate-by=nobody|{AnyoneJoins}",
        "Apparat needs some more answers to work out the routes of the members and newcomers."
    )]
    [InlineData(
        $"{Elected}|amend-by=nobody|remove-by=nobody|nominate-by=nobody|{AnyoneJoins}|board method=majority|quorum=5",
        "Apparat needs some more answers to work out the routes of newcomers."
    )]
    public void An_unfinished_answer_says_who_is_left_to_try(string rows, string headline) =>
        Assert.Equal(headline, Answer(TypedRulebook.Of(rows)).Headline);

    [Fact]
    public void Of_the_routes_of_others_the_summary_adds_only_the_cheapest()
    {
        var answer = Unasked(
            "board seats=5 by the Guild|board term=1 year|guild size=3|amend-by=members or guild|amend-free=yes|guild amend-free=yes"
                + "|guild amend=3/4 of those present"
        );

        Assert.Equal("A majority of voters can change control at the next annual meeting.", answer.Headline);
        Assert.Equal(
            ["Two of the three in the Guild can take control when the seats next come up, with 5 of 5 seats (clauses 1, 2)."],
            answer.Summary.Skip(1)
        );
    }

    [Fact]
    public void One_row_from_a_model_is_enough_to_advise_checking_the_clauses()
    {
        var book = TypedRulebook.Of("board size=5");
        var mixed = book with { Rows = book.Rows.Add(new TermRow(BodyIds.Board, 12) { Certainty = Certainty.ReadByModel }) };

        Assert.Equal("This rests on the saved answers.", Answer(book).Basis);
        Assert.Equal("This rests on a language model's reading, so check the clauses.", Answer(mixed).Basis);
    }

    [Theory]
    [InlineData("add-by=board|board add-free=yes", "The Board can fill extra seats, but it has at most 14 seats (clause 3).")]
    [InlineData("add-by=board|board add-free=yes|board add-needs=members")]
    [InlineData("add-by=members|add-free=yes")]
    [InlineData("expel-by=automatic|automatic expel-free=no", "In set cases, the rules themselves expel a member (clauses 3, 4).")]
    public void A_power_that_looks_dangerous_and_makes_no_route_is_explained(string rows, params string[] sentences) =>
        Assert.Equal(sentences, Unasked($"board size=7 to 14|board seats=7 ex officio|{rows}").NotCounted.Select(step => step.Sentence));

    [Theory]
    [InlineData("", 200, 0.5, "51 of 100 voters")]
    [InlineData("", 200, null, "A majority of voters")]
    [InlineData("amend=100% of those present", 200, 0.5, "All voters together")]
    [InlineData("amend=2/3 of members", 300, 0.5, "200 of the 300 members")]
    [InlineData("amend=1/3 of members|quorum=90", null, null, "70 of an assumed 100 members")]
    [InlineData("amend=3/4 of those present|amend-at=special|call-by=members|request=15", null, null, "Three quarters of voters")]
    public void Voters_are_counted_by_heads_only_if_the_turnout_is_known(string rows, int? members, double? turnout, string who) =>
        Assert.StartsWith($"{who} can change", Unasked($"{ExOfficioBoard}|{MembersAmend}|{rows}", new(members, turnout)).Routes[0].Text);

    [Theory]
    [InlineData("Board of Trustees", "trustees")]
    [InlineData("Committee", "people on the Committee")]
    public void Directors_are_called_after_their_body(string name, string people)
    {
        var book = Complete("board seats=5 by the board");

        Assert.Equal(
            $"Three of the five {people} can keep control by themselves.",
            Answer(book with { Rows = [new BodyRow(BodyIds.Board, name), .. book.Rows] }).Headline
        );
    }

    [Theory]
    [InlineData(
        $"{ExOfficioBoard}|{MembersAmend}|amend-meetings=2",
        547,
        "A majority of voters can change control in two annual meetings."
    )]
    [InlineData($"{ExOfficioBoard}|{ChairAmends}", 0, "The Chair alone can take control at once.")]
    [InlineData($"{Elected}|board lead=183 days", 730, "A majority of voters can change control 183 days after the second annual meeting.")]
    [InlineData("board seats=5 by the chair", null, "The Chair alone can take control as seats fall vacant, with 5 of 5 seats.")]
    [InlineData(
        $"{ExOfficioBoard}|amend-by=Guild|guild amend-free=yes|guild size=2",
        0,
        "Two of the two in the Guild can take control at once."
    )]
    public void A_route_says_when_it_ends(string rows, int? days, string text) =>
        Assert.Equal([(days, text)], Unasked(rows).Routes.Select(route => (route.Days, route.Text)));

    [Theory]
    [InlineData(1500, null, "There are 1,500 members, and 300 of them vote.")]
    [InlineData(null, 0.5, "There are 100 members, and 50 of them vote.")]
    [InlineData(1500, 0.5)]
    public void Voters_are_assumed_until_both_figures_are_given(int? members, double? turnout, params string[] assumed) =>
        Assert.Equal(assumed, Study(Complete(Elected), new(members, turnout)).MainAssumptions);

    [Theory]
    [InlineData("board seats=the rest by the Synod", "There are 7 seats on the Board.")]
    [InlineData("board seats=5 by the Guild|guild size=3 to 5", "There are 5 seats on the Guild.")]
    [InlineData("board size=5|board seats=3 by the chair", "Nobody can win 2 seats on the Board: Apparat does not know who fills them.")]
    [InlineData("board size=5|board seats=up to 5 by the chair")]
    public void Seats_that_the_rules_leave_open_are_named_as_assumed(string rows, params string[] assumed) =>
        Assert.Equal(assumed, Study(Complete(rows)).MainAssumptions);

    [Theory]
    [InlineData($"{Yearly}|{AnyoneJoins}", "New members can vote at once.", true)]
    [InlineData(
        "board seats=5 by the chair|board term=1 year|chair seats=1 by the members|chair term=2 years",
        "All present terms of the Chair end",
        true
    )]
    [InlineData($"{Yearly}|{Recall}|call-within=none", "as soon as its notice allows", true)]
    [InlineData($"{Yearly}|{Recall}|call-within=1 day", "as soon as its notice allows", false)]
    [InlineData($"{ExOfficioBoard}|{ChairAmends}", "no period of notice", false)]
    [InlineData("board seats=2 by the board|amend-by=board|board amend-free=yes", "no period of notice", true)]
    [InlineData($"{Yearly}|quorum=none", "no quorum", false)]
    public void An_assumption_is_named_only_if_a_route_rests_on_it(string rows, string words, bool isNamed) =>
        Assert.Equal(isNamed, Unasked(rows).Assumed.Any(sentence => sentence.Contains(words, StringComparison.Ordinal)));

    [Fact]
    public void RemoveAndRefill_takes_two_groups_of_seats_in_one_step() =>
        Assert.Equal(
            ["They force a meeting", "They remove everybody on the Board", "They fill nine empty seats"],
            Unasked($"board seats=5 by the members; 4 by the Guild|{Recall}|vacancy-by=members|vacancy-free=yes")
                .Routes[0]
                .Steps.Select(step => step.Text)
        );

    [Fact]
    public void An_amendment_alone_rests_on_the_day_of_the_annual_meeting() =>
        Assert.Contains("The next annual meeting is half a year away.", Unasked($"board seats=5 ex officio|{MembersAmend}").Assumed);

    // Three seats come up first, and two a year later. All three take more than three quarters.
    [Fact]
    public void A_Campaign_needs_the_quota_of_the_round_that_it_wins() =>
        Assert.StartsWith(
            "It takes 16 of 20 votes",
            Unasked("board seats=5 by the members|board retire=half|board method=proportional").Routes[^1].Steps[0].Needs
        );

    [Theory]
    [InlineData("14 months", 425)]
    [InlineData("3 working days", 5)]
    [InlineData("5 working days", 7)]
    public void A_period_is_counted_in_whole_days(string period, int days) =>
        Assert.Equal(days, RouteCalendar.In(new WordCursor(period).TakeLength()));

    private static IEnumerable<string> Told(string rows)
    {
        var answer = Unasked(rows);
        string[] lines =
        [
            $"# {rows}",
            answer.Headline,
            .. answer.Summary,
            .. answer.Routes.SelectMany(route =>
                route.Steps.Select(Told).Prepend($"{(route.IsWarning ? "Warning" : "Route")}: {route.Text}")
            ),
            answer.NoRoute,
            .. answer.NotCounted.Select(step => $"Not counted: {step.Sentence}"),
            .. answer.Fixes.Select(fix => $"Fix: {string.Join(' ', fix.Changes)} Then: {fix.After}"),
            $"Assumed: {string.Join(' ', answer.Assumed)}\n",
        ];
        return lines.Where(line => line.Length > 0);
    }

    private static string Told(ControlStep step) =>
        $"  Day {step.Day}: {step.Sentence} {step.Needs} {string.Join(' ', step.Conditions)}".TrimEnd();
}
