using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace Apparat.Cli;

/// <summary>What one task of a job array does on its node: it simulates the batches of its slice that have no result yet.</summary>
[RequiresUnreferencedCode(ObjectGraphSerialiser.Reflects), RequiresDynamicCode(ObjectGraphSerialiser.Reflects)]
internal static class NodeTask
{
    /// <summary>The first argument of the program on a node. People never type it, so it is not one of the commands.</summary>
    public const string Verb = "cluster-task";

    /// <summary>The job script, which starts this very program in the folder of the array.</summary>
    public static string Script(IEnumerable<string> wordFiles)
    {
        var program = PortableBuildLauncher.Locate();
        return $$"""
            #!/bin/sh
            exec {{Quoted(program)}} {{Verb}} "$SLURM_ARRAY_TASK_ID" "${SLURM_CPUS_PER_TASK:-1}" {{Quoted(
                wordFiles.Select(Path.GetFullPath)
            )}}

            """;

        static string Quoted(IEnumerable<string> words) => string.Join(' ', words.Select(w => $"'{w.Replace("'", @"'\''")}'"));
    }

    /// <summary>Takes the arguments that the script gives, and returns the exit code.</summary>
    public static async Task<int> Start(Terminal terminal, string task, string threads, string[] wordFiles)
    {
        try
        {
            VocabularyPluginOption.Add(wordFiles);
            terminal.DataLine($"Started on {Environment.GetEnvironmentVariable("SLURMD_NODENAME")}.");
            var runner = new LocalRunner(int.Parse(threads, CultureInfo.InvariantCulture));
            await foreach (var batch in Play(new JobArrayFolder("."), int.Parse(task, CultureInfo.InvariantCulture), runner))
                terminal.DataLine(
                    $"Saved {batch.Runs} runs as {batch.Key} after {Environment.CpuUsage.TotalTime.TotalSeconds:0.00} s of processor time."
                );
            return ExitCode.Done;
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or UsageException or RefusedCallException or FormatException)
        {
            terminal.Say($"apparat: {e.Message}");
            return ExitCode.WrongUse;
        }
    }

    /// <summary>Returns each batch once it is saved.</summary>
    public static async IAsyncEnumerable<RunBatch> Play(JobArrayFolder folder, int task, IEnsembleRunner runner)
    {
        for (var waited = Stopwatch.StartNew(); !File.Exists(folder.SliceOf(task)) && waited.Elapsed < JobArrayFolder.Lag; )
            await Task.Delay(TimeSpan.FromSeconds(1));
        var (data, earlier, journal) = (new ObjectGraphSerialiser(), new BatchResultJournals(), folder.NewJournalOf(task));
        var slice = RunBatch.ReadSlice(await File.ReadAllBytesAsync(folder.SliceOf(task)), data);
        earlier.Scan(folder.Location, task);
        foreach (var batch in slice.Where(b => !earlier.Has(b.Key)))
        {
            BatchResultJournals.Append(journal, batch.Key, RunBatch.WriteResult(await runner.Run(batch.Plan), data));
            yield return batch;
        }
    }
}
