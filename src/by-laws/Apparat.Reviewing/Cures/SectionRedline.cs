using System.Collections.Immutable;
using Apparat.English;
using Apparat.Linting.Reviews;
using Apparat.Reviewing.Comparing;

namespace Apparat.Reviewing.Cures;

/// <summary>The tracked changes between two texts of a section. To reject them gives the old text to the letter, and to accept them the new.</summary>
internal static class SectionRedline
{
    public static ImmutableArray<AmendedWords> Between(string before, string after) =>
        [
            .. Stretches(before, after)
                .SelectMany(one => Changed(one.Old, one.New).Append(new(one.Kept, WordChangeKind.Kept)))
                .Where(one => one.Text.Length > 0),
        ];

    /// <summary>Each sentence that both texts have, with what stands before it in each. The last stretch has only what follows them all.</summary>
    public static IEnumerable<(string Old, string New, string Kept)> Stretches(string before, string after)
    {
        var (old, now) = (0, 0);
        var places = SentencesIn(before).ToLookup(place => before[place], place => place.Start.Value);
        foreach (var place in SentencesIn(after))
        {
            var sentence = after[place];
            if (places[sentence].FirstOrDefault(start => start >= old, -1) is not (>= 0 and var same))
                continue;
            yield return (before[old..same], after[now..place.Start], sentence);
            (old, now) = (same + sentence.Length, place.End.Value);
        }
        yield return (before[old..], after[now..], "");
    }

    /// <summary>Where the sentences of a text stand, without the spaces and line breaks between them.</summary>
    public static IEnumerable<Range> SentencesIn(string text)
    {
        var offset = 0;
        foreach (var line in text.Split('\n'))
        {
            List<int> starts = [0, .. SentenceSplitter.Starts(line), line.Length + 1];
            foreach (var (start, next) in starts.Zip(starts.Skip(1)).Where(_ => line.Length > 0))
                yield return (offset + start)..(offset + next - 1);
            offset += line.Length + 1;
        }
    }

    // Sentences that share only a few words are easier to read whole.
    private static IEnumerable<AmendedWords> Changed(string before, string after)
    {
        var opening = before.AsSpan().CommonPrefixLength(after);
        opening = before.AsSpan(0, opening).LastIndexOfAny(' ', '\n') + 1;
        var closing = before.Length > opening && after.Length > opening && before[^1] == after[^1] && char.IsWhiteSpace(before[^1]) ? 1 : 0;
        var (old, now) = (before[opening..^closing], after[opening..^closing]);
        var byWords = Redline.Between(old, now).Runs.Select(run => new AmendedWords(run.Text, FateOf(run.Kind))).ToList();
        var isExact = Joined(byWords, WordChangeKind.Inserted) == old && Joined(byWords, WordChangeKind.Struck) == now;
        var kept = byWords.Where(one => one.Fate == WordChangeKind.Kept).Sum(one => one.Text.Length);
        var isReworded = isExact && 2 * kept > Math.Max(old.Length, now.Length) && !CureDraft.Blank.IsMatch(now);
        return
        [
            new(before[..opening], WordChangeKind.Kept),
            .. isReworded ? byWords : [new(old, WordChangeKind.Struck), new(now, WordChangeKind.Inserted)],
            new(before[^closing..], WordChangeKind.Kept),
        ];
    }

    private static string Joined(List<AmendedWords> words, WordChangeKind without) =>
        string.Concat(words.Where(one => one.Fate != without).Select(one => one.Text));

    private static WordChangeKind FateOf(RunKind kind) =>
        kind switch
        {
            RunKind.Struck => WordChangeKind.Struck,
            RunKind.Inserted => WordChangeKind.Inserted,
            _ => WordChangeKind.Kept,
        };
}
