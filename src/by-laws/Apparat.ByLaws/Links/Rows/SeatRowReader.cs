using Apparat.ByLaws.Words;
using Apparat.Reviewing.Asking;

namespace Apparat.ByLaws.Links;

/// <summary>Puts together all that a text says on who fills the seats of each body.</summary>
internal sealed class SeatRowReader
{
    // Somebody who fills fewer seats than this hardly fills a whole board.
    private const int FewestOfBoard = 3;

    private readonly ResolvedText _text;
    private readonly RowNames _names;
    private readonly SizeReader _sizes;
    private readonly ILookup<NamedBody, Choice> _choices;
    private readonly ILookup<NamedBody, Choice> _parts;
    private readonly ILookup<int, Statement> _approvals;

    public SeatRowReader(ResolvedText text, RowNames names, SizeReader sizes)
    {
        (_text, _names, _sizes) = (text, names, sizes);
        _choices = text.Choices.Where(IsOrdinary).ToLookup(choice => choice.Of);
        _parts = text.Statements.Where(statement => statement.IsAsserted).SelectMany(PartsIn).ToLookup(part => part.Of);
        _approvals = text
            .Statements.Where(statement => statement is { Act: Act.Approve, IsDenied: false })
            .ToLookup(statement => statement.Sentence.Index);
    }

    public IEnumerable<Row> Of(NamedBody body)
    {
        // A few seats that end with an event are no first period, unless the text says what follows it.
        var opening = _choices[body]
            .FirstOrDefault(choice =>
                choice.IsOfFirstPeriod
                && body == _text.Board
                && (choice.Patient.Share is not { Seats: > 0 } || _choices[body].Any(later => later.Sentence.Has(Sign.Afterwards)))
            );
        var first = _choices[body]
            .Where(choice =>
                opening is not null
                && (
                    choice.IsOfFirstPeriod
                    || (choice.Sentence == opening.Sentence && choice.Sentence.PlaceOf(Sign.Afterwards, 0, choice.Statement.End) is null)
                )
            )
            .ToList();
        if (opening is not null && RowOf(body, first) is var seats)
            yield return new FirstPeriodRow(seats, opening.Period) { Sources = seats.Sources };
        if (UsualChoices(body).Except(first).ToList() is [_, ..] usual)
            yield return RowOf(body, usual);
    }

    // "The Congress consists of the regional secretaries": whoever holds them holds it.
    private static IEnumerable<Choice> PartsIn(Statement statement) =>
        from whole in statement.Act switch
        {
            Act.Consist or Act.Is => statement.Subjects,
            Act.Form => statement.Objects,
            _ => [],
        }
        from part in statement.Act == Act.Form ? statement.Subjects : statement.Objects
        where
            whole is { Body: not null, Share: null }
            && part.Body is { IsSomebody: true }
            && part.Body != whole.Body
            && (statement.Act != Act.Is || !whole.Body.IsOnePerson && part.IsPlural)
        let isReversed = statement.Act == Act.Is && part.SaysMembers && part.IsDefinite && part.Body!.IsElectorate
        select isReversed ? new Choice(statement, whole, part) : new Choice(statement, part, whole);

    private bool IsOrdinary(Choice choice) =>
        !choice.IsRefill
        && !choice.Statement.Has(Sign.NoVote)
        && !(
            choice.Statement.Verb is "hire" or "employ" or "engage" or "recruit"
            && choice.Of == _text.Board
            && choice.Patient.Has("a", "an")
        )
        && (_text.IsBrief || (!choice.Statement.IsDescription && !IsForCommittee(choice) && IsNamed(choice.By)));

    private static bool IsNamed(NamedBody body) =>
        body.Head.Is(WordClass.Somebody | WordClass.Organisation)
        || (body.Name is { HasCapitals: true, IsDefinite: true } && body.Head != "incorporator");

    // "The Board may create committees and appoint directors to them."
    private bool IsForCommittee(Choice choice) =>
        choice.Of == _text.Board
        && !choice.By.IsElectorate
        && choice.Sentence.Mentions.Any(one =>
            one.Start < choice.Patient.Start && one != choice.Agent && one.Body != _text.Board && one.Has("committee", "subcommittee")
        );

    private IEnumerable<Choice> UsualChoices(NamedBody body)
    {
        var own = _choices[body].ToList();
        if (body == _text.Members)
            return own.Where(choice =>
                    _text.IsBrief && choice.Patient.Has("voting", "the") && !choice.By.IsElectorate && !choice.Patient.Has("new")
                )
                .Concat(
                    _parts[body]
                        .Where(part =>
                            AreTheMembers(part)
                            || (
                                part.Statement.Act == Act.Consist && part.Statement.Objects is [_] && _text.IsBrief && !part.By.IsElectorate
                            )
                        )
                );
        var parts = _parts[body]
            .Where(part =>
                !part.By.IsElectorate || (part.Agent.Share is null && body.Head.Is(WordClass.Assembly)) || part.Agent.Has("all", "every")
            );
        if (_text.IsBrief && own.TrueForAll(choice => choice.Patient.Share is { Seats: > 0 }))
            own.AddRange(parts.Where(part => own.TrueForAll(choice => choice.Patient != part.Agent)));
        // People whom the leaders appoint in one sentence may sit on the board by another.
        else if (body == _text.Board)
            own.AddRange(
                parts.Where(part =>
                    part.Statement.Act != Act.Is
                    && part.By is { IsMany: true, Head: not "officer" }
                    && _choices[part.By].Any(choice => !choice.By.IsElectorate)
                )
            );

        // Many rules only say who elects "the officers".
        var officers = _text.Find("officers") is { } all && (body.Head.Is(WordClass.Office) || body == _text.Board) ? _choices[all] : [];
        return own.TrueForAll(choice => !_text.IsBrief && choice.Statement.Act != Act.Choose)
            ? own.Concat(officers.Where(choice => choice.By != body && (body != _text.Board || choice.By.IsElectorate)).Take(1))
            : own;
    }

    // "The directors are the only members", but not "the voting members shall be the Board and one from each college".
    private bool AreTheMembers(Choice part) =>
        part.By == _text.Board
        && part.Statement is { Objects: [_], Subjects: [_], Verb: not "include" }
        && part.Patient is { Name: null } or { Name.Modifiers: [] }
        && part.Patient.IsDefinite
        && part.Agent.IsDefinite
        && part.Patient.IsPlural;

    private SeatRow RowOf(NamedBody body, List<Choice> choices)
    {
        var groups = choices.GroupBy(choice => _names.IdOf(choice.By), (_, own) => GroupOf([.. own])).ToList();
        if (body == _text.Board && _parts[body].FirstOrDefault(part => part.Agent.Has("appointed") && !part.By.IsChosen) is { } unexplained)
            groups.Add(new(SeatChooser.Unknown, SeatCountQualifier.Some) { Source = _names.Cite(unexplained.Sentence) });
        if (groups is [var only])
            groups = IsAll(only, body, choices)
                ? [only with { Amount = SeatCountQualifier.Rest, Seats = 0 }]
                : [only, new(SeatChooser.Unknown, SeatCountQualifier.Rest)];

        // Two sentences that each give all seats to somebody leave the numbers open.
        if (groups.Count(group => group.Amount == SeatCountQualifier.Rest) > 1)
            groups = groups.ConvertAll(group =>
                group.Amount == SeatCountQualifier.Rest ? group with { Amount = SeatCountQualifier.Some } : group
            );
        return new(_names.IdOf(body), [.. groups])
        {
            Sources = [.. groups.Select(group => group.Source).OfType<Excerpt>().Distinct()],
            Certainty = Certainty.Sure,
            IsDraft = true,
        };
    }

    private bool IsAll(SeatGroup only, NamedBody body, List<Choice> choices)
    {
        if (
            choices[0].Statement is { Act: Act.Consist, Objects.Count: > 1 }
            || (choices[0].Statement.Act != Act.Choose && !_text.IsBrief && body == _text.Board)
        )
            return false;
        if (!only.IsCounted)
            return only.Amount is SeatCountQualifier.Rest or SeatCountQualifier.Most
                || !choices.Exists(choice => choice.Patient.Share is not null || choice.Statement.IsOptional);

        // Elections are often counted by the year.
        if (
            choices.Exists(choice =>
                choice.Patient.Sense == Sense.Successor
                || choice.Sentence.Words.Has("year", "annually", "annual")
                || (!_text.IsBrief && choice.By.IsElectorate)
            )
            && choices[0].Statement.Verb == "elect"
        )
            return true;
        return _sizes.Of(body) is var (size, _)
            ? only.Seats >= size.Seats
            : body != _text.Board
                || (only.Seats >= FewestOfBoard && !choices.Exists(choice => choice.Patient.IsPartOf || choice.Statement.IsOptional));
    }

    // Several sentences often speak of the same seats, so in whole by-laws only those of one sentence or list add up.
    private SeatGroup GroupOf(List<Choice> choices)
    {
        var shares = choices.ConvertAll(choice => (Choice: choice, Share: ShareOf(choice)));
        var (main, share) = shares
            .OrderByDescending(one => one.Share.Amount is SeatCountQualifier.Rest or SeatCountQualifier.Most)
            .ThenByDescending(one => one.Share.Seats)
            .First();
        var added = shares
            .Where(one =>
                one.Choice != main
                && (_text.IsBrief || one.Choice.Sentence.Text.Split(':')[0] == main.Sentence.Text.Split(':')[0])
                && one.Choice.Patient != main.Patient
            )
            .Sum(one => one.Share.Seats);
        return new(_names.ChooserOf(main.By), share.Amount, share.Seats > 0 ? share.Seats + added : 0)
        {
            Source = _names.Cite(main.Sentence),
            Consent = ConsentTo(main) is { } body ? _names.ChooserOf(body) : null,
            Verb =
                main.Statement.Act != Act.Choose ? "form"
                : main.Statement.Verb is "elect" or "appoint" or "hire" or "pick" or "name" or "select" ? main.Statement.Verb
                : "choose",
        };
    }

    private Headcount ShareOf(Choice choice)
    {
        var (agent, seats) = (choice.Agent, choice.Statement.Act == Act.Choose ? choice.Patient : choice.Agent);
        var isOneEach =
            choice.Statement.Act == Act.Choose
            && (agent.Has("each", "every") || (choice.Statement.Agents is [_] && choice.By.IsMany && choice.Statement.SaysEach));
        var isClass =
            choice.Of == _text.Board
            && seats.Name is { Modifiers: [_, ..] } name
            && name.Head.Is(WordClass.Sitter)
            && name.Key != choice.Of.Name.Key;
        var isOnePerson =
            seats.Body!.IsOnePerson
            || (seats.Has("a", "an", "another") && (seats.IsSeats || seats.Sense == Sense.Seats) && !choice.By.IsElectorate);
        return isOneEach || (choice.Of.IsOnePerson && seats.Share is not { Seats: > 1 }) ? new(SeatCountQualifier.Rest)
            : (seats.Share ?? (isClass ? _sizes.OfClass(seats.Name!) : null)) is { } stated ? stated
            : isOnePerson ? new(SeatCountQualifier.Exactly, 1)
            : new(isClass ? SeatCountQualifier.Some : SeatCountQualifier.Rest);
    }

    private NamedBody? ConsentTo(Choice choice) =>
        _approvals[choice.Sentence.Index]
            .Concat(
                _text.IsBrief
                    ? _approvals[choice.Sentence.Index + 1]
                        .Where(next => !next.Sentence.Has(Sign.Standing) && !next.Sentence.Has(Sign.Joining))
                    : []
            )
            .Where(approval =>
                approval.Patients.TrueForAll(what =>
                    what.Body == choice.Of
                    || what.Pronoun is not null
                    || what.Sense == Sense.Anybody
                    || what.Has("appointment", "choice", "selection", "pick", "result")
                )
            )
            .SelectMany(approval => approval.Actors)
            .FirstOrDefault(body => body != choice.By);
}
