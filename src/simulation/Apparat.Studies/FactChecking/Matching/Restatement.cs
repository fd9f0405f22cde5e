namespace Apparat.Studies;

/// <summary>
/// Tells a clause that restates a row from one that is only like it. The clause must repeat the row or a true wording word for word.
/// A wording may say more than its row, so the row itself must have those words or their synonyms, and the clause's dates.
/// </summary>
internal static class Restatement
{
    public static bool IsIn(StatementMatch match)
    {
        var (clause, statement) = (match.Clause.Clause, match.Statement);
        return match.Near.Append(statement.OwnWording).Any(wording => wording.IsTrue && Repeats(clause, wording.Clause))
            && RowHasWordsOf(match)
            && clause.Times.All(time => match.Times[Truth.Holds].Contains(time) && IsDatedByRow(time.Time!, statement));
    }

    // The row may put the verb in another way, if it has all else and that is more than a bare name.
    private static bool RowHasWordsOf(StatementMatch match)
    {
        var isInRow = match
            .Clause.Words.Where(word => !word.IsNeutral)
            .ToLookup(word => match.Statement.OwnWords.Any(own => SimilarTermFinder.Likeness(word, own) > 0));
        return !isInRow[false].Any() || (isInRow[false].ToList() is [{ IsFinite: true }] && (isInRow[true].Count() > 1 || match.IsDated));
    }

    // What was done to several people was done to each, no matter by whom: "Anna and Bert were expelled by the board".
    private static bool Repeats(TextClause clause, TextClause wording)
    {
        var (said, written) = (Skeleton(clause), Skeleton(wording));
        if (clause.IsPassive && !written.Exists(t => t.IsDenial) && said is [{ IsPerson: true }, ..])
        {
            var others = written.TakeWhile(t => t.IsPerson).Where(t => !said.Exists(own => own.Name == t.Name));
            written = [.. written.Except(others).TakeWhile((t, at) => at < said.Count || t.Lower is not ("by" or "after"))];
        }
        return clause.IsPassive == wording.IsPassive && said.Select(KeyOf).SequenceEqual(written.Select(KeyOf), StringComparer.Ordinal);
    }

    private static List<SentenceToken> Skeleton(TextClause clause) => clause.Tokens.FindAll(t => t.Time is null && !WordClasses.IsIdle(t));

    private static string KeyOf(SentenceToken token) => token.Keys.FirstOrDefault(token.Lower);

    // "In 1928" does not show "in June 1928", and "from 1927 to 1953" does not show that something happened in 1940.
    private static bool IsDatedByRow(TimePhrase time, RecordStatement statement)
    {
        var said = time.Days!;
        bool Shows(Stretch days) => said.Word is DaysWord.From or DaysWord.Until ? said.First.Contains(days) : said.Window.Contains(days);
        if (
            said.Word is not (DaysWord.FromTo or DaysWord.Until)
            && statement.Rows.Any(row => row.When is { } days && (Shows(days) || IsNarrow(days)))
        )
            return true;
        // Where a row names several dates, that of the wording must single one out.
        var named = statement
            .OwnWords.Select(own => own.Time?.Days)
            .OfType<Days>()
            .Where(days => statement.When?.Meets(days.First) != false);
        return named.ToList() is [var only]
            && (only == said || (only.Word == DaysWord.In && said.Word == DaysWord.In && Shows(only.First)));
    }

    // Books often date one event a day or two apart.
    private static bool IsNarrow(Stretch days) => days.Until.DayNumber - days.From.DayNumber is 1 or 2;
}
