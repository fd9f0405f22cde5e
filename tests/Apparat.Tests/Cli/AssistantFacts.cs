using System.Diagnostics;
using Apparat.ByLaws.Questions;
using Apparat.Cli.Assisting;

namespace Apparat.Tests;

/// <summary><c>apparat mcp</c>. Its client is in <c>tests/assistants</c>, and needs <c>npm ci</c>.</summary>
public sealed class AssistantFacts
{
    [Fact]
    [Trait("Speed", "Slow")]
    public async Task The_protocols_own_client_can_use_every_tool()
    {
        string[] files =
        [
            Path.Combine(Golden.Root, "tests", "assistants", "server.test.mjs"),
            Path.Combine(AppContext.BaseDirectory, "Apparat.Cli.dll"),
        ];
        using var node = Process.Start(
            new ProcessStartInfo("node", files)
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                UseShellExecute = false,
            }
        )!;
        var said = await Task.WhenAll(node.StandardOutput.ReadToEndAsync(), node.StandardError.ReadToEndAsync());
        await node.WaitForExitAsync();

        Assert.True(node.ExitCode == 0, string.Concat(said));
    }

    [Fact]
    public void The_prompt_lists_every_loophole() =>
        Assert.All(
            Loopholes.All,
            kind => Assert.Contains($"\n- {kind.Id()}: ", AssistantServer.Text("review.md"), StringComparison.Ordinal)
        );
}
