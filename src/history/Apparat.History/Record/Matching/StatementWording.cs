namespace Apparat.History;

/// <summary>One way to say a thing, as the words that carry its meaning.</summary>
internal sealed class StatementWording
{
    private static readonly HashSet<string> TellingSmallWords = WordScanner.Set(
        "only all always against publicly openly immediately together still"
    );

    private readonly List<SentenceToken> _shared;
    private Parsed? _parsed;

    /// <param name="tokens">They are not changed, so wordings may share them.</param>
    /// <param name="isTrue">Whether it is true.</param>
    public StatementWording(List<SentenceToken> tokens, bool isTrue)
    {
        (_shared, BareWords, IsTrue) = (tokens, WordsOf(tokens), isTrue);
        Terms = new IndexedTerm[BareWords.Length];
    }

    /// <summary>Its words without their verbs and roles. Most wordings are never near enough to a clause to need those.</summary>
    public SentenceToken[] BareWords { get; }

    /// <summary>All its tokens, which must not be changed.</summary>
    public List<SentenceToken> Tokens => _shared;

    /// <summary>The same words as tokens of <see cref="Clause"/>.</summary>
    public SentenceToken[] Words => Whole.Words;

    /// <summary>The term of each word, which <see cref="StatementIndex"/> fills in.</summary>
    public IndexedTerm[] Terms { get; }

    public bool IsTrue { get; }

    /// <summary>It has a word like "not" or "never", which is not among <see cref="Words"/>.</summary>
    public bool IsDenial => Whole.IsDenial;

    /// <summary>With its verbs and who acts.</summary>
    public TextClause Clause => Whole.Clause;

    // Tokens are compared by reference, so all threads must get the same ones.
    private Parsed Whole => _parsed ?? Interlocked.CompareExchange(ref _parsed, Parse(), null) ?? _parsed;

    /// <summary>The words by which clauses are compared. Times and denials are compared apart.</summary>
    public static SentenceToken[] WordsOf(List<SentenceToken> tokens)
    {
        var words = new List<SentenceToken>(tokens.Count);
        for (var at = 0; at < tokens.Count; at++)
        {
            var token = tokens[at];
            if (
                token.Keys.Length > 0
                && !token.IsDenial
                && (token.IsContent || token.IsIn(TellingSmallWords))
                && !(token.IsPossessive && IsRepeated(token, tokens))
            )
                words.Add(token);
        }
        return words.ToArray();
    }

    /// <summary>Whether it is a true wording that consists of this name.</summary>
    public bool IsJust(SentenceToken name) => IsTrue && BareWords is [var only] && only.Key == name.Key;

    private Parsed Parse()
    {
        var tokens = _shared.ConvertAll(token => token.Copy());
        Lexer.MarkVerbs(tokens);
        var clause = new TextClause(tokens, "");
        clause.FindRoles(afterPassive: false);
        return new(clause, WordsOf(tokens), tokens.Exists(t => t.IsDenial));
    }

    // "Anna lost her seat" names her once.
    private static bool IsRepeated(SentenceToken token, List<SentenceToken> tokens) =>
        token.IsPerson && tokens.Exists(other => other.Name == token.Name && !other.IsPossessive);

    private sealed record Parsed(TextClause Clause, SentenceToken[] Words, bool IsDenial);
}
