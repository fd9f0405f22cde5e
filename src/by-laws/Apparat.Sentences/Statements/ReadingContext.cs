namespace Apparat.Sentences;

/// <summary>What a reader has in mind on coming to a sentence: the headings above it and the sentences before it.</summary>
internal sealed class ReadingContext(BodyDirectory who, ReadingContext? preview = null)
{
    // How many sentences back "the removal" or "such a vacancy" may point.
    private const int Memory = 6;

    private readonly List<(DraftRule Rule, int Sentence)> _recent = [];
    private readonly Dictionary<(RuleTemplate, KnownBody?), DraftRule> _first = preview?._first ?? [];
    private ImmutableArray<string> _headings = [];
    private int _sentence;

    public BodyDirectory Who => who;

    /// <summary>Whether the sentence is from a scenario, with no document around it.</summary>
    public bool IsAlone { get; init; }

    /// <summary>Whether the main powers of the whole document are known, so that a missing one is really missing.</summary>
    public bool HasPreview => preview is not null;

    public Token[] Heading { get; private set; } = [];

    /// <summary>The bodies that the nearest heading names.</summary>
    public KnownBody[] Topic { get; private set; } = [];

    /// <summary>The body whose meetings the text is about.</summary>
    public KnownBody? Forum
    {
        get => field ?? (who.Membership is null ? who.Governing : null);
        private set;
    }

    /// <summary>What "it" or "they" means.</summary>
    public Token[] LastSubject { get; set; } = [];

    /// <summary>Offices that one person may hold together, in spite of a general ban.</summary>
    public KnownBody[] MayBeCombined { get; set; } = [];

    public KnownBody? LastCommittee { get; private set; }

    /// <summary>The majorities that the document defines, such as that of a "special" resolution.</summary>
    public Dictionary<string, string> Resolutions { get; } = [];

    /// <summary>The seats that the text is about, where a sentence names none.</summary>
    public KnownBody[] Seats =>
        Topic is [{ HasSeats: true }, ..] ? Topic
        : _recent.FindLast(r => r.Rule.Target is { HasSeats: true }).Rule is { } last
            ? [.. Recent(last.Form).Select(r => r.Target!).Distinct()]
        : [];

    public void Enter(ImmutableArray<string> headings)
    {
        _sentence++;
        _recent.RemoveAll(r => r.Sentence < _sentence - Memory);
        if (headings.IsDefault || headings.SequenceEqual(_headings))
            return;
        (_headings, Topic, Heading, LastSubject, LastCommittee) = (headings, [], [], [], null);
        _recent.Clear();
        foreach (var heading in headings)
        {
            Heading = BodyMentionMarker.Mark([.. ParsedText.Of(heading).Tokens.Take(TokenizedSentences.MostTokens)], this);
            // Under "Board", the headings "Members" and "Annual meeting" are about the Board.
            var named = Heading
                .Where(t => Topic is not [{ IsCommittee: true }] || !(t.IsVague || (t.Has("annual") && !t.Has("general", "member"))))
                .Where(t => t is not { Symbol: Token.Meeting, IsVague: true })
                .Bodies();
            if (named.Length > 0)
                Topic = named;
            else if (Topic.Length == 0 && Heading.Has("membership") && who.Membership is { Noun: "member" } members)
                Topic = [members];
            if (Topic.Where(b => !b.IsOffice).ToList() is [var forum])
                Forum = forum;
            // An article called only "Meetings" does not go on about the body that was named before it.
            else if (Topic.Length == 0 && Heading is [{ Symbol: Token.Meeting, Parts.Length: 1 }])
                Forum = who.GeneralMeeting;
        }
    }

    /// <summary>Takes note of whom a statement speaks of.</summary>
    public void Follow(ParsedStatement statement)
    {
        if (statement.Subject.Length > 0)
            LastSubject = statement.Subject;
        if (statement.Actor is { Mentions: > 1 } actor && statement.Predicate.At(0) != "mean" && actor.IsOffice)
            actor.HasRole = true;
        LastCommittee = statement.Words.Bodies().LastOrDefault(b => b.Noun == "committee") ?? LastCommittee;
        if (Topic is not [{ IsOffice: false }] && statement.NamedForum is { } forum)
            Forum = forum;
    }

    public void Remember(DraftRule rule)
    {
        _recent.Add((rule, _sentence));
        _first.TryAdd((rule.Form, rule.Target), rule.Bare);
    }

    /// <summary>The rules of these forms in the last sentence nearby that had any, without their conditions.</summary>
    public DraftRule[] Recent(params RuleTemplate[] forms)
    {
        var found = _recent.FindAll(r => forms.Contains(r.Rule.Form));
        return [.. found.Where(r => r.Sentence == found[^1].Sentence).Select(r => r.Rule.Bare).DistinctBy(r => r.Head)];
    }

    /// <summary>The first rule of a form anywhere in the document.</summary>
    public DraftRule? First(RuleTemplate form, KnownBody? target = null) => _first.GetValueOrDefault((form, target));

    /// <summary>The rule that says who chooses a body.</summary>
    public DraftRule? SelectionOf(KnownBody body) =>
        First(RuleTemplate.Elects, body) ?? First(RuleTemplate.Appoints, body) ?? First(RuleTemplate.Coopts, body);
}
