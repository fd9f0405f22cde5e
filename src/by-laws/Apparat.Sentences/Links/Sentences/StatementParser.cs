namespace Apparat.Sentences;

/// <summary>Gives each verb of a sentence its subjects and objects, in active, passive, relative and coordinated clauses.</summary>
internal sealed class StatementParser(LinkSentence sentence)
{
    private readonly List<SentencePart> _phrases = sentence.Phrases;
    private readonly List<VerbClause> _statements = [];

    // Nouns that wait for their verb, and those that wait beyond a clause which describes them.
    private List<Mention> _subjects = [];
    private List<Mention>? _interrupted;

    // The subjects before a condition within commas: "The chair, when the members meet, appoints the board".
    private List<Mention> _beforeCondition = [];

    // The list that a noun after "and" would join.
    private List<Mention>? _list;

    // The last noun that can be somebody, and the one that "who" or "which" has taken up.
    private Mention? _lastNoun;
    private Mention? _antecedent;

    // The meeting that is named before the verb, as in "At the annual meeting, directors are elected".
    private Mention? _venue;

    private VerbClause? _open;
    private string? _condition;
    private int _at;

    private SentencePart Previous => At(_at - 1);

    private bool AwaitsVerb => _open is { Verb: null };

    // "Unless" may run over several commas. Before the main verb, its only comma ends it.
    private bool ExceptionGoesOn =>
        _condition == "unless"
        && _beforeCondition is []
        && (_statements is not [] || _phrases.FindIndex(_at + 1, phrase => phrase.Kind == SentencePartKind.Comma) >= 0);

    public List<VerbClause> Parse()
    {
        for (_at = 0; _at < _phrases.Count; _at++)
            Take(_phrases[_at = EndOfAside() ?? _at]);
        for (var at = _statements.Count - 2; at >= 0; at--)
            ShareWithNext(_statements[at], _statements[at + 1]);
        return _statements;
    }

    // "Hires and fires the pastor", "appointed, and may be removed, by the Mayor".
    private static void ShareWithNext(VerbClause first, VerbClause next)
    {
        var shares =
            first.Subjects == next.Subjects && first.IsPassive == next.IsPassive && first.Objects is [] && first.Complements.Count == 0;
        first.End = shares ? next.End : next.Start;
        if (!shares)
            return;
        first.Objects.AddRange(next.Objects);
        foreach (var (preposition, nouns) in next.Complements)
            first.Complements[preposition] = nouns;
    }

    private SentencePart At(int at) => at >= 0 && at < _phrases.Count ? _phrases[at] : SentencePart.Edge;

    // Between a subject and its verb, words within commas say nothing unless they have a verb of a link.
    private int? EndOfAside()
    {
        if (_subjects is [] || At(_at).Kind != SentencePartKind.Comma || At(_at + 1).Kind == SentencePartKind.Relative)
            return null;
        // "The President, having consulted the members, appoints" and "…, after hearing the members, appoints".
        var hasOwnVerb = _phrases
            .Skip(_at + 1)
            .Take(2)
            .Any(phrase => phrase.Words[0].Text.EndsWith("ing", StringComparison.Ordinal) && !phrase.Words[0].IsCapital);
        var end = _phrases.FindIndex(_at + 1, phrase =>
            hasOwnVerb
                ? phrase.Kind is SentencePartKind.Comma or SentencePartKind.Break
                    || LinkLexicon.VerbOf(phrase.Symbol)?.Act == VerbMeaning.Choose
                : phrase.Kind is not (SentencePartKind.Noun or SentencePartKind.Preposition)
        );
        return At(end).Kind == SentencePartKind.Comma && At(end + 1).IsFinite ? end : null;
    }

    private void Take(SentencePart phrase)
    {
        switch (phrase.Kind)
        {
            case SentencePartKind.Noun:
                TakeNoun(phrase.Mention);
                break;
            case SentencePartKind.Modal or SentencePartKind.Be or SentencePartKind.Verb or SentencePartKind.Participle:
                TakeVerb(phrase);
                break;
            case SentencePartKind.Not when AwaitsVerb || At(_at + 1).IsFinite || At(_at + 1).Kind == SentencePartKind.Participle:
                (AwaitsVerb ? _open! : Open(At(_at + 1))).IsDenied = true;
                break;
            case SentencePartKind.Relative when Previous.Kind is SentencePartKind.Noun or SentencePartKind.Comma:
                Describe();
                break;
            case SentencePartKind.Comma
                when _condition is not null
                    && (_open is { Verb: not null } or { Act: VerbMeaning.Is } || (_open is null && !ExceptionGoesOn)):
                (_condition, _open, _list) = (null, null, null);
                (_subjects, _beforeCondition) = (Agrees(_beforeCondition, At(_at + 1)) ? _beforeCondition : [], []);
                break;
            case SentencePartKind.Break
                when phrase.Symbol == ":"
                    && (
                        AwaitsVerb
                        || Previous.Kind != SentencePartKind.Noun
                        || At(_at + 1).Kind is SentencePartKind.Verb or SentencePartKind.Participle
                    )
                    && _condition is null:
                break;
            case SentencePartKind.Break or SentencePartKind.Condition or SentencePartKind.Relative:
                _lastNoun = phrase.Kind == SentencePartKind.Break ? null : _lastNoun;
                _beforeCondition = phrase.Kind == SentencePartKind.Condition && Previous.Kind == SentencePartKind.Comma ? _subjects : [];
                (_subjects, _interrupted, _antecedent, _open, _list) = ([], null, null, null, null);
                _condition =
                    phrase.Kind == SentencePartKind.Break
                    || phrase.Symbol is "that" or "while" or "because" or "although" or "provided"
                    || (phrase.Symbol == "where" && _statements is [{ Act: VerbMeaning.Is }])
                        ? null
                        : phrase.Symbol;
                break;
        }
    }

    // A verb in -s has no plural subject.
    private static bool Agrees(List<Mention> subjects, SentencePart verb) =>
        verb.IsFinite && subjects is [var first, ..] && !(verb.Words[0].IsPlural && (first.Name?.IsPlural ?? first.IsPlural));

    private void Describe()
    {
        (_antecedent, _open, _list) = (_lastNoun, null, null);
        (_interrupted, _subjects) = (_subjects is [] ? _interrupted : _subjects, []);
    }

    private void TakeNoun(Mention noun)
    {
        var isComplement = Previous.Kind == SentencePartKind.Preposition;
        var isRuledOut = At(isComplement ? _at - 2 : _at - 1).Kind == SentencePartKind.Not && !AwaitsVerb;
        if (isRuledOut)
            return;
        _list = isComplement ? ComplementsAfter(Previous.Symbol) : ListFor(noun);
        _list.Add(noun);
        _venue = Previous.Symbol == "at" && noun.IsVenue && _open?.Verb is null ? noun : _venue;
        if (noun.Sense != Sense.Thing && (_lastNoun is null || noun.MayBeAntecedent(isComplement ? Previous.Symbol : null, _open)))
            _lastNoun = noun;
    }

    private List<Mention> ComplementsAfter(string preposition)
    {
        if (_open is null || _subjects is not [])
            return [];
        _open.Complements.TryAdd(preposition, []);
        return _open.Complements[preposition];
    }

    private List<Mention> ListFor(Mention noun)
    {
        if (
            _open is { Verb: null, Act: VerbMeaning.Is }
            && Previous.Kind is SentencePartKind.Be or SentencePartKind.Not or SentencePartKind.Break
        )
            _open.Verb = "be";
        var isSubject = HasVerbAfter(_at);
        var lacksObject = _open is { Verb: not null, IsPassive: false, Objects: [] } && _subjects is [];
        if (
            lacksObject
            && (
                !isSubject
                || (
                    (Previous.IsFinite || Previous.Kind == SentencePartKind.Not)
                    && (_open!.Act >= VerbMeaning.Consist || _interrupted is not null)
                )
            )
        )
            return _open!.Objects;
        if (Previous.IsJoint && _list is not null && (_list == _subjects || !isSubject) && IsInList())
            return _list;

        // A second name for the same, or a word between "may" and its verb.
        var isAside =
            (Previous.Kind == SentencePartKind.Comma && At(_at + 1).Kind == SentencePartKind.Comma && _subjects is [_, ..])
            || (AwaitsVerb && _open!.Act != VerbMeaning.Is);
        if (isAside || (noun.Sense == Sense.Thing && _subjects is [_, ..]))
            return [];

        // "If a director resigns the Board appoints another", but "three people the president picks".
        if (
            _condition is not null
            && isSubject
            && Previous.Kind is SentencePartKind.Noun or SentencePartKind.Verb or SentencePartKind.Participle
        )
            _condition = null;
        else if (Previous.Kind == SentencePartKind.Noun && isSubject && _open is not null)
            Describe();
        _open = isSubject ? null : _open;
        return _subjects = [];
    }

    // After a comma, a list must go on to its "and".
    private bool IsInList()
    {
        var at = _at - 1;
        while (At(at).Kind is SentencePartKind.Comma or SentencePartKind.Noun)
            at++;
        return At(at).Kind == SentencePartKind.And
            && At(at + 1).Kind == SentencePartKind.Noun
            && At(_at + 1).Kind != SentencePartKind.Participle;
    }

    private bool HasVerbAfter(int at)
    {
        while (At(at + 1).Kind == SentencePartKind.Preposition && At(at + 2).Kind == SentencePartKind.Noun)
            at += 2;
        return At(at + 1).IsFinite;
    }

    private void TakeVerb(SentencePart phrase)
    {
        var isNewClause = _open is { Act: VerbMeaning.Is } && phrase.IsFinite;
        var statement = AwaitsVerb && !isNewClause ? _open! : Open(phrase);
        statement.IsOptional |= phrase.Symbol == "may";
        statement.Act = phrase.Kind == SentencePartKind.Be ? VerbMeaning.Is : statement.Act;
        if (phrase.Kind is SentencePartKind.Modal or SentencePartKind.Be)
            return;
        var verb = LinkLexicon.VerbOf(phrase.Symbol);
        statement.Complements.Clear();
        if (_venue is not null && phrase.Kind == SentencePartKind.Participle)
            statement.Complements["at"] = [_venue];
        (statement.Verb, statement.Act, statement.IsPassive) = (
            verb?.Plain ?? phrase.Symbol,
            verb?.Act ?? VerbMeaning.Other,
            phrase.Kind == SentencePartKind.Participle
        );

        // In "a board which the members elect", the object has gone before.
        if (_antecedent is not null && !statement.IsPassive && At(_at + 1).Kind != SentencePartKind.Noun)
            statement.Objects.Add(_antecedent);
        (_antecedent, _list) = (null, null);
    }

    private VerbClause Open(SentencePart verb)
    {
        var before = _statements.LastOrDefault();
        var start = _subjects is [var first, ..] ? StartOfClause(first) : _phrases[_at].Words[0].Start;
        var subjects = SubjectsOf(verb, before);
        var goesOn = subjects == before?.Subjects && verb.Kind is SentencePartKind.Verb or SentencePartKind.Participle;
        _open = new(sentence, subjects)
        {
            Start = before is null ? 0 : start,
            Condition = _condition,
            IsDescription = Previous.Symbol == "to" && verb.Kind == SentencePartKind.Verb && subjects != before?.Subjects,
            IsDenied =
                (subjects.Exists(subject => subject.IsDenied) && (_condition is null || subjects != before?.Subjects))
                || (before is { IsDenied: true } && (Previous.Symbol == "to" || (goesOn && Previous.Symbol is "or" or ","))),
            IsOptional = goesOn && before!.IsOptional,
        };
        _statements.Add(_open);
        (_subjects, _list) = ([], null);
        return _open;
    }

    // In "and thereafter the owners elect", the adverb belongs to the new clause.
    private int StartOfClause(Mention subject)
    {
        var before = At(_phrases.FindLastIndex(_at, phrase => phrase.Kind == SentencePartKind.Noun && phrase.Mention == subject) - 1);
        return before.Kind == SentencePartKind.And ? before.Words[0].Start : subject.Start;
    }

    private List<Mention> SubjectsOf(SentencePart verb, VerbClause? before)
    {
        var isAttached =
            verb.Kind == SentencePartKind.Participle || Previous.Symbol == "to" || (verb.Symbol == "consist" && _subjects is []);
        if (_subjects is [_, ..])
        {
            _interrupted = isAttached ? _subjects : _interrupted;
            return _subjects;
        }

        if (_antecedent is { } described)
        {
            _antecedent = null;
            return [described];
        }

        var isCoordinated =
            At(Previous.Symbol == "to" ? _at - 2 : _at - 1).Kind
            is SentencePartKind.And
                or SentencePartKind.Break
                or SentencePartKind.Condition;
        if (isAttached && !isCoordinated && _lastNoun is not null)
            return [_lastNoun];
        if (_interrupted is { } resumed && !isCoordinated)
        {
            before?.IsDescription = Previous.Kind != SentencePartKind.Comma;
            _interrupted = null;
            return resumed;
        }

        // "Appoints the governors and confirmed by the Senate" is about the objects.
        if (verb.Kind == SentencePartKind.Participle && before is { IsPassive: false, Act: VerbMeaning.Choose })
            return before.Objects;
        return (_statements.FindLast(earlier => earlier.Condition == _condition) ?? before)?.Subjects ?? [];
    }
}
