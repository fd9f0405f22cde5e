using System.Globalization;
using static Apparat.History.WordClasses;

namespace Apparat.History;

/// <summary>Turns a sentence into names, times, numbers and words, and tells which words are verbs.</summary>
/// <param name="prepared">What an earlier lexer made of the same record.</param>
internal sealed class Lexer(NamedEntityIndex glossary, LexedTexts? prepared = null)
{
    private static readonly HashSet<string> Quotes = WordScanner.Set("\" “ ” ‘ * _");
    private static readonly HashSet<string> Contracted = WordScanner.Set("didnt wasnt werent hadnt couldnt wouldnt doesnt isnt");
    private static readonly HashSet<string> Particles = WordScanner.Set("out up off back down in forward");
    private static readonly HashSet<string> BeforeAdjective =
    [
        .. Determiners.Except(["that", "this"]),
        .. WordScanner.Set("his its their very more most of in on with"),
    ];

    private static readonly HashSet<string> DenyWhatFollows = WordScanner.Set("failed refused declined unable denied denies");

    private static readonly Dictionary<string, string[]> IdiomFollowers = Idioms.ToDictionary(
        same => same.Key,
        same => same.Select(idiom => SentenceToken.Stem(idiom[1])).ToArray()
    );

    private static readonly HashSet<string> None = [];
    private static readonly SentenceToken Start = new("", TokenKind.Small);

    private readonly Dictionary<string, Word[]> _pieces = [];
    private readonly Dictionary<string, Word> _words = [];
    private bool _hasLearned;

    public IReadOnlyList<NamedEntity> People => glossary.People;

    /// <summary>The words that <see cref="LearnSpellings"/> took as rightly spelt, each with the text of its token.</summary>
    public Dictionary<string, string> Spellings { get; private set; } = [];

    /// <summary>Is told each text that had to be cut into tokens.</summary>
    public Action<string, List<SentenceToken>>? AfterScan { get; init; }

    /// <summary>The tokens of a text.</summary>
    /// <param name="text">Any text.</param>
    /// <param name="mend">Whether it may have typing mistakes and footnotes.</param>
    public List<SentenceToken> Read(string text, bool mend = false)
    {
        var tokens = Shared(mend ? Mended(text) : text).ConvertAll(token => token.Copy());
        MarkVerbs(tokens);
        return tokens;
    }

    /// <summary>
    /// The tokens without knowing which are verbs. They must not be changed. A record has thousands of wordings, so each word is looked up only once, and its uses
    /// share one token.
    /// </summary>
    public List<SentenceToken> Shared(string text)
    {
        if (prepared is not null && prepared.Tokens.TryGetValue(text, out var known))
            return known;
        var tokens = Scan(text);
        AfterScan?.Invoke(text, tokens);
        return tokens;
    }

    /// <summary>Takes all words so far as rightly spelt. After this the lexer no longer changes, so threads can share it.</summary>
    public void LearnSpellings()
    {
        Spellings = prepared?.Spellings ?? _words.ToDictionary(word => word.Key, word => word.Value.Alone!.Lower);
        _hasLearned = true;
    }

    private List<SentenceToken> Scan(string text)
    {
        var (words, hasTime) = WordsIn(text);
        var tokens = new List<SentenceToken>(words.Length);
        for (int at = 0, end; at < words.Length; at = end)
        {
            var word = words[at];
            var token = word.Alone!;
            end = at + 1;
            if (hasTime || word.Followers is null || (end < words.Length && word.MayJoin(words[end])))
                (token, end) = Next(words, at, hasTime);
            if (at == 0 && token.IsUnknownName)
            {
                token = token.Copy();
                token.IsUnknownName = false;
            }
            // A hyphen inside a word and a lone apostrophe say nothing.
            if (token.Lower is not ['-' or '\''])
                tokens.Add(token);
        }
        JoinParticles(tokens);
        return tokens;
    }

    // Most questions have only words of the record, and need not wait for it.
    private SpellingMender Mender => field ??= new(glossary, Spellings.Values);

    // A hyphen before a space is typed for a dash.
    private string Mended(string text) =>
        string.Join(
            ' ',
            WordScanner
                .Tokens(EssaySentenceSplitter.WithoutFootnotes(text).Replace("- ", " – ", StringComparison.Ordinal))
                .Select(word => word.Length < SpellingMender.ShortestMended || Spellings.ContainsKey(word) ? word : Mender.Mend(word))
        );

    private (Word[] Words, bool HasTime) WordsIn(string text)
    {
        var pieces = text.Split(' ');
        var words = new List<Word>(pieces.Length);
        var hasTime = false;
        foreach (var piece in pieces)
        {
            foreach (var word in _pieces.TryGetValue(piece, out var seen) ? seen : Remembered(piece))
            {
                words.Add(word);
                hasTime |= word.IsOfTime;
            }
        }
        return (words.ToArray(), hasTime);
    }

    private Word[] Remembered(string piece) => _hasLearned ? Words(piece) : _pieces[piece] = Words(piece);

    private Word[] Words(string piece)
    {
        var bare = piece.Replace("[", "", StringComparison.Ordinal).Replace("]", "", StringComparison.Ordinal);
        var words = new List<Word>();
        foreach (var text in WordScanner.Tokens(bare))
        {
            foreach (var part in Quotes.Contains(text) ? [] : Expand(text))
                words.Add(Known(part));
        }
        return words.ToArray();
    }

    private Word Known(string text) =>
        _words.TryGetValue(text, out var word) ? word
        : _hasLearned ? Look(text)
        : _words[text] = Look(text);

    private Word Look(string text)
    {
        var lower = text.ToLowerInvariant();
        var word = new Word(text, lower, StemOf(lower), NamedEntityIndex.Plain(lower));
        var alone = Next([word], 0, hasTime: false).Item1;
        var opensAnything =
            alone.Kind == TokenKind.Number
            || DenyWhatFollows.Contains(lower)
            || IsCounting(lower)
            || lower is "half" or "one" or "left" or "right";
        return word with
        {
            Alone = alone,
            Followers = opensAnything ? null : FollowersOf(word),
            NameFollowers = glossary.NameFollowers(word.Plain),
            IsOfTime = TimePhraseReader.IsOfTime(lower),
        };
    }

    private static HashSet<string> FollowersOf(Word word)
    {
        var (idioms, phrases, others) = (
            IdiomFollowers.GetValueOrDefault(word.Lower, []),
            Thesaurus.Followers(word.Stem),
            OtherFollowers(word.Lower)
        );
        return idioms.Length + phrases.Length + others.Length == 0 ? None : [.. idioms, .. phrases, .. others];
    }

    private static string[] OtherFollowers(string word) =>
        word switch
        {
            "a" => [SentenceToken.Stem("hundred"), "thousand", "million"],
            "by" => ["the"],
            "rather" => [SentenceToken.Stem("than")],
            "instead" => ["of"],
            "as" => [SentenceToken.Stem("opposed")],
            _ => [],
        };

    private static bool IsCounting(string word) => word is "first" or "second" or "last" || NumberWords.Denominator(word) > 2;

    private static string StemOf(string lower) => SentenceToken.Stem(lower is [.., '\'', 's'] ? lower[..^2] : lower);

    private static string[] Expand(string word) =>
        ExpandDenial(word)
        ?? word switch
        {
            "He'd" or "he'd" => ["he", "had"],
            "He's" or "he's" => ["he", "was"],
            "+" or "&" => ["and"],
            "=" => ["was"],
            "who'd" or "they'd" => [word[..^2], "had"],
            "thats" or "Thats" => ["that", "is"],
            "wich" => ["which"],
            "that's" or "it's" or "It's" or "That's" => [word[..^2], "is"],
            _ => [word],
        };

    // "Didn't" and "didnt" become "did not". Null for any other word.
    private static string[]? ExpandDenial(string word) =>
        word.ToLowerInvariant() switch
        {
            "n't" => ["not"],
            "can't" => ["can", "not"],
            "won't" => ["will", "not"],
            [.., 'n', '\'', 't'] => [word[..^3], "not"],
            _ when Contracted.Contains(word) => [word[..^2], "not"],
            _ => null,
        };

    private (SentenceToken, int) Next(Word[] known, int at, bool hasTime)
    {
        var (words, lower) = (new string[known.Length], new string[known.Length]);
        for (var i = 0; i < known.Length; i++)
            (words[i], lower[i]) = (known[i].Text, known[i].Lower);
        string Text(int end) => string.Join(' ', words, at, end - at);
        if (IdiomFollowers.ContainsKey(lower[at]) && IdiomAt(lower, at) is { } idle)
            return (new(idle is ["as", "well", "as"] ? "and" : "-", TokenKind.Small), at + idle.Length);
        if (at == 0 && lower is [var count, ",", ..] && IsCounting(count))
            return (new("-", TokenKind.Small), 1);
        if (lower.AsSpan(at) is [var verb, "to" or "that", ..] && DenyWhatFollows.Contains(verb))
            return (new(Text(at + 2), TokenKind.Word) { Keys = ["not"] }, at + 2);
        if (lower.AsSpan(at) is ["by", "the", "time", ..] or ["as", "opposed", "to", ..])
            return (new("although", TokenKind.Small), at + 3);
        if (lower.AsSpan(at) is ["rather", "than", _, ..] or ["instead", "of", _, ..])
        {
            // In "A rather than B won", B must not become the subject.
            return glossary.At(words, at + 2) is var (rejected, taken) && SentenceToken.Of("", rejected).IsPerson
                ? (new("-", TokenKind.Small), at + 2 + taken)
                : (new("although", TokenKind.Small), at + 2);
        }
        if (glossary.At(words, at) is var (name, length))
        {
            var (token, last) = (SentenceToken.Of(Text(at + length), name), lower[at + length - 1]);
            token.IsPossessive =
                last.EndsWith("'s", StringComparison.Ordinal) || (token.IsPerson && last[^1] == 's' && name.Title[^1] != 's');
            return (token, at + length);
        }
        // "In October" is no time if it begins a name, as in "in the October Revolution".
        if (
            hasTime
            && TimePhraseReader.At(lower, at) is var (time, after)
            && !(time.Days is null && glossary.At(words, after - 1) is not null)
        )
            return (new(Text(after), TokenKind.Time) { Time = time }, after);
        if (Number(lower, at) is var (number, past))
            return (new(Text(past), TokenKind.Number) { Number = number, Keys = [FormattableString.Invariant($"{number}")] }, past);
        var stem = known[at].Stem;
        for (var end = Math.Min(words.Length, at + Thesaurus.LongestPhrase); end > at + 1 && Thesaurus.Followers(stem).Length > 0; end--)
        {
            var key = PhraseKey(known, at, end);
            if (lower[end - 1] != "-" && Thesaurus.Has(key) && !(hasTime && TimePhraseReader.At(lower, end - 1) is not null))
                return (new(Text(end), TokenKind.Word) { Keys = Thesaurus.Of(key) }, end);
        }
        return (known[at].Alone is { Kind: not (TokenKind.Name or TokenKind.Number) } alone ? alone : Single(known[at]), at + 1);
    }

    private static string[]? IdiomAt(string[] lower, int at) =>
        Idioms[lower[at]].FirstOrDefault(idiom => lower.AsSpan(at).StartsWith(idiom));

    private static string PhraseKey(Word[] words, int start, int end)
    {
        var key = "";
        for (var at = start; at < end; at++)
        {
            // In a phrase, "'s" is part of its word.
            var stem = words[at].Lower is [.., '\'', 's'] ? words[at].Lower : words[at].Stem;
            if (stem != "-")
                key = key.Length == 0 ? stem : $"{key} {stem}";
        }
        return key;
    }

    private static SentenceToken Single(Word word)
    {
        var token = new SentenceToken(word.Text, KindOf(word.Lower))
        {
            Keys = Denials.Contains(word.Lower) ? ["not"] : Thesaurus.Of(word.Stem),
        };
        token.IsUnknownName = token.Kind == TokenKind.Word && char.IsUpper(token.Text[0]) && !token.Means("head of", "post");
        return token;
    }

    private static TokenKind KindOf(string word) =>
        Pronouns.Contains(word) ? TokenKind.Pronoun
        : !char.IsLetterOrDigit(word[0]) || IsLinkWord(word) || IsHelpingWord(word) ? TokenKind.Small
        : TokenKind.Word;

    private static bool IsLinkWord(string word) =>
        Prepositions.Contains(word) || Coordinators.Contains(word) || Relatives.Contains(word) || Subordinators.Contains(word);

    private static bool IsHelpingWord(string word) => Auxiliaries.Contains(word) || Determiners.Contains(word) || Fillers.Contains(word);

    private static (double, int)? Number(string[] words, int at)
    {
        if (words.AsSpan(at) is ["half", "a", "million", ..])
            return (500_000, at + 3);
        double? number =
            char.IsAsciiDigit(words[at][0])
            && double.TryParse(
                words[at],
                NumberStyles.AllowThousands | NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var figure
            )
                ? figure
            : words[at] is "a" or "one" ? (Scale(words, at + 1) > 1 ? 1 : null)
            : NumberWords.Value(words[at]);
        var end = at + 1;
        if (number >= 20 && words.AsSpan(at) is [_, "-", var unit, ..] && NumberWords.Value(unit) is < 10 and var units)
            (number, end) = (number + units, at + 3);
        for (; Scale(words, end) is > 1 and var scale; end++)
            number *= scale;
        return number is { } value ? (value, end) : null;
    }

    private static int Scale(string[] words, int at) =>
        (at < words.Length ? words[at] : null) switch
        {
            "hundred" => 100,
            "thousand" => 1000,
            "million" => 1_000_000,
            _ => 1,
        };

    // "Threw him out" is "threw out him".
    private static void JoinParticles(List<SentenceToken> tokens)
    {
        for (var at = 0; at + 2 < tokens.Count; at++)
        {
            if (
                tokens[at].Kind == TokenKind.Word
                && tokens[at + 1].Kind is TokenKind.Name or TokenKind.Pronoun
                && tokens[at + 2].IsIn(Particles)
                && $"{tokens[at].Keys[0]} {tokens[at + 2].Lower}" is var key
                && Thesaurus.Has(key)
            )
            {
                tokens[at] = tokens[at].Copy();
                tokens[at].Keys = Thesaurus.Of(key);
                tokens.RemoveAt(at + 2);
            }
        }
    }

    public static void MarkVerbs(List<SentenceToken> tokens)
    {
        for (var at = 0; at < tokens.Count; at++)
        {
            var token = tokens[at];
            if (token.IsIn(Auxiliaries) || token.IsIn(Modals))
                (token.IsVerb, token.IsFinite) = (true, token.Lower is not ("be" or "been" or "being" or "having"));
            if (token.Kind != TokenKind.Word || token.IsVerb)
                continue;
            var before = at > 0 ? tokens[at - 1] : Start;
            if (before.IsIn(BeforeAdjective) || before.IsPossessive)
                continue;
            var word = token.FirstWord;
            var mayBe = Thesaurus.MayBeVerb(token.Keys[0]);
            var isPast = Irregular.Contains(word) || word is [_, .., not 'e', 'e', 'd'] or "agreed" or "disagreed";
            var afterSubject = before.Kind is TokenKind.Name or TokenKind.Pronoun && before.Lower is not ("him" or "them");
            var afterHelper = before.IsIn(Modals) || before.Lower is "did" or "not" or "never";
            token.IsFinite = before.Lower != "to" && (isPast || (mayBe && (afterHelper || (afterSubject && word[^1] == 's'))));
            token.IsVerb =
                token.IsFinite
                || (word.Length > 4 && word.EndsWith("ing", StringComparison.Ordinal) && !token.IsIn(Denials))
                || (before.Lower == "to" && mayBe);
        }
    }

    /// <summary>What is known of a word without its neighbours.</summary>
    /// <param name="Text">As it is written.</param>
    /// <param name="Lower">Without capitals.</param>
    /// <param name="Plain">As names are compared.</param>
    private sealed record Word(string Text, string Lower, string Stem, string Plain)
    {
        /// <summary>Its token, if it begins nothing longer; null only while it is looked up.</summary>
        public SentenceToken? Alone { get; init; }

        /// <summary>The stems with which it can make one token; null if any may.</summary>
        public HashSet<string>? Followers { get; init; }

        /// <summary>A time needs such a word.</summary>
        public bool IsOfTime { get; init; }

        /// <summary>The words with which it can begin a name.</summary>
        public HashSet<string>? NameFollowers { get; init; }

        public bool MayJoin(Word next) =>
            NameFollowers?.Contains(next.Plain) == true
            || (Followers is { Count: > 0 } && (next.Stem is ['-'] || Followers.Contains(next.Stem)));
    }
}
