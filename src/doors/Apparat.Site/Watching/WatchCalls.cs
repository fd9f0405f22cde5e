namespace Apparat.Site;

/// <summary>A call of the moving picture. It reads no saved results: the page has those that it needs.</summary>
internal abstract record WatchCall(string Scenario, ulong Seed, ChangeChoice Choice) : ScenarioCall(Scenario)
{
    /// <summary>The recorded start that the addresses of version 0.10.0 mean.</summary>
    public const string EarlierFile = "recorded-0.10.yaml";

    /// <summary>Whether to play that file.</summary>
    public bool IsEarlier { get; init; }

    public static MachineWatcher WatcherOf(LoadedScenario open) => open.Kept(o => NewWatcher(o, o.Scenario));

    private protected MachineWatcher Watcher(LoadedScenario open) =>
        IsEarlier ? open.Kept(o => new EarlierWatcher(NewWatcher(o, o.ReadBeside(EarlierFile)))).Watcher : WatcherOf(open);

    private static MachineWatcher NewWatcher(LoadedScenario open, Scenario scenario) =>
        new(
            Machine.Of(scenario) ?? throw new RefusedCallException("This scenario has no office that fills seats."),
            new(scenario, open.FileBeside(GameStoryFile.FileName))
        );

    // Counting asks for the same change many times.
    private protected ReadChoice Read(LoadedScenario open)
    {
        var (recent, key) = (
            open.Kept(_ => new RecentResultCache<ReadChoice>(4)),
            FormattableString.Invariant($"{Seed} {IsEarlier} {Choice}")
        );
        if (recent.Find(key) is { } known)
            return known;
        var read = new ChangeMenu(Watcher(open).Machine, Seed).Read(Choice);
        return recent.Add(key, new(read.Pair, ShownChange.Of(Choice, read)));
    }

    private protected sealed record ReadChoice(VersionPair? Versions, ShownChange Shown);

    // A loaded scenario keeps one thing of each type.
    private sealed record EarlierWatcher(MachineWatcher Watcher);
}

/// <summary>Play one run without a change and with it. <c>HasLeft</c> names the version whose record of this run the page has.</summary>
internal sealed record PairCall(string Scenario, ulong Seed, ChangeChoice Choice, int Run, string? HasLeft = null)
    : WatchCall(Scenario, Seed, Choice)
{
    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel)
    {
        var read = Read(open);
        if (read.Versions is null)
            return new() { Pair = new(read.Shown) };
        var watcher = Watcher(open);
        var pair = watcher.Pair(read.Versions, Math.Max(0, Run)) with { People = IsEarlier ? watcher.Machine.Stage.People : null };
        return Choice.Offer is not null && pair.SameMonths < Choice.From
            ? throw new RefusedCallException("This change would also alter the months before it, so it cannot begin here.")
            : new() { Pair = pair.Left!.Version == HasLeft ? pair with { Left = null } : pair };
    }
}

/// <summary>Count a few more runs of the changed version, so that the page can show them coming in.</summary>
internal sealed record FatesCall(string Scenario, ulong Seed, ChangeChoice Choice, int From, int Runs) : WatchCall(Scenario, Seed, Choice)
{
    public override Reply Answer(LoadedScenario open, Action<double> progress, CancellationToken cancel)
    {
        var read = Read(open);
        var version = read.Versions?.After ?? throw new RefusedCallException(read.Shown.Says);
        var runs = MachineWatcher.Simulate(version, From, Runs, progress: null, cancel).GetAwaiter().GetResult();
        return new() { Fates = Watcher(open).FatesIn(runs) };
    }
}
