namespace Apparat.Readers;

/// <summary>What gives the rows of a document: the built-in reader, or a model's reply.</summary>
internal interface IRuleSource
{
    /// <summary>The bodies that a scenario will have. They are known before the rows are.</summary>
    ImmutableArray<Body> Bodies { get; }

    RuleReading Read();
}

/// <summary>What a source has made of a document.</summary>
/// <param name="Page">Its title, who is who, the loopholes and the notices.</param>
/// <param name="Rows">What it has read.</param>
/// <param name="Confirmed">What a person has said, as rows on the same bodies.</param>
/// <param name="AddDoubts">Gives a line of the page the other answers that the source finds possible.</param>
internal sealed record RuleReading(
    RulesPage Page,
    ImmutableArray<Row> Rows,
    ImmutableArray<Row> Confirmed,
    Func<PageFact, PageFact> AddDoubts
)
{
    public DeferredRows Deferred { get; init; } = DeferredRows.None;

    /// <summary>Merges the rows, and puts each question of the page to that rulebook.</summary>
    public RulesPage ToPage(PassageIndex passages)
    {
        var book = Rulebook.Merge(Rows, Confirmed).With(Deferred) with
        {
            Title = Page.Title,
            IsReadByModel = Page.Reply is not null,
            IsComplete = Page.Reply is { IsComplete: true },
        };
        var query = new RulebookAnswers(book, cited => passages.WithId(cited.Id)!);
        return Page with { Rulebook = book, Facts = [.. RuleQuestion.All.Select(query.To).Select(AddDoubts)] };
    }
}
