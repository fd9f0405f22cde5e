namespace Apparat.Model;

/// <summary>What a motion asks if it is not about a person: to change policy, or to withhold a document from its widest audience.</summary>
/// <param name="Issue">The issue of policy; null for any.</param>
/// <param name="Document">The document; null if the motion is on policy.</param>
public sealed record Topic(IssueId? Issue = null, DocumentId? Document = null)
{
    /// <summary>Whether one motion can have both topics.</summary>
    public bool Overlaps(Topic? other) =>
        other is not null && Document == other.Document && (Issue is null || other.Issue is null || Issue == other.Issue);

    /// <summary>What a yes or a no asks for, in words that can follow "to".</summary>
    public string InWords(Scenario scenario, bool yes)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return Document is { } document
            ? $"{(yes ? "withhold" : "publish")} {scenario.Documents[document.Index].Name}"
            : $"{(yes ? "change" : "keep")} policy{(Issue is { } issue ? $" on {scenario.Issues[issue.Index].Name}" : "")}";
    }
}
