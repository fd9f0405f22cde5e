namespace Apparat.Studies;

/// <summary>Watches one submitted array, and asks Slurm about it less often the longer it takes.</summary>
internal sealed class JobArrayWatcher(SlurmClient slurm, string job, JobArrayFolder folder, TimeProvider time, Action<string> say)
{
    private const int LinesOfLog = 8;

    private readonly long _start = time.GetTimestamp();
    private readonly HashSet<(string State, string Reason)> _told = [];

    // The last state seen of each task, kept after Slurm has forgotten it.
    private readonly SortedDictionary<int, SlurmTask> _tasks = [];
    private TimeSpan _nextQuestion = TimeSpan.FromSeconds(1);
    private TimeSpan? _silentSince;
    private TimeSpan? _ended;

    public JobArrayFolder Folder => folder;

    /// <summary>How long to wait before looking for results again.</summary>
    public TimeSpan Pause => TimeSpan.FromSeconds(Math.Clamp(Age.TotalSeconds / 50, 0.1, 10));

    public bool WasCancelled => _tasks.Values.Any(t => t.State == "CANCELLED");

    public bool LostANode => _tasks.Values.Any(t => t.LostItsNode);

    private TimeSpan Age => time.GetElapsedTime(_start);

    /// <summary>Whether all tasks have ended, and their results have had time to show.</summary>
    /// <exception cref="IOException">Slurm has not answered for a long time.</exception>
    public async Task<bool> IsOver()
    {
        if (_ended is null && Age >= _nextQuestion)
            await Ask();
        var allFailed = _tasks.Count > 0 && _tasks.Values.All(t => t.State == "FAILED");
        return _ended is { } ended && (allFailed || WasCancelled || Age - ended >= JobArrayFolder.Lag);
    }

    /// <summary>Why results are missing, and what to do about it.</summary>
    public string Failure()
    {
        if (WasCancelled)
            return $"Slurm job {job} was cancelled outside Apparat.";
        var task = _tasks.Values.FirstOrDefault(t => t.HasEnded && t.State != "COMPLETED");
        var log = folder.LogOf(task?.Index ?? 0);
        var advice = task?.State switch
        {
            "TIMEOUT" => "Allow more time with --time.",
            "OUT_OF_MEMORY" => "Ask for more memory, for example with --sbatch mem=4G.",
            _ when File.Exists(log) => $"{log} says:\n{string.Join('\n', File.ReadLines(log).Where(IsMessage).TakeLast(LinesOfLog))}",
            _ =>
                $"It left no log, so the nodes may not be able to write to {folder.Location}. Name a folder that they share with --shared.",
        };
        return $"Slurm job {job} ended without results{(task is null ? "" : $" ({task.State})")}. {advice}";

        // The lines of a stack trace are indented.
        static bool IsMessage(string line) => line is [not ' ', ..];
    }

    private async Task Ask()
    {
        _nextQuestion = Age + TimeSpan.FromSeconds(Math.Clamp(Age.TotalSeconds / 2, 1, 60));
        SlurmTask[] tasks;
        try
        {
            tasks = [.. (await slurm.Tasks()).Where(t => t.Job == job)];
        }
        catch (IOException e) when (_silentSince is null || Age - _silentSince < SlurmClient.LongestSilence)
        {
            if (_silentSince is null)
                say($"{e.Message}\nApparat goes on collecting results and will ask again.");
            _silentSince ??= Age;
            return;
        }
        _silentSince = null;
        foreach (var task in tasks)
        {
            // Slurm accepts a job that can never start, such as one above the time limit of its partition.
            if (task.IsDelayed && _told.Add((task.State, task.Reason)))
                say(
                    $"Task {job}_{task.Index} is waiting ({task.State}). Slurm's reason: {task.Reason}."
                        + (task.IsHeld ? $" It stays held until you or an administrator type: scontrol release {job}" : "")
                );
            _tasks[task.Index] = task;
        }
        if (tasks.All(t => t.HasEnded))
            _ended = Age;
    }
}
