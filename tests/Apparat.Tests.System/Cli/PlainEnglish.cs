using System.Text.RegularExpressions;

namespace Apparat.Tests;

/// <summary>What the program prints is plain English: none of the phrases of <c>Cases/phrases.txt</c>, each a regular expression, is in it.</summary>
[Trait("Speed", "Slow")]
public sealed class PlainEnglish : AtTheConsole
{
    private static readonly Regex[] Phrases =
    [
        .. File.ReadLines(System.IO.Path.Combine(Golden.Root, "tests", "Cases", "phrases.txt"))
            .Where(line => line.Length > 0)
            .Select(line => new Regex(line, RegexOptions.CultureInvariant, TimeSpan.FromSeconds(30))),
    ];

    // Sentences that scenarios may use keep their words, and so do the patterns for what pupils write.
    private static readonly string[] ScenarioSentences = ["whoever is most feared", "whoever is present", "|whoever|"];

    private const string Party = "history/bolshevik-party";

    private static readonly string FoodCoop = $"{Golden.Root}/tests/Apparat.Tests.ByLaws/Importing/ByLaws/food-coop.md";

    // Commands joined by && run in one folder, DIR. Every page and text file that they leave there is read too.
    private static readonly string[] Printing =
    [
        "words",
        "examples",
        $"rules {FoodCoop} --no-questions --html DIR/rules.html && rules --questionnaire",
        $"ask {FoodCoop} \"How do we amend the by-laws?\" --members 80 --meeting 2027-03-15",
        $"meeting {FoodCoop} --on 2027-03-15 --members 80 --present 30 --notice DIR/n.txt --sheet DIR/s.html",
        $"import {FoodCoop} --out DIR/coop --no-questions",
        $"check {Board}",
        $"check {Board} --as-of 2019-01-01",
        "check history/bolshevik-party --as-of 1924-01-01",
        $"read {Board}",
        $"lint {Board}",
        $"amend {Board}",
        $"reach {Board} --anyone --office Chair",
        $"reach {Board} --who \"a newcomer\" --body Board --willing Chair",
        "control governance/corporate-pyramid",
        "power games/un-security-council --pairs --yes 0.6",
        "power \"[51; 50, 49, 1]\" --sample --samples 1000",
        $"power {Board} --body Board",
        "coalitions games/un-security-council",
        "coalitions \"[12; 3, 4, 5, 10]\"",
        $"claims {Party}",
        "help",
        "store",
        "version",
        "site DIR/site && open --help && mcp --help",
        "seats seats/sailing-club --html DIR/a.html && seats seats/us-supreme-court --html DIR/b.html",
        "recount history/bolshevik-party --full --html DIR/a.html && recount votes/legal-tender --html DIR/b.html",
        $"beliefs {Party} --runs 2",
        "schema",
        "completion bash",
        $"read {Party}",
        $"lint {Party}",
        $"tell {Party}/complete --all",
        $"tell {Board}",
        $"play {Party} --as Trotsky --move end",
        $"play {Party} --move vote --move real --move real --move real --move real --move real --move next --move next --move next --move next",
        $"responsible {Party}",
        $"responsible {Board} --run 3 --division 1",
        $"what-if {Board} 1 --runs 20",
        $"compare {Board} --strike B1/slate --runs 4 --attacks 2 --html DIR/page.html",
        $"substitute {Board} --offices Chair,Director --runs 2",
        $"decided {Board} --run 5 --runs 2 --step 60 --turns 1 --moves 1",
        $"robustness {Board} --runs 2 --json && robustness {Board} --runs 2 --channels",
        $"fit {Party} --until 1924-06-02 --runs 20",
        $"sensitivity {Board} --runs 40",
        "forecast governance/federal-reserve-board/1953 --runs 4 --html DIR/page.html",
        $"score {System.IO.Path.Combine(Golden.Root, "tests", "Apparat.Tests.System", "Released", "files", "bets.csv")}",
        $"explain {Board} --runs 2 --html DIR/page.html",
        $"explain {Party} --everything --full --runs 2 --html DIR/page.html && claims {Party} --play 2",
        $"cards {Party} --runs 2 --full --html DIR/page.html",
        "new DIR/club --kind association && new DIR/party --kind party && claims DIR/party --new DIR/claims.yaml",
        "new DIR/mine && fmt DIR/mine && run DIR/mine --runs 4 --slice 1/2 --out DIR/a && run DIR/mine --runs 4 --slice 2/2 --out DIR/b"
            + " && merge DIR/a DIR/b --out DIR/all && verify DIR/all",
    ];

    private static readonly string[] TextFiles = [".md", ".html", ".yaml", ".json", ".txt", ".csv", ".bib"];

    public static IEnumerable<TheoryDataRow<string>> Commands => Printing.Select(c => new TheoryDataRow<string>(c));

    [Fact]
    public async Task Every_help_text_is_in_plain_english()
    {
        foreach (var command in AllCommands().Subcommands.Select(c => c.Name).Prepend(""))
            Holds($"{command} --help", await Run([.. command.Length > 0 ? [command] : Array.Empty<string>(), "--help"]));
    }

    [Fact]
    public async Task Every_lint_rule_is_explained_in_plain_english()
    {
        foreach (var rule in CharterLinter.Rules)
            Holds($"help {rule.Id}", await Run("help", rule.Id));
    }

    [Fact]
    public async Task Every_sentence_pattern_is_explained_in_plain_english()
    {
        foreach (var word in Words.All)
            Holds($"words {word.Name}", await Run("words", word.Name));
    }

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task What_a_command_prints_and_writes_is_in_plain_english(string commands)
    {
        foreach (var words in Typed(commands))
        {
            var said = await Run([.. words.Select(w => w.StartsWith("DIR/", StringComparison.Ordinal) ? Path(w[4..]) : w)]);
            Assert.True(
                said.Code is ExitCode.Done or ExitCode.Findings or ExitCode.Imprecise,
                $"{words[0]} exits with {said.Code}: {said.Error}"
            );
            Holds(words[0], said);
        }
        HoldsForFiles(Path("."));
    }

    [Fact]
    public void No_command_is_left_out() =>
        Assert.Empty(AllCommands().Subcommands.Select(c => c.Name).Except(Printing.SelectMany(Typed).Select(words => words[0])));

    [Theory]
    [InlineData("docs", SearchOption.AllDirectories)]
    [InlineData("scenarios", SearchOption.AllDirectories)]
    [InlineData(".", SearchOption.TopDirectoryOnly)]
    public void The_manual_and_the_shipped_scenarios_are_in_plain_english(string folder, SearchOption depth) =>
        HoldsForFiles(System.IO.Path.Combine(Golden.Root, folder), depth);

    [Fact]
    public void Every_message_about_a_broken_scenario_is_in_plain_english()
    {
        var cases = System.IO.Path.Combine(Golden.Root, "tests", "Cases", "broken");
        foreach (var file in Directory.EnumerateFiles(cases, "expected.txt", SearchOption.AllDirectories))
            Holds(file, new Said(ExitCode.BadInput, File.ReadAllText(file), ""));
    }

    private static IEnumerable<string[]> Typed(string commands) =>
        commands
            .Split(" && ")
            .Select(c => Regex.Matches(c, "\"[^\"]*\"|[^ ]+", RegexOptions.NonBacktracking).Select(m => m.Value.Trim('"')).ToArray());

    private static void HoldsForFiles(string folder, SearchOption depth = SearchOption.AllDirectories) =>
        Assert.All(Directory.EnumerateFiles(folder, "*", depth).Where(f => TextFiles.Contains(System.IO.Path.GetExtension(f))), file =>
            Holds(file, new Said(ExitCode.Done, File.ReadAllText(file), ""))
        );

    // A phrase may be broken over two lines, but does not run from one cell of a table into the next.
    private static void Holds(string what, Said said)
    {
        var cells = Regex.Replace(said.Out + said.Error, @"\S {2,}", "$0| ", RegexOptions.NonBacktracking);
        var text = Regex.Replace(cells, @"\s+", " ", RegexOptions.NonBacktracking);
        foreach (var sentence in ScenarioSentences)
            text = text.Replace(sentence, "", StringComparison.Ordinal);
        Assert.All(Phrases, phrase =>
        {
            var found = phrase.Match(text);
            Assert.False(
                found.Success,
                $"{what} says \"{text[Math.Max(0, found.Index - 60)..Math.Min(text.Length, found.Index + found.Length + 30)]}\"."
            );
        });
    }
}
