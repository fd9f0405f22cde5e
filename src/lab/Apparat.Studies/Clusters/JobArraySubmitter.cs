using System.Text.RegularExpressions;

namespace Apparat.Studies;

/// <summary>Hands one array to a controller that may be too busy to answer, or may limit the number of a user's jobs.</summary>
internal sealed partial class JobArraySubmitter(SlurmClient slurm, TimeProvider time, Action<string> say)
{
    /// <summary>How long the tasks of the array before may take to leave the queue, where they count against a limit.</summary>
    private static readonly TimeSpan LongestExit = TimeSpan.FromMinutes(1);

    /// <summary>How long a job may take to show in the queue after sbatch gave up. One that comes later still only repeats work.</summary>
    private static readonly TimeSpan LongestEntry = TimeSpan.FromSeconds(20);

    private readonly long _start = time.GetTimestamp();

    private TimeSpan Age => time.GetElapsedTime(_start);

    [GeneratedRegex(
        "timed out|Unable to contact|Zero Bytes were|standby mode|Connection (refused|reset)|Rate limit exceeded",
        RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex NoAnswer { get; }

    // Slurm has one sentence for all limits of an account, and may name the limit before it. The last three messages mean MaxJobCount.
    [GeneratedRegex(
        @"(Max|Grp)SubmitJob|\A(?!.*error: (QOS|Assoc)).*job submit limit|MaxJobCount limit|Unable to create job record|Resource temporarily unavailable",
        RegexOptions.ExplicitCapture | RegexOptions.Singleline,
        1000
    )]
    private static partial Regex TooManyJobs { get; }

    /// <summary>The number of the job; null if the cluster does not take so many tasks.</summary>
    /// <exception cref="IOException">It takes none, or has not answered for a long time.</exception>
    public async Task<string?> Send(JobArrayFolder array, int tasks, CancellationToken cancel)
    {
        HashSet<string>? earlier = null;
        TimeSpan? unanswered = null;
        for (; ; await Task.Delay(TimeSpan.FromSeconds(Math.Clamp(Age.TotalSeconds / 2, 2, 60)), time, cancel))
        {
            SlurmTask[] queue = [];
            try
            {
                queue = await slurm.Tasks();
                earlier ??= [.. queue.Select(t => t.Job)];
                // The controller may have taken the job although sbatch gave up waiting for its answer.
                if (Array.Find(queue, t => !earlier.Contains(t.Job)) is { } arrived)
                    return arrived.Job;
                if (unanswered is null || Age - unanswered >= LongestEntry)
                    return await slurm.Submit(array, tasks);
            }
            catch (IOException e) when (NoAnswer.IsMatch(e.Message) && Age < SlurmClient.LongestSilence)
            {
                if (unanswered is null)
                    say($"{e.Message}\nApparat will look for the job, and submit it again if it has not arrived.");
                unanswered = Age;
            }
            catch (IOException e) when (TooManyJobs.IsMatch(e.Message))
            {
                if (queue.Any(t => !t.HasEnded) && Age < LongestExit)
                    continue;
                return tasks > 1
                    ? null
                    : throw new IOException(
                        $"{e.Message}\nThe cluster refuses even one task, so --tasks cannot help. Wait for your other jobs to end, or use another partition or account.",
                        e
                    );
            }
        }
    }
}
