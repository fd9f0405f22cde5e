namespace Apparat.Sentences;

/// <summary>The built-in reader of who chooses whom. It anchors on a closed list of verbs, and takes any noun phrase as a name.</summary>
/// <remarks>
/// <see cref="Idioms"/> become plain words, <see cref="PhraseCutter"/> finds the noun phrases, <see cref="StatementParser"/> gives each
/// verb its two ends, <see cref="ResolvedText"/> says which body each end means, and <see cref="LinkRows"/> writes the rows.
/// </remarks>
internal static class LinkReader
{
    /// <summary>The longest ring of arrows fits, once it is put into words. The limit keeps the cost of a text in step with its length.</summary>
    private const int MostLetters = 12_000;

    /// <summary>The same for the words that open a list, which are read again with each item.</summary>
    private const int MostLettersBefore = 600;

    /// <summary>Real by-laws have some dozens.</summary>
    public const int MostLinks = 2000;

    /// <summary>A quick test before any reader starts. Only a text with very many sentences or lists on choosing is parsed for it.</summary>
    public static bool HasTooManyLinks(IEnumerable<string> sentences)
    {
        var likely = sentences.Where(LinkLexicon.MayBearOnLinks).ToList();
        var links =
            from text in likely
            from statement in new LinkSentence(0, Shortened(text, MostLetters)).Statements
            where statement.Act == VerbMeaning.Choose
            from agent in statement.Agents
            from patient in statement.Patients
            select $"{agent.Name?.Key}>{patient.Name?.Key}";
        return likely.Sum(text => text.Count(',') + 1L) > MostLinks && links.Distinct().Skip(MostLinks).Any();
    }

    /// <param name="sentences">Those of a document.</param>
    /// <param name="bearing">The indices of those to read, in rising order.</param>
    /// <param name="board">The name of its governing body; null to have that found.</param>
    public static ResolvedText Read(
        IReadOnlyList<SourceSentence> sentences,
        IEnumerable<int> bearing,
        string? board,
        CancellationToken cancel
    )
    {
        var read = new List<LinkSentence>();
        foreach (var index in bearing)
        {
            cancel.ThrowIfCancellationRequested();
            if (TextOf(sentences, index) is not [.., '?'] and var text)
            {
                var before = index > 0 ? Shortened(sentences[index - 1].Text, MostLettersBefore) : "";
                read.Add(
                    new(index, OfficersMeant.In(text, before)) { Place = read.Count, Heading = sentences[index].Headings.LastOrDefault("") }
                );
            }
        }
        return new(read, board);
    }

    /// <summary>An item goes on from the words that open its list, and an answer from its question.</summary>
    public static string TextOf(IReadOnlyList<SourceSentence> sentences, int index)
    {
        var own = Shortened(sentences[index].Text, MostLetters);
        return index > 0 && sentences[index - 1].Text.EndsWith('?') ? $"{Shortened(sentences[index - 1].Text, MostLettersBefore)} {own}"
            : sentences[index].LeadIn is { } leadIn ? $"{Shortened(sentences[leadIn].Text, MostLettersBefore)} {own}"
            : own;
    }

    private static string Shortened(string text, int letters) => text.Length > letters ? text[..letters] : text;
}
