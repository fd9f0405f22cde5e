using System.Collections.Immutable;

namespace Apparat.Reviewing.Comparing;

/// <summary>The phrases that give way to others at one place of a sentence. One side may be empty.</summary>
internal sealed record PhraseEdit(ArraySegment<ComparedPhrase> Struck, ArraySegment<ComparedPhrase> Inserted)
{
    // Longer sentences than this table allows are one edit between their common start and end.
    private const int MostCells = 1_000_000;

    public bool IsPunctuation => Struck.Concat(Inserted).All(phrase => phrase.Kind == PhraseKind.Mark);

    /// <summary>The gaps in the longest common subsequence of two sentences. Gaps with only a word between them are one.</summary>
    public static List<PhraseEdit> Between(ComparedPhrase[] before, ComparedPhrase[] after)
    {
        var edits = new List<PhraseEdit>();
        var (i, j) = (0, 0);
        foreach (var (nextI, nextJ) in Common(before, after).Append((before.Length, after.Length)))
        {
            if (nextI > i || nextJ > j)
            {
                if (edits is [.., var last] && last.Struck.Offset + last.Struck.Count == i - 1 && before[i - 1].Kind <= PhraseKind.Mark)
                {
                    (i, j) = (last.Struck.Offset, last.Inserted.Offset);
                    edits.RemoveAt(edits.Count - 1);
                }
                edits.Add(new(new(before, i, nextI - i), new(after, j, nextJ - j)));
            }
            (i, j) = (nextI + 1, nextJ + 1);
        }
        return edits;
    }

    /// <summary>A sentence in its changed and unchanged parts.</summary>
    public static ImmutableArray<MarkedWords> Marked(string text, IEnumerable<ArraySegment<ComparedPhrase>> changed)
    {
        var (parts, at) = (new List<MarkedWords>(), 0);
        foreach (var phrases in changed.Where(phrases => phrases.Count > 0))
        {
            parts.AddRange(new(text[at..phrases[0].Start], false), new(text[phrases[0].Start..phrases[^1].End], true));
            at = phrases[^1].End;
        }
        return [.. parts.Append(new(text[at..], false)).Where(part => part.Text.Length > 0)];
    }

    private static IEnumerable<(int, int)> Common(ComparedPhrase[] before, ComparedPhrase[] after)
    {
        var (start, end, shorter) = (0, 0, Math.Min(before.Length, after.Length));
        for (; start < shorter && before[start].Meaning == after[start].Meaning; start++)
            yield return (start, start);
        while (start + end < shorter && before[^(end + 1)].Meaning == after[^(end + 1)].Meaning)
            end++;
        var (old, now) = (before[start..^end], after[start..^end]);
        if ((long)old.Length * now.Length <= MostCells)
        {
            var longest = new int[old.Length + 1, now.Length + 1];
            for (var i = old.Length - 1; i >= 0; i--)
            for (var j = now.Length - 1; j >= 0; j--)
                longest[i, j] =
                    old[i].Meaning == now[j].Meaning ? longest[i + 1, j + 1] + 1 : Math.Max(longest[i + 1, j], longest[i, j + 1]);
            for (int i = 0, j = 0; i < old.Length && j < now.Length; )
            {
                if (old[i].Meaning == now[j].Meaning)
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
