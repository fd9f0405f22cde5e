namespace Apparat.Sentences;

/// <summary>Cuts a sentence at its verbs and small words. Whatever lies between them is a noun phrase, so any name is accepted.</summary>
internal sealed class PhraseCutter(Token[] sentence)
{
    private const WordClass SmallWord = WordClass.Preposition | WordClass.Condition | WordClass.Break | WordClass.Relative;
    private const WordClass KnownNoun =
        WordClass.Somebody | WordClass.Seat | WordClass.Organisation | WordClass.Time | WordClass.Candidate | WordClass.Thing;

    private readonly Token[] _words = WithoutAsides(sentence);
    private readonly List<SentencePart> _phrases = [];

    // In a heading or a text in capitals, they mark no name.
    private readonly bool _capitalsMarkNames = sentence.Any(word =>
        word.End - word.Start > "the".Length && char.IsLower(word.Source[word.Start])
    );

    private SentencePart Last => _phrases is [.., var last] ? last : SentencePart.Edge;

    private bool IsAfterNoun => Last.Kind == SentencePartKind.Noun && !WantsNoun(Last.Words[^1]);

    private bool IsInsideNoun => Last.Kind == SentencePartKind.Noun && WantsNoun(Last.Words[^1]);

    private bool NeedsVerb =>
        Last is { Kind: SentencePartKind.Modal } or { Words: [{ Symbol: "he" or "she" or "they" }] }
        || _phrases is [{ Symbol: "it" }] or [.., { Kind: SentencePartKind.Modal }, { Kind: SentencePartKind.Not }];

    public List<SentencePart> Cut()
    {
        for (var at = 0; at < _words.Length; at++)
        {
            if (IsFloating(at))
                continue;
            var kind = SmallKindAt(at) ?? VerbKindAt(at) ?? SentencePartKind.Noun;
            if (kind == SentencePartKind.Noun && Last.Kind == kind && !BeginsNoun(_words[at]))
                Last.Words.Add(_words[at]);
            else
                _phrases.Add(new(kind, [_words[at]]));
        }

        return OmittedVerbs.Restore(_phrases);
    }

    // Adverbs go, and so do brackets, unless they say who chooses.
    private static Token[] WithoutAsides(Token[] words)
    {
        var kept = new List<Token>();
        for (var at = 0; at < words.Length; at++)
        {
            var end = words[at].Symbol == "<" ? Array.FindIndex(words, at, word => word.Symbol == ">") : -1;
            if (end > 0 && !words[at..end].Has("by"))
                at = end;
            else if (!IsAdverb(words, at))
                kept.Add(words[at].Symbol is "<" or ">" ? LinkTokenizer.Inserted(",", words[at]) : words[at]);
        }

        return [.. kept];
    }

    // "Annually the board …", but "Kimberly appoints …".
    private static bool IsAdverb(Token[] words, int at)
    {
        var word = words[at];
        if (word is not { Symbol: [_, _, _, _, .., 'l', 'y'], IsPlural: false } || word.Is(WordClass.Adverb | WordClass.NoAdverb))
            return word.Is(WordClass.Adverb);
        var next = words.At(at + 1);
        var isSubject = next is "shall" or "may" or "be" || LinkLexicon.VerbOf(next)?.Plain == next;
        return at == 0 ? !isSubject : !word.HasCapital();
    }

    private static bool WantsNoun(Token word) =>
        word.Symbol is "of" or "'s" or "that" or "own" or "atmost" or "atleast"
        || (word.Is(WordClass.Article) && word.Symbol is not ("each" or "all" or "both" or "these" or "those"));

    private bool BeginsNoun(Token word)
    {
        var before = Last.Words[^1];
        if (word.Symbol == "of" || WantsNoun(before) || before.Is(WordClass.Article))
            return false;
        var endsName = before.Is(WordClass.Somebody) && before.IsPlural;
        var continuesName = word.Is(KnownNoun | WordClass.Meeting) || word.HasCapital() || word.Symbol == "'s";
        return word.Is(WordClass.Article | WordClass.Pronoun | WordClass.Anybody)
            || word.Symbol is "we" or "that"
            || before.Is(WordClass.Pronoun)
            || (endsName && !continuesName)
            || (word.Number() is not null && !before.Is(WordClass.Filler));
    }

    // "They all elect", "is itself elected".
    private bool IsFloating(int at) =>
        _words[at].Symbol is "each" or "all" or "both"
            ? (
                IsAfterNoun
                || Last.Kind is SentencePartKind.Modal or SentencePartKind.Be or SentencePartKind.Comma or SentencePartKind.Relative
            ) && (IsFiniteAt(at + 1) || IsParticipleAt(at + 1) && _words.At(at + 2).Is(SmallWord))
            : _words[at].Symbol is "itself" or "themselves" or "himself" or "herself"
                && Last.Kind is not (SentencePartKind.Verb or SentencePartKind.Preposition)
                && !IsInsideNoun;

    private SentencePartKind? SmallKindAt(int at) =>
        _words[at].Symbol switch
        {
            "," => SentencePartKind.Comma,
            "and" or "or" when JoinsOneName(at) => SentencePartKind.Noun,
            "and" or "or" => SentencePartKind.And,
            "shall" or "may" => SentencePartKind.Modal,
            "have" when _words.At(at + 1) == "be" => SentencePartKind.Modal,
            "be" => SentencePartKind.Be,
            "'s" when IsParticipleAt(at + 1) && _words.At(at + 2).Is(WordClass.Preposition) => SentencePartKind.Be,
            "not" => SentencePartKind.Not,
            "of" when Last.Kind != SentencePartKind.Noun => SentencePartKind.Preposition,
            "that" when !IsAfterNoun && !_words.At(at + 1).Is(WordClass.Article) && !IsFiniteAt(at + 1) => SentencePartKind.Noun,
            var word when word.Is(WordClass.Relative) => SentencePartKind.Relative,
            "whose" => SentencePartKind.Break,
            var word when word.Is(WordClass.Break) => SentencePartKind.Break,
            var word when word.Is(WordClass.Condition) => SentencePartKind.Condition,
            var word when word.Is(WordClass.Preposition) => SentencePartKind.Preposition,
            _ => null,
        };

    // "The Audit and Risk Committee", "at least five and at most nine".
    private bool JoinsOneName(int at) =>
        IsAfterNoun
        && (
            _words.At(at + 1) == "atmost" && Last.Words[^1].Number() is not null
            || (
                Last.Words is [{ Symbol: "the" or "a" or "an" }, var first]
                && !first.Is(WordClass.Somebody | WordClass.Organisation)
                && !_words.At(at + 1).Is(WordClass.Article)
                && _words.At(at + 2).Is(WordClass.Body | WordClass.Member | WordClass.Organisation)
            )
        );

    private SentencePartKind? VerbKindAt(int at)
    {
        var word = _words[at];
        var isName = _capitalsMarkNames && word.HasCapital() && Last.Kind != SentencePartKind.Break && word.Text.Any(char.IsLower);
        if (IsInsideNoun || (isName && Last.Kind != SentencePartKind.Modal))
            return null;
        if (IsParticipleAt(at) && (Last.Kind == SentencePartKind.Be || _words.At(at + 1) == "by" || !IsPlainAt(at)))
            return KindOfParticipleAt(at);
        return (IsPlainAt(at) ? !word.Is(WordClass.AlsoNoun) || StandsAsVerb(at) : IsUnknownVerbAt(at)) ? SentencePartKind.Verb : null;
    }

    // Before a noun it describes that noun, and before an article it is the past tense.
    private SentencePartKind? KindOfParticipleAt(int at) =>
        Last.Kind is SentencePartKind.Be or SentencePartKind.Not || !IsNounAt(at + 1) ? SentencePartKind.Participle
        : _words[at + 1].Is(WordClass.Article | WordClass.Pronoun) ? SentencePartKind.Verb
        : null;

    // "The team leads the project", but "the team leads elect the board".
    private bool StandsAsVerb(int at)
    {
        if (
            Last.Kind is SentencePartKind.Modal or SentencePartKind.Not or SentencePartKind.Relative
            || Last.Symbol == "to"
            || Last.Words is [{ Symbol: "it" or "he" or "she" or "they" or "we" }]
        )
            return true;
        var namesPeople = _words[at].Is(WordClass.People | WordClass.Seat) && !(IsAfterNoun && _words.At(at + 1).Is(WordClass.Article));
        if (namesPeople || IsFiniteAt(at + 1) || _words.At(at + 1) == "of" || !(IsAfterNoun || Last.IsJoint))
            return false;
        if (
            IsAfterNoun
            && _words.At(at + 1) is "and" or "or"
            && IsPlainAt(at + 2)
            && _phrases is not [.., { Kind: SentencePartKind.Verb }, _]
        )
            return true;
        var hasObject = BeginsObjectAt(at + 1, WordClass.Pronoun | WordClass.Anybody | WordClass.Successor);
        if (hasObject || !IsAfterNoun)
            return hasObject || (Last.IsJoint && (_words[at].IsPlural || _phrases is [.., { Kind: SentencePartKind.Verb }, _]));
        var (before, isObject) = (Last.Words[^1], _phrases is [.., { Kind: SentencePartKind.Verb } or { Symbol: "by" }, _]);
        return !isObject && (before.Is(WordClass.Somebody) || (IsNounAt(at + 1) && before.IsPlural != _words[at].IsPlural));
    }

    private bool IsUnknownVerbAt(int at)
    {
        var word = _words[at];
        if (
            word.Is(WordClass.Article | WordClass.Pronoun | WordClass.Filler | WordClass.Anybody)
            || word.Symbol is "of" or "'s"
            || word.Number() is not null
        )
            return false;
        var mayBeVerb = (!word.Is(KnownNoun) || IsOfficeAsVerbAt(at)) && !word.HasCapital();
        if (NeedsVerb || (mayBeVerb && Last.Symbol is "who" or "which" && !IsFiniteAt(at + 1) && !IsFiniteAt(at + 2)))
            return true;
        var followsSubject =
            Last.Kind == SentencePartKind.Relative
            || (IsAfterNoun && (Last.Words[^1].Is(WordClass.Somebody | WordClass.Pronoun) || Last.Words[^1].HasCapital()));
        var isGerund = word.Symbol.EndsWith("ing", StringComparison.Ordinal) && !IsNounAt(at + 1);
        return mayBeVerb && followsSubject && (BeginsObjectAt(at + 1) || isGerund);
    }

    // "The President chairs the board" and "who heads a party", but "the committee chairs the President appoints".
    private bool IsOfficeAsVerbAt(int at)
    {
        if (
            !_words[at].Is(WordClass.Office)
            || !_words[at].IsPlural
            || _words.At(at + 1) is not ("the" or "a" or "an" or "its" or "all" or "every")
        )
            return false;
        var end = at + 2;
        while (IsNounAt(end))
            end++;
        return Last.Kind == SentencePartKind.Relative || !IsFiniteAt(end);
    }

    private bool BeginsObjectAt(int at, WordClass besidesArticles = WordClass.None) =>
        _words.At(at).Is(WordClass.Article | besidesArticles) || _words.ElementAtOrDefault(at)?.Number() is not null;

    private bool IsPlainAt(int at) => LinkLexicon.VerbOf(_words.At(at))?.Plain == _words.At(at);

    private bool IsParticipleAt(int at) =>
        LinkLexicon.VerbOf(_words.At(at))?.Participles.Contains(_words.At(at))
        ?? (_words.At(at) is [_, _, _, .., 'e', 'd'] && _words.At(at + 1).Is(WordClass.Preposition));

    private bool IsFiniteAt(int at) =>
        _words.At(at) is "shall" or "may" or "be"
        || (IsPlainAt(at) && (!_words[at].Is(WordClass.AlsoNoun) || BeginsObjectAt(at + 1, WordClass.Pronoun)));

    private bool IsNounAt(int at) =>
        _words.At(at) is not ("" or "," or "and" or "or" or "not" or "of") && !_words[at].Is(SmallWord) && !IsFiniteAt(at);
}
