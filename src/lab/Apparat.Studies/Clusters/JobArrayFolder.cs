namespace Apparat.Studies;

/// <summary>The files of one job array in the shared folder.</summary>
internal sealed record JobArrayFolder(string Location)
{
    /// <summary>The log of a task, as Slurm's pattern.</summary>
    public const string LogPattern = "%a.log";

    /// <summary>How long a new file may take to show on another machine. NFS keeps a folder's listing for up to 60 s (acdirmax).</summary>
    public static readonly TimeSpan Lag = TimeSpan.FromSeconds(90);

    public string Script => Path.Combine(Location, "job.sh");

    /// <summary>The keys of all its batches, one per line.</summary>
    public string Contents => Path.Combine(Location, "batches.txt");

    /// <summary>The arrays of a command so far, oldest first.</summary>
    public static IEnumerable<JobArrayFolder> In(string folder) => Numbered(folder).TakeWhile(a => Directory.Exists(a.Location));

    public static JobArrayFolder NextIn(string folder) => Numbered(folder).First(a => !Directory.Exists(a.Location));

    public string SliceOf(int task) => Path.Combine(Location, $"{task}.slice");

    public string LogOf(int task) => Path.Combine(Location, $"{task}.log");

    /// <summary>A name never used before: a node that Slurm gave up on may still be writing.</summary>
    public string NewJournalOf(int task) => Path.Combine(Location, $"{task}-{Guid.NewGuid():N}{BatchResultJournals.Extension}");

    private static IEnumerable<JobArrayFolder> Numbered(string folder) =>
        Enumerable.InfiniteSequence(1, 1).Select(n => new JobArrayFolder(Path.Combine(folder, $"array-{n}")));
}
