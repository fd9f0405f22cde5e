using Apparat.ByLaws.Links;
using Apparat.Importing;
using Apparat.Reviewing.Asking;
using Apparat.Reviewing.Meetings;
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
        if (tried.IsEmpty && AfterChange(draft, answer) is { } reopened)
            return reopened;
        var routes = answer.IsWarning && tried.IsEmpty ? DocumentControl.TryStudy(draft, rules.Cancel) : null;
        return (routes?.Fixes ?? new FixSearch(rules)).AddTo(answer);
    }

    // Answers that were saved for an earlier version must not clear a circle or an appointer in this one.
    private static ChainAnswer? AfterChange(ScenarioDraft draft, ChainAnswer saved)
    {
        if (saved.Ends is not (ChainEnd.Members or ChainEnd.Shared) || draft.Page.Saved.Versions.Change is null)
            return null;
        var names = SavedAnswers.None with { Names = draft.Choices.Answers.Names };
        var now = Of(Drafter.Draft(draft.Source, draft.Choices with { Answers = names }, CancellationToken.None));
        if (now.Ends is not (ChainEnd.Circle or ChainEnd.Appointer))
            return null;
        const string Text = "The rules have changed since the saved answers. Which holds now?";
        var links = now.Links.Select(link => $"{TypedLink.Add}={link.Words}@{link.Clauses[0].Id}");
        return now with
        {
            Ends = ChainEnd.Unknown,
            Headline = Text,
            IsWarning = false,
            Fix = "",
            Question = new(
                TypedLink.Add,
                Text,
                [],
                [new($"As Apparat reads them: {now.Headline}", [.. links]), new($"As it was saved: {saved.Headline}", [DocumentChange.Id])]
            ),
        };
    }

    private static IEnumerable<Excerpt> SectionOn(string body, ScenarioDraft draft)
    {
        var (book, passages) = (draft.Page.Rulebook, new PassageIndex(draft.Source));
        if (LinkReader.IsBrief(draft.Source.Sources) && SentencesNaming(book.NameOf(body), draft) is [_, ..] naming)
            return naming.Select(index => passages[index].Excerpt);
        var likely = (book.SeatsOf(body)?.Sources ?? [])
            .Concat(new SentencesToRead(draft).For(new(body, RuleIds.Seats)))
            .Concat(book.Find<BodyRow>(body)?.Sources ?? []);
        return likely.Take(1).SelectMany(passages.SectionOf).Excerpts();
    }

    // A few typed rules have no sections.
    private static List<int> SentencesNaming(string name, ScenarioDraft draft)
    {
        var text = draft.Source.ReadLinks(draft.Page.Names.Board, CancellationToken.None);
        var body = text.Find(name);
        return [.. text.Sentences.Where(sentence => sentence.Mentions.Bodies().Contains(body)).Select(sentence => sentence.Index)];
    }
}
