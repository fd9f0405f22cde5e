namespace Apparat.Cli;

/// <summary>A form of output and where it goes; <c>-</c> is standard output.</summary>
internal sealed record LintOutputTarget(string Kind, string File)
{
    public static readonly string[] Kinds = ["text", "json", "sarif", "junit", "github", "markdown", "badge"];

    public bool IsPrinted => File == "-";

    public static LintOutputTarget Parse(string text)
    {
        var parts = text.Split('=', 2);
        if (!Kinds.Contains(parts[0]))
            throw new UsageException($"There is no output format \"{parts[0]}\". Use one of {string.Join(", ", Kinds)}.");
        return parts is [_, ""]
            ? throw new UsageException($"--out {text} needs the name of a file after \"=\".")
            : new LintOutputTarget(parts[0], parts.Length == 1 ? "-" : parts[1]);
    }

    /// <summary>How a review is put into text.</summary>
    public Func<ByLawReview, string> Tell { get; init; } = review => ReviewText.Usual.InBrief(review);

    public void Write(Terminal terminal, LintTargetRunner linter, Severity? threshold, OutputFiles written, bool force)
    {
        var (charters, unread) = (linter.Charters, linter.Unread);
        var text = Kind switch
        {
            "json" => JsonFindings.Render(charters, unread, linter.NotChecked),
            "sarif" => SarifFindings.Render(FromRoot(charters), ProgramVersion.Program, FromRoot(unread)),
            "junit" => JunitFindings.Render(charters, threshold, unread),
            "github" => GithubFindings.Render(FromRoot(charters), FromRoot(unread)),
            "markdown" => MarkdownFindings.Render(charters, unread),
            "badge" => Badge.Render(charters, unread),
            _ => TextFindings.Render(charters, unread, Tell),
        };
        if (!IsPrinted)
            written.WriteReport(File, text, Kind, force);
        else if (Kind == "text")
            terminal.Prose(text);
        else
            terminal.Data(text);
    }

    // GitHub looks for files from the top of the repository, wherever the program was started.
    private static List<LintedCharter> FromRoot(List<LintedCharter> charters) =>
        [.. charters.Select(c => c with { File = RepositoryRoot.PathOf(c.File) })];

    private static List<UnreadCharter> FromRoot(List<UnreadCharter> unread) =>
        [.. unread.Select(c => c with { File = RepositoryRoot.PathOf(c.File) })];
}
