using System.Globalization;

namespace Apparat.Game;

/// <summary>Tells every rise and fall of a round with its cause. Other quarrels are news once, and then only their offences are summed up.</summary>
internal sealed class RoundNewsWriter(GameProgress course, TraceEntry[] inResults)
{
    private readonly GameSetup _setup = course.Setup;
    private readonly TraceEntryWording _phrases = Phrases(course);
    private readonly HashSet<string> _quarrels = [];
    private readonly List<LosingSideOffence> _untold = [];

    public static BoardView[] Moments(GameProgress course, TraceEntry[] inResults) => new RoundNewsWriter(course, inResults).Tell();

    /// <summary>The sentences of a chronicle, with the story's names for documents and for people without a name.</summary>
    public static TraceEntryWording Phrases(GameProgress course) =>
        new(course.Setup.Story.Rename(course.Run.Trace(course.Run.Entries.Count)));

    private BoardView[] Tell()
    {
        var (positions, start) = (course.Positions, course.Latest[0]);
        var moments = new List<BoardView>();
        // Earlier rounds are read too, to know what is no longer new.
        foreach (var (before, after) in positions.Prepend(course.First).Zip(positions))
        {
            var news = In(new(before, after, course.Between(before, after))).ToList();
            if (after == start)
            {
                (moments, news) = ([], []);
                _untold.Clear();
            }
            moments.Add(
                after.AsMoment(
                    _setup,
                    [
                        .. news,
                        .. after != course.Now ? []
                        : _setup.IsScripted ? SayAppointments(start)
                        : SumUp(start),
                    ]
                )
            );
        }
        return [.. moments];
    }

    private IEnumerable<NewsItem> In(MonthTrace month)
    {
        var offences = LosingSideOffence
            .Between(course, month.Before, month.After)
            .Where(o => month.After.People[o.Person].HasSeat)
            .ToList();
        foreach (var turn in _setup.IsScripted ? SayNewSides(month) : [])
            yield return new(When(month.After), turn, true);
        foreach (var (index, entry) in month.Entries.Index())
        {
            if (entry.Kind != TraceKind.Voted)
            {
                if (SayEvent(entry, month) is { } text)
                    yield return new(
                        When(month.After),
                        Writing.Capital(text),
                        entry.Kind != TraceKind.Heard || !course.Rounds[^1].IsSkipped
                    );
                continue;
            }
            var (earned, isInResults) = (offences.FindAll(o => o.Vote == entry), inResults.Contains(entry));
            var isTold = IsNews(entry, month, earned) || isInResults;
            // A result names only the player's own offences.
            var later = earned.FindAll(o => isInResults ? !course.Chairs.Contains(o.Person) : !isTold);
            _untold.AddRange(later);
            if (isTold)
                yield return new(
                    When(month.After),
                    new VoteNarrator(course, _phrases, month, index).Tell(),
                    true,
                    Vote(month, index, [.. earned.Except(later)]),
                    isInResults
                );
        }
    }

    // The leaders whom the script sets against somebody new, with its reason.
    private IEnumerable<string> SayNewSides(MonthTrace month) =>
        from round in course.Rounds.Index()
        where round.Item.Positions.Skip(1).Contains(month.After)
        from reason in round.Item.Reasons
        let deed = reason.Key
        where reason.Value.Length > 0 && deed.Kind != InterventionKind.Moves && month.Before.Day < deed.From && deed.From <= month.After.Day
        where month.Before.Members[_setup.Decisive.Id].Any(member => member.Person == deed.Person)
        let earlier = course.Rounds.ElementAtOrDefault(round.Index - 1)?.Deeds ?? []
        where
            deed.Kind == InterventionKind.StaysNeutral
            || !earlier.Any(last => (last.Kind, last.Person, last.Other) == (deed.Kind, deed.Person, deed.Other))
        group _phrases.Name(deed.Person) by (deed.Kind, deed.Other, Why: reason.Value) into alike
        let side = SaySide(alike.Key.Kind, alike.Key.Other, alike.Count() == 1 ? "s" : "")
        where side is not null
        select $"{Writing.List(alike)} {side}. {alike.Key.Why}";

    private string? SaySide(InterventionKind kind, PersonId other, string ending) =>
        kind switch
        {
            InterventionKind.Opposes => $"turn{ending} against {_phrases.Name(other)}",
            InterventionKind.Supports => $"side{ending} with {_phrases.Name(other)}",
            InterventionKind.StaysNeutral => $"take{ending} no side",
            _ => null,
        };

    private bool IsNews(TraceEntry vote, MonthTrace month, List<LosingSideOffence> earned)
    {
        if (course.Chairs.Any(chair => ContenderDownfall.IsAttack(vote, _setup.Id(chair))))
            return true;
        if (_setup.IsScripted)
            return _setup.Scenario.Cast.Heads.Contains(vote.By) || !vote.Person.IsNone;
        if (vote.Move.Kind == MoveKind.Policy)
            return earned.Exists(o => vote.Value > 0 || o.Person == month.Before.MajorityIn(_setup.Decisive))
                && earned.Exists(o => LosingSideOffence.SideOf(_setup.Id(o.Person), vote) != 0)
                && _setup.Dilemmas.Reword(_phrases.Asks(vote), month.After.Day) == _phrases.Asks(vote)
                && _quarrels.Add($"{vote.Value > 0} {_phrases.Asks(vote)}");
        if (vote.Move.Kind != MoveKind.Removal)
            return month.StandingAfter(vote) is not null && _setup.PlaceOf(vote.Person) is not null;
        if (vote.Value > 0)
            return vote.Move.Struck.Any(person => Matters(person) || Falls(person));
        // A failed attack needs a third of the votes, or a sixth if it comes from the top.
        var isSerious = (Matters(vote.By) ? 5 : 2) * vote.Yes >= vote.No;
        return isSerious && Matters(vote.Person) && _quarrels.Add($"{vote.By} {vote.Person}");

        bool Matters(PersonId id) =>
            course.IsPlayer(id)
            || (_setup.PlaceOf(id) is { } person && month.Before.People[person] is { IsLeft: true } or { HasOffice: true });

        bool Falls(PersonId id) =>
            _setup.PlaceOf(id) is { } person
                ? ContenderDownfall.Is(month.Before.People[person], month.After.People[person])
                : _setup.IsAtTheTop(new(vote.Move.Object)) || month.Moves(id, _setup.Prize);
    }

    private string? SayEvent(TraceEntry entry, MonthTrace month) =>
        entry.Kind switch
        {
            TraceKind.Happened
                when !_setup.IsScripted
                    && _setup.PlaceOf(_setup.Scenario.Events[(int)entry.Value].Happening.Actor) is { } actor
                    && month.Before.People[actor].IsLeft
                    && !course.Chairs.Contains(actor) => _phrases.Line(entry).Text,
            TraceKind.Heard => SayHeard(entry, month),
            TraceKind.Renewed when _setup.Whole(entry.Organ) == _setup.Decisive.Id && entry.Value > 0 => SayElection(entry, month.After),
            TraceKind.Stood => SayStanding(entry, month),
            TraceKind.Placed => SayRise(entry, month),
            TraceKind.Left when _setup.Scenario.Cast.Heads.Contains(entry.Person) => SayLeaving(entry, month),
            _ => null,
        };

    private string? SayStanding(TraceEntry entry, MonthTrace month)
    {
        // Phrases must see every change, since it words the next one by the last.
        var text = _phrases.Line(entry).Text;
        return month.Entries.Exists(e => e is { Kind: TraceKind.Voted, Value: > 0 } && e.Move.Struck.Contains(entry.Person)) ? null
            : _setup.PlaceOf(entry.Person) is not null || _setup.Scenario.Cast.Founders.Contains(entry.Person) ? text
            : !_setup.IsScripted && month.Moves(entry.Person, _setup.Prize) ? $"{text} A seat {GameSetup.Among(_setup.Prize)} comes free."
            : null;
    }

    private string? SayRise(TraceEntry entry, MonthTrace month)
    {
        if (entry.Organ != _setup.Office?.Id && _setup.PlaceOf(entry.Person) is null)
            return null;
        var (text, body) = (_phrases.Line(entry with { By = PersonId.None }).Text, _setup.Scenario.Charter[entry.Organ]);
        if (_setup.PlaceOf(entry.Person) is { } person)
            return !Changes(entry, month) ? null
                : month.After.People[person].IsLeft || body.Id != _setup.Office?.Id ? text
                : $"{text} The office brings no seat {GameSetup.Among(_setup.Prize)}, which is filled separately.";
        // One nameless holder of the office after another is no news.
        var last = course
            .Run.Entries.Take(month.After.Entries)
            .LastOrDefault(e => e.Kind == TraceKind.Left && e.Organ == entry.Organ, entry);
        if (_phrases.Name(last.Person) == _phrases.Name(entry.Person))
            return null;
        if (_setup.PlaceOf(last.Person) is null)
            return month.Has(TraceKind.Renewed, entry.Organ)
                ? $"The office is up for election, and {_phrases.Name(last.Person)} is not chosen again. {Writing.Capital(text)}"
                : $"{_phrases.Name(last.Person)} has left the office. {Writing.Capital(text)}";
        return body is { Closed: true, Pool: [var pool] }
            ? $"{text} The rules let only members of {_setup.Scenario.Charter[pool].NameInText} stand."
            : text;
    }

    private string? SayLeaving(TraceEntry entry, MonthTrace month) =>
        !Changes(entry, month)
        || month.Entries.Exists(e => e.Kind == TraceKind.Stood ? e.Person == entry.Person : ContenderDownfall.Unseats(e, entry))
            ? null
        : month.Has(TraceKind.Renewed, entry.Organ)
            ? $"{_phrases.Name(entry.Person)} is not re-elected, and loses the {(_phrases.IsPost(entry.Organ) ? $"office of {_setup.Scenario.Charter[entry.Organ].Name}" : $"seat in {_phrases.The(entry.Organ, start: false)}")}."
        : _phrases.Line(entry).Text;

    // Whether a seat that is taken or left makes a difference to the board.
    private bool Changes(TraceEntry entry, MonthTrace month) =>
        _setup.Whole(entry.Organ) == _setup.Prize.Id
            ? month.Moves(entry.Person, _setup.Prize)
            : _setup.PlaceOf(entry.Person) is { } person
                && (
                    entry.Organ == _setup.Office?.Id
                        ? month.Before.People[person].HasOffice != month.After.People[person].HasOffice
                        : _setup.Whole(entry.Organ) == _setup.Decisive.Id && month.Moves(entry.Person, _setup.Decisive)
                );

    private string? SayHeard(TraceEntry hearing, MonthTrace month)
    {
        var document = _setup.Scenario.Documents[(int)hearing.Value];
        var widest = document.Audiences[^1];
        var text = $"{_phrases.The(hearing.Organ)} {_phrases.Verb(hearing.Organ, "hears", "hear")} {_setup.Story.Called(document.Name)}.";
        if (hearing.Organ == widest)
            return _phrases.IsLeak(hearing, course.Run.Entries)
                ? $"{_setup.Story.Called(document.Name)} leaks, and reaches those from whom it was kept."
                : text;
        return hearing.Organ != _setup.Decisive.Id ? null
            : month.Has(TraceKind.Heard, widest) || _setup.IsScripted ? null
            : $"{text} {_phrases.The(widest)} {_phrases.Verb(widest, "does", "do")} not hear it.";
    }

    private string SayElection(TraceEntry renewal, GameSnapshot after)
    {
        var votes = after[_setup.Decisive];
        var leader = _setup.People.MaxBy(person => votes[person]);
        return $"An election brings {Writing.Count((int)renewal.Value, "new member")} into {_setup.Decisive.NameInText}. {_setup.Name(leader)}'s side has {votes[leader]} of its {votes.Sum()} votes.";
    }

    // The quiet work of an office-holder whom nobody plays.
    private IEnumerable<NewsItem> SayAppointments(GameSnapshot start)
    {
        var (body, now) = (_setup.Board[^1], course.Now);
        if (
            now.OfficeHolder is { } holder
            && !course.Chairs.Contains(holder)
            && now[body][holder] - start[body][holder] >= Math.Max(2, now[body].Sum() / 16)
        )
            yield return new(
                When(now),
                $"Meanwhile {_setup.Name(holder)}'s side has grown from {start[body][holder]} to {now[body][holder]} {GameSetup.Among(body)}.",
                true
            );
    }

    // What the board shows and no single item has told.
    private IEnumerable<NewsItem> SumUp(GameSnapshot start)
    {
        var offences =
            from offence in _untold
            where course.Now.People[offence.Person].HasSeat
            group offence by $"{(offence.Vote.Value > 0 ? "resisting a" : "backing a failed")} motion {VoteNarrator.Asks(course, _phrases, offence.Vote)}" into alike
            select $"for {alike.Key} ({Count(alike)})";
        if (Writing.List(offences) is { Length: > 0 } list)
            yield return new(When(course.Now), $"Since {DateText.MonthOf(start.Day)} offences have also gone on record {list}.", true);
        foreach (var person in _setup.People)
        {
            var subject = course.Now.People[person].HasSeat ? $"{_setup.Name(person)}'s side has" : "the board counts";
            if (Writing.List(_setup.Board.Select(body => SaySwing(start, body, person)).OfType<string>()) is { Length: > 0 } swings)
                yield return new(When(course.Now), $"Since {DateText.MonthOf(start.Day)} {subject} {swings}.", course.Rounds[^1].IsSkipped);
        }
    }

    // A change of two seats or more, and of an eighth of the body. Loyalty leaves no line in the trace, so members are compared.
    private string? SaySwing(GameSnapshot start, Organ body, int person)
    {
        var (now, gain, isOut) = (
            course.Now.Members[body.Id],
            course.Now[body][person] - start[body][person],
            !course.Now.People[person].HasSeat
        );
        if (Math.Abs(gain) < Math.Max(2, now.Length / 8))
            return null;
        var stayed = start.Members[body.Id].Join(now, m => m.Person, m => m.Person, (was, then) => (Was: was, Now: then)).ToList();
        var converts = stayed.Count(m => m.Now.Of == person) - stayed.Count(m => m.Was.Of == person);
        var faded = stayed.Count(m => m.Was.Of != person && m.Now.Of == person && m.Now.Loyalty < m.Was.Loyalty);
        var how =
            isOut && gain > 0 && 2 * faded > gain ? "because ties to other leaders faded"
            : 2 * converts * gain > gain * gain ? "changes of loyalty"
            : gain > 0 ? "newcomers"
            : "departures";
        return isOut
            ? $"{Math.Abs(gain)} {(gain > 0 ? "more" : "fewer")} sympathisers of the absent {_setup.Name(person)} {GameSetup.Among(body)} (mainly {how})"
            : $"{(gain > 0 ? "won" : "lost")} {Math.Abs(gain)} seats {GameSetup.Among(body)} (mainly {how})";
    }

    private string Count(IEnumerable<LosingSideOffence> offences) =>
        string.Join(", ", offences.GroupBy(o => o.Person).Select(own => $"{_setup.Name(own.Key)} {own.Sum(o => o.Count)}"));

    private string When(GameSnapshot position) =>
        position.Day.ToString(_setup.IsScripted || course.Rounds[^1].IsSkipped ? "MMM yyyy" : "MMM", CultureInfo.InvariantCulture);

    private VoteView Vote(MonthTrace month, int index, List<LosingSideOffence> earned)
    {
        var vote = month.Entries[index];
        var offence = earned.Count == 0 ? "" : $". New offences for backing the losing side: {Count(earned)}";
        var result =
            $"{(vote.Value > 0 ? "Passed" : "Failed")}, {vote.Yes} to {vote.No}{(vote.Value <= 0 && vote.Yes > vote.No ? $" ({vote.Needed} needed)" : "")}";
        var seated = month.AtTheTimeOf(vote, _setup.Decisive).Members[_setup.Decisive.Id].Select(member => member.Person);
        var gone = month.Entries.Take(index).Where(e => e.Kind == TraceKind.Left).Select(e => e.Person);
        var silent = seated.Intersect(_setup.Scenario.Cast.Heads).Except(gone).Except(vote.Roll!.Lines.Select(line => line.Voter)).ToList();
        var abstained =
            _setup.IsScripted && vote.Organ == _setup.Decisive.Id && silent.Count > 0
                ? $". {Writing.List(silent.Select(_phrases.Name))} did not vote"
                : "";
        return new(
            month.Before.Entries + index,
            $"{result}, in {_setup.Scenario.Charter[vote.Organ].NameInText}{abstained}{offence}",
            vote.Yes,
            vote.No,
            On(1),
            On(-1),
            Piles(line => line.Yes),
            Piles(line => line.No)
        );

        int[] Piles(Func<RollLine, int> votes)
        {
            var members = month
                .AtTheTimeOf(vote, _setup.Decisive)
                .Members.Values.Concat(month.After.Members.Values)
                .SelectMany(body => body);
            var (sides, piles) = (members.ToLookup(member => member.Person, member => member.Of), new int[_setup.People.Length + 1]);
            foreach (var line in vote.Roll!.Lines)
                piles[sides[line.Voter].FirstOrDefault() ?? _setup.People.Length] += votes(line);
            return piles;
        }

        int[] On(int side) => [.. _setup.People.Where(person => LosingSideOffence.SideOf(_setup.Id(person), vote) == side)];
    }
}

/// <summary>The trace between two positions that follow each other.</summary>
internal sealed record MonthTrace(GameSnapshot Before, GameSnapshot After, List<TraceEntry> Entries)
{
    /// <summary>The members of a body as they sat for a vote. An election may have come first in the same month.</summary>
    public GameSnapshot AtTheTimeOf(TraceEntry vote, Organ body) =>
        Entries.TakeWhile(e => e != vote).Any(e => e.Kind == TraceKind.Renewed && e.Organ == body.Id) ? After : Before;

    public bool Has(TraceKind kind, OrganId body) => Entries.Exists(e => e.Kind == kind && e.Organ == body);

    /// <summary>Whether a person enters or leaves a body.</summary>
    public bool Moves(PersonId person, Organ body) =>
        Before.Members[body.Id].Any(m => m.Person == person) != After.Members[body.Id].Any(m => m.Person == person);

    /// <summary>The membership status that a vote gave its target; null if it gave none.</summary>
    public Standing? StandingAfter(TraceEntry vote) =>
        Entries
            .Where(e => vote.Value > 0 && e.Kind == TraceKind.Stood && e.Person == vote.Person)
            .Select(e => (Standing?)(int)e.Value)
            .LastOrDefault();
}
