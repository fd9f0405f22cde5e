namespace Apparat.LanguageModels;

/// <summary>A model that the user named as <c>provider/name</c>.</summary>
internal sealed class NamedModelClient
{
    private static readonly TimeSpan HostedTimeLimit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan OtherTimeLimit = TimeSpan.FromHours(1);

    private readonly Provider _provider;
    private readonly string _name;
    private readonly Func<string, string?> _environment;

    /// <exception cref="LanguageModelException">The name is malformed.</exception>
    public NamedModelClient(string typed, Func<string, string?> environment)
    {
        var parts = typed.Split('/', 2, StringSplitOptions.TrimEntries);
        var provider = Provider.All.FirstOrDefault(one => one.Name.Equals(parts[0], StringComparison.OrdinalIgnoreCase));
        if (provider is null || parts is not [_, [_, ..] name] || name.Any(char.IsControl))
        {
            var providers = Writing.List(Provider.All.Select(one => one.Name), "or");
            throw ModelFailureWording.SetUp($"Name a model as PROVIDER/NAME, such as ollama/gemma3. The provider is {providers}.");
        }
        (_provider, _name, _environment) = (provider, name, environment);
    }

    /// <summary>Times the pauses between attempts, and the limit for the reply.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <exception cref="LanguageModelException">The address is malformed, or a hosted service has no key.</exception>
    public ProviderEndpoint Endpoint => field ??= ProviderEndpoint.Of(_provider, _environment);

    /// <summary>Where a request goes, such as "ollama/gemma3 on this computer (127.0.0.1:11434)".</summary>
    public string Destination =>
        Endpoint.Address is { IsLoopback: true } here
            ? $"{_provider.Name}/{_name} on this computer ({here.Authority})"
            : $"{_provider.Name}/{_name} at {Endpoint.Address.Authority}";

    /// <summary>Asks within a time limit. Neither the reply nor a failure holds the key.</summary>
    /// <exception cref="LanguageModelException">There is no reply that can be used.</exception>
    public async Task<string> AskAsync(string request, IProgress<long>? progress, CancellationToken cancel)
    {
        using var client = _provider.Connect(new ModelServerConnection(Endpoint, Clock), _name);
        using var timeLimit = new CancellationTokenSource(Endpoint.IsHosted ? HostedTimeLimit : OtherTimeLimit, Clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeLimit.Token);
        try
        {
            var reply = await LanguageModel.AskAsync(client, request, progress, either.Token);
            return Endpoint.Key?.HiddenInReply(reply) ?? reply;
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw ModelFailureWording.TimedOut();
        }
        catch (LanguageModelException e) when (Endpoint.Key is { } key)
        {
            throw e.Without(key);
        }
    }
}
