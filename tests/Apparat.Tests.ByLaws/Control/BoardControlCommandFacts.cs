namespace Apparat.Tests;

/// <summary><c>apparat control</c> on by-laws, as its users meet it.</summary>
public sealed class BoardControlCommandFacts : AtTheConsole
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Club => Write("club.md", Rowers.Text("The Board may amend these by-laws by a two-thirds vote of those present."));

    [Theory]
    [InlineData("rowing-club")]
    [InlineData("museum")]
    [InlineData("housing-co-op")]
    public async Task The_shipped_by_laws_need_no_answers(string name)
    {
        var said = await Run("control", Shipped(name), "--members", "120", "--turnout", "25%");

        Assert.Equal(ExitCode.Done, said.Code);
        Golden.Holds(said.Out, "tests", "Cases", "control", $"{name}.txt");
    }

    [Fact]
    public async Task A_list_gives_the_real_ends_of_terms()
    {
        var rows = Enumerable.Range(1, 5).Select(seat => $"Ada Fenn {seat},{DateTime.Today.AddDays(39):yyyy-MM-dd}\n");
        var list = Write("board.csv", $"Name,Term ends\n{string.Concat(rows)}");

        // Midnight may pass during the test.
        Assert.Matches("in (39|40) days", (await Run("control", Shipped("housing-co-op"), "--list", list)).Out);
    }

    [Fact]
    public async Task A_motion_shows_the_route_before_and_after() =>
        Assert.Contains(
            "A route closes for the Committee. Before: Four of the seven",
            (await Run("lint", Shipped("rowing-club"), "--motions")).Out
        );

    [Fact]
    public async Task Without_a_terminal_it_lists_its_questions_and_saves_the_answers()
    {
        var first = await Run("control", Club, "--routes");
        var second = await Run("control", Club, "--choose", "amend-by=2", "--confirm", "board size=9", "--json");

        Assert.Equal((ExitCode.BadInput, ExitCode.BadInput), (first.Code, second.Code));
        Assert.Contains("--choose \"amend-by=CHOICE\"", first.Out);
        Assert.Empty(second.Json["routes"]!.AsArray());
        Assert.DoesNotContain("amend-by", (await Run("control", Club, "--routes")).Out);
    }

    [Fact]
    public async Task At_a_terminal_a_few_choices_reach_the_warning()
    {
        await AtAKeyboard("99\nt\n?\n2\n6\n4\n6\n1\nq\n", "control", Club, "--routes");

        Assert.Equal(
            "Six of the nine directors can keep control by themselves.",
            ByLawDocument.Open([Club], cancel: Cancel).Control(Cancel).Headline
        );
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    [Trait("Speed", "Slow")]
    public void Every_choice_settles_its_question(int place)
    {
        var (byLaws, asked) = (KiteClub.Open(File.ReadAllText(Shipped("rowing-club"))), new HashSet<string>());
        while (byLaws.Control(Cancel).Questions is [var question, ..])
        {
            Assert.True(asked.Add(question.Id), $"{question.Id} is asked again");
            var choice = question.Choices[question.Id == "board seats" && place > 2 ? 0 : place % question.Choices.Length];
            byLaws = choice.Rules.Aggregate(byLaws, (sofar, rule) => sofar.Confirm(rule, cancel: Cancel));
        }
        Assert.Empty(KiteClub.Open(File.ReadAllText(Shipped("rowing-club")), byLaws.Answers).Control(Cancel).Questions);
    }

    [Theory]
    [InlineData("--threshold", "2/3", "applies to a scenario")]
    [InlineData("--choose", "colour=1", "no open question")]
    [InlineData("--choose", "amend-by=0", "a number from 1 to")]
    public async Task A_wrong_option_says_what_to_type(string option, string value, string message)
    {
        var said = await Run("control", Club, option, value);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains(message, said.Error);
    }

    private static string Shipped(string name) => $"{Golden.Root}/scenarios/by-laws/{name}.md";
}
