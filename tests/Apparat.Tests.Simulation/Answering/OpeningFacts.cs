using System.Text.RegularExpressions;

namespace Apparat.Tests.Answering;

/// <summary>The opening of an answer: an author's words while the data bear them out, and else the general wording.</summary>
public sealed partial class OpeningFacts : AtTheConsole
{
    private const string Flagship = "history/bolshevik-party";
    private const string Verdict =
        "Part of the way. The job was the main cause, but only narrowly. Among the top leaders he needed allies. "
        + "The job probably won him the party's congresses, and helped him take over his rivals' strongholds, so his victories lasted.";

    [Theory]
    [InlineData(Flagship, "explain-stalin.txt")]
    [InlineData("history/cpsu-1953", "explain-khrushchev.txt")]
    public async Task The_terminal_has_the_whole_answer_with_few_figures_and_every_text_of_the_author_holds(string name, string file)
    {
        var said = await Run("explain", name, "--html", Path("page.html"));

        Golden.Holds(said.Out, "tests", "Cases", "cli", file);
        Assert.InRange(Figure().Count(said.Out), 1, 20);
        Assert.InRange(said.Out.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Length, 400, 879);
        Assert.Equal(
            [SimulationResults.WereSaved, $"To run it again: apparat explain {name} --fresh", "The page,"],
            said.Error.TrimEnd().Split('\n').Select((line, i) => i < 2 ? line : line[..(line.IndexOf(',') + 1)])
        );
    }

    [Theory]
    [InlineData(Flagship, "expelled.*readmitted.*exiled.*deported.*Uglanov.*may have chosen.*Molotov replaced.*November 1929.*all 9 votes")]
    [InlineData("history/cpsu-1953", "install Kozlov.*Zhukov removed.*March 1958.*premier.*Our recount")]
    public void It_reaches_the_end_of_its_years_and_states_the_recount(string name, string inOrder) =>
        Assert.Matches($"(?s){inOrder}", Of(name).BeforeTheRuns(10_000));

    [Fact]
    public async Task The_README_quotes_it()
    {
        var answer = OnOneLine(await File.ReadAllTextAsync($"{Golden.Root}/tests/Cases/cli/explain-stalin.txt"));
        var quoted = (await File.ReadAllLinesAsync($"{Golden.Root}/README.md"))
            .Where(line => line is ['>' or '-', ' ', ..] || line.Contains('█', StringComparison.Ordinal))
            .Select(line => OnOneLine(line.TrimStart('>', '-').Replace("**", "", StringComparison.Ordinal)))
            .ToList();

        Assert.Equal(Verdict, quoted[0]);
        Assert.All(quoted, line => Assert.Contains(line, answer, StringComparison.Ordinal));

        static string OnOneLine(string text) => string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    [Fact]
    public async Task The_scenarios_own_file_has_its_own_runs_and_not_the_authors_words_on_the_recorded_start()
    {
        var said = await Run("explain", $"{Flagship}/scenario.yaml", "--runs", "2", "--html", Path("page.html"));

        Assert.Matches(@"(?s)Part of the way.*In a computer model that starts in 1924, Stalin wins \d+% of runs.*How sure", said.Out);
    }

    [Theory]
    [InlineData("--seed", "7")]
    [InlineData("--set", "b_loy=0")]
    [InlineData("--with", "strike C19")]
    [Trait("Speed", "Slow")]
    public async Task It_is_printed_before_any_run_and_no_seed_or_setting_changes_it(string option, string value)
    {
        using var stop = new CancellationTokenSource();
        var screen = new System.Text.StringBuilder();

        var said = await Run(
            ["explain", Flagship, option, value, "--progress", "json", "--html", Path("page.html")],
            stop.Token,
            heard =>
            {
                if (!stop.IsCancellationRequested && heard.Contains("\"done\"", StringComparison.Ordinal))
                {
                    screen.Append("FIRST RUN");
                    stop.Cancel();
                }
            },
            printed => screen.Append(printed)
        );

        Assert.Equal(ExitCode.Cancelled, said.Code);
        Assert.Contains($"{Of(Flagship).BeforeTheRuns(100)}FIRST RUN", screen.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_changed_row_changes_its_figure()
    {
        var answer = Changed("scenario.evidence.csv", ",31,83,", ",30,83,");

        Assert.Equal(Verdict, answer.Opening[0]);
        Assert.Contains("30 of 83 local bosses", answer.Story!.Steps[0].Words.Aside, StringComparison.Ordinal);
        Assert.Empty(answer.Notices);
    }

    [Theory]
    [InlineData("scenario.evidence.csv", ",66,108,", ",36,108,", "\"moved > 50%\" does not hold (it is 36 of 108)")]
    [InlineData("scenario.evidence.csv", "address1925,yes", "address1925,no", "\"Leningrad against\" rests on an unchecked row")]
    [InlineData("scenario.evidence.csv", "moved,appoints", "movd,appoints", "the data have no \"moved\" (did you mean \"movd\"?)")]
    [InlineData(
        "record.csv",
        ",Politburo,1926-01-01",
        ",Politburo,1922-04-03",
        "\"new members needed in Politburo against Bukharin = 100%\" does not hold (it is 0 of 1)"
    )]
    [InlineData("recount/ballots.csv", ",Zinoviev,against", ",Zinoviev,for", "\"allies needed in Politburo > 50%\" does not hold")]
    [InlineData("scenario.answer.yaml", "moved > 50%", "moved < 50%", "\"moved < 50%\" does not hold (it is 66 of 108)")]
    [InlineData("scenario.answer.yaml", "he needed allies.", "he needed allies in {moved: colour}.", "\"moved\" has no colour")]
    [Trait("Speed", "Slow")]
    public void A_broken_condition_is_named_and_the_general_wording_takes_over(string file, string from, string to, string why)
    {
        var answer = Changed(file, from, to);

        Assert.NotEqual(Verdict, answer.Opening[0]);
        Assert.StartsWith("New members are those added after 3 April 1922.", answer.Opening[1], StringComparison.Ordinal);
        Assert.Contains(answer.Notices, notice =>
            notice.StartsWith("scenario.answer.yaml, line ", StringComparison.Ordinal) && notice.Contains(why, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("scenario.evidence.csv", ",23,83,", ",93,83,", "A count needs a number that it is out of")]
    [InlineData("scenario.evidence.csv", "Irkutsk,delivers", "Irkutsk,delivery", "Apparat does not know \"delivery\"")]
    [InlineData("scenario.evidence.csv", "Irkutsk,", "moved,", "An earlier row, or a figure of the recount")]
    [InlineData("scenario.evidence.csv", "address1925,yes", ",yes", "This row has nothing under \"source\"")]
    [InlineData("recount/renewals.csv", "Smilga", "Smigla", "There is no \"Smigla\"")]
    [InlineData(
        "scenario.answer.yaml",
        "    if: [local control, moved",
        "    seems: [local control, moved",
        "Apparat does not know this here"
    )]
    [InlineData("scenario.answer.yaml", "heller1986", "daniels1960", "a \"source\" that was opened")]
    [InlineData("scenario.answer.yaml", "moved > 50%", "moved >= 50%", "This is no condition")]
    [InlineData("scenario.answer.yaml", "{named from above} local", "{named from above local", "This is no sentence")]
    [InlineData("scenario.answer.yaml", "opening:\n", "opening:\n  - if: moved\n", "This text has no words")]
    [InlineData("scenario.answer.yaml", "picture: circle", "picture: ring", "A step has no such picture")]
    [InlineData("scenario.answer.yaml", "    seated: still", "    ahead: still", "Apparat does not know this here")]
    [InlineData("scenario.answer.yaml", "on:      1922-04-03", "on:      1922-04", "A step needs a day")]
    [InlineData("scenario.answer.yaml", "on:      1922-04-03", "on:      1822-04-03", "no member on this day")]
    [InlineData("scenario.answer.yaml", "record/facts.csv", "../facts.csv", "There is no such table")]
    [InlineData("scenario.evidence.csv", ",4000,728000", ",4.000,728000", "is not a count")]
    [InlineData("scenario.evidence.csv", "1926-01-07", "1926-13-45", "is no date")]
    [InlineData("scenario.evidence.csv", "Irkutsk,", "opponents out,", "a figure of the recount")]
    [InlineData("recount/renewals.csv", "1925-12-31", "1925-12-18", "New members took their seats on 31 December 1925")]
    [InlineData("recount/renewals.csv", "1925-12-31", "1924-05-31", "An earlier row has this election")]
    [Trait("Speed", "Slow")]
    public void A_mistake_is_an_error_at_its_place(string file, string from, string to, string message)
    {
        var error = Assert.Throws<ScenarioException>(() => Changed(file, from, to)).Result.Diagnostics[0];

        Assert.Equal(System.IO.Path.GetFileName(file), error.Span.File);
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Another_scenario_in_the_folder_does_not_get_the_authors_words() =>
        Assert.NotEqual(Verdict, Of($"{Flagship}/broad").Opening[0]);

    [Fact]
    public async Task A_changed_model_is_named_and_few_runs_give_no_verdict()
    {
        var lead = (await Run("explain", Board, "--runs", "10", "--with", "strike B4", "--json")).Json["lead"]!;

        Assert.Equal("There are too few runs to tell.", (string)lead[0]!);
        Assert.StartsWith("In a computer model with your changes (--with \"strike B4\")", (string)lead[1]!, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Seats_that_stay_empty_give_no_verdict_and_no_percentage()
    {
        var file = Write(
            "few.yaml",
            """
            scenario: A league
            from: 2027-01-01
            until: 2027-12-31
            bodies: {Council: {seats: 15, term: 1 year}, Chair: {office of: Council, term: 1 year}}
            clauses: {1: Council elects Chair, 2: Chair appoints Council}
            people: {Ann: {holds: [Council, Chair]}, Ben: {holds: [Council]}}
            contenders: {people: [Ann, Ben]}
            outcomes: {rules(X): X sits in Chair}
            question: {text: Why, office: Chair, holder: Ann, decisive body: Council, prize: Council, main outcome: rules}
            """
        );

        var said = await Run("explain", file, "--runs", "20", "--html", Path("page.html"));

        Assert.Matches("(?s)cannot tell.*too few people: 2 for the 15 seats", said.Out);
        Assert.DoesNotContain('%', said.Out);
    }

    [Fact]
    public void Votes_without_an_author_get_a_general_verdict()
    {
        var copy = CopyOf("history/cpsu-1953");
        File.Delete($"{copy}/scenario.answer.yaml");

        Assert.Equal("The votes do not show that the office decided it.", Of(copy).Opening[0]);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Without_votes_the_model_gives_the_verdict_and_each_link_says_what_would_supply_it()
    {
        var report = (await Run("explain", Board, "--runs", "40", "--json")).Json;

        Assert.StartsWith("Largely. In the model,", (string)report["lead"]![0]!, StringComparison.Ordinal);
        var links = report["sections"]!.AsArray().Single(s => (string)s!["id"]! == "evidence")!["blocks"]!.AsArray();
        Assert.Equal(
            4,
            links.Count(link => ((string)link!["text"]!).Contains("There are no data. What would settle it: ", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task An_authors_words_and_the_evidence_stay_text_on_the_page()
    {
        var copy = CopyOf(Board);
        Write("copy/scenario.answer.yaml", "opening:\n  - says: <b>Yes</b>, in {named}.\n");
        Write(
            "copy/scenario.evidence.csv",
            "id,link,date,says,count,out_of,source,checked\nnamed,appoints,2021,<script>Named</script>,2,3,<i>minutes</i>,no\n"
        );

        await Run("explain", copy, "--runs", "10", "--html", Path("page.html"));

        var page = await File.ReadAllTextAsync(Path("page.html"));
        Assert.Contains("&lt;b&gt;Yes&lt;/b&gt;, in 2 of 3 (unchecked).", page, StringComparison.Ordinal);
        Assert.Contains("&lt;script&gt;Named&lt;/script&gt;: 2 of 3.", page, StringComparison.Ordinal);
        Assert.Contains("Unchecked. &lt;i&gt;minutes", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<script>Named", page, StringComparison.Ordinal);
    }

    // A number that is not a year, or a share in words.
    [GeneratedRegex(@"\b(?!19\d\d)\d[\d,]*(?<!19\d\d-\d\d)\b|tenth", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Figure();

    private static CaseAnswer Of(string name) => new(name, ScenarioFile.Load(name), default);

    private CaseAnswer Changed(string file, string from, string to)
    {
        var copy = CopyOf(Flagship);
        var text = File.ReadAllText($"{copy}/{file}");
        Assert.Contains(from, text, StringComparison.Ordinal);
        Write($"copy/{file}", text.Replace(from, to, StringComparison.Ordinal));
        return Of(copy);
    }
}
