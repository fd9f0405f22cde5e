namespace Apparat.Sentences;

/// <summary>Notes which wordings are found in each sentence while this thread reads a document.</summary>
internal sealed class WordingTrace : IDisposable
{
    // Every part of the reader looks for patterns. This spares them all a parameter that only a trace needs.
    [ThreadStatic]
    private static WordingTrace? _running;

    private readonly Dictionary<string, int> _byText = new(ReferenceEqualityComparer.Instance);
    private readonly List<(int Sentence, FoundWording Wording)> _found = [];

    public WordingTrace(IReadOnlyList<SourceSentence> sentences)
    {
        foreach (var (index, sentence) in sentences.Index())
            _byText.TryAdd(sentence.Text, index);
        _running = this;
    }

    /// <summary>The sentence that is read with its lead-ins. If null, a match counts for the sentence that it starts in.</summary>
    public int? Sentence { get; set; }

    /// <summary>Whether matches are passed over, as in a trial reading.</summary>
    public bool IsPaused { get; set; }

    /// <summary>What was found in each sentence, in the order of finding.</summary>
    public ILookup<int, FoundWording> Found => _found.Distinct().ToLookup(f => f.Sentence, f => f.Wording);

    public static void Note(PatternWording wording, Token[] tokens, int start, int end)
    {
        if (_running is { IsPaused: false } trace && start < tokens.Length)
            trace.Add(wording, tokens[start].Source, tokens[start..end]);
    }

    public void Dispose() => _running = null;

    private void Add(PatternWording wording, string source, Token[] words)
    {
        if ((Sentence ?? _byText.GetValueOrDefault(source, -1)) is >= 0 and var sentence)
            _found.Add((sentence, new(wording.Name, ScenarioPhraseWriter.Shortened(words))));
    }
}
