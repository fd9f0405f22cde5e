using System.Text.RegularExpressions;

namespace Apparat.Tests.Answering;

/// <summary>One case has one figure for how often its holder wins. What starts otherwise says so.</summary>
public sealed class OneBaselineFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";
    private const string BarWithTheJob = @"with the job [█▒·]+ won (?<figure>\d+%)";

    private static readonly Lazy<PrecomputedResults> Saved = new(() => PrecomputedResults.Read($"{Flagship}/recorded.yaml")!);

    private static string Baseline => WinsInTheFirst(Saved.Value.Runs);

    [Theory]
    [InlineData(@"With the powers, Stalin wins in (?<figure>\d+%) of runs", "explain", "--full", "--html", "page.html")]
    [InlineData(@"of the runs instead of (?<figure>\d+%)", "what-if", "Stalin could not appoint officials")]
    [InlineData(@"Stalin wins (?<figure>\d+%) of runs", "tell")]
    [Trait("Speed", "Slow")]
    public async Task Each_command_on_the_recorded_start_has_it(string place, string command, params string[] options)
    {
        var said = await Run([command, Flagship, .. options.Select(option => option == "page.html" ? Path(option) : option)]);

        Assert.Equal(Baseline, Found(place, said.Out));
    }

    // The cards are simulated each time, and all their runs would take minutes.
    [Fact]
    [Trait("Speed", "Slow")]
    public async Task The_cards_play_the_same_runs_and_by_default_as_many()
    {
        var said = await Run("cards", Flagship, "--runs", "20", "--html", Path("cards.html"));

        Assert.Equal(WinsInTheFirst(20), Found(@"all nine cards switched on, .*? in (?<figure>\d+%) of runs", said.Out));
        Assert.Equal($"{Saved.Value.Runs}", Found(@"--runs .*?default: (?<figure>\d+)", (await Run("cards", "--help")).Out));
    }

    [Fact]
    public async Task The_answer_and_its_page_have_it_and_no_other_study()
    {
        var said = await Run("explain", Flagship, "--html", Path("page.html"));

        var page = await File.ReadAllTextAsync(Path("page.html"));
        Assert.Equal(Baseline, Found(BarWithTheJob, said.Out));
        Assert.Equal(Baseline, Found(@"With the job and allies.*?<b>won (?<figure>\d+%)", page));
        Assert.DoesNotContain("start differently", page, StringComparison.Ordinal);
        var markup = "(?s)<style.*?</style>|<script.*?</script>|<[^>]+>";
        var words = OnOneLine(Regex.Replace(page, markup, " ", RegexOptions.NonBacktracking)).Split(' ');
        Assert.InRange(words.Length, 1000, 15_000);
    }

    [Theory]
    [InlineData("May 1924", "37")]
    [InlineData("December 1925", "39")]
    [InlineData("January 1927", "40")]
    public async Task A_pact_has_one_figure_on_the_page_and_in_its_what_if(string month, string entry)
    {
        await Run("explain", Flagship, "--html", Path("page.html"));

        var losses = Found($@"Seven, from {month}.*?<b>lost (?<figure>\d+%)", await File.ReadAllTextAsync(Path("page.html")));
        Assert.NotEmpty(losses);
        // Where the wins do not clearly change, the losses are the headline.
        Assert.Equal(
            losses,
            Found(@"(loses it|out of the Politburo more often:) in (?<figure>\d+%)", (await Run("what-if", Flagship, entry)).Out)
        );
    }

    [Fact]
    public async Task Khrushchev_has_one_figure_too()
    {
        const string Case = "history/cpsu-1953";
        var wins = Found(BarWithTheJob, (await Run("explain", Case, "--html", Path("page.html"))).Out);

        Assert.NotEmpty(wins);
        Assert.Equal(wins, Found(@"Khrushchev wins (?<figure>\d+%) of runs", (await Run("tell", Case)).Out));
        Assert.Equal(wins, Found(@"Khrushchev wins (?<figure>\d+%)", await File.ReadAllTextAsync($"{Golden.Root}/docs/model/validity.md")));
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task The_whole_report_opens_with_the_bars_and_only_the_table_of_other_holders_starts_earlier()
    {
        var sections = (await Run("explain", Flagship, "--json")).Json["sections"]!.AsArray();

        Assert.Equal("bars", (string)sections[0]!["id"]!);
        var firstBar = sections[0]!["blocks"]![1]!["rows"]![0]!;
        Assert.Equal(("with the job and allies", Baseline), ((string)firstBar[0]!, $"{100 * (double)firstBar[1]!["value"]!:0}%"));
        var earlier = sections.Where(section => $"{section!["blocks"]}".Contains("without the real seats", StringComparison.Ordinal));
        Assert.Equal(["man"], earlier.Select(section => (string)section!["id"]!));
    }

    [Theory]
    [InlineData("README.md", BarWithTheJob)]
    [InlineData("docs/model/validity.md", @"Stalin wins (?<figure>\d+%) of the answer")]
    public void The_documents_have_it(string file, string place) =>
        Assert.Equal(Baseline, Found(place, File.ReadAllText($"{Golden.Root}/{file}")));

    // Counted from the saved runs themselves. Stalin is the second contender.
    private static string WinsInTheFirst(int runs)
    {
        var wins = Saved.Value.Versions["the recorded seats up to 1924-01-20"].Fates.Take(runs).Count(run => run[1] == RunOutcomes.Wins);
        return $"{((100 * wins) + (runs / 2)) / runs}%";
    }

    private static string Found(string place, string text) =>
        Regex.Match(OnOneLine(text), place, RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture).Groups["figure"].Value;

    private static string OnOneLine(string text) => string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
