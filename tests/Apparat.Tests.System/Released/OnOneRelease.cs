using System.Text.Json.Nodes;
using ModelContextProtocol.Client;

namespace Apparat.Tests;

/// <summary>What holds for the folder of each release that had today's results version.</summary>
public abstract class OnOneRelease(string version, string byLaws) : OnReleasedFiles
{
    // A forecast now begins with what it assumes, after a sentence on how long the present majority lasts.
    private const string SeatAssumptions = """
        "If the body has 5 seats, the running terms keep that majority until 30 June 2027, when the term of Cy Lark ends.",
        "If the body has 5 seats, and Quill is the appointer now and stays in office until then
        """;

    // These fields must stay, but their text is for people and may be reworded.
    internal static readonly string[] ProseFields = (
        "advice after aim answer arithmetic assumed assumption basis before caution caveats changes coverage does fix headline message "
        + "minutes motion next_steps note notes notice objection opening opening_motions played question reading statement effect "
        + "story summary text title understood why why_no_motion"
    ).Split(' ');

    internal string ByLaws => Then(byLaws);

    [Fact]
    public async Task A_result_folder_verifies_and_its_plan_gives_the_same_tables()
    {
        Assert.Equal(ExitCode.Done, (await Run("verify", Then("result"))).Code);

        var plan = JsonNode.Parse(await File.ReadAllTextAsync(Then("result/plan.json")))!;
        string[] asThen = ["--runs", $"{plan["runs"]}", "--with", "the record does not hold"];
        await Run(["run", Then($"result/{plan["scenario"]!["file"]}"), .. asThen, "--out", Path("now")]);

        Assert.All(["runs.csv", "turns.csv", "people.csv"], table =>
            Assert.Equal(File.ReadAllText(Then($"result/{table}")), File.ReadAllText(Path($"now/{table}")))
        );
    }

    [Fact]
    public async Task Assistants_find_every_tool_and_argument_and_need_no_new_one()
    {
        string[] arguments = [typeof(McpCommand).Assembly.Location, "mcp", Then(".")];
        await using var client = await McpClient.CreateAsync(
            new StdioClientTransport(
                new()
                {
                    Command = "dotnet",
                    Arguments = arguments,
                    ShutdownTimeout = TimeSpan.Zero,
                }
            )
        );
        var tools = (await client.ListToolsAsync()).ToDictionary(tool => tool.Name, tool => JsonObject.Create(tool.JsonSchema)!);

        foreach (var tool in JsonNode.Parse(await File.ReadAllTextAsync(Then("mcp-tools-list.json")))!["tools"]!.AsArray())
        {
            var (then, now) = (tool!["inputSchema"]!, tools[$"{tool["name"]}"]);
            Assert.Empty(new JsonShape(then["properties"]).Paths().Except(new JsonShape(now["properties"]).Paths()));
            Assert.Subset(Required(then), Required(now));
        }

        static HashSet<string> Required(JsonNode schema) => [.. (schema["required"]?.AsArray() ?? []).Select(name => $"{name}")];
    }

    internal static IEnumerable<string> Events(string file) =>
        File.ReadLines(file).Where(line => line.Split(':', ';')[0] is "UID" or "DTSTART" or "SUMMARY");

    internal static HashSet<string> Each(JsonNode? list, string key, string value) =>
        [.. list!.AsArray().Select(item => $"{item![key]} {item[value]}")];

    // In the stored answers on amending, the third quotation is only the closest other passage.
    internal static JsonNode WithDecidingClauses(JsonNode answer)
    {
        answer["clauses"]!.AsArray().RemoveAt(2);
        answer["quotes"]!.AsArray().RemoveAt(2);
        return answer;
    }

    internal string Then(string name) => Path($"{version}/{name}");

    // Text for people may change. Only these words do, so the figures and clauses in the same sentences are still compared.
    internal JsonNode Printed(string name) =>
        JsonNode.Parse(
            File.ReadAllText(Then($"json/{name}.json"))
                .Replace("Have a quorum of the general meeting", "Have a quorum of the members", StringComparison.Ordinal)
                .Replace("Put it to the general meeting", "Put it to the members", StringComparison.Ordinal)
                .Replace("Central Committee: 559 to 65\"", "Central Committee: 559 to 65, 41 abstaining\"", StringComparison.Ordinal)
                .Replace("A member can be expelled by the Committee.", "The Committee can expel a member.", StringComparison.Ordinal)
                .Replace("\"Quill can have a majority from", $"{SeatAssumptions}, Quill can have a majority from", StringComparison.Ordinal)
        )!;

    internal async Task<JsonNode> Meeting(params string[] options)
    {
        var said = await Run(["meeting", ByLaws, .. options, "--json"]);
        Assert.Equal(ExitCode.Done, said.Code);
        return said.Json;
    }

    internal async Task StillAccepts(string name)
    {
        var baseline = Then($"{name}-baseline.json");

        var said = await Run("lint", Then($"{name}.txt"), "--baseline", baseline, "--json");

        Assert.Equal(ExitCode.Done, said.Code);
        Assert.All(said.Json["charters"]![0]!["findings"]!.AsArray(), finding => Assert.NotNull(finding!["accepted"]));
        Assert.Equal(ExitCode.Findings, (await Run("lint", Then($"{name}.txt"), "--json")).Code);
    }

    internal static void Keeps(JsonNode then, JsonNode now, params string[] notProse)
    {
        KeepsFieldsAndValues(then, now);
        // Paths depend on the folder.
        KeepsEveryValue(then, now, [.. ProseFields.Except(notProse), "file", "document", "against"]);
    }

    // Objects may have gained fields.
    internal static void KeepsEveryValue(JsonNode? then, JsonNode? now, params string[] except)
    {
        if (then is JsonObject fields)
            Assert.All(fields.ExceptBy(except, one => one.Key), one => KeepsEveryValue(one.Value, now![one.Key], except));
        else if (then is JsonArray items && items.Count == now!.AsArray().Count)
            Assert.All(items, (item, at) => KeepsEveryValue(item, now[at], except));
        else
            Assert.Equal($"{then}", $"{now}");
    }

    internal void KeepsFieldsAndValues(string printed, JsonNode now, params string[] values) =>
        KeepsFieldsAndValues(Printed(printed), now, values);

    internal static void KeepsFieldsAndValues(JsonNode then, JsonNode now, params string[] values)
    {
        var fields = new JsonShape(now).Paths().ToList();
        // A field that was null or empty then has no type, and may have one now.
        Assert.DoesNotContain(new JsonShape(then).Paths(), path =>
            !fields.Exists(field =>
                field.StartsWith(path, StringComparison.Ordinal) && field.ElementAtOrDefault(path.Length) is '\0' or ':' or '[' or '.'
            )
        );
        Assert.All(values, path => KeepsEveryValue(At(then, path), At(now, path)));

        static JsonNode? At(JsonNode? json, string path) => path.Split('.').Aggregate(json, (node, name) => node![name]);
    }
}
