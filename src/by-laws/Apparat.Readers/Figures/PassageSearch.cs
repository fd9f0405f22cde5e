using System.Collections.Concurrent;

namespace Apparat.Readers;

/// <summary>Ranks the sentences of a document by BM25 (Robertson and Zaragoza 2009), with subjects as further words.</summary>
internal sealed class PassageSearch
{
    /// <summary>The score from which a sentence is about as close as the best.</summary>
    public const double Close = 0.8;

    private const double Saturation = 1.2;
    private const double LengthEffect = 0.4;
    private const double OfHeading = 0.6;
    private const double OfNeighbour = 0.15;
    private const double OfSubject = 1.5;
    private const double OfBackground = 0.7;

    // So that "resign" finds "resignation".
    private const int KeyLength = 6;

    private readonly RuleSentence[] _all;
    private readonly RuleSentence[] _fragments;
    private readonly HashSet<string>[] _own;
    private readonly HashSet<string>[] _headings;
    private readonly double _meanLength;
    private readonly Dictionary<string, int> _uses;

    // The questions on each meeting and each decision have mostly the same keys.
    private readonly ConcurrentDictionary<string, (int Index, double Count)[]> _counts = new();

    public PassageSearch(RuleSentence[] all)
    {
        _all = all;
        _fragments = Array.FindAll(all, p => p.IsFragment);
        _own = [.. all.Select(p => p.OwnKeys)];
        _headings = [.. all.Select(p => p.HeadingKeys)];
        _meanLength = Math.Max(1, _own.Select(keys => keys.Count).DefaultIfEmpty().Average());
        _uses = _own.Zip(_headings).SelectMany(keys => keys.First.Union(keys.Second)).CountBy(key => key).ToDictionary();
    }

    /// <summary>A score for each sentence, by its index; 1 for the best, and 0 if it shares nothing with the question.</summary>
    /// <param name="asked">The question.</param>
    /// <param name="weightOf">A factor for what else speaks for a sentence.</param>
    public double[] Scores(FigureQuery asked, Func<RuleSentence, double>? weightOf = null)
    {
        var scores = Points(asked);
        if (weightOf is not null)
            foreach (var sentence in _all)
                scores[sentence.Index] *= weightOf(sentence);
        var best = scores.DefaultIfEmpty().Max();
        return best > 0 ? Array.ConvertAll(scores, score => score / best) : scores;
    }

    private double[] Points(FigureQuery inquiry)
    {
        var asked = KeysOf(inquiry.Asking, inquiry.AskedSubjects).ToHashSet();
        var scores = new double[_all.Length];
        foreach (var key in KeysOf(inquiry.Stems, inquiry.Subjects.Order()).Distinct().Where(Has))
        {
            var weight =
                Rarity(key) * (IsSubject(key) ? OfSubject : 1) * (asked.Contains(key) || inquiry.Asking.Length == 0 ? 1 : OfBackground);
            foreach (var (index, count) in _counts.GetOrAdd(key, CountsOf))
                scores[index] +=
                    weight * count / (count + (Saturation * (1 - LengthEffect + (LengthEffect * _own[index].Count / _meanLength))));
        }
        // A line of the table of contents has all the right words and says nothing.
        foreach (var line in _fragments)
            scores[line.Index] /= 2;
        return scores;
    }

    /// <summary>The search key of a subject's synonyms. A null subject matches nothing.</summary>
    public static string KeyOf(Subject? subject) => $"@{subject?.Name}";

    public static bool IsSubject(string key) => key[0] == '@';

    /// <summary>Whether a word says something about the subject.</summary>
    public static bool IsTelling(string stem) => char.IsLetter(stem[0]) && !PhraseList.Cues.Lists(Cue.Idle, stem);

    /// <summary>Whether a word is telling, and is none of those that all questions on meetings have.</summary>
    public static bool IsOfSubject(string stem) => IsTelling(stem) && !PhraseList.Cues.Lists(Cue.Procedural, stem);

    /// <summary>Each telling word with its key and those of the subjects that it names, so that synonyms share a key.</summary>
    public static IEnumerable<(string Stem, HashSet<string> Keys)> Meanings(string[] stems)
    {
        var found = PhraseList
            .Subjects.In(stems)
            .Where(phrase => !PhraseList.Cues.Lists(Cue.Broad, StemTokenizer.Stem(phrase.Entry.Name)))
            .ToList();
        return from word in stems.Index()
            where IsTelling(word.Item)
            let subjects = found.Where(phrase =>
                word.Index >= phrase.Start
                && word.Index < phrase.End
                && (phrase.Skipped == 0 || word.Index == phrase.Start || word.Index == phrase.End - 1)
            )
            select (word.Item, KeysOf([word.Item], subjects.Select(phrase => phrase.Entry)).ToHashSet());
    }

    /// <summary>The keys of all the telling words.</summary>
    public static HashSet<string> KeysIn(string[] stems) => [.. Meanings(stems).SelectMany(word => word.Keys)];

    /// <summary>Whether a sentence or a heading of the document has a key.</summary>
    public bool Has(string key) => _uses.ContainsKey(key);

    private double Rarity(string key)
    {
        var uses = _uses.GetValueOrDefault(key);
        return StableMath.Log(1 + ((_all.Length - uses + 0.5) / (uses + 0.5)));
    }

    public static IEnumerable<string> KeysOf(string[] stems, IEnumerable<Subject> subjects) =>
        stems.Where(IsTelling).Select(stem => stem[..Math.Min(stem.Length, KeyLength)]).Concat(subjects.Select(subject => KeyOf(subject)));

    private (int Index, double Count)[] CountsOf(string key) =>
        [.. _all.Select(sentence => (sentence.Index, Count: Count(key, sentence.Index))).Where(one => one.Count > 0)];

    private double Count(string key, int index) =>
        (_own[index].Contains(key) ? 1 : 0)
        + (_headings[index].Contains(key) ? OfHeading : 0)
        + (IsBeside(key, index, index - 1) || IsBeside(key, index, index + 1) ? OfNeighbour : 0);

    private bool IsBeside(string key, int index, int other) =>
        other >= 0 && other < _all.Length && _own[other].Contains(key) && _all[other].Terms.Section == _all[index].Terms.Section;
}
