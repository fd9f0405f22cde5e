using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary><c>apparat cards</c>: mechanisms under textbook names.</summary>
public sealed class CardsFacts : AtTheConsole
{
    private const string Runs = "30";

    private string Small()
    {
        var board = File.ReadAllText(System.IO.Path.Combine(Golden.Root, "scenarios", Board, "scenario.yaml"));
        return Write(
            "board.yaml",
            board
                + """

                cards:
                  The chair's hand: {factors: [The chair's list, The chair's agenda], worked: The chair names who may be chosen.}
                  The man:          {factors: Qualities of the holder}
                  Allies:           {without: there are no alliances}
                stages:
                  the others: [Second trustee, Third trustee]
                """
        );
    }

    [Fact]
    public async Task Cards_are_played_alone_and_off_alone_and_a_page_is_written()
    {
        var said = await Run("cards", Small(), "--runs", Runs, "--html", Path("page.html"));

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.Contains("The chair's hand", said.Out, StringComparison.Ordinal);
        Assert.Contains("the others", said.Out, StringComparison.Ordinal);
        Assert.Contains("<title>How far does the chair explain", File.ReadAllText(Path("page.html")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_page_filled_from_a_kept_table_is_the_page_that_was_played()
    {
        var small = Small();
        Assert.Equal(
            ExitCode.Done,
            (await Run("cards", small, "--all", "--runs", Runs, "--out", Path("t.json"), "--html", Path("a.html"))).Code
        );

        var filled = await Run("cards", small, "--table", Path("t.json"), "--html", Path("b.html"), "--json");

        Assert.Equal(ExitCode.Done, filled.Code);
        Assert.Equal(File.ReadAllText(Path("a.html")), File.ReadAllText(Path("b.html")));
        Assert.Equal(8, filled.Json["settings"]!.AsArray().Count);
        Assert.DoesNotContain("stored before", filled.Error, StringComparison.Ordinal);
        Assert.EndsWith("runs, read from DIR/t.json.\n", Plain(filled.Error), StringComparison.Ordinal);
        Assert.Equal(
            File.ReadAllText(Path("t.json")),
            JsonChecksum.AddTo(
                JsonNode
                    .Parse(filled.Out)!
                    .ToJsonString(new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping })
            ) + "\n"
        );
    }

    [Fact]
    public async Task Every_comparison_of_cards_has_its_passport_in_text_json_and_page()
    {
        var small = Small();
        var json = (await Run("cards", small, "--runs", Runs, "--html", Path("page.html"), "--json")).Json;
        var (brief, full) = (
            (await Run("cards", small, "--runs", Runs, "--html", Path("b.html"))).Out,
            (await Run("cards", small, "--runs", Runs, "--html", Path("c.html"), "--full")).Out
        );
        var two = (await Run("cards", small, "--compare", "Allies", "The man", "--runs", Runs, "--full")).Out;

        // Three cards, each taken away and alone; three pairs, the one or the other taken away and alone.
        Assert.Equal(12, json["passports"]!.AsArray().Count);
        Assert.All(json["passports"]!.AsArray(), p => Assert.Contains(" version: ", (string)p!["antecedent"]!, StringComparison.Ordinal));
        Assert.Contains("What exactly was compared", full, StringComparison.Ordinal);
        Assert.DoesNotContain("What exactly was compared", brief, StringComparison.Ordinal);
        Assert.Contains("What exactly was compared", File.ReadAllText(Path("page.html")), StringComparison.Ordinal);
        Assert.Contains(
            "First trustee with",
            string.Join(' ', two.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Saved_cards_give_the_same_answer_until_the_scenario_is_edited()
    {
        string[] asked = ["cards", Small(), "--runs", Runs, "--html", Path("a.html"), "--force"];
        var simulated = await Run([.. asked, "--save"]);

        var saved = await Run(asked);
        var fresh = await Run([.. asked, "--fresh"]);
        var ofOtherSeed = await Run([.. asked, "--seed", "5"]);
        File.WriteAllText(asked[1], File.ReadAllText(asked[1]).Replace("names who may", "says who may", StringComparison.Ordinal));
        var edited = await Run(asked);

        Assert.Equal(simulated.Out, saved.Out);
        Assert.Contains(SimulationResults.WereSaved, saved.Error, StringComparison.Ordinal);
        Assert.All([fresh, ofOtherSeed, edited], said =>
            Assert.DoesNotContain(SimulationResults.WereSaved, said.Error, StringComparison.Ordinal)
        );
        Assert.Contains("The saved cards are out of date", edited.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Edited_cards_are_not_used_and_those_from_before_the_checksum_are()
    {
        string[] asked = ["cards", Small(), "--runs", Runs, "--html", Path("a.html"), "--force"];
        var simulated = await Run([.. asked, "--save"]);
        var path = SavedCards.PathOf(asked[1]);
        var file = JsonNode.Parse(File.ReadAllText(path))!.AsObject();
        var old = file.DeepClone().AsObject();
        old.Remove("checksum");
        file["settings"]![0]!["held"]![0] = (int)file["settings"]![0]!["held"]![0]! ^ 1;

        File.WriteAllText(path, file.ToJsonString());
        var (edited, asTable) = (await Run(asked), await Run([.. asked, "--table", path]));
        File.WriteAllText(path, old.ToJsonString());

        Assert.Equal(simulated.Out, edited.Out);
        Assert.StartsWith("The saved cards were changed after Apparat saved them", edited.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.BadInput, asTable.Code);
        Assert.Contains("This table was changed", asTable.Error, StringComparison.Ordinal);
        Assert.Contains(SimulationResults.WereSaved, (await Run(asked)).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_saved_cards_compare_as_simulated_ones_do()
    {
        var small = Small();
        await Run("cards", small, "--runs", Runs, "--html", Path("a.html"), "--save");
        var cards = ScenarioFile.Load(small).Cards;
        string[] asked = ["cards", small, "--runs", Runs, "--compare", cards[0].Name, cards[1].Name, "--json"];

        var (saved, fresh) = (await Run(asked), await Run([.. asked, "--fresh"]));

        Assert.Contains(SimulationResults.WereSaved, saved.Error, StringComparison.Ordinal);
        Assert.Equal(fresh.Out, saved.Out);
    }

    [Fact]
    public async Task The_shipped_cards_are_up_to_date()
    {
        var said = await Run("cards", "stalin", "--compare", "The party machine", "Rivals' mistakes");

        Assert.Contains(SimulationResults.WereSaved, said.Error, StringComparison.Ordinal);
        Assert.True(JsonChecksum.Matches(File.ReadAllBytes(SavedCards.PathOf("history/bolshevik-party"))));
    }

    [Fact]
    public async Task A_table_of_histories_that_are_not_played_so_any_more_is_refused()
    {
        var small = Small();
        await Run("cards", small, "--runs", Runs, "--out", Path("t.json"), "--html", Path("a.html"));
        File.WriteAllText(
            small,
            File.ReadAllText(small).Replace("slate followed: 0.3..0.9", "slate followed: 0.3..0.4", StringComparison.Ordinal)
        );

        var said = await Run("cards", small, "--table", Path("t.json"), "--html", Path("b.html"));

        Assert.Equal(ExitCode.BadInput, said.Code);
        Assert.Contains("out of date", said.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(Path("b.html")));
    }

    [Fact]
    public async Task Two_cards_compared_alone_say_which_mattered_more_and_why()
    {
        var said = await Run("cards", Small(), "--compare", "The chair's hand", "Allies", "--runs", Runs);

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.StartsWith("Which mattered more: The chair's hand, or Allies?", said.Out, StringComparison.Ordinal);
        Assert.Contains("Why: ", said.Out, StringComparison.Ordinal);
        Assert.Contains("The chair names who may be chosen.", said.Out, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task Stored_settings_give_the_same_answer_as_fresh_ones()
    {
        var small = Small();
        string[] asked = ["cards", small, "--compare", "The man", "Allies", "--runs", Runs, "--json"];

        var played = await Run(asked);
        var stored = await Run(asked);
        var fresh = await Run([.. asked, "--fresh"]);

        Assert.Equal(played.Out, stored.Out);
        Assert.Equal(played.Out, fresh.Out);
        Assert.Contains("180 of them were already stored", stored.Error, StringComparison.Ordinal);
        Assert.Contains(" 0 of them were already stored", fresh.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Speed", "Slow")]
    public async Task A_cancelled_play_keeps_what_is_finished_and_says_so()
    {
        using var cancel = new CancellationTokenSource();
        var said = await Run(
            ["cards", Small(), "--all", "--runs", "400", "--fresh", "--progress", "json", "--html", Path("part.html")],
            cancel.Token,
            heard: text =>
            {
                if (text.Contains("\"number\":3", StringComparison.Ordinal))
                    cancel.Cancel();
            }
        );

        Assert.Equal(ExitCode.Cancelled, said.Code);
        Assert.Contains("Stopped early", said.Error, StringComparison.Ordinal);
        Assert.True(File.Exists(Path("part.html")));
    }

    [Theory]
    [InlineData("--compare", "The man")]
    [InlineData("--compare", "The man", "Nobody")]
    [InlineData("--compare", "The man", "The man")]
    public async Task Cards_that_cannot_be_compared_are_told_with_those_there_are(params string[] asked)
    {
        var said = await Run(["cards", Small(), .. asked]);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains("The chair's hand", said.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scenario_without_cards_is_told_what_to_add()
    {
        var said = await Run("cards", Board);

        Assert.Equal(ExitCode.WrongUse, said.Code);
        Assert.Contains("has no cards", said.Error, StringComparison.Ordinal);
    }
}
