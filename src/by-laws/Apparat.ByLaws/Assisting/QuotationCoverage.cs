using System.Text.Json.Nodes;

namespace Apparat.ByLaws;

/// <summary>How much of a document an assistant's scenario has quoted.</summary>
internal static class QuotationCoverage
{
    private const int MostShown = 5;

    /// <summary>A sentence with the counts, and the first sentences left out that may bear on power.</summary>
    public static (string Summary, JsonArray FirstUnread) Of(QuotableDocument document, IEnumerable<FoundQuotation?> quotations)
    {
        var (all, used) = (document.Rules.All, quotations.SelectMany(quotation => quotation?.Sentences ?? []).ToHashSet());
        var unread = Array.FindAll(all, rule => rule.Sentence.Reading.Status != SentenceStatus.Aside && !used.Contains(rule));
        return (
            $"The scenario uses {used.Count} of the document's {all.Length} sentences. Of the others, {unread.Length} may bear on power.",
            JsonArrays.Of(
                unread.OrderBy(rule => rule.Sentence.Reading.Status != SentenceStatus.Read).Take(MostShown),
                QuotableDocument.Show
            )
        );
    }
}
