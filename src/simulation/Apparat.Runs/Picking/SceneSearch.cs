namespace Apparat.Runs;

/// <summary>How the run that is shown first stands to the scenes of its case. Saved results keep it.</summary>
/// <param name="Runs">How many of the first runs were searched. The run itself may be a later one.</param>
/// <param name="Alike">How many of them have as many scenes. None has more.</param>
/// <param name="Scenes">How many scenes the case lists.</param>
/// <param name="Lacks">The names of those that this run lacks.</param>
internal sealed record SceneSearch(int Runs, int Alike, int Scenes, string[] Lacks)
{
    /// <summary>What the run has and lacks, and how rare that is, to follow "was picked".</summary>
    public string InWords
    {
        get
        {
            var has = Lacks.Length == 0 ? Invariant($"all {Scenes}") : Invariant($"{Scenes - Lacks.Length} of the {Scenes}");
            var rarity =
                Alike == 0
                    ? $"None of {Figures.Count(Runs)} other runs has"
                    : $"{(2 * Alike < Runs ? "Only " : "")}{Figures.Count(Alike)} of {Figures.Count(Runs)} runs {(Alike == 1 ? "has" : "have")}";
            var lacks = Lacks.Length == 0 ? "" : $" It lacks {(Lacks.Length == 1 ? "this" : "these")}: {string.Join("; ", Lacks)}.";
            return $"because it has {has} real scenes that we looked for. {rarity} that many.{lacks}";
        }
    }

    /// <summary>The runs that lack the fewest scenes, in order, each with those that it lacks. The number of threads changes nothing.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static SortedDictionary<int, Scene[]> Fullest(
        Scenario world,
        ulong seed,
        Scene[] scenes,
        IReadOnlyList<int> numbers,
        Action? afterRun,
        CancellationToken cancel
    )
    {
        var (compiled, found, fewest) = (new CompiledScenario(world), new SortedDictionary<int, Scene[]>(), scenes.Length);
        Parallel.ForEach(
            numbers,
            new ParallelOptions { CancellationToken = cancel, MaxDegreeOfParallelism = Environment.ProcessorCount },
            () => new SceneWatcher(compiled, scenes, () => Volatile.Read(ref fewest)),
            (number, _, watcher) =>
            {
                Keep(number, watcher.LackingIn(seed, number));
                return watcher;
            },
            _ => { }
        );
        return found;

        void Keep(int number, Scene[] lacking)
        {
            lock (found)
            {
                afterRun?.Invoke();
                if (lacking.Length > fewest)
                    return;
                if (lacking.Length < fewest)
                    found.Clear();
                Volatile.Write(ref fewest, lacking.Length);
                found[number] = lacking;
            }
        }
    }
}
