namespace Apparat.Studies;

/// <summary>What stands around a clause. A clause need not repeat what its sentence or the one before has named.</summary>
internal sealed class ClauseContext(List<SentenceToken> sentence, ClauseContext? before)
{
    private const double OfSentence = 0.6;
    private const double OfPrevious = 0.45;
    private const double OfPointedAt = 0.75;
    private const double OfPassage = 0.3;
    private const int NamesLast = 3;
    private const int TimeLasts = 4;

    private readonly HashSet<string> _sentence = Keys(sentence);
    private readonly HashSet<string> _previous = Keys(before?.Words.Where(t => !t.IsVerb) ?? []);
    private readonly List<SentenceToken>[] _passage = before is null ? [] : [before.Words, .. before._passage.Take(NamesLast - 1)];
    private readonly (Stretch Days, int Age)? _earlierTime = before?.LastTime is (var days, < TimeLasts and var age)
        ? (days, age + 1)
        : null;

    public List<SentenceToken> Tokens => sentence;

    public List<SentenceToken> Words { get; } = sentence.FindAll(t => t is { IsContent: true, Keys: [_, ..] });

    /// <summary>It has a word like "this" or "it" for which no name was found, and so goes on about the sentence before.</summary>
    public bool PointsBack { get; } =
        sentence.Exists(t => t is { Lower: "this" or "these" or "it" or "its", Name: null })
        || sentence is [{ Lower: "that" or "those" }, ..];

    /// <summary>The names of this sentence and the one before.</summary>
    public IEnumerable<SentenceToken> Names =>
        Words.Concat(_passage.FirstOrDefault() ?? []).Where(t => t is { Name: not null, IsNeutral: false });

    /// <summary>Whom the text is about. A sentence that names nobody may be about them too.</summary>
    public NamedEntity? Topic { get; init; }

    /// <summary>The years that the sentences before were about, if one of the last few gave any.</summary>
    public Stretch? EarlierTime => _earlierTime?.Days;

    /// <summary>The same, or its own last date.</summary>
    public Stretch? Time => LastTime?.Days;

    /// <summary>The rows that bore out this sentence. They are known once it has been read.</summary>
    public HashSet<RecordedFact> Facts { get; } = [];

    public HashSet<RecordedFact> EarlierFacts { get; } = before?.Facts ?? [];

    private HashSet<string> Passage => field ??= Keys(_passage.SelectMany(words => words).Where(t => !t.IsVerb));

    private (Stretch Days, int Age)? LastTime =>
        sentence.FindLast(t => t.Time?.Days is not null) is { Time.Days: { } days } ? (days.Last ?? days.First, 0) : _earlierTime;

    /// <summary>How far a word that the clause lacks can be taken as said, from 0 to 1.</summary>
    public double Supplies(SentenceToken word) =>
        _sentence.Contains(word.Key) ? OfSentence
        : _previous.Contains(word.Key) ? (PointsBack && !word.IsPerson ? OfPointedAt : OfPrevious)
        : IsUnsaidTopic(word.Key) ? OfPrevious
        : Passage.Contains(word.Key) ? OfPassage
        : 0;

    /// <summary>Whether the sentence has the link, and after it this word or one that means the same.</summary>
    public bool HasAfter(SentenceToken link, SentenceToken word) =>
        sentence
            .SkipWhile(t => t.Lower != link.Lower)
            .TakeWhile(t => t.Lower is not ("," or ";"))
            .Any(t => t.Keys.Intersect(word.Keys).Any());

    public bool Has(string key) => _sentence.Contains(key) || Passage.Contains(key) || IsUnsaidTopic(key);

    public bool IsInSentence(SentenceToken word) => _sentence.Contains(word.Key);

    private bool IsUnsaidTopic(string key) => key == Topic?.Keys[0] && !Words.Exists(t => t.IsPerson);

    private static HashSet<string> Keys(IEnumerable<SentenceToken> tokens) => [.. tokens.Where(t => t.Keys.Length > 0).Select(t => t.Key)];
}
