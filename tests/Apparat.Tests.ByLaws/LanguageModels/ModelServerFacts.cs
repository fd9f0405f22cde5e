using System.Net;
using System.Net.Sockets;

namespace Apparat.Tests.LanguageModels;

/// <summary>Whatever a server does, the result is a whole reply to the whole request, or a failure that says why not.</summary>
public sealed class ModelServerFacts
{
    private const string Key = "sk-test-0123456789abcdef";
    private static readonly string Request = string.Concat(Enumerable.Repeat("§ 1. The Société meets in \"May\".\n", 100));

    private readonly HurriedClock _clock = new();

    public static TheoryData<string> Protocols => ["ollama", "llama.cpp"];

    [Theory]
    [InlineData("ollama")]
    [InlineData("llama.cpp")]
    [InlineData("lm_studio")]
    [InlineData("openai")]
    public async Task A_request_and_its_reply_travel_whole(string provider)
    {
        var reply = string.Concat(Enumerable.Repeat("quorum: ⅔ of the Société 🗳\n", 500));
        using var model = new StandInModel(reply);

        Assert.Equal(reply, await Ask(model, provider));
        Assert.Equal([Request], model.Requests);
        Assert.Equal("any", (string?)model.Chats[0]["model"]);
        Assert.DoesNotContain("temperature", model.Received[^1].Body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("length", ModelFailure.CutOff)]
    [InlineData("max_tokens", ModelFailure.CutOff)]
    [InlineData("model_context_window_exceeded", ModelFailure.CutOff)]
    [InlineData("tool_calls", ModelFailure.CutOff)]
    [InlineData(null, ModelFailure.CutOff)]
    [InlineData("refusal", ModelFailure.Refusal)]
    [InlineData("content_filter", ModelFailure.Refusal)]
    [InlineData("content_filter: PROHIBITED_CONTENT", ModelFailure.Refusal)]
    public async Task A_reply_that_ends_badly_is_not_taken(string? ending, ModelFailure expected)
    {
        using var model = new StandInModel(new StandInReply("quorum: 5", ending));

        await Fails(expected, model, "ollama");
        await Fails(expected, model, "llama.cpp");
    }

    [Fact]
    public async Task The_end_of_a_turn_is_a_good_ending()
    {
        using var model = new StandInModel(new StandInReply("quorum: 5", "end_turn"));

        Assert.Equal("quorum: 5", await Ask(model));
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public async Task A_reply_that_is_empty_too_long_or_to_a_shortened_request_is_not_taken(string provider)
    {
        using var model = new StandInModel(
            " \n",
            new string('x', ModelReplyCleaner.MostCharacters + 1),
            new("quorum: 5") { TokensRead = 400 }
        );

        await Fails(ModelFailure.EmptyReply, model, provider);
        await Fails(ModelFailure.ReplyTooLong, model, provider);
        await Fails(ModelFailure.RequestTooLong, model, provider);
    }

    [Theory]
    [InlineData("""data: {"choices":[{"delta":{"refusal":"I cannot."},"finish_reason":"stop"}]}""", ModelFailure.Refusal, "I cannot.")]
    [InlineData("""data: {"error":{"message":"Overloaded"}}""", ModelFailure.ServerError, "Overloaded")]
    [InlineData("""{"error":"Unexpected endpoint"}""", ModelFailure.ServerError, "Unexpected endpoint")]
    [InlineData("""data: {"choices":7}""", ModelFailure.ServerError, "not the reply of a language model")]
    [InlineData("<html>Sign in</html>", ModelFailure.ServerError, "not the reply of a language model")]
    [InlineData("""data: {"system_fingerprint":"fp_ollama"}""", ModelFailure.SetUp, "Use ollama/any")]
    public async Task A_failure_may_come_with_status_200(string body, ModelFailure expected, string told)
    {
        using var model = new StandInModel(StandInReply.Exactly(new(200, body)));

        Assert.Contains(told, await Fails(expected, model), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public async Task A_line_without_end_is_not_kept(string provider)
    {
        using var model = new StandInModel(StandInReply.Exactly(new(200, new string('x', 5 << 20))));

        await Fails(ModelFailure.ReplyTooLong, model, provider);
    }

    [Theory]
    [InlineData(400, "Unknown field.", ModelFailure.ServerError, 1)]
    [InlineData(400, "This exceeds the maximum context length.", ModelFailure.RequestTooLong, 1)]
    [InlineData(401, "Wrong key.", ModelFailure.KeyRefused, 1)]
    [InlineData(404, "No such model.", ModelFailure.SetUp, 1)]
    [InlineData(408, "Too slow.", ModelFailure.ServerError, 3)]
    [InlineData(429, "Slow down.", ModelFailure.Busy, 3)]
    [InlineData(500, "Out of memory.", ModelFailure.ServerError, 3)]
    [InlineData(503, "Loading.", ModelFailure.ServerError, 3)]
    public async Task An_error_is_shown_and_retried_only_if_it_may_pass(int status, string said, ModelFailure expected, int attempts)
    {
        using var model = new StandInModel(StandInReply.Error(status, said));

        Assert.EndsWith($"The message was: {said}", await Fails(expected, model), StringComparison.Ordinal);
        Assert.Equal(attempts, model.Requests.Count);
    }

    [Theory]
    [InlineData(2, "Server: busy")]
    [InlineData(7, "Retry-After: 7")]
    [InlineData(30, "Retry-After: Thu, 01 Jan 2026 12:00:30 GMT")]
    [InlineData(1.5, "Retry-After: 7", "retry-after-ms: 1500")]
    public async Task A_retry_waits_as_long_as_the_server_asks(double seconds, params string[] headers)
    {
        using var model = new StandInModel(StandInReply.Error(429, "Slow down.", headers), "quorum: 5");

        Assert.Equal("quorum: 5", await Ask(model));
        Assert.Equal([TimeSpan.FromSeconds(seconds)], _clock.Pauses);
    }

    [Theory]
    [InlineData(400, "true", 3)]
    [InlineData(503, "false", 1)]
    public async Task The_server_may_say_whether_to_retry(int status, string should, int attempts)
    {
        using var model = new StandInModel(StandInReply.Error(status, "No.", $"x-should-retry: {should}"));

        await Assert.ThrowsAsync<LanguageModelException>(() => Ask(model));
        Assert.Equal(attempts, model.Requests.Count);
    }

    [Fact]
    public async Task A_dropped_connection_is_tried_again()
    {
        using var model = new StandInModel(StandInReply.Exactly(Response.Dropped), "quorum: 5");

        Assert.Equal("quorum: 5", await Ask(model));
    }

    [Fact]
    public async Task Nobody_waits_more_than_two_minutes_for_a_retry()
    {
        using var model = new StandInModel(StandInReply.Error(429, "Come back later.", "Retry-After: 121"), "quorum: 5");

        await Fails(ModelFailure.Busy, model);
    }

    [Theory]
    [MemberData(nameof(Protocols))]
    public async Task A_request_that_timed_out_is_not_sent_again(string provider)
    {
        using var model = new StandInModel(_ =>
        {
            _clock.RunOut();
            return StandInReply.Silence;
        });

        await Fails(ModelFailure.TimedOut, model, provider);
        Assert.Single(model.Requests);
    }

    [Fact]
    public async Task An_address_where_nothing_listens_is_named()
    {
        using var taken = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        taken.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var model = new NamedModelClient("ollama/any", _ => $"{taken.LocalEndPoint}");

        var failure = await Assert.ThrowsAsync<LanguageModelException>(() => model.AskAsync(Request, progress: null, default));

        Assert.Equal(ModelFailure.NoServer, failure.Failure);
        Assert.StartsWith($"The server at {taken.LocalEndPoint} does not answer. Start it", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_request_follows_no_redirect()
    {
        using var other = new StandInModel("quorum: 5");
        using var model = new StandInModel(StandInReply.Error(307, "Moved.", $"Location: http://{other.Authority}/v1/chat/completions"));

        await Fails(ModelFailure.ServerError, model);
        Assert.Empty(other.Received);
    }

    [Fact]
    public async Task A_servers_message_is_one_short_line_without_terminal_codes()
    {
        using var model = new StandInModel(StandInReply.Error(400, "\e[2JBad\nrequest" + new string('!', 10_000)));

        var message = await Fails(ModelFailure.ServerError, model);

        Assert.Equal("\n", string.Concat(message.Where(char.IsControl)));
        Assert.True(message.Length < 500);
    }

    [Fact]
    public async Task A_key_that_the_server_echoes_is_in_no_message_and_no_reply()
    {
        using var model = new StandInModel(
            StandInReply.Error(401, $"{Key} is wrong."),
            StandInReply.Error(400, new string('.', 390) + Key),
            new(Key, "refusal"),
            $"{new string('.', 40)}{Key} spans two pieces."
        );

        Assert.Contains(
            "LLAMA_API_KEY.\nThe message was: [key] is wrong.",
            await Fails(ModelFailure.KeyRefused, model),
            StringComparison.Ordinal
        );
        Assert.EndsWith(".[key]", await Fails(ModelFailure.ServerError, model), StringComparison.Ordinal);
        Assert.EndsWith(" [key]", await Fails(ModelFailure.Refusal, model), StringComparison.Ordinal);
        Assert.EndsWith(".[key] spans two pieces.", await Ask(model), StringComparison.Ordinal);
        Assert.All(model.Received, received => Assert.Equal($"Bearer {Key}", received.Authorization));
    }

    [Fact]
    public async Task A_custom_address_never_gets_the_key_of_a_hosted_service()
    {
        using var model = new StandInModel(StandInReply.Error(401, "No key."));

        Assert.Contains("APPARAT_LLM_KEY", await Fails(ModelFailure.KeyRefused, model, "openai"), StringComparison.Ordinal);
        Assert.All(model.Received, received => Assert.Null(received.Authorization));
    }

    [Theory]
    [InlineData(131_072, 20_480)]
    [InlineData(8192, 8192)]
    public async Task Ollama_is_told_to_shorten_nothing_and_given_the_context_that_the_model_has(int longest, int expected)
    {
        using var model = new StandInModel("quorum: 5");
        model.Pages["/api/show"] = $$$"""{"model_info":{"general.architecture":"qwen3","qwen3.context_length":{{{longest}}}}}""";

        await Ask(model, "ollama");

        var chat = model.Chats[0];
        Assert.Equal((false, false, expected), ((bool)chat["truncate"]!, (bool)chat["shift"]!, (int)chat["options"]!["num_ctx"]!));
    }

    [Theory]
    [InlineData("ollama", "/api/version", """{"version":"0.12.5-rc1"}""", "Update it to 0.12.6")]
    [InlineData("ollama", "/api/version", "<html>", "does not answer as Ollama does")]
    [InlineData("ollama", "/api/show", """{"remote_host":"https://example.org"}""", "another computer")]
    [InlineData("openai", "/", "Ollama is running", "Use ollama/any")]
    [InlineData("lm_studio", "/api/v1/models", """{"error":"Unexpected endpoint"}""", "LM Studio 0.4 or later")]
    [InlineData("lm_studio", "/api/v1/models", """{"models":[{"key":"any","loaded_instances":[]}]}""", "any is not loaded")]
    [InlineData(
        "lm_studio",
        "/api/v1/models",
        """{"models":[{"key":"any","loaded_instances":[{"config":{"context_length":4096}}]}]}""",
        "too long"
    )]
    public async Task A_server_that_would_shorten_or_pass_on_the_request_does_not_get_it(
        string provider,
        string path,
        string page,
        string told
    )
    {
        using var model = new StandInModel("quorum: 5");
        model.Pages[path] = page;

        var failure = await Assert.ThrowsAsync<LanguageModelException>(() => Ask(model, provider));

        Assert.Contains(told, failure.Message, StringComparison.Ordinal);
        Assert.Empty(model.Requests);
    }

    [Theory]
    [InlineData("large:cloud")]
    [InlineData("large:120b-cloud")]
    public async Task A_model_in_Ollamas_cloud_is_known_by_its_name(string name)
    {
        using var model = new StandInModel("quorum: 5");

        await Assert.ThrowsAsync<LanguageModelException>(() => Ask(model, "ollama", name));

        Assert.Empty(model.Received);
    }

    private Task<string> Ask(StandInModel model, string provider = "llama.cpp", string name = "any")
    {
        var variables = model.Variables;
        variables["LLAMA_API_KEY"] = variables["OPENAI_API_KEY"] = Key;
        return new NamedModelClient($"{provider}/{name}", variables.GetValueOrDefault) { Clock = _clock }.AskAsync(
            Request,
            progress: null,
            default
        );
    }

    private async Task<string> Fails(ModelFailure expected, StandInModel model, string provider = "llama.cpp")
    {
        var failure = await Assert.ThrowsAsync<LanguageModelException>(() => Ask(model, provider));
        Assert.Equal(expected, failure.Failure);
        Assert.DoesNotContain(Key, failure.ToString(), StringComparison.Ordinal);
        return failure.Message;
    }
}
