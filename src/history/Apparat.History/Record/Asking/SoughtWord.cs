namespace Apparat.History;

/// <summary>A word of a question, with how much it tells and which words of the record can stand for it.</summary>
internal sealed class SoughtWord(SentenceToken token, StatementIndex index)
{
    /// <summary>What the date of a question weighs beside its words.</summary>
    public const double OfDate = 3.5;

    private const double OfPerson = 2.5;
    private const double OfName = 4;
    private const double OfLightWord = 1.2;
    private const double OfRareWord = 5;
    private const double OfCommonVerb = 3;
    private const double OfPartOfName = 0.7;
    private const double OfStandIn = 0.8;
    private const double MuchOfQuestion = 0.35;

    private static readonly HashSet<string> Vague =
    [
        .. WordScanner.Set("first last get make use think go take need good big ordinary").Select(SentenceToken.Stem),
    ];

    private static readonly HashSet<string> CommonVerbs =
    [
        .. Vague,
        .. WordScanner.Set("lose stand want hold come give put keep run play work like look find feel").Select(SentenceToken.Stem),
    ];

    private readonly Dictionary<string, double> _standIns = index
        .Synonyms.Of(token)
        .ToDictionary(p => p.Term.Sample.Key, p => p.Similarity);
    private readonly Dictionary<SentenceToken, double> _likeness = [];

    public SentenceToken Token => token;

    /// <summary>Names weigh the same in every record, so that a small record does not outbid a large one.</summary>
    public double Weight { get; } =
        token switch
        {
            { IsNeutral: true } or { IsContent: false } => OfLightWord,
            _ when Vague.Contains(token.Key) || RecordQuestion.IsSetting(token) => OfLightWord,
            { IsPerson: true } => OfPerson,
            { Name: not null } => OfName,
            _ => Math.Min(
                index.Knows(token) ? index.Weight(token) : OfRareWord,
                Thesaurus.MayBeVerb(token.Key) ? OfCommonVerb : OfRareWord
            ),
        };

    /// <summary>A row without it is about somebody or something else.</summary>
    public bool IsName => !token.IsNeutral && (token.Name is not null || token.IsUnknownName);

    /// <summary>It is a name or a rare word.</summary>
    public bool IsTelling => IsName || Weight > OfCommonVerb;

    public bool IsFrame { get; } = RecordQuestion.IsFrame(token);

    /// <summary>Whether a word has so many senses that a row with it and a name need not be on the matter.</summary>
    public static bool IsCommonVerb(SentenceToken word) => word.Name is null && CommonVerbs.Contains(word.Key);

    /// <summary>The missing words that a reader should be told of: names, and rare words if they are much of the question.</summary>
    public static string[] Lacking(SoughtWord[] question, Func<SoughtWord, bool> isMissing)
    {
        var missing = Array.FindAll(question, word => word.IsTelling && isMissing(word));
        var areMuch = missing.Sum(word => word.Weight) > MuchOfQuestion * question.Sum(word => word.Weight);
        return [.. missing.Where(word => areMuch || word.IsName).Select(word => word.Token.Text)];
    }

    /// <summary>How like it the likest of some words is, from 0 to 1.</summary>
    public double FitIn(SentenceToken[] words)
    {
        var best = 0.0;
        foreach (var word in words)
            best = Math.Max(best, LikenessTo(word));
        return best;
    }

    /// <summary>The same for the best of several wordings.</summary>
    public double FitInAny(SentenceToken[][] wordings)
    {
        var best = 0.0;
        foreach (var wording in wordings)
            best = Math.Max(best, FitIn(wording));
        return best;
    }

    public double LikenessTo(SentenceToken word) => _likeness.TryGetValue(word, out var known) ? known : _likeness[word] = Compare(word);

    private double Compare(SentenceToken word)
    {
        if (token.IsUnknownName && token.Key != word.Key)
            return IsPartOf(token, word) ? OfPartOfName : 0;
        var likeness = Math.Max(SimilarTermFinder.Likeness(token, word), OfStandIn * _standIns.GetValueOrDefault(word.Key));
        return likeness < OfPartOfName && (IsPartOf(token, word) || (token.Name is null && IsPartOf(word, token)))
            ? OfPartOfName
            : likeness;
    }

    // "Police" for "secret police", and "vote" for "voted against". "Anna" is not "Anna's wife".
    private static bool IsPartOf(SentenceToken part, SentenceToken phrase) =>
        phrase.IsPhrase
        && part is { IsPerson: false, IsNeutral: false, IsContent: true }
        && phrase.Lower.Contains(part.Lower[..Math.Min(3, part.Lower.Length)], StringComparison.Ordinal)
        && WordScanner.Words(phrase.Lower).Any(word => SentenceToken.Stem(word) == SentenceToken.Stem(part.Lower));
}
