namespace Apparat.Runs;

/// <summary>Finds the scenes that a run lacks. It stops the run as soon as those are more than can be of use.</summary>
/// <param name="compiled">What to play.</param>
/// <param name="scenes">What to look for.</param>
/// <param name="mostLacking">How many a run may lack now.</param>
internal sealed class SceneWatcher(CompiledScenario compiled, Scene[] scenes, Func<int> mostLacking) : IRunObserver, ISceneView
{
    private readonly TurnLoop _loop = new(compiled);
    private SceneInRun[] _inRun = [];

    public Situation Now => _loop.State.Scene;

    public IEnumerable<TraceEntry> VotesOnPeople =>
        _loop.State.Journal.Trace!.Where(entry => entry is { Kind: TraceKind.Voted, Move.Kind: MoveKind.Removal });

    public int LastTurn => _inRun.Count(one => one.IsMissed) > mostLacking() ? -1 : int.MaxValue;

    /// <summary>Plays a run. If that is stopped, it gives only the scenes that it had missed by then.</summary>
    public Scene[] LackingIn(ulong seed, int run)
    {
        _loop.Play(seed, run, this);
        return [.. _inRun.Where(one => one.IsMissed).Select(one => one.Scene)];
    }

    /// <summary>Plays a run, and gives each turn in which it is at odds with a scene, the earliest first.</summary>
    public Departure[] DeparturesIn(ulong seed, int run)
    {
        _loop.Play(seed, run, this);
        var calendar = compiled.Scenario.Calendar;
        return
        [
            .. from one in _inRun
            from turn in one.TurnsAtOdds
            orderby turn
            select new Departure(calendar.FirstDayOf(new(turn)), one.Scene.Name),
        ];
    }

    public bool Holds(PersonId person, Seat seat) => _loop.State.Seats.Holder[compiled.Flat(seat)] == person.Index;

    public bool IsVacant(Seat seat) => _loop.State.Seats.Holder[compiled.Flat(seat)] < 0;

    public bool AreOpposed(PersonId one, PersonId other) =>
        compiled.IsContender(one.Index) && _loop.State.Blocs.AreOpposed(compiled.HeadNumber(one), compiled.HeadNumber(other));

    public bool AreAllied(PersonId one, PersonId other) => IsInBloc(one) && IsInBloc(other);

    public PersonId PatronAtCongress(Seat boss) =>
        _loop
            .State.Journal.Delegations!.Where(sent => sent.Branch == boss.Number)
            .Select(sent => sent.Patron)
            .FirstOrDefault(PersonId.None);

    public bool SatBefore(PersonId person, OrganId body) =>
        _loop
            .State.Journal.Trace!.Where(e => e.Kind is TraceKind.Placed or TraceKind.Left && (e.Person, e.Organ) == (person, body))
            .Select(change => change.Kind == TraceKind.Left)
            .FirstOrDefault(Now.Sits(person, body));

    public bool IsNewcomer(PersonId person, OrganId body) =>
        person.Index >= compiled.People || !compiled.Scenario[person].Holds.Contains(body);

    public void Begin(SimulationState state)
    {
        (state.Journal.Trace, state.Journal.Delegations) = ([], []);
        _inRun = Array.ConvertAll(scenes, scene => new SceneInRun(scene, this));
    }

    public void EndTurn(SimulationState state)
    {
        foreach (var scene in _inRun)
            scene.Look(state.Clock.Turn);
        state.Journal.Trace!.Clear();
        state.Journal.Delegations!.Clear();
    }

    public void End(SimulationState state) => (state.Journal.Trace, state.Journal.Delegations) = (null, null);

    private bool IsInBloc(PersonId leader) =>
        compiled.IsContender(leader.Index) && _loop.State.Blocs.Side[compiled.HeadNumber(leader)] == AllianceSide.Bloc;

    private sealed class SceneInRun(Scene scene, ISceneView run)
    {
        private readonly FactInRun[] _happens = Array.ConvertAll(scene.Happens, fact => new FactInRun(fact, run));
        private readonly FactInRun[] _never = Array.ConvertAll(scene.Never, fact => new FactInRun(fact, run));

        public Scene Scene => scene;

        /// <summary>When something happens that never did, comes too early or too late, or is still missing as its period ends.</summary>
        public SortedSet<int> TurnsAtOdds { get; } = [];

        public bool IsMissed => TurnsAtOdds.Count > 0;

        public void Look(int turn)
        {
            var isInPeriod = scene.From.Index <= turn && turn <= scene.Until.Index;
            foreach (var fact in _never)
            {
                var wasSeen = fact.IsSeen;
                fact.Look(isInPeriod);
                if (fact.IsSeen && !wasSeen)
                    TurnsAtOdds.Add(turn);
            }
            foreach (var fact in _happens)
            {
                var hadEnded = fact.HasEnded;
                fact.Look(isInPeriod);
                var isDecidedNow = !hadEnded && (fact.HasEnded || turn == scene.Until.Index);
                if (isDecidedNow && !fact.IsSeen)
                    TurnsAtOdds.Add(turn);
            }
        }
    }

    private sealed class FactInRun(SceneFact fact, ISceneView run)
    {
        private bool _held = fact.IsFirstEnd && fact.Holds(run);

        /// <summary>Whether it was true within the period.</summary>
        public bool IsSeen { get; private set; }

        /// <summary>Whether the first end, which it is about, has come.</summary>
        public bool HasEnded { get; private set; }

        public void Look(bool isInPeriod)
        {
            if (!fact.IsFirstEnd)
                IsSeen |= isInPeriod && fact.Holds(run);
            else if (fact.Holds(run))
                _held = true;
            else if (_held && !HasEnded)
                (HasEnded, IsSeen) = (true, isInPeriod);
        }
    }
}
