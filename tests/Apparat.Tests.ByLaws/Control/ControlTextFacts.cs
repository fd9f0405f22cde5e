using Apparat.Rulebooks.Control;

namespace Apparat.Tests;

/// <summary>
/// What AnswerWriter, RouteWriter, StepWriter, Assumptions and each Safeguard say, and what NeededRows, QuestionWriter and DeciderMenu
/// ask, kept to the letter. Of an assumed 100 members, 20 vote.
/// </summary>
public sealed class ControlTextFacts
{
    private const string Elected = "board size=9|board seats=9 by the members|board term=3 years|board retire=3";
    private const string Recall = "call-by=members|request=10|remove-by=members|remove-free=yes";
    private const string Refill = "vacancy-by=board|board vacancy-free=yes";
    private const string Amend = "amend-by=members|amend-free=yes";

    private static readonly string[] Rulebooks =
    [
        $"{Elected}|board method=proportional|board lead=1 month",
        $"{Elected}|quorum=50|remove-by=board|board remove-free=no|admit-by=automatic|automatic admit-free=no",
        $"{Elected}|quorum=101",
        $"{Elected}|{Recall}|call-within=6 weeks|notice=14 days|delivery=2 days|admit-by=automatic|automatic admit-free=yes|wait=48 days",
        $"{Elected}|{Recall}|{Refill}|board quorum=3|board notice=6 clear days",
        $"{Elected}|{Amend}|amend=2/3 of members, provided the clerk is there|amend-meetings=2|meets=3 months",
        $"{Elected}|{Amend}|amend-request=30|nominate-by=members|nominate-request=25",
        $"{Elected}|{Refill}|remove-by=board|board remove-free=yes|board remove=2/3 of the other members|board notice=1 day|board remove-at=regular",
        $"{Elected}|admit-by=board|board admit-free=yes|expel-by=board|board expel-free=yes",
        $"{Elected}|nominate-by=Panel|panel seats=3 by the board",
        "board size=5 to 11|board seats=up to 2 by the board; the rest by the members|add-by=board|board add-free=yes",
        "board size=7|board seats=4 by the chair; 2 by the members|board term=2 years|chair seats=1 by the members|chair term=1 year",
        "board seats=2 by the Mayor, confirmed by the Senate; 2 by the Guild; 1 ex officio|board retire=1|mayor size=1|senate size=10|guild size=3",
        "board seats=5 by the Synod|board term=1 year",
        "board seats=2 by the board",
    ];

    [Fact]
    public void Routes_are_told_step_by_step() =>
        Golden.Holds(string.Join('\n', Rulebooks.SelectMany(Told)), "tests", "Cases", "control", "routes.txt");

    [Fact]
    public void Each_choice_settles_its_question_and_leads_to_the_next()
    {
        var interviews = new[]
        {
            Interview(0),
            Interview(1),
            Interview(2),
            Interview(0, "board size=5 to 9|board seats=5 by the members; 2 by the Guild"),
            Interview(2, Elected),
        };
        var orders = interviews.Select(asked => string.Join(", ", asked.Select(question => question.Id)));
        var menus = interviews
            .SelectMany(asked => asked)
            .Select(question =>
                $"{question.Text}\n{string.Concat(question.Choices.Select(one => $"  {one.Label}: {string.Join(", ", one.Rules)}\n"))}"
            );

        Golden.Holds($"{string.Join('\n', orders)}\n\n{string.Concat(menus.Distinct())}", "tests", "Cases", "control", "questions.txt");
    }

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
        Assert.Contains("The next annual meeting is half a year away, on day 182.", Unasked($"board seats=5 ex officio|{Amend}").Assumed);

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
        Assert.Equal(days, Days.In(new WordCursor(period).TakeLength()));

    private static ControlAnswer Answer(Rulebook book) =>
        new ControlStudy(book, new(), TestContext.Current.CancellationToken).Answer(_ => []);

    // Takes the choice in one place of every menu.
    private static List<ControlQuestion> Interview(int place, string rows = "")
    {
        var asked = new List<ControlQuestion>();
        while (Answer(TypedRulebook.Of(rows)).Questions is [var question, ..])
        {
            Assert.DoesNotContain(question.Id, asked.Select(one => one.Id));
            asked.Add(question);
            rows += string.Concat(question.Choices[place % question.Choices.Length].Rules.Select(rule => $"|{rule.Split('@')[0]}"));
        }
        return asked;
    }

    // What a model's reading leaves out is silence, so nothing is asked.
    private static ControlAnswer Unasked(string rows) => Answer(TypedRulebook.Of(rows) with { IsReadByModel = true, IsComplete = true });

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
