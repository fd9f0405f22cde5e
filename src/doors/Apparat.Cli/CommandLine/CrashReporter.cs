namespace Apparat.Cli;

/// <summary>What is said when the program itself fails: what the user can do, and a file with the details for a bug report.</summary>
internal static class CrashReporter
{
    /// <summary>The message for a failure nobody foresaw.</summary>
    /// <param name="fault">The failure.</param>
    /// <param name="args">The command as typed.</param>
    public static string Tell(Exception fault, IReadOnlyList<string> args)
    {
        if (Innermost(fault) is OutOfMemoryException)
            return "apparat: there is not enough memory for this. Ask for less at a time, for example with a smaller file or, in a simulation, a smaller --runs.";
        var command = string.Join(' ', args.Select(a => a.Contains(' ') ? $"\"{a}\"" : a));
        var details = $"apparat {command}\n{ProgramVersion.Line}\n\n{fault}\n";
        return $"""
            apparat: the program failed. That is a mistake in Apparat, not in your files.
            What you can do: run "apparat check" on the scenario and correct what it finds, or leave out the option or the part of the file that you added last.
            Please report it, with your file if you can share it: {Written(details) ?? $"the details follow.\n\n{details}"}
            """;
    }

    private static Exception Innermost(Exception fault) => fault.InnerException is { } inner ? Innermost(inner) : fault;

    // Null where no file can be written.
    private static string? Written(string details)
    {
        try
        {
            var file = Path.Combine(Path.GetTempPath(), $"apparat-failure-{Environment.ProcessId}.txt");
            using var writer = new StreamWriter(new FileStream(file, FileMode.CreateNew));
            writer.Write(details);
            return $"the details are in {file}";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
