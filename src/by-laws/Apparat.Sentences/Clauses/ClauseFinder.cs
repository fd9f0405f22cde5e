namespace Apparat.Sentences;

/// <summary>A sentence that bears on who chooses whom.</summary>
/// <param name="Index">Its place in the document.</param>
/// <param name="Chance">How likely it is to decide something.</param>
internal sealed record FoundClause(int Index, double Chance);

/// <summary>Finds the sentences that bear on who chooses whom. Both readers of the chain see only those, and no line of a table of contents.</summary>
/// <remarks>Each sentence is scored by itself, so unrelated sentences change nothing, however many they are.</remarks>
internal static class ClauseFinder
{
    public static List<FoundClause> Find(IReadOnlyList<SourceSentence> sentences, CancellationToken cancel) =>
        Pick(sentences, (_, sentence) =>
            {
                cancel.ThrowIfCancellationRequested();
                return ClauseModel.Shipped.Finding.Scores(sentence.Describe())[0];
            })
            .FindAll(clause => !Excerpt.HasDotLeader(sentences[clause.Index].Text));

    /// <summary>Those that score high enough, and those that choose a body which has a power in these. They keep their order.</summary>
    public static List<FoundClause> Pick(IReadOnlyList<SourceSentence> sentences, Func<int, CandidateClause, double> scoreOf)
    {
        var all = (
            from index in Enumerable.Range(0, sentences.Count)
            let sentence = new CandidateClause(sentences, index)
            let clause = new FoundClause(index, StableMath.Logistic(scoreOf(index, sentence)))
            select (
                Clause: clause,
                Passes: clause.Chance >= sentence.LeastChance,
                Holders: sentence.Holders.ToArray(),
                Chosen: sentence.Chosen.ToArray()
            )
        ).ToList();
        var choosing = all.Where(one => !one.Passes)
            .SelectMany(one => one.Chosen, (one, noun) => (Noun: noun, Sentence: one))
            .ToLookup(one => one.Noun, one => one.Sentence);
        var (found, followed) = (all.FindAll(one => one.Passes), new HashSet<string>());
        for (var at = 0; at < found.Count; at++)
            found.AddRange(found[at].Holders.Where(followed.Add).SelectMany(noun => choosing[noun]));
        return [.. found.Select(one => one.Clause).Distinct().OrderBy(clause => clause.Index)];
    }
}
