using System.Text.RegularExpressions;

namespace Apparat.History;

/// <summary>What a row must have to answer a question.</summary>
internal enum WantedDetail
{
    Anything,
    Person,
    Date,
    Place,
    Number,
    View,
    Fate,
    Cause,
}

/// <summary>A question as one record reads it: the words to look for, their days, and the kind of answer.</summary>
internal sealed partial class RecordQuestion
{
    private const int MostWords = 40;

    private static readonly HashSet<string> Asking = WordScanner.Set("who whom whose what which when where why how");
    private static readonly HashSet<string> Inverted = WordScanner.Set("did does do was were is are has can could");

    // They frame a question, and no row needs them.
    private static readonly HashSet<string> Framing =
    [
        .. WordClasses.Modals,
        .. WordScanner.Set(
            "happen happened happens year date day month exactly roughly true please tell know kind sort mean meant anyone anybody anything someone something else historians historian according times "
                + "eli5 explain describe define outline summarise identify briefly term concept phrase following involve entail seem seems seemed showing include included including reason reasons factor factors"
        ),
    ];

    // They only say which struggle is meant, or that the answer should be short. A topic need not have them.
    private static readonly HashSet<string> Setting =
    [
        .. WordScanner
            .Set(
                "main key major important two three four five six seven role known famous able manage struggle contest leadership party "
                    + "political prominent previous particular specific word figure individual person event action outcome less more number issue"
            )
            .Select(SentenceToken.Stem),
    ];

    private static readonly string[] AskingWhy = Array.ConvertAll(
        "why,reason,factor,cause,how come,what made,which made,what turned,which turned,prompt,provoke,trigger,led to,account for,purpose,strength,weakness,advantage,disadvantage,mistake".Split(
            ','
        ),
        KeywordCue.StemsOf
    );

    private static readonly string[] AskingHow = Array.ConvertAll(
        "what way,help,benefit,what allowed,what enabled,important,importance,significant,significance,impact,effect,extent,due to,thanks to,inevitable,matter".Split(
            ','
        ),
        KeywordCue.StemsOf
    );

    private readonly List<SentenceToken> _tokens;
    private readonly string _stems;

    // The stems from the asking word on. What stands before it only sets the scene.
    private readonly string _asking;

    [GeneratedRegex(
        @"\b((in|during|of) the (power|leadership|succession) (struggle|contest)|(?<=what )(part|role|became of)|(?<=(what|which) )(event|incident|episode)s?(?= (made|turned|led|caused|prompted|provoked|triggered))|(?<=what (part|role) .{1,80})play|play an?y? (part|role)|(?<=how )(big|large) a|in the (end|first place)|difference between|at all|manage to|end up)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        Timeout.Infinite
    )]
    private static partial Regex FramingPhrase { get; }

    [GeneratedRegex(
        @"[;:?(]| [-–—] |, (which|who|whose|where)\b|\band (who|what|which|when|where|why|how)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        Timeout.Infinite
    )]
    private static partial Regex ClauseEnd { get; }

    public RecordQuestion(string text, FactFinder finder, string? subject)
    {
        var asked = FramingPhrase.Replace(text, " ");
        var tokens = finder.Lexer.Read(asked, mend: true);
        if (subject is not null && !tokens.Exists(t => t.IsPerson || t.IsUnknownName || t.Name?.IsOutsider == true))
        {
            Pronouns = [.. tokens.Where(IsPronounOfMan).DistinctBy(t => t.Lower).Select(t => ReadSentence.Taken(t.Text, subject))];
            tokens = tokens.ConvertAll(t => IsPronounOfMan(t) ? finder.Lexer.Read(subject)[0] : t);
        }
        // The first name of somebody whose surname was misspelt.
        tokens = [.. tokens.Where((t, i) => !(t.IsUnknownName && !t.IsPossessive && tokens.ElementAtOrDefault(i + 1)?.IsPerson == true))];
        Direction = Direction.Of(tokens);
        // Cues find words as they were mended, and idioms as they were typed.
        (_tokens, _stems) = (tokens, KeywordCue.StemsOf(string.Join(' ', tokens.Select(t => t.Text))) + KeywordCue.StemsOf(asked));
        var fromAskingWord = string.Join(' ', WordScanner.Words(asked).SkipWhile(word => !Asking.Contains(word)));
        _asking = fromAskingWord is [] ? _stems : KeywordCue.StemsOf(fromAskingWord);
        Words =
        [
            .. tokens
                .Where(t => IsSought(t) && !(t.Name is null && Framing.Contains(t.FirstWord)) && !Asking.Contains(t.Lower.Split('\'')[0]))
                .DistinctBy(t => t.Key)
                .Take(MostWords),
        ];
        MayBeMisdated = !WordScanner.Words(text).Any(Asking.Contains);
        When = tokens.Select(t => t.Time?.Days?.Window).FirstOrDefault(days => days is not null);
        Wanted = WantedBy([.. WordScanner.Words(text)]) switch
        {
            _ when WordScanner.Words(text).Contains("why") => WantedDetail.Cause,
            WantedDetail.Anything when Says(AskingWhy) => WantedDetail.Cause,
            WantedDetail.Fate when !Words.Any(word => word is { IsPerson: true, IsPossessive: false }) => WantedDetail.Anything,
            WantedDetail.Person when Words is [{ IsPerson: true }] => WantedDetail.Anything,
            var wanted => wanted,
        };
    }

    public SentenceToken[] Words { get; }

    /// <summary>Whom its pronouns were taken to mean, each as a sentence.</summary>
    public ImmutableArray<string> Pronouns { get; } = [];

    public Stretch? When { get; }

    /// <summary>It asks yes or no, so a row with another date may be the answer.</summary>
    public bool MayBeMisdated { get; }

    public WantedDetail Wanted { get; }

    public Direction Direction { get; }

    public bool Has(KeywordCue cue) => cue.IsIn(_tokens, _stems);

    /// <summary>Whether a topic of this kind can answer it. "How did he win?" may ask for causes, and "How did it work?" for a term.</summary>
    public bool Asks(TopicKind kind) =>
        Wanted switch
        {
            WantedDetail.Cause => kind == TopicKind.Why,
            WantedDetail.Anything => kind != TopicKind.Why || _asking.StartsWith(" how ", StringComparison.Ordinal) || Says(AskingHow),
            WantedDetail.Person or WantedDetail.Fate => kind != TopicKind.Why,
            WantedDetail.Place => kind == TopicKind.What,
            _ => false,
        };

    /// <summary>Whether a word only sets the scene or adds stress, as "main" and "particularly" do.</summary>
    public static bool IsSetting(SentenceToken word) =>
        word.Name is null && (Setting.Contains(word.Key) || (word.Lower is [_, _, _, _, _, .., 'l', 'y'] && word.Keys is [_]));

    /// <summary>Whether a topic can do without a word: it sets the scene, or says what kind of answer is wanted.</summary>
    public static bool IsFrame(SentenceToken word) =>
        IsSetting(word)
        || word.Name?.Kind == NamedEntity.Background
        || AskingWhy.Concat(AskingHow).Contains(KeywordCue.StemsOf(word.Lower));

    /// <summary>Without a question mark, "When did Anna leave" is a question, and "When Anna left, Bert took over" is none.</summary>
    public static bool IsOne(string line) =>
        line.TrimEnd(' ', '"', '”', '!').EndsWith('?')
        || WordScanner.Words(line).Select(word => word.Split('\'')[0]).ToArray() switch
        {
            ["when" or "where", var second, ..] => Inverted.Contains(second),
            ["in" or "at" or "on" or "by" or "for", "what" or "which" or "how", ..]
            or ["tell", "me", ..]
            or ["explain" or "describe" or "define", _, ..] => true,
            [var first, var second, ..] => (Asking.Contains(first) && (Inverted.Contains(second) || !line.EndsWith('.')))
                || Inverted.Contains(first),
            _ => false,
        };

    /// <summary>The first clause, if it asks something by itself and more follows: "What was the board, and who sat on it?"</summary>
    public static string? OpeningOf(string text) =>
        ClauseEnd.Split(text, 2) is [var first, var rest] && rest.Any(char.IsLetter) && IsOne(first) ? first : null;

    /// <summary>Whether questions and rows are compared by a word.</summary>
    public static bool IsSought(SentenceToken token) =>
        token is { Keys: [_, ..], IsDenial: false } && (token.IsContent || token.Lower is "after" or "before" or "against");

    private static bool IsPronounOfMan(SentenceToken token) => token.Lower is "he" or "him" or "his";

    private bool Says(string[] phrases) => Array.Exists(phrases, phrase => _asking.Contains(phrase, StringComparison.Ordinal));

    private static WantedDetail WantedBy(string[] words) =>
        words.SkipWhile(word => !Asking.Contains(word)).ToArray() switch
        {
            _ when words.Contains("historians") || words.Contains("historian") => WantedDetail.View,
            _ when Inverted.Contains(words.FirstOrDefault("")) => WantedDetail.Anything,
            ["what", "became" or "happened", "of" or "to", ..] => WantedDetail.Fate,
            ["who" or "whom" or "whose", ..] => WantedDetail.Person,
            ["when", var next, .. var rest] when !Inverted.Contains(next) && rest.Any(Asking.Contains) => WantedBy(rest),
            ["when", ..] or ["how", "long", ..] or [_, "year" or "date" or "day" or "month", ..] => WantedDetail.Date,
            ["where", ..] or [_, "city" or "country" or "town", ..] => WantedDetail.Place,
            ["how", "many" or "much" or "big" or "large" or "old" or "often", ..] or [_, "share" or "percentage", ..] =>
                WantedDetail.Number,
            _ => WantedDetail.Anything,
        };
}
