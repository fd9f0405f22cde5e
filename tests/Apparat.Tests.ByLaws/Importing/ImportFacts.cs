using System.Text;

namespace Apparat.Tests.Importing;

/// <summary>Choices, new versions and hand edits, and what <c>import</c> and <c>lint</c> do with files.</summary>
public sealed class ImportFacts : AtTheConsole
{
    private const string Club = """
        Rules of the Kite Club

        1. The Board shall consist of five directors.
        2. The members shall elect the Board.
        3. The election shall be by secret ballot.
        4. The Board shall elect a Chair.
        5. The oldest kite hangs in the hall.
        6. The Board may remove a director by majority vote.
        """;

    private string Scenario => Path("club/scenario.yaml");

    [Theory]
    [Trait("Speed", "Slow")]
    [MemberData(nameof(InventedByLaws.Names), MemberType = typeof(InventedByLaws))]
    public async Task What_import_writes_serves_the_other_commands_as_it_is(string name)
    {
        var board = InventedByLaws.Draft(name).Bodies.First(b => b.Source.Governs).Source.Name;
        string[][] commands =
        [
            ["import", InventedByLaws.PathOf(name), "--out", Path("club"), "--no-questions"],
            ["check", Scenario],
            ["reach", Scenario, "--anyone", "--body", board],
            ["run", Scenario, "--runs", "1", "--no-files"],
        ];
        foreach (var command in commands)
        {
            var said = await Run(command);
            Assert.True(said.Code == 0, $"{command[0]}: {said.Error}{said.Out}");
        }
    }

    [Fact]
    public void A_reading_that_the_scenario_refuses_leaves_its_sentence_open()
    {
        var sentence = Choose("4", "Emperor elects Chair").Sentences.Single(s => s.Source.Id == "4");

        Assert.Equal(SentenceStatus.Open, sentence.Status);
        Assert.Contains("Emperor", sentence.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Setting_aside_part_of_a_rule_takes_that_part_out()
    {
        Assert.Contains("in secret", Choose("5").Yaml, StringComparison.Ordinal);
        Assert.DoesNotContain("in secret", Choose("3").Yaml, StringComparison.Ordinal);
        Assert.Equal(SentenceStatus.Open, Choose("2").Sentences.Single(s => s.Source.Id == "3").Status);
    }

    [Fact]
    public void The_signs_of_yaml_in_a_document_stay_text()
    {
        const string Odd = """The motto is "up: {and} [away]" # \n & 'so' *on 🪁.""";
        var draft = Import.Draft(Import.Read(Encoding.UTF8.GetBytes($"{Club}\n7. {Odd}"), "a\nb: c.txt"), InventedByLaws.NoChoices);

        Assert.Equal(Odd, new ScenarioReader(Words.Lexicon).ReadText(draft.Yaml).Scenario!.Charter.Clauses[^1].Says);
    }

    [Fact]
    public async Task A_new_version_keeps_choices_and_edits_and_shows_what_changed()
    {
        await ImportClub(Club, "--members", "240");
        var edited =
            (await File.ReadAllTextAsync(Scenario)).Replace("Board elects Chair", "Members elect Chair", StringComparison.Ordinal)
            + "people:\n  Ada: {holds: [Board]}\n";
        await File.WriteAllTextAsync(Scenario, edited);
        var next = Club.Replace("4. ", "4. Kites must be red.\n4a. ", StringComparison.Ordinal)
            .Replace("majority", "a two-thirds", StringComparison.Ordinal);

        var said = await ImportClub(next);
        var again = await ImportClub(next);

        Assert.Contains("4 is new", said.Out, StringComparison.Ordinal);
        Assert.Contains("6 was reworded", said.Out, StringComparison.Ordinal);
        Assert.StartsWith("No sentence has changed", again.Out, StringComparison.Ordinal);
        Assert.Equal(edited, await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(Path("club"), "*.bak"))));
        var root = ScenarioFile.Read(Scenario).Root!;
        Assert.Equal("Members elect Chair", root["clauses"]!["4a"]!["means"]!.Text);
        Assert.Equal("240", root["bodies"]!["Members"]!["count"]!.Text);
        Assert.NotNull(root["people"]!["Ada"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_folder_with_another_scenario_is_left_alone(bool isImported)
    {
        await (
            isImported
                ? Run("import", InventedByLaws.PathOf("food-coop.md"), "--out", Path("club"), "--no-questions")
                : Run("new", Path("club"))
        );
        var before = Files(Path("club"));

        Assert.Equal(2, (await ImportClub(Club)).Code);
        Assert.Equal(before, Files(Path("club")));
    }

    [Fact]
    public async Task Json_writes_nothing_and_keeps_assumptions_apart()
    {
        var members = (await ImportClub(Club, "--json")).Json["organs"]!.AsArray().Single(body => (string?)body!["kind"] == "membership")!;

        Assert.False(Directory.Exists(Path("club")));
        Assert.Null(members["meets"]);
        Assert.Contains(members["assumed"]!.AsArray(), fact => (string?)fact!["key"] == "meets");
    }

    [Fact]
    public async Task A_trace_names_the_wordings_of_each_sentence_and_writes_nothing()
    {
        var sentences = (await ImportClub(Club, "--trace")).Out.Split("\n\n");
        var clause = (await ImportClub(Club, "--trace", "--json")).Json["clauses"]!.AsArray().Single(c => (string?)c!["id"] == "3")!;

        var secret = Assert.Single(sentences, text => text.Contains("qualifier/secret", StringComparison.Ordinal));
        Assert.StartsWith(
            "3  The election shall be by secret ballot.\n  read: Members elect Board in secret\n",
            secret,
            StringComparison.Ordinal
        );
        Assert.Contains(clause["wordings"]!.AsArray(), w =>
            ((string?)w!["name"], (string?)w["words"]) is ("qualifier/secret", "by secret ballot")
        );
        Assert.False(Directory.Exists(Path("club")));
    }

    [Fact]
    public async Task Sarif_points_into_the_document_and_offers_no_edit_of_it()
    {
        var results = (await Run("lint", Write("club.txt", Club), "--out", "sarif=-")).Json["runs"]![0]!["results"]!.AsArray();
        var places = results.Select(result => result!["locations"]![0]!["physicalLocation"]!).ToList();

        Assert.All(places, place => Assert.EndsWith("club.txt", (string?)place["artifactLocation"]!["uri"], StringComparison.Ordinal));
        Assert.Contains(places, place => (int?)place["region"]!["startLine"] == 8);
        Assert.All(results, result => Assert.Empty(result!["fixes"]?.AsArray() ?? []));
    }

    private static ScenarioDraft Choose(string id, params string[] readings)
    {
        var document = Import.Read(Encoding.UTF8.GetBytes(Club), "club.txt");
        return Import.Draft(document, InventedByLaws.NoChoices.With(document.Sentences.Single(s => s.Id == id).Key, [.. readings]));
    }

    private Task<Said> ImportClub(string text, params string[] options) =>
        Run(["import", Write("club.txt", text), "--out", Path("club"), "--no-questions", .. options]);
}
