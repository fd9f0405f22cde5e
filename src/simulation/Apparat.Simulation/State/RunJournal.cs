namespace Apparat.Simulation;

/// <summary>What has happened in a run: its fingerprint and its trace.</summary>
internal sealed class RunJournal(Clock clock, ChangeCounters revision)
{
    /// <summary>What happened, in order.</summary>
    public FingerprintBuilder Events;

    /// <summary>Where a told run writes; null in ensembles.</summary>
    public List<TraceEntry>? Trace { get; set; }

    /// <summary>Where an observed run writes its votes, which costs far less than a trace; else null.</summary>
    public List<TraceEntry>? Votes { get; set; }

    /// <summary>Where a told run writes the delegation of each branch; else null.</summary>
    public List<BranchDelegation>? Delegations { get; set; }

    /// <summary>Null unless the run is told with its reasons.</summary>
    public IChoiceWatcher? Watcher { get; set; }

    /// <summary>By whose hand seats are now filled, for the trace; -1 for nobody's.</summary>
    public int Hand { get; set; } = -1;

    /// <summary>Under which clause seats are now filled and emptied, for the trace; without text for none.</summary>
    public ClauseId Means { get; set; }

    public void Reset()
    {
        revision.MindsChanged();
        Events = default;
    }

    public void Note(FingerprintEventKind what, ulong a, ulong b)
    {
        revision.MindsChanged();
        Events.Add(((ulong)what << 32) | (uint)clock.Turn);
        Events.Add(a);
        Events.Add(b);
    }

    public void Tell(in TraceEntry entry)
    {
        Trace?.Add(entry);
        if (entry.Kind == TraceKind.Voted)
            Votes?.Add(entry);
    }
}
