using Apparat.ByLaws.Words;

namespace Apparat.ByLaws.Links;

internal enum PhraseKind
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
internal sealed class Phrase(PhraseKind kind, List<Token> words)
{
    /// <summary>Stands before the first phrase of a sentence, and after the last.</summary>
    public static Phrase Edge { get; } = new(PhraseKind.Break, [.. Token.From([";"])]);

    public PhraseKind Kind => kind;

    public List<Token> Words => words;

    public string Symbol => words[0].Symbol;

    /// <summary>Whether it can begin what is said of a subject.</summary>
    public bool IsFinite => kind is PhraseKind.Modal or PhraseKind.Be or PhraseKind.Verb;

    public bool IsJoint => kind is PhraseKind.And or PhraseKind.Comma;

    public Mention Mention => field ??= new(words);
}
