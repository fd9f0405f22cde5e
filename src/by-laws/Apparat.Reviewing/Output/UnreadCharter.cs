namespace Apparat.Reviewing;

/// <summary>A file that could not be read. Every output names it, so that nobody takes it for a file without findings.</summary>
/// <param name="File">The file from the current folder, with forward slashes.</param>
/// <param name="Errors">What is wrong with it; at least one.</param>
internal sealed record UnreadCharter(string File, ImmutableArray<Diagnostic> Errors)
{
    /// <summary>The file of a place, from the current folder.</summary>
    public string FileOf(SourceSpan place) => LintedCharter.FileOf(File, place);
}
