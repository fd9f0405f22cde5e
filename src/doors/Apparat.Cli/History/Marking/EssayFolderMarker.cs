namespace Apparat.Cli;

/// <summary>Marks the essays of a class, and saves a page for each. Every reply is saved as it arrives, so a second run asks only for the rest.</summary>
internal sealed class EssayFolderMarker(Terminal terminal, SingleEssayMarker check, Scenario scenario)
{
    private const string Pages = "marked";

    private string? _lastFailedCall;

    /// <summary>Word keeps a file that begins with ~$ beside each open document.</summary>
    public static IEnumerable<string> EssaysIn(string folder) =>
        Directory
            .EnumerateFiles(folder, "*", new EnumerationOptions())
            .Where(file => DocumentReader.IsDocument(file) && !Path.GetFileName(file).StartsWith("~$", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);

    public int Run(EssayArguments order, bool force, CancellationToken cancel)
    {
        if (EssaysIn(order.Path).ToList() is not [_, ..] files)
            throw new UsageException($"There is no essay in {order.Path}. Put one file for each pupil into it.");
        var codes = new List<int>();
        try
        {
            foreach (var file in files)
                codes.Add(Mark(order with { Path = file }, force, cancel));
        }
        catch (OperationCanceledException)
        {
            return terminal.Stopped(
                $"Stopped after {codes.Count} of {Writing.Count(files.Count, "essay")}. Run the same command to go on."
            );
        }
        var done = codes.Count(code => code != ExitCode.BadInput);
        terminal.DataLine(
            $"Checked {done} of {Writing.Count(files.Count, "essay")}.{(done > 0 ? $" The pages are in {Path.Combine(order.Path, Pages)}." : "")}"
        );
        if (order.Model is null)
            terminal.Say("Add --llm provider/name to have a language model read the essays that have no saved reply. It can mark errors.");
        return codes.Max();
    }

    private int Mark(EssayArguments order, bool force, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        var name = Path.GetFileName(order.Path);
        try
        {
            var essay = check.Mark(order, cancel);
            var page = Path.Combine(Path.GetDirectoryName(order.Path)!, Pages, $"{name}.html");
            var saved = terminal.Files.Write(page, EssayPage.Render(name, essay, scenario), force, own: true);
            terminal.Prose($"{name}: {string.Join(' ', essay.Notices.Prepend(essay.Summary))}\n");
            if (saved != Path.GetFullPath(page) && terminal.Files.KeepsEarlierOutput)
                terminal.Say($"Its page is {Path.GetFileName(saved)}, since {Path.GetFileName(page)} has an earlier marking.");
            _lastFailedCall = null;
            return SingleEssayMarker.ExitCodeOf(essay);
        }
        // A call that fails twice in a row in the same way will fail for every essay.
        catch (UsageException e) when (e.Message != _lastFailedCall)
        {
            _lastFailedCall = e.Message;
            return Failed(name, e);
        }
        catch (Exception e)
            when (e is DocumentException or ReplyException or OpenQuestionException or IOException or UnauthorizedAccessException)
        {
            return Failed(name, e);
        }
    }

    private int Failed(string name, Exception failure)
    {
        terminal.Prose($"{name}: Not checked. {failure.Message}\n");
        return ExitCode.BadInput;
    }
}
