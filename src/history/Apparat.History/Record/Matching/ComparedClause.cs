namespace Apparat.History;

/// <summary>A clause, and the statements of the record that look like it.</summary>
internal sealed class ComparedClause
{
    private const double LeastGlance = 0.4;
    private const int MostWordings = 4;

    private readonly List<SentenceToken> _sentence;
    private readonly FactFinder _finder;
    private readonly Dictionary<SentenceToken, Dictionary<string, double>> _standIns;

    public ComparedClause(TextClause clause, List<SentenceToken> sentence, FactFinder finder)
    {
        (Clause, _sentence, _finder, Words) = (clause, sentence, finder, StatementWording.WordsOf(clause.Tokens));
        _standIns = Words.Distinct().ToDictionary(word => word, StandIns);
    }

    public TextClause Clause { get; }

    public SentenceToken[] Words { get; }

    public StatementIndex Index => _finder.Index;

    /// <summary>"Was not expelled until 1927" says that it happened then.</summary>
    public bool IsDelayed => Clause.Tokens.Exists(t => t.IsDenial) && Clause.Times.Any(t => t.Time!.Days!.Word == DaysWord.Until);

    public bool IsDenied => Clause.Tokens.Exists(t => t.IsDenial) && !IsDelayed;

    /// <summary>Its alignments with the true wordings that it resembles, the likest first.</summary>
    public List<WordAlignment> Alignments =>
        field ??= [
            .. from statement in Statements()
            from wording in LikestWordings(statement)
            let alignment = new WordAlignment(this, statement, wording)
            where alignment.SharesDeed
            orderby alignment.Similarity descending
            select alignment,
        ];

    /// <summary>How like a word of a wording one of its own words is, from 0 to 1.</summary>
    public double Likeness(SentenceToken own, SentenceToken said) =>
        Math.Max(_standIns[said].GetValueOrDefault(own.Key), SimilarTermFinder.Likeness(said, own));

    /// <summary>A clause need not repeat what its sentence has named.</summary>
    public bool IsNameInSentence(SentenceToken own) => own.Name is not null && _sentence.Exists(t => t.Keys.Contains(own.Key));

    private Dictionary<string, double> BestFits =>
        field ??= _standIns
            .Values.SelectMany(fits => fits)
            .GroupBy(fit => fit.Key, fit => fit.Value)
            .ToDictionary(same => same.Key, same => same.Max());

    private Dictionary<string, double> StandIns(SentenceToken word) =>
        new(Index.Synonyms.Of(word).Select(p => KeyValuePair.Create(p.Term.Sample.Key, p.Similarity))) { [word.Key] = 1 };

    private IEnumerable<RecordStatement> Statements()
    {
        var near = Index.Near(Words);
        var hasFigure = Clause.Tokens.Exists(t => t.Kind is TokenKind.Time or TokenKind.Number);
        return near.Concat(TenureStatements.For(Clause, _finder)).Concat(hasFigure ? _finder.RowStatements.Of(near) : []);
    }

    private List<StatementWording> LikestWordings(RecordStatement statement)
    {
        var likest = new TopScoredItems<StatementWording>(MostWordings);
        foreach (var wording in statement.Wordings.Where(wording => wording.IsTrue))
        {
            var (shared, whole) = (0.0, 0.0);
            foreach (var own in wording.BareWords)
            {
                var weight = own.Kind == TokenKind.Number ? 0 : Index.Weight(own);
                (shared, whole) = (shared + (weight * BestFits.GetValueOrDefault(own.Key)), whole + weight);
            }
            if (shared > LeastGlance * whole)
                likest.Add(wording, shared * shared / whole);
        }
        return likest.ToList();
    }
}
