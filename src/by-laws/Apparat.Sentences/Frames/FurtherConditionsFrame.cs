namespace Apparat.Sentences;

/// <summary>A sentence that adds notice, a majority or secrecy to the rule before it: "The member must be given 14 days' notice".</summary>
internal sealed class FurtherConditionsFrame() : RuleFrame("<length> <share> majority secret")
{
    private static readonly TokenPattern PointsBack = new([
        new(
            "follow-up/this-requires",
            "This requires a two-thirds majority.",
            "^ ( this|it | decision|resolution|motion|vote|approval|adoption|voting ) [shall] require|need|be"
        ),
        new(
            "follow-up/is-required",
            "A two-thirds majority is required for adoption.",
            "^ [in favour|favor [of amendment|motion|resolution]] be required|necessary|needed "
                + "[for [their] adoption|approval|acceptance|passage|ratification|this | to pass] $"
        ),
    ]);

    private static readonly TokenPattern HeardBy = new(
        "follow-up/hearing",
        "A rower is given ten days' notice of a hearing before the Board.",
        "hearing by|before who=WHO"
    );
    private static readonly TokenPattern OfAgenda = new(
        "follow-up/notice-of-agenda",
        "The Chair convenes the Board.\nTen days' notice of the agenda must be given.",
        "notice of agenda|business|item"
    );

    protected override void Read(ParsedStatement s)
    {
        if (s.Notes.HasRead(s) || s.Words.Has("appeal", "adjourned", "reconvened"))
            return;
        var isNotice = s.How.Has(ConditionKinds.Notice) && (!s.IsNegative || s.Words.Has("unless", "without"));
        var isVote =
            !s.IsNegative
            && s.How.Has(ConditionKinds.Majority | ConditionKinds.Secret)
            && PointsBack.At(s.Core, 0) is not null
            && !s.Core[0].IsPlural;
        if (!isNotice && !isVote)
            return;
        var rules = s.Context.Recent(
            RuleTemplate.Dismisses,
            RuleTemplate.Expels,
            RuleTemplate.Amends,
            RuleTemplate.Dissolves,
            RuleTemplate.Convenes,
            RuleTemplate.CallsSpecial,
            RuleTemplate.Requisitions
        );
        // Notice of meetings in general goes with the regular way to call them.
        if (
            Array.Exists(rules, r => r.Form == RuleTemplate.CallsSpecial || r.Form == RuleTemplate.Requisitions)
            && !s.Main.Concat(s.Context.Heading).Any(t => t.Has("special") || t.Article?.Symbol == "such")
        )
            rules = Array.FindAll(rules, r => r.Form == RuleTemplate.Convenes);
        // Notice of a hearing by one body does not bind another.
        if (HeardBy.Find(s.Main)?.Body("who") is { } judges && rules.Length > 0 && !Array.Exists(rules, r => r.Actor == judges))
            return;
        if (rules.Length == 0 && isNotice)
            rules =
            [
                .. new[]
                {
                    s.IsAbout("amendment")
                        ? s.Context.First(RuleTemplate.Amends)
                        : s.Context.First(RuleTemplate.Convenes, s.NamedForum ?? s.Context.Forum),
                }.OfType<DraftRule>(),
            ];
        foreach (
            var rule in rules.Where(r =>
                r.Form.Takes.HasFlag(ConditionKinds.Majority) ? isVote || IsOfMotion(s) : isNotice && IsOfMeeting(s, r)
            )
        )
            s.Say(
                rule,
                s.Conditions.Where(c => c[0].Symbol == "unless" && c.Has(Token.Length))
                    .Select(c => c[0])
                    .Concat(s.Negation)
                    .Concat(s.Main.Where(t => t.Symbol == "notice"))
            );
    }

    private static bool IsOfMotion(ParsedStatement s) =>
        s.IsAbout(
            "amendment",
            "alteration",
            "change",
            "removal",
            "expulsion",
            "termination",
            "dissolution",
            "proposed",
            "proposal",
            "intention",
            "charge",
            "reason"
        );

    private static bool IsOfMeeting(ParsedStatement s, DraftRule rule) =>
        (s.NamedForum ?? rule.Target) == rule.Target
        && s.Main.Has("notice", "invitation", "convened", "called")
        && !s.Main.Has("motion", "nomination", "proposal", "resolution")
        && !OfAgenda.IsIn(s.Main)
        && !s.Words.Has("if")
        && (
            rule.Form == RuleTemplate.Convenes
                ? !Array.Exists(s.Main, t => t.Has("special"))
                : !Array.Exists(s.Main, t => t.Has("annual", "regular"))
        );
}
