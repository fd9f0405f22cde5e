namespace Apparat.History;

internal enum TokenKind
{
    /// <summary>A word or phrase that carries meaning.</summary>
    Word,

    /// <summary>An article, preposition, auxiliary or mark.</summary>
    Small,
    Name,
    Pronoun,
    Time,
    Number,
}

/// <summary>What a person is to the verb of a clause.</summary>
internal enum GrammaticalRole
{
    None,

    /// <summary>Who acts or is described.</summary>
    Doer,

    /// <summary>To whom it is done: the object, or the subject of a passive.</summary>
    Object,

    /// <summary>"Anna's death", "the death of Anna".</summary>
    Owner,

    /// <summary>Named after a preposition.</summary>
    Other,
}

/// <summary>A piece of a sentence. Two pieces with the same words are still two, so they are compared by reference.</summary>
internal sealed class SentenceToken(string text, TokenKind kind)
{
    private readonly bool _isLight = WordClasses.Light.Contains(text.ToLowerInvariant());

    public string Text => text;

    public string Lower { get; } = text.ToLowerInvariant();

    public TokenKind Kind => kind;

    /// <summary>It has several words.</summary>
    public bool IsPhrase { get; } = text.Contains(' ', StringComparison.Ordinal);

    /// <summary>What it can stand for: its stem first, then the meanings that <see cref="Thesaurus"/> gives it. Or the keys of a name.</summary>
    public string[] Keys { get; set; } = [];

    public string Key => Keys[0];

    public NamedEntity? Name { get; set; }

    public double Number { get; init; }

    public TimePhrase? Time { get; set; }

    public GrammaticalRole Role { get; set; }

    /// <summary>The word before the list of people that it stands in.</summary>
    public SentenceToken? Opener { get; set; }

    /// <summary>The preposition of its phrase, if it has one.</summary>
    public string? Preposition { get; set; }

    public bool IsPossessive { get; set; }

    public bool IsVerb { get; set; }

    /// <summary>A verb that is neither "to go" nor "going".</summary>
    public bool IsFinite { get; set; }

    /// <summary>Taken over from another clause, as the subject of "and was expelled" is.</summary>
    public bool IsCarried { get; private set; }

    /// <summary>A pronoun, or words like "the post", that was taken for this name.</summary>
    public bool IsReference { get; set; }

    /// <summary>The subject that a note leaves out.</summary>
    public bool IsImplied { get; set; }

    /// <summary>One of those whom "they" was taken to mean.</summary>
    public bool IsOneOfSeveral { get; set; }

    /// <summary>It has a capital in the middle of a sentence, but the record does not know it.</summary>
    public bool IsUnknownName { get; set; }

    public bool IsDenial => Keys is ["not"];

    /// <summary>Things of one sort can be mistaken for each other.</summary>
    public string? Sort =>
        Kind == TokenKind.Number ? "number"
        : Name is { Kind: not ("" or NamedEntity.Background) } name ? name.Kind
        : Array.IndexOf(Keys, "ordinal") >= 0 ? "ordinal"
        : null;

    public bool IsPerson => Name?.Person is not null;

    public string FirstWord => Lower.IndexOf(' ', StringComparison.Ordinal) is >= 0 and var end ? Lower[..end] : Lower;

    /// <summary>It turns what follows into a wish, a plan or somebody's report.</summary>
    public bool IsHedge =>
        (IsIn(WordClasses.Modals) && Lower != "would")
        || Means("try", "hearsay")
        || (IsVerb && Means("want", "report", "refuse", "propose") && !Means("begin", "appoint"));

    /// <summary>It says so little that no fact need account for it.</summary>
    public bool IsNeutral => _isLight || Name?.Kind == NamedEntity.Background;

    public bool IsContent => Kind is not (TokenKind.Small or TokenKind.Pronoun);

    /// <summary>Whether it has one of the meanings, each given by the first word of its line in the thesaurus.</summary>
    public bool Means(params ReadOnlySpan<string> meanings)
    {
        if (Name is not null || Keys.Length == 0)
            return false;
        if (Keys.Length == 1)
            return IsDenial && meanings.Contains("not");
        foreach (var meaning in meanings)
        {
            // "Note" has the stem "not", and denies nothing.
            if (meaning != "not" && Array.IndexOf(Keys, Thesaurus.Key(meaning)) >= 0)
                return true;
        }
        return false;
    }

    public bool IsIn(HashSet<string> words) => words.Contains(Lower);

    public SentenceToken Copy() => (SentenceToken)MemberwiseClone();

    public SentenceToken Carried()
    {
        var copy = Copy();
        copy.IsCarried = true;
        return copy;
    }

    public static SentenceToken Of(string text, NamedEntity name) => new(text, TokenKind.Name) { Name = name, Keys = name.Keys };

    public static SentenceToken Was() => new("was", TokenKind.Small) { IsVerb = true, IsFinite = true };

    /// <summary>The stem of any word.</summary>
    public static string Stem(string word) =>
        word.ToLowerInvariant() is var lower ? Stemmer.Stem(WordClasses.Present.GetValueOrDefault(lower, lower)) : word;
}

/// <summary>A time as a sentence gives it.</summary>
/// <param name="Days">Null if it names no year, as in "that winter".</param>
/// <param name="IsRough">It has a word like "around".</param>
internal sealed record TimePhrase(Days? Days, bool IsRough = false);
