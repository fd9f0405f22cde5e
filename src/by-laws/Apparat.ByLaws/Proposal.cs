namespace Apparat.ByLaws;

/// <summary>How a change to the rules was written down.</summary>
internal enum ProposalForm
{
    /// <summary>The rules, or some of their sections, as they would read.</summary>
    WholeText,

    /// <summary>The rules, or some of their sections, with tracked changes or crossed-out words.</summary>
    Redline,

    /// <summary>Instructions that strike, insert or replace words and sections.</summary>
    Resolution,
}

/// <summary>A part of a proposal that Apparat could not work into the current rules.</summary>
/// <param name="Text">Its own words.</param>
/// <param name="Problem">Why it cannot be placed, and what to write instead.</param>
internal sealed record UnplacedInstruction(string Text, string Problem);

/// <summary>The rules before and after a proposed change, each as a whole document.</summary>
/// <param name="Current">The rules as they are.</param>
/// <param name="Proposed">The rules as they would be, without what is <paramref name="Unplaced"/>.</param>
/// <param name="Form">How the change was written down.</param>
/// <param name="Unplaced">What could not be placed exactly. While there is any, the proposal may change more than is shown.</param>
internal sealed record Proposal(
    ImportedDocument Current,
    ImportedDocument Proposed,
    ProposalForm Form,
    ImmutableArray<UnplacedInstruction> Unplaced
)
{
    /// <summary>The paragraphs of its recitals and reasons.</summary>
    internal ImmutableArray<string> LeftOut { get; init; } = [];

    /// <summary>The changes for which a redline has no mark. They can be found only if the current rules came with it.</summary>
    internal ImmutableArray<PassageChange> Unmarked { get; init; } = [];

    /// <summary>Reads a proposal in any language and without the built-in reader, since a language model may have given the rules.</summary>
    internal static Proposal ReadSentences(
        IReadOnlyList<DocumentSource> current,
        IReadOnlyList<DocumentSource> proposed,
        IDocumentPrograms? programs,
        IProgress<double>? progress,
        CancellationToken cancel
    )
    {
        ArgumentOutOfRangeException.ThrowIfZero(proposed.Count);
        var versions = new ProposalReader(programs, progress, cancel).Read(current, proposed);
        var before = ImportedDocument.Of(versions.Current);
        var after = ImportedDocument.Of(UnchangedSentences.Share(versions.Current, versions.Proposed));
        return new(
            before,
            after,
            versions.IsResolution ? ProposalForm.Resolution
                : versions.IsRedline ? ProposalForm.Redline
                : ProposalForm.WholeText,
            [.. versions.Unplaced.Select(one => new UnplacedInstruction(one.Text, one.Problem))]
        )
        {
            LeftOut = [.. versions.LeftOut],
            Unmarked = versions.Base is { } redline ? UnmarkedChanges.In(redline, before, after, cancel) : [],
        };
    }
}
