namespace Apparat.Seats;

/// <summary>The words of a name without its title, to tell whether two names may be one.</summary>
internal sealed class NameWords
{
    private const int ShortestMisspelt = 4;

    private readonly string[] _words;
    private readonly string? _office;
    private readonly bool _isPerson;

    public NameWords(string name)
    {
        (Name, _office, _isPerson) = (name, AppointerNameClassifier.OfficeIn(name), AppointerNameClassifier.IsPerson(name));
        var bare = CellTextReader.WithoutRemarks(_isPerson ? AppointerNameClassifier.WithoutTitle(name) : name);
        _words =
        [
            .. PersonNameNormaliser
                .Key(bare)
                .Split([' ', '.', ',', '-'], StringSplitOptions.RemoveEmptyEntries)
                .Where(word => word is not ("the" or "appointee")),
        ];
    }

    public string Name { get; }

    /// <summary>Whether it has more than a surname.</summary>
    public bool IsFull => _words.Length > 1;

    /// <summary>Whether it has no more than a surname and initials.</summary>
    public bool IsShort => _words.Count(word => word.Length > 1) < 2;

    public bool IsLike(NameWords other) =>
        IsShortFor(other) || other.IsShortFor(this) || IsMisspelt(other) || Opens(other) || other.Opens(this);

    /// <summary>"Holt", "N. Holt" and "Mayor Holt" are short for "Nora Holt".</summary>
    public bool IsShortFor(NameWords other) =>
        _words.Length <= other._words.Length
        // Middle names that both give must agree.
        && (_words.Length <= 2 || _words.Length == other._words.Length || other._words.AsSpan().IndexOf(_words) >= 0)
        && Array.Exists(_words, word => word.Length > 1 && other._words.Contains(word))
        && (_office is null || other._office is null || _office == other._office)
        && (_isPerson && other._isPerson ? Array.TrueForAll(_words, other.HasWordFor) : _words.SequenceEqual(other._words));

    /// <summary>Whether they differ by one letter of one word.</summary>
    public bool IsMisspelt(NameWords other)
    {
        var same = _words.AsSpan().CommonPrefixLength(other._words);
        if (
            _words.Length != other._words.Length
            || same == _words.Length
            || !_words.AsSpan(same + 1).SequenceEqual(other._words.AsSpan(same + 1))
        )
            return false;
        var (one, two) = (_words[same], other._words[same]);
        return Math.Min(one.Length, two.Length) >= ShortestMisspelt && !IsNumber(one) && Nearest.Edits(one, two) == 1;
    }

    // "Nora Holt" opens "Nora Holt, on the advice of Joss".
    private bool Opens(NameWords other) =>
        _isPerson
        && other.Name.StartsWith(Name, StringComparison.Ordinal)
        && other.Name.AsSpan(Name.Length) is [',' or ';', ..] or [' ', '(' or '–' or '—' or (>= 'a' and <= 'z'), ..];

    private static bool IsNumber(string word) => word.Any(char.IsDigit) || !word.AsSpan().ContainsAnyExcept("ivx");

    private bool HasWordFor(string word) =>
        Array.Exists(_words, own => own == word || (!IsNumber(own) && own.StartsWith(word, StringComparison.Ordinal)));
}
