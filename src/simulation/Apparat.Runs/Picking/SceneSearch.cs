namespace Apparat.Runs;

/// <summary>How the run that is shown first stands to the scenes of its case. Saved results keep it.</summary>
/// <param name="Runs">How many of the first runs were searched. The run itself may be a later one.</param>
/// <param name="Alike">How many of them have as many scenes. None has more.</param>
/// <param name="Scenes">How many scenes the case lists, without its details.</param>
/// <param name="Has">How many of those this run has.</param>
/// <param name="Departures">Where it is at odds with a scene or a detail.</param>
internal sealed record SceneSearch(int Runs, int Alike, int Scenes, int Has, Departure[] Departures)
{
    /// <summary>What the run with this number has, how rare that is and how it was found, to follow "was picked".</summary>
    public string InWords(int run)
    {
        var has = Has == Scenes ? Invariant($"all {Scenes}") : Invariant($"{Has} of the {Scenes}");
        var alike = Alike == 0 ? "None" : $"{(2 * Alike < Runs ? "Only " : "")}{Figures.Count(Alike)}";
        var rarity = $"{alike} of {Figures.Count(Runs)} runs {(Alike > 1 ? "have" : "has")} that many.";
        var origin = run < Runs ? "" : " This is another, from a longer search.";
        return $"because it has {has} main scenes that we looked for. {rarity}{origin}";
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
