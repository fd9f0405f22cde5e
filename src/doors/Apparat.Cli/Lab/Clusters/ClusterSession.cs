namespace Apparat.Cli;

/// <summary>What surrounds a command on a cluster: it claims its shared folder first, and clears away its jobs and files afterwards.</summary>
internal static class ClusterSession
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    public static async Task<int> Run(
        Terminal terminal,
        SlurmClient slurm,
        string folder,
        Func<Task<int>> command,
        CancellationToken cancel
    )
    {
        // Without a cluster this fails before any file is made.
        await slurm.Tasks();
        var claim = Claim(folder);
        // A busy controller may take this long to answer scancel.
        CancelSignalHandler.Allow(TimeSpan.FromMinutes(1));
        var isAnswered = false;
        try
        {
            var code = await command();
            isAnswered = code is ExitCode.Done or ExitCode.Findings or ExitCode.Imprecise;
            return code;
        }
        catch (IOException) when (cancel.IsCancellationRequested)
        {
            // Ctrl-C also reaches the Slurm command that is running just then.
            throw new OperationCanceledException(cancel);
        }
        finally
        {
            await EndJobs(terminal, slurm, isAnswered);
            await claim.DisposeAsync();
            if (isAnswered || !Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Any(IsFromANode))
                Remove(terminal, folder);
            else
                terminal.Say(
                    $"Logs and finished runs are kept in {folder}. To go on, type the same command; add --force if it saved a partial result."
                );
        }
    }

    private static bool IsFromANode(string file) => Path.GetExtension(file) is ".log" or BatchResultJournals.Extension;

    private static FileStream Claim(string folder)
    {
        if (OperatingSystem.IsWindows())
            throw new UsageException("Slurm does not run on Windows. Use --cluster slurm on a login node of your cluster.");
        // The folder holds the script that runs in the user's name. Setting its mode also fails if someone else made it.
        Directory.CreateDirectory(folder, OwnerOnly);
        File.SetUnixFileMode(folder, OwnerOnly | (File.GetUnixFileMode(folder) & UnixFileMode.SetGroup));
        var file = Path.Combine(folder, "lock");
        try
        {
            return new FileStream(file, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException) when (File.Exists(file))
        {
            throw new UsageException($"The same command is already running in {folder}. Wait for it, or stop it first.");
        }
    }

    private static async Task EndJobs(Terminal terminal, SlurmClient slurm, bool isAnswered)
    {
        try
        {
            // A task that has just saved its last result gets a moment to end as completed.
            if (isAnswered && (await slurm.Tasks()).Any(t => !t.HasEnded))
                await Task.Delay(TimeSpan.FromSeconds(1));
            await slurm.Cancel();
        }
        catch (IOException e)
        {
            terminal.Say($"{e.Message}\nJobs may be left. To cancel them: scancel --name={slurm.Name}");
        }
    }

    private static void Remove(Terminal terminal, string folder)
    {
        try
        {
            Directory.Delete(folder, recursive: true);
        }
        catch (IOException e)
        {
            terminal.Say($"{folder} is no longer needed, but could not be removed: {e.Message}");
        }
    }
}
