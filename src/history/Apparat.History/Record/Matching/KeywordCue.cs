namespace Apparat.History;

/// <summary>
/// Words by which a sentence names a cause, or a question its topic. For <c>a|b + c + !d</c> it must have a or b, and c, but not d.
/// A name counts in all its forms, and a person also as a pronoun.
/// </summary>
internal sealed class KeywordCue(string text, Lexer lexer)
{
    private readonly (bool IsWanted, Choice[] Choices)[] _parts =
    [
        .. from part in text.Split('+', StringSplitOptions.TrimEntries)
        select (
            !part.StartsWith('!'),
            Array.ConvertAll(part.TrimStart('!').Split('|'), choice => new Choice(choice, lexer.Shared(choice)))
        ),
    ];

    /// <summary>How many things a text must have.</summary>
    public int Parts => _parts.Count(part => part.IsWanted);

    /// <summary>All the words that it looks for, apart from dates.</summary>
    public SentenceToken[] Words =>
        field ??= [
            .. _parts
                .Where(part => part.IsWanted)
                .SelectMany(part => part.Choices)
                .SelectMany(choice => choice.Tokens)
                .Where(t => t.Keys is not []),
        ];

    /// <summary>Whether no text can have it without this word.</summary>
    public bool Needs(string word) => Array.Exists(_parts, part => part is (true, [var only]) && only.Text == word);

    /// <summary>A text as its stems, in which a phrase is found in any form.</summary>
    public static string StemsOf(string words) => $" {string.Join(' ', WordScanner.Words(words).Select(SentenceToken.Stem))} ";

    /// <param name="tokens">Those of a text.</param>
    /// <param name="stems">The same text, from <see cref="StemsOf"/>.</param>
    public bool IsIn(List<SentenceToken> tokens, string stems) =>
        Array.TrueForAll(_parts, part => Array.Exists(part.Choices, choice => choice.IsIn(tokens, stems)) == part.IsWanted);

    private sealed record Choice(string Text, List<SentenceToken> Tokens)
    {
        private readonly string _stems = StemsOf(Text);

        public bool IsIn(List<SentenceToken> tokens, string stems) =>
            Tokens is [{ Name: not null, IsNeutral: false } name]
                ? tokens.Exists(t => t.Keys.Contains(name.Key) && (t.IsPerson || !t.IsReference))
                : stems.Contains(_stems, StringComparison.Ordinal);
    }
}
