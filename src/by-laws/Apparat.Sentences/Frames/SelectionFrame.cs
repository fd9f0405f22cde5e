namespace Apparat.Sentences;

/// <summary>Who chooses whom: "The officers are elected by the Board from among its members".</summary>
internal sealed class SelectionFrame() : RuleFrame($"{Choose.Cues} {Confirm.Cues} {Enlarge.Cues}")
{
    private static readonly VerbFamily Choose = new(
        "elect|appoint|choose|select|pick|designate|name|coopt|add|hire|employ",
        "elected|appointed|chosen|selected|designated|named|coopted|hired|employed|reaffirmed|affirmed|called|added|filled|voted",
        "election|appointment|electing|appointing|selecting|selection|hiring|renewal|call",
        "( <number> of <body> | PERSON ) [who .. [to act] !( to <body> )] ( as | to be | to serve|act as|on | to|onto ) "
            + "[their] ( BODIES | itself ) | <body> consist [of] [:] BODIES | following <body>|position|role|office [:] BODIES "
            + "| [COUNT] [additional|other] person|people | [their [own] | slate|post|office|position of] BODIES"
    );
    private static readonly VerbFamily Confirm = new(
        "confirm|ratify",
        "confirmed|ratified",
        "confirmation",
        "[appointment|election of] BODIES [appointment]"
    );
    private static readonly VerbFamily Enlarge = new(
        "increase|enlarge|fix|determine|change|set|decide",
        "increased|enlarged|fixed|determined|changed|set",
        "increasing|fixing",
        "[or decrease|reduce] [authorised|authorized|exact|precise] number|size of [seat on] <body>"
    );
    private static readonly TokenPattern Role = new(
        "selection/as-office",
        "The Board elects a director as Chair.",
        "as|be|to|onto|on|consist|: [of] [:] [their] role=( BODIES | itself ) $"
    );
    private static readonly TokenPattern ToChair = new(
        "selection/to-chair",
        "The Board elects a director to chair its meetings.",
        "<body> to chair their <meeting>"
    );
    private static readonly TokenPattern ElectionFor = new(
        "selection/election-for",
        "An election shall be held for the Chair.",
        "election be held ( for|to [elect] [each of] [following position|role|office|<body> [:]] ) who=BODIES"
    );
    private static readonly TokenPattern ToServe = new(
        "selection/to-serve",
        "The members elect five directors to serve for two years.",
        "to ( serve !as|on | hold office | replace|succeed )"
    );
    private static readonly TokenPattern ForOneMeeting = new(
        "selection/for-one-meeting",
        "The Board may elect a Chair for that meeting.",
        "pro tem|tempore | <body> of|for [that|particular] <meeting>"
    );

    protected override void Read(ParsedStatement s)
    {
        if ((s.Notes.HasRead(s) && s.Predicate.At(0) != "elect") || VacanciesFrame.IsAbout(s) || IsTransitional(s))
            return;
        if (ElectionFor.Find(s.Core) is { } held && !s.IsNegative && (s.Decider ?? s.Who.GeneralMeeting) is { } electors)
        {
            foreach (var target in s.SeatsIn(held["who"]))
                s.Say(
                    new(RuleTemplate.Elects, electors, target),
                    held.Words,
                    sure: s.Decider is not null || s.Context.Forum == electors || s.Main.Has("annual")
                );
        }
        foreach (
            var act in Choose
                .In(s)
                .Where(a =>
                    a.Verb.Symbol switch
                    {
                        "filled" => s.Predicate.Has("election", "appointment"),
                        "voted" => s.Predicate.At(2) is "on" or "for" or "in",
                        _ => true,
                    }
                )
        )
        {
            // A church "calls" its pastor.
            foreach (
                var target in Targets(s, act)
                    .Where(t => act.Verb.Symbol is not ("call" or "called") || t.Noun is "pastor" or "minister" or "rector")
            )
                Read(s, act, target);
        }
        foreach (var (act, target) in Confirm.In(s).SelectMany(a => s.SeatsIn(a.Object), (a, t) => (a, t)))
            SayForAgents(s, act, by => new(RuleTemplate.Confirms, by, target));
        foreach (var (act, target) in Enlarge.In(s).SelectMany(a => s.SeatsIn(a.Object), (a, t) => (a, t)))
            SayForAgents(s, act, by => new(RuleTemplate.Enlarges, by, target));
    }

    private static void Read(ParsedStatement s, AgentVerbObjectMatch act, KnownBody target)
    {
        var count = CountOf(target, act.Object);
        var (least, most) = BodySizeFrame.Bounds(count);
        var isException =
            s.Conditions.Any(c => c[0].Symbol is "if" or "when" or "where" or "shall" && c.Length > 3)
            && s.How.Rhythm.Length == 0
            && !s.How.Has(ConditionKinds.Shortage);

        var picksItsOwn = act.Agents.Contains(target) && act.Object is [{ Symbol: Token.Number }, { Symbol: "of" }, _];
        if (GivesTask(s, act, target) || picksItsOwn || ForOneMeeting.IsIn(s.Main) && target.IsOffice)
            return;
        var sure = !isException;
        // Anyone who names two of nine does not choose the body.
        var isPart =
            target is { IsCommittee: true, Parts.Count: 0 }
            && target != s.Who.UnnamedCommittee
            && count.Length > 0
            && !(most >= target.MostSeats)
            && !act.Agents.Any(a => a == s.Who.Membership || a.Kind == BodyKind.Meeting || a == target);
        if (act.Object is [{ Symbol: Token.Number, Value: 1 } one, ..] && target.IsOffice)
            act = act with { Words = [one, .. act.Words] };
        SayForAgents(s, act, by => Chooses(s, act, by, target) with { Seats = most }, sure && !isPart);
        if (!sure || isPart || act.Agents.Length == 0 || act.Agents.Contains(target) && target.IsCommittee && s.Who.Membership is not null)
            return;
        TermsFrame.FromQualifiers(s, [target]);
        if (target.IsOffice && (most ?? least) > 1 && Array.Exists(act.Object, t => t.Named == target))
            BodySizeFrame.Set(s, target, least, most, count);
    }

    // "Appoints a director to sign" and "appoints the Treasurer to be chair" give a task, not a seat.
    private static bool GivesTask(ParsedStatement s, AgentVerbObjectMatch act, KnownBody target)
    {
        if (act.Object is not [.., var last] || s.Predicate.At(0) == "be" || Role.Find(act.Object) is not null)
            return false;
        var namesPurpose = s.Core.At(Array.IndexOf(s.Core, last) + 1) is "to" or "as";
        return namesPurpose && NamesSomebodyInOffice(last, target) && !ToServe.IsIn(s.Main);
    }

    private static bool NamesSomebodyInOffice(Token word, KnownBody body) =>
        body.IsCommittee
            ? word.Has("member", "number") || !word.Has(body.Noun) || BodyNouns.SeatHolders.Contains(body.Noun)
            : word.Article?.Symbol == "the";

    private static DraftRule Chooses(ParsedStatement s, AgentVerbObjectMatch act, KnownBody by, KnownBody target)
    {
        var votes =
            act.Verb.Symbol is "elect" or "elected" or "election" or "electing" or "choose" or "chosen" or "voted"
            || s.Predicate.Take(3).Any(t => t.Symbol == "election")
            || s.Predicate.At(1) == "elected"
            || s.How.Has(ConditionKinds.Secret)
            || s.How[ConditionKinds.Majority] is { Text: not "by majority" };
        // Where others elect a body, it can add people only to the seats that they left empty.
        if (by == target && act.Verb.Symbol is "appoint" or "appointed" && s.Context.SelectionOf(target) is { Actor.HasSeats: false })
            return new(RuleTemplate.FillsVacancies, by, target);
        var rule = new DraftRule(
            by == target && by.IsCommittee ? RuleTemplate.Coopts
                : !by.HasSeats || (votes && !by.IsOffice) ? RuleTemplate.Elects
                : RuleTemplate.Appoints,
            by,
            target
        );
        if (ToChair.IsIn(s.Predicate))
            return rule.With(DraftCondition.From(by));
        // "The directors appoint one of their number as Chair"
        return
            Role.Find(act.Object) is { } role
            && !act.Object.Has("consist", ":")
            && act.Object[..role.Start].Bodies() is [{ IsCommittee: true } pool]
            && pool != target
            ? rule.With(DraftCondition.From(pool))
            : rule;
    }

    private static KnownBody[] Targets(ParsedStatement s, AgentVerbObjectMatch act)
    {
        // "Elects a Vice Chair to act as Chair" fills the first of the two.
        var named = act.Object is [{ Named.IsOffice: true, Article.Symbol: "a" or "an" } first, { Symbol: "to" }, ..]
            ? [first]
            : Role.Find(act.Object)?["role"] ?? act.Object;
        if (
            act.Object.Has("consist")
            && (
                act.Object[0].Named is { IsCommittee: true } whole
                    && whole != s.Who.Governing
                    && act.Object.Bodies().Length == 2
                    && act.Object.Has(Token.Number)
                || !named.Bodies().Any(b => b.IsOffice)
            )
        )
            named = act.Object[..1];
        if (ToChair.IsIn(s.Predicate) && s.Actor == s.Who.Governing && s.Who.Find("chair") is { } chair)
            return [chair];
        if (named.Has("itself") || (act.Verb.Symbol is "coopt" or "coopted" && named.Bodies() is [] or [{ HasSeats: false }]))
            return Array.FindAll(act.Agents, a => a.IsCommittee);
        if (named.Length == 0 && act.Verb.Symbol is not ("election" or "appointment"))
            return [];
        if (named.Length == 0)
            return s.Context.Topic is [{ HasSeats: true }, ..] && !act.Agents.Intersect(s.Context.Topic).Any() ? s.Context.Topic : [];
        // Neither "such other officers" nor "its own chair", said of some committee, are the officers of the organisation.
        var isMinor = act.Agents is [{ IsCommittee: true } agent] && agent != s.Who.Governing;
        return s.SeatsIn([.. named.Where(t => !IsOneSittingMember(t, named) && !IsFurtherOfficer(t) && !(isMinor && MayBeOwnOfficer(t)))]);
    }

    // In "a Board member as Treasurer" the board is where the person comes from, and not what is filled.
    private static bool IsOneSittingMember(Token word, Token[] named) =>
        named.Length > 1
        && word is { IsPlural: false, Named.IsCommittee: true }
        && word.Has("member")
        && !word.Has("other")
        && !named.Has(Token.Number);

    private static bool IsFurtherOfficer(Token word) =>
        word.Has("officer") && (word.Has("other", "additional") || (word.Article?.Symbol == "such" && word.Bodies.Count > 1));

    private static bool MayBeOwnOfficer(Token word) => word.Named is null or { Noun: "chair" or "secretary" };

    private static Token[] CountOf(KnownBody target, Token[] words) =>
        [
            .. words
                .TakeWhile(t => !t.Bodies.Contains(target))
                .Reverse()
                .SkipWhile(t => t.Symbol == "of")
                .TakeWhile(t => t.Symbol is Token.Number or "atleast" or "atmost" or "or" or "more")
                .Reverse()
                .SkipWhile(t => t.Symbol == "or"),
        ];
}
