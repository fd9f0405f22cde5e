namespace Apparat.History;

/// <summary>A sentence with names for its pronouns, cut into clauses.</summary>
/// <param name="Text">What was read.</param>
/// <param name="Tokens">Its words.</param>
/// <param name="Clauses">Empty for a sentence that is too long to cut.</param>
internal sealed record ReadSentence(string Text, List<SentenceToken> Tokens, List<TextClause> Clauses)
{
    /// <summary>The same sentence with other people for its pronouns.</summary>
    public List<ReadSentence> OtherReadings { get; init; } = [];

    /// <summary>Its last date, or that of one of the few sentences before it.</summary>
    public Stretch? Time { get; init; }

    /// <summary>Whom its pronouns were taken to mean.</summary>
    public IEnumerable<string> Pronouns =>
        Tokens
            .Where(t => t is { IsReference: true, IsPerson: true })
            .GroupBy(t => t.Lower)
            .Select(same => Taken(same.First().Text, Writing.List(same.Select(t => t.Name!.Title).Distinct())));

    public static string Taken(string pronoun, string name) => $"\"{pronoun}\" is taken to be {name}.";
}
