namespace Apparat.Studies;

/// <summary>A clause made ready to be compared with many wordings.</summary>
internal sealed class ClauseWords
{
    // "His" tells little about what a clause says.
    private const double OfOwner = 0.3;

    // At a glance, a name counts for this much if only the words around the clause have it.
    private const double OfContext = 0.4;

    // By the number of a term: how like it each word of the clause is, and the likest.
    private readonly double[]?[] _likeness;
    private readonly double[] _best;

    public ClauseWords(TextClause clause, ClauseContext context, StatementIndex index)
    {
        (Clause, Context, Index, Words) = (clause, context, index, StatementWording.WordsOf(clause.Tokens));
        Weights = Array.ConvertAll(Words, word => index.Weight(word) * (word is { IsReference: true, IsPossessive: true } ? OfOwner : 1));
        Sorts = Array.ConvertAll(Words, word => word.Sort);
        (_likeness, _best) = (new double[index.TermCount][], new double[index.TermCount]);
        foreach (var (at, word) in Words.Index())
        {
            foreach (var (term, likeness) in index.Synonyms.Of(word))
            {
                (_likeness[term.Id] ??= new double[Words.Length])[at] = likeness;
                _best[term.Id] = Math.Max(_best[term.Id], likeness);
            }
        }
        foreach (var term in context.Names.Select(index.TermOf).OfType<IndexedTerm>())
            _best[term.Id] = Math.Max(_best[term.Id], OfContext);
        // "None went without blame" denies nothing.
        var denial = clause.Tokens.FindAll(t => t.IsDenial) is not [{ Lower: "none" or "nobody" }, { Lower: "without" }]
            ? clause.Tokens.Find(t => t.IsDenial)
            : null;
        // "Was not expelled until 1927" says that it happened then.
        Delay = clause.Times.Any(t => t.Time!.Days!.Word == DaysWord.Until) ? denial : null;
        Denial = Delay is null ? denial : null;
        HasDoer = Array.Exists(Words, t => t.Role == GrammaticalRole.Doer);
    }

    public TextClause Clause { get; }

    public ClauseContext Context { get; }

    public StatementIndex Index { get; }

    public SentenceToken[] Words { get; }

    public double[] Weights { get; }

    public string?[] Sorts { get; }

    public SentenceToken? Denial { get; }

    /// <summary>The "not" of "not until".</summary>
    public SentenceToken? Delay { get; }

    public bool HasDoer { get; }

    /// <summary>How like a term each word of the clause is, from 0 to 1; empty if none is like it.</summary>
    public double[] SimilarityTo(IndexedTerm term) => _likeness[term.Id] ?? [];

    /// <summary>A quick guess at how like a wording the clause is, by which the few are chosen that get an <see cref="WordAlignment"/>.</summary>
    public double Glance(StatementWording wording)
    {
        double whole = 0,
            shared = 0;
        foreach (var term in wording.Terms)
        {
            whole += term.Weight;
            shared += term.Weight * _best[term.Id];
        }
        // A word in brackets may well be the one that the writer got wrong.
        return shared * shared / ((whole + 1) * (shared + 3)) * (wording.HasBrackets && shared < whole ? 1.25 : 1);
    }
}
