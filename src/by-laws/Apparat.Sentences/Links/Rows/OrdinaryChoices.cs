namespace Apparat.Sentences;

/// <summary>Picks out the statements by which the voting seats of each body are ordinarily filled.</summary>
internal sealed class OrdinaryChoices
{
    private readonly ResolvedText _text;
    private readonly ILookup<NamedBody, Choice> _choices;
    private readonly ILookup<NamedBody, Choice> _parts;
    private readonly ILookup<NamedBody, Choice> _overruling;

    public OrdinaryChoices(ResolvedText text)
    {
        _text = text;
        _overruling = text.Choices.Where(PrevailsAlways).ToLookup(choice => choice.Of);
        _choices = text.Choices.Where(IsOrdinary).ToLookup(choice => choice.Of);
        _parts = text.Statements.Where(statement => statement.IsAsserted).SelectMany(PartsIn).ToLookup(part => part.Of);
    }

    /// <summary>People who are listed as "appointed" members of the board, although nobody is said to appoint them.</summary>
    public Choice? UnexplainedPart => _parts[_text.Board].FirstOrDefault(part => part.Agent.Has("appointed") && !part.By.IsChosen);

    /// <summary>Those for the board's first period, the one that states it first; mostly none.</summary>
    public List<Choice> OfFirstPeriod()
    {
        // A few seats that end with an event are no first period, unless the text says what follows it.
        var all = _choices[_text.Board].ToList();
        var hasSequel = all.Exists(choice => choice.Sentence.Has(Sign.Afterwards));
        if (all.Find(choice => choice.IsOfFirstPeriod && (hasSequel || !choice.IsCounted)) is not { } opening)
            return [];
        var beside = all.Where(choice =>
            choice.Sentence == opening.Sentence && choice.Sentence.PlaceOf(Sign.Afterwards, 0, choice.Statement.End) is null
        );
        return [.. all.Where(choice => choice.IsOfFirstPeriod).Union(beside)];
    }

    /// <summary>Those for the seats of a body that another sentence has set aside.</summary>
    public IEnumerable<Choice> Overruled(NamedBody body) =>
        _overruling.Contains(body) ? _text.Choices.Where(choice => choice.Of == body && IsOverruled(choice)) : [];

    public List<Choice> Of(NamedBody body)
    {
        if (body == _text.Members)
            return [.. _choices[body].Where(AppointsTheMembers), .. _parts[body].Where(AreTheMembers)];
        List<Choice> own = [.. _choices[body], .. PartsOf(body)];
        if (own.Exists(choice => choice is { Statement.Verb: "elect", Agent.IsVenue: false, Patient: { Share: null, IsPlural: true } }))
            own.RemoveAll(choice => choice.OnlyNamesOccasion);
        return own is [] ? [.. AsOfficers(body).Take(1)] : own;
    }

    // "The Congress consists of the regional secretaries": whoever chooses the secretaries chooses the Congress.
    private static IEnumerable<Choice> PartsIn(VerbClause statement)
    {
        var (wholes, parts) = statement.Act switch
        {
            VerbMeaning.Consist => (statement.Subjects, [.. statement.Objects, .. CountedAfter(statement)]),
            VerbMeaning.Form => (statement.Objects, statement.Subjects),
            VerbMeaning.Is when statement.Objects is [{ SaysMembers: true, IsDefinite: true, Body.IsElectorate: true }] => (
                statement.Objects,
                statement.Subjects
            ),
            VerbMeaning.Is => (
                statement.Subjects.FindAll(whole => whole.Body is { IsOnePerson: false }),
                statement.Objects.FindAll(part => part.IsPlural || (statement.Objects.Count > 2 && part.Body?.IsOnePerson == true))
            ),
            _ => ([], []),
        };
        return from whole in wholes
            where whole is { Body: not null, Share: null }
            from part in parts
            where part.Body is { IsSomebody: true } && part.Body != whole.Body
            select new Choice(statement, part, whole);
    }

    // The parser takes the last part of "six deans and nine professors elected by the faculty" for the subject of a new statement.
    private static IEnumerable<Mention> CountedAfter(VerbClause list) =>
        list
            .Sentence.Statements.Where(next => next is { Act: VerbMeaning.Choose, IsPassive: true } && next.Start > list.Start)
            .SelectMany(next => next.Subjects)
            .Where(people => people.Share is { Seats: > 0 } && list.Objects.Exists(part => part.Share is { Seats: > 0 }))
            .Except(list.Objects);

    private bool IsOrdinary(Choice choice)
    {
        var hiresStaff =
            choice.Statement.Verb is "hire" or "employ" or "engage" or "recruit"
            && choice.Of == _text.Board
            && choice.Patient.Has("a", "an");
        return !(
            choice.IsRefill
            || choice.GivesTask
            || hiresStaff
            || IsOverruled(choice)
            || choice.Statement.Has(Sign.NoVote)
            || IsForCommittee(choice)
            || IsOnlyWithoutMembers(choice)
        );
    }

    // Unless another sentence says that there are none.
    private bool IsOnlyWithoutMembers(Choice choice) =>
        !choice.By.IsElectorate
        && Choice.IsForLackOfMembers(choice.Sentence)
        && !_text.Sentences.Exists(other => other.Has(Sign.NoMembers) && !Choice.IsForLackOfMembers(other));

    // "Despite anything else in these rules, they shall be elected by the members": for all seats, and with no condition.
    private static bool PrevailsAlways(Choice choice) =>
        choice.Sentence.Words.Has("despite", "notwithstanding")
        && choice.Sentence.Words.Has("anything")
        && choice is { Patient: { Share: null, IsPartOf: false }, Statement.IsOptional: false }
        && !choice.Sentence.Words.Any(word => word.Symbol.Is(WordClass.Condition));

    // "..., and not chosen by the Chair."
    private bool IsOverruled(Choice choice) =>
        _overruling[choice.Of]
            .Where(later => later.Sentence != choice.Sentence)
            .SelectMany(later => later.Sentence.Statements)
            .Any(denial =>
                denial is { Act: VerbMeaning.Choose, IsDenied: true }
                && denial.Actors.Contains(choice.By)
                && denial.Patients.TrueForAll(who => who.Body == choice.Of)
            );

    // "The Board may create committees and appoint directors to them."
    private bool IsForCommittee(Choice choice)
    {
        var committees = choice.Sentence.Mentions.Where(one =>
            one.Body != choice.By && one.Body != _text.Board && one.Has("committee", "subcommittee")
        );
        return choice.Of == _text.Members
            ? committees.Any() || choice.Sentence.Heading.Contains("committee", StringComparison.OrdinalIgnoreCase)
            : choice.Of == _text.Board && !choice.By.IsElectorate && committees.Any(one => one.Start < choice.Patient.Start);
    }

    // To elect "new members" is only to admit them.
    private bool AppointsTheMembers(Choice choice)
    {
        var patient = choice.Patient;
        var areAll = patient.IsPlural && (patient.Has("new") ? IsTheOnlyWayIn(choice) : patient.IsDefinite || patient.Has("voting"));
        return areAll && !choice.By.IsElectorate;
    }

    // "The trustees appoint new members", but not "two new members", or "new members to a working group".
    private bool IsTheOnlyWayIn(Choice choice) =>
        choice is { Statement.Verb: "appoint", Patient.Share: null } && choice.Statement.After("to") is [] && !_text.Has(Sign.OpenDoor);

    // "The directors are the only members", but not "the voting members shall be the Board and one from each college".
    private bool AreTheMembers(Choice part)
    {
        if (part.Statement is not { Objects: [_], Subjects: [_], Verb: not "include" } || part.By.IsElectorate)
            return false;
        var areAll = part.Patient is { IsDefinite: true, IsPlural: true, Name: null or { Modifiers: [] } } && part.Agent.IsDefinite;
        return (areAll && part.By == _text.Board) || part.Statement.Act is VerbMeaning.Consist or VerbMeaning.Form;
    }

    private IEnumerable<Choice> PartsOf(NamedBody body)
    {
        // "Seven members" says how many sit there, and not that the members do.
        var parts = _parts[body]
            .Where(part =>
                !part.By.IsElectorate || part.Agent.Has("all", "every") || (part.Agent.Share is null && body.Head.Is(WordClass.Assembly))
            );
        if (_choices[body].All(choice => choice.IsCounted))
            return parts.ExceptBy(_choices[body].Select(choice => choice.Patient), part => part.Agent);

        // People whom the leaders appoint in one sentence may sit on the board by another.
        return from part in body == _text.Board ? parts : []
            where part is { Statement.Act: not VerbMeaning.Is, By: { IsMany: true, Head: not "officer" } }
            where _choices[part.By].Any(choice => !choice.By.IsElectorate)
            select part;
    }

    // Many rules only say who elects "the officers".
    private IEnumerable<Choice> AsOfficers(NamedBody body)
    {
        var choices = _text.Find("officers") is { } officers ? _choices[officers] : [];
        return body == _text.Board
            ? choices.Where(choice => choice.By.IsElectorate)
            : choices.Where(choice => body.Head.Is(WordClass.Office) && choice.By != body);
    }
}
