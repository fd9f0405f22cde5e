namespace Apparat.Studies;

/// <summary>One way to say a thing, as the words that carry its meaning.</summary>
internal sealed class StatementWording
{
    private static readonly HashSet<string> TellingSmallWords = WordScanner.Set(
        "only all always against publicly openly immediately together still"
    );
    private static readonly HashSet<string> Links = WordScanner.Set("before after when while until");

    private readonly List<SentenceToken> _shared;
    private Parsed? _parsed;
    private int? _link;

    /// <param name="tokens">They are not changed, so wordings may share them.</param>
    /// <param name="isTrue">Whether it is true.</param>
    public StatementWording(List<SentenceToken> tokens, bool isTrue)
    {
        (_shared, BareWords, IsTrue) = (tokens, WordsOf(tokens), isTrue);
        Terms = new IndexedTerm[BareWords.Length];
        for (var at = 0; at < tokens.Count; at++)
            HasBrackets |= tokens[at].IsExclusive;
    }

    /// <summary>Its words without their verbs and roles. Most wordings are never near enough to a clause to need those.</summary>
    public SentenceToken[] BareWords { get; }

    /// <summary>All its tokens, which must not be changed.</summary>
    public IReadOnlyList<SentenceToken> Tokens => _shared;

    /// <summary>The same words as tokens of <see cref="Clause"/>.</summary>
    public SentenceToken[] Words => Whole.Words;

    /// <summary>The term of each word, which <see cref="StatementIndex"/> fills in.</summary>
    public IndexedTerm[] Terms { get; }

    public bool IsTrue { get; }

    /// <summary>It has a word like "not" or "never", which is not among <see cref="Words"/>.</summary>
    public bool IsDenial => Whole.IsDenial;

    public bool HasBrackets { get; }

    /// <summary>With its verbs and who acts.</summary>
    public TextClause Clause => Whole.Clause;

    public bool SaysNever => _shared.Exists(t => t.Lower == "never");

    public bool IsHedged => Clause.Tokens.Exists(t => t.IsHedge);

    private int Link => _link ??= _shared.FindIndex(t => t.IsIn(Links));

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

    /// <summary>Whether a word stands in the second half of an order of events, as "Bert" does in "Anna left after Bert died".</summary>
    public bool IsAfterLink(SentenceToken word) => Link is > 0 and var link && Clause.Tokens.IndexOf(word) > link;

    /// <summary>If it puts two events in order, the sentence must have the same link and the same second half.</summary>
    public bool HasItsOrderIn(ClauseContext context) =>
        Link <= 0 || Words.All(word => word.IsNeutral || !IsAfterLink(word) || context.HasAfter(_shared[Link], word));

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
