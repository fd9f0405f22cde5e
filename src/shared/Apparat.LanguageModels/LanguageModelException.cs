namespace Apparat.LanguageModels;

/// <summary>Why a language model gave no reply that can be used.</summary>
public enum ModelFailure
{
    /// <summary>The name, the address, the key or the server is not as it must be.</summary>
    SetUp,

    /// <summary>No server answers at the address.</summary>
    NoServer,

    /// <summary>The server wants a key, or another one.</summary>
    KeyRefused,

    /// <summary>The server takes no more requests for now.</summary>
    Busy,

    /// <summary>The server reported another error, or sent something that is no reply.</summary>
    ServerError,

    /// <summary>The reply did not end in time.</summary>
    TimedOut,

    /// <summary>The request does not fit into the model's context, or the model read only a part of it.</summary>
    RequestTooLong,

    /// <summary>The reply stops before its end.</summary>
    CutOff,

    /// <summary>The model or its filter refused to answer.</summary>
    Refusal,

    /// <summary>The reply has no text.</summary>
    EmptyReply,

    /// <summary>The reply is longer than any that Apparat reads.</summary>
    ReplyTooLong,
}

/// <summary>A language model gave no reply that can be used. The message says why, and what to do.</summary>
public sealed class LanguageModelException : Exception
{
    private const int LongestQuotation = 400;

    private readonly string _advice;
    private readonly string? _said;

    internal LanguageModelException(ModelFailure failure, string advice, string? said = null, Exception? cause = null)
        : base(string.IsNullOrWhiteSpace(said) ? advice : $"{advice}\nThe message was: {Quoted(said)}", cause) =>
        (Failure, _advice, _said) = (failure, advice, said);

    /// <summary>What went wrong.</summary>
    public ModelFailure Failure { get; }

    /// <summary>The same failure without a key that the server may have echoed, and without its cause, which may hold the key too.</summary>
    internal LanguageModelException Without(ApiKey key) => new(Failure, _advice, _said is null ? null : key.HiddenIn(_said));

    // A server's words are untrusted: one short line, without terminal codes.
    private static string Quoted(string said)
    {
        var line = string.Concat(PlainText.Of(said).Select(c => char.IsControl(c) ? ' ' : c)).Trim();
        return line.Length <= LongestQuotation ? line : $"{line[..LongestQuotation]}...";
    }
}
