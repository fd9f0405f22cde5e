namespace Apparat.Cli;

/// <summary>
/// The files a command writes after it has printed its answer. One that cannot be written is reported, and costs neither the answer nor
/// the other files; what was cancelled replaces nothing.
/// </summary>
/// <param name="isComplete">False if the answer was cancelled before it was whole.</param>
internal sealed class OutputFiles(Terminal terminal, bool isComplete)
{
    private bool _failed;

    /// <summary>Writes a page or another text; gives its full path, or null if it was not written.</summary>
    public string? Write(string file, Func<string> text, bool force, bool own = false) =>
        Try(file, () => terminal.Files.Write(file, text(), force, own));

    public void WriteReport(string file, string text, string kind, bool force) =>
        Try(file, () => terminal.Files.WriteReport(file, text, kind, force));

    public async Task Write(string file, Func<Task> write)
    {
        if (IsKept(file))
            return;
        try
        {
            await write();
        }
        catch (Exception e) when (IsOfFiles(e))
        {
            Failed(e);
        }
    }

    /// <summary>The exit code of the command: a file that is missing is not passed over in silence.</summary>
    public int End(int code) => _failed && code == ExitCode.Done ? ExitCode.WrongUse : code;

    private static bool IsOfFiles(Exception e) =>
        e is IOException or UnauthorizedAccessException or UsageException or OpenQuestionException;

    private string? Try(string file, Func<string> write)
    {
        if (IsKept(file))
            return null;
        try
        {
            return write();
        }
        catch (Exception e) when (IsOfFiles(e))
        {
            return Failed(e);
        }
    }

    private string? Failed(Exception e)
    {
        terminal.Say($"apparat: {e.Message}");
        _failed = true;
        return null;
    }

    private bool IsKept(string file)
    {
        var kept = !isComplete && SafeFileSaver.IsThere(file);
        if (kept)
            terminal.Say($"{file} has not changed, because the command was cancelled.");
        return kept;
    }
}
