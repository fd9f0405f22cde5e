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

    public int LastTurn => _inRun.Count(one => one.IsMissed) > mostLacking() ? -1 : int.MaxValue;

    /// <summary>Plays a run. If that is stopped, it gives only the scenes that it had missed by then.</summary>
    public Scene[] LackingIn(ulong seed, int run)
    {
        _loop.Play(seed, run, this);
        return [.. _inRun.Where(one => one.IsMissed).Select(one => one.Scene)];
    }

    public bool Holds(PersonId person, Seat seat) => _loop.State.Seats.Holder[compiled.Flat(seat)] == person.Index;

    public bool AreOpposed(PersonId one, PersonId other) =>
        compiled.IsContender(one.Index) && _loop.State.Blocs.AreOpposed(compiled.HeadNumber(one), compiled.HeadNumber(other));

    public PersonId PatronAtCongress(Seat boss) =>
        _loop
            .State.Journal.Delegations!.Where(sent => sent.Branch == boss.Number)
            .Select(sent => sent.Patron)
            .FirstOrDefault(PersonId.None);

    // A censure is no removal: it has a position, which is what it costs in esteem.
    public bool HasVotedToRemove(OrganId body, PersonId target) =>
        _loop.State.Journal.Votes!.Exists(vote =>
            vote is { Move: { Kind: MoveKind.Removal, Position: 0 }, Value: > 0 } && vote.Organ == body && vote.Move.Struck.Contains(target)
        );

    public void Begin(SimulationState state)
    {
        (state.Journal.Votes, state.Journal.Delegations) = ([], []);
        _inRun = Array.ConvertAll(scenes, scene => new SceneInRun(scene, this));
    }

    public void EndTurn(SimulationState state)
    {
        foreach (var scene in _inRun)
            scene.Look(state.Clock.Turn);
        state.Journal.Votes!.Clear();
        state.Journal.Delegations!.Clear();
    }

    public void End(SimulationState state) => (state.Journal.Votes, state.Journal.Delegations) = (null, null);

    private sealed class SceneInRun(Scene scene, ISceneView run)
    {
        private readonly FactInRun[] _happens = Array.ConvertAll(scene.Happens, fact => new FactInRun(fact, run));
        private readonly FactInRun[] _never = Array.ConvertAll(scene.Never, fact => new FactInRun(fact, run));

        public Scene Scene => scene;

        public bool IsMissed { get; private set; }

        public void Look(int turn)
        {
            if (IsMissed || turn > scene.Until.Index)
                return;
            foreach (var fact in _happens.Concat(_never))
                fact.Look(isInPeriod: turn >= scene.From.Index);
            var isOver = turn == scene.Until.Index;
            IsMissed = _never.Any(fact => fact.IsSeen) || _happens.Any(fact => !fact.IsSeen && (isOver || fact.HasEnded));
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
