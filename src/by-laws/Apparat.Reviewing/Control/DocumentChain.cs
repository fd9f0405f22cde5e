using Apparat.Importing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;
using Apparat.Rulebooks.Chains;

namespace Apparat.Reviewing;

/// <summary>The chain of choosers in the rulebook of a document, at the sizes that its user has given.</summary>
internal static class DocumentChain
{
    public static ChainAnswer Of(ScenarioDraft draft)
    {
        var book = draft.Page.Rulebook;
        var sizes = DocumentControl.SizesOf(draft).Select(size => new SizeRow(size.Key, size.Value, size.Value));
        return new ChainWriter(new(book with { Rows = [.. sizes, .. book.Rows] }), body => SectionOn(body, draft)).Write();
    }

    private static IEnumerable<Excerpt> SectionOn(string body, ScenarioDraft draft)
    {
        var (book, passages) = (draft.Page.Rulebook, new PassageIndex(draft.Source));
        var likely = (book.SeatsOf(body)?.Sources ?? [])
            .Concat(new SentencesToRead(draft).For(new(body, RuleIds.Seats)))
            .Concat(book.Find<BodyRow>(body)?.Sources ?? []);
        return likely.Take(1).SelectMany(passages.SectionOf).Excerpts();
    }
}
