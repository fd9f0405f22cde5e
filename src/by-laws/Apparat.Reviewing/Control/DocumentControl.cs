namespace Apparat.Reviewing;

/// <summary>Hands the rulebook of a document to the search, with the sizes that its user has given.</summary>
internal static class DocumentControl
{
    /// <exception cref="ByLawException">The rulebook is past a limit of the search.</exception>
    public static ControlStudy Study(DocumentRules document, CancellationToken cancel, SittingTerms? terms = null)
    {
        var sizes = SizesOf(document);
        var facts = new ControlFacts(
            sizes.TryGetValue(BodyIds.Members, out var members) ? members : StatedMembers(document.Book),
            document.Choices.Turnout
        );
        return new(
            document.Book,
            facts with
            {
                Seats = sizes,
                Terms = terms,
                OnExtraSeats = new SentencesToRead(document).OnExtraSeats(),
            },
            cancel
        );
    }

    private static int? StatedMembers(Rulebook book) =>
        book.IsElectorate(BodyIds.Members) && book.Find<SizeRow>(BodyIds.Members) is { IsDraft: true, Certainty: Certainty.Sure } size
            ? size.Most
            : null;

    /// <summary>By the ids of their bodies.</summary>
    public static ImmutableDictionary<string, int> SizesOf(DocumentRules document) =>
        (
            from body in document.Bodies
            where document.Choices.Sizes.ContainsKey(body.Name)
            let id = body.Kind == BodyKind.Membership ? BodyIds.Members
            : body.Governs ? BodyIds.Board
            : document.Book.Bodies.FirstOrDefault(row => row.Name.Equals(body.Name, StringComparison.OrdinalIgnoreCase))?.Id ?? body.Name
            select KeyValuePair.Create(id, document.Choices.Sizes[body.Name])
        )
            .DistinctBy(size => size.Key)
            .ToImmutableDictionary();

    /// <summary>The search for a caller that can go on without it; null past a limit.</summary>
    public static ControlStudy? TryStudy(DocumentRules document, CancellationToken cancel)
    {
        try
        {
            return Study(document, cancel);
        }
        catch (ByLawException)
        {
            return null;
        }
    }

    /// <summary>The menu for one row, without a search.</summary>
    public static ControlQuestion AskFor(MissingRow row, DocumentRules document, CancellationToken cancel)
    {
        var (rules, sentences) = (new Organisation(document.Book, new(), cancel), new SentencesToRead(document));
        return sentences.WithSection(new QuestionWriter(rules, rules, sentences.For).Ask(row));
    }

    public static ControlAnswer Answer(DocumentRules document, ControlStudy study)
    {
        var sentences = new SentencesToRead(document);
        var answer = study.Answer(sentences.For);
        return answer with
        {
            Chain = study.Fixes.AddTo(DocumentChain.WithoutFix(document, study.Organisation.Cancel)),
            Change = document.Page.Saved.Versions.Change,
            Questions = [.. answer.Questions.Select(sentences.WithSection)],
        };
    }
}
