namespace Apparat.ByLaws;

/// <summary>A paragraph of the document.</summary>
internal sealed record ClauseView(string Number, string[] Headings, SentenceView[] Sentences)
{
    public static ClauseView[] AllOf(ScenarioDraft draft, Func<string, ReadingView> reading)
    {
        var facts = draft.Bodies.ToLookup(body => body.Source.Name, Described);
        return
        [
            .. draft
                .Sentences.GroupBy<DraftSentence, DocumentClause>(s => s.Source.Clause, ReferenceEqualityComparer.Instance)
                .Select(clause => new ClauseView(
                    clause.Key.Number,
                    [.. clause.Key.Headings],
                    [.. clause.Select(s => SentenceView.Of(s, facts, reading))]
                )),
        ];
    }

    private static string Described(DraftBody body) =>
        body.Facts.Where(fact => !fact.IsAssumed).Select(InWords).OfType<string>().ToList() is [_, ..] facts
            ? $"{body.Source.Name}: {string.Join(", ", facts)}."
            : $"It names the {body.Source.Name}.";

    private static string? InWords(BodyFact fact) =>
        fact.Key switch
        {
            "seats" => fact.Value == "1" ? "one person" : $"{fact.Value} seats",
            "least" => $"at least {fact.Value} seats",
            "most" => $"at most {fact.Value} seats",
            "term" => $"the term is {fact.Value}",
            "meets" => $"meetings {fact.Value}",
            "of" => $"a meeting of the {fact.Value}",
            "office of" or "part of" => $"belongs to the {fact.Value}",
            _ => null,
        };
}

/// <summary>A rule as a scenario writes it, and as <c>apparat read</c> says it.</summary>
internal sealed record ReadingView(string Rule, string English);

/// <summary>A <see cref="DraftSentence"/>, with the facts of the bodies that it describes.</summary>
internal sealed record SentenceView(
    string Key,
    string Id,
    string Text,
    SentenceStatus Status,
    ReadingView[] Readings,
    string[] Facts,
    ReadingView[] Candidates,
    string[] LeftOut,
    string? Problem
)
{
    public static SentenceView Of(DraftSentence sentence, ILookup<string, string> facts, Func<string, ReadingView> reading) =>
        new(
            sentence.Source.Key,
            sentence.Source.Id,
            sentence.Source.Text,
            sentence.Status,
            [.. sentence.Readings.Select(reading)],
            [.. sentence.Source.Reading.Describes.SelectMany(body => facts[body])],
            [.. sentence.Candidates.Select(reading)],
            [.. sentence.LeftOut],
            sentence.Problem
        );
}
