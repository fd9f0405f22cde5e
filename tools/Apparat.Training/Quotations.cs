namespace Apparat.Training;

/// <summary>Finds the sentences of a document that a label quotes.</summary>
internal sealed class Quotations
{
    private const int TellingLetters = 30;

    private readonly string[] _letters;
    private readonly ILookup<string, int> _byFingerprint;

    public Quotations(IEnumerable<SourceSentence> sentences)
    {
        _letters = [.. sentences.Select(sentence => Letters(sentence.Text))];
        _byFingerprint = _letters.Index().ToLookup(s => FingerprintOf(s.Item), s => s.Index);
    }

    /// <summary>The places of the sentences that have these words or fingerprints.</summary>
    public IEnumerable<int> Find(IEnumerable<string> quotes) =>
        quotes
            .SelectMany(quote =>
                _byFingerprint.Contains(quote) ? _byFingerprint[quote]
                : Letters(quote) is { Length: > 0 } words ? WithWords(words, _letters)
                : []
            )
            .Distinct();

    /// <summary>The letters and digits of a quotation. A fingerprint gives those of its sentence.</summary>
    public string Spell(string quote) => _byFingerprint.Contains(quote) ? _letters[_byFingerprint[quote].First()] : Letters(quote);

    /// <summary>What stands for a quotation in labels that may not repeat the document's words.</summary>
    public static string FingerprintOf(string sentence) => $"#{Features.Key(Letters(sentence)):x8}";

    // A quotation may run from a lead-in into its list, or hold a number that is not part of the sentence.
    private static IEnumerable<int> WithWords(string quote, string[] sentences)
    {
        var whole = With(quote).ToList();
        if (whole.Count > 0)
            return whole;
        var length = Math.Min(quote.Length, TellingLetters);
        var parts = Enumerable.Range(0, quote.Length - length + 1).Select(at => With(quote.Substring(at, length)).ToList());
        return parts.FirstOrDefault(found => found.Count > 0)?.Take(2) ?? Starting();

        IEnumerable<int> With(string part) =>
            Enumerable.Range(0, sentences.Length).Where(s => sentences[s].Contains(part, StringComparison.Ordinal));

        IEnumerable<int> Starting() =>
            Enumerable
                .Range(0, sentences.Length)
                .Where(s =>
                    string.Concat(sentences.Skip(s).Take(12)).IndexOf(quote, StringComparison.Ordinal) is >= 0 and var at
                    && at < sentences[s].Length
                )
                .Take(1);
    }

    public static string Letters(string text) => string.Concat(text.ToLowerInvariant().Where(char.IsAsciiLetterOrDigit));
}
