namespace Apparat.Tests.LanguageModels;

/// <summary>A stand-in answers in the shapes of Gemini, OpenAI, Mistral, Together, OpenRouter and Azure.</summary>
public sealed class HostedServiceFacts
{
    private const string Reply = "quorum: 5";
    private const string Whole = """{"choices":[{"delta":{"content":"quorum: 5"},"finish_reason":"stop"}]}""";
    private const string NoStream = """{"error":{"message":"Not for your account.","param":"stream"}}""";

    private readonly HurriedClock _clock = new();

    [Fact]
    public async Task A_pause_in_the_body_is_kept()
    {
        using var model = new StandInModel(
            Raw(429, """[{"error":{"message":"Quota.","details":[{"links":[]},{"retryDelay":"37.5s"}]}}]"""),
            Reply
        );

        Assert.Equal(Reply, await Ask(model));
        Assert.Equal([TimeSpan.FromSeconds(37.5)], _clock.Pauses);
    }

    [Fact]
    public async Task A_service_that_will_not_stream_gives_its_reply_in_one_piece()
    {
        using var model = new StandInModel(Raw(400, NoStream), Raw(200, Whole.Replace("delta", "message").Replace("{", "{\n  ")));

        Assert.Equal(Reply, await Ask(model));
        Assert.Equal(["messages", "model"], model.Chats[1].Select(field => field.Key).Order());
    }

    [Fact]
    public async Task Refused_options_are_left_out()
    {
        using var model = new StandInModel(
            Raw(422, """{"message":{"detail":[{"type":"extra_forbidden","loc":["body","stream_options"]}]},"param":null}"""),
            Reply
        );

        Assert.Equal(Reply, await Ask(model));
        Assert.Equal(["messages", "model", "stream"], model.Chats[1].Select(field => field.Key).Order());
    }

    [Fact]
    public async Task A_field_is_left_out_only_once()
    {
        using var model = new StandInModel(Raw(400, NoStream));

        await Assert.ThrowsAsync<LanguageModelException>(() => Ask(model));
        Assert.Equal(2, model.Chats.Count);
    }

    [Theory]
    [InlineData("""{"choices":[{"delta":{"content":"quorum: 5"},"finish_reason":"eos","error":null}]}""")]
    [InlineData(
        """{"choices":[{"delta":{"content":[{"type":"thinking","thinking":[{"type":"text","text":"Six?"}]},{"type":"text","text":"quorum: 5"}]},"finish_reason":"stop"}]}"""
    )]
    public async Task A_whole_reply_is_used(string chunk)
    {
        using var model = new StandInModel(Raw(200, Events(chunk)));

        Assert.Equal(Reply, await Ask(model));
    }

    [Fact]
    public async Task An_event_may_have_a_comment_a_name_and_several_lines()
    {
        const string Event =
            ": busy\n\nevent: chunk\ndata: {\"choices\":[{\"delta\":{\"content\":\"quorum: 5\"},\ndata: \"finish_reason\":\"stop\"}]}\n\n";
        using var model = new StandInModel(Raw(200, Event));

        Assert.Equal(Reply, await Ask(model));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_last_event_ends_the_reply_whatever_the_connection_does(bool staysOpen)
    {
        using var model = new StandInModel(StandInReply.Exactly(new(200, Events(Whole)) { IsUnfinished = true, StaysOpen = staysOpen }));

        Assert.Equal(Reply, await Ask(model).WaitAsync(TimeSpan.FromMinutes(1)));
    }

    [Theory]
    [InlineData(400, """{"error":{"message":"Provider failed","metadata":{"raw":"{\"error\":{\"message\":\"No credit left\"}}"}}}""")]
    [InlineData(200, """data: {"choices":[{"finish_reason":"error","error":{"message":"No credit left"}}]}""")]
    public async Task The_reason_of_a_service_behind_the_server_is_quoted(int status, string body)
    {
        using var model = new StandInModel(Raw(status, body));

        Assert.Contains("No credit left", (await Assert.ThrowsAsync<LanguageModelException>(() => Ask(model))).Message);
    }

    [Fact]
    public async Task The_query_of_an_address_is_kept()
    {
        using var model = new StandInModel(Reply);

        Assert.Equal(Reply, await Ask(model, "?api-version=2024-10-21"));
        Assert.Equal("/v1/chat/completions?api-version=2024-10-21", model.Received[^1].Path);
    }

    private static StandInReply Raw(int status, string body) => StandInReply.Exactly(new(status, body));

    private static string Events(string chunk) => $"data: {chunk}\r\n\r\ndata: [DONE]\r\n\r\n";

    private Task<string> Ask(StandInModel model, string query = "")
    {
        var variables = model.Variables;
        variables["OPENAI_BASE_URL"] += query;
        return new NamedModelClient("openai/any", variables.GetValueOrDefault) { Clock = _clock }.AskAsync(
            "Read this.",
            progress: null,
            default
        );
    }
}
