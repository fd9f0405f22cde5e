namespace Apparat.Reviewing;

/// <summary>A section with the changes of a cure tracked. To reject them gives the old text to the letter, and to accept them the new.</summary>
internal static class TrackedSection
{
    public static AmendedClause Of(DocumentSection section, Rewrite rewrite)
    {
        var paragraphs = section.Lines.Select(line => Paragraph(line, rewrite)).Append(Change("", rewrite.AdditionTo(section)));
        return new(rewrite.PlaceOf(section), [.. Joined(paragraphs, "\n")]);
    }

    // A paragraph that loses all its sentences loses its number too.
    private static List<AmendedWords> Paragraph(SectionLine line, Rewrite rewrite)
    {
        var sentences = line.Clause.Sentences.Select(sentence => Change(sentence.Text, rewrite.NewWordsOf(sentence.Id)));
        var words = Joined(sentences, " ");
        if (line.Label.Length > 0)
            words.Insert(0, new(line.Label, IsInNew(words) ? WordChangeKind.Kept : WordChangeKind.Struck));
        return words;
    }

    private static List<AmendedWords> Change(string old, string? now)
    {
        List<AmendedWords> words = now is null
            ? [new(old, WordChangeKind.Kept)]
            : [new(old, WordChangeKind.Struck), new(now, WordChangeKind.Inserted)];
        return words.FindAll(one => one.Text.Length > 0);
    }

    // A separator belongs to a version if that version has words on both sides of it.
    private static List<AmendedWords> Joined(IEnumerable<List<AmendedWords>> parts, string separator)
    {
        var joined = new List<AmendedWords>();
        foreach (var part in parts)
        {
            var (isOld, isNew) = (IsInOld(joined) && IsInOld(part), IsInNew(joined) && IsInNew(part));
            if (isOld && isNew)
                joined.Add(new(separator, WordChangeKind.Kept));
            else if (isOld || isNew)
                joined.Add(new(separator, isOld ? WordChangeKind.Struck : WordChangeKind.Inserted));
            joined.AddRange(part);
        }
        return joined;
    }

    private static bool IsInOld(List<AmendedWords> words) => words.Exists(one => one.Fate != WordChangeKind.Inserted);

    private static bool IsInNew(List<AmendedWords> words) => words.Exists(one => one.Fate != WordChangeKind.Struck);
}
