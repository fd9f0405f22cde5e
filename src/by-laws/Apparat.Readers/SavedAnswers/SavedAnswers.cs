namespace Apparat.Readers;

/// <summary>What people have said about a document, in a form that serves its next version too. <see cref="AnswersFile"/> stores it.</summary>
internal sealed record SavedAnswers
{
    private static readonly ImmutableSortedDictionary<string, SavedAnswer> Empty = ImmutableSortedDictionary.Create<string, SavedAnswer>(
        StringComparer.Ordinal
    );

    public static SavedAnswers None { get; } = new();

    /// <summary>The names that the user has confirmed, by their roles.</summary>
    public ImmutableDictionary<string, string> Names { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The user's own answers, by the id of the question.</summary>
    public ImmutableSortedDictionary<string, SavedAnswer> Confirmed { get; init; } = Empty;

    /// <summary>The user's yes or no to weak points that the page cannot settle, by their keys.</summary>
    public ImmutableSortedDictionary<string, SavedAnswer> Verdicts { get; init; } = Empty;

    /// <summary>The rows that the user has confirmed, by their <see cref="RuleKey"/>.</summary>
    public ImmutableSortedDictionary<string, SavedAnswer> Rules { get; init; } = Empty;

    /// <summary>The title that the user gave the document; null to take its own.</summary>
    public string? Title { get; init; }

    /// <summary>The rulebook of a language model; null if none has read the document.</summary>
    public SavedModelRulebook? Reading { get; init; }

    /// <summary>Who is who by a reply to the questionnaire; null if none said so.</summary>
    public RoleNames? SuggestedNames { get; init; }

    /// <summary>The answers of a reply to the questionnaire, which nobody has confirmed.</summary>
    public ImmutableSortedDictionary<string, SavedAnswer> Suggested { get; init; } = Empty;

    /// <summary>The file as it was read, with the user's comments and notes.</summary>
    public string Text { get; init; } = "";

    /// <summary>The keys of that file; null if it has none.</summary>
    public Node? Root { get; init; }

    /// <summary>Those of all sections.</summary>
    public IEnumerable<SavedAnswer> Entries => new[] { Confirmed, Verdicts, Rules, Suggested }.SelectMany(section => section.Values);

    /// <summary>The names that the user gave to further bodies, by their ids.</summary>
    public Dictionary<string, string> BodyNames() =>
        Rules
            .Select(entry => (Key: RuleKey.Parse(entry.Key), Name: entry.Value.Answer))
            .Where(entry => entry.Key is { Id: RuleIds.Name, Case: null })
            .DistinctBy(entry => entry.Key)
            .ToDictionary(entry => entry.Key!.Body, entry => entry.Name);

    /// <summary>The answers with each entry changed, or left out for null.</summary>
    public SavedAnswers Map(Func<SavedAnswer, SavedAnswer?> change)
    {
        return this with { Confirmed = Of(Confirmed), Verdicts = Of(Verdicts), Rules = Of(Rules), Suggested = Of(Suggested) };

        ImmutableSortedDictionary<string, SavedAnswer> Of(ImmutableSortedDictionary<string, SavedAnswer> section) =>
            section.Aggregate(Empty, (kept, entry) => change(entry.Value) is { } changed ? kept.Add(entry.Key, changed) : kept);
    }

    /// <summary>The name of the row that says the same as the answer to a question.</summary>
    public static string RowOf(RuleQuestion question) =>
        question switch
        {
            BoardChosenBy => SeatRow.OfBoard,
            ChairChosenBy => $"{new RuleKey(BodyIds.Chair, RuleIds.Seats)}",
            AmendmentConsent => $"{new ConsentRow(BodyIds.Members, RuleIds.Amend, []).Key}",
            _ => $"{(AnswerRows.DecisionOf(question) is { } decision ? DecidersRow.KeyOf(decision) : AnswerRows.KeyOf(question))}",
        };

    /// <summary>The answers without the one to a question, or the row that gave it.</summary>
    public SavedAnswers Without(RuleQuestion question) =>
        this with
        {
            Confirmed = Confirmed.Remove(question.Id),
            Rules = Rules.Remove(RowOf(question)),
        };
}
