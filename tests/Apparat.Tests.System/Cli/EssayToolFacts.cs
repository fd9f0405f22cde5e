using System.Text;
using System.Text.Json.Nodes;
using ModelContextProtocol.Client;

namespace Apparat.Tests;

/// <summary>The tool <c>mark_essay</c> of <c>apparat mcp</c>.</summary>
public sealed class EssayToolFacts : AtTheConsole
{
    [Fact]
    [Trait("Speed", "Slow")]
    public async Task An_assistant_gets_the_same_request_and_its_reply_serves_the_command()
    {
        var file = Write("essay.txt", SampleEssay.Text);
        var server = new StdioClientTransport(
            new()
            {
                Command = "dotnet",
                Arguments = [OtherPrograms.ApparatDll, "mcp", Path("")],
                ShutdownTimeout = TimeSpan.Zero,
            }
        );
        await using var client = await McpClient.CreateAsync(server);
        async Task<JsonObject> Call(string key, object value)
        {
            var arguments = new Dictionary<string, object?>(StringComparer.Ordinal)
            {
                ["case"] = SampleEssay.Case,
                ["path"] = "essay.txt",
                [key] = value,
            };
            return JsonNode.Parse($"{(await client.CallToolAsync("mark_essay", arguments)).StructuredContent}")!.AsObject();
        }

        var first = await Call("cursor", 0);
        var record = new StringBuilder($"{first["record"]}\n");
        for (var page = first; page["next_cursor"] is { } next; record.Append($"{page["record"]}\n"))
            page = await Call("cursor", (int)next);
        var refused = await Call("reply", "No.");
        var marked = await Call("reply", SampleEssay.Reply($"{record}"));

        var essay = Essay.Open(file, SampleEssay.Case);
        Assert.StartsWith(
            $"{first["instructions"]}\nRECORD\n{record}\nESSAY\n{first["essay_quote"]}",
            essay.Request,
            StringComparison.Ordinal
        );
        Assert.StartsWith("reply: This reply has no marks", (string?)refused["error"], StringComparison.Ordinal);
        Assert.Equal(essay.Mark().Summary, (string?)marked["summary"]);
        Assert.True(essay.HasReply);
        Assert.Equal(
            ["quote", "note_with_quote"],
            marked["marks"]![3]!.AsObject().Where(f => $"{f.Value}".Contains("French")).Select(f => f.Key)
        );
    }
}
