namespace Apparat.Sentences;

/// <summary>Finds who admits the ordinary members, who may expel them at will, and who hears an appeal.</summary>
internal sealed class MembershipReader
{
    // An appeal against an expulsion stands within so many sentences of it, unless it names its subject.
    private const int Near = 3;

    private readonly ResolvedText _text;
    private readonly RowNames _names;
    private readonly HashSet<NamedBody> _voters;
    private readonly List<VerbClause> _admissions;
    private readonly List<VerbClause> _expulsions;

    public MembershipReader(ResolvedText text, RowNames names)
    {
        (_text, _names, _voters) = (
            text,
            names,
            [text.Members, .. text.Choices.Select(choice => choice.By).Where(body => body.IsElectorate)]
        );
        _admissions = text.Statements.FindAll(statement => IsAdmission(statement) && statement.Actors.Any() && !statement.IsDenied);
        _expulsions = text.Statements.FindAll(statement => IsExpulsion(statement) && statement.Actors.Any());
    }

    /// <summary>The sentences that give an appeal to people who are no members, such as the staff.</summary>
    public IEnumerable<LinkSentence> AppealsOfOthers => _text.Sentences.Where(one => one.Has(Sign.Appeal) && IsOnOthers(one));

    public IEnumerable<Row> Read()
    {
        if (_admissions is [var first, ..] && _admissions.TrueForAll(one => one.Actors.All(_voters.Contains)) && !_text.Has(Sign.OpenDoor))
            return RowsOf(first, RuleIds.Admit, isSure: true).OfType<PowerRow>();
        var appeals = _text.Sentences.FindAll(IsAppeal);
        if (IsDoorOpen() || appeals.Exists(appeal => InsiderHearing(appeal) is null))
            return [];
        var atWill = _expulsions.FindAll(one => one is { IsAsserted: true, IsByElectorate: false } && _text.IsAtWill(one) != Likelihood.No);
        if (_admissions is [] || atWill is [])
            return OtherHalf(isExpulsionKnown: atWill.Count > 0) is { } unread
                ? [_names.Unread(_text.Members, LinkKind.Admits, atWill.Take(1).Select(one => one.Sentence).Prepend(unread))]
                : [];
        return
        [
            .. _admissions.SelectMany(one => RowsOf(one, RuleIds.Admit, isSure: !one.Has(Sign.Cause))),
            .. atWill.SelectMany(one => RowsOf(one, RuleIds.Expel, isSure: _text.IsAtWill(one) == Likelihood.Yes)),
            .. appeals.SelectMany(appeal => _names.AtWill(InsiderHearing(appeal)!, RuleIds.Appeal, _text.Members, isSure: true, appeal)),
        ];
    }

    private static bool ShutsOut(VerbClause statement) => statement.Verb is "exclude" or "strike" or "ban";

    private bool AreMembers(Mention people) =>
        people.Body is { } body
            ? _voters.Contains(body) || body is { IsElectorate: true, Head: not ("staff" or "employee") }
            : people.Sense is Sense.Applicant or Sense.Anybody or Sense.Seats;

    private bool IsOnMembers(VerbClause statement) => statement.Patients.Exists(AreMembers) && !statement.Has(Sign.Standing);

    private bool IsAdmission(VerbClause statement)
    {
        var whom = statement.Patients;
        return statement.Act switch
        {
            VerbMeaning.Admit => IsOnMembers(statement) || (statement.Verb == "admit" && !whom.Bodies().Any()),
            VerbMeaning.Approve or VerbMeaning.Bar when ShutsOut(statement) => false,
            VerbMeaning.Approve or VerbMeaning.Bar when statement.Sentence.Has(Sign.Joining) => IsOnMembers(statement)
                || whom.TrueForAll(who => who.Pronoun is not null),
            VerbMeaning.Approve or VerbMeaning.Bar => IsOnMembers(statement) && whom.Exists(who => who.SaysMembers),
            VerbMeaning.Choose => whom.Exists(who => who.Sense == Sense.Applicant || (who.Body is not null && AreMembers(who))),
            _ => false,
        };
    }

    private bool IsExpulsion(VerbClause statement)
    {
        // An appointment or a meeting can be cancelled too.
        var endsMembership = statement.Verb is "revoke" or "terminate" or "cancel" && statement.Sentence.Has(Sign.Membership);
        var namesNobodyElse =
            (statement.Verb == "expel" || endsMembership)
            && statement.Patients.TrueForAll(who => who is { Body: null } or { Pronoun: not null });
        var turnsOut = (statement.Act == VerbMeaning.Remove && !IsOnOwnRanks(statement)) || ShutsOut(statement);
        return turnsOut && (IsOnMembers(statement) || namesNobodyElse);
    }

    // The members that a lesser committee may "remove" are its own.
    private bool IsOnOwnRanks(VerbClause removal) =>
        removal.Verb == "remove"
        && !removal.Sentence.Words.Has("membership")
        && removal.Actors.All(actor => actor != _text.Board && actor is { Head: "committee" or "subcommittee", IsChosen: false });

    private bool IsDoorOpen()
    {
        var cannotRefuse = _text.Statements.Exists(statement =>
            statement is { IsDenied: true, Act: VerbMeaning.Bar } && IsAdmission(statement)
        );
        return cannotRefuse || (_text.Has(Sign.OpenDoor) && !_admissions.Exists(_text.SaysAtWill));
    }

    private bool IsAppeal(LinkSentence sentence)
    {
        var isOnPointOfOrder = sentence.Words.Has("order") && sentence.Words.Has("point", "question");
        if (!sentence.Has(Sign.Appeal, isDenied: false) || sentence.Words.Has("without") || isOnPointOfOrder)
            return false;
        return !IsOnOthers(sentence)
            && (sentence.Has(Sign.Expelling) || _expulsions.Exists(one => sentence.Place - one.Sentence.Place is >= 0 and <= Near));
    }

    private bool IsOnOthers(LinkSentence sentence) =>
        sentence.Mentions.FirstOrDefault() is { Body.IsElectorate: true } appellants && !AreMembers(appellants);

    // Null if the appeal goes to the members, or to somebody outside these rules.
    private NamedBody? InsiderHearing(LinkSentence appeal)
    {
        var named = appeal.Mentions.Where(one => one is { Body: not null, Sense: Sense.Name } && !one.Has("expulsion", "refusal")).ToList();
        var judge = (named.Find(one => one.Start > appeal.PlaceOf(Sign.Appeal)) ?? named.LastOrDefault())?.Body;
        return judge == _text.Board || judge is { IsChosen: true, IsElectorate: false } or { IsOnePerson: true, Name.Modifiers: [] }
            ? judge
            : null;
    }

    // A sentence that may hold the half of the power which was not found.
    private LinkSentence? OtherHalf(bool isExpulsionKnown)
    {
        if (isExpulsionKnown)
            return _text.Sentences.Find(sentence => sentence.Has(Sign.Joining));
        var mayAdmitAtWill = _text.Has(Sign.AtWill) && (_admissions.Count > 0 || _text.Has(Sign.Joining));
        return mayAdmitAtWill && _expulsions is []
            ? _text.Sentences.Find(sentence =>
                (sentence.Has(Sign.Expelling, isDenied: false) || sentence.Has(Sign.Appeal)) && !sentence.Has(Sign.Cause)
            )
            : null;
    }

    private IEnumerable<Row> RowsOf(VerbClause statement, string decision, bool isSure) =>
        statement.Actors.SelectMany(actor => _names.AtWill(actor, decision, _text.Members, isSure, statement.Sentence));
}
