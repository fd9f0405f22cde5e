namespace Apparat.Simulation;

/// <summary>Plays single runs with everything written down: the same histories, to the last bit, as in any ensemble.</summary>
public static class Histories
{
    private const int BatchAWorker = 16;

    /// <summary>Tells run <paramref name="number"/> of a seed in full.</summary>
    public static Trace Tell(Scenario world, ulong seed, int number)
    {
        ArgumentNullException.ThrowIfNull(world);
        var compiled = new CompiledScenario(world);
        return Play(compiled, new TurnLoop(compiled), seed, number);
    }

    /// <summary>Tells the same run as <see cref="Tell(Scenario, ulong, int)"/>, and keeps the <see cref="Roll.Motives"/> of its votes.</summary>
    internal static Trace TellWithMotives(Scenario world, ulong seed, int number)
    {
        var compiled = new CompiledScenario(world);
        var loop = new TurnLoop(compiled);
        loop.State.Tally.KeepMotives();
        return Play(compiled, loop, seed, number);
    }

    /// <summary>Tells the same run as <see cref="Tell(Scenario, ulong, int)"/>, with the reasons that a chronicle gives for its events.</summary>
    public static Trace TellWithReasons(Scenario world, ulong seed, int number) => TellObserved(world, seed, number, other: null);

    /// <summary>The same, and shows each turn to another observer too.</summary>
    internal static Trace TellObserved(Scenario world, ulong seed, int number, IRunObserver? other)
    {
        var compiled = new CompiledScenario(world);
        var reasons = new ReasonFinder(compiled);
        return Play(compiled, reasons.Loop, seed, number, reasons, other) with
        {
            Asides = [.. reasons.Asides],
            Shares = [.. reasons.Shares],
        };
    }

    /// <summary>Tells several runs one after the other in the order given; only a few of them are held at a time.</summary>
    /// <param name="world">The world.</param>
    /// <param name="seed">The seed.</param>
    /// <param name="numbers">Which runs.</param>
    /// <param name="threads">How many threads; 0 for one a core. It changes nothing but the time.</param>
    public static IEnumerable<Trace> Tell(Scenario world, ulong seed, IReadOnlyList<int> numbers, int threads = 0)
    {
        ArgumentNullException.ThrowIfNull(world);
        ArgumentNullException.ThrowIfNull(numbers);
        var compiled = new CompiledScenario(world);
        var workers = Math.Clamp(threads > 0 ? threads : Environment.ProcessorCount, 1, Math.Max(1, numbers.Count));
        var loops = Enumerable.Range(0, workers).Select(_ => new TurnLoop(compiled)).ToArray();
        var batch = new Trace[workers * BatchAWorker];
        for (var from = 0; from < numbers.Count; from += batch.Length)
        {
            var (start, n, next) = (from, Math.Min(batch.Length, numbers.Count - from), -1);
            Parallel.For(0, workers, w =>
            {
                for (int i; (i = Interlocked.Increment(ref next)) < n; )
                    batch[i] = Play(compiled, loops[w], seed, numbers[start + i]);
            });
            for (var i = 0; i < n; i++)
                yield return batch[i];
        }
    }

    /// <summary>The phases of a turn in the order in which they run.</summary>
    internal static ImmutableArray<string> Schedule(Scenario world) => [.. new TurnLoop(new CompiledScenario(world)).Schedule];

    /// <summary>The running fingerprint of a run after each turn: of everything that happened, and of the whole state.</summary>
    internal static ImmutableArray<Fingerprint> TurnFingerprints(Scenario world, ulong seed, int number)
    {
        var turns = new TurnFingerprinter();
        new TurnLoop(new CompiledScenario(world)).Play(seed, number, turns);
        return [.. turns.Fingerprints];
    }

    private static Trace Play(
        CompiledScenario compiled,
        TurnLoop loop,
        ulong seed,
        int number,
        ReasonFinder? reasons = null,
        IRunObserver? other = null
    )
    {
        var scribe = new TraceRecorder(compiled.Scenario, reasons);
        var state = loop.State;
        loop.Play(seed, number, other is null ? scribe : new BothObservers(scribe, other));
        (state.Journal.Trace, state.Journal.Delegations) = (null, null);
        return TraceOf(state, seed, number, scribe.Entries) with
        {
            FirstHolders = [.. scribe.FirstHolders],
            FirstSeats = [.. scribe.FirstSeats],
            FirstHeld = [.. scribe.FirstHeld],
            Values = [.. scribe.Values],
            Delegations = [.. scribe.Delegations],
        };
    }

    internal static Trace TraceOf(SimulationState state, ulong seed, int number, List<TraceEntry> entries)
    {
        var compiled = state.Compiled;
        return new Trace(
            compiled.Scenario,
            seed,
            number,
            [.. entries],
            state.Fingerprint,
            default,
            compiled
                .Provisions.Where(p => state.Compliance.FirstUse[p.Index] != int.MaxValue)
                .ToImmutableDictionary(p => p.Name, p => new Turn(state.Compliance.FirstUse[p.Index])),
            Names(compiled, entries)
        )
        {
            Deeds = state.Deeds.Results,
        };
    }

    private static ImmutableDictionary<PersonId, string> Names(CompiledScenario c, List<TraceEntry> entries) =>
        entries
            .SelectMany(e => new[] { e.Person, e.By, e.Second, e.Third }.Concat(e.Roll?.Lines.Select(l => l.Voter) ?? []))
            .Where(p => !p.IsNone)
            .Distinct()
            .ToImmutableDictionary(p => p, p => NameOf(c, p.Index));

    private static string NameOf(CompiledScenario c, int person)
    {
        if (person < c.People)
            return c.Scenario.Cast.People[person].Name;
        if (person < c.People + c.Cadres)
            return $"{c.Scenario.Cast.CadreName} (no. {person - c.People + 1})";
        // Delegates are counted by the head they follow: those sent by a leader first, then those who follow freely.
        var number = (person - c.People - c.Cadres) % (2 * (c.Heads.Length + 1));
        var head = number % (c.Heads.Length + 1);
        var follows = head < c.Heads.Length ? $"following {c.Scenario[c.Heads[head]].Name}" : "following nobody";
        return $"members {follows}{(number <= c.Heads.Length ? ", sent by their leaders" : "")}";
    }

    private sealed class BothObservers(params IRunObserver[] both) : IRunObserver
    {
        public void Begin(SimulationState state) => Array.ForEach(both, one => one.Begin(state));

        public void EndTurn(SimulationState state) => Array.ForEach(both, one => one.EndTurn(state));

        public void End(SimulationState state) => Array.ForEach(both, one => one.End(state));
    }

    private sealed class TurnFingerprinter : IRunObserver
    {
        public List<Fingerprint> Fingerprints { get; } = [];

        public void Begin(SimulationState state) { }

        public void EndTurn(SimulationState state) => Fingerprints.Add(state.Fingerprint);

        public void End(SimulationState state) { }
    }

    private sealed class TraceRecorder(Scenario scenario, ReasonFinder? reasons) : IRunObserver
    {
        public List<TraceEntry> Entries { get; } = [];
        public List<BranchDelegation> Delegations { get; } = [];
        public List<TracedValue> Values { get; } = [];
        public List<(OrganId, PersonId)> FirstSeats { get; } = [];
        public List<(Seat, PersonId)> FirstHolders { get; } = [];
        public int[] FirstHeld { get; } = new int[scenario.Charter.Organs.Length];

        // The trace begins once those who sit on the first day are seated.
        public void Begin(SimulationState state)
        {
            (state.Journal.Trace, state.Journal.Delegations) = (Entries, Delegations);
            reasons?.Begin();
            for (var seat = 0; seat < state.Seats.Holder.Length; seat++)
            {
                if (state.Seats.Holder[seat] is not (>= 0 and var person))
                    continue;
                FirstHolders.Add((state.Compiled.AsSeat(seat), new(person)));
                FirstHeld[state.Compiled.SeatOrgan[seat]]++;
                if (person < state.Compiled.People)
                    FirstSeats.Add((new OrganId(state.Compiled.SeatOrgan[seat]), new PersonId(person)));
            }
        }

        public void EndTurn(SimulationState state)
        {
            reasons?.EndTurn();
            var turn = new Turn(state.Clock.Turn);
            foreach (var outcome in scenario.Outcomes)
            {
                foreach (var who in scenario.Cast.Contenders)
                    Values.Add(new(turn, outcome.Name, who, outcome.Condition.Holds(state.Scene, who) ? 1 : 0));
            }
            if (!RunRecorder.Looks(state))
                return;
            foreach (var measure in scenario.Measures)
            {
                foreach (var who in scenario.Cast.Contenders)
                    Values.Add(new(turn, measure.Name, who, measure.Value(state.Scene, who)));
            }
        }

        public void End(SimulationState state) { }
    }
}
