using System.Net;
using Microsoft.Extensions.AI;

namespace Apparat.Tests.LanguageModels;

/// <summary>A library user's own client is held to the same rules.</summary>
public sealed class AnyClientFacts
{
    public static TheoryData<string, ModelFailure> Faults =>
        new()
        {
            { "401", ModelFailure.KeyRefused },
            { "time-out", ModelFailure.TimedOut },
            { "connection lost", ModelFailure.CutOff },
            { "other", ModelFailure.ServerError },
        };

    [Fact]
    public async Task Thoughts_count_as_progress_and_are_no_part_of_the_reply()
    {
        using var client = new OwnClient([
            new(ChatRole.Assistant, [new TextReasoningContent("Hm.")]),
            new(ChatRole.Assistant, "quorum: 5") { FinishReason = ChatFinishReason.Stop },
        ]);
        var progress = new Heard();

        Assert.Equal("quorum: 5", await LanguageModel.AskAsync(client, "Read this.", progress));
        Assert.Equal([3, 12], progress);
    }

    [Theory]
    [MemberData(nameof(Faults))]
    public async Task Whatever_it_throws_becomes_one_kind_of_exception(string fault, ModelFailure expected)
    {
        Exception thrown = fault switch
        {
            "401" => new HttpRequestException("No key.", inner: null, HttpStatusCode.Unauthorized),
            "time-out" => new TaskCanceledException(),
            "connection lost" => new IOException("Reset."),
            _ => new InvalidOperationException("Unknown ending."),
        };
        using var client = new OwnClient(Enumerable.Range(0, 1).Select<int, ChatResponseUpdate>(_ => throw thrown));

        var failure = await Assert.ThrowsAsync<LanguageModelException>(() => LanguageModel.AskAsync(client, "Read this."));

        Assert.Equal(expected, failure.Failure);
    }

    private sealed class Heard : List<long>, IProgress<long>
    {
        public void Report(long value) => Add(value);
    }

    private sealed class OwnClient(IEnumerable<ChatResponseUpdate> updates) : IChatClient
    {
        public IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
            IEnumerable<ChatMessage> messages,
            ChatOptions? options = null,
            CancellationToken cancellationToken = default
        ) => updates.ToAsyncEnumerable();

        public Task<ChatResponse> GetResponseAsync(
            IEnumerable<ChatMessage> messages,
            ChatOptions? options = null,
            CancellationToken cancellationToken = default
        ) => Task.FromResult(updates.ToChatResponse());

        public object? GetService(Type serviceType, object? serviceKey = null) => null;

        public void Dispose() { }
    }
}
