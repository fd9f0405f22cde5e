using System.Text.RegularExpressions;

namespace Apparat.Readers;

/// <summary>The rulebook of a language model, whole and as it was written.</summary>
/// <param name="Model">Which model it was; empty if the reply was pasted.</param>
/// <param name="Lines">Those between its first line and its last.</param>
/// <param name="Sentences">The marks of the sentences that the request had. A line cites a sentence by its place here.</param>
internal sealed partial record SavedModelRulebook(string Model, ImmutableArray<string> Lines, ImmutableArray<string> Sentences)
{
    /// <summary>Five times the longest rulebook of the trials.</summary>
    public const int MostLines = 1000;

    [GeneratedRegex(@"^RULEBOOK\s+(?<code>\w+)\W*$", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Opening { get; }

    /// <summary>What the built-in reader found in sentences that no line cites, as <see cref="PassedOverSentences"/> writes it.</summary>
    public ImmutableArray<string> PassedOver { get; init; } = [];

    /// <summary>The marks of a later version, if a person has said that it still holds for that.</summary>
    public ImmutableArray<string>? HoldsFor { get; init; }

    public bool IsSameAs(SavedModelRulebook? other) =>
        Model == other?.Model
        && PassedOver.SequenceEqual(other.PassedOver, StringComparer.Ordinal)
        && (HoldsFor ?? []).SequenceEqual(other.HoldsFor ?? [], StringComparer.Ordinal)
        && Lines.SequenceEqual(other.Lines, StringComparer.Ordinal)
        && Sentences.SequenceEqual(other.Sentences, StringComparer.Ordinal);

    public static bool IsIn(IEnumerable<string> reply) => reply.Any(line => Opening.IsMatch(line));

    /// <summary>The last rulebook of a reply, without the remarks around it.</summary>
    /// <exception cref="ReplyException">It has none, or that one is cut off or for another document.</exception>
    public static SavedModelRulebook Of(List<string> reply, ImmutableArray<string> sentences, string model)
    {
        var code = RulebookRequest.CodeOf(sentences);
        // A remark after the end may name the rulebook again.
        var lastBlock = reply.FindLastIndex(line => line.Contains('=', StringComparison.Ordinal));
        var start = reply.FindLastIndex(lastBlock < 0 ? reply.Count - 1 : lastBlock, Opening.IsMatch);
        if (start < 0)
            throw new ReplyException($"This reply has no line \"RULEBOOK {code}\". Copy the model's whole answer, or ask it again.");
        if (!Opening.Match(reply[start]).Groups["code"].Value.Equals(code, StringComparison.OrdinalIgnoreCase))
            throw new ReplyException(
                $"This is no reply to the request for this version of the document. Give that request to the model, and copy its answer, which begins \"RULEBOOK {code}\"."
            );
        var end = reply.FindIndex(start, line => line.TrimEnd('.').Equals("END", StringComparison.OrdinalIgnoreCase));
        if (end < 0)
            throw new ReplyException("This reply is cut off: it has no line \"END\". Copy all of it, or ask the model to write it again.");
        return end - start > MostLines
            ? throw new ReplyException($"This rulebook has more than {MostLines:N0} lines. Ask the model for a shorter one.")
            : new(model, [.. reply[(start + 1)..end]], sentences);
    }
}
