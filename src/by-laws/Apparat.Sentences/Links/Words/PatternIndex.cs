namespace Apparat.Sentences;

/// <summary>Patterns by the words with which they can begin, so that most words of a sentence cost one look-up.</summary>
internal sealed class PatternIndex<T>
    where T : class
{
    private readonly Dictionary<string, List<T>> _byFirstWord = [];
    private readonly List<T> _anywhere = [];

    public void Add(TokenPattern pattern, T entry)
    {
        foreach (var word in pattern.First ?? [])
            _byFirstWord.TryAdd(word, [.. _anywhere]);
        foreach (var entries in pattern.First?.Select(word => _byFirstWord[word]) ?? _byFirstWord.Values.Append(_anywhere))
            entries.Add(entry);
    }

    /// <summary>In the order in which they were added.</summary>
    public List<T> At(Token word) =>
        _byFirstWord.GetValueOrDefault(word.Symbol) ?? (word.Number() is null ? _anywhere : _byFirstWord.GetValueOrDefault("#", _anywhere));
}
