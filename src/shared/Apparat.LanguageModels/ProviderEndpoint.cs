namespace Apparat.LanguageModels;

/// <summary>Where the user's environment says that a provider answers, and with which key.</summary>
/// <param name="Address">Its path ends with a slash. A query, such as Azure's version, goes with every request.</param>
/// <param name="IsHosted">True for the address of a company's own service.</param>
/// <param name="Key">The key, if one is set.</param>
/// <param name="KeyVariable">The variable that holds the key, or would. Null if the provider takes none.</param>
internal sealed record ProviderEndpoint(Uri Address, bool IsHosted, ApiKey? Key, string? KeyVariable)
{
    /// <summary>Holds the key for an address that replaces a hosted service, since that service's key must go nowhere else.</summary>
    public const string CustomKeyVariable = "APPARAT_LLM_KEY";

    /// <exception cref="LanguageModelException">The address is malformed, or a hosted service has no key.</exception>
    public static ProviderEndpoint Of(Provider provider, Func<string, string?> environment)
    {
        var address = Value(provider.AddressVariable) is { } typed ? AddressOf(typed, provider) : provider.UsualAddress;
        var isHosted = provider.IsHosted && provider.UsualAddress.IsBaseOf(address);
        var variables = provider.IsHosted && !isHosted ? [CustomKeyVariable] : provider.KeyVariables;
        if (variables.FirstOrDefault(variable => Value(variable) is not null) is { } set)
            return new(address, isHosted, new(set, Value(set)!), set);
        return isHosted
            ? throw ModelFailureWording.SetUp($"{provider.Name} needs a key. Put yours into the environment variable {variables[0]}.")
            : new(address, isHosted, Key: null, variables.FirstOrDefault());

        string? Value(string? variable) => variable is not null && environment(variable)?.Trim() is [_, ..] value ? value : null;
    }

    // What is left out is as usual, so "0.0.0.0" and ":8000" work as they do for the server that listens there.
    private static Uri AddressOf(string typed, Provider provider)
    {
        var usual = provider.UsualAddress;
        var hasScheme = typed.Contains("://", StringComparison.Ordinal);
        var whole = hasScheme ? typed : $"{usual.Scheme}://{(typed.StartsWith(':') ? usual.Host : "")}{typed}";
        if (!Uri.TryCreate(whole, UriKind.Absolute, out var given) || given.Scheme is not ("http" or "https"))
            throw ModelFailureWording.SetUp($"{provider.AddressVariable} is not an address. Set it to one such as {usual}");
        var namesPort = typed.Contains($":{given.Port}", StringComparison.Ordinal);
        var host = given.Host switch
        {
            "0.0.0.0" => "127.0.0.1",
            "[::]" => "[::1]",
            var named => named,
        };
        var path = given.AbsolutePath == "/" ? usual.AbsolutePath : $"{given.AbsolutePath.TrimEnd('/')}/";
        return new UriBuilder(given.Scheme, host, hasScheme || namesPort ? given.Port : usual.Port, path, given.Query).Uri;
    }
}
