namespace Apparat.Sentences;

/// <summary>How many must be present, at a meeting and at the one called again for lack of them.</summary>
internal sealed class QuorumFrame() : RuleFrame("quorum quorate present presence attendance attend arrived")
{
    private const string Least = "[presence|attendance [..] of] least=( PORTION | AMOUNT )";

    private static readonly TokenPattern Stated = new([
        new(
            "quorum/amount-makes-one",
            "Four directors constitute a quorum.",
            $"^ [PREPOSITION .. , | at|in|for <meeting>] [holder of] {Least} ... "
                + "( constitute|form|be|make|establish|consist|represent | be considered|deemed [to be] "
                + "| be required|necessary|present|sufficient [and sufficient] for|to [constitute|form|have] ) [to constitute] quorum"
        ),
        new(
            "quorum/is-amount",
            "The quorum of the Board is four.",
            "quorum ( of | ... "
                + $"( be [constituted|formed|attended|established by | defined as | set at] | consist of | require|mean|: ) [:] ) {Least}"
        ),
        new(
            "quorum/only-if-present",
            "The Board is quorate if four directors are present.",
            "( quorum [be present|reached|met | exist] | quorate | deliberate | valid | competent "
                + "| pass|take|make|transact decision|resolution|business | business be transacted|conducted "
                + "| <meeting> shall [not] ( go ahead | proceed|begin|start|open ) ) "
                + $".. [only] if|when|unless|with {Least} .. present|attend|attendance|represented|participate|arrived"
        ),
        new(
            "quorum/at-least",
            "The quorum shall not be less than four.",
            "quorum ... it be least=<number> $ | quorum ... not be less|fewer than least=<number>"
        ),
        new(
            "quorum/must-be-present",
            "Four directors must be present to transact business.",
            "^ least=PORTION be present ( .. to conduct|transact|do|take|make [official] business|decision|action "
                + "| [in order] for <meeting>|vote|business to take|proceed|be )"
        ),
        new(
            "quorum/entitled-to-cast",
            "The presence of rowers entitled to cast one tenth of the votes constitutes a quorum.",
            "^ presence ... entitled to cast [,] least=PART ... constitute quorum"
        ),
        new(
            "quorum/presence-is-needed",
            "The presence of four directors is necessary.",
            "^ presence of least=PORTION .. be necessary|required"
        ),
    ]);
    private static readonly TokenPattern Whoever = new([
        new(
            "quorum/whatever-the-number",
            "The general meeting is quorate whatever the number present.",
            "( whatever | regardless|irrespective of | without regard to ) ( number | how many )"
        ),
        new(
            "quorum/those-present-make-one",
            "The members present constitute a quorum.",
            "^ [at .. <meeting> [,]] ( <body> | those ) [then] PRESENT ... ( constitute|be|form quorum | proceed with business )"
        ),
        new("quorum/without", "A second general meeting may act without a quorum.", "without quorum"),
        new(
            "quorum/each-meeting",
            "Each convened general meeting is quorate.",
            "^ each convened|called <meeting> ( have quorum | be quorate ) $"
        ),
        new(
            "quorum/is-those-present",
            "A quorum consists of the members present.",
            "quorum .. [shall] ( consist of | be ) [those] ( <body> | those ) PRESENT [and voting] $"
        ),
    ]);
    private static readonly TokenPattern ForEach = new(
        "quorum/for-each-meeting",
        "The quorum is four for meetings of the Board and twenty for general meetings.",
        "least=( PORTION | AMOUNT ) [[shall] constitute|form|be quorum] for|at at=<meeting>"
    );
    private static readonly TokenPattern Again = new([
        new(
            "quorum/second-meeting",
            "The quorum of an adjourned general meeting is five.",
            "adjourned|reconvened|second|new|postponed <meeting>"
        ),
        new("quorum/called-again", "If it is called again, the quorum is five.", "convened|called again | reconvened | been adjourned"),
    ]);
    private static readonly TokenPattern ToVote = new(
        "quorum/to-vote",
        "The quorum to vote at a general meeting is twenty.",
        "quorum scope=( to vote in|at <meeting> )"
    );
    private static readonly TokenPattern OfClass = new(
        "quorum/of-a-class",
        "The quorum is half of the keen paddling directors.",
        "AMOUNT of !( $ | PREPOSITION | present|elected|appointed | all|those|them|total|vote|voting|number|whole|<body> | .. of ) "
            + ".. <body>"
    );
    private static readonly TokenPattern OfSome = new(
        "quorum/of-some",
        "The quorum is half of the members who own a boat.",
        "PART of <body> !( PRESENT | ENTITLED ) who"
    );

    private static readonly TokenPattern Rival = new(
        "quorum/whichever",
        "The quorum is twenty members or one tenth, whichever is less.",
        "whichever | lesser|greater of | or|plus AMOUNT"
    );

    protected override void Read(ParsedStatement s)
    {
        var again = Again.IsIn(s.Clause);
        var occasion = again ? s.Conditions.Where(c => c.Has("not", "no") && !c.Has("atleast")).SelectMany(c => c) : [];
        if (Whoever.Find(s.Main) is { } whoever && !s.IsNegative && s.Forum is { } forum)
        {
            var least = s.Clause.SkipWhile(t => t.Symbol != "atleast").Skip(1).FirstOrDefault() is { Symbol: Token.Number } number
                ? number
                : null;
            if (
                again
                || (s.Context.Recent(RuleTemplate.Quorum).Length > 0 && s.Front.Any(t => t.Symbol == "it" || t.Article?.Symbol == "this"))
            )
                s.Say(
                    new(
                        RuleTemplate.AdjournedQuorum,
                        forum,
                        null,
                        least is null ? "whoever is present" : DraftRule.Portion([least], forum)
                    ),
                    [.. whoever.Words, .. occasion, .. s.Clause.Where(t => t == least)]
                );
            else
                s.Say(
                    new(RuleTemplate.Quorum, forum, null, DraftRule.Portion(1, forum)),
                    [.. whoever.Words, .. s.Main.Where(t => t.Symbol == "quorum")]
                );
            return;
        }
        if (
            (Stated.Find(s.Main) ?? Stated.Find(s.Words) ?? (s.Front.Has("quorum") ? Stated.Find(s.Clause) : null)) is not { } match
            || (s.IsNegative && !match.Words.Has("unless"))
            || IsOnlyMentioned(s, match)
        )
            return;
        // "Ten for general meetings and three for Board meetings"
        if (ForEach.All(s.Main).ToList() is [_, _, ..] several && several.TrueForAll(m => m["at"] is [{ IsVague: false }]))
        {
            foreach (var one in several)
                s.Say(
                    new(RuleTemplate.Quorum, one.Body("at"), null, DraftRule.Portion(one["least"], one.Body("at")!)),
                    [.. match.Words, .. one.Words]
                );
            return;
        }
        var counted = match["least"].Find(Token.Body);
        var body = s.NamedForum ?? (counted is { IsVague: false } ? counted.Named : null) ?? s.Forum ?? counted?.Named;
        if (body is null or { IsOffice: true })
            return;
        var rule = new DraftRule(
            again ? RuleTemplate.AdjournedQuorum : RuleTemplate.Quorum,
            body,
            null,
            DraftRule.Portion(match["least"], body.Kind == BodyKind.Meeting ? body.Of ?? body : body)
        );
        if (
            s.IsAbout("amendment", "amend", "dissolution")
            && !again
            && s.Context.Recent(RuleTemplate.Amends, RuleTemplate.Dissolves) is [var matter]
        )
            rule = matter.With(ConditionKinds.Quorum, $"with a quorum of {ScenarioPhraseWriter.Amount(match["least"])}");
        else if (s.Notes.HasRead(s) && s.Notes.Rules.Last() is var power && power.Form.Takes.HasFlag(ConditionKinds.Quorum))
            rule = power.With(ConditionKinds.Quorum, $"with a quorum of {ScenarioPhraseWriter.Amount(match["least"])}");
        s.Say(
            rule with
            {
                Proviso = Scope(s) is [_, ..] scope ? $"only {ScenarioPhraseWriter.InQuotes(scope)}" : null,
            },
            [.. match.Words, .. occasion, .. s.Negation, .. s.OpenerOf(match)],
            sure: !Rival.IsIn(s.Main) && !OfSome.IsIn(s.Main) && (counted is not null || !OfClass.IsIn(s.Main))
        );
    }

    // A quorum for elections, or for votes in a meeting, leaves other ways to decide.
    private static Token[] Scope(ParsedStatement s) => s.Front.Has("election") ? s.Front : ToVote.Find(s.Main)?["scope"] ?? [];

    // "If a quorum is present, a majority decides"
    private static bool IsOnlyMentioned(ParsedStatement s, PatternMatch match) =>
        match.Words.Find("quorum") is { } quorum && (!s.Main.Contains(quorum) || s.How.Needless.Contains(quorum));
}
