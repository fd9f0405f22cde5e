using Apparat.Importing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Page;
using Apparat.Rulebooks.Chains;
using Apparat.Rulebooks.Control;

namespace Apparat.Reviewing;

/// <summary>The chain of choosers in the rulebook of a document, at the sizes that its user has given.</summary>
internal static class DocumentChain
{
    /// <param name="draft">The document.</param>
    /// <param name="tried">Changes that are made first.</param>
    public static ChainAnswer Of(ScenarioDraft draft, params ImmutableArray<Safeguard> tried)
    {
        var written = new Organisation(draft.Page.Rulebook, new() { Seats = DocumentControl.SizesOf(draft) }, CancellationToken.None);
        var rules = tried.Aggregate(written, (sofar, change) => change.AddTo(sofar));
        var answer = new ChainWriter(rules.Chain, body => SectionOn(body, draft)).Write();
        var routes = answer.IsWarning && tried.IsEmpty ? DocumentControl.TryStudy(draft, rules.Cancel) : null;
        return (routes?.Fixes ?? new FixSearch(rules)).AddTo(answer);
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
