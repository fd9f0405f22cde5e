using System.Runtime.InteropServices;

namespace Apparat.History;

/// <summary>Numbers the terms of all statements, knows how much each tells, and finds the statements that share most with a clause.</summary>
internal sealed class StatementIndex
{
    private const int MostFound = 24;

    // A small record gets the weights of one with this many statements, so that one threshold serves records of every size.
    private const double UsualStatements = 800;
    private const double OfUnknownWord = 3.5;
    private const double OfLightWord = 1.2;

    private readonly Dictionary<string, IndexedTerm> _terms = [];
    private readonly List<RecordStatement> _statements;

    public StatementIndex(List<RecordStatement> statements)
    {
        _statements = statements;
        foreach (var (number, statement) in statements.Index())
            Add(statement, number);
        var total = Math.Max(statements.Count, UsualStatements);
        foreach (var term in _terms.Values)
            term.Weight = Math.Min(term.Sample.IsNeutral ? OfLightWord : double.MaxValue, StableMath.Log(total / (term.Uses.Count + 3)));
        Synonyms = new(_terms);
    }

    public SimilarTermFinder Synonyms { get; }

    public IReadOnlyList<RecordStatement> Statements => _statements;

    public double Weight(SentenceToken word) =>
        _terms.TryGetValue(word.Key, out var term) ? term.Weight
        : word.IsNeutral ? OfLightWord
        : OfUnknownWord;

    public bool Knows(SentenceToken word) => _terms.ContainsKey(word.Key);

    /// <summary>The dated statement that has a name alone as a wording, and so says when that thing was.</summary>
    public RecordStatement? OccasionOf(SentenceToken name) =>
        name.IsPerson ? null : With(name).FirstOrDefault(s => s.When is not null && s.Wordings.Any(w => w.IsJust(name)));

    private IEnumerable<RecordStatement> With(SentenceToken word) =>
        _terms.GetValueOrDefault(word.Key)?.Uses.Select(use => use.Statement) ?? [];

    public List<RecordStatement> Near(IEnumerable<SentenceToken> words)
    {
        var (scores, ofWord) = (new double[_statements.Count], new double[_statements.Count]);
        var (found, best) = (new List<RecordStatement>(), 0.0);
        foreach (var word in words.DistinctBy(t => t.Key))
        {
            Array.Clear(ofWord);
            var weight = Weight(word);
            foreach (var (term, likeness) in Synonyms.Of(word))
            {
                var ofTerm = Math.Min(weight, term.Weight) * likeness;
                foreach (var use in CollectionsMarshal.AsSpan(term.Uses))
                {
                    var (at, score) = (use.Statement.Number, ofTerm * (1 + use.Share));
                    if (score <= ofWord[at])
                        continue;
                    if (scores[at] == 0)
                        found.Add(use.Statement);
                    scores[at] += score - ofWord[at];
                    ofWord[at] = score;
                    best = Math.Max(best, scores[at]);
                }
            }
        }
        var nearest = new TopScoredItems<RecordStatement>(MostFound);
        foreach (var statement in CollectionsMarshal.AsSpan(found))
        {
            if (scores[statement.Number] >= best / 3)
                nearest.Add(statement, scores[statement.Number]);
        }
        return nearest.ToList();
    }

    private void Add(RecordStatement statement, int number)
    {
        statement.Number = number;
        var each = 1.0 / statement.Wordings.Count(w => w.IsTrue);
        foreach (var wording in statement.Wordings)
        {
            for (var at = 0; at < wording.Terms.Length; at++)
            {
                var word = wording.BareWords[at];
                if (!_terms.TryGetValue(word.Key, out var term))
                    _terms[word.Key] = term = new(_terms.Count, word);
                if (term.Uses is not [.., var use] || use.Statement != statement)
                {
                    term.Uses.Add(use = new(statement, term));
                    statement.Uses.Add(use);
                }
                if (wording.IsTrue)
                    use.Count(wording, each);
                wording.Terms[at] = term;
            }
        }
    }
}
