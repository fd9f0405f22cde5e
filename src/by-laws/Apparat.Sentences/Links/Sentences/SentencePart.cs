namespace Apparat.Sentences;

internal enum SentencePartKind
{
    Break,
    Noun,
    Modal,
    Be,
    Not,
    Verb,
    Participle,
    Preposition,
    And,
    Comma,
    Relative,
    Condition,
}

/// <summary>A noun with all that belongs to it, or any other single word.</summary>
internal sealed class SentencePart(SentencePartKind kind, List<Token> words)
{
    /// <summary>Stands before the first phrase of a sentence, and after the last.</summary>
    public static SentencePart Edge { get; } = new(SentencePartKind.Break, [.. Token.From([";"])]);

    public SentencePartKind Kind => kind;

    public List<Token> Words => words;

    public string Symbol => words[0].Symbol;

    /// <summary>Whether it can begin what is said of a subject.</summary>
    public bool IsFinite => kind is SentencePartKind.Modal or SentencePartKind.Be or SentencePartKind.Verb;

    public bool IsJoint => kind is SentencePartKind.And or SentencePartKind.Comma;

    public Mention Mention => field ??= new(words);
}
