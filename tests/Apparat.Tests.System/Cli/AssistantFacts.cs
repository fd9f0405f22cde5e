using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ModelContextProtocol.Client;

namespace Apparat.Tests;

/// <summary><c>apparat mcp</c>. Its client is in <c>tests/assistants</c>.</summary>
public sealed class AssistantFacts
{
    [Fact]
    [Trait("Speed", "Slow")]
    public Task The_protocols_own_client_can_use_every_tool() =>
        OtherPrograms.RunScript("assistants/server.test.mjs", OtherPrograms.ApparatDll);

    [Fact]
    public async Task A_client_reads_a_document_in_the_folder_and_gets_the_kept_replies()
    {
        var folder = $"{Golden.Root}/scenarios/by-laws";
        var server = new StdioClientTransport(
            new()
            {
                Command = "dotnet",
                Arguments = [OtherPrograms.ApparatDll, "mcp", folder],
                ShutdownTimeout = TimeSpan.Zero,
            }
        );
        await using var client = await McpClient.CreateAsync(server);

        var read = await client.CallToolAsync("read_document", new Dictionary<string, object?> { ["path"] = $"{folder}/rowing-club.md" });

        Assert.Contains("The quorum at a general meeting is eight members.", $"{read.StructuredContent}", StringComparison.Ordinal);
        var id = JsonNode.Parse($"{read.StructuredContent}")!["document"]!.ToJsonString();
        var replies = new StringBuilder();
        foreach (var line in await File.ReadAllLinesAsync($"{Golden.Root}/tests/Cases/outputs/assistant-calls.txt"))
        {
            var call = line.Replace("\"ID\"", id).Split(' ', 2);
            var reply = await client.CallToolAsync(call[0], JsonSerializer.Deserialize<Dictionary<string, object?>>(call[1]));
            replies.Append($"{line}\n  {string.Concat(reply.Content)}\n");
        }
        Golden.Holds(replies.ToString(), "tests", "Cases", "outputs", "assistant-replies.txt");
    }

    [Fact]
    public void The_prompt_lists_every_loophole() =>
        Assert.All(LoopholeScorer.All, kind =>
            Assert.Contains($"\n- {kind.Id()}: ", AssistantServer.Text("review.md"), StringComparison.Ordinal)
        );
}
