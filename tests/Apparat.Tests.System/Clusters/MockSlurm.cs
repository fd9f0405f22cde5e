namespace Apparat.Tests.Clusters;

/// <summary>
/// A cluster in this process, for mishaps that take a real one minutes. Its tasks run when squeue is next called, and its clock jumps over
/// every wait.
/// </summary>
internal sealed class MockSlurm : TimeProvider
{
    private readonly List<string> _queue = [];
    private bool _isPending;
    private long _ticks;

    public string Config { get; init; } = "MaxArraySize            = 1001";

    /// <summary>How many batches each task saves, and the state it then has; null if Slurm has forgotten it.</summary>
    public (int Batches, string? State) Fate { get; set; } = (int.MaxValue, "COMPLETED");

    /// <summary>Until then, tasks wait in the queue.</summary>
    public TimeSpan StartsAt { get; init; }

    /// <summary>Until then, squeue fails once there is a job.</summary>
    public TimeSpan AnswersAt { get; init; }

    /// <summary>The state and the reason of a task that waits.</summary>
    public string Waiting { get; init; } = "PENDING|PartitionDown";

    /// <summary>What sbatch fails with, given the number of tasks; null if it succeeds.</summary>
    public Func<int, string?> Refusal { get; set; } = _ => null;

    /// <summary>Whether a job arrives although sbatch fails.</summary>
    public bool LosesOnlyAnswers { get; init; }

    public Action? Meanwhile { get; set; }

    public List<(JobArrayFolder Folder, int Tasks)> Arrays { get; } = [];

    public int RunsSaved { get; private set; }

    public int Questions { get; private set; }

    public TimeSpan Now => TimeSpan.FromTicks(_ticks);

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => _ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        _ticks += dueTime.Ticks;
        Meanwhile?.Invoke();
        callback(state);
        return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
    }

    public async Task<string> Call(string program, string[] arguments)
    {
        switch (program)
        {
            case "sbatch":
                var tasks = int.Parse(After("--array=0-")) + 1;
                var refusal = Refusal(tasks);
                if (refusal is null || LosesOnlyAnswers)
                {
                    Arrays.Add((new(After("--chdir=")), tasks));
                    _isPending = true;
                }
                return refusal is null
                    ? $"Welcome to our cluster\n{Arrays.Count};main\n"
                    : throw new IOException($"sbatch: error: {refusal}");
            case "scancel":
                _isPending = false;
                return "";
            case "squeue":
                return await Queue();
            default:
                return Config;
        }

        string After(string start) => arguments.Single(a => a.StartsWith(start, StringComparison.Ordinal))[start.Length..];
    }

    private async Task<string> Queue()
    {
        Questions++;
        if (_isPending && Now < AnswersAt)
            throw new IOException("Unable to contact slurm controller");
        if (_isPending && Now < StartsAt)
            return $"CLUSTER: main\n{Arrays.Count}|0|{Waiting}\n";
        for (var task = 0; _isPending && task < Arrays[^1].Tasks; task++)
        {
            await foreach (var batch in NodeTask.Play(Arrays[^1].Folder, task, new LocalRunner(1)).Take(Fate.Batches))
                RunsSaved += batch.Runs;
            if (Fate.State is not null)
                _queue.Add($"{Arrays.Count}|{task}|{Fate.State}|None");
        }
        _isPending = false;
        return string.Join('\n', _queue);
    }
}
