using System.Collections.Concurrent;

namespace Apparat.History;

/// <summary>Which terms a word can stand for: by its root, by the thesaurus, and by how the wordings use it.</summary>
internal sealed class SimilarTermFinder(Dictionary<string, IndexedTerm> terms)
{
    private const double OfSameRoot = 0.8;
    private const double OfSameMeaning = 0.7;
    private const int ShortestRoot = 5;

    // A word in more statements than this stands in for too many others.
    private const int MostUses = 40;

    // These lines of the thesaurus say how a word is used, not what it means.
    private static readonly HashSet<string> NoMeanings =
    [
        .. "report,try,hearsay,sway,ordinal,father,official,happen".Split(',').Select(Thesaurus.Key),
    ];

    private readonly ILookup<string, IndexedTerm> _byMeaning = terms
        .Values.SelectMany(term => term.Sample.Keys, (term, key) => (term, key))
        .ToLookup(p => p.key, p => p.term);
    private readonly ILookup<string, IndexedTerm> _byRoot = terms
        .Values.Where(t => HasRoot(t.Sample))
        .ToLookup(t => t.Sample.Key[..ShortestRoot]);
    private readonly List<IndexedTerm> _largeNumbers = [.. terms.Values.Where(t => t.Sample.Number >= 1000)];
    private readonly ConcurrentDictionary<IndexedTerm, (IndexedTerm, double)[]> _found = [];

    /// <summary>The terms, the word's own among them, each with a likeness from 0 to 1.</summary>
    public (IndexedTerm Term, double Similarity)[] Of(SentenceToken word) =>
        terms.GetValueOrDefault(word.Key) is { } own && own.Sample.Kind == word.Kind && own.Sample.Keys.SequenceEqual(word.Keys)
            ? _found.GetOrAdd(own, _ => Best(word))
            : Best(word);

    /// <summary>How alike two words are by their root and the thesaurus alone, from 0 to 1.</summary>
    public static double Likeness(SentenceToken word, SentenceToken other)
    {
        if (word.Keys is [] || other.Keys is [])
            return 0;
        if (word.Key == other.Key)
            return 1;
        var likeness =
            HasRoot(word) && HasRoot(other) && ShareRoot(word, other) ? OfSameRoot
            : word.Kind == other.Kind && ShareMeaning(word, other) ? OfSameMeaning
            : 0;
        return likeness > 0 && Thesaurus.AreOpposite(word.Keys, other.Keys) ? 0 : likeness;
    }

    private static bool ShareMeaning(SentenceToken word, SentenceToken other)
    {
        foreach (var key in word.Keys)
        {
            foreach (var meaning in other.Keys)
            {
                if (key == meaning && !NoMeanings.Contains(key))
                    return true;
            }
        }
        return false;
    }

    private static bool ShareRoot(SentenceToken word, SentenceToken other) =>
        word.Key[0] == other.Key[0]
        && word.Key.AsSpan().CommonPrefixLength(other.Key) >= Math.Max(ShortestRoot, Math.Min(word.Key.Length, other.Key.Length) - 1);

    private (IndexedTerm, double)[] Best(SentenceToken word) =>
        [
            .. Find(word)
                .Where(p => p.Similarity == 1 || !Thesaurus.AreOpposite(word.Keys, p.Term.Sample.Keys))
                .OrderByDescending(p => p.Similarity)
                .DistinctBy(p => p.Term),
        ];

    private static bool HasRoot(SentenceToken word) => word.Kind == TokenKind.Word && word.Key.Length >= ShortestRoot;

    private IEnumerable<(IndexedTerm Term, double Similarity)> Find(SentenceToken word)
    {
        var own = terms.GetValueOrDefault(word.Key);
        // Large numbers may be rounded by a tenth.
        var same = _largeNumbers
            .Where(t => Math.Abs(t.Sample.Number - word.Number) <= t.Sample.Number / 10)
            .Append(own)
            .OfType<IndexedTerm>();
        var ofRoot = (HasRoot(word) ? _byRoot[word.Key[..ShortestRoot]] : []).Where(t => ShareRoot(word, t.Sample));
        var ofMeaning = word.Keys.Except(NoMeanings).SelectMany(key => _byMeaning[key]).Where(t => t.Sample.Kind == word.Kind);
        return same.Select(t => (t, 1.0))
            .Concat(ofRoot.Select(t => (t, OfSameRoot)))
            .Concat(ofMeaning.Select(t => (t, OfSameMeaning)))
            .Concat(own is { Sample.Kind: TokenKind.Word, Uses.Count: <= MostUses } ? StandIns(own) : []);
    }

    // Two words mean much the same if several statements are worded with the one or the other, but not with both.
    private List<(IndexedTerm, double)> StandIns(IndexedTerm own)
    {
        // By the number of a term: its count, and the last statement in which it was seen, and seen beside this one.
        var (apart, seenIn, besideIn) = (new int[terms.Count], new RecordStatement[terms.Count], new RecordStatement[terms.Count]);
        var others = new List<IndexedTerm>();
        foreach (var statement in own.Uses.Where(use => use.Share > 0).Select(use => use.Statement))
        {
            foreach (var wording in statement.Wordings)
            {
                if (!wording.IsTrue)
                    continue;
                var isBeside = false;
                foreach (var term in wording.Terms)
                    isBeside |= term == own;
                foreach (var term in wording.Terms)
                {
                    if (seenIn[term.Id] is null)
                        others.Add(term);
                    if (seenIn[term.Id] != statement)
                        (seenIn[term.Id], apart[term.Id]) = (statement, apart[term.Id] + 1);
                    if (isBeside && besideIn[term.Id] != statement)
                        (besideIn[term.Id], apart[term.Id]) = (statement, apart[term.Id] - 2);
                }
            }
        }
        var standIns = new List<(IndexedTerm, double)>();
        foreach (var other in others)
        {
            var cosine = (apart[other.Id] - 1) / Math.Sqrt(other.Uses.Count * own.Uses.Count);
            if (cosine >= 0.12 && other.Sample.Kind == TokenKind.Word)
                standIns.Add((other, Math.Min(OfSameMeaning, 0.3 + cosine)));
        }
        return standIns;
    }
}
