namespace Apparat.Model;

/// <summary>An event that moves opinion on an issue, such as a proposal.</summary>
internal interface INewsOnAnIssue
{
    IssueId Issue { get; }
}
