using System.Text.Json.Nodes;

namespace Apparat.Tests;

/// <summary>The page of cards in a real Chromium: at a desk, on a phone, without scripting, and printed.</summary>
[Trait("Speed", "Slow")]
public sealed class CardsInABrowser
{
    [Fact]
    public async Task A_switch_changes_the_numbers_and_every_sheet_prints()
    {
        const string name = "history/bolshevik-party";
        var scenario = ScenarioFile.Load(name);
        var table = await Cards.Play(scenario, CardStudy.OneByOne(scenario.Cards.Length), late: false, seed: 1, runs: 10, otherRuns: 10);
        var answer = new CaseAnswer(name, scenario, default);
        table = table with { Judgement = answer.Opening };
        var lesson = Claims.Load(name).ForLesson(table.Cards);
        var folder = Directory.CreateTempSubdirectory("apparat-cards-").FullName;
        try
        {
            var page = Path.Combine(folder, "cards.html");
            await File.WriteAllTextAsync(page, CardPage.Of(table, ["apparat cards history/bolshevik-party"], lesson, provisions: null));

            var seen = await Look(page);

            Assert.Empty(seen["errors"]!.AsArray());
            Assert.Empty(seen["requests"]!.AsArray());
            Assert.Equal(Shown(table, table.AllOn), Texts(seen["before"]));
            Assert.Equal(Shown(table, table.AllOn & ~1), Texts(seen["after"]));
            Assert.Equal(Shown(table, 0), Texts(seen["none"]));
            Assert.Equal(Texts(seen["before"]), Texts(seen["again"]));
            Assert.StartsWith($"Off: {table.Cards[0].Name}.", (string)seen["setting"]!, StringComparison.Ordinal);
            Assert.Equal("solid", (string)seen["outline"]!);
            Assert.True((bool)seen["firstScreen"]!, "Title, answer and cards do not fit on the first screen.");
            Assert.Equal(["0 1"], Texts(seen["pairsShown"]));
            Assert.Equal(["1 2"], Texts(seen["pairsChosen"]));
            foreach (var width in new[] { seen["deskWidth"]!, seen["phoneWidth"]! })
            {
                Assert.True((int)width["page"]! <= (int)width["window"]!, width.ToJsonString());
                Assert.Empty(width["outside"]!.AsArray());
            }
            Assert.Equal(table.Settings.Length, (int)seen["withoutScripting"]!["settings"]!);
            Assert.Equal(table.Pairs.Length, (int)seen["withoutScripting"]!["pairs"]!);
            Assert.Equal(2, (int)seen["plan"]!);
            Assert.Equal(4, (int)seen["lesson"]!);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static string[] Shown(CardTable table, int on) =>
        [.. Enumerable.Range(0, table.Statements.Length).Select(s => Figures.Hundredths(table[on]![s]))];

    private static string[] Texts(JsonNode? list) => [.. list!.AsArray().Select(t => (string)t!)];

    private static async Task<JsonObject> Look(string page) =>
        JsonNode.Parse(await OtherPrograms.RunScript("pages/cards.mjs", OtherPrograms.RequireChromium(), page))!.AsObject();
}
