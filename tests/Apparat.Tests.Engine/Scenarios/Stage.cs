using Apparat.Vocabulary;

namespace Apparat.Tests;

/// <summary>Plays one scenario again and again and hands out what happened in each run; compiled once.</summary>
internal sealed class Stage : IRunObserver
{
    private readonly TurnLoop _loop;
    private readonly List<TraceEntry> _entries = [];
    private readonly Action<SimulationState>? _watch;

    public Stage(Scenario scenario, Action<SimulationState>? watch = null)
    {
        _loop = new TurnLoop(new CompiledScenario(scenario));
        _loop.State.Journal.Trace = _entries;
        _watch = watch;
    }

    /// <summary>A scenario from text, which must be usable.</summary>
    public static Scenario Read(string text)
    {
        var result = new ScenarioReader(StandardLexicon.Instance).ReadText(text);
        return result.IsUsable
            ? result.Scenario!
            : throw new InvalidOperationException(
                string.Join('\n', result.Diagnostics.Where(d => d.Severity == Severity.Error)) + "\n" + text
            );
    }

    /// <summary>A world on the first day of its first run, before anything is played.</summary>
    public static SimulationState FirstDay(Scenario scenario)
    {
        var world = new SimulationState(new CompiledScenario(scenario));
        world.Reset(7, 0);
        return world;
    }

    /// <summary>What happened in a run; overwritten by the next.</summary>
    public List<TraceEntry> Play(ulong seed, int run)
    {
        _entries.Clear();
        _loop.Play(seed, run, this);
        return _entries;
    }

    public void Begin(SimulationState world) { }

    public void EndTurn(SimulationState world) => _watch?.Invoke(world);

    public void End(SimulationState world) { }
}
