namespace Apparat.Tests.LanguageModels;

/// <summary>A model's name and the user's environment decide where a request would go. Nothing is sent here.</summary>
public sealed class NamedModelFacts
{
    [Theory]
    [InlineData("", "http://127.0.0.1:11434/")]
    [InlineData("0.0.0.0", "http://127.0.0.1:11434/")]
    [InlineData("[::]:8000", "http://[::1]:8000/")]
    [InlineData(":8000", "http://127.0.0.1:8000/")]
    [InlineData("models.example.org", "http://models.example.org:11434/")]
    [InlineData("models.example.org:80", "http://models.example.org/")]
    [InlineData("https://anna:secret@example.org/ollama", "https://example.org/ollama/")]
    public void An_address_may_leave_out_what_is_usual(string host, string expected) =>
        Assert.Equal(expected, Named("ollama/any", ("OLLAMA_HOST", host)).Endpoint.Address.AbsoluteUri);

    [Theory]
    [InlineData("Ollama/library/small:4b", "ollama/library/small:4b on this computer (127.0.0.1:11434)")]
    [InlineData("gemini/any", "gemini/any at generativelanguage.googleapis.com")]
    public void The_destination_names_the_computer(string name, string expected) =>
        Assert.Equal(expected, Named(name, ("GOOGLE_API_KEY", "key")).Destination);

    [Theory]
    [InlineData("", "usual")]
    [InlineData("https://api.openai.com/v1", "usual")]
    [InlineData("http://api.openai.com/v1", "custom")]
    [InlineData("https://api.openai.com.example.org/v1", "custom")]
    public void Only_the_service_itself_gets_its_key(string address, string expected)
    {
        var model = Named("openai/any", ("OPENAI_BASE_URL", address), ("OPENAI_API_KEY", "usual"), ("APPARAT_LLM_KEY", "custom"));

        Assert.Equal(expected, model.Endpoint.Key?.Header.Parameter);
    }

    [Theory]
    [InlineData("anthropic/any", "OPENAI_API_KEY", "secret", "ANTHROPIC_API_KEY")]
    [InlineData("openai/any", "OPENAI_API_KEY", "secret\nkey", "OPENAI_API_KEY has a space")]
    [InlineData("ollama/any", "OLLAMA_HOST", "ftp://anna:secret@example.org", "OLLAMA_HOST is not an address")]
    public void A_wrong_variable_is_named_and_not_shown(string name, string variable, string value, string told)
    {
        var message = Assert.Throws<LanguageModelException>(() => Named(name, (variable, value)).Endpoint).Message;

        Assert.Contains(told, message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_manual_has_every_provider_with_its_address_and_variables()
    {
        var rows = File.ReadAllLines(Path.Combine(Repository.Root, "docs", "reference", "language-models.md"));
        foreach (var provider in Provider.All)
        {
            var row = Assert.Single(rows, row => row.StartsWith($"| `{provider.Name}` |", StringComparison.Ordinal));
            string[] facts = [provider.UsualAddress.Authority, provider.AddressVariable ?? "", .. provider.KeyVariables];
            Assert.All(facts, fact => Assert.Contains(fact, row, StringComparison.Ordinal));
        }
    }

    private static NamedModelClient Named(string name, params (string Name, string Value)[] variables) =>
        new(name, variables.ToDictionary().GetValueOrDefault);
}
