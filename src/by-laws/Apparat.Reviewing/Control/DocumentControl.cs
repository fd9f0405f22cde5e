using Apparat.Importing;
using Apparat.Rulebooks.Control;

namespace Apparat.Reviewing;

/// <summary>Hands the rulebook of a document to the search, with the sizes that its user has given.</summary>
internal static class DocumentControl
{
    /// <exception cref="ByLawException">The rulebook is past a limit of the search.</exception>
    public static ControlStudy Study(ScenarioDraft draft, CancellationToken cancel, SittingTerms? terms = null)
    {
        var book = draft.Page.Rulebook;
        var sizes = (
            from body in draft.Bodies.Select(one => one.Source)
            where draft.Choices.Sizes.ContainsKey(body.Name)
            let id = body.Kind == ByLaws.BodyKind.Membership ? BodyIds.Members
            : body.Governs ? BodyIds.Board
            : book.Bodies.FirstOrDefault(row => row.Name.Equals(body.Name, StringComparison.OrdinalIgnoreCase))?.Id ?? body.Name
            select KeyValuePair.Create(id, draft.Choices.Sizes[body.Name])
        )
            .DistinctBy(size => size.Key)
            .ToImmutableDictionary();
        var facts = new ControlFacts(sizes.TryGetValue(BodyIds.Members, out var members) ? members : null, draft.Choices.Turnout);
        return new(book, facts with { Seats = sizes, Terms = terms }, cancel);
    }

    /// <summary>The same for a caller that goes on without it; null past a limit.</summary>
    public static ControlStudy? TryStudy(ScenarioDraft draft, CancellationToken cancel)
    {
        try
        {
            return Study(draft, cancel);
        }
        catch (ByLawException)
        {
            return null;
        }
    }

    public static ControlAnswer Answer(ScenarioDraft draft, ControlStudy study) =>
        study.Answer(new SentencesToRead(draft).For) with
        {
            Change = draft.Page.Saved.Versions.Change,
        };
}
