using Apparat.ByLaws.Questions;
using Apparat.Cli.Assisting;

namespace Apparat.Tests;

/// <summary><c>apparat mcp</c>. Its client is in <c>tests/assistants</c>.</summary>
public sealed class AssistantFacts
{
    [Fact]
    [Trait("Speed", "Slow")]
    public Task The_protocols_own_client_can_use_every_tool() =>
        OtherPrograms.RunScript("assistants/server.test.mjs", Path.Combine(AppContext.BaseDirectory, "Apparat.Cli.dll"));

    [Fact]
    public void The_prompt_lists_every_loophole() =>
        Assert.All(
            Loopholes.All,
            kind => Assert.Contains($"\n- {kind.Id()}: ", AssistantServer.Text("review.md"), StringComparison.Ordinal)
        );
}
