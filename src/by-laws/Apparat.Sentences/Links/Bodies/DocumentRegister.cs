namespace Apparat.Sentences;

/// <summary>The <see cref="BodyRegister"/> of a whole document. It says which bodies any sentence or question names.</summary>
/// <remarks>The chain sees only the sentences on choosing. A body may also be known by its quorum, its size or a heading.</remarks>
internal sealed class DocumentRegister
{
    private const int LongestName = 6;

    private static readonly HashSet<string> OnOwnRules = WordScanner.Set(
        $"quorum quorate majority {Token.Share} consist composed comprise comprised seat term serve meet"
    );

    private static readonly TokenPattern WithMembers = new(
        "register/with-members",
        "committee of three",
        "committee ( [,|:] [shall|to] consist of | of [atleast] <number> )"
    );

    private readonly Dictionary<string, FurtherBody> _byName = [];
    private readonly HashSet<string> _firstWords = ["committee", "subcommittee"];
    private readonly Dictionary<NamedBody, FurtherBody> _further = [];
    private readonly IReadOnlyList<SourceSentence> _sentences;

    private readonly TermReader _roles;
    private readonly string _title;

    /// <param name="sentences">Those of the document.</param>
    /// <param name="title">Its title. A body that stands in it is the organisation itself.</param>
    /// <param name="linked">Its sentences on choosing.</param>
    /// <param name="names">Which bodies are the members, the board and the chair.</param>
    /// <param name="roles">Knows the other words for those three.</param>
    /// <param name="cancel">Stops the work.</param>
    public DocumentRegister(
        IReadOnlyList<SourceSentence> sentences,
        string title,
        ResolvedText linked,
        RoleNames names,
        TermReader roles,
        CancellationToken cancel
    )
    {
        (_sentences, _title, Linked, Names, _roles) = (sentences, title, linked, names, roles);
        var read = Enumerable.Range(0, sentences.Count).Where(index => MayGiveOwnRule(TokensOf(index)));
        Text = LinkReader.Read(sentences, read.Union(linked.Sentences.Select(one => one.Index)).Order(), names.Board, cancel);
        foreach (
            var body in Text
                .Bodies.Where(IsSetUp)
                .Concat(InHeadings())
                .Concat(GivenMembers())
                .Where(body => CanMeet(body) && !HasRole(body))
        )
            Add(body);
        AddShortNames();
    }

    /// <summary>The sentences from which the bodies are known.</summary>
    public ResolvedText Text { get; }

    /// <summary>Those of them that bear on choosing.</summary>
    public ResolvedText Linked { get; }

    /// <summary>Which bodies have the roles of the board, the members and the chair.</summary>
    public RoleNames Names { get; }

    public IEnumerable<FurtherBody> Further => _further.Values.Distinct();

    public FurtherBody? this[NamedBody body] => _further.GetValueOrDefault(body);

    /// <summary>The further bodies that some words name, in their order.</summary>
    /// <param name="tokens">The words.</param>
    /// <param name="implied">The body that the text is about at this place, and that "the committee" may therefore mean.</param>
    public List<BodyMention> MentionsIn(Token[] tokens, FurtherBody? implied = null)
    {
        var mentions = new List<BodyMention>();
        for (var at = 0; at < tokens.Length; at++)
        {
            if (_firstWords.Contains(tokens[at].Symbol) && MentionAt(tokens, at, mentions.LastOrDefault()?.Body ?? implied) is { } mention)
            {
                mentions.Add(mention);
                at = mention.End - 1;
            }
        }
        return mentions;
    }

    /// <summary>Some words without those mentions, with the members, the board and the offices as their roles.</summary>
    public ReaderTerm[] RolesBeside(Token[] tokens, List<BodyMention> mentions) =>
        _roles.Read([.. tokens.Where((_, at) => !mentions.Exists(one => one.Start <= at && at < one.End))]);

    /// <summary>The ids of all whom some words name. Offices besides the chair have that of their role.</summary>
    public HashSet<string> PartiesIn(Token[] tokens)
    {
        var mentions = MentionsIn(tokens);
        return [.. mentions.Select(one => one.Body.Id), .. RolesBeside(tokens, mentions).Select(term => term.Role).OfType<string>()];
    }

    private static bool MayGiveOwnRule(Token[] tokens) =>
        Array.Exists(tokens, word => OnOwnRules.Contains(word.Symbol))
        && Array.Exists(tokens, word => word.Is(WordClass.Body | WordClass.Delegate) && word is not { Symbol: "board", Article: not null });

    private static bool IsSetUp(NamedBody body) =>
        body.Names.Any(name => name is { IsDefinite: true, IsPlural: false } && (name.HasCapitals || body.IsChosen));

    // In "a scheduled Senate meeting", it is the meeting that is scheduled.
    private static bool CanMeet(NamedBody body) =>
        body is { IsElectorate: false, IsMany: false }
        && !body.Name.Modifiers.Contains("scheduled")
        && (IsBodyNoun(body) || body.IsChamber)
        && !(body.Head is "committee" && body.Name.Modifiers is [] or ["standing" or "special"] or [.., "hoc"]);

    // "The Group" and "the Team" are often the organisation itself.
    private static bool IsBodyNoun(NamedBody body) =>
        body.Head.Is(WordClass.Board | WordClass.Assembly)
        || (
            body.Head.Is(WordClass.Group)
            && (body.IsChosen || body.IsLesser || body.Head is "panel" or "court" or "tribunal" or "chamber" or "subcommittee")
        );

    private Token[] TokensOf(int index) => ParsedText.Of(_sentences[index].Text).Tokens;

    private IEnumerable<NamedBody> InHeadings()
    {
        var seen = new HashSet<string>();
        for (var index = 0; index < _sentences.Count; index++)
        {
            if (
                _sentences[index].Headings is [.., var heading]
                && seen.Add(heading)
                && ParsedText.Of(heading).Tokens is [_, .., { Symbol: "committee" }] and { Length: <= 3 }
                && BodyRegister.NameOf(heading) is { } name
            )
                yield return Text.Find(heading) ?? new(name, index);
        }
    }

    // "An audit committee consisting of three members" may be named nowhere else.
    private IEnumerable<NamedBody> GivenMembers() =>
        from index in Enumerable.Range(0, _sentences.Count)
        where _sentences[index].Text.Contains("committee", StringComparison.OrdinalIgnoreCase)
        let tokens = TokensOf(index)
        from found in WithMembers.All(tokens)
        let first = Array.FindLastIndex(tokens, found.Start, word => word.Article is not null)
        where first >= 0 && found.Start - first is 1 or 2 && !tokens[first..found.Start].Has(WordLists.SmallWords)
        let words = _sentences[index].Text[tokens[first].Start..tokens[found.Start].End]
        let name = BodyRegister.NameOf(words)
        where name is not null
        select Text.Find(words) ?? new(name, index);

    // The members and the board go by many names. One that could be theirs is taken for another body's only on a clear sign.
    private bool HasRole(NamedBody body)
    {
        if (body == Text.Board || body == Text.Find(Names.Members) && !IsConference(body))
            return true;
        if (IsConference(body))
            return false;
        var isApart = body.IsLesser || (body.IsChosen && body.Name.Modifiers is [_, ..]);
        var role = _roles.Read(ParsedText.Of(body.Shown).Tokens);
        return _title.Contains(body.Shown, StringComparison.OrdinalIgnoreCase)
            || role is [{ Role: BodyIds.Board }] or [{ Word: ReaderTerm.Board }, ..]
            || (role is [{ Word: ReaderTerm.Members }, _] && body.Head != "committee")
            || (role is [.., { Role: BodyIds.Board }] && !isApart)
            || (body.Head.Is(WordClass.Assembly) && !HaveOwnQuorum(body));
    }

    private bool IsConference(NamedBody body) => Linked.Conference is { } conference && Linked.Find(body.Shown) == conference;

    // Whether the members have a general meeting besides some assembly.
    private bool HaveOwnQuorum(NamedBody assembly) =>
        Enumerable
            .Range(0, _sentences.Count)
            .Select(TokensOf)
            .Any(words =>
                words.Has("quorum") && !words.Has(assembly.Head, "delegate") && _roles.Read(words).Has(ReaderTerm.GeneralMeeting)
            );

    private void Add(NamedBody body)
    {
        // The chain may know it by a shorter name, and both must give it one id.
        var shown =
            Linked.Find(body.Shown) is { } linked
            && linked != Linked.Board
            && Linked.Choices.Exists(one => one.Of == linked || one.By == linked)
                ? linked.Shown
                : body.Shown;
        var further = _byName.GetValueOrDefault(BodyDirectory.KeyOf(body.Shown))
            ?? new(BodyIds.NewFor(shown, _ => false), shown, body.Head, body.Sentence) { HoldsGeneralMeeting = IsConference(body) };
        _further[body] = further;
        var others = body.Names.Where(name => name.Head != body.Head || name.Modifiers is [_, ..]).Select(name => name.Shown(false));
        var isOwn = (string name) => _roles.Read(ParsedText.Of(name).Tokens) is not [{ Role: BodyIds.Board or BodyIds.Members }];
        foreach (var name in others.Where(isOwn).Prepend(body.Shown).Concat(further.HoldsGeneralMeeting ? ["delegates"] : []))
        {
            var key = BodyDirectory.KeyOf(name);
            _byName.TryAdd(key, further);
            _firstWords.Add(key.Split(' ')[0]);
        }
        _firstWords.Add(body.Head);
    }

    // The "Departmental Textbook Committee" is also the "Textbook Committee", unless another body is.
    private void AddShortNames()
    {
        var endings =
            from body in Further
            let words = BodyDirectory.KeyOf(body.Name).Split(' ')
            where words.Length > 2 && words[^1] == body.Noun
            group body by string.Join(' ', words[^2..]) into same
            where same.Count() == 1 && _roles.Read(ParsedText.Of(same.Key).Tokens) is not [{ Role: BodyIds.Board }]
            select same;
        foreach (var same in endings.ToList())
        {
            _byName.TryAdd(same.Key, same.First());
            _firstWords.Add(same.Key.Split(' ')[0]);
        }
    }

    private BodyMention? MentionAt(Token[] tokens, int at, FurtherBody? implied)
    {
        for (var end = Math.Min(tokens.Length, at + LongestName); end > at; end--)
        {
            if (_byName.TryGetValue(BodyDirectory.KeyOf(tokens[at..end]), out var named) && (end > at + 1 || IsName(tokens, at)))
                return BodyMention.At(tokens, at, end, named);
        }
        return ShortFor(tokens, at, implied) is { } meant ? BodyMention.At(tokens, at, at + 1, meant) : null;
    }

    // Not the noun of "by telephone conference", or that of a longer name such as "the Executive Council".
    private static bool IsName(Token[] tokens, int at) =>
        tokens.At(at + 1) != "call"
        && (
            tokens[at] is { Article: not null } or { IsPlural: true }
            || at == 0
            || !char.IsLetter(tokens[at - 1].Symbol[0])
            || tokens[at - 1].Is(WordClass.Preposition | WordClass.Article | WordClass.Manner | WordClass.Filler)
            || tokens.At(at - 1) is "of" or "many" or "standing" or "hoc" or "scheduled"
            || (tokens.At(at - 2), tokens.At(at - 1)) is (Token.Number, "member" or "person")
        );

    private static bool IsOneOfMany(Token[] tokens, int at) =>
        tokens[at] is { IsPlural: true } or { Article.Symbol: "any" or "such" } || tokens.At(at - 1) is "each" or "standing" or "hoc";

    private FurtherBody? ShortFor(Token[] tokens, int at, FurtherBody? implied)
    {
        var noun = tokens[at];
        if (!IsName(tokens, at) || (tokens.At(at + 1) == "of" && _roles.Read(tokens[at..]) is [{ Role: BodyIds.Board }, ..]))
            return null;
        if (noun is { IsPlural: false } && implied?.Noun == noun.Symbol)
            return implied;
        if (noun.Symbol == Text.Board.Head && !IsOneOfMany(tokens, at))
            return null;
        if (noun.Symbol is "committee" or "subcommittee")
            return FurtherBody.AnyCommittee;
        var isOfRole = noun.Symbol == Text.Board.Head || _roles.Read([noun]) is [{ Role: BodyIds.Board or BodyIds.Members }];
        return !isOfRole && Further.Where(body => body.Noun == noun.Symbol).ToList() is [var only] ? only : null;
    }
}
