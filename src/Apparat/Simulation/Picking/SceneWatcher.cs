namespace Apparat;

/// <summary>Finds the scenes that a run lacks. It stops the run as soon as those are more than can be of use.</summary>
/// <param name="scenes">What to look for.</param>
/// <param name="mostLacking">How many a run may lack now.</param>
internal sealed class SceneWatcher(Scene[] scenes, Func<int> mostLacking) : IRunObserver
{
    private SceneInRun[] _inRun = [];

    /// <summary>Of a run that was stopped, only those that it had missed by then.</summary>
    public Scene[] Lacking => [.. _inRun.Where(one => one.IsMissed).Select(one => one.Scene)];

    public int LastTurn => _inRun.Count(one => one.IsMissed) > mostLacking() ? -1 : int.MaxValue;

    public void Begin(SimulationState state)
    {
        (state.Journal.Votes, state.Journal.Delegations) = ([], []);
        _inRun = Array.ConvertAll(scenes, scene => new SceneInRun(scene, state));
    }

    public void EndTurn(SimulationState state)
    {
        foreach (var scene in _inRun)
            scene.Look(state);
        state.Journal.Votes!.Clear();
        state.Journal.Delegations!.Clear();
    }

    public void End(SimulationState state) => (state.Journal.Votes, state.Journal.Delegations) = (null, null);

    private sealed class SceneInRun(Scene scene, SimulationState start)
    {
        private readonly FactInRun[] _happens = Array.ConvertAll(scene.Happens, fact => new FactInRun(fact, start));
        private readonly FactInRun[] _never = Array.ConvertAll(scene.Never, fact => new FactInRun(fact, start));

        public Scene Scene => scene;

        public bool IsMissed { get; private set; }

        public void Look(SimulationState state)
        {
            var turn = state.Clock.Turn;
            if (IsMissed || turn > scene.Until.Index)
                return;
            foreach (var fact in _happens.Concat(_never))
                fact.Look(state, isInPeriod: turn >= scene.From.Index);
            var isOver = turn == scene.Until.Index;
            IsMissed = _never.Any(fact => fact.IsSeen) || _happens.Any(fact => !fact.IsSeen && (isOver || fact.HasEnded));
        }
    }

    private sealed class FactInRun(SceneFact fact, SimulationState start)
    {
        private bool _held = fact.IsFirstEnd && fact.Holds(start);

        /// <summary>Whether it was true within the period.</summary>
        public bool IsSeen { get; private set; }

        /// <summary>Whether the first end, which it is about, has come.</summary>
        public bool HasEnded { get; private set; }

        public void Look(SimulationState state, bool isInPeriod)
        {
            if (!fact.IsFirstEnd)
                IsSeen |= isInPeriod && fact.Holds(state);
            else if (fact.Holds(state))
                _held = true;
            else if (_held && !HasEnded)
                (HasEnded, IsSeen) = (true, isInPeriod);
        }
    }
}
