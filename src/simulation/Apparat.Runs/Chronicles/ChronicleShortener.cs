namespace Apparat.Runs;

/// <summary>
/// Shortens a chronicle. It omits consequences of events already listed, and sums up routine seat changes by year.
/// Offices, the contested body and faction leaders are always listed.
/// </summary>
internal sealed class ChronicleShortener
{
    private const int MonthsToSettle = 3;
    private const int MonthsToFight = 24;

    private readonly Trace _trace;
    private readonly TraceEntryWording _phrases;
    private readonly ReasonWording _reasons;
    private readonly AsideWording _asides;
    private readonly CareerWording _careers;
    private readonly Scenario _scenario;
    private readonly OrganId? _title;
    private readonly HashSet<PersonId> _heads;
    private readonly OrganId? _prize;
    private readonly ILookup<Turn, TraceEntry> _alliancesByTurn;
    private readonly ImmutableArray<ChronicleLine>.Builder _lines = ImmutableArray.CreateBuilder<ChronicleLine>();
    private readonly SortedDictionary<int, List<PersonId>> _routine = [];
    private readonly HashSet<(PersonId Member, PersonId Target)> _enmities = [];
    private readonly HashSet<(PersonId One, PersonId Other)> _friendships = [];
    private readonly Dictionary<(PersonId Member, PersonId Target), Reason> _whyAgainst = [];
    private readonly HashSet<bool> _backings = [];
    private readonly HashSet<NamedAlliance> _formed = [];
    private readonly HashSet<NamedAlliance> _ended = [];
    private (PersonId Target, List<PersonId> Members) _alliance = (PersonId.None, []);
    private MonthOfTrace _month = new([]);
    private int _toldBefore;

    public ChronicleShortener(Trace trace, TraceEntryWording phrases)
    {
        (_trace, _phrases, _scenario) = (trace, phrases, trace.Scenario);
        (_reasons, _careers, _title) = (new(trace, phrases), new(trace, phrases), Chronicle.TitleIn(trace));
        _asides = new(trace, phrases, _reasons);
        _heads = [.. _scenario.Cast.Heads];
        _alliancesByTurn = trace.Entries.Where(e => e.Kind == TraceKind.Allied).ToLookup(e => e.Turn);
        // Where the prize is the body that decides, its seats are as routine as others.
        _prize = _scenario.Question is { } q && q.Prize != q.DecisiveBody ? q.Prize : null;
        phrases.NumbersTheUnnamed = !HasTiers;
    }

    /// <summary>Whether to leave out who spoke on a motion, passing allies, referendums that change nothing, and the lesser seats of an office.</summary>
    public bool IsBrief { get; init; }

    public NamedAlliance[] Alliances { get; init; } = [];

    private bool HasTiers => _prize is not null && !_scenario.Cast.Branches.IsEmpty;

    /// <summary>The lines of the history.</summary>
    public ImmutableArray<ChronicleLine> Lines()
    {
        int? year = null;
        var months = _trace.Entries.ToLookup(e => e.Turn);
        var asides = _trace.Asides.ToLookup(aside => (aside.Turn, aside.Place));
        foreach (var turn in months.Select(month => month.Key).Union(_trace.Asides.Select(aside => aside.Turn)).Order())
        {
            var now = _scenario.Calendar.FirstDayOf(turn).Year;
            if (year is { } before && before != now)
                SumUp(before);
            year = now;
            TraceEntry[] entries = [.. months[turn]];
            _month = new(entries);
            SilenceConsequences();
            for (var i = 0; i <= entries.Length; i++)
            {
                _lines.AddRange(asides[(turn, _toldBefore + i)].Select(_asides.Line).OfType<ChronicleLine>().Select(WithEndOfAlliance));
                if (i < entries.Length)
                    Tell(i);
            }
            _toldBefore += entries.Length;
        }
        if (year is { } last)
            SumUp(last);
        return _lines.ToImmutable();
    }

    private void Tell(int i)
    {
        var (entries, silent) = (_month.Entries, _month.Silent);
        var e = entries[i];
        var sizes =
            e.Kind == TraceKind.Resized && !silent[i] ? _phrases.Sizes([.. All(i, k => entries[k].Kind == TraceKind.Resized)]) : null;
        _phrases.Career = HasTiers && !silent[i] && (e.Kind == TraceKind.Voted || IsTold(e)) ? person => _careers.Before(person, e) : null;
        // The sentence is made in any case: some of them keep count.
        var line = _phrases.Line(e);
        if (sizes is null && silent[i])
            return;
        if (e.Kind != TraceKind.Left || IsTold(e))
            line = line with { Reason = _reasons.Of(_toldBefore + i) };
        switch (e.Kind)
        {
            case TraceKind.Met:
                Add(line, _phrases.Meets(e, entries.Where(s => s.Kind == TraceKind.Sent && s.Organ == e.Organ)));
                break;
            case TraceKind.Resized:
                Add(line, sizes!);
                break;
            case TraceKind.Allied:
                Alliance(i, line);
                break;
            case TraceKind.Renewed when !IsMain(e.Organ) || (HasTiers && e.Organ == _prize && Newcomers(i).Count > 0):
                break;
            case TraceKind.Renewed:
                Renewal(i, line);
                break;
            case TraceKind.Placed when CareerWording.IsRealAppointment(_scenario, e):
                Add(line with { Reason = null }, _phrases.Takes(line.Person!, [e.Organ], e.By, branch: Branch([e])));
                break;
            case TraceKind.Placed or TraceKind.Left when IsTold(e):
                Person(i, line);
                break;
            case TraceKind.Placed when IsMain(e.Organ):
                (_routine.TryGetValue(e.Organ.Index, out var hands) ? hands : _routine[e.Organ.Index] = []).Add(e.By);
                break;
            case TraceKind.Placed or TraceKind.Left:
                break;
            case TraceKind.Voted:
                Vote(i, line);
                break;
            case TraceKind.Policed:
            case TraceKind.Stood when TraceEntryWording.IsByPolice(e):
                Police(i, line);
                break;
            case TraceKind.Happened:
                Event(i, line);
                break;
            case TraceKind.Appended when IsBrief && i > 0 && entries[i - 1] is { Kind: TraceKind.Happened, Value: var dated }:
                Add(
                    line with
                    {
                        Event = _scenario.Events[(int)dated],
                    },
                    $"{_phrases.Happens(_scenario.Events[(int)dated])} It asks to remove {line.Person} as {line.Organ}."
                );
                break;
            default:
                _lines.Add(line);
                break;
        }
    }

    // An alliance is over once some of its members are condemned, and the others are not.
    private ChronicleLine WithEndOfAlliance(ChronicleLine line)
    {
        if (line.Aside is not FactionCharge { Members: var condemned })
            return line;
        var split = _formed
            .Except(_ended)
            .FirstOrDefault(one => one.Members.Any(condemned.Contains) && !one.Members.All(condemned.Contains));
        if (split is null)
            return line;
        _ended.Add(split);
        return line with { Text = $"{line.Text} That ends {split.Name}.", IsBreak = true };
    }

    private void Add(ChronicleLine line, string text) => _lines.Add(line with { Text = Writing.Capital(text) });

    // This month's lines of the same kind, which now count as listed.
    private List<TraceEntry> All(int from, Func<int, bool> like)
    {
        var all = new List<TraceEntry>();
        for (var k = from; k < _month.Entries.Length; k++)
        {
            if (_month.Silent[k] || !like(k))
                continue;
            all.Add(_month.Entries[k]);
            _month.Silent[k] = true;
        }
        return all;
    }

    private void Vote(int i, ChronicleLine line)
    {
        var vote = _month.Entries[i];
        var sequel = _month
            .Entries.Skip(i + 1)
            .TakeWhile(e => e.Kind is TraceKind.Vetoed or TraceKind.Referendum or TraceKind.Left or TraceKind.Stood)
            .ToList();
        var effects = sequel.FindAll(e => e.Kind is TraceKind.Left or TraceKind.Stood && vote.Move.Struck.Contains(e.Person));
        var repeals = sequel.FindAll(e => e is { Kind: TraceKind.Referendum, Value: 0 });
        var lost = effects.Where(e => e.Kind == TraceKind.Left);
        line = line with
        {
            Seats = [.. lost.Select(e => e.Organ)],
            ChangesStanding = effects.Exists(e => e.Kind == TraceKind.Stood),
            IsOverturned = repeals.Count > 0,
        };
        if (!IsBrief)
        {
            Add(line, line.Text + _phrases.Camps(vote));
            return;
        }
        // The mover matters only in a trial of strength, and a pension is one.
        var isTrial = vote.Move.Kind != MoveKind.Other || vote.Why?.Causes.Any(cause => cause.Kind == CauseKind.Age) == true;
        var told = _phrases.InBrief(isTrial ? vote : vote with { By = PersonId.None });
        if (vote.Value == 0 && KeptBack(vote) is var (document, widest))
            told = told.Replace(
                _phrases.Asks(vote),
                $"to keep {document.Name} from {_phrases.The(widest, start: false)}",
                StringComparison.Ordinal
            );
        if (
            lost.Take(1).ToList() is [var post]
            && vote.Second.IsNone
            && post.Organ.Index == vote.Move.Object
            && Branch([post]) is { } branch
        )
            told = told.Replace($"from {_phrases.The(post.Organ, start: false)}", $"as boss of {branch}", StringComparison.Ordinal);
        if (Dropped(vote) is [_, ..] allies)
            told = told.Insert(_phrases.Name(vote.By).Length, $" breaks with {_phrases.Names(allies)}, and");
        NoteComrades(vote);
        var shared = HarmsAll(vote) ? line with { Reason = "it criticises them all" } : line;
        Add(
            shared,
            told
                + (vote.Value > 0 && KeptBack(vote) is var (_, unaware) ? $" {_phrases.The(unaware)} will not hear it." : "")
                + Backers(vote, line)
                + string.Concat(PostsLost(i, sequel.Count).Select(post => $" {post}"))
                + string.Concat(repeals.Select(_phrases.Overturns))
        );
    }

    // The posts that go with the seats which a vote has taken. They now count as listed.
    private IEnumerable<string> PostsLost(int vote, int effects)
    {
        var entries = _month.Entries;
        var lost = All(vote, k =>
            k <= vote + effects
            && entries[vote].Value > 0
            && entries[vote].Move.Struck.Contains(entries[k].Person)
            && entries[k].Kind == TraceKind.Left
            && (_phrases.IsPost(entries[k].Organ) || _scenario.Charter[entries[k].Organ].LeadsBranches)
        );
        return lost.GroupBy(
            e => e.Person,
            (person, posts) => _phrases.Leaves(_phrases.Name(person), [.. posts.Select(e => e.Organ)], Branch(posts))
        );
    }

    private string? Branch(IEnumerable<TraceEntry> seats) =>
        seats
            .Where(e => _scenario.Charter[e.Organ].LeadsBranches)
            .Select(e => CareerWording.Place(_scenario.Cast, (int)e.Value))
            .FirstOrDefault();

    // The document that a motion would have read to a few, and the body that would then not hear it.
    private (HarmfulPaper Document, OrganId Widest)? KeptBack(TraceEntry vote) =>
        vote is { Asks.Parts: var parts }
        && parts.Select(part => part.What).OfType<DocumentId>().ToList() is [var id]
        && parts.Select(part => part.What).OfType<OrganId>().ToList() is [var audience]
        && _scenario.Documents[id.Index] is var document
        && audience != document.Audiences[^1]
            ? (document, document.Audiences[^1])
            : null;

    // The mover's allies whom a motion strikes, if this is their first quarrel.
    private List<PersonId> Dropped(TraceEntry vote) =>
        vote.Move.Kind == MoveKind.Removal && HasTiers
            ? [.. vote.Move.Struck.Where(victim => _friendships.Contains((vote.By, victim)) && !HaveQuarrelled(vote.By, victim, vote))]
            : [];

    private bool HaveQuarrelled(PersonId one, PersonId other, TraceEntry before) =>
        _enmities.Contains((one, other))
        || _enmities.Contains((other, one))
        || _trace
            .Entries.TakeWhile(e => e != before)
            .Any(e => ReasonWording.IsAttack(e, one, other) || ReasonWording.IsAttack(e, other, one));

    // Leaders who have unseated somebody together count as allies.
    private void NoteComrades(TraceEntry vote)
    {
        if (vote is not { Move.Kind: MoveKind.Removal, Value: > 0, By.IsNone: false })
            return;
        List<PersonId> side = [vote.By, .. _phrases.Leaders(vote, votedYes: true)];
        _friendships.UnionWith(side.SelectMany(_ => side, (one, other) => (one, other)));
    }

    // Why enemies vote together to keep a document back.
    private bool HarmsAll(TraceEntry vote) =>
        vote.Value > 0
        && (vote.Asks?.Parts ?? [])
            .Select(part => part.What)
            .OfType<DocumentId>()
            .Any(id => !_scenario.Cast.Contenders.Except(_scenario.Documents[id.Index].Harms.Select(harm => harm.Person)).Any());

    // Who stands by the holder when a document is at issue, and who helps a mover to unseat a leader, the first time with the holder and the first time without.
    private string Backers(TraceEntry vote, ChronicleLine line)
    {
        var (yes, no) = (_phrases.Leaders(vote, votedYes: true), _phrases.Leaders(vote, votedYes: false));
        if (HarmsAll(vote))
            return no.Count == 0 ? " All the leaders agree." : $" All the leaders agree but {_phrases.Names(no)}.";
        if (vote is { Move.Kind: MoveKind.Removal, By.IsNone: true })
            return no.Count == 0 ? "" : $" {_phrases.Names(no)} {(no.Count == 1 ? "stands" : "stand")} by {line.Person}.";
        var isAtTheTop = HasTiers && line.Seats.Any(seat => seat == _prize || seat == _scenario.Question!.Office);
        if (
            vote.Move.Kind != MoveKind.Removal
            || !isAtTheTop
            || yes.Count == 0
            || !_backings.Add(vote.By == _scenario.Question!.Holder || yes.Contains(_scenario.Question.Holder))
        )
            return "";
        return $" {_phrases.Names(yes)} {(yes.Count == 1 ? "votes" : "vote")} {(_phrases.IsNamed(vote.By) ? $"with {line.By}" : "for it")}.";
    }

    // One page does not call a real person the client of a leader when only the lot has made them so.
    private bool IsNamed(PersonId person, PersonId patron) =>
        person.Index < _scenario.Cast.People.Length
        && (!IsBrief || patron.IsNone || _scenario.Cast.Ties.Any(tie => (tie.From, tie.To) == (person, patron)));

    // What a person gains or loses in one month is one sentence, and so are the clients whom one leader brings into the prize.
    private void Person(int i, ChronicleLine line)
    {
        var entries = _month.Entries;
        var (e, again) = (entries[i], _month.IsBack(i));
        var seats = All(i, k =>
            entries[k].Kind == e.Kind
            && entries[k].Person == e.Person
            && entries[k].By == e.By
            && IsTold(entries[k])
            && _month.IsBack(k) == again
        );
        var organs = seats.ConvertAll(x => x.Organ);
        var branch = Branch(seats);
        line = line with { Seats = [.. organs] };
        if (IsBrief && organs.Exists(_phrases.IsPost))
            organs.RemoveAll(o => !_phrases.IsPost(o) && !IsMain(o));
        if (e.Kind == TraceKind.Left)
        {
            Add(line, _phrases.Leaves(_phrases.Name(e.Person), organs, branch));
            return;
        }
        if (entries.Take(i).Any(x => (x.Kind, x.Person) == (TraceKind.HandedOn, e.Person) && organs.Contains(x.Organ)))
        {
            var client = Called([e], e.By)[0] is { } called ? $", {called}" : "";
            AddPlacing(line, $"{line.By} leaves {_phrases.Seat(organs.Find(_phrases.IsPost))} to a follower{client}.", e);
            return;
        }
        // The credit for an election goes to the largest following among the votes, which in brief would read as an appointment.
        var by =
            e.By != e.Person && organs.Exists(IsMain) && !(IsBrief && organs.Exists(o => _scenario.Charter[o].IsOffice))
                ? e.By
                : PersonId.None;
        var beside = HasTiers && !again && IsNewToPrize(e) ? All(i, k => IsNewToPrize(entries[k]) && entries[k].By == e.By) : [];
        if (beside.Count > 0 || (HasTiers && IsNewToPrize(e) && organs.Count == 1 && !again))
            Add(line, _phrases.Enter(Called([e, .. beside], by), e.Organ, by));
        else
            AddPlacing(
                line,
                _phrases.Takes(HasTiers ? Called([e], PersonId.None)[0] ?? line.Person! : line.Person!, organs, by, again, branch),
                e
            );

        bool IsNewToPrize(TraceEntry x) =>
            x.Kind == TraceKind.Placed && x.Organ == _prize && !_phrases.IsPost(x.Organ) && !_heads.Contains(x.Person);
    }

    // Of several people without a name, the first is called by their career.
    private List<string?> Called(List<TraceEntry> placed, PersonId patron)
    {
        var first = placed.FindIndex(e => !IsNamed(e.Person, patron) && _careers.Before(e) is not null);
        return
        [
            .. placed.Select(
                (e, k) =>
                    IsNamed(e.Person, patron) ? _phrases.Name(e.Person)
                    : k == first ? _careers.Before(e)
                    : null
            ),
        ];
    }

    private void AddPlacing(ChronicleLine line, string text, TraceEntry placed)
    {
        var votes = HasTiers && _title is { } title && line.Seats.Contains(title) ? _asides.TitleAndVotes(placed.Person, placed.Turn) : "";
        Add(line with { IsAboutTitle = votes.Length > 0 }, text + votes);
    }

    // An event is told with the seats that it fills or empties.
    private void Event(int i, ChronicleLine line)
    {
        var dated = _scenario.Events[(int)_month.Entries[i].Value];
        var next = _month.Entries.ElementAtOrDefault(i + 1);
        line = line with { Event = dated };
        if (
            Effects(_month.Entries, i).Where(e => e.Kind == TraceKind.Placed && e.Organ == dated.Happening.Fills).ToList()
            is [var placed, ..]
        )
            AddPlacing(line with { Seats = [placed.Organ] }, line.Text, placed);
        else
            _lines.Add(line with { IsMinor = next.Kind == TraceKind.Heard || (next.Kind == TraceKind.Left && !IsMain(next.Organ)) });
    }

    // The police deal with several people at once.
    private void Police(int i, ChronicleLine line)
    {
        var e = _month.Entries[i];
        var people = All(i, k => (_month.Entries[k].Kind, _month.Entries[k].Clause) == (e.Kind, e.Clause)).ConvertAll(one => one.Person);
        var (text, shared) =
            e.Kind == TraceKind.Policed
                ? (_phrases.Silence(people, e.Organ), "they were condemned as a faction")
                : (_phrases.Exile(people), "they have not recanted");
        Add(people.Count > 1 && line.Reason is not null ? line with { Reason = shared } : line, text);
    }

    private static IEnumerable<TraceEntry> Effects(TraceEntry[] entries, int happened) =>
        entries.Skip(happened + 1).TakeWhile(e => e.Kind is TraceKind.Placed or TraceKind.Left && e.Clause == default);

    // Only what is new: another target, or more allies.
    private void Alliance(int i, ChronicleLine line)
    {
        var (target, turn) = (_month.Entries[i].Person, _month.Entries[i].Turn);
        var allied = All(i, k => _month.Entries[k].Kind == TraceKind.Allied && _month.Entries[k].Person == target);
        foreach (var joined in allied.Where(e => e.Why is not null))
            _whyAgainst[(joined.By, target)] = joined.Why!;
        var members = allied.Select(e => e.By).Where(m => !m.IsNone && (!IsBrief || Stays(m, target, line.Day))).ToList();
        var staying = target == _alliance.Target ? members.FindAll(_alliance.Members.Contains) : [];
        List<PersonId> joining = [.. members.Except(staying)];
        var enemies = members.FindAll(member => _enmities.Add((member, target)));
        _friendships.UnionWith(members.SelectMany(_ => members, (one, other) => (one, other)));
        _alliance = members.Count > 0 ? (target, members) : _alliance;
        var reasons = (joining.Count > 0 ? joining : members).Where(m => _whyAgainst.ContainsKey((m, target))).ToList();
        line = line with
        {
            Kind = "summary",
            Act = null,
            By = null,
            IsNewFront = enemies.Count > 0,
            IsMinor = !joining.Exists(member => !HasFallen(member, _toldBefore + i) && ComesToBlows(member, target, turn)),
            IsBreak = enemies.Exists(enemy => _friendships.Contains((enemy, target))),
            Reason = reasons.Count == 0 ? null : _reasons.OfSides(reasons.ConvertAll(m => (m, _whyAgainst[(m, target)])), target, turn),
        };
        // A name fits only while no other named group stands in the same alliance.
        var groups = Alliances.Where(a => a.Target == target && a.Members.Any(members.Contains)).ToList();
        if (
            groups is [var named]
            && named.From <= line.Day
            && line.Day <= named.Until
            && named.Members.All(members.Contains)
            && _formed.Add(named)
        )
            Add(line with { IsNewFront = true, IsBreak = true, IsMinor = false }, _phrases.Form(named, members));
        else if (joining.Count > 0 && _formed.Except(_ended).FirstOrDefault(IsSplit) is { } split && _ended.Add(split))
            Add(
                line with
                {
                    IsNewFront = true,
                    IsBreak = true,
                    IsMinor = false,
                },
                $"{_phrases.Stand(joining, staying, target)} That ends {split.Name}."
            );
        else if (joining.Count > 0)
            Add(line, _phrases.Stand(joining, staying, target));

        bool IsSplit(NamedAlliance alliance) => alliance.Members.Contains(target) && joining.Exists(alliance.Members.Contains);
    }

    private bool HasFallen(PersonId leader, int place) =>
        _trace
            .Entries.Take(place)
            .LastOrDefault(e => e.Person == leader && e.Organ == _prize && e.Kind is TraceKind.Placed or TraceKind.Left)
            .Kind == TraceKind.Left;

    // Whether one of the two goes on to move against the other, or to back such a motion, and a seat is at stake.
    private bool ComesToBlows(PersonId member, PersonId target, Turn from) =>
        _trace.Entries.Any(e =>
            e.Turn.Index >= from.Index
            && e.Turn.Index <= _scenario.Calendar.After(from, MonthsToFight).Index
            && e.Move.Position == 0
            && (ReasonWording.IsAttack(e, member, target) || ReasonWording.IsAttack(e, target, member))
        );

    private bool Stays(PersonId member, PersonId target, DateOnly from) =>
        _alliancesByTurn
            .Last(turn => _scenario.Calendar.FirstDayOf(turn.Key) <= from.AddMonths(MonthsToSettle))
            .Any(e => e.Person == target && e.By == member);

    private void Renewal(int i, ChronicleLine line)
    {
        var e = _month.Entries[i];
        var hands = Newcomers(i);
        // The new holder is named in another line, so this one only says who elected them.
        if (hands.Count > 0 && _phrases.IsPost(e.Organ) && TraceEntryWording.ElectorsOf(e) is null)
            return;
        if (hands.Count > 0)
        {
            Add(line, _phrases.Renews(e with { Value = hands.Count }, OwedTo(hands)));
            return;
        }
        var electors = TraceEntryWording.ElectorsOf(e);
        var kept = Enumerable
            .Range(i, _month.Entries.Length - i)
            .Where(k =>
                _month.Entries[k].Kind == TraceKind.Renewed
                && IsMain(_month.Entries[k].Organ)
                && TraceEntryWording.ElectorsOf(_month.Entries[k]) == electors
                && (electors is not null || k == i)
                && (_month.Entries[k].Yes == 0) == (e.Yes == 0)
                && Newcomers(k).Count == 0
            )
            .ToList();
        foreach (var k in kept)
            _month.Silent[k] = true;
        Add(line, _phrases.Keeps(kept.ConvertAll(k => _month.Entries[k].Organ), e));
    }

    private List<PersonId> Newcomers(int renewed)
    {
        var entries = _month.Entries;
        return
        [
            .. Enumerable
                .Range(0, renewed)
                .Where(k => entries[k].Kind == TraceKind.Placed && entries[k].Organ == entries[renewed].Organ && !_month.IsBack(k))
                .Select(k => entries[k].By),
        ];
    }

    // Some entries only carry out what another has told.
    private void SilenceConsequences()
    {
        var (entries, silent) = (_month.Entries, _month.Silent);
        var renewed = entries.Where(e => e.Kind == TraceKind.Renewed).Select(e => e.Organ).ToHashSet();
        for (var i = 0; i < entries.Length; i++)
        {
            var e = entries[i];
            var before = i > 0 ? entries[i - 1] : default;
            var byEvent = i > 0 && before.Kind == TraceKind.Happened;
            var byVote = i > 0 && before is { Kind: TraceKind.Voted or TraceKind.Referendum, Value: > 0 };
            silent[i] = e.Kind switch
            {
                TraceKind.Sent or TraceKind.HandedOn => true,
                TraceKind.Referendum => IsBrief,
                TraceKind.Happened when _scenario.Events[(int)e.Value].Happening is IStandingChange change => entries.ElementAtOrDefault(
                    i + 1
                )
                    is not { Kind: TraceKind.Stood } next
                    || next.Person != change.Person,
                TraceKind.Happened when _scenario.Events[(int)e.Value].Happening.Actor is { IsNone: false } actor => !_phrases.CanAct(
                    actor
                ),
                TraceKind.Happened when _scenario.Events[(int)e.Value].Happening.Fills is { } filled => !Effects(entries, i)
                    .Any(effect => effect.Kind == TraceKind.Placed && effect.Organ == filled),
                TraceKind.Happened => _scenario.Events[(int)e.Value].Happening is ISizeChange or { Completes: not null },
                TraceKind.Stood => byEvent || _month.CarriesOutMotion(i),
                TraceKind.Heard or TraceKind.Steered => byEvent || byVote,
                TraceKind.Resized => byVote || (HasTiers && renewed.Contains(e.Organ)) || !(IsMain(e.Organ) || e.Value == 0),
                TraceKind.Left => (byEvent && !silent[i - 1])
                    || MovesUp(entries, i)
                    || _month.IsGone(i)
                    || _month.IsVotedOut(i)
                    || _month.IsBack(i)
                    || Renewal(e),
                TraceKind.Placed when CareerWording.IsRealAppointment(_scenario, e) => false,
                TraceKind.Placed when e.Clause == default && _month.IsFilledByEvent(i, _scenario) => true,
                TraceKind.Placed => (_month.IsBack(i) && !_month.IsBackFromVote(i)) || Renewal(e),
                _ => false,
            };
        }

        // Of a renewal only heads, posts and the prize are told one by one.
        bool Renewal(TraceEntry e) =>
            renewed.Contains(e.Organ) && !_heads.Contains(e.Person) && !_phrases.IsPost(e.Organ) && e.Organ != _prize;
    }

    // A seat that is given up for a higher one.
    private bool MovesUp(TraceEntry[] entries, int i) =>
        i + 1 < entries.Length
        && entries[i + 1] is { Kind: TraceKind.Placed } next
        && next.Person == entries[i].Person
        && !IsMain(entries[i].Organ);

    private bool IsTold(TraceEntry e) =>
        _heads.Contains(e.Person)
        || e.Organ == _prize
        || (_phrases.IsPost(e.Organ) && (IsMain(e.Organ) || e.Person.Index < _scenario.Cast.People.Length));

    // In an organisation with several tiers, the bodies that the question is about and the branches below them.
    private bool IsMain(OrganId organ) =>
        !HasTiers
        || organ == _prize
        || organ == _scenario.Question!.DecisiveBody
        || organ == _scenario.Question.Office
        || _scenario.Charter[organ].LeadsBranches;

    private void SumUp(int year)
    {
        if (_routine.Count == 0)
            return;
        var seats = _routine.Select(
            (r, i) =>
                i == 0
                    ? $"{r.Value.Count} new {(r.Value.Count == 1 ? "member joins" : "members join")} {_phrases.The(new OrganId(r.Key), start: false)}{OwedTo(r.Value)}"
                    : $"{r.Value.Count} {(r.Value.Count == 1 ? "joins" : "join")} {_phrases.The(new OrganId(r.Key), start: false)}{OwedTo(r.Value)}"
        );
        var day = year == _scenario.Calendar.From.Year ? _scenario.Calendar.From : new DateOnly(year, 1, 1);
        _lines.Add(new(day, FormattableString.Invariant($"During {year}"), "summary", $"{string.Join(". ", seats)}."));
        _routine.Clear();
    }

    private string OwedTo(IReadOnlyCollection<PersonId> hands)
    {
        var by = hands
            .Where(h => !h.IsNone)
            .GroupBy(h => h)
            .OrderByDescending(g => g.Count())
            .ThenBy(g => g.Key.Index)
            .Select(
                (g, i) =>
                    hands.Count == 1 ? $"thanks to {_phrases.Name(g.Key)}"
                    : g.Count() == hands.Count ? $"all thanks to {_phrases.Name(g.Key)}"
                    : $"{g.Count()}{(i == 0 ? " of them thanks" : "")} to {_phrases.Name(g.Key)}"
            )
            .ToList();
        return by.Count == 0 ? "" : $", {Writing.List(by)}";
    }
}
