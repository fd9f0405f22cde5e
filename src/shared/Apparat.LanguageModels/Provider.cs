using Microsoft.Extensions.AI;

namespace Apparat.LanguageModels;

/// <summary>A program or service that runs language models.</summary>
/// <param name="Name">What stands before the slash in a model's name.</param>
/// <param name="UsualAddress">Where it answers.</param>
/// <param name="AddressVariable">The variable that names another address, if there is one.</param>
/// <param name="KeyVariables">The variables that may hold its key. The first that is set counts.</param>
/// <param name="Connect">Makes the client for a server and a model on it.</param>
internal sealed record Provider(
    string Name,
    Uri UsualAddress,
    string? AddressVariable,
    ImmutableArray<string> KeyVariables,
    Func<ModelServerConnection, string, IChatClient> Connect
)
{
    public static readonly ImmutableArray<Provider> All =
    [
        new("ollama", new("http://127.0.0.1:11434/"), "OLLAMA_HOST", [], Ollama),
        new("llama.cpp", new("http://127.0.0.1:8080/v1/"), "LLAMA_CPP_BASE_URL", ["LLAMA_API_KEY"], OpenAiStyle),
        new("lm_studio", new("http://127.0.0.1:1234/v1/"), "LM_STUDIO_API_BASE", ["LM_API_TOKEN"], LmStudio),
        new("openai", new("https://api.openai.com/v1/"), "OPENAI_BASE_URL", ["OPENAI_API_KEY"], OpenAiStyle),
        new(
            "gemini",
            new("https://generativelanguage.googleapis.com/v1beta/openai/"),
            null,
            ["GOOGLE_API_KEY", "GEMINI_API_KEY"],
            OpenAiStyle
        ),
        new("anthropic", new("https://api.anthropic.com/v1/"), null, ["ANTHROPIC_API_KEY"], OpenAiStyle),
    ];

    /// <summary>True for a company's service, false for a program that users run themselves.</summary>
    public bool IsHosted => !UsualAddress.IsLoopback;

    private static OllamaClient Ollama(ModelServerConnection server, string model) => new(server, model);

    private static LmStudioClient LmStudio(ModelServerConnection server, string model) => new(server, model);

    private static OpenAiStyleClient OpenAiStyle(ModelServerConnection server, string model) => new(server, model);
}
