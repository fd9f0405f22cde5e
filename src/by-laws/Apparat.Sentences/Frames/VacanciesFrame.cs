namespace Apparat.Sentences;

/// <summary>Who fills a seat that falls empty between elections, and for how long.</summary>
internal sealed class VacanciesFrame()
    : RuleFrame(
        "vacancy vacant vacated fill filled successor replacement substitute "
            + "appointed coopted next remainder unexpired coopt elect appoint until"
    )
{
    private const string Newcomer = "successor|replacement|substitute [<body>]";

    private static readonly VerbFamily Fill = new(
        "fill",
        "filled",
        "filling",
        "[all|that] [<body>] VACANCY [[occurring|arising] in|on|of|among [office|position of] ( BODIES | office )] "
            + "| it|position|seat|office"
    );
    private static readonly VerbFamily Replace = new(
        "appoint|elect|choose|select|designate|coopt|provide|name|pick",
        "appointed|elected|chosen|selected|designated|coopted",
        "appointing",
        $"[for] [their] [temporary|interim] {Newcomer} | PERSON"
    );
    private static readonly TokenPattern Empty = new([
        new(
            "vacancy/arises",
            "The Board fills any vacancy.",
            "VACANCY | become|fall|be|became vacant | to fill | unexpired | remainder|rest of [their] term"
        ),
        new(
            "vacancy/on-leaving",
            "If a director resigns, the Board appoints a successor.",
            "if|when|where|on .. death|resignation|resign|die|dy|leave|retire ... successor|replacement|substitute|coopt|elect|appoint"
        ),
    ]);
    private static readonly TokenPattern Where = new([
        new(
            "vacancy/in",
            "The Board fills a vacancy in the office of Treasurer.",
            "VACANCY [occur|occurring|arise|arising] in|on|of|among [office|position of] "
                + "( who=BODIES | [all] [other|elected|elective] offices=office )"
        ),
        new("vacancy/whose", "The members fill a Board vacancy.", "who=<body> VACANCY"),
        new(
            "vacancy/seat-of",
            "On the death of a director, the Board appoints a successor.",
            "office|position|seat|resignation|removal|death|loss|replacement of|on who=BODIES"
        ),
        new(
            "vacancy/if-they-leave",
            "If a director resigns, the Board appoints a successor.",
            "if who=BODIES resign|dy|die|leave|cease|retire"
        ),
    ]);
    private static readonly TokenPattern RunnerUp = new(
        "vacancy/runner-up",
        "A vacancy goes to the runner-up.",
        "next [most|highest|best] preferred|ranked|placed|highest | runner up | next candidate"
    );
    private static readonly TokenPattern Stays = new(
        "vacancy/newcomer-stays",
        "A director who fills a vacancy serves until the next general meeting.",
        "^ ( serve|complete | hold [their] office | remain|continue [in office] | be [elected|appointed] &( $ | of ) | retire )"
    );

    /// <summary>Whether a statement is about a seat that fell empty, and so not about regular elections.</summary>
    public static bool IsAbout(ParsedStatement s) =>
        Empty.IsIn([.. s.Words.TakeWhile((t, i) => i == 0 || t.Symbol is not ("except" or "provided"))]);

    protected override void Read(ParsedStatement s)
    {
        if (s.IsNegative || s.Notes.HasRead(s))
            return;
        // "..., except that a vacancy may be filled by the Board" is a rule of its own, which is offered.
        foreach (
            var exception in s.Conditions.Where(c => c[0].Symbol is "except" or "provided" && c.Has("vacancy") && c.Has("filled", "fill"))
        )
        {
            if (exception.Bodies() is [.., var filler] && s.Holders is [var seats])
                s.Notes.Offer(
                    new StatementQualifiers(exception, [], s.Context)
                        .Of(RuleTemplate.FillsVacancies.Takes)
                        .Aggregate(new DraftRule(RuleTemplate.FillsVacancies, filler, seats), (rule, how) => rule.With(how.Tail))
                );
        }
        var isAbout =
            IsAbout(s)
            || s.Context.Heading is [.., { Symbol: "vacancy" }] and not [_, _, _, ..]
            || s.Notes.Rules.Any(r => r.Form == RuleTemplate.FillsVacancies);
        if (isAbout && RunnerUp.Find(s.Main) is { } next && Seats(s, null) is [var body])
        {
            s.Say(new(RuleTemplate.NextPlaced, null, body), [.. next.Words, .. Occasion(s)]);
            return;
        }
        foreach (var act in isAbout ? Fill.In(s).Concat(Replace.In(s)).Where(a => a.Object.Length > 0 && a.Agents.Length > 0).Take(1) : [])
        {
            foreach (var target in Seats(s, act).Where(t => t.IsCommittee || !act.Agents.Contains(t)))
                SayForAgents(
                    s,
                    act with
                    {
                        Words = [.. act.Words, .. Occasion(s)],
                    },
                    by => new(RuleTemplate.FillsVacancies, by, target),
                    sure: s.Front.At(1) != "created" && act.Object is not [{ Named.IsOffice: true, Article.Symbol: "the" }]
                );
        }
        if (isAbout && s.Predicate is [{ Symbol: "coopt" }] && s.Actor is { IsCommittee: true } itself)
            s.Say(new(RuleTemplate.FillsVacancies, itself, itself), [.. s.Predicate, .. Occasion(s)]);
        if (!s.Notes.HasRead(s) && (isAbout || s.Front.Has("appointed", "coopted")) && Stays.At(s.Predicate, 0) is { } stays)
            ReadTerm(s, stays);
    }

    private static void ReadTerm(ParsedStatement s, PatternMatch stays)
    {
        var retires = stays.Words.Has("retire") && Array.Exists(s.Main, t => t.Has("next")) ? s.Who.GeneralMeeting : null;
        if (retires is null && !s.How.Has(ConditionKinds.Until | ConditionKinds.RestOfTerm))
            return;
        foreach (
            var rule in s
                .Context.Recent(RuleTemplate.FillsVacancies, RuleTemplate.Coopts)
                .Where(r => s.Holders.Length == 0 || s.Holders.Contains(r.Target))
        )
            s.Say(retires is null ? rule : rule.With(DraftCondition.UntilNext(retires)), stays.Words);
    }

    // "If a seat falls vacant" is no condition on filling vacancies.
    private static IEnumerable<Token> Occasion(ParsedStatement s) =>
        s
            .Conditions.Where(c =>
                c[0].Symbol is "if" or "when" or "shall" or "where"
                && c.Has("vacancy", "vacant", "resignation", "resign", "death", "leave", "retire")
                && !c.Has(Token.Number, Token.Length, Token.Share, "not", "except", "quorum")
            )
            .SelectMany(c => c);

    private static KnownBody[] Seats(ParsedStatement s, AgentVerbObjectMatch? act)
    {
        if (act?.Object is [{ Named.IsOffice: true } post] && post.Has("new", "interim"))
            return [post.Named];
        if (
            Where.Find([.. s.Words.Except(s.Conditions.Where(c => c.Has("except")).SelectMany(c => c))]) is { } where
            && (where.Has("offices") ? [.. s.Who.Officers] : s.SeatsIn(where["who"])) is [_, ..] named
        )
            return named;
        return s.Context.Seats is [_, ..] seats ? seats
            : act?.Agents is [{ IsCommittee: true }] ? act.Agents
            : s.Who.Governing is { } governing ? [governing]
            : [];
    }
}
