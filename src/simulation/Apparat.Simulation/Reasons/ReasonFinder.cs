namespace Apparat.Simulation;

/// <summary>Watches one run, finds the reasons of its choices, and notes what goes on between its entries. It leaves the run as it was.</summary>
internal sealed class ReasonFinder : IChoiceWatcher
{
    // A smaller error in judging a following surprises nobody.
    private const double LeastSurprise = 0.1;

    private readonly SimulationState _state;
    private readonly AllianceReasons _alliances;
    private readonly MotionReasons _motions;
    private readonly SwingFinder _swings;
    private readonly SortedDictionary<int, (int Dismissed, double Readers)> _work = [];
    private readonly Dictionary<int, int> _weeders = [];
    private readonly HashSet<PersonId> _patients = [];
    private (double[] Believed, int[] Faction) _beforeVote = ([], []);

    public ReasonFinder(CompiledScenario compiled)
    {
        Loop = new(compiled, phase => phase with { Run = () => Play(phase) });
        _state = Loop.State;
        (_alliances, _motions, _swings) = (new(_state, Note), new(_state), new(_state, Note));
    }

    public TurnLoop Loop { get; }

    public List<Aside> Asides { get; } = [];

    public List<Dictionary<PersonId, double>> Shares => _swings.Shares;

    private PersonId[] Heads => _state.Compiled.Heads;

    private IEnumerable<int> Contenders => Enumerable.Range(0, _state.Compiled.Contenders);

    public void Begin()
    {
        _state.Journal.Watcher = this;
        _swings.Begin();
        var (membership, branches) = (_state.Membership, _state.Compiled.Scenario.Cast.Branches.Length);
        foreach (var k in Contenders.Where(_ => branches > 0))
        {
            var ofBranches = Enumerable.Range(0, branches).Select(branch => membership.Leaning[(branch * Heads.Length) + k]);
            Note(new HeadStart(Heads[k], membership.LeaningTo(k), [.. ofBranches]));
        }
    }

    public void EndTurn()
    {
        _swings.EndTurn();
        NoteBedsides();
        var (calendar, turn) = (_state.Compiled.Scenario.Calendar, _state.Clock.Turn);
        if (turn + 1 < calendar.Turns && calendar.FirstDayOf(new(turn + 1)).Year == calendar.FirstDayOf(new(turn)).Year)
            return;
        foreach (var (person, work) in _work)
            Note(new YearOfWork(new(person), work.Dismissed, _state.Population.TraitOf(person, Trait.Capacity), work.Readers));
        _work.Clear();
    }

    public void BeforeSides(Action choose) => Looking(() => _alliances.Find(choose));

    public Reason? WhyJoined(int contender) => _alliances.WhyJoined(contender);

    public void BeforeMotion(Move move, Func<bool> isChosen) => Looking(() => _motions.Find(move, isChosen));

    public void Prompts(Move move, ChoiceCause cause) => _motions.Prompts(move, cause);

    public Reason? Voted(Move move)
    {
        _beforeVote = ([.. _state.Blocs.Believed], [.. Contenders.Where(HasJustLostInFaction)]);
        return _motions.Take(move);
    }

    public void AfterVote()
    {
        var (believed, faction) = _beforeVote;
        if (Contenders.Where(HasJustLostInFaction).Except(faction).Any())
            Looking(NoteFaction);
        foreach (var k in Contenders.Where(_ => _state.Contest.ActiveCount > 1))
        {
            if (_state.Blocs.Believed[k] > believed[k] && _state.Blocs.Following[k] - believed[k] >= LeastSurprise)
                Note(new Surprise(Heads[k], believed[k], _state.Blocs.Following[k]));
        }
    }

    public void Weeds(int person, int organ) => _weeders[organ] = person;

    public void Dismissed(int seat)
    {
        var organ = _state.Compiled.SeatOrgan[seat];
        if (!_weeders.TryGetValue(organ, out var person))
            return;
        Note(new Dismissal(new(_state.Seats.Holder[seat]), new(person)));
        if (_state.Compiled.Organs[organ].LeadsBranches)
            AddWork(person, dismissed: 1, readers: 0);
    }

    public void Publishes(int head, double part) =>
        AddWork(Heads[head].Index, dismissed: 0, Math.Min(1, part) * (1 - _state.Membership.LeaningTo(head)) * _state.Membership.Size);

    private bool HasJustLostInFaction(int contender) => _state.Struggle.SinceInFaction(contender) == 0;

    private void NoteFaction()
    {
        if (_state.Precedents.IsBanEnforced())
            Note(new FactionCharge([.. Contenders.Where(HasJustLostInFaction).Select(k => Heads[k])]));
    }

    private void AddWork(int person, int dismissed, double readers)
    {
        var before = _work.GetValueOrDefault(person);
        _work[person] = (before.Dismissed + dismissed, before.Readers + readers);
    }

    private void NoteBedsides()
    {
        foreach (var rule in _state.Rulebook.Powers.ToArray().Select(number => _state.Compiled.Rules[number]))
        {
            var share = rule.Provision < 0 ? 1 : _state.Compliance.ShareNow[rule.Provision];
            foreach (var (patient, rate) in rule.Effects.Own<DoorKeeping>())
            {
                if (share <= 0 || _state.Population.Standing[patient.Index] != Standing.Incapacitated || _patients.Contains(patient))
                    continue;
                Looking(() =>
                {
                    if (_state.Officers.ActorOf(rule.Power!.Holder.Index) is >= 0 and var keeper && _patients.Add(patient))
                        Note(new Bedside(new(keeper), patient, share * _state.Draws[rate]));
                });
            }
        }
    }

    private void Play(Phase phase)
    {
        phase.Run();
        _swings.AfterPhase(_state.Journal.Trace!);
    }

    private void Note(Aside aside) =>
        Asides.Add(aside with { Turn = new(Math.Max(0, _state.Clock.Turn)), Place = _state.Journal.Trace!.Count });

    // What is only tried out must not count as the first use of a clause.
    private void Looking(Action tryOut)
    {
        _state.Compliance.StartLooking();
        tryOut();
        _state.Compliance.StopLooking();
    }
}
