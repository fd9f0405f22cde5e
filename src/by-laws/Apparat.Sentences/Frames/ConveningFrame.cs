namespace Apparat.Sentences;

/// <summary>Who calls meetings, and who can demand one.</summary>
internal sealed class ConveningFrame()
    : RuleFrame(
        "call called convene convened summon summoned request requested requisition demand petition "
            + "place notice invite invitation schedule apply convening convocation held calling requisitioned wish"
    )
{
    private const string Caller = "( PORTION | <body> )";
    private const string Callers = $"{Caller} {{[ENTITLED] AND [by [majority] resolution|decision|vote of | by|of] {Caller}}}";

    private static readonly TokenPattern Active = new(
        "convening/calls",
        "The Chair may call a meeting of the Board.",
        "( ^ | ,|and|or ) ( invite [<body>] to | be responsible for calling|convening "
            + "| call|convene|summon|schedule|request|requisition|demand [and chair|preside [over|at]] [for] "
            + "| &^ set|fix [date [,]] time and place of | require|instruct|direct|request <body> to call|convene ) what=WHO &EDGE"
    );
    private static readonly TokenPattern Passive = new(
        "convening/is-called",
        "Meetings of the Board are called by the Chair.",
        "^ [only] ( be [..] called|convened|summoned|held|triggered|requested|requisitioned|initiated | meet|sit | take place )"
    );
    private static readonly TokenPattern By = new(
        "convening/called-by",
        "A special general meeting may be called by the Board.",
        "( ( called|convened|summoned|directed .. | held [:] ) by [majority [<open> .. <close>] &resolution|decision|vote] "
            + $"[order|resolution|decision|vote of | or at request|direction of] | at|on call|invitation of ) who=( {Callers} )"
    );
    private static readonly TokenPattern Demand = new([
        new(
            "convening/on-request",
            "A special general meeting is held on the request of ten members.",
            "( [if] [so] requested|demanded|petitioned [to do so] [in writing] by "
                + "| if request .. be made .. by | request|requisition|petition|demand|application [in writing] "
                + $"[to that effect | to do so | to <body>] [,] [signed|made|supported] of|by|from ) who=( {Callers} )"
        ),
        new(
            "convening/if-they-ask",
            "The Board shall call a special general meeting if ten members so request.",
            $"( if|when | or [if|when] ) who=( {Callers} ) [ENTITLED] "
                + "[so | submit|make|sign [written]] request|demand|require|ask|petition|apply|wish|desire"
        ),
    ]);
    private static readonly TokenPattern GivesNotice = new(
        "convening/gives-notice",
        "The Secretary shall give ten days' notice of the general meeting.",
        "give|send|mail|notify|issue|cause"
    );
    private static readonly TokenPattern Invites = new([
        new("convening/invites", "The Chair shall invite the members with ten days' notice.", "who=<body> [shall] invite <body> !to"),
        new(
            "convening/invitation-by",
            "The invitation is sent by the Chair with ten days' notice.",
            "convening|convocation|invitation .. ( be done|made|issued|sent | take place ) .. by who=<body>"
        ),
    ]);
    private static readonly TokenPattern GivenBy = new(
        "convening/notice-given-by",
        "Ten days' notice of the general meeting is given by the Secretary.",
        "[written] [notice] of at=<meeting> be given|sent|issued [to <body>] by who=<body>"
    );
    private static readonly TokenPattern Leading = new(
        "convening/callers-first",
        "Ten members or the Chair may call a special general meeting.",
        $"^ who=( {Callers} )"
    );
    private static readonly TokenPattern One = new("convening/one-caller", "Three directors may call a meeting of the Board.", Caller);

    protected override void Read(ParsedStatement s)
    {
        if (s.IsNegative || s.Main.Has("again", "reconvene", "adjourned") || s.Main.Has("order") && !s.Main.Has("by"))
            return;
        var active = Active.Find(s.Predicate);
        var meeting = active?["what"][0] ?? (Passive.At(s.Predicate, 0) is null ? null : s.Subject.FirstOrDefault());
        if (
            s.How.Has(ConditionKinds.Notice)
            && GivesNotice.At(s.Predicate, 0) is not null
            && s.Actor is { HasSeats: true } sender
            && (s.NamedForum ?? (s.Context.Heading.Has(Token.Meeting) ? s.Context.Forum : null)) is { } told
            && told != sender
            && s.Context.First(RuleTemplate.Convenes, told) is null
        )
            s.Say(new(RuleTemplate.Convenes, sender, told), [], sure: !s.Words.Has("if", "agenda") && !s.Words.Any(t => t.Has("special")));
        if (Invites.At(s.Core, 0) is { } invites && s.How.Has(ConditionKinds.Notice) && (s.NamedForum ?? s.Context.Forum) is { } invited)
            Say(s, invites["who"], invited, isSpecial: false, invites.Words);
        if (
            GivenBy.At(s.Core, 0) is { } given
            && s.How.Has(ConditionKinds.Notice)
            && s.NamedForum is { } notified
            && !given["at"][0].Has("special", "egm", "sgm")
            && s.Context.First(RuleTemplate.Convenes, notified) is null
        )
            Say(s, given["who"], notified, isSpecial: false, given.Words);
        // "It must do so if a tenth of the members ask for it"
        if (
            s.Predicate is [{ Symbol: "do" }, { Symbol: "so" }, ..] or [{ Symbol: "call" or "convene" }, { Symbol: Token.Number, Value: 1 }]
            && Demand.Find(s.Words) is { } asked
            && s.Context.Recent(RuleTemplate.Convenes, RuleTemplate.CallsSpecial, RuleTemplate.Requisitions) is [{ Target: { } same }, ..]
        )
            Say(s, [.. asked["who"].Except(s.Subject)], same, isSpecial: true, [.. asked.Words, .. s.Subject]);
        if (meeting is null || (meeting.Symbol == Token.Body && active is not null && !active.Words.Has("convene")))
            return;
        if (((meeting.IsVague ? s.NamedForum : null) ?? meeting.Named ?? s.Who.GeneralMeeting) is not { IsOffice: false } body)
            return;
        var isSpecial =
            (
                meeting.Has("special", "emergency", "egm", "sgm", "other", "additional", "urgent")
                && !meeting.Has("regular", "annual", "ordinary")
            ) || (meeting.IsVague && Array.Exists(s.Context.Heading, t => t.Has("special")));
        var demands = Demand.All(s.Words).ToList();
        var isOwed =
            !Array.Exists(s.Main, t => t.Has("may", "can"))
            && s.Words.Except(active?.Words ?? []).Any(t => t.Symbol is "request" or "requested" or "requisition");
        foreach (var demand in demands)
            Say(
                s,
                [.. demand["who"].Except(s.Subject)],
                body,
                isSpecial: isSpecial || !meeting.Has("annual", "agm"),
                [
                    .. demand.Words,
                    .. s.Subject,
                    .. s
                        .Conditions.Where(c => c.Contains(demand.Words[^1]) && c[0].Symbol is "if" or "when" && !c.Has("not"))
                        .SelectMany(c => c),
                ]
            );
        // Someone who must call a meeting on request has no power of their own.
        if (
            (demands.Count > 0 || isOwed)
            && !s.Words.Except(demands.SelectMany(d => d.Words)).Any(t => t.Symbol is "or" or "and")
            && !Array.Exists(s.Main, t => t.Has("may"))
        )
            return;
        if (active is not null && s.Subject.Length > 0)
            Say(
                s,
                Leading.At(s.Main, 0)?["who"] ?? s.Subject,
                body,
                isSpecial || active.Words.Has("request", "requisition", "demand", "require"),
                active.Words
            );
        else if (By.Find(s.Words) is { } by)
            Say(
                s,
                by["who"],
                body,
                isSpecial,
                [.. by.Words, .. s.Conditions.Where(c => c.At(1) is "called" or "convened" or "directed").Select(c => c[0])]
            );
    }

    public static void Say(ParsedStatement s, Token[] callers, KnownBody meeting, bool isSpecial, Token[] words)
    {
        foreach (var one in One.All(callers))
        {
            var who = one.Words.Find(Token.Body)!;
            if ((who.IsVague && meeting.IsCommittee ? meeting : who.Named) is not { } caller)
                continue;
            DraftRule? rule =
                one.Words.Length > 1 ? new(RuleTemplate.Requisitions, caller, meeting, DraftRule.Portion(one.Words, caller))
                : VerbFamily.IsOnePerson(who) ? new(RuleTemplate.Requisitions, caller, meeting, DraftRule.Portion(1, caller))
                : caller.HasSeats && (isSpecial || caller != meeting)
                    ? new(isSpecial ? RuleTemplate.CallsSpecial : RuleTemplate.Convenes, caller, meeting)
                : null;
            if (rule is not null)
                s.Say(
                    rule,
                    [.. words, .. one.Words],
                    sure: !callers.Has("and")
                        && !(one.Words.Length > 1 && s.Words.Has("greater", "larger", "higher"))
                        && !s.Conditions.Any(c => c.Has("not", "fail", "supported"))
                );
        }
    }
}
