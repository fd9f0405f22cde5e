using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>Small and odd scenarios are answered, or said to lack something; none ends in a failure of the program.</summary>
public sealed class OddScenarioFacts : AtTheConsole
{
    private const string Club = """
        scenario: A club that fills its own board
        from: 2021-01-01
        until: 2023-12-31
        organs:
          Board: {seats: 7, term: 1 year, meets: quarterly, source: declared}
          Chair: {office of: Board, term: until next Board, source: declared}
          Clerk: {seats: 1, pool: [Board], source: declared}
        people:
          Ida: {holds: [Board, Chair], source: declared}
          Olaf: {holds: [Board], source: declared}
        contenders: {people: [Ida, Olaf], source: declared}
        clauses:
          1: Board coopts Board by majority, from the slate of Chair [declared]
          2: Board elects Chair, from Board [declared]
          3: Chair appoints Clerk [declared]
        outcomes:
          stays(X): X sits in Board [declared]
        question: {text: How far?, office: Chair, holder: Ida, decisive body: Board, prize: Board, headline: stays}

        """;

    private const string Court = """
        scenario: A court of two benches
        from: 2021-01-01
        until: 2021-12-31
        organs:
          Jurors: {seats: 9, source: declared}
          Bench: {seats: 3, source: declared}
          Bailiff: {seats: 1, source: declared}
        clauses:
          1: Jurors dismiss Bailiff by two thirds, with the consent of Bench [declared]
          2: Bench appoints Bailiff [declared]
          3: Jurors decide policy by two thirds [declared]

        """;

    [Fact]
    public async Task A_board_with_more_seats_than_people_is_played_and_check_says_so()
    {
        var club = Write("club.yaml", Club);

        Assert.Contains("APP618", (await Run("check", club)).Error, StringComparison.Ordinal);
        var change = await Run("run", club, "--with", "strike 1/slate under reference 2", "--runs", "40", "--out", Path("a"));
        Assert.True(change.Code == ExitCode.Done, change.Error);
        Assert.Contains("Board: Ida, Olaf; 5 vacant", (await Run("tell", club)).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_chronicle_names_the_electors_of_the_sentence_that_filled_the_seats()
    {
        var council = Write(
            "council.yaml",
            """
            scenario: A council of two halves
            from: 2021-01-01
            until: 2024-12-31
            organs:
              Residents: {count: 300, each: Resident, meets: yearly, source: declared}
              Elected Half: {seats: 3, term: 2 years, source: declared}
              Chosen Half: {seats: 3, term: 2 years, source: declared}
              Assembly: {of: [Elected Half, Chosen Half], meets: monthly, source: declared}
            clauses:
              1: {means: [Residents elect Elected Half, Assembly elects Chosen Half], source: declared}

            """
        );

        var told = (await Run("tell", council)).Out;

        Assert.Matches(@"The Assembly \(the Elected Half and the Chosen Half together\) (confirms|elects) the Chosen Half", told);
        Assert.Matches("The Residents (confirm|elect) the Elected Half", told);
        Assert.DoesNotMatch("The Residents .*Chosen Half", told);
    }

    [Fact]
    public async Task Whoever_must_consent_plays_too()
    {
        var court = Write("court.yaml", Court);

        var games = JsonNode.Parse((await Run("power", court, "--body", "Jurors", "--json")).Out)!.AsArray();

        Assert.Equal(["6 of 9 votes, and 2 of 3 votes in Bench", "6 of 9 votes"], games.Select(g => (string)g!["rule"]!));
        Assert.Equal(["a seat in Jurors", "a seat in Bench"], games[0]!["players"]!.AsArray().Select(p => (string)p!["name"]!));
    }

    [Theory]
    [InlineData("power")]
    [InlineData("coalitions")]
    public async Task A_scenario_given_for_a_game_proposes_its_bodies(string command)
    {
        var said = await Run(command, Write("court.yaml", Court));

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains("--body Jurors, --body Bench", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_map_of_any_number_of_bodies_is_drawn_with_a_label_for_each()
    {
        var names = Enumerable.Range(1, 60).Select(i => $"Committee {i}").ToList();
        var map = new CharterMap(
            [.. names.Select(n => new MapOrgan(n, "", IsOffice: false, InCircle: false))],
            [.. names.Select((n, i) => new Arrow(n, n, "fills", $"{i}(1)", OfOffice: true, InCircle: false))]
        )
        {
            Title = "Many",
            Alt = "Many committees, each of which fills itself.",
        };

        var drawn = ChartPress.Draw(map, ChartPress.Narrow, "m");

        Assert.DoesNotContain("undefined", drawn, StringComparison.Ordinal);
        Assert.Contains(">Z<", drawn, StringComparison.Ordinal);
        Assert.Contains(">BH<", drawn, StringComparison.Ordinal);
    }

    [Fact]
    public void A_failure_of_the_program_says_what_to_do()
    {
        var told = CrashReporter.Tell(new InvalidOperationException("secret detail"), ["run", "my file.yaml"]);

        Assert.Contains("apparat check", told, StringComparison.Ordinal);
        Assert.DoesNotContain("secret detail", told, StringComparison.Ordinal);
        var file = told[(told.LastIndexOf(" in ", StringComparison.Ordinal) + 4)..];
        Assert.Contains("run \"my file.yaml\"", File.ReadAllText(file), StringComparison.Ordinal);
        File.Delete(file);
    }
}
