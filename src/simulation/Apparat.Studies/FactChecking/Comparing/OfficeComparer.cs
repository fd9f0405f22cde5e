namespace Apparat.Studies;

/// <summary>Finds who held, took or left the office that a clause names, and looks that up.</summary>
internal sealed class OfficeComparer(TextClause clause, SentenceToken office, OfficeHolderLookup record)
{
    private readonly List<SentenceToken> _core = [office];

    private List<SentenceToken> Tokens => clause.Tokens;

    private bool IsBody => office.Name!.Kind == "body";

    /// <summary>One finding for each person.</summary>
    /// <remarks>"To remove" and "removing" may be mere plans, and "it" may be anything, so they are not called wrong.</remarks>
    public IEnumerable<ClauseFinding> Compare() =>
        IsAnotherOffice()
            ? []
            : Find().Where(f => f.Truth == Truth.Holds || !(f.Core.Any(IsPlan) || (office.Lower == "it" && f.Differs is null)));

    private bool IsPlan(SentenceToken verb) =>
        verb is { IsVerb: true, IsFinite: false, Lower: not "been" }
        && !verb.Means("succeed")
        && !WordClasses.Be.Contains(clause.Before(verb));

    // "The army's doctor", "the party secretary in Omsk", "Secretary of the International".
    private bool IsAnotherOffice()
    {
        var next = clause.Beside(office, 1);
        if (office.IsPossessive && next?.Means("lead", "head of") != true)
            return true;
        if (next is { IsUnknownName: true, Preposition: "of" })
            return true;
        if (
            !office.Name!.IsOffice
            || IsBody
            || next is not { Name: { Person: null, Kind: not (NamedEntity.Background or "body" or "") } other }
        )
            return false;
        return clause.Before(next) == "of" || (other.Kind == "place" && clause.Before(next) is "in" or "for");
    }

    private IEnumerable<ClauseFinding> Find()
    {
        var (verb, isLed) = Verb();
        if (Tokens.Take(Tokens.IndexOf(verb ?? office)).Any(t => t.IsHedge))
            return [];
        var (doers, objects) = (clause.With(GrammaticalRole.Doer), clause.With(GrammaticalRole.Object));
        var owners = verb is { IsVerb: false }
            ? clause.With(GrammaticalRole.Owner).FindAll(o => clause.Beside(o, o.IsPossessive ? 1 : -1) == verb)
            : [];
        var isOffice = office.Name!.IsOffice || isLed;
        if (verb is null)
            return isOffice && !IsBody ? Judge(Described(), OfficeRelation.Held, dated: false) : [];
        _core.Add(verb);
        if (verb.Means("become") && clause.With(GrammaticalRole.Other).FindAll(t => t.Opener?.Lower == "from") is [_] earlier)
            return Succession(doers, earlier);
        // "Sent Anna to replace Bert".
        if (verb is { IsFinite: false, IsVerb: true } && verb.Means("succeed") && clause.Beside(verb, -1) is { IsPerson: true } heir)
            return Succession([heir], [.. objects.Where(t => t != heir)]);
        if (verb.Means("succeed"))
            return Succession(doers, objects.Count > 0 ? objects : clause.With(GrammaticalRole.Other));
        if (verb.Means("remove", "quit"))
        {
            var leavesSeat = isOffice || verb.Means("lose", "give up") || (clause.Before(office) == "from" && office.Name.Kind != "place");
            return leavesSeat ? Judge(verb.IsVerb ? WhoLeaves(verb, doers, objects) : owners, OfficeRelation.Left) : [];
        }
        if (verb.Means("appoint", "become") && (isOffice || verb.Keys[0] == Thesaurus.Key("take over")))
        {
            var people =
                !verb.IsVerb ? owners
                : objects.Count > 0 && verb.Means("appoint") ? objects
                : verb.Means("become") ? doers
                : [];
            return people.Count == 0 && verb.Means("appoint")
                ? Choice(verb)
                : Judge(people, verb.Lower == "elected" && IsBody ? OfficeRelation.Elected : OfficeRelation.Took);
        }
        if (verb.Means("include") && IsBody)
            return Judge(Tokens.FindAll(t => t.IsPerson && !t.IsPossessive), OfficeRelation.Held);
        if (verb.Means("lead") && verb.IsVerb)
            return IsBody
                ? []
                : Judge(doers, OfficeRelation.Led).Where(f => f is { Truth: Truth.Holds, IsOutOfPeriod: false } || !verb.Means("sway"));
        var isSeat =
            !IsBody
            || office.Lower.Contains("member", StringComparison.Ordinal)
            || _core.Exists(t => t.Means("post"))
            || clause.Before(office) is "in" or "on" or "to" or "and" or ",";
        return isOffice && isSeat && (verb.IsIn(WordClasses.Auxiliaries) || verb.Means("hold") || (verb.Lower == "worked" && IsBody))
            ? Judge(doers, office.Name.IsOffice ? OfficeRelation.Held : OfficeRelation.Led)
            : [];
    }

    // One is removed by another, but quits by oneself.
    private List<SentenceToken> WhoLeaves(SentenceToken verb, List<SentenceToken> doers, List<SentenceToken> objects)
    {
        if (verb.Means("remove") || clause.IsPassive)
            return objects;
        return objects.Count == 0 ? doers : [];
    }

    // The nearest verb before the office, if only words like "his post as" stand between; in "the Board was led by Anna", the one after.
    private (SentenceToken? Verb, bool IsLed) Verb()
    {
        var isLed = false;
        for (
            var next = clause.Beside(office, 1);
            next is not null
                && !IsBody
                && (
                    next.Name?.Kind == NamedEntity.Background || next.Lower == "first" || (next is { IsVerb: false } && next.Means("lead"))
                );
            next = clause.Beside(next, 1)
        )
        {
            _core.Add(next);
            isLed |= next.Means("lead");
        }
        var at = Tokens.IndexOf(office);
        if (at == 0 || !Tokens.Take(at).Any(t => t.IsVerb) && clause.IsPassive && clause.Before(office) != "as")
            return (
                Tokens.Skip(at).FirstOrDefault(t => t.IsVerb && t.IsContent) is { } after
                && (after.Means("lead", "include") || (clause.IsPassive && after.Means("appoint")))
                    ? after
                    : null,
                isLed
            );
        foreach (var token in Tokens.Take(at).Reverse())
        {
            if (token.Means("head of") || (token.Means("lead") && !token.IsVerb))
                isLed |= !IsBody && !token.IsVerb;
            if (token.IsVerb || (token.Means("remove", "appoint", "quit") && !token.Means("post", "lead")))
                return (token, isLed);
            if (
                token.Means("post")
                || (token.Means("head of", "lead") && !IsBody)
                || token.Lower is "first" or "new" or "full" or "official" or "formal"
            )
                _core.Add(token);
            else if (token.Kind is TokenKind.Word or TokenKind.Number && !token.Means("not", "praise of") && !token.IsIn(WordClasses.Light))
                break;
            else if (
                token.Name is { Person: null, Offices: [], Kind: not NamedEntity.Background }
                || token.Lower is "with" or "against" or "than" or "under"
                || (token.Lower == "by" && clause.Beside(token, 1) == office)
            )
                break;
        }
        return (null, isLed);
    }

    // "His post as Chair", "as Chair, Anna ...", "Chair Anna".
    private List<SentenceToken> Described()
    {
        var first = _core.MinBy(Tokens.IndexOf)!;
        if (clause.Beside(first, -1) is { IsPerson: true, IsPossessive: true } owner && first.Means("post"))
            return [owner];
        if (clause.Before(first) == "as" && clause.Beside(first, -1) is { IsPerson: true, Opener.Lower: "with" } named)
            return [named];
        return clause.Before(first) == "as" && !Tokens.Take(Tokens.IndexOf(first)).Any(t => t.IsVerb)
            ? [.. clause.Subject.Where(t => t.IsPerson)]
            : [];
    }

    private IEnumerable<ClauseFinding> Judge(List<SentenceToken> people, OfficeRelation relation, bool dated = true)
    {
        if (people.Count == 0 && dated && Described() is [_, ..] described)
            (people, relation, dated) = (described, OfficeRelation.Held, false);
        var denial = dated ? Tokens.Take(Tokens.IndexOf(office)).FirstOrDefault(t => t.Means("not")) : null;
        var times = dated ? clause.Times.Where(IsOwn).ToList() : [];
        foreach (var person in people)
        {
            var who = person.Name!.Person!.Value;
            var judged = times
                .Select(t => (Token: (SentenceToken?)t, Found: record.Judge(who, office.Name!, relation, t.Time, denial is not null)))
                .ToList();
            if (judged.Count == 0 || judged.TrueForAll(j => j.Token!.Time!.IsOrder && j.Found.Truth == Truth.Unknown))
                judged = [(null, Ranked(who, relation) ?? record.Judge(who, office.Name!, relation, null, denial is not null))];
            var dates = judged.FindAll(j => j.Token?.Time?.IsOrder != true);
            var worst = judged
                .Where(j => j.Token?.Time?.IsOrder == true || !dates.Exists(d => d.Found.Truth == Truth.Holds))
                .FirstOrDefault(j => j.Found.Truth == Truth.Fails);
            var (time, found) = worst.Found is null ? (dates.Count > 0 ? dates : judged).MinBy(j => j.Found.Truth) : worst;
            // "Was not Chair" is said of some time, which only "never" leaves open.
            if ((found.For.IsEmpty && found.Against.IsEmpty) || (found.Truth == Truth.Fails && time is null && IsOfSomeTime(denial, found)))
                continue;
            var holds = found.Truth == Truth.Holds;
            var later = holds && times.TrueForAll(t => t.Time!.IsOrder) && denial is null ? record.OutsidePeriod(found.For) : null;
            yield return new(
                found.Truth == Truth.Fails && time is null && MayBeAfterRecord ? Truth.Unknown : found.Truth,
                [.. holds ? found.For : found.Against.Concat(found.For).Distinct()],
                [.. _core, person, .. denial is null ? (SentenceToken[])[] : [denial]]
            )
            {
                Also =
                [
                    .. judged.Where(j => j.Found.Truth == Truth.Holds).Select(j => j.Token).OfType<SentenceToken>(),
                    .. Tokens.Where(t => record.Chooses(t, office.Name!)),
                ],
                Differs = holds ? null : time,
                Remark = later,
                IsOutOfPeriod = later is not null,
                Against = found.Truth == Truth.Disputed ? found.Against : [],
                When = holds && denial is null ? record.DayOf(who, office.Name!, relation) : null,
            };
        }
    }

    private bool IsOfSomeTime(SentenceToken? denial, Judgement found) =>
        denial is { Lower: not "never" }
        && (Tokens.Exists(t => t.Lower is "yet" or "longer") || !record.SpansPeriod(found.Against.AddRange(found.For)));

    // "Later became Chair" may mean a time after the record ends.
    private bool MayBeAfterRecord => Tokens.Exists(t => t.Lower == "later") && !record.IsKnownAfterPeriod(office.Name!);

    // In "Anna was Chair during the strike of 1920" the year is that of the strike, and so it is after another verb.
    private bool IsOwn(SentenceToken time)
    {
        var (at, end) = (Tokens.IndexOf(time), Tokens.IndexOf(office));
        return time.Time!.IsOrder
            || !(
                Tokens.Take(at).Skip(end).Any(t => t.IsVerb && !_core.Contains(t) && t.IsContent)
                || (time.Lower.StartsWith("of ", StringComparison.Ordinal) && clause.Beside(time, -1)?.Name?.When is null)
            );
    }

    // "The first Chair", "Chair before Anna".
    private Judgement? Ranked(PersonId who, OfficeRelation relation) =>
        relation is OfficeRelation.Left || IsBody ? null
        : _core.Exists(t => t.Lower == "first") ? record.First(who, office.Name!)
        : clause.Beyond is var (word, other) ? record.InTurn(who, office.Name!, word, other)
        : null;

    private IEnumerable<ClauseFinding> Succession(List<SentenceToken> heirs, List<SentenceToken> earlier)
    {
        if (heirs.Count == 0)
            return office.Name!.IsOffice ? Judge(earlier, OfficeRelation.Left) : [];
        if (heirs is not [var heir] || earlier is not [var before] || IsBody || Tokens.Exists(t => t.Means("not")))
            return [];
        var order = record.Succeeded(heir.Name!.Person!.Value, before.Name!.Person!.Value, office.Name!);
        _core.Add(before);
        return order.Truth switch
        {
            Truth.Holds => Judge([heir], OfficeRelation.Took),
            Truth.Fails => [new(Truth.Fails, order.Against, [.. _core, heir])],
            _ => [],
        };
    }

    private IEnumerable<ClauseFinding> Choice(SentenceToken verb) =>
        from chooser in Tokens
        where
            record.Chooses(chooser, office.Name!)
            && !Tokens.Exists(t => t.Means("not"))
            && Tokens.IndexOf(chooser) < Tokens.IndexOf(verb) != clause.IsPassive
        select new ClauseFinding(Truth.Holds, record.Choice(chooser, office.Name!), [.. _core, chooser]);
}
