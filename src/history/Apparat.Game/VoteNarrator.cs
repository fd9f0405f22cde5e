namespace Apparat.Game;

/// <summary>Tells the vote at one place in a month's trace, after the facts of the run that led up to it.</summary>
internal sealed class VoteNarrator(GameProgress course, TraceEntryWording phrases, MonthTrace month, int index)
{
    private readonly GameSetup _setup = course.Setup;
    private readonly TraceEntry _vote = month.Entries[index];

    private string Target => phrases.Name(_vote.Person);

    /// <summary>Policy moves in steps, so a line that was endorsed in this game can be taken further.</summary>
    public static string Asks(GameProgress course, TraceEntryWording phrases, TraceEntry vote)
    {
        var (asks, earlier) = (phrases.Asks(vote), course.Run.Entries.Skip(course.First.Entries).TakeWhile(e => e.Turn != vote.Turn));
        var last = earlier.LastOrDefault(e => e is { Value: > 0, Move.Kind: MoveKind.Policy } && e.Move.Object == vote.Move.Object);
        var words = course.Setup.Dilemmas.Reword(asks, course.Setup.Scenario.Calendar.FirstDayOf(vote.Turn));
        return vote.Value <= 0 && phrases.Asks(last) == asks ? $"{words} more strongly than before" : words;
    }

    public string Tell()
    {
        var call =
            TraceEntryWording.IsResignation(_vote)
                ? $"{Target} offers to resign {_setup.From(new(_vote.Move.Object))}. There is a vote to accept the offer."
            : _setup.Scenario.Cast.Heads.Contains(_vote.By) ? $"{phrases.Name(_vote.By)} calls a vote {Asks(course, phrases, _vote)}."
            : _vote is { By.IsNone: true, Move.Kind: MoveKind.Removal }
            && month.Entries.FindAll(e => e.Kind == TraceKind.Heard) is [var heard, ..]
                ? $"{_setup.Story.Called(_setup.Scenario.Documents[(int)heard.Value].Name)} forces a vote {phrases.Asks(_vote)}. No leader proposes it."
            : $"There is a vote {Asks(course, phrases, _vote)}.{(_vote.Move.Kind == MoveKind.Removal ? " No leader proposes it." : "")}";
        return string.Join(
            ' ',
            new[] { _setup.IsScripted ? SayScriptedCause() : SayCause(), call, SayRevolt(), SayOfficeLost() }
                .OfType<string>()
                .Except([""])
                .Select(Writing.Capital)
        );
    }

    private string? SayScriptedCause() =>
        course
            .Rounds.SelectMany(round => round.Reasons)
            .Where(reason => reason.Key.Kind is InterventionKind.Moves or InterventionKind.Proposes)
            .Where(reason => (reason.Key.Person, reason.Key.Other) == (_vote.By, _vote.Person))
            .FirstOrDefault(reason => course.ResultOf(reason.Key).First == DayOf(_vote))
            .Value;

    private string? SayCause() =>
        (_vote.Move.Kind, month.StandingAfter(_vote)) switch
        {
            (MoveKind.Removal, _) when !_vote.By.IsNone => $"{SayAlliance()} {SayRecord() ?? SayDefeat() ?? SayFear()}".Trim(),
            (MoveKind.Other, Standing.Exiled) =>
                $"{Target} was expelled, and has not recanted. Exile cuts a leader off from any supporters.",
            (MoveKind.Other, Standing.Member) => $"{Target} has recanted, and asks to come back.",
            _ => null,
        };

    private string? SayAlliance()
    {
        var latest = Earlier(TraceKind.Allied).FirstOrDefault();
        // A common enemy makes no pact with a player, who has been told who said yes.
        var bloc = Earlier(TraceKind.Allied)
            .TakeWhile(e => e.Turn == latest.Turn)
            .Select(e => e.By)
            .Reverse()
            .Where(id => !id.IsNone && !course.IsPlayer(id) && month.Before.Members[_setup.Decisive.Id].Any(m => m.Person == id))
            .ToList();
        var (named, isBacked) =
            _vote.Person == latest.Person
                ? (bloc, bloc.Exists(id => id == _vote.By || LosingSideOffence.SideOf(id, _vote) > 0))
                : ([.. _vote.Move.Struck.Intersect(bloc)], LosingSideOffence.SideOf(latest.Person, _vote) > 0);
        var verb = named.Count == 1 ? "opposes" : "oppose";
        return isBacked && named.Count > 0 ? $"{Writing.List(named.Select(phrases.Name))} {verb} {phrases.Name(latest.Person)}." : null;
    }

    private string? SayRecord() =>
        _setup.PlaceOf(_vote.Person) is { } p
        && month.Before.People[p] is { Offences: > 0 } state
        && state.Offences == month.After.People[p].Offences
            ? $"{Target} has {LosingSideOffence.OnRecord(state)}."
            : null;

    // The board has no offences for the lesser leaders, nor those of this month. A vote on a person shows the sides best.
    private string? SayDefeat() =>
        Earlier(TraceKind.Voted)
            .TakeWhile(e => DayOf(e) >= DayOf(_vote).AddYears(-2))
            .Where(e =>
                LosingSideOffence.IsTrial(e)
                && !e.Move.Struck.Contains(_vote.Person)
                && LosingSideOffence.SideOf(_vote.Person, e) == (e.Value > 0 ? -1 : 1)
            )
            .OrderBy(e => e.Move.Kind == MoveKind.Policy)
            .Select(e =>
                $"In {DateText.MonthOf(DayOf(e))} {Target} {(e.Value > 0 ? "resisted a" : "backed a failed")} motion {(e.Move.Kind == MoveKind.Policy ? "on policy" : Asks(course, phrases, e))}."
            )
            .FirstOrDefault();

    private string? SayFear() =>
        _setup.PlaceOf(_vote.By) is { } mover && !course.IsPlayer(_vote.By) && month.Before.People[mover].Fears == _vote.Person
            ? $"Of the remaining rivals, {phrases.Name(_vote.By)} sees {Target} as the main threat."
            : null;

    // The board shows a majority that may be soft, so its defeat needs a word.
    private string? SayRevolt()
    {
        var (body, winners) = (_vote.Organ == _setup.Prize.Id ? _setup.Prize : _setup.Decisive, _vote.Value > 0 ? 1 : -1);
        var then = month.AtTheTimeOf(_vote, body);
        if (then.MajorityIn(_setup.Decisive) is not { } ruler || LosingSideOffence.SideOf(_setup.Id(ruler), _vote) != -winners)
            return null;
        var own = then.Members[body.Id].Where(m => m.Of == ruler).Select(m => m.Person).ToList();
        var gone = _vote.Roll!.Lines.Count(line => own.Contains(line.Voter) && (winners > 0 ? line.Yes : line.No) > 0);
        var firm = _setup.IsScripted ? "" : $" ({then.Firm(body)[ruler]} firm)";
        return $"{_setup.Name(ruler)}'s side has {Writing.Count(own.Count, "vote")} {GameSetup.Among(body)}{firm}{(gone == 0 ? "" : $", and loses {gone} of them on this question")}.";
    }

    private string? SayOfficeLost() =>
        month.Before.OfficeHolder is { } holder
        && month.After.OfficeHolder != holder
        && _vote.Move.Object != _setup.Office!.Id.Index
        && month.Entries.Exists(e => e.Kind == TraceKind.Left && e.Organ == _setup.Office.Id && ContenderDownfall.Unseats(_vote, e))
            ? $"The office of {_setup.Office.Name} goes with the seat."
            : null;

    private DateOnly DayOf(TraceEntry entry) => _setup.Scenario.Calendar.FirstDayOf(entry.Turn);

    // The latest first.
    private IEnumerable<TraceEntry> Earlier(TraceKind kind) =>
        course.Run.Entries.Take(month.Before.Entries + index).Where(e => e.Kind == kind).Reverse();
}
