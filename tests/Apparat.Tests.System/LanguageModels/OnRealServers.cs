using Microsoft.Extensions.AI;

namespace Apparat.Tests.LanguageModels;

/// <summary>Real servers read a request whole or refuse it. Their tiny model shows the protocol, and nothing about quality.</summary>
[Trait("Speed", "Slow")]
public sealed class OnRealServers
{
    [Theory]
    [InlineData("ollama")]
    [InlineData("llama.cpp")]
    public async Task A_request_is_read_whole_or_refused_and_a_reply_is_whole_or_refused(string provider)
    {
        await using var server = await RealServer.Start(provider);
        var model = new NamedModelClient($"{provider}/tiny", AddressesOf(server));
        // More than the 4,096 tokens to which Ollama would shorten it.
        var request = Bytes(6000);

        Assert.Equal(TinyModel.Reply, await model.AskAsync(request, progress: null, default));
        // Now the server has it in its cache, and must still count all of it.
        Assert.InRange(await TokensRead(provider, model, request), request.Length, request.Length + 10);
        Assert.Equal(ModelFailure.RequestTooLong, (await Failure(model, Bytes(TinyModel.Context + 100))).Failure);
        Assert.Equal(ModelFailure.CutOff, (await Failure(model, Bytes(TinyModel.Context - 20) + TinyModel.Endless)).Failure);
    }

    [Fact]
    public async Task Ollama_is_recognised_behind_another_name_and_tells_of_a_missing_model()
    {
        await using var server = await RealServer.Start("ollama");

        var disguised = await Failure(new("openai/tiny", AddressesOf(server)), "Read this.");
        var missing = await Failure(new("ollama/missing", AddressesOf(server)), "Read this.");

        Assert.Contains("Use ollama/tiny", disguised.Message, StringComparison.Ordinal);
        Assert.Contains("no such model", missing.Message, StringComparison.Ordinal);
    }

    private static Func<string, string?> AddressesOf(RealServer server) =>
        variable => Provider.All.Any(provider => provider.AddressVariable == variable) ? $"http://{server.Authority}" : null;

    // One long word: Apparat's own estimates let it pass, so any refusal is the server's.
    private static string Bytes(int count) => new('a', count);

    private static Task<LanguageModelException> Failure(NamedModelClient model, string request) =>
        Assert.ThrowsAsync<LanguageModelException>(() => model.AskAsync(request, progress: null, default));

    private static async Task<long> TokensRead(string provider, NamedModelClient model, string request)
    {
        using var client = Provider
            .All.Single(one => one.Name == provider)
            .Connect(new ModelServerConnection(model.Endpoint, model.Clock), "tiny");
        return (await client.GetResponseAsync(request)).Usage?.InputTokenCount ?? 0;
    }
}
