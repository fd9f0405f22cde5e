using System.Text;
using Microsoft.Extensions.AI;

namespace Apparat.LanguageModels;

/// <summary>Asks any language model, and accepts only a whole reply to the whole request.</summary>
public static class LanguageModel
{
    /// <summary>The code under which chat clients report that a model refuses.</summary>
    internal const string RefusalCode = "Refusal";

    /// <summary>Sends a request as one message, and gives the text of the reply. Retries and time limits are left to the client.</summary>
    /// <param name="client">The model.</param>
    /// <param name="request">The whole request.</param>
    /// <param name="progress">Hears how many characters the model has written, its thoughts included.</param>
    /// <param name="cancel">Stops waiting for the reply.</param>
    /// <exception cref="LanguageModelException">There is no reply that can be used.</exception>
    public static async Task<string> AskAsync(
        IChatClient client,
        string request,
        IProgress<long>? progress = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentException.ThrowIfNullOrWhiteSpace(request);
        var reply = new StreamedReply();
        try
        {
            await foreach (var update in client.GetStreamingResponseAsync(request, cancellationToken: cancel))
            {
                reply.Add(update);
                progress?.Report(reply.Written);
            }
        }
        catch (Exception e) when (e is not LanguageModelException)
        {
            cancel.ThrowIfCancellationRequested();
            throw ModelFailureWording.Of(e);
        }
        return reply.Whole(request);
    }

    /// <summary>A reply as it arrives.</summary>
    private sealed class StreamedReply
    {
        private readonly StringBuilder _text = new();
        private bool _isRefusal;
        private string? _ending;
        private long? _tokensRead;

        public long Written { get; private set; }

        public void Add(ChatResponseUpdate update)
        {
            _ending = update.FinishReason?.Value ?? _ending;
            foreach (var content in update.Contents)
                Add(content);
            if (_text.Length > ModelReplyCleaner.MostCharacters)
                throw ModelFailureWording.ReplyTooLong();
        }

        public string Whole(string request)
        {
            var text = _text.ToString();
            if (_tokensRead is > 0 and var read && read < TokenEstimator.AtLeast(request))
                throw ModelFailureWording.Shortened(read);
            if (_isRefusal)
                throw ModelFailureWording.Refusal(text);
            return _ending?.ToLowerInvariant() switch
            {
                "stop" or "end_turn" or "eos" => string.IsNullOrWhiteSpace(text) ? throw ModelFailureWording.EmptyReply() : text,
                "length" or "max_tokens" or "model_context_window_exceeded" => throw ModelFailureWording.CutOff(),
                null => throw ModelFailureWording.BrokenOff(),
                "refusal" => throw ModelFailureWording.Refusal(text),
                var other when other.StartsWith("content_filter", StringComparison.Ordinal) => throw ModelFailureWording.Refusal(_ending),
                _ => throw ModelFailureWording.BrokenOff(_ending),
            };
        }

        private void Add(AIContent content)
        {
            switch (content)
            {
                case TextContent { Text: var text }:
                    _text.Append(text);
                    Written += text.Length;
                    break;
                case TextReasoningContent { Text: var thought }:
                    Written += thought.Length;
                    break;
                case UsageContent usage:
                    _tokensRead = usage.Details.InputTokenCount ?? _tokensRead;
                    break;
                case ErrorContent { ErrorCode: RefusalCode } refusal:
                    _text.Append(refusal.Message);
                    _isRefusal = true;
                    break;
                case ErrorContent error:
                    throw ModelFailureWording.OfServer(status: null, error.Message);
            }
        }
    }
}
