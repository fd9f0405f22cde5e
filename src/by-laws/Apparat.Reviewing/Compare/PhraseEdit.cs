namespace Apparat.Reviewing;

/// <summary>The phrases that give way to others at one place of a sentence. One side may be empty.</summary>
internal sealed record PhraseEdit(ArraySegment<ComparedPhrase> Struck, ArraySegment<ComparedPhrase> Inserted)
{
    // Longer sentences than this table allows are one edit between their common start and end.
    private const int MostCells = 1_000_000;

    public IEnumerable<ComparedPhrase> Both => Struck.Concat(Inserted);

    /// <summary>The phrases before it in the old sentence, the nearest first.</summary>
    public IEnumerable<ComparedPhrase> Preceding => Enumerable.Range(1, Struck.Offset).Select(back => Struck.Array![Struck.Offset - back]);

    /// <summary>The gaps in the longest common subsequence of two sentences.</summary>
    public static List<PhraseEdit> Between(ComparedPhrase[] before, ComparedPhrase[] after)
    {
        var edits = new List<PhraseEdit>();
        var (i, j) = (0, 0);
        foreach (var (nextI, nextJ) in Common(before, after).Append((before.Length, after.Length)))
        {
            if (nextI > i || nextJ > j)
                edits.Add(new(new(before, i, nextI - i), new(after, j, nextJ - j)));
            (i, j) = (nextI + 1, nextJ + 1);
        }
        return edits;
    }

    /// <summary>Edits with only a word or a mark between them as one, which is easier to read.</summary>
    public static List<PhraseEdit> Joined(List<PhraseEdit> edits)
    {
        var joined = new List<PhraseEdit>();
        foreach (var edit in edits)
        {
            if (
                joined is [.., var last]
                && End(last.Struck) == edit.Struck.Offset - 1
                && edit.Preceding.First().Kind <= ComparedPhraseKind.Mark
            )
                joined[^1] = new(Span(last.Struck, edit.Struck), Span(last.Inserted, edit.Inserted));
            else
                joined.Add(edit);
        }
        return joined;

        static int End(ArraySegment<ComparedPhrase> part) => part.Offset + part.Count;

        static ArraySegment<ComparedPhrase> Span(ArraySegment<ComparedPhrase> first, ArraySegment<ComparedPhrase> last) =>
            new(first.Array!, first.Offset, End(last) - first.Offset);
    }

    private static IEnumerable<(int, int)> Common(ComparedPhrase[] before, ComparedPhrase[] after)
    {
        var (start, end, shorter) = (0, 0, Math.Min(before.Length, after.Length));
        for (; start < shorter && before[start].Spelling == after[start].Spelling; start++)
            yield return (start, start);
        while (start + end < shorter && before[^(end + 1)].Spelling == after[^(end + 1)].Spelling)
            end++;
        var (old, now) = (before[start..^end], after[start..^end]);
        if ((long)old.Length * now.Length <= MostCells)
        {
            var longest = new int[old.Length + 1, now.Length + 1];
            for (var i = old.Length - 1; i >= 0; i--)
            for (var j = now.Length - 1; j >= 0; j--)
                longest[i, j] =
                    old[i].Spelling == now[j].Spelling ? longest[i + 1, j + 1] + 1 : Math.Max(longest[i + 1, j], longest[i, j + 1]);
            for (int i = 0, j = 0; i < old.Length && j < now.Length; )
            {
                if (old[i].Spelling == now[j].Spelling)
                    yield return (start + i++, start + j++);
                else if (longest[i + 1, j] >= longest[i, j + 1])
                    i++;
                else
                    j++;
            }
        }
        for (; end > 0; end--)
            yield return (before.Length - end, after.Length - end);
    }
}
