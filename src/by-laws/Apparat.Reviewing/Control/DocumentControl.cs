using Apparat.Importing;
using Apparat.Rulebooks.Control;

namespace Apparat.Reviewing;

/// <summary>Hands the rulebook of a document to the search, with the sizes that its user has given.</summary>
internal static class DocumentControl
{
    /// <exception cref="ByLawException">The rulebook is past a limit of the search.</exception>
    public static ControlStudy Study(ScenarioDraft draft, CancellationToken cancel, SittingTerms? terms = null)
    {
        var sizes = SizesOf(draft);
        var facts = new ControlFacts(
            sizes.TryGetValue(BodyIds.Members, out var members) ? members : StatedMembers(draft.Page.Rulebook),
            draft.Choices.Turnout
        );
        return new(
            draft.Page.Rulebook,
            facts with
            {
                Seats = sizes,
                Terms = terms,
                OnExtraSeats = new SentencesToRead(draft).OnExtraSeats(),
            },
            cancel
        );
    }

    private static int? StatedMembers(Rulebook book) =>
        book.IsElectorate(BodyIds.Members) && book.Find<SizeRow>(BodyIds.Members) is { IsDraft: true, Certainty: Certainty.Sure } size
            ? size.Most
            : null;

    /// <summary>By the ids of their bodies.</summary>
    public static ImmutableDictionary<string, int> SizesOf(ScenarioDraft draft) =>
        (
            from body in draft.Bodies.Select(one => one.Source)
            where draft.Choices.Sizes.ContainsKey(body.Name)
            let id = body.Kind == ByLaws.BodyKind.Membership ? BodyIds.Members
            : body.Governs ? BodyIds.Board
            : draft.Page.Rulebook.Bodies.FirstOrDefault(row => row.Name.Equals(body.Name, StringComparison.OrdinalIgnoreCase))?.Id
                ?? body.Name
            select KeyValuePair.Create(id, draft.Choices.Sizes[body.Name])
        )
            .DistinctBy(size => size.Key)
            .ToImmutableDictionary();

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

    /// <summary>The menu for one row, without a search.</summary>
    public static ControlQuestion AskFor(MissingRow row, ScenarioDraft draft, CancellationToken cancel)
    {
        var (rules, sentences) = (new Organisation(draft.Page.Rulebook, new(), cancel), new SentencesToRead(draft));
        return sentences.WithSection(new QuestionWriter(rules, rules, sentences.For).Ask(row));
    }

    public static ControlAnswer Answer(ScenarioDraft draft, ControlStudy study)
    {
        var sentences = new SentencesToRead(draft);
        var answer = study.Answer(sentences.For);
        return answer with
        {
            Chain = study.Fixes.AddTo(DocumentChain.WithoutFix(draft, study.Organisation.Cancel)),
            Change = draft.Page.Saved.Versions.Change,
            Questions = [.. answer.Questions.Select(sentences.WithSection)],
        };
    }
}
