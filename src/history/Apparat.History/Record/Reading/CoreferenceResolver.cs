using static Apparat.History.PronounCues;

namespace Apparat.History;

/// <summary>What the text so far was about, by which "he", "it" and "the post" are understood.</summary>
/// <param name="holder">Who "he" or "she" is before anybody is named.</param>
/// <param name="isKnown">Whether the record uses a word.</param>
internal sealed class CoreferenceResolver(NamedEntity? holder, Func<SentenceToken, bool> isKnown)
{
    private const int MostCandidates = 3;
    private const int MostGroups = 3;

    // Somebody else may be meant who is named in this sentence or the last, or has this share of the attention that the likeliest has.
    // A note without a subject is vaguer.
    private const double LeastShare = 0.3;
    private const double LeastShareInNote = 0.05;

    private readonly RecentThings _things = new();
    private readonly PersonSalience _attention = new(holder, new(isKnown));
    private List<NamedEntity> _recent = [];
    private List<NamedEntity> _lastNamed = [];
    private List<List<NamedEntity>> _groups = [];
    private List<SentenceToken> _lastClause = [];
    private bool _hadUnnamedGroup;

    /// <summary>Those whom "he" or "they" could mean, the likeliest first.</summary>
    public IEnumerable<List<NamedEntity>> Candidates(List<SentenceToken> tokens)
    {
        tokens = ShorthandNoteExpander.InFull(tokens, hasTopic: !_attention.IsEmpty);
        var he = tokens.FindIndex(IsHe);
        var ranked = he >= 0 ? _attention.Rank(tokens[..he], tokens[he..]) : [];
        return ranked
            .Where(p =>
                tokens.Exists(t => t.Name == p.Man)
                || (_lastNamed.Contains(p.Man) && !tokens[..he].Exists(t => t.IsPerson))
                || p.Weight >= (tokens[he].IsImplied ? LeastShareInNote : LeastShare) * ranked[0].Weight
            )
            .Take(MostCandidates)
            .Select(p => (List<NamedEntity>)[p.Man])
            .Concat(
                Enumerable.Range(0, tokens.Count).Any(at => GroupSize(tokens, at) is not null)
                    ? _groups.Where(g => g.TrueForAll(_recent.Contains))
                    : []
            );
    }

    /// <summary>The sentence with names for its pronouns .</summary>
    /// <param name="tokens">They are changed.</param>
    /// <param name="guess">Whom to take "he" or "they" for; null for the likeliest.</param>
    public List<SentenceToken> Resolve(List<SentenceToken> tokens, List<NamedEntity>? guess = null)
    {
        var resolved = new List<SentenceToken>();
        // "That was in 1926" dates the sentence before.
        if (
            tokens is [{ Lower: "that" or "this" or "it" }, var verb, .. var rest]
            && rest is [{ Time: not null }, ..] or [{ Lower: "at" }, _, { Name.When: not null }, ..]
            && (verb.IsIn(WordClasses.Be) || verb.Means("happen"))
            && tokens.Count(t => t.IsFinite) <= 1
            && _lastClause.Count > 0
        )
            tokens = [.. _lastClause.Select(t => t.Carried()), .. tokens[2..]];
        tokens = ShorthandNoteExpander.InFull(tokens, hasTopic: !_attention.IsEmpty);
        foreach (var (at, token) in tokens.Index())
        {
            var names = token.IsCarried ? [] : Meant(tokens, at, resolved, guess);
            if (names.Count == 0)
                resolved.Add(token);
            // "Both of them" are no owners.
            if (
                names.Count > 1
                && resolved is [.., { Lower: "both" or "neither" or "all" or "each" or "two" or "three" } count, { Lower: "of" }]
            )
                resolved.RemoveRange(resolved.Count - (count.Kind == TokenKind.Number ? 2 : 1), count.Kind == TokenKind.Number ? 2 : 1);
            if (names.Count > 0 && resolved is [.., { IsPerson: true }] && token.Lower is "they" or "he")
                resolved.Add(new("then", TokenKind.Small));
            if (names.Count > 1 && resolved is [.., { IsReference: true } twice] && names.Contains(twice.Name!))
                continue;
            foreach (var name in names)
            {
                var named = SentenceToken.Of(token.Text, name);
                named.IsPossessive =
                    token.Lower is "his" or "its" or "their"
                    || (token.Lower == "her" && tokens.ElementAtOrDefault(at + 1) is { Kind: TokenKind.Word });
                named.IsReference = true;
                named.IsImplied = token.IsImplied;
                named.IsOneOfSeveral = names.Count > 1;
                resolved.Add(named);
            }
        }
        return PhraseSimplifier.Of(resolved);
    }

    /// <summary>Takes note of a sentence.</summary>
    public void Remember(List<SentenceToken> sentence, List<TextClause> clauses)
    {
        var tokens = clauses.SelectMany(c => c.Tokens).ToList();
        _lastClause = clauses.Exists(c => c.Times.Any()) ? [] : clauses.FindLast(c => c.IsMain)?.Tokens ?? [];
        var people = Names(tokens.Where(t => t.IsPerson));
        if (people.Count > 0 && ShorthandNoteExpander.IsHeading(sentence))
            _attention.TurnTo(people);
        else
            _attention.Remember(clauses);
        _hadUnnamedGroup = people.Count < 2 && (HasPluralSubject(tokens) || HasGroupAfterVerb(tokens));
        _lastNamed = people;
        _recent = [.. people.Union(_recent).Take(Math.Max(people.Count + 2, 4))];
        var lists = clauses.SelectMany(
            c => c.Tokens.Where(t => t.IsPerson).GroupBy(t => (t.Opener, t.Role)),
            (_, list) => list.Select(t => t.Name!).Distinct().ToList()
        );
        var isPair =
            people.Count == 2 && Names(tokens.Where(t => t is { IsPerson: true, IsPossessive: false, IsOneOfSeveral: false })).Count == 2;
        _groups =
        [
            .. lists
                .Append(isPair ? people : [])
                .Where(list => list.Count > 1)
                .Concat(_groups)
                .DistinctBy(list => string.Join(' ', list.Select(n => n.Title).Order(StringComparer.Ordinal)))
                .OrderBy(list => list == people && _groups.Count > 0)
                .Take(MostGroups),
        ];
        _things.Remember(tokens);
    }

    private List<NamedEntity> Meant(List<SentenceToken> tokens, int at, List<SentenceToken> before, List<NamedEntity>? guess)
    {
        if (OneMeant(tokens, at, before, guess) is { } one)
            return [one];
        if (GroupSize(tokens, at) is not { } size)
            return [];
        if (guess is { Count: > 1 })
            return guess;
        var named = before.Where(t => t.IsPerson).ToList();
        bool Fits(List<NamedEntity> list) => list.Count > 1 && (size == 0 || list.Count == size);
        var listed = Names(named.Where(t => t.IsOneOfSeveral || IsListed(before, before.IndexOf(t))));
        var all = Names(named.Where(t => !t.IsPossessive));
        if (Fits(listed))
            return listed;
        var mayMeanUnnamedPeople = HasPluralSubject(before) || (_hadUnnamedGroup && named.Count < 2);
        if (size == 0 && mayMeanUnnamedPeople)
            return [];
        if (Fits(all) && (size > 0 || _groups.Count == 0))
            return all;
        return _groups.Find(group => Fits(group) && group.Exists(_recent.Contains)) ?? [];
    }

    // The one person or thing that a word refers to; null if there is none.
    private NamedEntity? OneMeant(List<SentenceToken> tokens, int at, List<SentenceToken> before, List<NamedEntity>? guess)
    {
        var (token, next) = (tokens[at], tokens.ElementAtOrDefault(at + 1));
        if (IsHe(token))
            return ManMeant(tokens, at, before, guess);
        return token.Lower switch
        {
            "she" or "her" => before.Select(t => t.Name).FirstOrDefault(n => n?.IsWoman == true) ?? _attention.Woman,
            "former" when StandsAlone() && _groups is [[var first, _], ..] => first,
            "latter" when StandsAlone() && _groups is [[_, var second], ..] => second,
            "this" when at == 0 && IsSubjectOf("mean") => _things.It(before),
            "it" when IsSubjectOf("report") && _things.LastText is { } text => text,
            "it" or "its" when !IsEmptyIt(tokens, at) => _things.It(before),
            _ => _things.Described(tokens, at, before),
        };

        // "The former won", but not "the former chair".
        bool StandsAlone() => at > 0 && tokens[at - 1].Lower == "the" && next?.IsVerb == true;

        bool IsSubjectOf(string meaning) => next is { IsFinite: true } && next.Means(meaning);
    }

    // A guess holds, except that "him" is never the one who acts.
    private NamedEntity? ManMeant(List<SentenceToken> tokens, int at, List<SentenceToken> before, List<NamedEntity>? guess) =>
        guess is [var man] && !(tokens[at].Lower == "him" && man == Agent(before))
            ? man
            : _attention.Rank(before, tokens[at..]).FirstOrDefault().Man;
}
