using System.Net;
using System.Text.Json;

namespace Apparat.LanguageModels;

/// <summary>The failures that any model can have, each in words that say what to do.</summary>
internal static class ModelFailureWording
{
    private const string LongerContext = "Choose a model with a longer context, or give this one a longer context on its server.";

    // Services share no code for a request that is too long.
    private static readonly string[] SignsOfTooLong =
    [
        "context length",
        "context size",
        "context window",
        "prompt is too long",
        "maximum number of tokens",
    ];

    public static LanguageModelException SetUp(string advice) => new(ModelFailure.SetUp, advice);

    public static LanguageModelException RequestTooLong(string? said = null) =>
        new(ModelFailure.RequestTooLong, $"The request is too long for this model. {LongerContext}", said);

    public static LanguageModelException Shortened(long tokensRead) =>
        new(ModelFailure.RequestTooLong, $"The model read only a part of the request ({tokensRead:N0} tokens). {LongerContext}");

    public static LanguageModelException CutOff() =>
        new(ModelFailure.CutOff, $"The reply was cut off, because the model ran out of room. {LongerContext}");

    public static LanguageModelException BrokenOff(string? said = null) =>
        new(ModelFailure.CutOff, "The reply broke off before its end. Try again.", said);

    public static LanguageModelException Refusal(string said) =>
        new(ModelFailure.Refusal, "The model refused to answer. Try another model.", said);

    public static LanguageModelException EmptyReply() =>
        new(ModelFailure.EmptyReply, "The model's reply is empty. Try again, or try another model.");

    public static LanguageModelException ReplyTooLong() =>
        new(ModelFailure.ReplyTooLong, $"The model wrote more than {ModelReplyCleaner.MostCharacters:N0} characters. Try another model.");

    public static LanguageModelException TimedOut(Exception? cause = null) =>
        new(ModelFailure.TimedOut, "The model did not finish in time. Try again, or choose a faster model.", cause: cause);

    public static LanguageModelException NotUnderstood(Exception? cause = null) =>
        new(ModelFailure.ServerError, "The server's answer is not the reply of a language model. Check its address.", cause: cause);

    /// <summary>An error that a server reports, with a status or in the middle of a reply.</summary>
    public static LanguageModelException OfServer(HttpStatusCode? status, string said) =>
        (int?)status switch
        {
            401 or 403 => new(ModelFailure.KeyRefused, $"The server refused access (HTTP {(int)status}).", said),
            429 => new(ModelFailure.Busy, "The server is busy, or your quota is used up (HTTP 429). Try again later.", said),
            413 => RequestTooLong(said),
            _ when SignsOfTooLong.Any(sign => said.Contains(sign, StringComparison.OrdinalIgnoreCase)) => RequestTooLong(said),
            404 => new(ModelFailure.SetUp, "The server has no such model (HTTP 404). Check the model's name and the address.", said),
            >= 500 and var code => new(ModelFailure.ServerError, $"The server failed (HTTP {code}). Try again later.", said),
            { } code => new(ModelFailure.ServerError, $"The server did not take the request (HTTP {code}).", said),
            null => new(ModelFailure.ServerError, "The server reported an error.", said),
        };

    /// <summary>Whatever a client throws.</summary>
    public static LanguageModelException Of(Exception e) =>
        e switch
        {
            OperationCanceledException or TimeoutException => TimedOut(e),
            HttpRequestException { StatusCode: { } status } => OfServer(status, e.Message),
            IOException => BrokenOff(e.Message),
            JsonException => NotUnderstood(e),
            _ => new(ModelFailure.ServerError, "The request to the model failed.", e.Message, e),
        };
}
