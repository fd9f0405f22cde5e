using System.Runtime;
using System.Runtime.CompilerServices;

namespace Apparat.Cli;

/// <summary>Lets another core compile ahead the methods that a command needed last time. That is half of the wait for a document.</summary>
internal static class StartupProfile
{
    public static void Use(string? command)
    {
        if (
            !RuntimeFeature.IsDynamicCodeCompiled
            || command is not ("lint" or "rules" or "ask" or "meeting" or "control" or "import" or "claims" or "explain")
        )
            return;
        if (
            Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify)
            is not [_, ..] data
        )
            return;
        // .NET writes a profile in place. Each process has its own copy, so that none reads what another has half written.
        var folder = Path.Combine(data, "apparat", "start-up");
        var (shared, own) = (Path.Combine(folder, command), Path.Combine(folder, Path.GetRandomFileName()));
        Try(() =>
        {
            ProfileOptimization.SetProfileRoot(Directory.CreateDirectory(folder).FullName);
            if (File.Exists(shared))
                File.Copy(shared, own);
            ProfileOptimization.StartProfile(Path.GetFileName(own));
            File.Delete(own);
        });
        AppDomain.CurrentDomain.ProcessExit += (_, _) =>
        {
            ProfileOptimization.StartProfile(null);
            Try(() => File.Move(own, shared, overwrite: true));
        };
    }

    private static void Try(Action useFiles)
    {
        try
        {
            useFiles();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Without a profile the command is only slower.
        }
    }
}
