namespace Apparat.Runs;

/// <summary>Writes down, at the end of each month of a told run, who sits in the bodies of a machine and whom they follow.</summary>
/// <remarks>In the month of a congress it takes the bosses as they led their delegates, so that the two agree.</remarks>
internal sealed class SeatRecorder(Machine machine, Scenario world) : IRunObserver
{
    private readonly (string Name, ClauseId Clause)[] _powers = [.. machine.PowersOverSeats];
    private readonly string[] _powersOfTheArrow = [.. machine.PowersOfTheArrow];
    private readonly StageBodyKind[] _kinds = [.. machine.Bodies.Select(machine.KindOf)];
    private readonly ImmutableArray<PersonId> _leaders = world.Cast.Heads;

    // How each person last came into each body.
    private readonly Dictionary<(OrganId Body, int Person), (int Month, int ThanksTo, bool ByOffice)> _arrivals = [];

    // For each body and seat, the spell that is still running. Browsers are slow at anything but arrays.
    private RunningSpell?[][] _running = [];

    // The engine has its own order of the leaders.
    private int[] _leaderOfHead = [];
    private readonly Dictionary<int, DelegateAssembly> _assembled = [];
    private readonly SortedSet<int> _hasSat = [];

    // By branch: the delegations to a congress in the month that is not yet written down.
    private Dictionary<int, BranchDelegation>? _atCongress;
    private int _entriesRead;
    private int _delegationsRead;
    private int _officeHolder;

    public List<RunMonth> Months { get; } = [];

    public List<SeatSpell> Spells { get; } = [];

    public List<DelegateAssembly> Assemblies { get; } = [];

    public List<Fingerprint> Fingerprints { get; } = [];

    /// <summary>For each month with a congress: whom those of its bosses follow at the month's end who have changed sides since.</summary>
    public Dictionary<int, List<int>> NewSides { get; } = [];

    /// <summary>For each vote, whom the voters followed at the end of its turn.</summary>
    public Dictionary<Roll, int[]> Followings { get; } = new(ReferenceEqualityComparer.Instance);

    public void Begin(SimulationState state)
    {
        _leaderOfHead = [.. state.Compiled.Heads.Select(head => _leaders.IndexOf(head))];
        _running = [.. machine.Bodies.Select(body => new RunningSpell?[state.Compiled.MemberSeats[body.Index].Length])];
        _officeHolder = state.Seats.HolderOf(machine.Office.Index);
        _hasSat.UnionWith(LeadersAtTheTop(state));
    }

    public void EndTurn(SimulationState state)
    {
        var turn = new Turn(state.Clock.Turn);
        ReadEntries(state, turn);
        ReadDelegations(state, machine.MonthOf(turn));
        var next = turn.Index + 1 == state.Compiled.Turns ? machine.Months : machine.MonthOf(new Turn(turn.Index + 1));
        while (Months.Count < next)
            EndMonth(state, turn);
    }

    public void End(SimulationState state)
    {
        foreach (var spell in _running.SelectMany(seats => seats))
            Close(spell);
    }

    private bool IsInForce(string power, Turn turn) =>
        !world.Strikes.TryGetValue(power, out var struck) || (struck.From is { } day && turn < world.Calendar.At(day));

    private int Follows(SimulationState state, int person) =>
        person >= 0 && state.Loyalties.PatronOf(person) is >= 0 and var head ? _leaderOfHead[head] : -1;

    private int[] FollowingsIn(SimulationState state, Roll roll)
    {
        var lines = roll.Lines.AsSpan();
        var follows = new int[lines.Length];
        for (var voter = 0; voter < lines.Length; voter++)
            follows[voter] = Follows(state, lines[voter].Voter.Index);
        return follows;
    }

    private void ReadEntries(SimulationState state, Turn turn)
    {
        var entries = state.Journal.Trace!;
        for (; _entriesRead < entries.Count; _entriesRead++)
        {
            var entry = entries[_entriesRead];
            if (entry.Roll is { } roll)
                Followings[roll] = FollowingsIn(state, roll);
            if (entry.Kind != TraceKind.Placed)
                continue;
            if (entry.Organ == machine.Office)
                _officeHolder = entry.Person.Index;
            var thanksTo = _leaders.IndexOf(entry.By);
            var byOffice =
                thanksTo >= 0
                && entry.By != entry.Person
                && thanksTo == Follows(state, _officeHolder)
                && Array.Exists(_powers, power => power.Clause == entry.Clause && IsInForce(power.Name, turn));
            _arrivals[(entry.Organ, entry.Person.Index)] = (machine.MonthOf(turn), thanksTo, byOffice);
        }
    }

    private void ReadDelegations(SimulationState state, int month)
    {
        var all = state.Journal.Delegations!;
        if (all.Count == _delegationsRead)
            return;
        foreach (var congress in all.Skip(_delegationsRead).GroupBy(delegation => delegation.Body))
        {
            if (machine.Bodies.IndexOf(congress.Key) is not (>= 0 and var body))
                continue;
            var byBranch = congress.Reverse().DistinctBy(delegation => delegation.Branch).ToDictionary(delegation => delegation.Branch);
            _atCongress = byBranch;
            Assemble(
                new(body, month, [.. machine.Regions.Select(region => Block([.. region.Branches.Select(branch => byBranch[branch])]))])
            );
        }
        _delegationsRead = all.Count;
    }

    private DelegateBlock Block(BranchDelegation[] delegations)
    {
        var followers = new int[_leaders.Length + 1];
        foreach (var delegation in delegations)
        {
            followers[PlaceOf(delegation.Patron)] += delegation.Delegates;
            for (var head = 0; head < delegation.Free.Length; head++)
                followers[head < _leaders.Length ? _leaderOfHead[head] : head] += delegation.Free[head];
        }
        return new(followers, delegations is [var only] ? only.Leader.Index : -1, delegations.Sum(delegation => delegation.Delegates));

        int PlaceOf(PersonId leader) => leader.IsNone ? _leaders.Length : _leaders.IndexOf(leader);
    }

    private void Assemble(DelegateAssembly assembly)
    {
        _assembled[assembly.Body] = assembly;
        Assemblies.Add(assembly);
    }

    private void EndMonth(SimulationState state, Turn turn)
    {
        var sitting = LeadersAtTheTop(state);
        _hasSat.UnionWith(sitting);
        BodyCount[] counts =
        [
            .. _kinds.Select((kind, body) => kind == StageBodyKind.Counted ? CountMembers(state, body) : CountSeats(state, body)),
        ];
        int[] fallen = [.. _hasSat.Except(sitting).Where(leader => !HasDied(state, _leaders[leader]))];
        var hasPowers = Array.Exists(_powersOfTheArrow, power => IsInForce(power, turn));
        if (_atCongress is not null)
            NewSides[Months.Count] = [.. ChangedSides(state, _atCongress.Values)];
        _atCongress = null;
        Months.Add(new(counts, state.Seats.HolderOf(machine.Office.Index), hasPowers, fallen, Event: null));
        Fingerprints.Add(state.Fingerprint);
    }

    private bool HasDied(SimulationState state, PersonId person) =>
        state.Population.Standing[person.Index] == Standing.Dead && !world.EndsInArrest(person);

    private IEnumerable<int> ChangedSides(SimulationState state, IEnumerable<BranchDelegation> delegations) =>
        from sent in delegations
        where !sent.Leader.IsNone
        let follows = Follows(state, sent.Leader.Index)
        where follows != _leaders.IndexOf(sent.Patron)
        select follows;

    private int[] LeadersAtTheTop(SimulationState state) =>
        [.. Enumerable.Range(0, _leaders.Length).Where(leader => state.Seats.Sits(_leaders[leader].Index, machine.Top.Index))];

    private BodyCount CountMembers(SimulationState state, int body)
    {
        var organ = machine.Bodies[body];
        var (supporters, all) = state.Scene.CountedMembers(machine.Holder, organ);
        var last = _assembled.GetValueOrDefault(body);
        if (all > 0 && (last is null || !world.Charter[organ].Counted || _delegationsRead == 0))
        {
            int[] led = [.. _leaders.Select(leader => state.Scene.CountedMembers(leader, organ).Supporters)];
            int[] followers = [.. led, Math.Max(0, all - led.Sum())];
            if (last is null || !followers.SequenceEqual(last.Blocks[0].Followers))
                Assemble(new(body, Months.Count, [new(followers)]));
        }
        return new(all, supporters, 0);
    }

    private BodyCount CountSeats(SimulationState state, int body)
    {
        var (holder, running) = (_leaders.IndexOf(machine.Holder), _running[body]);
        var seats = state.Compiled.MemberSeats[machine.Bodies[body].Index];
        var (members, supporters, byOffice) = (0, 0, 0);
        // Anyone who sits in several parts of a joint body is one of its members.
        HashSet<int>? seen = world.Charter[machine.Bodies[body]].Joins.IsEmpty ? null : [];
        var holders = state.Seats.Holder;
        var taken = state.Seats.Since;
        var atCongress = _kinds[body] == StageBodyKind.Bosses ? _atCongress : null;
        for (var seat = 0; seat < seats.Length; seat++)
        {
            var (person, follows) =
                atCongress is not null && atCongress.TryGetValue(seat, out var sent)
                    ? (sent.Leader.Index, _leaders.IndexOf(sent.Patron))
                    : (holders[seats[seat]], Follows(state, holders[seats[seat]]));
            if (person < 0 || seen?.Add(person) == false)
            {
                Close(running[seat]);
                running[seat] = null;
                continue;
            }
            var now = running[seat];
            if (now is null || now.Spell.Person != person || now.Spell.Follows != follows || now.TakenIn != taken[seats[seat]])
            {
                Close(now);
                var came = _arrivals.GetValueOrDefault(
                    (new(state.Compiled.SeatOrgan[seats[seat]]), person),
                    (Month: -1, ThanksTo: -1, ByOffice: false)
                );
                Spells.Add(new(body, seat, Months.Count, Months.Count, person, follows, came.Month, came.ThanksTo, came.ByOffice));
                running[seat] = now = new(Spells[^1], Spells.Count - 1, taken[seats[seat]]);
            }
            members++;
            supporters += follows == holder ? 1 : 0;
            byOffice += now.Spell.ByOffice ? 1 : 0;
        }
        return new(members, supporters, byOffice);
    }

    // It ends with the last month that is written down.
    private void Close(RunningSpell? running)
    {
        if (running is not null)
            Spells[running.Place] = running.Spell with { Until = Months.Count - 1 };
    }

    private sealed record RunningSpell(SeatSpell Spell, int Place, int TakenIn);
}
