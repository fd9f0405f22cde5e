using System.Globalization;
using System.Runtime.InteropServices;

namespace Apparat.Cli;

/// <summary>
/// Only the portable program can load words, use a cluster, or compile its code by a profile of the job. The native tool has it beside
/// itself. Profiling slows a short command by a fifth and is chosen when .NET starts, so a long job starts again.
/// </summary>
internal static class PortableBuildLauncher
{
    private const string Profiling = "DOTNET_TieredPGO";

    // About where profiling has paid for itself in the largest shipped scenario.
    private const int ManyRuns = 5000;

    /// <summary>Replaces this process where that helps, so that signals and the exit code need no passing on. Windows cannot do that.</summary>
    public static void TakeOver(string[] args)
    {
        if (OperatingSystem.IsWindows())
            return;
        var isToProfile = IsLongJob(args) && Environment.GetEnvironmentVariable(Profiling) is null;
        if (isToProfile)
        {
            _ = SetVariable(Profiling, "1", overwrite: 0);
            // 512 calls, which .NET reads as a hexadecimal number. What a run calls once gets there, and what reads the scenario does not.
            _ = SetVariable("DOTNET_TC_CallCountThreshold", "200", overwrite: 0);
        }
        var isNeeded = !VocabularyPluginOption.CanLoad && (ValueOf("--words", args) ?? ValueOf("--cluster", args)) is not null;
        if ((isToProfile || isNeeded) && Locate() is [var file, ..] program)
            _ = Execute(file, [.. program, .. args, null]);
    }

    public static bool IsLongJob(string[] args) =>
        long.TryParse(ValueOf("--runs", args), CultureInfo.InvariantCulture, out var runs) && runs >= ManyRuns;

    /// <summary>The words that start it; none if the native program came without it.</summary>
    public static string[] Locate()
    {
        var (self, library) = (Environment.ProcessPath!, Path.Combine(AppContext.BaseDirectory, "Apparat.Cli.dll"));
        if (VocabularyPluginOption.CanLoad)
            return Path.GetFileName(self) == "dotnet" ? [self, library] : [self];
        return File.Exists(library) ? [Path.Combine(Environment.GetEnvironmentVariable("DOTNET_ROOT") ?? "", "dotnet"), library] : [];
    }

    private static string? ValueOf(string option, string[] args) =>
        args.SelectMany(word => word.Split(['=', ':'], 2)).SkipWhile(word => word != option).ElementAtOrDefault(1);

    // Environment.SetEnvironmentVariable changes only .NET's own copy, which the next program does not get.
    [DllImport("libc", EntryPoint = "setenv")]
    private static extern int SetVariable(string name, string value, int overwrite);

    [DllImport("libc", EntryPoint = "execvp")]
    private static extern int Execute(string file, string?[] arguments);
}
