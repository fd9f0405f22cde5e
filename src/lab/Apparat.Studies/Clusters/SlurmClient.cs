using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Apparat.Studies;

/// <summary>A task of a job array, as squeue reports it.</summary>
internal sealed record SlurmTask(string Job, int Index, string State, string Reason)
{
    /// <summary>Any other state may still lead to results.</summary>
    public bool HasEnded => LostItsNode || State is "COMPLETED" or "CANCELLED" or "FAILED" or "TIMEOUT" or "DEADLINE" or "OUT_OF_MEMORY";

    /// <summary>It ended through no fault of its own, and the cluster did not requeue it.</summary>
    public bool LostItsNode => State is "NODE_FAIL" or "BOOT_FAIL" or "PREEMPTED";

    /// <summary>It neither works nor has ended, for another reason than an ordinary queue.</summary>
    public bool IsDelayed =>
        State == "PENDING"
            ? Reason is not ("" or "None" or "Resources" or "Priority")
            : !HasEnded && State is not ("RUNNING" or "CONFIGURING" or "COMPLETING");

    /// <summary>It will not start until somebody releases it.</summary>
    public bool IsHeld =>
        State is "REQUEUE_HOLD" or "RESV_DEL_HOLD" or "SPECIAL_EXIT"
        || Reason == "JobHoldMaxRequeue"
        || Reason.Contains("held", StringComparison.OrdinalIgnoreCase);
}

/// <summary>
/// Slurm's commands, for the user's jobs of one name. The name finds them again even if the program was killed before it heard their number.
/// It never calls sacct, because many clusters keep no accounts.
/// </summary>
/// <param name="name">The name of the jobs.</param>
/// <param name="options">The user's options for sbatch.</param>
/// <param name="call">Runs a command and returns its output; throws <see cref="IOException"/> if it fails.</param>
internal sealed partial class SlurmClient(string name, IReadOnlyList<string> options, Func<string, string[], Task<string>> call)
{
    private const int DefaultArraySize = 1001;

    /// <summary>Long enough for a controller to restart or hand over to its backup.</summary>
    public static readonly TimeSpan LongestSilence = TimeSpan.FromMinutes(15);

    public string Name => name;

    [GeneratedRegex(@"(MaxArraySize|max_array_tasks) *= *(?<size>[0-9]{1,9})", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex ArrayLimit { get; }

    // A site's wrapper may print more lines, and the name of the cluster may follow the number.
    [GeneratedRegex(@"^(?<job>[0-9]+)(;.*)?$", RegexOptions.ExplicitCapture | RegexOptions.Multiline, 1000)]
    private static partial Regex Submitted { get; }

    /// <summary>Runs one of Slurm's programs from the search path.</summary>
    public static async Task<string> Call(string program, string[] arguments)
    {
        // Given a bare name, .NET would prefer a file in the current folder, which others may share.
        var found = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => Path.Combine(folder, program))
            .FirstOrDefault(File.Exists);
        if (found is null)
            throw new RefusedCallException(
                $"Slurm's {program} is not on this computer's PATH. Use --cluster slurm on a login node of your cluster."
            );
        var start = new ProcessStartInfo(found, arguments)
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var variable in start.Environment.Keys.Where(HidesJobsOrBlocks).ToArray())
            start.Environment.Remove(variable);
        try
        {
            var said = await Process.RunAndCaptureTextAsync(start);
            return said.ExitStatus.ExitCode == 0
                ? said.StandardOutput
                : throw new IOException($"Slurm's {program} failed:\n{said.StandardError.Trim()}");
        }
        catch (Win32Exception e)
        {
            throw new IOException($"{found} cannot be started: {e.Message}", e);
        }
    }

    /// <summary>The most tasks that the cluster allows in one array.</summary>
    public async Task<int> MostTasks()
    {
        try
        {
            var limits = ArrayLimit.Matches(await call("scontrol", ["show", "config"]));
            var most = limits
                .Select(m => int.Parse(m.Groups["size"].Value, CultureInfo.InvariantCulture))
                .DefaultIfEmpty(DefaultArraySize)
                .Min();
            return most > 0
                ? most
                : throw new RefusedCallException(
                    "This cluster allows no job arrays (MaxArraySize is 0). Use apparat run --slice in jobs of your own."
                );
        }
        catch (IOException)
        {
            // If the real limit is lower, sbatch says so.
            return DefaultArraySize;
        }
    }

    /// <summary>Submits an array and returns its job number.</summary>
    public async Task<string> Submit(JobArrayFolder folder, int tasks)
    {
        string[] arguments =
        [
            "--requeue",
            "--ntasks=1",
            .. options,
            "--parsable",
            $"--job-name={name}",
            $"--array=0-{tasks - 1}",
            $"--chdir={folder.Location}",
            // The whole path is a pattern to Slurm.
            $"--output={Path.Combine(folder.Location.Replace("%", "%%"), JobArrayFolder.LogPattern)}",
            "--open-mode=append",
            folder.Script,
        ];
        var answer = await call("sbatch", arguments);
        return Submitted.Match(answer) is { Success: true } match
            ? match.Groups["job"].Value
            : throw new IOException($"Slurm's sbatch gave no job number: {answer.Trim()}");
    }

    /// <summary>The tasks that Slurm remembers. It forgets those that have ended after a few minutes (MinJobAge).</summary>
    public async Task<SlurmTask[]> Tasks()
    {
        var answer = await call("squeue", [.. Ours, "--all", "--array", "--states=all", "--noheader", "--format=%F|%K|%T|%r"]);
        return
        [
            .. answer
                .Split('\n')
                .Select(line => line.Split('|', 4, StringSplitOptions.TrimEntries))
                .Where(cells => cells.Length == 4)
                .Select(c => new SlurmTask(c[0], int.TryParse(c[1], CultureInfo.InvariantCulture, out var index) ? index : 0, c[2], c[3])),
        ];
    }

    public Task Cancel() => call("scancel", Ours);

    private string[] Ours => [$"--name={name}", $"--user={Environment.UserName}"];

    private static bool HidesJobsOrBlocks(string variable) =>
        variable.Split('_')[0] is "SQUEUE" or "SCANCEL" || variable is "SBATCH_WAIT" or "SBATCH_ERROR";
}
