namespace Apparat.Sentences;

/// <summary>Finds who alone puts up candidates, and who may bar them at will.</summary>
internal sealed class BallotReader
{
    private readonly ResolvedText _text;
    private readonly RowNames _names;
    private readonly SizeReader _sizes;
    private readonly List<VerbClause> _nominations;
    private readonly List<VerbClause> _vetting;

    // Whether the members have a way onto the ballot, and a sentence that says that there is only one way.
    private readonly bool _isOpen;
    private readonly LinkSentence? _closing;

    public BallotReader(ResolvedText text, RowNames names, SizeReader sizes)
    {
        (_text, _names, _sizes) = (text, names, sizes);
        (_nominations, _vetting) = (text.Statements.FindAll(IsNomination), text.Statements.FindAll(IsVetting));
        var onOtherWays = text.Sentences.Where(IsOnOtherWay).ToLookup(sentence => sentence.Has(Sign.OpenBallot, isDenied: true));
        _isOpen =
            _nominations.Exists(one => one.IsByElectorate) || onOtherWays[false].Any(sentence => !sentence.Words.Has("unless", "only"));
        _closing = onOtherWays[true].FirstOrDefault() ?? text.Sentences.Find(IsGate);
    }

    public IEnumerable<Row> Read()
    {
        List<Row> rows = [.. _nominations.SelectMany(AsSoleNomination), .. _vetting.SelectMany(AsVetting)];
        return rows is [] && (UnreadGate() ?? _text.Sentences.Find(IsUnreadVeto)) is { } sentence
            ? [_names.Unread(_text.Board, LinkKind.Vets, sentence)]
            : rows;
    }

    private bool IsCandidate(Mention who, LinkSentence sentence) =>
        who.Sense == Sense.Candidate
        && (
            !who.MayBeNoPerson
            || IsOnElection(sentence)
            || (
                !sentence.Has(Sign.Expelling)
                && _text.WithNext(sentence).Append(_text.Before(sentence)).Any(near => near?.Has(Sign.Standing) == true)
            )
        );

    private static bool IsOnElection(LinkSentence sentence) =>
        sentence.Has(Sign.Standing) || sentence.Has(Sign.Election) || sentence.Words.Has("vote", "voted", "voter", "seat");

    private bool IsOnCandidates(VerbClause statement) => statement.Patients.Exists(who => IsCandidate(who, statement.Sentence));

    private bool IsOnCandidates(LinkSentence sentence) =>
        sentence.Has(Sign.Standing) || sentence.Mentions.Any(one => IsCandidate(one, sentence));

    private bool IsNomination(VerbClause statement) =>
        statement.Act switch
        {
            _ when statement.IsDenied || !statement.Actors.Any() || statement.Has(Sign.Stopgap) => false,
            _ when statement.Patients.Exists(who => who.MayBeNoPerson) && statement.IsByElectorate => statement.Act == VerbMeaning.Nominate
                && IsOnElection(statement.Sentence),
            VerbMeaning.Nominate => statement.Verb == "nominate"
                || statement.Sentence.Has(Sign.Standing)
                || statement.Patients.Exists(who => who.Sense == Sense.Candidate),
            VerbMeaning.Choose => IsOnCandidates(statement) && statement is { IsByElectorate: false, Verb: not "elect" },
            _ => false,
        };

    private bool IsGate(LinkSentence sentence) =>
        IsOnCandidates(sentence) && sentence.Has(Sign.Sole) && !sentence.Has(Sign.Cause) && !sentence.Has(Sign.Eligibility);

    // Signatures and petitions serve other ends too.
    private bool IsOnOtherWay(LinkSentence sentence)
    {
        var isPlain = sentence.Words.Has("write-in", "self-nominate", "self-nomination");
        var goesOn =
            _text.Before(sentence) is { } before
            && IsOnCandidates(before)
            && !sentence.Mentions.Any(one => one.IsVenue)
            && !sentence.Words.Has("signature");
        return sentence.Has(Sign.OpenBallot) && (isPlain || goesOn || IsOnCandidates(sentence));
    }

    private bool IsVetting(VerbClause statement)
    {
        if (
            statement is not { Act: VerbMeaning.Bar or VerbMeaning.Approve or VerbMeaning.Remove, IsDenied: false }
            || statement.Sentence.Has(Sign.Hearsay)
        )
            return false;
        if (IsOnCandidates(statement))
            return statement.Act != VerbMeaning.Remove || statement.Sentence.Has(Sign.Standing);

        // "To stand you need her approval. She can turn down anyone."
        var isOnAnybody = statement.Patients.TrueForAll(who => who is { Body: null or { IsElectorate: true } } or { Pronoun: not null });
        var isOnStanding = statement.Sentence.Has(Sign.Standing) || _text.Before(statement.Sentence)?.Has(Sign.Standing) == true;
        return isOnAnybody
            && (statement.Act == VerbMeaning.Remove ? statement.Has(Sign.Standing) : isOnStanding && !statement.Sentence.Has(Sign.Joining));
    }

    private IEnumerable<Row> AsSoleNomination(VerbClause nomination)
    {
        // That a committee must nominate does not say that nobody else may.
        var isOnlyDuty =
            !nomination.IsPassive
            && nomination.Sentence.Words.Has("must")
            && !nomination.Sentence.Has(Sign.Exclusive)
            && !nomination.Sentence.Words.Has("all", "every")
            && nomination.Sentence.Statements is [_];
        return !_isOpen && !isOnlyDuty && (nomination.Sentence.Has(Sign.Sole) ? nomination.Sentence : _closing) is { } gate
            ? RowsOf(nomination, RuleIds.Nominate, Likelihood.Yes, gate)
            : [];
    }

    // An approval that nobody needs is only a recommendation.
    private IEnumerable<Row> AsVetting(VerbClause vetting)
    {
        var isNeeded = vetting.Act != VerbMeaning.Approve || vetting.Sentence.Has(Sign.Sole) || _text.SaysAtWill(vetting);
        return isNeeded ? RowsOf(vetting, RuleIds.Vet, _text.IsAtWill(vetting), vetting.Sentence) : [];
    }

    private LinkSentence? UnreadGate()
    {
        var binding = _nominations.FindAll(one => one is { IsByElectorate: false, Verb: not ("recommend" or "suggest") });

        // One sentence seems to open the ballot, and another to close it.
        if (_isOpen)
            return binding
                .Where(gate => !_nominations.Exists(other => Overrides(other, gate)))
                .Select(one => one.Sentence)
                .FirstOrDefault(sentence => sentence.Has(Sign.Exclusive) && !sentence.Has(Sign.OpenBallot));
        return (_vetting is [] ? _closing : null) ?? binding.Find(one => !one.IsOptional)?.Sentence;
    }

    // "Despite anything else in these rules, any member may also nominate", unless that is for some other office.
    private bool Overrides(VerbClause nomination, VerbClause gate)
    {
        var offices = nomination.After("for").Bodies().ToList() is [_, ..] named
            ? named
            : nomination.Patients.Where(who => who.Sense == Sense.Candidate).Bodies().ToList();
        return nomination.IsByElectorate
            && nomination.Sentence.Words.Has("despite", "notwithstanding")
            && (offices is [] || offices.Intersect(BodiesAtStake(gate)).Any());
    }

    private bool IsUnreadVeto(LinkSentence sentence)
    {
        var isRuledOut = sentence.Has(Sign.Cause) || sentence.Statements.Exists(one => one is { IsDenied: true, IsPower: true });
        return sentence.Has(Sign.Standing) && sentence.Has(Sign.AtWill) && !isRuledOut;
    }

    private IEnumerable<Row> RowsOf(VerbClause statement, string decision, Likelihood isAtWill, LinkSentence gate) =>
        from actor in isAtWill == Likelihood.No ? [] : statement.Actors
        where !actor.IsElectorate
        from body in BodiesAtStake(statement)
        from row in _names
            .AtWill(actor, decision, body, isSure: isAtWill == Likelihood.Yes, statement.Sentence, gate)
            .LimitedBy(statement, _sizes.Of(body))
        select row;

    // Without a name, candidates are for what the members elect.
    private List<NamedBody> BodiesAtStake(VerbClause statement)
    {
        var mentions = statement
            .Patients.Where(who => who.Pronoun is null)
            .Concat(statement.Sentence.Statements.SelectMany(one => one.After("for")));
        if (
            mentions.Bodies().Where(body => body == _text.Board || body is { IsChosen: true, IsElectorate: false }).ToList()
            is [_, ..] named
        )
            return named;
        var elected = _text.Choices.Where(choice => choice.By.IsElectorate).Select(choice => choice.Of).ToList();
        return elected is [var first, ..] && !elected.Contains(_text.Board) ? [first] : [_text.Board];
    }
}
