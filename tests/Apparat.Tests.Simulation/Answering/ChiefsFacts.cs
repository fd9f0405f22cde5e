namespace Apparat.Tests.Answering;

/// <summary>The real cases beside an answer. The figures were counted month by month, by a separate script.</summary>
public sealed class ChiefsFacts : AtTheConsole
{
    private static readonly string Tables = $"{Golden.Root}/scenarios/history/party-chiefs";
    private static readonly LeaderPrecedents Shipped = LeaderPrecedents.Read(new(Tables, [], default))!;

    [Theory]
    [InlineData("Stalin", 51, "all 24", false)]
    [InlineData("Khrushchev", 45, "9 of 10", true)]
    [InlineData("Brezhnev", 78, "11 of 12", false)]
    [InlineData("Andropov", null, "3 of 12", false)]
    [InlineData("Chernenko", null, "none of 10", false)]
    [InlineData("Gorbachev", 27, "10 of 11", false)]
    [InlineData("Hua Guofeng", 26, "16 of 23", true)]
    [InlineData("Hu Yaobang", 51, "11 of 19", true)]
    [InlineData("Zhao Ziyang", null, "7 of 15", true)]
    [InlineData("Jiang Zemin", 40, "16 of 20", false)]
    public void Each_chief_has_the_known_figures(string name, int? months, string atTheEnd, bool wasRemoved)
    {
        var chief = Shipped.All.Single(one => one.Name == name);

        Assert.Equal((months, atTheEnd, wasRemoved), (chief.Colleagues.MonthsToMajority, $"{chief.JoinedAtTheEnd}", chief.WasRemoved));
    }

    [Fact]
    public void So_has_each_succession() =>
        Assert.Equal(
            ["1 of 6", "2 of 10", "4 of 10", "4 of 12", "3 of 12", "2 of 10"],
            Shipped.Successions.Where(one => one.WonBySecretary).Select(one => $"{one.Secretaries}")
        );

    [Fact]
    public void The_evidence_on_local_bosses_is_what_their_table_gives()
    {
        var terms = File.ReadLines($"{Tables}/local-secretaries.csv")
            .Skip(1)
            .Select(line => line.Split(','))
            .Select(cells => (From: Month(cells[2]), Until: Month(cells[3])))
            .ToList();
        var sitting = terms.FindAll(term => term.From <= Month("1925-11") && Month("1925-11") < term.Until);
        var evidence = File.ReadAllText($"{Tables}/../bolshevik-party/scenario.evidence.csv");

        Assert.Contains($"fair sample\",{sitting.Count(term => term.From >= Month("1924-05"))},{sitting.Count},", evidence);
        Assert.Contains(
            $"{Rate(Month("1924-01"), Month("1930-01")):0.00} changes per post and year, against {Rate(Month("1920-01"), Month("1922-04")):0.00}",
            evidence
        );

        // A bare year counts from July.
        static int Month(string date) =>
            date.Length == 0 ? int.MaxValue : (12 * int.Parse(date[..4])) + (date.Length > 4 ? int.Parse(date[5..7]) : 7);

        double Rate(int from, int until) =>
            12.0
            * terms.Count(term => from <= term.Until && term.Until < until)
            / terms.Sum(term => Math.Max(0, Math.Min(until, term.Until) - Math.Max(from, term.From)));
    }

    [Fact]
    public async Task Own_tables_give_the_figures_and_the_picture_and_their_names_stay_text()
    {
        await Run("explain", WithTables("Bo"), "--runs", "4", "--html", Path("page.html"));

        var page = await File.ReadAllTextAsync(Path("page.html"));
        Assert.Contains("Under Bo, 1 of 2 joined.", page);
        Assert.Contains("<span>Bo <small>2000</small></span> <b>–</b> <small>not in 72 months", page);
        Assert.Contains("&lt;b&gt;retired", page);
    }

    [Fact]
    public void A_secretary_without_a_seat_is_an_error_at_its_place()
    {
        var copy = WithTables("Di");

        var error = Assert.Throws<ScenarioException>(() => new CaseAnswer(copy, ScenarioFile.Load(copy), default)).Result.Diagnostics[0];

        Assert.Equal(("successions.csv", 2, "Di had no seat in \"Board\" then."), (error.Span.File, error.Span.Line, error.Message));
    }

    [Fact]
    public async Task A_model_that_misses_its_case_says_so_and_the_record_answers()
    {
        var said = await Run("explain", "history/cpsu-1953/scenario.yaml", "--runs", "20", "--html", Path("page.html"));

        Assert.Contains("does not reproduce this case", said.Out);
        Assert.DoesNotContain("%", said.Out);
        Assert.DoesNotContain("general wording", said.Error);
        var page = await File.ReadAllTextAsync(Path("page.html"));
        Assert.Contains("Khrushchev’s side trails 4 to 7", page);
        Assert.DoesNotContain("class=\"bar\"", page);
    }

    private string WithTables(string secretary)
    {
        var copy = CopyOf(Board);
        Directory.CreateDirectory(Path("copy/chairs"));
        Write("copy/scenario.answer.yaml", "chiefs: {tables: chairs}\nopening:\n  - says: Under Bo, {joined under Bo} joined.\n");
        Write(
            "copy/chairs/terms.csv",
            "body,name,from,until\nBoard,Al,1990-01,2003-01\nBoard,Bo,1990-01,\nBoard,Cy,1990-01,\nBoard,Di,2003-01,\n"
        );
        Write("copy/chairs/leaders.csv", "body,leader,from,until,outcome\nBoard,Bo,2000-01,2006-01,<b>retired\n");
        Write("copy/chairs/successions.csv", $"body,date,winner,secretaries\nBoard,2000-01,Bo,{secretary}\n");
        return copy;
    }
}
