using Apparat.Language;
using Apparat.Linting;
using Apparat.Model;
using Apparat.Rulebooks.Chains;

namespace Apparat.Reviewing;

/// <summary>The warning that opens a review, as a finding that fails a check and that a baseline can accept.</summary>
internal static class ChainFinding
{
    /// <summary>Null if the chain gives no warning, or if an error on one of its clauses is already found.</summary>
    public static Finding? Of(ChainAnswer? chain, Charter charter, IEnumerable<Finding> found)
    {
        if (chain is not { IsWarning: true })
            return null;
        var links = chain.Links.RemoveAll(link => !link.IsOnMainLine);
        ImmutableArray<Evidence> evidence =
        [
            .. from sentence in links.SelectMany(link => link.Clauses).Distinct()
            join clause in charter.Clauses on sentence.Id equals clause.Id.Text
            select new Evidence(sentence.Id, clause.Id, sentence.Quote, clause.Span),
        ];
        var ofErrors = found.Where(finding => finding.Severity == Severity.Error).SelectMany(finding => finding.Evidence);
        if (ofErrors.IntersectBy(evidence.Select(one => one.Clause), one => one.Clause).Any())
            return null;
        var id =
            chain.Ends != ChainEnd.Circle ? "TEN002"
            : links is [_] ? "CAP001"
            : "CAP002";
        return new()
        {
            Rule = CharterLinter.Rules.First(rule => rule.Id == id),
            Severity = Severity.Error,
            Message = chain.Headline.TrimEnd('.'),
            Organs = [.. links.Select(link => link.From).Union([chain.Bodies[0]])],
            Evidence = evidence.IsEmpty ? [new("saved answer", null, links[0].Words, SourceSpan.Nowhere)] : evidence,
        };
    }
}
