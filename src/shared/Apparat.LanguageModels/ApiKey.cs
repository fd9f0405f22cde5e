using System.Net.Http.Headers;

namespace Apparat.LanguageModels;

/// <summary>A key from the user's environment. It leaves this class only as the header of a request.</summary>
internal sealed class ApiKey
{
    private const string Mask = "[key]";

    // Servers that need no key are often given a word such as "local", which an honest reply may have too.
    private const int ShortestSecret = 12;

    private readonly string _value;

    /// <exception cref="LanguageModelException">No header could carry it.</exception>
    public ApiKey(string variable, string value) =>
        _value = value.AsSpan().ContainsAnyExceptInRange('!', '~')
            ? throw ModelFailureWording.SetUp($"{variable} has a space or another sign that no key has. Set it to the key alone.")
            : value;

    public AuthenticationHeaderValue Header => new("Bearer", _value);

    public string HiddenIn(string message) => message.Replace(_value, Mask, StringComparison.Ordinal);

    public string HiddenInReply(string reply) => _value.Length < ShortestSecret ? reply : HiddenIn(reply);
}
