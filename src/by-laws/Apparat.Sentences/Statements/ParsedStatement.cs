namespace Apparat.Sentences;

/// <summary>One subject with what is said of it, taken apart for the frames.</summary>
internal sealed class ParsedStatement
{
    private static readonly TokenPattern Named = new(
        "statement/subject",
        "The Board elects the Chair.",
        "[only|no|neither] [each|all [of] | rest|remainder of] ( who=( BODIES | <meeting> {AND WHO} | organisation ) "
            + "&( EDGE | so|unable|wishing|representing|holding|found|absent|filling|coopted|selected|electing"
            + "|having|failing|concerned|constituting|desiring|making|chairing ) | pronoun=it|they|each|both $ )"
    );

    private static readonly TokenPattern OfMembers = new(
        "statement/vote-of-members",
        "The Chair may be removed by special resolution.",
        "special|ordinary resolution|vote | by holder of"
    );

    private static readonly TokenPattern Excepted = new(
        "statement/except-office",
        "The Board elects the officers except the Chair.",
        "except [for] [that|office of] BODIES $"
    );

    public ParsedStatement(
        Token[] main,
        IReadOnlyList<Token[]> conditions,
        Token[] clause,
        ReadingContext context,
        SentenceParseResult notes
    )
    {
        (Main, Conditions, Clause, Context, Notes) = (main, conditions, clause, context, notes);
        var own = main.Concat(conditions.SelectMany(c => c)).ToHashSet();
        Words = [.. clause.Where(own.Contains)];
        How = new(main, conditions, context);
        Core = WordOrderNormaliser.WithoutInsertions(How.Rest.Trimmed());
        var verb = StatementGrammar.MainVerb(Core);
        Front = verb < 0 ? Core : Core[..verb].Trimmed();
        Predicate = verb < 0 ? [] : Core[(Core[verb].Symbol == "shall" ? verb + 1 : verb)..].Trimmed();
        IsNegative =
            Front
                .Where((_, i) => Front.At(i + 1) != "confidence")
                .Any(t => t is { Symbol: "no" or "nobody" or "neither" or "nothing" or "none" or "nor", Article: null })
            || Predicate.Take(2).Any(t => t.Symbol is "not" or "no" or "neither");
        Subject = verb < 0 ? [] : FindSubject();
    }

    /// <summary>Everything between two semicolons, which may hold other statements too.</summary>
    public Token[] Clause { get; }

    /// <summary>The statement with its conditions.</summary>
    public Token[] Words { get; }

    /// <summary>The statement without its conditions.</summary>
    public Token[] Main { get; }

    /// <summary>The statement without its conditions and qualifiers.</summary>
    public Token[] Core { get; }

    /// <summary>The core before the verb.</summary>
    public Token[] Front { get; }

    /// <summary>The core from the verb on, without "shall" or "may".</summary>
    public Token[] Predicate { get; }

    /// <summary>The subject, if it is one or more bodies or the organisation itself.</summary>
    public Token[] Subject { get; }

    public IReadOnlyList<Token[]> Conditions { get; }
    public StatementQualifiers How { get; }
    public ReadingContext Context { get; }
    public SentenceParseResult Notes { get; }
    public bool IsNegative { get; }

    /// <summary>Whether no frame knew its wording, so that its key words decide. See <see cref="KeyWordTrustChecker"/>.</summary>
    public bool IsSkimmed { get; init; }

    public BodyDirectory Who => Context.Who;

    /// <summary>The word that makes it negative, for a frame whose rule carries that.</summary>
    public IEnumerable<Token> Negation => Main.Where(t => IsNegative && t.Symbol is "no" or "not" or "nobody").Take(1);

    /// <summary>The subject, if it is exactly one body.</summary>
    public KnownBody? Actor => Subject.Bodies() is [var body] ? body : null;

    /// <summary>The seats that the subject speaks of.</summary>
    public KnownBody[] Holders => SeatsIn(Subject);

    /// <summary>The body whose meeting the statement itself names.</summary>
    public KnownBody? NamedForum =>
        Array.Find(Context.Topic is [{ IsCommittee: true }] ? Main : Words, t => t is { Symbol: Token.Meeting, IsVague: false })?.Named
        ?? (Predicate.At(0) == "meet" && Actor is { IsOffice: false } ? Actor : null);

    /// <summary>The body in whose meeting this happens.</summary>
    public KnownBody? Forum => NamedForum ?? Array.Find(Main, t => t is { IsVague: false, Named.IsOffice: false })?.Named ?? Context.Forum;

    /// <summary>Who decides, where the sentence says so only by "by a vote of" or "at a meeting of".</summary>
    public KnownBody? Decider
    {
        get
        {
            if (How.Voters is { IsVague: false, Named: { } voters })
                return voters;
            if (How.Venue.Find(Token.Meeting) is { IsVague: false } venue)
                return venue.Named;
            if (How.Voters is null && How.SaysVote && FindMeetingThatMustPassIt() is { } meeting)
                return meeting.Named;
            // "The remaining members" are those of the committee that the passage is about.
            if (How.Voters is { } vague && vague.Has("remaining", "other") && Context.Topic is [{ IsCommittee: true } own])
                return own;
            return How.Voters?.Named ?? (OfMembers.IsIn(Clause) ? Who.GeneralMeeting : null);
        }
    }

    // A condition may name the meeting: "if passed at a general meeting".
    private Token? FindMeetingThatMustPassIt() =>
        Conditions.Any(c => c.Has("passed", "approved", "adopted"))
            ? Conditions.SelectMany(c => c).FirstOrDefault(t => t is { Symbol: Token.Meeting, IsVague: false })
            : null;

    /// <summary>The bodies that some words name. In the section on a committee, "a member" is one of that committee.</summary>
    public KnownBody[] BodiesIn(Token[] words) =>
        [
            .. words
                .SelectMany(t =>
                    t is { IsVague: true, Symbol: Token.Body } && Context.Topic is [{ IsCommittee: true }] ? Context.Topic : t.Bodies
                )
                .Distinct(),
        ];

    public KnownBody[] SeatsIn(Token[] words) => Array.FindAll(BodiesIn(words), b => b.HasSeats);

    /// <summary>The "if" or "unless" of the condition that a match ends in, for a frame whose rule carries that condition.</summary>
    public IEnumerable<Token> OpenerOf(PatternMatch match) => Conditions.Where(c => c.Contains(match.Words[^1])).Select(c => c[0]);

    /// <summary>Whether it or its heading has one of these words.</summary>
    public bool IsAbout(params ReadOnlySpan<string> words) => Clause.Has(words) || Context.Heading.Has(words);

    /// <summary>States a rule, with the qualifiers that its form can carry. A rule that is not sure is only offered.</summary>
    public void Say(DraftRule rule, IEnumerable<Token> evidence, bool sure = true)
    {
        var used = evidence.ToList();
        var excepted = Conditions.Select(c => Excepted.Find(c)).FirstOrDefault(m => m?.Words.Bodies() is [{ IsOffice: true }, ..])?.Words
            ?? [];
        if (excepted.Bodies().Contains(rule.Target) && rule.Form != RuleTemplate.NotTogether)
            return;
        used.AddRange(rule.Target is { IsOffice: true } ? excepted : []);
        foreach (var (tail, words) in How.Of(rule.Form.Takes))
        {
            // It goes without saying that people are chosen from the members, and that a body consents to its own act.
            var isNeedless = tail is { Kind: ConditionKinds.Pool, Body: { } pool }
                ? !pool.HasSeats || pool == rule.Target
                : tail.Kind == ConditionKinds.Consent && tail.Body == rule.Actor;
            rule = isNeedless ? rule : rule.With(tail);
            used.AddRange(isNeedless || rule.Tails.Contains(tail) ? words : []);
        }
        if (!Notes.HasOwn(used))
            return;
        // A power read without its two thirds would look easier to use than it is.
        var lacksMajority =
            rule.Form.IsGrave
            && !How.Has(ConditionKinds.Majority)
            && Core.Except(used).Any(t => t.Symbol == Token.Share && t.Value * 2 > t.Unit);
        if (!sure || lacksMajority || (How.HasRivalMajorities && rule.Form.Takes.HasFlag(ConditionKinds.Majority)))
        {
            Notes.Offer(rule);
            return;
        }
        if (!rule.Form.Takes.HasFlag(ConditionKinds.Majority))
            used.AddRange(How.Of(ConditionKinds.Majority).Where(t => t.Tail.Text == "by majority").SelectMany(t => t.Words));
        used.AddRange(
            Words.Where(t =>
                (t.IsVague && rule.Bodies.Contains(Context.Forum) && Words.At(Array.IndexOf(Words, t) - 1) != "by")
                || t.Bodies.Any(rule.Bodies.Contains)
            )
        );
        Notes.State(rule, this, used);
        Context.Remember(rule);
    }

    private Token[] FindSubject()
    {
        // "Six directors are elected, and three are appointed"
        if (Front is [{ Symbol: Token.Number } some] && Context.LastSubject is [.., { Named.IsCommittee: true } body])
            return [some, body];
        var hasOpening =
            WordLists.Prepositions.Contains(Main.At(0))
            || Main.At(0).EndsWith("ing", StringComparison.Ordinal)
            || How.Rest.At(0) == ","
            || Front.At(1) == ","
            || Main.At(0) is "once" or "but" or "atleast" or Token.Length or "each" or "whether";
        for (var at = 0; at < Front.Length && (at == 0 || hasOpening); at++)
        {
            var canStart =
                at == 0
                || Front.At(at - 1) == ","
                || (
                    !Front[at..].Has(",")
                    && (Main.At(0) != "each" || Front[at].Article is not null)
                    && !WordLists.SmallWords.Contains(Front.At(at - 1))
                );
            if (!canStart || Named.At(Front, at) is not { } match)
                continue;
            if (!match.Has("pronoun"))
                return match["who"];
            return Conditions is [var first, ..] && first[0] == Words[0] && first.At(1) == Token.Body
                    ? [.. first.Skip(1).TakeWhile(t => t.Symbol is Token.Body or "and")]
                : Context.LastSubject is [] && Context.Topic is [{ IsOffice: true }] && match["pronoun"].Has("they")
                    ? [WordOrderNormaliser.Naming(match["pronoun"], Context.Topic)]
                : Context.LastSubject;
        }
        return [];
    }
}
