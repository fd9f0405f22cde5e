using System.Text.Json.Nodes;

namespace Apparat.LanguageModels;

/// <summary>LM Studio may drop a part of what does not fit. So the model must be loaded already, with a context that is long enough.</summary>
internal sealed class LmStudioClient(ModelServerConnection server, string model) : OpenAiStyleClient(server, model)
{
    private const int LeastReplyTokens = 4096;

    protected override async Task<JsonObject> Prepare(string text, CancellationToken cancel)
    {
        var body = await base.Prepare(text, cancel);
        var catalogue = ServerJson.Read(await Server.Fetch("../api/v1/models", body: null, cancel), ServerJson.Default.Catalogue);
        var contexts =
            from listed in catalogue.Models
                ?? throw ModelFailureWording.SetUp("Apparat needs LM Studio 0.4 or later. Update it, or check its address.")
            from instance in listed.LoadedInstances ?? []
            where instance.Id == Model || listed.Key == Model
            select instance.Config?.ContextLength;
        var needed = TokenEstimator.Generously(text) + LeastReplyTokens;
        var advice = $"Load it in LM Studio with a context length of at least {needed:N0}.";
        return contexts.Min() switch
        {
            null => throw ModelFailureWording.SetUp($"{Model} is not loaded. {advice}"),
            var context when context < needed => throw new LanguageModelException(
                ModelFailure.RequestTooLong,
                $"The request is too long for {Model} with its context of {context:N0} tokens. {advice}"
            ),
            _ => body,
        };
    }

    internal sealed record Catalogue(ListedModel[]? Models);

    internal sealed record ListedModel(string? Key, Instance[]? LoadedInstances);

    internal sealed record Instance(string? Id, Configuration? Config);

    internal sealed record Configuration(long? ContextLength);
}
