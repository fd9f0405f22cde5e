namespace Apparat.Reviewing;

/// <summary>A sentence that was added, removed or reworded. Moving or renumbering one is no change.</summary>
/// <param name="Before">Null if it was added.</param>
/// <param name="After">Null if it was removed.</param>
internal sealed record SentenceChange(SentenceVersion? Before, SentenceVersion? After)
{
    // Comparing each new sentence with only the next few old ones keeps the cost linear.
    private const int Window = 50;
    private const double LeastOverlap = 0.5;

    internal static ImmutableArray<SentenceChange> Between(SentenceVersion[] before, SentenceVersion[] after)
    {
        var gone = before.ExceptBy(after.Select(s => s.Key), s => s.Key).Select(s => (Sentence: s, Words: WordsOf(s))).ToList();
        var changes = ImmutableArray.CreateBuilder<SentenceChange>();
        var next = 0;
        foreach (var added in after.ExceptBy(before.Select(s => s.Key), s => s.Key))
        {
            var words = WordsOf(added);
            var (index, overlap) = Enumerable
                .Range(next, Math.Min(Window, gone.Count - next))
                .Select(i => (Index: i, Overlap: 2.0 * words.Count(gone[i].Words.Contains) / (words.Count + gone[i].Words.Count)))
                .DefaultIfEmpty()
                .MaxBy(match => match.Overlap);
            if (overlap <= LeastOverlap)
            {
                changes.Add(new(null, added));
                continue;
            }
            changes.AddRange(gone[next..index].Select(old => new SentenceChange(old.Sentence, null)));
            changes.Add(new(gone[index].Sentence, added));
            next = index + 1;
        }
        changes.AddRange(gone[next..].Select(old => new SentenceChange(old.Sentence, null)));
        return changes.ToImmutable();
    }

    private static HashSet<string> WordsOf(SentenceVersion sentence) =>
        new(sentence.Text.Split(' ').Select(word => word.TrimEnd('.', ',', ';')), StringComparer.OrdinalIgnoreCase);
}
