using Apparat.ByLaws.Questions;
using Apparat.Cli.Assisting;
using ModelContextProtocol.Client;

namespace Apparat.Tests;

/// <summary><c>apparat mcp</c>. Its client is in <c>tests/assistants</c>.</summary>
public sealed class AssistantFacts
{
    [Fact]
    [Trait("Speed", "Slow")]
    public Task The_protocols_own_client_can_use_every_tool() =>
        OtherPrograms.RunScript("assistants/server.test.mjs", Path.Combine(AppContext.BaseDirectory, "Apparat.Cli.dll"));

    [Fact]
    public async Task A_client_gets_the_sentences_of_a_document_in_the_folder()
    {
        var folder = $"{Golden.Root}/scenarios/by-laws";
        var server = new StdioClientTransport(
            new()
            {
                Command = "dotnet",
                Arguments = [typeof(McpCommand).Assembly.Location, "mcp", folder],
                ShutdownTimeout = TimeSpan.Zero,
            }
        );
        await using var client = await McpClient.CreateAsync(server);

        var read = await client.CallToolAsync("read_document", new Dictionary<string, object?> { ["path"] = $"{folder}/rowing-club.md" });

        Assert.Contains("The quorum at a general meeting is eight members.", $"{read.StructuredContent}", StringComparison.Ordinal);
    }

    [Fact]
    public void The_prompt_lists_every_loophole() =>
        Assert.All(
            Loopholes.All,
            kind => Assert.Contains($"\n- {kind.Id()}: ", AssistantServer.Text("review.md"), StringComparison.Ordinal)
        );
}
